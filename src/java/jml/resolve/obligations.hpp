// SPDX-License-Identifier: Apache-2.0
// The table of obligations: each method and constructor that runs on objects of a type, and the declarations that specify it.
// Overriding is decided on erased parameter types, with the type arguments of supertypes substituted [jls, 8.4.2].
#pragma once

#include <vector>

#include "types.hpp"

namespace heapsum::jml {

struct Obligation {
  /// Its heading as the type sees it. Purity and nullness are those that all declarations together give it.
  MethodOutline method;
  std::vector<const MethodOutline*> specified_by;  // supertypes first
  bool is_inherited = false;                       // the code is a supertype's
  bool assumes_non_null = false;                   // of a parameter that does not say so
};

/// Each inherited method is listed too, since it may behave differently on objects of the type.
/// A method that unrelated interfaces declare is listed once more, as abstract, with all their contracts.
std::vector<Obligation> obligations_of(const TypeOutline& type, const Types& types);

/// Applies a default to a reference that says nothing about null.
Nullness nullness_of(const Variable& v, const Defaults& defaults);

}  // namespace heapsum::jml
