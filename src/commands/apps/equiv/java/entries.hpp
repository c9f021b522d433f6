// SPDX-License-Identifier: Apache-2.0
// The methods that code outside a version can call, and those that the user names.
#pragma once

#include <string>
#include <vector>

#include "version.hpp"

namespace heapsum::equiv {

/// Neither the class nor one around it is private, local or anonymous.
bool is_nameable(const classfile::ClassFile& file);
/// The version declares the method, and code outside its file can call it.
bool is_callable(JavaVersion& version, const MemberName& method);
/// The version declares or inherits it, with a body.
bool has_body(JavaVersion& version, const MemberName& method);
/// Returns the classes of both versions on whose objects a call runs the method in at least one of them.
std::vector<std::string> receivers_of(const ClassFiles& files, const MemberName& method);

/// Returns the methods that "m", "C.m", "C.m(int)" or "p.C.m(I)V" names; "C" and "C.C" name constructors.
std::vector<MemberName> methods_named(JavaVersion& version, const std::string& given);
/// Returns "C.m", with the parameter types if the class has several methods of that name.
std::string shown_method(const ClassFiles& files, const MemberName& method);

}  // namespace heapsum::equiv
