// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/check/check.hpp>

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <tuple>

#include <fmt/format.h>

#include "grounds/grounds.hpp"
#include "java/origins.hpp"
#include "made.hpp"
#include "schedule.hpp"

namespace heapsum::check {

namespace {

using report::CheckFindings;
using report::Verdict;
using task::Clock;

/// Where invariants are looked for, a round has one such share of --timeout and --max-work.
constexpr std::size_t kShares = 5;

/// By place, then kind.
using Key = std::tuple<std::string, std::uint32_t, std::uint32_t, std::string, std::string>;

template <typename T>
Key key(const T& found) {
  const report::PlaceInSource& where = found.where;
  return {where.file, where.line, where.column, std::string(word(found.kind)), where.text};
}

/// Fail before open before pass before not reached.
report::Standing worse(report::Standing a, report::Standing b) {
  using report::Standing;
  for (const Standing s : {Standing::fail, Standing::open, Standing::pass})
    if (a == s || b == s) return s;
  return Standing::not_reached;
}

report::MethodCheck not_checked(const programs::LeftOut& method) {
  report::MethodCheck m;
  m.entry = method.entry;
  m.verdict = Verdict::inconclusive;
  m.reasons = {method.why};
  return m;
}

Verdict verdict_of(const std::vector<report::MethodCheck>& methods) {
  for (const Verdict v : {Verdict::violation, Verdict::inconclusive, Verdict::within_bounds})
    if (std::ranges::find(methods, v, &report::MethodCheck::verdict) != methods.end()) return v;
  return Verdict::safe;
}

/// What several methods found at one place is one finding.
CheckFindings together(std::vector<CheckedMethod> checked,
                       const std::vector<programs::LeftOut>& left_out) {
  CheckFindings f;
  std::map<Key, report::Property> properties;
  std::map<Key, report::Defect> defects, unconfirmed;
  for (CheckedMethod& one : checked) {
    for (const report::Property& p : one.properties) {
      const auto [at, added] = properties.try_emplace(key(p), p);
      if (!added) at->second.standing = worse(at->second.standing, p.standing);
    }
    for (report::Defect& d : one.defects) defects.try_emplace(key(d), std::move(d));
    for (report::Defect& d : one.unconfirmed) unconfirmed.try_emplace(key(d), std::move(d));
    f.methods.push_back(std::move(one.method));
    f.work += one.work;
    f.is_stopped |= one.is_cut_short;
  }
  std::ranges::transform(left_out, std::back_inserter(f.methods), not_checked);
  for (auto& [at, p] : properties) f.properties.push_back(std::move(p));
  for (auto& [at, d] : unconfirmed)
    if (!defects.contains(at)) f.unconfirmed.push_back(std::move(d));
  for (auto& [at, d] : defects) f.defects.push_back(std::move(d));
  f.verdict = verdict_of(f.methods);
  return f;
}

std::vector<report::MethodCheck> methods_of(const std::vector<CheckedMethod>& checked) {
  std::vector<report::MethodCheck> all;
  std::ranges::transform(checked, std::back_inserter(all), &CheckedMethod::method);
  return all;
}

/// What is safe because of invariants is as safe as these are.
void rest_on(const std::vector<report::FoundInvariants>& invariants, report::MethodCheck& m) {
  for (const report::FoundInvariants& i : invariants) {
    if (i.verdict == Verdict::safe || m.verdict == Verdict::violation) continue;
    m.verdict = std::max(m.verdict, i.verdict);
    m.reasons.push_back(fmt::format("the invariants of {} hold within bounds", i.of));
  }
}

bool are_safe(const std::vector<CheckedMethod>& checked) {
  return std::ranges::all_of(
      checked, [](const CheckedMethod& m) { return m.method.verdict == Verdict::safe; });
}

/// Those that are not safe, again, where there are other invariants than before.
void again(const Again& assuming, const Settings& settings, jvm::Machine* java,
           std::vector<CheckedMethod>& checked, std::vector<report::FoundInvariants>& invariants) {
  auto second = assuming(methods_of(checked));
  if (!second) {
    for (CheckedMethod& m : checked)
      if (m.method.verdict != Verdict::safe) m.method.reasons.push_back(second.error());
    return;
  }
  Second with = std::move(second).value();
  const auto is_same = [](const auto& a, const auto& b) {
    return a.of == b.of && a.conditions == b.conditions;
  };
  if (std::ranges::equal(with.invariants, invariants, is_same)) return;
  std::vector<CheckedMethod> more = check_all(with.targets, settings, java);
  for (std::size_t i = 0; i < more.size(); ++i) {
    if (more[i].is_stopped) continue;
    rest_on(with.invariants, more[i].method);
    checked[with.instead_of[i]] = std::move(more[i]);
  }
  std::ranges::move(with.invariants, std::back_inserter(invariants));
}

/// The JVM for all replays of a run; null where nothing is replayed on one.
std::unique_ptr<jvm::Machine> machine_for(const programs::Targets& targets,
                                          const Settings& settings) {
  if (!targets.java || settings.trust == jvm::Trust::off) return nullptr;
  const programs::JavaPlace& place = targets.java->place();
  return std::make_unique<jvm::Machine>(place.home, place.class_path, settings.trust);
}

Settings for_one_round(Settings settings) {
  settings.how.budget.timeout_seconds /= kShares;
  settings.how.budget.divide_work(kShares);
  return settings;
}

}  // namespace

std::string complaint(const programs::Targets& targets, const Settings& settings) {
  if (settings.calls && !targets.java)
    return "heapsum: error: --calls: it is for Java, because Javalite has no constructors\n";
  for (const programs::Target& target : targets.methods)
    if (const auto bounds = task::bounds_of(settings.how, target.program); !bounds)
      return bounds.error();
  return {};
}

report::CheckFindings judged(const programs::Targets& targets, const Settings& settings,
                             const std::vector<Again>& assuming) {
  const Clock::time_point begin = Clock::now();
  const std::unique_ptr<jvm::Machine> java = machine_for(targets, settings);
  std::vector<report::FoundInvariants> invariants;
  std::vector<CheckedMethod> checked =
      check_all(targets, assuming.empty() ? settings : for_one_round(settings), java.get());
  for (const Again& next : assuming)
    if (!are_safe(checked)) again(next, for_one_round(settings), java.get(), checked, invariants);
  CheckFindings f = together(std::move(checked), targets.left_out);
  f.invariants = std::move(invariants);
  include_subclasses(targets, f.methods);
  f.grounds = grounds_of(targets, f.methods);
  tell_what_makes(targets, settings, begin - targets.took, java.get(), f);
  f.tool_version = task::tool_version();
  f.solver_version = task::solver_version();
  f.file = targets.file;
  f.sources = source_files(targets, f);
  f.seconds = std::chrono::duration<double>(Clock::now() - begin).count();
  return f;
}

}  // namespace heapsum::check
