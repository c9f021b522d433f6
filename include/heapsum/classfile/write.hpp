// SPDX-License-Identifier: Apache-2.0
// Class files as bytes [jvms, 4.1]. They have what read_class reads, and no stack maps: a JVM accepts only code
// without branches, or a class of Java 5.
//
// The code in these functions has its constants in a ConstantTable, and its pcs are only labels.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/classfile/constant_table.hpp>

namespace heapsum::classfile {

inline constexpr std::size_t kMostCodeBytes = 0xffff;

struct WrittenField {
  unsigned flags;
  std::string name, descriptor;
  std::optional<std::size_t> value{};  // in the pool
  std::optional<std::string_view> signature{};
};

struct WrittenMethod {
  unsigned flags;
  std::string name, descriptor;
  std::optional<Code> code{};
  std::optional<std::string_view> signature{};
};

struct WrittenClass {
  ClassFile head{};  // its members and its pool do not count
  std::vector<WrittenField> fields{};
  std::vector<WrittenMethod> methods{};
};

/// Returns nothing if the class is too large for a class file.
std::optional<std::string> bytes_of(const WrittenClass& c, ConstantTable& pool);
/// The same for a class that was read or assembled.
std::optional<std::string> bytes_of(const ClassFile& c);

/// Returns the code of a class file with its constants in the pool.
Code imported(Code code, const ConstantSource& from, ConstantTable& pool);
/// The code has the same instructions and handlers.
bool is_same_code(const Code& a, const Code& b, ConstantTable& pool);

}  // namespace heapsum::classfile
