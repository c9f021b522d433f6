// SPDX-License-Identifier: Apache-2.0
#include <sstream>
#include <utility>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/attempts/ladder.hpp>
#include <heapsum/base/match.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/task/task.hpp>

#include "request.hpp"

namespace heapsum::api {

namespace {

Verdict verdict_of(report::Verdict verdict) {
  switch (verdict) {
    case report::Verdict::safe: return Verdict::safe;
    case report::Verdict::violation: return Verdict::violation;
    case report::Verdict::within_bounds: return Verdict::safe_within_bounds;
    case report::Verdict::inconclusive: break;
  }
  return Verdict::inconclusive;
}

std::vector<Defect> defects_of(const std::vector<report::Defect>& found,
                               const std::string& program) {
  std::vector<Defect> all;
  for (const report::Defect& d : found) {
    if (d.is_warning) continue;
    Defect defect;
    defect.kind = d.is_endless_loop() ? title(d) : word(d.kind);
    defect.exception = d.exception;
    defect.where = place(d.where, program);
    defect.entry = d.entry;
    defect.call = d.call;
    defect.when = d.condition;
    if (d.input) defect.input = report::to_json(*d.input);
    defect.unconfirmed = d.unconfirmed;
    defect.calls = d.made_by;
    all.push_back(std::move(defect));
  }
  return all;
}

Judgement judgement_of(const report::CheckFindings& found) {
  Judgement all;
  all.verdict = verdict_of(found.verdict);
  for (const report::MethodCheck& m : found.methods)
    all.methods.push_back({m.entry, verdict_of(m.verdict), m.reasons});
  all.defects = defects_of(found.defects, found.file);
  all.unconfirmed = defects_of(found.unconfirmed, found.file);
  std::ostringstream json;
  report::write_json(found, json);
  all.json = json.str();
  return all;
}

/// What contradicts a check; empty: nothing.
std::string contradiction(const Request& request) {
  if (!request.entry.empty() && !request.of_class.empty())
    return "heapsum: error: entry and of_class exclude each other\n";
  return {};
}

}  // namespace

std::variant<Judgement, Error> check(const Request& request) try {
  if (std::string why = contradiction(request); !why.empty())
    return Error{Error::Kind::request, std::move(why)};
  auto how = settings(request);
  if (!how) return how.error();
  programs::Wanted what = wanted(request, programs::Purpose::judge);
  java_options(what).all_classes = true;
  check::Settings limited;
  if (request.with_built_inputs) check::use_built_inputs(what, limited);
  auto targets = request.text
                     ? programs::list_targets_of_text(*request.text, what, request.of_class)
                     : programs::list_targets(what, request.of_class, request.timeout_seconds);
  if (!targets) return Error{Error::Kind::program, targets.error()};

  limited.how = std::move(how).value();
  const MemoryLimit memory(task::memory_of(limited.how.budget));
  limited.how.budget.of_run.memory = &memory;
  limited.how.shares_choices = true;
  limited.how.sets = request.with_listed_sets ? task::Sets::listed : task::Sets::deferred;
  limited.may_merge = limited.how.mode.policy == semantics::PolicyName::summary;
  limited.is_raising_brief = !request.k && !request.with_any_depth && !request.unwind &&
                             request.scope.empty() && !request.max_array_length;
  if (limited.is_raising_brief) limited.raised = task::kAllBounds;
  programs::TargetList list = std::move(targets).value();
  const check::Complaints wrong = check::complaints(list, what, limited);
  if (!wrong.of_program.empty()) return Error{Error::Kind::program, wrong.of_program};
  // The library prints nothing, so it refuses what the command warns of.
  if (std::string why = wrong.of_settings + wrong.warnings; !why.empty())
    return Error{Error::Kind::request, std::move(why)};
  const auto found = check::judged(list, limited);
  if (!found) return Error{Error::Kind::program, found.error()};
  return judgement_of(found.value());
} catch (const WriteFailure& failure) {
  return Error{Error::Kind::program, failure.what()};
}

}  // namespace heapsum::api
