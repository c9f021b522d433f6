// SPDX-License-Identifier: Apache-2.0
#include "supply.hpp"

#include <utility>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::check {

namespace {

constexpr std::size_t kMostKeptExprs = 500'000;

programs::Target outline_of(const programs::Target& target) {
  const lower::JavaNames& java = *java_of(target);
  lower::JavaNames names;
  names.entry_owner = java.entry_owner;
  names.entry_declared_in = java.entry_declared_in;
  names.entry_method = java.entry_method;
  names.entry_descriptor = java.entry_descriptor;
  names.grounds = java.grounds;
  names.reached = java.reached;
  for (const auto& [lowered, name] : java.classes)
    if (!classfile::is_of_the_runtime(name)) names.classes.emplace(lowered, name);
  programs::Target outline = programs::outline_with(std::move(names));
  outline.contracts = target.contracts;
  return outline;
}

}  // namespace

Supply::Supply(const programs::TargetList& list, const Budget& budget)
    : list_(list), budget_(budget), outlines_{.file = list.file, .java = list.java} {
  slots_.reserve(list.methods.size());
  for (std::size_t at = 0; at < list.methods.size(); ++at)
    slots_.push_back(
        {{[this, at](const lower::Demand& demand) { return lowered(at, demand); }, {budget, {}}}});
  if (list.project) outlines_.methods.resize(list.methods.size());
}

programs::TargetList::Made Supply::lowered(std::size_t at, const lower::Demand& demand) {
  auto made = list_.target(at, demand);
  if (!made && !list_.is_project()) {
    slots_[at].error = made.error();
    has_failed_ = true;
  }
  if (made && list_.project && (!demand.budget.is_expired() || !java_of(outlines_.methods[at]))) {
    outlines_.methods[at] = outline_of(*made.value());
    add_grounds(at, {});
  }
  return made;
}

void Supply::add_grounds(std::size_t at, const lower::JavaNames& other) {
  const auto add = [](lower::JavaNames& to, const lower::JavaNames& from) {
    for (const auto& [trust, subjects] : from.grounds.trusted)
      to.grounds.trusted[trust].insert(subjects.begin(), subjects.end());
    to.grounds.proved.insert(from.grounds.proved.begin(), from.grounds.proved.end());
    to.reached.insert(from.reached.begin(), from.reached.end());
  };
  add(slots_[at].more_grounds, other);
  if (programs::Target& outline = outlines_.methods[at]; java_of(outline))
    add(as_java(outline).names.value(), slots_[at].more_grounds);
}

void Supply::count(std::size_t at) {
  const auto& kept = of(at).kept();
  const std::size_t now = kept ? kept->program.exprs.size() : 0;
  kept_exprs_ += now;
  kept_exprs_ -= std::exchange(slots_[at].counted, now);
}

void Supply::drop(std::size_t at) {
  of(at).drop();
  count(at);
}

void Supply::make_room(std::size_t at) {
  count(at);
  if (kept_exprs_ > kMostKeptExprs) drop(at);
}

programs::Targets Supply::targets(const std::vector<std::size_t>& methods,
                                  task::Deadline deadline) {
  programs::Targets all{.file = list_.file, .java = list_.java};
  for (const std::size_t at : methods) {
    if (!of(at).kept() && budget_.until(deadline).is_expired()) continue;
    if (const auto one = of(at).code(deadline)) all.methods.push_back(*one.value());
    drop(at);
  }
  return all;
}

std::string Supply::error() const {
  for (const Slot& slot : slots_)
    if (!slot.error.empty()) return slot.error;
  return {};
}

Supply::Note Supply::note(std::size_t at) const {
  Note note{slots_[at].code.extent(), {}, slots_[at].error};
  if (!list_.project || !java_of(outlines_.methods[at])) return note;
  const lower::JavaNames& java = *java_of(outlines_.methods[at]);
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
  of(at).set_extent(note.extent);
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
  outlines_.methods[at] = programs::outline_with(std::move(java));
  outlines_.methods[at].contracts = std::move(outline.contracts);
}

}  // namespace heapsum::check
