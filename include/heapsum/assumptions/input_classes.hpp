// SPDX-License-Identifier: Apache-2.0
// The classes that an input must be able to have at a parameter or a field, and in the containers there.
//
// They come from generic signatures and from the points-to graph of the whole program, so they do not depend on the code that
// an entry runs. Each object that the program can store there is of such a class, hidden, or unmodelled.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <heapsum/classfile/class_file.hpp>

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

/// What holds of the elements that the stages of a stream let through.
struct Upstream {
  /// A static predicate without effects, which has accepted the element.
  struct Filter {
    std::string owner;
    const classfile::Method* method;
  };
  std::vector<std::string> conditions{};  // in Javalite, on {0}
  std::vector<Filter> filters{};
};

struct InputClasses {
  InputTypes always{};
  /// A generic class holds these only for one of its clients, by the client's top-level class.
  std::map<std::string, InputTypes> for_client{};
  /// The program stores a view or an immutable collection, which no input can be.
  bool is_unmodelled = false;
  /// Of an entry that only streams call: its argument has passed one of these.
  std::vector<Upstream> upstreams{};
  /// Of an entry: the instructions that read an element as the caller has passed it, each with its declared class.
  std::map<classfile::Pc, std::string> declared_reads{};
};

}  // namespace heapsum::assumptions
