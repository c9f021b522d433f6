// SPDX-License-Identifier: Apache-2.0
#include "initialisers.hpp"

#include <map>

#include <heapsum/lower/origin.hpp>

namespace heapsum::equiv {

namespace {

/// The expression reads or writes the printed output, or a static field of another class that is not a constant.
bool uses_outside_state(const Pair& pair, const syntax::Node& node, const std::string& of) {
  std::optional<syntax::FieldSlot> slot;
  if (const auto* read = std::get_if<syntax::ReadField>(&node); read != nullptr && read->of_class)
    slot = read->slot;
  if (const auto* write = std::get_if<syntax::WriteField>(&node);
      write != nullptr && write->of_class)
    slot = write->slot;
  if (!slot) return false;
  const auto [role, owner, name] =
      lower::origin_of(pair.after, pair.java->after, *pair.after.statics, *slot);
  return role == lower::FieldOrigin::Role::output ||
         (owner != of && pair.java->variables.contains({owner, name}));
}

}  // namespace

std::vector<Initialiser> initialisers_of(const Pair& pair) {
  std::map<syntax::FieldSlot, Initialiser> by_flag;
  for (std::size_t i = 0; pair.java && i < pair.after.exprs.size(); ++i) {
    const auto one = lower::initialiser_started_by(pair.after, pair.java->after, syntax::ExprId(i));
    if (!one) continue;
    const auto next = pair.java->statics.lower_bound({one->of, ""});
    if (next != pair.java->statics.end() && next->first == one->of)
      by_flag.try_emplace(one->flag, Initialiser{one->flag, syntax::ExprId(i), one->of});
  }
  std::vector<Initialiser> all;
  all.reserve(by_flag.size());
  for (const auto& [flag, one] : by_flag) all.push_back(one);
  return all;
}

bool is_self_contained(const Pair& pair, const Initialiser& initialiser) {
  const syntax::Program& program = pair.after;
  std::set<syntax::MethodId> seen;
  for (std::vector<syntax::ExprId> pending{initialiser.start}; !pending.empty();) {
    const syntax::ExprId body = pending.back();
    pending.pop_back();
    for (const syntax::ExprId at : expressions_in(program, body)) {
      if (uses_outside_state(pair, program[at].node, initialiser.of)) return false;
      const auto* call = std::get_if<syntax::Invoke>(&program[at].node);
      if (call == nullptr || !seen.insert(call->target).second) continue;
      const syntax::Method& target = program[call->target];
      for (const syntax::Method& m : program.methods)
        if (&m == &target || (target.overridden && m.selector == target.selector))
          pending.push_back(m.body);
    }
  }
  return true;
}

}  // namespace heapsum::equiv
