// SPDX-License-Identifier: Apache-2.0
// What class files say of a structure before any search: who can use its members, and which classes are its nodes.
#pragma once

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/closure/closure.hpp>

namespace heapsum::closure {

bool is_nameable(const classfile::ClassFile& c);
bool is_accessible(const classfile::ClassFile& c, classfile::AccessFlags member);
bool holds_state(const classfile::Field& f);

/// The class is String or a box.
inline bool is_plain_value(std::string_view name) {
  return is_listed(name, analysis::JdkClass::plain_value);
}

}  // namespace heapsum::closure
