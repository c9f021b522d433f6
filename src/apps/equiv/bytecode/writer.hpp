// SPDX-License-Identifier: Apache-2.0
// Class files as bytes [jvms, 4.1]. They have what classfile::read_class reads, and no stack maps: a JVM accepts only code
// without branches, or a class of Java 5.
//
// The code in these functions has its constants in a Pool, and its pcs are only labels.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "pool.hpp"

namespace heapsum::equiv {

// Access flags [jvms, 4.1, 4.5, 4.6].
inline constexpr unsigned kPublic = 0x1, kPrivate = 0x2, kProtected = 0x4, kStatic = 0x8;
inline constexpr unsigned kFinal = 0x10, kAbstract = 0x400, kSynthetic = 0x1000;

/// The static field that says which version runs.
inline const MemberName kSwitch{"heapsum/Version", "isNew", "Z"};

struct WrittenField {
  unsigned flags;
  std::string name, descriptor;
  std::optional<std::size_t> value{};  // in the pool
  std::optional<std::string_view> signature{};
};

struct WrittenMethod {
  unsigned flags;
  std::string name, descriptor;
  std::optional<classfile::Code> code{};
  std::optional<std::string_view> signature{};
};

struct WrittenClass {
  classfile::ClassFile head{};  // its members and its pool do not count
  std::vector<WrittenField> fields{};
  std::vector<WrittenMethod> methods{};
};

/// Returns a class that extends Object. The name outlives it.
WrittenClass plain_class(std::string_view name, unsigned flags);
/// Returns nothing if the class is too large for a class file.
std::optional<std::string> bytes_of(const WrittenClass& c, Pool& pool);

/// Returns the code of a class file with its constants in the pool.
classfile::Code imported(classfile::Code code, const Origin& from, Pool& pool);
/// The code has the same instructions and handlers.
bool is_same_code(const classfile::Code& a, const classfile::Code& b, Pool& pool);
/// Returns code that runs one of the two, as kSwitch says. Returns nothing if that would be too long.
std::optional<classfile::Code> switched(classfile::Code before, classfile::Code after, Pool& pool);

/// Code without branches.
class StraightCode {
 public:
  void add(classfile::Opcode opcode, classfile::Operand operand = {});
  /// Adds an instruction whose operand is a constant.
  void add(classfile::Opcode opcode, std::size_t constant);
  /// Pushes the next local variable.
  void load_next(const classfile::FieldType& type);
  void drop(const std::optional<classfile::FieldType>& type);
  void give_back(const std::optional<classfile::FieldType>& type);
  /// Names the next local variable. The texts outlive the code.
  void name_next(std::string_view name, std::string_view descriptor);
  [[nodiscard]] classfile::Pc next_label() const {
    return static_cast<classfile::Pc>(code_.length);
  }
  [[nodiscard]] classfile::Code code() const;

 private:
  classfile::Code code_{};
};

/// Returns code that passes its receiver and arguments on to a method.
classfile::Code forwarding(const MemberName& to, classfile::Opcode call, std::size_t constant);

}  // namespace heapsum::equiv
