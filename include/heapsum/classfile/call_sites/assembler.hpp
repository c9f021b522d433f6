// SPDX-License-Identifier: Apache-2.0
// Puts the code of a method together, instruction by instruction.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <heapsum/classfile/call_sites/lambdas.hpp>

namespace heapsum::classfile {

/// The constants and texts of a class that is made up.
class Pool {
 public:
  explicit Pool(MadeClass& made) : made_(made), constants_(1) {}

  std::string_view text(std::string t);
  PoolIndex add(Constant c);
  PoolIndex class_of(const std::string& name);
  PoolIndex field(const std::string& owner, const std::string& name, const std::string& descriptor);
  PoolIndex method(const std::string& owner, const std::string& name,
                   const std::string& descriptor);
  /// The last thing that is done.
  void finish();

 private:
  MadeClass& made_;
  std::vector<Constant> constants_;
};

/// "int" of java/lang/Integer; empty: no class of boxes, nor Void.
std::string name_in_box(std::string_view box);

/// A lambda may be given a value of the first type where one of the second is wanted: Assembler::adapt knows how.
bool can_adapt(const FieldType& from, const FieldType& to);

/// Assembles the class that stands for a call site, one method after the other.
class Assembler {
 public:
  explicit Assembler(const LambdaSite& at);

  Pool& pool() { return pool_; }
  ClassFile& file() { return made_->file; }

  void op(Opcode opcode, Operand operand = NoOperand{});
  void op(Opcode opcode, PoolIndex i) { op(opcode, PoolOperand{i}); }
  void load(const FieldType& type, std::uint16_t index);
  void give_back(const std::optional<FieldType>& type);
  void call(Opcode opcode, const std::string& owner, const std::string& name,
            const std::string& descriptor);
  /// A jump to where it lands later.
  std::size_t jump(Opcode opcode);
  void land(std::size_t jump);
  /// What is on top is of type `from`, and is to be one of `to`: as lambdas adapt arguments and results.
  void adapt(const FieldType& from, const FieldType& to);
  /// The code so far becomes the body of the method.
  void end_method(Method method, std::uint16_t locals);
  std::unique_ptr<MadeClass> finish();
  /// Ends a class without objects, whose one static method has the name and the type of the call site.
  std::unique_ptr<MadeClass> finish_as_function(std::uint16_t locals);

 private:
  void widen(TypeKind from, TypeKind to);
  void cast(const FieldType& to);

  const LambdaSite& at_;
  std::unique_ptr<MadeClass> made_ = std::make_unique<MadeClass>();
  Pool pool_{*made_};
  Code code_{};
};

}  // namespace heapsum::classfile
