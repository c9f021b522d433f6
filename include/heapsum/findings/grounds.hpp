// SPDX-License-Identifier: Apache-2.0
// The grounds of a verdict on Java: the facts that limit the inputs, and the code that the verdict does not cover.
#pragma once

#include <compare>
#include <set>
#include <string>

namespace heapsum::report {

/// A fact that is assumed without proof. docs/reference/java.md has a row for each name.
struct TrustedFact {
  std::string name;      // "closed-world"
  std::string sentence;  // what is assumed, and of which subject
  auto operator<=>(const TrustedFact&) const = default;
};

/// A fact that is proved from the code.
struct ProvedFact {
  std::string of;         // "p.Outer$Inner"
  std::string predicate;  // "invariant", "static-invariant" or "immutable"
  std::string condition;  // a Java condition on the class's fields; for "immutable", a field's name
  auto operator<=>(const ProvedFact&) const = default;
};

struct UncheckedMethod {
  std::string method;  // "p.C.m"
  std::string reason;
  auto operator<=>(const UncheckedMethod&) const = default;
};

/// With --inputs built: an exception that does not count as a failure.
struct RefusedCall {
  std::string exception;       // "NoSuchElementException"
  std::string method;          // "Line.take"
  std::string ground;          // "own throw"
  std::string calls;           // the shortest that are refused so
  bool follows_store = false;  // they store an element first
  auto operator<=>(const RefusedCall&) const = default;
};

struct Grounds {
  bool is_java = false;
  std::set<TrustedFact> trusted;
  std::set<ProvedFact> proved;
  std::set<UncheckedMethod> unchecked;
  std::set<RefusedCall> refusals;
};

}  // namespace heapsum::report
