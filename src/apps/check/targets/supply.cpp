// SPDX-License-Identifier: Apache-2.0
#include "supply.hpp"

#include <utility>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::check {

namespace {

constexpr std::size_t kMostKeptExprs = 500'000;

programs::Target outline_of(const programs::Target& target) {
  const lower::JavaNames& java = *target.java;
  lower::JavaNames names;
  names.entry_owner = java.entry_owner;
  names.entry_declared_in = java.entry_declared_in;
  names.entry_method = java.entry_method;
  names.entry_descriptor = java.entry_descriptor;
  names.grounds = java.grounds;
  names.reached = java.reached;
  for (const auto& [lowered, name] : java.classes)
    if (!classfile::is_of_the_runtime(name)) names.classes.emplace(lowered, name);
  return {.program = {}, .java = std::move(names), .contracts = target.contracts};
}

}  // namespace

Supply::Supply(const programs::TargetList& list, const Budget& budget)
    : list_(list),
      slots_(list.methods.size(),
             Slot{lower::Demand{.budget = budget, .instructions = lower::kFirstInstructions}}),
      outlines_{.file = list.file, .java = list.java} {
  if (list.project) outlines_.methods.resize(list.methods.size());
}

programs::TargetList::Made Supply::target(std::size_t at, task::Deadline deadline) {
  Slot& slot = slots_[at];
  if (slot.kept) return slot.kept;
  slot.demand.budget.deadline = deadline;
  auto made = list_.target(at, slot.demand);
  if (!made && !list_.is_project()) {
    slot.error = made.error();
    has_failed_ = true;
  }
  if (!made || !list_.project) return made;
  const bool is_whole = !slot.demand.budget.is_expired();
  if (is_whole || !outlines_.methods[at].java) {
    outlines_.methods[at] = outline_of(*made.value());
    add_grounds(at, {});
  }
  if (!is_whole) return made;
  slot.kept = made.value();
  kept_exprs_ += slot.kept->program.exprs.size();
  return made;
}

bool Supply::widen(std::size_t at, const programs::Target& target,
                   const std::set<syntax::ExprId>& ends) {
  if (!slots_[at].demand.widen(target.deferred, ends)) return false;
  drop(at);
  return true;
}

void Supply::add_grounds(std::size_t at, const lower::JavaNames& other) {
  const auto add = [](lower::JavaNames& to, const lower::JavaNames& from) {
    for (const auto& [trust, subjects] : from.grounds.trusted)
      to.grounds.trusted[trust].insert(subjects.begin(), subjects.end());
    to.grounds.proved.insert(from.grounds.proved.begin(), from.grounds.proved.end());
    to.reached.insert(from.reached.begin(), from.reached.end());
  };
  add(slots_[at].more_grounds, other);
  if (auto& java = outlines_.methods[at].java) add(*java, slots_[at].more_grounds);
}

void Supply::drop(std::size_t at) {
  if (const auto dropped = std::exchange(slots_[at].kept, nullptr))
    kept_exprs_ -= dropped->program.exprs.size();
}

void Supply::make_room(std::size_t at) {
  if (kept_exprs_ > kMostKeptExprs) drop(at);
}

programs::Targets Supply::targets(const std::vector<std::size_t>& methods,
                                  task::Deadline deadline) {
  programs::Targets all{.file = list_.file, .java = list_.java};
  for (const std::size_t at : methods) {
    slots_[at].demand.budget.deadline = deadline;
    if (!slots_[at].kept && slots_[at].demand.budget.is_expired()) continue;
    if (const auto one = target(at, deadline)) all.methods.push_back(*one.value());
    drop(at);
  }
  return all;
}

std::string Supply::error() const {
  for (const Slot& slot : slots_)
    if (!slot.error.empty()) return slot.error;
  return {};
}

Supply::Extent Supply::extent(std::size_t at) const {
  return {slots_[at].demand.instructions, slots_[at].demand.needed};
}

void Supply::set_extent(std::size_t at, const Extent& extent) {
  lower::Demand& demand = slots_[at].demand;
  if (demand.instructions == extent.instructions && demand.needed == extent.needed) return;
  demand.instructions = extent.instructions;
  demand.needed = extent.needed;
  drop(at);
}

Supply::Note Supply::note(std::size_t at) const {
  Note note{extent(at), {}, slots_[at].error};
  if (!list_.project || !outlines_.methods[at].java) return note;
  const lower::JavaNames& java = *outlines_.methods[at].java;
  note.outline = {java.entry_owner,
                  java.entry_declared_in,
                  java.entry_method,
                  java.entry_descriptor,
                  java.grounds,
                  java.classes,
                  {},
                  outlines_.methods[at].contracts};
  const auto subject = list_.project->subject(list_.methods[at].owner);
  for (const auto& [lowered, name] : java.classes) {
    const auto file = subject->classes().find(name);
    if (!file || file.value() == nullptr || note.outline->reached.contains(name)) continue;
    const std::vector<classfile::Method>& methods = file.value()->methods;
    for (auto m = java.reached.lower_bound(methods.data());
         m != java.reached.lower_bound(methods.data() + methods.size()); ++m)
      note.outline->reached[name].push_back(static_cast<std::size_t>(*m - methods.data()));
  }
  return note;
}

void Supply::adopt(std::size_t at, Note note) {
  set_extent(at, note.extent);
  if (!note.error.empty()) has_failed_ = true;
  slots_[at].error = std::move(note.error);
  if (!note.outline) return;
  TargetOutline& outline = *note.outline;
  lower::JavaNames java;
  java.entry_owner = std::move(outline.owner);
  java.entry_declared_in = std::move(outline.declared_in);
  java.entry_method = std::move(outline.method);
  java.entry_descriptor = std::move(outline.descriptor);
  java.grounds = std::move(outline.grounds);
  java.classes = std::move(outline.classes);
  const auto subject = list_.project->subject(list_.methods[at].owner);
  for (const auto& [name, numbers] : outline.reached)
    if (const auto file = subject->classes().find(name); file && file.value() != nullptr)
      for (const std::size_t n : numbers) java.reached.insert(&file.value()->methods.at(n));
  outlines_.methods[at] = {
      .program = {}, .java = std::move(java), .contracts = std::move(outline.contracts)};
}

}  // namespace heapsum::check
