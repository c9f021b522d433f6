// SPDX-License-Identifier: Apache-2.0
// What of classes is not lowered, however well it could be.
#pragma once

#include <array>
#include <string_view>

#include "java.hpp"

namespace heapsum::lower {

/// A class of the runtime whose members are not lowered.
bool is_left_out(Hierarchy& hierarchy, const Klass& k);
/// A class of the runtime whose code runs on objects that the program made, and is unsupported on those of the input.
bool is_only_made(const Klass& k);
/// There is a model of it, even if the class is left out.
bool is_modelled(const FieldPlace& place);
bool is_modelled(const MethodPlace& place);
/// The method has code, or a model.
bool has_body(const MethodPlace& place);
/// The initialiser of the class is not run, whatever it does.
bool is_not_initialised(const Klass& k);
/// A replay runs the code of this class where the path had a symbolic result of Math, so it cannot wait for a path to reach it.
bool computes_known_numbers(const Klass& k);
/// The JDK shares equal objects of the class: strings and cached boxes.
bool is_pooled(std::string_view name);
inline constexpr auto kPooled = std::to_array<std::string_view>(
    {"java/lang/String", "java/lang/Integer", "java/lang/Long", "java/lang/Short", "java/lang/Byte",
     "java/lang/Character", "java/lang/Boolean"});

}  // namespace heapsum::lower
