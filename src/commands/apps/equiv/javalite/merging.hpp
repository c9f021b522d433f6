// SPDX-License-Identifier: Apache-2.0
// Two Javalite programs in one. Classes of one name become one class with the fields and the methods of both; the new
// version's methods are renamed until the types are checked, so that each version calls only its own.
#pragma once

#include <string>
#include <vector>

#include "versions.hpp"

namespace heapsum::equiv {

struct JavaliteEntry {
  std::string of, method;
};

struct JavalitePairing {
  const syntax::Program &before, &after;  // as parsed
  JavaliteEntry entry, other;             // of `before` and of `after`, with the same signature
  std::vector<std::string> assumed;       // "C.m", of `before`
  syntax::Unfit unfit;
};

/// Returns null if there is none.
const syntax::Class* class_named(const syntax::Program& program, const std::string& name);
/// Returns the class and all its supertypes, the nearest first.
std::vector<const syntax::Class*> supertypes(const syntax::Program& program,
                                             const std::string& name);
/// Returns the method that a call on the class runs, or null.
const syntax::Method* method_of(const syntax::Program& program, const JavaliteEntry& entry);

/// Requires that classes of one name have the same kind and supertypes.
Result<Pair, Error> merged(const JavalitePairing& pairing);

}  // namespace heapsum::equiv
