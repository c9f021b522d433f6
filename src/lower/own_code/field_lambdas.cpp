// SPDX-License-Identifier: Apache-2.0
#include "field_lambdas.hpp"

#include <fmt/format.h>

#include "java/lambda_types.hpp"
#include "straight_lines.hpp"
#include "values_seen.hpp"

namespace heapsum::lower {

namespace {

/// Of which instruction `at` assigns the lambda; null: it assigns something else.
const classfile::InvokeDynamic* site_before(const classfile::ClassFile& file,
                                            const classfile::Code& code, std::size_t at) {
  using classfile::Opcode;
  const auto& all = code.instructions;
  if (at < 2 || all[at - 1].opcode != Opcode::invokedynamic ||
      all[at - 2].opcode != Opcode::aload_0 || is_target(code, at) || is_target(code, at - 1))
    return nullptr;
  const auto& site = file.pool.get<classfile::InvokeDynamic>(
      std::get<classfile::PoolOperand>(all[at - 1].operand).constant);
  const auto& handle =
      file.pool.get<classfile::MethodHandle>(file.bootstrap_methods[site.bootstrap_method].method);
  const auto* by = std::get_if<classfile::MethodRef>(&file.pool[handle.reference]);
  const auto& captured = site.type->parameters;
  const bool fits =
      captured.empty() ||
      (captured.size() == 1 && captured[0].class_name == file.name && !captured[0].is_array());
  return fits && by != nullptr && by->name == "metafactory" ? &site : nullptr;
}

}  // namespace

std::optional<LambdaSite> lambda_in(const FieldPlace& field) {
  const classfile::ClassFile& file = *field.owner->file;
  const classfile::Field& f = *field.field;
  if (!f.flags.is_final() || f.flags.is_static() || classfile::is_of_the_runtime(file.name))
    return {};
  std::optional<LambdaSite> found;
  for (const classfile::Method& m : file.methods)
    for (std::size_t at = 0; m.code && at < m.code->instructions.size(); ++at) {
      const classfile::Instruction& i = m.code->instructions[at];
      if (i.opcode != classfile::Opcode::putfield || field_of(file, i).name != f.name) continue;
      const auto* site = site_before(file, *m.code, at);
      if (site == nullptr || site->type->returns != f.type || (found && &found->site != site))
        return {};
      found.emplace(file, *site, fmt::format("{}$$Lambda${}", file.name, f.name),
                    m.code->line_of(i.pc).value_or(0));
    }
  return found && std::holds_alternative<LambdaTypes>(lambda_types(*found)) ? found : std::nullopt;
}

}  // namespace heapsum::lower
