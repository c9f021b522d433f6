// SPDX-License-Identifier: Apache-2.0
// The code of assumed invariants: which collections stay private to it, and whether it changes anything else.
//
// A collection is private if the code allocates it empty, keeps it in local variables and parameters that hold no other kind of value,
// and only calls the methods below on it. The elements of a private set have the hashCode and the equals of Object.
#pragma once

#include <heapsum/analysis/calls.hpp>

namespace heapsum::analysis {

struct CollectionMethod {
  enum class Kind : std::uint8_t { size, is_empty, insert, peek, take, include, contains };
  enum class End : std::uint8_t { first, last };
  Kind kind;
  End end = End::first;  // of a list
};

struct PrivateCall {
  Point at;
  std::string_view on;  // HashSet, LinkedList or ArrayDeque, by its internal name
  CollectionMethod method;
};

struct InvariantCode {
  std::vector<MethodPlace> methods{};  // that the invariants may run
  /// All calls on the private collections, except their constructors. These calls have no other receivers.
  std::vector<PrivateCall> private_calls{};
  /// The methods change only private collections and objects under construction, and run no class initializer of the program.
  bool is_read_only = false;
  std::set<std::string> boxes{};  // the classes whose valueOf they call
};

/// The graph's own classes are all that the program has. The entry is the one method with parameters that is called from outside,
/// besides the invariants.
InvariantCode invariant_code(CallGraph& code, const std::vector<MethodPlace>& invariants,
                             const MethodPlace& entry);

}  // namespace heapsum::analysis
