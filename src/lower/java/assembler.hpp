// SPDX-License-Identifier: Apache-2.0
// Puts the code of a method together, instruction by instruction.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lambdas.hpp"

namespace heapsum::lower {

/// The constants and texts of a class that is made up.
class Pool {
 public:
  explicit Pool(MadeClass& made) : made_(made), constants_(1) {}

  std::string_view text(std::string t);
  classfile::PoolIndex add(classfile::Constant c);
  classfile::PoolIndex class_of(const std::string& name);
  classfile::PoolIndex field(const std::string& owner, const std::string& name,
                             const std::string& descriptor);
  classfile::PoolIndex method(const std::string& owner, const std::string& name,
                              const std::string& descriptor);
  /// The last thing that is done.
  void finish();

 private:
  MadeClass& made_;
  std::vector<classfile::Constant> constants_;
};

/// "int" of java/lang/Integer; empty: no class of boxes, nor Void.
std::string name_in_box(std::string_view box);

/// A lambda may be given a value of the first type where one of the second is wanted: Assembler::adapt knows how.
bool can_adapt(const classfile::FieldType& from, const classfile::FieldType& to);

/// Assembles the class that stands for a call site, one method after the other.
class Assembler {
 public:
  explicit Assembler(const LambdaSite& at);

  Pool& pool() { return pool_; }
  classfile::ClassFile& file() { return made_->file; }

  void op(classfile::Opcode opcode, classfile::Operand operand = classfile::NoOperand{});
  void op(classfile::Opcode opcode, classfile::PoolIndex i) {
    op(opcode, classfile::PoolOperand{i});
  }
  void load(const classfile::FieldType& type, std::uint16_t index);
  void give_back(const std::optional<classfile::FieldType>& type);
  void call(classfile::Opcode opcode, const std::string& owner, const std::string& name,
            const std::string& descriptor);
  /// A jump to where it lands later.
  std::size_t jump(classfile::Opcode opcode);
  void land(std::size_t jump);
  /// What is on top is of type `from`, and is to be one of `to`: as lambdas adapt arguments and results.
  void adapt(const classfile::FieldType& from, const classfile::FieldType& to);
  /// The code so far becomes the body of the method.
  void end_method(classfile::Method method, std::uint16_t locals);
  std::unique_ptr<MadeClass> finish();
  /// Ends a class without objects, whose one static method has the name and the type of the call site.
  std::unique_ptr<MadeClass> finish_as_function(std::uint16_t locals);

 private:
  void widen(classfile::TypeKind from, classfile::TypeKind to);
  void cast(const classfile::FieldType& to);

  const LambdaSite& at_;
  std::unique_ptr<MadeClass> made_ = std::make_unique<MadeClass>();
  Pool pool_{*made_};
  classfile::Code code_{};
};

}  // namespace heapsum::lower
