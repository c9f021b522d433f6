// SPDX-License-Identifier: Apache-2.0
// Recognises a checker: a method with which a class tests its own invariant, such as `repOK`.
#pragma once

#include <cstdint>
#include <string_view>

#include <heapsum/classfile/class_file.hpp>

namespace heapsum::callers {

/// The evidence that a method is a checker, the strongest last.
enum class CheckerSign : std::uint8_t {
  none,
  plain_name,  // an ordinary query may have this name too: isValid, valid, invariant, checkInvariant(s), (is)WellFormed
  own_name,    // only checkers have this name: repOK, checkRep
  annotation   // @CheckRep, of any package
};

/// Returns `none` unless it is an instance method with code and without parameters that returns boolean or void.
CheckerSign checker_sign(const classfile::ClassFile& c, const classfile::Method& m);

/// Decides by the name alone, and ignores case, '-', '_' and '?'.
CheckerSign checker_sign(std::string_view name);

}  // namespace heapsum::callers
