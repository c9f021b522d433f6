// SPDX-License-Identifier: Apache-2.0
#include "completions/string_aliases.hpp"

#include <algorithm>

namespace heapsum::explore {

using semantics::ClassId;
using semantics::Config;

namespace {

bool holds_characters(const syntax::Field& f) { return f.is_part && f.is_sole; }

}  // namespace

std::optional<ClassId> StringAliases::class_for(const semantics::Machine& machine) {
  const syntax::Program& program = machine.program();
  if (machine.policy_name() == semantics::PolicyName::summary || !program.is_from_class_files() ||
      program.watches_writes)
    return std::nullopt;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (const syntax::Class& c = program.classes[i];
        c.name == "String" && std::ranges::any_of(c.fields, holds_characters))
      return ClassId(i);
  return std::nullopt;
}

bool StringAliases::postpones(const Config& c) {
  if (keeps_all_ || !c.path.model()) return false;
  for (std::size_t i = references_; i < c.inputs.references.size(); ++i) {
    const semantics::InputReference& r = c.inputs.references[i];
    const semantics::Location target = (*r.targets)[c.path.model()->pick(r.choice)];
    if (!target.is_input() || c.heap[target].of != string_ || !may_be_new(c, r)) continue;
    Pair pair{c.heap.input(target).name, r.name};
    if (pair.first == pair.second || std::ranges::count(compared_, pair) > 0) continue;
    stack_.push_back({{c}, std::move(pair)});
    ++postponed_;
    return true;
  }
  return false;
}

bool StringAliases::may_be_new(const Config& c, const semantics::InputReference& r) const {
  const syntax::TypeName& type =
      r.holder.is_null() ? program_[program_.entry].parameters[r.parameter.index() - 1].type
                         : syntax::field(program_, c.heap[r.holder].of, r.field).type;
  return r.targets->back().is_uninitialised() &&
         std::ranges::count(program_[type.resolved.of].concrete, string_) > 0;
}

void StringAliases::fork(Waiting& here, std::vector<Waiting>& others, std::size_t /*depth*/) {
  for (std::size_t i = others.size(); i-- > 0;) push(std::move(others[i]));
  follow(here.state);
}

void StringAliases::push(Waiting state) {
  stack_.push_back({std::move(state)});
  ++ready_;
}

Waiting StringAliases::pop() {
  while (stack_.back().needs) stack_.pop_back();
  Waiting next = std::move(stack_.back().waiting);
  stack_.pop_back();
  --ready_;
  follow(next.state);
  return next;
}

void StringAliases::follow(const Config& c) {
  references_ = c.inputs.references.size();
  compared_.clear();
}

void StringAliases::compared(const syntax::Program& in, const semantics::InputObject& older,
                             const semantics::InputObject& newer) {
  if (keeps_all_ || older.object->of != string_ || newer.object->of != string_) return;
  if (&in != &program_) return release_all();
  const Pair pair{older.name, newer.name};
  if (std::ranges::count(compared_, pair) > 0) return;
  compared_.push_back(pair);
  for (Entry& entry : stack_)
    if (entry.needs == pair) release(entry);
}

void StringAliases::written(ClassId of) {
  if (of == string_) release_all();
}

void StringAliases::left_out(ClassId of) {
  const auto characters = std::ranges::find_if(program_[string_].fields, holds_characters);
  if (of == string_ || of == characters->type.resolved.of) release_all();
}

void StringAliases::release(Entry& entry) {
  if (entry.needs) ++ready_;
  entry.needs.reset();
}

void StringAliases::release_all() {
  if (std::exchange(keeps_all_, true)) return;
  for (Entry& entry : stack_) release(entry);
}

}  // namespace heapsum::explore
