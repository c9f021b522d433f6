// SPDX-License-Identifier: Apache-2.0
#include "grounds/grounds.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

namespace {

Statement listed_fact(std::string text) { return {std::move(text), "  ", 4}; }

bool claims_safety(const MethodCheck& method) {
  return method.gate() == Verdict::safe || method.gate() == Verdict::within_bounds;
}

/// A refusal after an element was stored is the likeliest to hide a bug.
std::vector<RefusedCall> listed_refusals(const Grounds& grounds) {
  std::vector<RefusedCall> all(grounds.refusals.begin(), grounds.refusals.end());
  std::ranges::stable_partition(all, &RefusedCall::follows_store);
  return all;
}

}  // namespace

Statements proved_facts(const Grounds& grounds) {
  std::map<std::string, std::vector<std::string>> by_class;
  for (const ProvedFact& fact : grounds.proved)
    by_class[fact.of].push_back(fact.condition + (fact.predicate == "immutable" ? " is immutable"
                                                  : fact.predicate == "constructed"
                                                      ? " has passed the checks of a constructor"
                                                      : ""));
  Statements all;
  for (const auto& [of, conditions] : by_class) {
    all.push_back({fmt::format("Proved from the code of {}:", of)});
    for (const std::string& condition : conditions) all.push_back({condition, "  "});
    all.emplace_back();
  }
  return all;
}

std::vector<std::string> refusal_lines(const Grounds& grounds) {
  std::vector<std::string> all;
  all.reserve(grounds.refusals.size());
  for (const RefusedCall& one : listed_refusals(grounds))
    all.push_back(fmt::format("{} refuses with {}: {}", one.method, one.exception, one.calls));
  return all;
}

Statements trusted_facts(const CheckFindings& findings) {
  const Grounds& grounds = findings.grounds;
  if (std::ranges::none_of(findings.methods, claims_safety) ||
      (!grounds.is_java && grounds.trusted.empty() && grounds.unchecked.empty()))
    return {};
  const auto ends = [](const MethodCheck& m) { return m.induction && m.induction->is_any_size; };
  Statements all{{},
                 {std::ranges::any_of(findings.methods, ends)
                      ? "Termination is proved only where a method says so."
                      : "Termination is not proved."}};
  if (!grounds.trusted.empty()) all.back().text += " The proofs trust these facts:";
  for (const TrustedFact& fact : grounds.trusted)
    all.push_back(listed_fact(fmt::format("{}: {}", fact.name, fact.sentence)));
  if (!grounds.refusals.empty()) all.push_back({"These exceptions do not count as failures:"});
  for (const std::string& line : refusal_lines(grounds)) all.push_back(listed_fact(line));
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const UncheckedMethod& one : grounds.unchecked) by_reason[one.reason].push_back(one.method);
  if (!by_reason.empty()) all.push_back({"These methods were not checked:"});
  for (const auto& [reason, methods] : by_reason)
    all.push_back(listed_fact(fmt::format("{} ({})", fmt::join(methods, ", "), reason)));
  return all;
}

nlohmann::json to_json(const Grounds& grounds) {
  using nlohmann::json;
  json all = {{"trusted", json::array()},
              {"proved", json::array()},
              {"not_checked", json::array()},
              {"termination", "not proved"}};
  for (const TrustedFact& fact : grounds.trusted)
    all["trusted"].push_back({{"name", fact.name}, {"sentence", fact.sentence}});
  for (const ProvedFact& fact : grounds.proved)
    all["proved"].push_back(
        {{"class", fact.of}, {"predicate", fact.predicate}, {"condition", fact.condition}});
  for (const UncheckedMethod& one : grounds.unchecked)
    all["not_checked"].push_back({{"method", one.method}, {"reason", one.reason}});
  for (const RefusedCall& one : listed_refusals(grounds))
    all["refusals"].push_back({{"method", one.method},
                               {"exception", one.exception},
                               {"ground", one.ground},
                               {"calls", one.calls}});
  return all;
}

}  // namespace heapsum::report
