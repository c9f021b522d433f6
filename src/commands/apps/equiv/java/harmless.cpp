// SPDX-License-Identifier: Apache-2.0
#include "harmless.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::equiv {

using classfile::Opcode;

namespace {

/// Method handles, field updaters and reflection read a field without an instruction.
bool may_read_indirectly(const classfile::ClassFile& c, std::string_view field) {
  for (std::size_t n = 1; n < c.pool.size(); ++n) {
    const classfile::Constant& constant = c.pool[classfile::PoolIndex(n)];
    if (const auto* handle = std::get_if<classfile::MethodHandle>(&constant))
      if (const auto* ref = std::get_if<classfile::FieldRef>(&c.pool[handle->reference]);
          ref && ref->name == field)
        return true;
    if (const auto* text = std::get_if<classfile::StringConstant>(&constant);
        text && text->text == field)
      return true;
    if (const auto* ref = std::get_if<classfile::MethodRef>(&constant);
        ref && ref->name.starts_with("getDeclaredField"))
      return true;
  }
  return false;
}

bool may_read(const classfile::ClassFile& c, const std::string& owner, std::string_view field) {
  const auto reads = [&](const classfile::Instruction& i) {
    return i.opcode == Opcode::getfield && field_of(c, i).name == field &&
           field_of(c, i).owner.name == owner;
  };
  return may_read_indirectly(c, field) ||
         std::ranges::any_of(c.methods, [&](const classfile::Method& m) {
           return m.flags.is_native() ||
                  (m.code && std::ranges::any_of(m.code->instructions, reads));
         });
}

}  // namespace

std::optional<classfile::Code> after_assertion_flag(const classfile::ClassFile& c,
                                                    const classfile::Method& m) {
  // They follow the instruction that loads the class.
  constexpr std::array kAsking{Opcode::invokevirtual, Opcode::ifne,     Opcode::iconst_1,
                               Opcode::goto_,         Opcode::iconst_0, Opcode::putstatic};
  if (m.name != "<clinit>" || !m.code || m.code->instructions.size() <= kAsking.size() + 1)
    return {};
  classfile::Code code = *m.code;
  const auto begin = code.instructions.begin() + 1, end = begin + kAsking.size();
  if (!std::ranges::equal(std::ranges::subrange(begin, end), kAsking, {},
                          &classfile::Instruction::opcode) ||
      called(c, *begin).name != "desiredAssertionStatus" ||
      field_of(c, *(end - 1)).name != "$assertionsDisabled")
    return {};
  code.instructions.erase(code.instructions.begin(), end);
  code.line_numbers.clear();
  return code;
}

bool is_unread(const ClassFiles& files, Side side, const std::string& owner,
               const classfile::Field& f) {
  JavaVersion& version = files[side];
  return f.flags.is_private() && !f.flags.is_static() &&
         !version.hierarchy.is_below(owner, "java/io/Serializable") &&
         std::ranges::none_of(files.names, [&](const std::string& name) {
           const classfile::ClassFile* c = version.file(name);
           return c != nullptr && may_read(*c, owner, f.name);
         });
}

}  // namespace heapsum::equiv
