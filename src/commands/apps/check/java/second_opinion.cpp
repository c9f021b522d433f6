// SPDX-License-Identifier: Apache-2.0
#include "second_opinion.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/clauses.hpp>

#include "keeping/ownership/ownership.hpp"
#include "method.hpp"

namespace heapsum::check {

namespace {

using semantics::OutcomeKind;

constexpr std::chrono::seconds kForSample{2};

/// The verdict of --keeps may say nothing of objects that share a part.
std::vector<task::Sample> separate_samples(const task::Task& task, const Beyond& beyond) {
  std::vector<task::Sample> all = task::samples_of(task, {*beyond.opinion_on, beyond.accepted});
  if (!beyond.assumes_separation || !syntax::keeps_invariants(task.program())) return all;
  if (const Ownership ownership(task); ownership.has_parts())
    std::erase_if(all, [&](const task::Sample& s) { return !ownership.is_separate(s.input); });
  return all;
}

class Opinion {
 public:
  Opinion(const task::Task& task, const Java& java, const Beyond& beyond)
      : task_(task),
        program_(task.program()),
        names_(*java_of(task.target)),
        java_(java),
        beyond_(beyond),
        samples_(separate_samples(task, beyond)),
        places_(program_, java_of(task.target), java.libraries) {}

  std::optional<report::Defect> first_failure(task::Reporter& reporter) {
    using End = jvm::Ending::Kind;
    for (const task::Sample& sample : samples_) {
      java::Scenario scenario = task::scenario_of(*places_.java(), sample);
      // A sample satisfies the invariants with the machine's identity hash codes, and a JVM has others.
      scenario.assumed = java::assumed_invariants(*places_.java());
      const jvm::Ending end = java_.machine->run(scenario, names_, kForSample, java_.patience);
      if (end.kind != End::returned && end.kind != End::threw && end.kind != End::impossible) break;
      if (end.kind != End::threw || !jvm::is_own_ending(end)) continue;
      if (sample.outcome && is_error(sample.outcome->kind)) {
        if (auto d = of_both(sample, reporter)) return d;
      } else if (is_defect(sample, end)) {
        return of_jvm(sample, scenario, end);
      }
    }
    return {};
  }

 private:
  std::optional<report::Defect> of_both(const task::Sample& sample,
                                        task::Reporter& reporter) const {
    task::Task run{task_.target,
                   {.mode = {semantics::PolicyName::concrete, "concrete"}},
                   {},
                   task_.deadline,
                   sample.input};
    CheckedMethod found = check_method(run, java_, {.ignored = beyond_.ignored}, reporter);
    if (!found.has_defect()) return {};
    return found.table.confirmed().front().defect;
  }

  [[nodiscard]] OutcomeKind kind_of(const jvm::Ending& end) const {
    using enum OutcomeKind;
    for (const OutcomeKind kind :
         {assertion_failure, null_dereference, class_cast, division_by_zero, negative_size,
          index_out_of_bounds, array_store})
      if (jvm::thrown_by(kind, program_, names_, {}) == end.exception) return kind;
    return exception;
  }

  /// A JVM cannot tell an error from a `throw` of the same class, or from what a contract allows.
  [[nodiscard]] bool is_defect(const task::Sample& sample, const jvm::Ending& end) const {
    const OutcomeKind kind = kind_of(end);
    const bool has_contracts = !task_.target.clauses.empty() || !program_.allowed.empty();
    if (beyond_.ignored.contains(kind)) return false;
    if (kind == OutcomeKind::assertion_failure) return !has_contracts || beyond_.ignored.empty();
    return !has_contracts && !beyond_.ignored.contains(OutcomeKind::exception) &&
           (sample.is_whole || kind != OutcomeKind::null_dereference);
  }

  /// Returns the innermost line of the user's code, with its expression if only one there can fail so.
  report::PlaceInSource place_of(const task::Sample& sample, const jvm::Ending& end) {
    std::set<std::string> files;
    for (const syntax::Method& m : program_.methods)
      if (places_.java()->is_users(m.body))
        files.insert(program_.source.file_at(program_[m.body].where.begin));
    const auto frame = std::ranges::find_if(
        end.frames, [&](const jvm::SourceFrame& f) { return files.contains(f.file); });
    if (frame == end.frames.end()) return places_[program_[program_.entry].body];
    report::PlaceInSource line{static_cast<std::uint32_t>(std::max(frame->line, 0)), 0, "this line",
                               frame->file};
    // The program may lack what follows unsupported code.
    if (!sample.outcome && kind_of(end) != OutcomeKind::assertion_failure) return line;
    std::vector<Site> there = sites(program_);
    std::erase_if(there, [&](const Site& site) {
      return site.kind != kind_of(end) || places_[site.where].line != line.line ||
             places_[site.where].file != line.file;
    });
    return task::as_written(task_.target, there.size() == 1 && frame == end.frames.begin()
                                              ? places_[there[0].where]
                                              : line);
  }

  report::Defect of_jvm(const task::Sample& sample, const java::Scenario& scenario,
                        const jvm::Ending& end) {
    report::Defect d;
    d.kind = kind_of(end);
    if (d.kind == OutcomeKind::exception)
      d.exception = end.exception.substr(end.exception.find_last_of(".$") + 1);
    d.where = place_of(sample, end);
    d.entry = places_.entry();
    d.input = report::describe(places_, sample.input);
    d.heap = d.input->java->picture;
    std::vector<std::string> parameters;
    std::ranges::transform(scenario.call.arguments, std::back_inserter(parameters),
                           &java::Argument::name);
    const std::string values = report::in_one_line(*d.input);
    d.call = fmt::format("{}({}){}{}", d.entry, fmt::join(parameters, ", "),
                         values.empty() ? "" : " with ", values);
    d.replayed_on = "a Java virtual machine";
    d.is_on_jvm = true;
    d.scenario = scenario;
    d.scenario.outcome = {java::Outcome::Kind::throws, end.exception};
    return d;
  }

  const task::Task& task_;
  const syntax::Program& program_;
  const lower::JavaNames& names_;
  const Java& java_;
  const Beyond& beyond_;
  std::vector<task::Sample> samples_;
  report::NamedPlaces places_;
};

}  // namespace

CheckedMethod second_opinion(const task::Task& task, const Java& java, const Beyond& beyond,
                             task::Reporter& reporter) {
  CheckedMethod found;
  // A JVM runs the code of a callee, and not its contract.
  if (!task.program().by_contract.empty() || !task.target.contracts.dropped_assumption.empty())
    return found;
  java.machine->warm_up();
  auto failure = Opinion(task, java, beyond).first_failure(reporter);
  if (!failure) return found;
  failure->condition = {"the input is this counterexample"};
  found.table.add(verdict::Confirmed{*std::move(failure), verdict::Confirmed::By::sample});
  return found;
}

}  // namespace heapsum::check
