// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/invariants.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/jml/weave.hpp>

#include "search.hpp"

namespace heapsum::check {

namespace {

using report::FoundInvariants;

constexpr std::size_t kParts = 5;  // a search has one, of --timeout and --max-work

programs::Wanted with_invariants(programs::Wanted wanted,
                                 const std::vector<FoundInvariants>& found) {
  const auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  const bool promises = text && jml::has_contracts(text.value());
  java_options(wanted).exits = promises ? jml::Exits::in_turn : jml::Exits::none;
  wanted.is_ours = true;
  for (const FoundInvariants& of : found)
    for (const std::string& condition : of.conditions)
      java_options(wanted).supposed.push_back({of.of.substr(of.of.rfind('.') + 1), condition});
  return wanted;
}

struct Named {
  std::string
      method{};  // "p/C.m(I)V", also if it runs with its contract; empty if it cannot be lowered
  bool has_contract = false;
};

/// Only lowering resolves the name. It skips all bodies if its deadline has passed.
Named named(const programs::TargetList& list, std::size_t at) {
  const auto target = list.target(at, {{task::Clock::time_point{}}});
  if (!target) return {};
  const lower::JavaNames& names = *java_of(*target.value());
  std::string_view method = names.entry_method;
  const bool has_contract = method.ends_with(jml::kContract);
  if (has_contract) method.remove_suffix(jml::kContract.size());
  return {fmt::format("{}.{}{}", names.entry_owner, method, names.entry_descriptor), has_contract};
}

/// Those of `assuming` that are methods which are not safe without.
Second again(const programs::TargetList& assuming, const std::vector<std::string>& unsafe,
             std::vector<FoundInvariants> found) {
  Second second{assuming, {}, std::move(found)};
  second.targets.methods.clear();
  std::vector<std::size_t> chosen;
  for (std::size_t i = 0; i < assuming.methods.size(); ++i) {
    const Named one = named(assuming, i);
    const auto at = std::ranges::find(unsafe, one.method);
    if (!one.has_contract || at == unsafe.end()) continue;
    chosen.push_back(i);
    second.targets.methods.push_back(assuming.methods[i]);
    second.instead_of.push_back(static_cast<std::size_t>(at - unsafe.begin()));
  }
  second.targets.target = [chosen, make = assuming.target](std::size_t at,
                                                           const lower::Demand& demand) {
    return make(chosen[at], demand);
  };
  return second;
}

}  // namespace

std::vector<Again> with_found_invariants(const programs::Wanted& wanted,
                                         const std::string& of_class,
                                         const programs::TargetList& targets,
                                         const Settings& settings) {
  std::vector<std::string> names;
  for (std::size_t at = 0; at < targets.methods.size(); ++at)
    names.push_back(named(targets, at).method);
  Settings how = settings;
  how.trust = jvm::Trust::off;
  how.calls.reset();
  how.on_progress = {};
  how.how.budget.timeout_seconds /= kParts;
  how.how.budget.divide_work(kParts);
  const auto with =
      [=](Kinds kinds,
          const std::vector<report::MethodCheck>& known) -> Result<Second, std::string> {
    std::vector<std::string> unsafe = names;
    for (std::size_t i = 0; i < known.size(); ++i)
      if (known[i].verdict == report::Verdict::safe) unsafe[i].clear();
    auto found = invariants_of_file(wanted, of_class, how, kinds);
    if (!found) return Failure{"no invariants: " + found.error()};
    if (found.value().empty()) return Second{};
    const auto assuming = programs::list_targets(with_invariants(wanted, found.value()), of_class,
                                                 how.how.budget.timeout_seconds);
    if (!assuming) return Failure{"no invariants: " + assuming.error()};
    return again(assuming.value(), unsafe, std::move(found).value());
  };
  return {[=](const auto& known) { return with(Kinds::own, known); },
          [=](const auto& known) { return with(Kinds::all, known); }};
}

}  // namespace heapsum::check
