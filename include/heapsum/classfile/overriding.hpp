// SPDX-License-Identifier: Apache-2.0
// Overriding across packages [JVMS 5.4.5, 5.4.6]. A package-private method is overridden only from its own package, so one
// name and descriptor may stand for several virtual methods of a class.
#pragma once

#include <optional>
#include <string>

#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::classfile {

/// The class that introduces the virtual method which `place` implements, if a superclass of it has another virtual
/// method with the same name and descriptor. Null in the usual case, where name and descriptor identify the method.
const Klass* introducing_class(Hierarchy& hierarchy, const MethodPlace& place);

/// The method that a virtual call runs on an object of class `of`, where the call resolves to `resolved`.
std::optional<MethodPlace> selected_method(Hierarchy& hierarchy, const std::string& of,
                                           const MethodPlace& resolved);

}  // namespace heapsum::classfile
