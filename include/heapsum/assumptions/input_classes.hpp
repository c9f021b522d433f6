// SPDX-License-Identifier: Apache-2.0
// The classes that an input must be able to have at a parameter or a field, and in the containers there.
//
// They come from generic signatures and from the points-to graph of the whole program, so they do not depend on the code that
// an entry runs. Each object that the program can store there is of such a class, hidden, or unmodelled.
#pragma once

#include <map>
#include <set>
#include <string>

namespace heapsum::assumptions {

/// All names are internal ones.
struct InputTypes {
  /// Signatures name these, so callers may pass any object of them.
  std::set<std::string> declared{};
  /// The program stores objects of these classes.
  std::set<std::string> stored{};
  /// The program stores these own classes under an abstract type of the JDK. A stub of that type may stand for them.
  std::set<std::string> implementing{};
  /// The program stores objects of these abstract types whose classes the JDK hides, such as Comparator.naturalOrder().
  std::set<std::string> hidden{};
};

struct InputClasses {
  InputTypes always{};
  /// A generic class holds these only for one of its clients, by the client's top-level class.
  std::map<std::string, InputTypes> for_client{};
  /// The program stores a view or an immutable collection, which no input can be.
  bool is_unmodelled = false;
};

}  // namespace heapsum::assumptions
