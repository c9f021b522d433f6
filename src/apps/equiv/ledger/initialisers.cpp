// SPDX-License-Identifier: Apache-2.0
#include "initialisers.hpp"

#include <map>

namespace heapsum::equiv {

namespace {

/// Lowering starts the initializer of class C with (if (Initialised $ is-C) true else …).
std::optional<Initialiser> initialiser_at(const Pair& pair, syntax::ExprId at) {
  const auto* test = std::get_if<syntax::If>(&pair.after[at].node);
  if (test == nullptr) return {};
  const auto* flag = std::get_if<syntax::ReadField>(&pair.after[test->condition].node);
  if (flag == nullptr || !flag->of_class || !flag->field.starts_with("is-")) return {};
  const auto of = pair.java->after.classes.find(flag->field.substr(3));
  if (of == pair.java->after.classes.end()) return {};
  return Initialiser{flag->slot, at, of->second};
}

/// The expression reads or writes the printed output, or a static field of another class that is not a constant.
bool uses_outside_state(const Pair& pair, const syntax::Node& node, const std::string& of) {
  std::optional<syntax::FieldSlot> slot;
  if (const auto* read = std::get_if<syntax::ReadField>(&node); read != nullptr && read->of_class)
    slot = read->slot;
  if (const auto* write = std::get_if<syntax::WriteField>(&node);
      write != nullptr && write->of_class)
    slot = write->slot;
  if (!slot) return false;
  const std::string& lowered = pair.after[*pair.after.statics].fields[slot->index()].name;
  const std::size_t dot = lowered.find('.');
  const std::pair key(lowered.substr(0, dot), lowered.substr(dot + 1));
  if (pair.before.printing && key.first == pair.before.printing->stream) return true;
  const auto field = pair.java->after.fields.find(key);
  return field != pair.java->after.fields.end() && field->second.owner != of &&
         pair.java->variables.contains({field->second.owner, field->second.name});
}

}  // namespace

std::vector<Initialiser> initialisers_of(const Pair& pair) {
  std::map<syntax::FieldSlot, Initialiser> by_flag;
  for (std::size_t i = 0; pair.java && i < pair.after.exprs.size(); ++i) {
    const auto one = initialiser_at(pair, syntax::ExprId(i));
    if (!one) continue;
    const auto next = pair.java->statics.lower_bound({one->of, ""});
    if (next != pair.java->statics.end() && next->first == one->of)
      by_flag.try_emplace(one->flag, *one);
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
