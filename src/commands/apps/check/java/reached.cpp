// SPDX-License-Identifier: Apache-2.0
#include "reached.hpp"

#include <algorithm>

#include <heapsum/callers/api.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/verdict/findings.hpp>

#include "keeping/verdicts.hpp"
#include "passes.hpp"

namespace heapsum::check {

programs::Entry entry_at(const Supply& supply, std::size_t method) {
  const programs::TargetList& list = supply.list();
  if (!list.project) return list.methods[method];
  const auto& names = java_of(supply.outlines().methods[method]);
  if (!names) return list.methods[method];
  const std::string& name = names->entry_method;
  return {names->entry_owner,
          (name == jml::kNewContract ? "<init>" : name.substr(0, name.find(jml::kContract))) +
              names->entry_descriptor};
}

namespace {

using report::Defect;
using report::Label;

bool is_unreached(const Defect& d) {
  return d.label.value_or(Label::unreached_state) == Label::unreached_state;
}

/// The call cannot fail: it is a floating-point function of Math, or part of an assertion.
bool is_infallible(const classfile::MethodRef& callee) {
  if (callee.owner.name == "java/lang/AssertionError") return callee.type->parameters.empty();
  return callee.owner.name == "java/lang/Math" && callee.name != "clamp" &&
         (callee.descriptor.ends_with('D') || callee.descriptor.ends_with('F'));
}

/// Only a path shows how a callee fails, so just a method without one has all its properties from the start.
bool has_no_callees(const programs::TargetList& list, const programs::Entry& entry) {
  const auto file = list.java->classes().find(entry.owner);
  if (!file || file.value() == nullptr) return false;
  const classfile::Method* m = callers::declared_method(*file.value(), entry.method);
  return m != nullptr && m->code &&
         std::ranges::none_of(m->code->instructions, [&](const classfile::Instruction& i) {
           return i.opcode == classfile::Opcode::invokedynamic ||
                  (classfile::is_call(i.opcode) && !is_infallible(called(*file.value(), i)));
         });
}

}  // namespace

void label_reached(const BriefScans& scans, Defect& defect) {
  for (const ReachedBug& bug : scans.bugs())
    if (verdict::is_same_failure(defect, bug.defect)) verdict::label_by_calls(defect, {bug.defect});
}

bool are_calls_an_opinion(const Settings& settings) {
  return settings.scans != nullptr && settings.has_second_opinion && settings.admits_all_calls;
}

bool counts_endless_loops(const Settings& settings) { return settings.ignored.empty(); }

std::vector<Defect> failures_by_calls(const Supply& supply, std::size_t method,
                                      const Settings& settings) {
  std::vector<Defect> all;
  if (!are_calls_an_opinion(settings)) return all;
  const programs::Entry entry = entry_at(supply, method);
  for (const ReachedBug& bug : settings.scans->bugs())
    if (bug.entry == entry && bug.defect.is_on_jvm &&
        (bug.defect.is_endless_loop() ? counts_endless_loops(settings)
                                      : !settings.ignored.contains(bug.defect.kind)))
      all.push_back(bug.defect);
  return all;
}

bool may_be_decided_by_calls(const Supply& supply, std::size_t method, const Settings& settings) {
  return !failures_by_calls(supply, method, settings).empty() &&
         has_no_callees(supply.list(), entry_at(supply, method));
}

void add_reached(const Supply& supply, const Settings& settings,
                 std::vector<CheckedMethod>& checked) {
  if (settings.scans == nullptr) return;
  const auto suspects = [&] {
    std::set<programs::Entry> all;
    for (std::size_t at = 0; at < checked.size(); ++at) {
      verdict::Table& table = checked[at].table;
      if (table.confirmed().empty()) continue;
      for (const ReachedBug& bug : settings.scans->bugs()) table.add(verdict::ByCalls{bug.defect});
      if (std::ranges::any_of(table.confirmed(), is_unreached, &verdict::Confirmed::defect))
        all.insert(entry_at(supply, at));
    }
    return all;
  };
  if (!settings.calls && !suspects().empty() && pass::kScanOfSuspects.runs()) {
    settings.scans->sample({});
    settings.scans->search(suspects());
    suspects();
  }
  for (std::size_t at = 0; at < checked.size(); ++at)
    for (Defect& bug : failures_by_calls(supply, at, settings)) {
      verdict::Table& table = checked[at].table;
      const auto is_it = [&](const Defect& d) { return verdict::is_same_failure(d, bug); };
      if (std::ranges::any_of(table.confirmed(), is_it, &verdict::Confirmed::defect)) continue;
      bug.entry = table.row().entry;
      if (bug.where.text.empty()) bug.where.text = "this line";
      table.add(verdict::Confirmed{std::move(bug), verdict::Confirmed::By::calls});
    }
}

void mark_excused(const Settings& settings, const std::vector<Defect*>& defects) {
  if (settings.failing && settings.scans != nullptr) settings.scans->mark_known(defects);
  if (settings.excuses_refusals) {
    excuse_refusals(defects);
    return excuse_guessed_laws(settings, defects);
  }
  if (!settings.failing || (settings.scans == nullptr && !settings.has_built_inputs)) return;
  for (Defect* d : defects)
    d->is_warning =
        d->is_known || !settings.failing->contains(d->label.value_or(Label::unreached_state));
}

}  // namespace heapsum::check
