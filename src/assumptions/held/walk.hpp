// SPDX-License-Identifier: Apache-2.0
// All ways through a method, and through the small methods of its nest that it calls. States are joined where jumps meet.
#pragma once

#include <optional>

#include "nest.hpp"

namespace heapsum::assumptions::held {

/// The nest is told what the method may leave in fields, whatever its arguments are.
void walk(Nest& nest, MethodPlace place);

/// The method with code of the nest that a call names.
std::optional<MethodPlace> own_method(Nest& nest, const classfile::MethodRef& ref);

}  // namespace heapsum::assumptions::held
