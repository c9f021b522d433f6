// SPDX-License-Identifier: Apache-2.0
#include "reached.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/programs/api.hpp>

#include "grounds/verdict.hpp"

namespace heapsum::check {

programs::Entry entry_at(const Supply& supply, std::size_t method) {
  const programs::TargetList& list = supply.list();
  if (!list.is_ready && !list.project) return list.methods[method];
  const auto ready = list.is_ready ? list.target(method, {}).value() : nullptr;
  const auto& names = ready ? ready->java : supply.outlines().methods[method].java;
  if (!names) return list.methods[method];
  const std::string& name = names->entry_method;
  return {names->entry_owner,
          (name == jml::kNewContract ? "<init>" : name.substr(0, name.find(jml::kContract))) +
              names->entry_descriptor};
}

std::string failing_class(const report::Cause& cause) {
  const auto at = std::ranges::find_if(cause.stack, &report::Cause::Frame::is_users);
  return at == cause.stack.end() ? "" : at->owner;
}

namespace {

using report::Defect;
using report::Label;

/// A failure that only a JVM has run has no expression.
bool is_reached_by(const Defect& d, const Defect& bug) {
  if (title(d) != title(bug) || d.where.file != bug.where.file || d.where.line != bug.where.line)
    return false;
  return !d.cause || !bug.cause ||
         (failing_class(*d.cause) == failing_class(*bug.cause) &&
          (bug.where.text.empty() || bug.where.text == d.where.text));
}

bool is_unreached(const Defect& d) {
  return d.label.value_or(Label::unreached_state) == Label::unreached_state;
}

void add_failure(CheckedMethod& to, Defect bug) {
  if (std::ranges::any_of(to.defects, [&](const Defect& d) { return is_reached_by(d, bug); }))
    return;
  if (verdict_of(to) == report::Verdict::safe) {
    to.method.reasons.emplace_back(task::kRefutedProof);
    for (report::Property& p : to.properties) p.standing = report::Standing::open;
    to.method.induction.reset();
  }
  bug.entry = to.method.entry;
  if (bug.where.text.empty()) bug.where.text = "this line";
  to.coverage = Coverage::open;
  to.properties.push_back({bug.kind, bug.where, report::Standing::fail});
  to.defects.push_back(std::move(bug));
}

/// Returns why the excused defect may hide one that is not; empty if it cannot.
std::string_view risk_of(const Defect& d, const CheckedMethod& m) {
  if (!d.is_known && is_unreached(d)) return "fails in a state for which no calls were found";
  // Induction leaves out the source locations of defects, whoever calls them and with whatever arguments.
  if (!m.method.induction || m.method.induction->shows != report::Induction::Shows::all) return {};
  if (!d.is_known && d.label == Label::null_argument)
    return "may fail without a null argument beyond the bounds";
  const bool is_in_callee = d.cause && d.cause->stack.size() > 1 && !d.cause->is_by_throw;
  return d.thrown_at || (!d.is_known && is_in_callee)
             ? "may fail for another call beyond the bounds"
             : "";
}

void excuse(const Defect& d, CheckedMethod& m) {
  std::string reason =
      fmt::format("not counted: {}",
                  d.is_known ? "defects in the baseline" : "defects that --fail-on leaves out");
  if (const std::string_view risk = risk_of(d, m); !risk.empty()) {
    m.coverage = Coverage::open;
    reason = fmt::format("{} {}", shown(d.where), risk);
  }
  if (std::ranges::count(m.method.reasons, reason) == 0)
    m.method.reasons.push_back(std::move(reason));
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
  const classfile::Method* m = programs::declared_method(*file.value(), entry.method);
  return m != nullptr && m->code &&
         std::ranges::none_of(m->code->instructions, [&](const classfile::Instruction& i) {
           return i.opcode == classfile::Opcode::invokedynamic ||
                  (classfile::is_call(i.opcode) && !is_infallible(called(*file.value(), i)));
         });
}

}  // namespace

void label_reached(const Callers& callers, std::vector<CheckedMethod>& checked) {
  for (CheckedMethod& m : checked)
    for (Defect& d : m.defects)
      for (const ReachedBug& bug : callers.bugs())
        if (d.label != Label::bug && is_reached_by(d, bug.defect)) {
          d.label = Label::bug;
          d.label_reason = "calls reach it";
          d.not_made.clear();
          d.made_by = bug.defect.made_by;
        }
}

bool are_calls_an_opinion(const Settings& settings) {
  return settings.callers != nullptr && settings.has_second_opinion && settings.admits_all_calls;
}

std::vector<Defect> failures_by_calls(const Supply& supply, std::size_t method,
                                      const Settings& settings) {
  std::vector<Defect> all;
  if (!are_calls_an_opinion(settings)) return all;
  const programs::Entry entry = entry_at(supply, method);
  for (const ReachedBug& bug : settings.callers->bugs())
    if (bug.entry == entry && bug.defect.is_on_jvm && !settings.ignored.contains(bug.defect.kind))
      all.push_back(bug.defect);
  return all;
}

bool may_be_decided_by_calls(const Supply& supply, std::size_t method, const Settings& settings) {
  return !failures_by_calls(supply, method, settings).empty() &&
         has_no_callees(supply.list(), entry_at(supply, method));
}

bool fails_wherever_open(const CheckedMethod& m, const std::vector<Defect>& bugs) {
  const auto is_decided = [&](const report::Property& p) {
    const auto is_alike = [&](const auto& other) {
      return other.kind == p.kind && other.where.line == p.where.line;
    };
    return p.standing != report::Standing::open ||
           (std::ranges::any_of(bugs, is_alike) &&
            std::ranges::count_if(m.properties, is_alike) == 1);
  };
  return !m.properties.empty() && std::ranges::all_of(m.properties, is_decided);
}

void add_reached(const Supply& supply, const Settings& settings,
                 std::vector<CheckedMethod>& checked) {
  if (settings.callers == nullptr) return;
  const auto suspects = [&] {
    label_reached(*settings.callers, checked);
    std::set<programs::Entry> all;
    for (std::size_t at = 0; at < checked.size(); ++at)
      if (std::ranges::any_of(checked[at].defects, is_unreached)) all.insert(entry_at(supply, at));
    return all;
  };
  if (!settings.calls && !suspects().empty()) {
    settings.callers->sample({});
    settings.callers->search(suspects());
    label_reached(*settings.callers, checked);
  }
  for (std::size_t at = 0; at < checked.size(); ++at)
    for (Defect& bug : failures_by_calls(supply, at, settings))
      add_failure(checked[at], std::move(bug));
}

void mark_excused(const Settings& settings, std::vector<CheckedMethod>& checked) {
  if (!settings.failing || settings.callers == nullptr) return;
  std::vector<Defect*> all;
  for (CheckedMethod& m : checked)
    for (Defect& d : m.defects) all.push_back(&d);
  settings.callers->mark_known(all);
  for (Defect* d : all)
    d->is_warning =
        d->is_known || !settings.failing->contains(d->label.value_or(Label::unreached_state));
}

std::vector<CheckedMethod> without_excused(std::vector<CheckedMethod> checked) {
  for (CheckedMethod& m : checked) {
    for (const Defect& d : m.defects)
      if (d.is_warning) excuse(d, m);
    std::erase_if(m.defects, [](const Defect& d) { return d.is_warning; });
  }
  return checked;
}

}  // namespace heapsum::check
