// SPDX-License-Identifier: Apache-2.0
// The companion of a class without source: a class below it, with the methods that the clauses of a .jml file became.
#pragma once

#include <string_view>

#include "members.hpp"

namespace heapsum::jml {

/// Begins the names of methods that are compiled and then dropped.
inline constexpr std::string_view kForJavac = "javac$";

/// "static <T> R name(T a)", as a member of the type. A constructor is void.
std::string heading(const TypeOutline& type, const MethodOutline& m, const std::string& name);

/// All lines of the source with the companions. `inserted` is what a source with bodies would get.
Made companions(const Outline& outline, const std::vector<Insertion>& inserted, const Specified& of,
                Ledger& ledger);

}  // namespace heapsum::jml
