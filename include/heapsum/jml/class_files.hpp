// SPDX-License-Identifier: Apache-2.0
// What contracts change in class files. All functions take and give the bytes of one; what is no class file stays as it is.
//
// A class without source gets its contracts in three steps (docs/decisions/0016-specification-files.md): javac sees the class `opened`,
// compiles the companion that `weave_specification` wrote below it, and the companion's methods are `grafted` onto the class.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include <heapsum/base/result.hpp>

namespace heapsum::jml {

/// With other line numbers.
std::string renumbered(std::string_view class_file,
                       const std::function<std::uint32_t(std::uint32_t)>& line);

/// With one more string in its constant pool.
std::string with_constant(std::string_view class_file, std::string_view text);

/// For javac alone: nothing is private, a class may extend it, and it has a constructor without parameters.
std::string opened(std::string_view class_file);

/// Why a companion does not fit its class.
struct Misfit {
  std::uint32_t line;  // of a method of the companion; 0: it is about the whole class
  std::string what;
};

/// The class with the methods of its companion. Where the companion overrides m, the code of m is called m$code.
Result<std::string, Misfit> grafted(std::string_view class_file, std::string_view companion);

/// The name of a class that javac made of companions, as it is once they are grafted: "p/C$D" for "p/C$Spec$$D$Spec$".
std::string grafted_name(std::string name);
/// A class that javac made beside a companion, with such names in it.
std::string with_grafted_names(std::string_view class_file);

}  // namespace heapsum::jml
