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

bool is_cut_short(const lower::Demand& demand) {
  return (demand.deadline && task::Clock::now() >= *demand.deadline) ||
         (demand.cancel != nullptr && *demand.cancel);
}

}  // namespace

Supply::Supply(const programs::TargetList& list, const std::atomic<bool>* cancel)
    : list_(list),
      slots_(list.methods.size(),
             Slot{lower::Demand{.cancel = cancel, .instructions = lower::kFirstInstructions}}),
      outlines_{.file = list.file, .java = list.java} {
  if (list.project) outlines_.methods.resize(list.methods.size());
}

programs::TargetList::Made Supply::target(std::size_t at, task::Deadline deadline) {
  Slot& slot = slots_[at];
  if (slot.kept) return slot.kept;
  slot.demand.deadline = deadline;
  auto made = list_.target(at, slot.demand);
  if (!made && !list_.is_project()) {
    slot.error = made.error();
    has_failed_ = true;
  }
  if (!made || !list_.project) return made;
  const bool is_whole = !is_cut_short(slot.demand);
  if (is_whole || !outlines_.methods[at].java) outlines_.methods[at] = outline_of(*made.value());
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
    slots_[at].demand.deadline = deadline;
    if (!slots_[at].kept && is_cut_short(slots_[at].demand)) continue;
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

}  // namespace heapsum::check
