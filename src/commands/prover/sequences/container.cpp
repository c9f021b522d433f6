// SPDX-License-Identifier: Apache-2.0
#include "container.hpp"

namespace heapsum::prover {

Container::Container(const SequenceTask& given, Positions& positions, Value holder, Term valid)
    : task(given), p(positions), object(holder), admitted(valid) {}

bool Container::refutes(Term formula) {
  if (const auto known = refuted_.find(formula); known != refuted_.end()) return known->second;
  const bool is_refuted = !p.solver.model_of(formula, {}, Instances::Depth::of_contents);
  return refuted_[formula] = is_refuted;
}

std::string Container::name_of(syntax::FieldOf f) const {
  const std::string name = task.method.name_of_field(f);
  std::string above;
  for (std::size_t c = 0; c < m.program.classes.size() && !name.empty(); ++c) {
    const syntax::ClassId id(c);
    if (id == f.first || !syntax::is_subclass(m.program, id, f.first)) continue;
    for (std::size_t slot = m.program[id].inherited; slot < m.program[id].fields.size(); ++slot)
      if (!m.program[id].fields[slot].is_gap() &&
          task.method.name_of_field({id, syntax::FieldSlot(slot)}) == name)
        above += "super.";
  }
  return above + name;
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
