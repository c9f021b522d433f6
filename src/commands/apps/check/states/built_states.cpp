// SPDX-License-Identifier: Apache-2.0
#include "built_states.hpp"

#include <algorithm>
#include <filesystem>

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/closure/closure.hpp>
#include <heapsum/verdict/findings.hpp>

#include "java/origins.hpp"
#include "java/reached.hpp"

#include "passes.hpp"

namespace heapsum::check {

namespace {

/// The work for one class and for all, and the share of --max-work.
struct StateLimits {
  Work of_class, of_run, shares;
};
constexpr StateLimits kBriefStates{1'000'000, 4'000'000, 5};
constexpr StateLimits kAcceptedStates{20'000'000, ~Work{0}, 1};

bool is_in_unreached_state(const report::Defect& d) {
  return d.cause && d.label == report::Label::unreached_state;
}

bool needs_states(const verdict::Confirmed& failure) {
  return is_in_unreached_state(failure.defect);
}

bool has_open_label(const CheckedMethod& m) {
  return std::ranges::any_of(m.table.confirmed(), needs_states);
}

/// The checked methods that run in the states of one class.
struct Structure {
  std::string owner{};
  std::vector<std::pair<const classfile::Method*, verdict::Table*>> methods{};

  bool is_open = false;
};

class BuiltStates {
 public:
  BuiltStates(const Supply& supply, const Settings& settings, task::Deadline end,
              jvm::Machine* java)
      : outlines_(supply.outlines()),
        project_(*supply.list().project),
        settings_(settings),
        end_(end),
        searcher_(supply.list(), settings, end, java) {}

  std::vector<Structure> structures(std::vector<CheckedMethod>& checked) {
    std::map<std::string, Structure> by_owner;
    for (std::size_t at = 0; at < checked.size(); ++at) {
      const programs::Target& outline = outlines_.methods[at];
      if (!java_of(outline)) continue;
      const lower::JavaNames& names = *java_of(outline);
      const auto place =
          api_.hierarchy().method(names.entry_owner, names.entry_method, names.entry_descriptor);
      Structure& of = by_owner[callers::structure_of(api_, names.entry_owner)];
      of.methods.emplace_back(place ? place->method : nullptr, &checked[at].table);
      of.is_open |= has_open_label(checked[at]);
    }
    std::vector<Structure> all;
    for (auto& [owner, of] : by_owner)
      if (of.is_open && (settings_.accepted.calls || callers::is_linked(api_, owner)))
        all.emplace_back(std::move(of)).owner = owner;
    return all;
  }

  /// Returns its work.
  Work search(const Structure& of, Work most) {
    if (!searcher_->applies_to(of.owner)) {
      for (const auto& [method, table] : of.methods)
        if (settings_.accepted.calls && std::ranges::any_of(table->confirmed(), needs_states))
          table->add(verdict::Note{
              "--accept calls does not apply to a class with contracts, or with --unknown"});
      return 0;
    }

    const closure::Request wanted = request(of, most);
    if (wanted.suspects.empty()) return 0;
    const closure::Evidence found = searcher_->search(wanted, end_);
    for (const auto& [method, table] : of.methods) {
      for (const closure::Reached& failure : found.failures)
        if (failure.confirmed) add_calls(failure, method, *table);
      add_states(found, method, *table);
    }
    return found.work;
  }

 private:
  [[nodiscard]] closure::Request request(const Structure& of, Work most) const {
    closure::Request all{
        .owner = of.owner,
        .most_work = most,
        .aim = settings_.accepted.calls ? closure::Aim::suspects : closure::Aim::labels};
    for (const auto& [method, table] : of.methods) {
      all.methods.insert(method);
      for (const verdict::Confirmed& failure : table->confirmed())
        if (needs_states(failure))
          all.suspects.insert(closure::site_of(*failure.defect.cause));
        else if (failure.defect.cause && failure.defect.label == report::Label::bug)
          all.known.insert(closure::site_of(*failure.defect.cause));
    }
    for (const closure::Site& site : all.known) all.suspects.erase(site);
    return all;
  }

  /// Odd calls show how a defect comes about, but do not make it a bug.
  void add_calls(const closure::Reached& failure, const classfile::Method* method,
                 verdict::Table& table) const {
    report::Defect bug = *failure.confirmed;
    if (table.add(verdict::ByCalls{bug, !failure.is_odd}) || failure.method != method ||
        failure.is_odd || settings_.ignored.contains(bug.kind) || !settings_.admits_all_calls ||
        !(settings_.accepted.calls || (are_calls_an_opinion(settings_) && bug.is_on_jvm)))
      return;
    verdict::label_by_calls(bug, {bug});
    bug.entry = table.row().entry;
    bug.call = bug.made_by.back();
    bug.condition = {"the input is this counterexample"};
    table.add(verdict::Confirmed{std::move(bug), verdict::Confirmed::By::calls});
  }

  void add_states(const closure::Evidence& found, const classfile::Method* method,
                  verdict::Table& table) const {
    // An object that satisfies the user's invariant is valid, whether or not a few calls build it.
    const bool may_fold = settings_.accepted.calls || project_.wanted().assumed.empty();
    std::vector<closure::Site> sites;
    std::set<verdict::FindingKey> findings;
    for (report::Defect* failure : table.defects()) {
      report::Defect& d = *failure;
      if (!is_in_unreached_state(d)) continue;
      sites.push_back(closure::site_of(*d.cause));
      d.is_outside_states = may_fold && found.is_outside(sites.back());
      findings.insert(verdict::key_of(d.kind, d.where));
    }
    if (sites.empty()) return;
    // The search passes over rejected and null arguments.
    const bool counts_only_bugs = settings_.failing &&
                                  !settings_.failing->contains(report::Label::rejected_argument) &&
                                  !settings_.failing->contains(report::Label::null_argument);
    verdict::Built built{found.about(method, sites, findings.size()), settings_.accepted.calls,
                         counts_only_bugs};
    if (!built.is_accepted)
      built.search.sentence =
          settings_.failing && !built.search.unmet
              ? "Calls build no small state that fails; --accept calls accepts that bound."
              : "";
    table.add(std::move(built));
  }

  const programs::Targets& outlines_;
  const programs::Project& project_;
  const Settings& settings_;
  task::Deadline end_;
  CheckSearcher searcher_;
  callers::Api& api_ = searcher_->api();
};

}  // namespace

CheckSearcher::CheckSearcher(const programs::TargetList& list, const Settings& settings,
                             task::Deadline end, jvm::Machine* java)
    : labeller_(
          list.project->class_path(),
          [&list](const std::string& owner) { return source_path(list, owner); },
          list.project->wanted().encoding),
      searcher_(*list.project, labeller_, callers::Access::package,
                {.how = {.budget = settings.how.budget},
                 .deadline = end,
                 .java = java,
                 .patience = settings.how.budget.until(end),
                 .is_library = [&list](const std::string& name) {
                   return is_library_class(list, name);
                 }}) {}

double seconds_before_states(const Settings& settings) {
  constexpr double kShareOfOthers = 0.6;
  return settings.how.budget.timeout_seconds * (settings.accepted.calls ? kShareOfOthers : 1);
}

void add_built_states(const Supply& supply, const Settings& settings, task::Deadline end,
                      jvm::Machine* java, std::vector<CheckedMethod>& checked) {
  if (std::ranges::none_of(checked, has_open_label) ||
      (settings.calls && !settings.accepted.calls) || !pass::kStates.runs())
    return;
  BuiltStates analysis(supply, settings, end, java);
  const StateLimits& limits = settings.accepted.calls ? kAcceptedStates : kBriefStates;
  Work left =
      std::min(limits.of_run, settings.how.budget.work().value_or(~Work{0}) / limits.shares);
  const std::vector<Structure> all = analysis.structures(checked);
  for (std::size_t n = 0; n < all.size(); ++n) {
    if (!settings.accepted.calls && (left == 0 || settings.how.budget.until(end).is_over())) return;
    left -=
        std::min(left, analysis.search(all[n], std::min(limits.of_class, left / (all.size() - n))));
  }
}

}  // namespace heapsum::check
