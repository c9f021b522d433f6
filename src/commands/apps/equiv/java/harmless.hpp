// SPDX-License-Identifier: Apache-2.0
// Differences between two class files that no caller can observe.
#pragma once

#include <optional>

#include "version.hpp"

namespace heapsum::equiv {

/// Returns the code of a static initializer after the statement by which javac asks whether assertions are enabled; nothing if it
/// does not begin so.
std::optional<classfile::Code> after_assertion_flag(const classfile::ClassFile& c,
                                                    const classfile::Method& m);

/// The field is a private instance field that no code of the version reads or names, and that serialization does not write.
bool is_unread(const ClassFiles& files, Side side, const std::string& owner,
               const classfile::Field& f);

}  // namespace heapsum::equiv
