// SPDX-License-Identifier: Apache-2.0
// The assembler of all generated classes: lambdas, stubs and drivers. It builds a ClassFile, one method after the other.
// Lowering takes that as it is, and write.hpp turns it into bytes. The pc of an instruction is its number.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::classfile {

/// Access flags [jvms, 4.1, 4.5, 4.6].
namespace flag {
inline constexpr unsigned kPublic = 0x1, kPrivate = 0x2, kProtected = 0x4, kStatic = 0x8;
inline constexpr unsigned kFinal = 0x10, kAbstract = 0x400, kSynthetic = 0x1000;
}  // namespace flag

struct MemberName {
  std::string owner, name, descriptor;
  auto operator<=>(const MemberName&) const = default;
};

/// The constants and texts of a generated class.
class Pool {
 public:
  explicit Pool(MadeClass& made) : made_(made), constants_(1) {}

  std::string_view text(std::string t);
  PoolIndex add(Constant c);
  PoolIndex class_of(const std::string& name);
  PoolIndex field(const std::string& owner, const std::string& name, const std::string& descriptor);
  PoolIndex field(const MemberName& f) { return field(f.owner, f.name, f.descriptor); }
  PoolIndex method(const MemberName& m);
  PoolIndex interface_method(const MemberName& m);
  /// The last thing that is done.
  void finish();

 private:
  MadeClass& made_;
  std::vector<Constant> constants_;
};

/// 0: loads as an int; 1: long; 2: float; 3: double; 4: reference, as opcodes are ordered.
unsigned family_of(const FieldType& type);

class Assembler {
 public:
  /// Begins a class of Java 8 that extends Object.
  Assembler(const std::string& name, unsigned flags);

  Pool& pool() { return pool_; }
  ClassFile& file() { return made_->file; }
  /// Returns the reference to the new field.
  PoolIndex add_field(unsigned flags, const std::string& name, const std::string& descriptor);

  /// The code of the method that is being assembled.
  Code& code() { return code_; }
  [[nodiscard]] Pc next_pc() const { return static_cast<Pc>(code_.instructions.size()); }
  void op(Opcode opcode, Operand operand = NoOperand{});
  void op(Opcode opcode, PoolIndex i) { op(opcode, PoolOperand{i}); }
  void load(const FieldType& type, std::uint16_t index);
  /// Loads the parameters from the local variables that begin at `first`.
  void load_all(const MethodDescriptor& type, std::uint16_t first);
  void drop(const std::optional<FieldType>& type);
  void give_back(const std::optional<FieldType>& type);
  void call(Opcode opcode, const std::string& owner, const std::string& name,
            const std::string& descriptor);
  /// Passes the receiver and the arguments on to a method of that type, and returns its result.
  void forward(Opcode call, PoolIndex method, const std::string& descriptor);
  /// A jump to where it lands later.
  std::size_t jump(Opcode opcode);
  void land(std::size_t jump);

  /// The code so far becomes the body of the method.
  void end_method(Method method, std::uint16_t locals);
  /// The same, with a frame for the parameters and `code().max_locals` further variables.
  void end_method(unsigned flags, const std::string& name, const std::string& descriptor);
  std::unique_ptr<MadeClass> finish();

 private:
  std::unique_ptr<MadeClass> made_ = std::make_unique<MadeClass>();
  Pool pool_{*made_};
  Code code_{};
};

}  // namespace heapsum::classfile
