// SPDX-License-Identifier: Apache-2.0
// Arrays of subclasses. An unknown array may be one that no code names: `new Sub[1]` as a Node[]. Where the program stores into an array
// of a class, it has the arrays of all classes below as well. Once all classes are known.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "part.hpp"

namespace heapsum::lower {

class ArrayClasses : Part {
 public:
  explicit ArrayClasses(const Part& part) : Part(part) {}

  /// The program's own code stores into an array with such elements.
  void stores_into(const std::string& element);
  /// Returns the static Javalite method that tells whether an object has this class or array type, and none of its subtypes.
  std::string is_exactly(const std::string& of);
  void finish();
  /// Completes the test for exactly Object. The program has all its code, so it names all its array types.
  void exclude_arrays_from_object(syntax::Program& program) const;

 private:
  std::vector<std::string> elements_below(const std::string& of);
  void name_below();
  std::vector<std::string> subtypes(const std::string& of);

  std::set<std::string> stored_{};
  std::map<std::string, std::string> exact_{};  // the names of the tests, by type
};

}  // namespace heapsum::lower
