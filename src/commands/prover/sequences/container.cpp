// SPDX-License-Identifier: Apache-2.0
#include "container.hpp"

namespace heapsum::prover {

Container::Container(const SequenceTask& given, Positions& positions, Value holder, Term valid)
    : task(given), p(positions), object(holder), admitted(valid) {}

bool Container::refutes(Term formula) {
  if (const auto known = refuted_.find(formula); known != refuted_.end()) return known->second;
  const bool is_refuted = p.solver.refutes(formula);
  return refuted_[formula] = is_refuted;
}

bool Container::is_fixed(syntax::FieldOf f) const {
  const auto writers = task.method.roles.writers.find(f);
  return writers != task.method.roles.writers.end() &&
         writers->second == syntax::Roles::Writers::nobody;
}

std::vector<syntax::FieldOf> Container::fields_of(syntax::ClassId of,
                                                  syntax::Type::Kind kind) const {
  std::vector<syntax::FieldOf> all;
  for (std::size_t slot = 0; slot < m.program[of].fields.size(); ++slot) {
    const syntax::Field& declared = m.program[of].fields[slot];
    if (declared.is_gap() || declared.is_ghost || declared.type.resolved.kind != kind) continue;
    if (const syntax::FieldOf f = syntax::field_of(m.program, of, syntax::FieldSlot(slot));
        !name_of(f).empty())
      all.push_back(f);
  }
  return all;
}

}  // namespace heapsum::prover
