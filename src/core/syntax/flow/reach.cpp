// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/reach.hpp>

#include <algorithm>

#include <heapsum/syntax/children.hpp>

namespace heapsum::syntax {

std::vector<ExprId> subexpressions(const Program& program, ExprId whole) {
  std::vector all{whole};
  for (std::size_t i = 0; i < all.size(); ++i)
    std::ranges::copy(children(program[all[i]].node), std::back_inserter(all));
  return all;
}

std::set<MethodId> targets_of(const Program& program, const Invoke& call) {
  std::set all{call.target};
  if (call.of_class || !program[call.target].overridden) return all;
  const Type receiver = program[call.object].type;
  if (receiver.kind != Type::Kind::object) return all;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (const ClassId of(i);
        (program[of].kind == Class::Kind::concrete || of == program.entry_owner) &&
        is_subclass(program, of, receiver.of))
      all.insert(implementation(program, of, call.target));
  return all;
}

std::vector<ExprId> CallGraph::parts(ExprId whole) const {
  std::vector all{whole};
  for (std::size_t i = 0; i < all.size(); ++i)
    if (!filter_.is_opaque || !filter_.is_opaque(all[i]))
      all.append_range(children(program_[all[i]].node));
  return all;
}

std::set<MethodId> CallGraph::called_in(ExprId whole) const {
  std::set<MethodId> all;
  for (const ExprId e : parts(whole))
    if (const auto* call = std::get_if<Invoke>(&program_[e].node))
      for (const MethodId m : targets_of(program_, *call))
        if (!filter_.is_left_out || !filter_.is_left_out(*call, m)) all.insert(m);
  return all;
}

const std::set<MethodId>& CallGraph::callees(MethodId m) const {
  const auto [known, is_new] = callees_.try_emplace(m);
  if (is_new) known->second = called_in(program_[m].body);
  return known->second;
}

std::set<MethodId> CallGraph::reached(ExprId from) const {
  std::set<MethodId> all = called_in(from);
  for (std::vector open(std::from_range, all); !open.empty();) {
    const MethodId caller = open.back();
    open.pop_back();
    for (const MethodId m : callees(caller))
      if (all.insert(m).second) open.push_back(m);
  }
  return all;
}

std::vector<ExprId> CallGraph::code(ExprId from) const {
  std::vector<ExprId> all = parts(from);
  for (const MethodId m : reached(from)) all.append_range(parts(program_[m].body));
  return all;
}

bool CallGraph::is_recursive(MethodId m) const { return reached(program_[m].body).contains(m); }

void CallGraph::search(MethodId first, const std::function<void(MethodId, Met)>& visit) const {
  std::set<MethodId> seen, active, met_again;
  std::vector<std::pair<MethodId, std::set<MethodId>::const_iterator>> stack;
  const auto meet = [&](MethodId m) {
    if (active.contains(m) && met_again.insert(m).second) visit(m, Met::on_cycle);
    if (!seen.insert(m).second) return;
    visit(m, Met::first);
    active.insert(m);
    stack.emplace_back(m, callees(m).begin());
  };
  for (meet(first); !stack.empty();) {
    auto& [caller, next] = stack.back();
    if (next != callees(caller).end()) {
      meet(*next++);
    } else {
      active.erase(caller);
      stack.pop_back();
    }
  }
}

bool CallGraph::leads_to_recursion(MethodId first) const {
  bool has_cycle = false;
  search(first, [&](MethodId, Met met) { has_cycle |= met == Met::on_cycle; });
  return has_cycle;
}

}  // namespace heapsum::syntax
