// SPDX-License-Identifier: Apache-2.0
// Tells the fields that a Java source declares from those that lowering adds.
#pragma once

#include <vector>

#include <heapsum/lower/generated_names.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::lower {

/// Returns the use of fields without the reads of flags, constants and marks that lowering has added. Javalite has none.
inline syntax::FieldUse declared_field_use(const syntax::Program& program,
                                           std::vector<syntax::ExprId> code) {
  std::erase_if(code, [&](syntax::ExprId e) {
    const auto* read = std::get_if<syntax::ReadField>(&program[e].node);
    if (read == nullptr || !program.is_from_class_files()) return false;
    const syntax::Expr& holder = program[read->object];
    if (read->of_class) return holds_bookkeeping(std::get<syntax::Variable>(holder.node).name);
    return syntax::field(program, syntax::field_of(program, *read)).is_ghost;
  });
  return syntax::field_use(program, code);
}

}  // namespace heapsum::lower
