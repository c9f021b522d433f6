// SPDX-License-Identifier: Apache-2.0
// What an unknown may be whose type is Object or another of the runtime's abstract types: of the runtime's classes only those that
// the program's own code names, or what is below them, and those that are usual. The runtime's code alone reaches hundreds
// of others, such as the parts of its collections and of its texts.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "implementations.hpp"

namespace heapsum::lower {

class Mentioned : Part {
 public:
  Mentioned(const Part& part, const Implementations& implementations)
      : Part(part), implementations_(implementations) {}

  /// The code of this class counts as the program's own.
  void by(const Klass& k) { more_.push_back(&k); }
  /// The program names the class as a type argument.
  void also(const std::string& name) { type_arguments_.insert(name); }
  /// Once nothing more is reached.
  void settle();

 private:
  std::set<std::string> names();
  std::vector<std::string> never_as(const Klass& k, const std::set<std::string>& named);

  const Implementations& implementations_;
  std::vector<const Klass*> more_{};
  std::set<std::string> type_arguments_{};
};

}  // namespace heapsum::lower
