// SPDX-License-Identifier: Apache-2.0
#include "passed_over.hpp"

#include <algorithm>
#include <optional>

#include "left_out.hpp"

namespace heapsum::lower {

namespace {

using classfile::Opcode;

/// Goes back from an assignment to where its value begins.
class ValueOfStatic {
 public:
  ValueOfStatic(Hierarchy& hierarchy, const classfile::ClassFile& file, const classfile::Code& code)
      : hierarchy_(hierarchy), file_(file), code_(code) {}

  /// Nothing: it can be executed, or the program has a part in it.
  std::optional<std::size_t> begin(std::size_t at) {
    while (wanted_ > 0)
      if (at == 0 || is_target(at) || !goes_back_over(code_.instructions[--at])) return {};
    return is_refused_ ? std::optional(at) : std::nullopt;
  }

 private:
  [[nodiscard]] bool is_target(std::size_t at) const {
    return std::ranges::any_of(code_.instructions, [&](const classfile::Instruction& i) {
      return std::ranges::count(targets(i), code_.instructions[at].pc) > 0;
    });
  }

  bool goes_back_over(const classfile::Instruction& i) {
    if (i.opcode == Opcode::checkcast) return true;
    if (i.opcode >= Opcode::invokevirtual && i.opcode < Opcode::invokedynamic) return call(i);
    --wanted_;
    if (i.opcode == Opcode::getstatic) return field(field_of(file_, i));
    if (i.opcode == Opcode::dup) return wanted_ > 0;
    return i.opcode == Opcode::new_ ||
           (i.opcode >= Opcode::aconst_null && i.opcode <= Opcode::ldc2_w);
  }

  bool call(const classfile::Instruction& i) {
    const classfile::MethodRef& ref = called(file_, i);
    wanted_ += ref.type->parameters.size() + (i.opcode == Opcode::invokestatic ? 0 : 1);
    if (ref.type->returns) --wanted_;
    return is_foreign(ref.owner.name,
                      hierarchy_.method(std::string(ref.owner.name), ref.name, ref.descriptor));
  }
  bool field(const classfile::FieldRef& ref) {
    return is_foreign(ref.owner.name,
                      hierarchy_.field(std::string(ref.owner.name), ref.name, ref.descriptor));
  }
  bool is_foreign(std::string_view owner, const auto& place) {
    is_refused_ |= !place || (is_left_out(hierarchy_, *place->owner) && !is_modelled(*place));
    return !place || classfile::is_of_the_runtime(owner);
  }

  Hierarchy& hierarchy_;
  const classfile::ClassFile& file_;
  const classfile::Code& code_;
  std::size_t wanted_ = 1;  // values that what stands before must leave on the stack
  bool is_refused_ = false;
};

}  // namespace

std::vector<PassedOver> passed_over(Hierarchy& hierarchy, const Klass& of) {
  std::vector<PassedOver> all;
  if (of.file == nullptr || classfile::is_of_the_runtime(of.name)) return all;
  const auto m = std::ranges::find(of.file->methods, "<clinit>", &classfile::Method::name);
  if (m == of.file->methods.end() || !m->code || !m->code->handlers.empty()) return all;
  for (std::size_t at = 0; at < m->code->instructions.size(); ++at) {
    if (m->code->instructions[at].opcode != Opcode::putstatic) continue;
    const classfile::FieldRef& ref = field_of(*of.file, m->code->instructions[at]);
    const auto field = hierarchy.field(std::string(ref.owner.name), ref.name, ref.descriptor);
    if (!field || field->owner != &of) continue;
    if (const auto begin = ValueOfStatic(hierarchy, *of.file, *m->code).begin(at))
      all.push_back({*begin, at + 1, field->field});
  }
  return all;
}

}  // namespace heapsum::lower
