// SPDX-License-Identifier: Apache-2.0
#include "joined_cases.hpp"

#include <algorithm>

namespace heapsum::report {
namespace {

using solver::PathCase;
using solver::PickLiteral;

bool entails(const PathCase& one, const PickLiteral& l) {
  return excludes(one.picks, {l.choice, l.value, !l.holds});
}
bool entails(const PathCase& one, guard::Formula test) {
  return std::ranges::count(one.tests, test) > 0;
}
bool entails(const PathCase& one, const PathCase& other) {
  const auto follows = [&](const auto& literal) { return entails(one, literal); };
  return std::ranges::all_of(other.picks, follows) && std::ranges::all_of(other.tests, follows);
}

bool are_disjoint(const PathCase& a, const PathCase& b) {
  return std::ranges::any_of(b.picks, [&](const auto& l) { return excludes(a.picks, l); }) ||
         std::ranges::any_of(b.tests, [&](guard::Formula test) { return entails(a, !test); });
}

class CaseJoiner {
 public:
  CaseJoiner(const std::vector<PathCase>& cases, const PossibleValues& possible)
      : cases_(cases), possible_(possible) {}

  PathCase widened(PathCase one) {
    drop_literals(one, &PathCase::tests);
    drop_literals(one, &PathCase::picks);
    // The first value is null, where a reference may be null.
    for (std::size_t i = one.picks.size(); i-- > 0;) {
      const PickLiteral l = one.picks[i];
      if (!l.holds || l.value == 0 || possible_(l.choice, one.picks).size() <= 2) continue;
      one.picks[i] = {l.choice, 0, false};
      if (!is_covered(one)) one.picks[i] = l;
    }
    return one;
  }

 private:
  static constexpr int kMostSplits = 4096;

  void drop_literals(PathCase& one, auto literals) {
    for (auto i = std::ssize(one.*literals); i-- > 0;) {
      PathCase wider = one;
      (wider.*literals).erase((wider.*literals).begin() + i);
      if (is_covered(wider)) one = std::move(wider);
    }
  }

  /// False also once the splits are used up.
  bool is_covered(const PathCase& one) {
    const PathCase* overlapping = nullptr;
    for (const PathCase& other : cases_) {
      if (are_disjoint(one, other)) continue;
      if (entails(one, other)) return true;
      overlapping = &other;
    }
    if (overlapping == nullptr || ++splits_ > kMostSplits) return false;
    const std::vector<PathCase> parts = split(one, *overlapping);
    return !parts.empty() &&
           std::ranges::all_of(parts, [&](const PathCase& part) { return is_covered(part); });
  }

  /// Splits a case by the first literal of the other that it leaves open.
  [[nodiscard]] std::vector<PathCase> split(const PathCase& one, const PathCase& other) const {
    const auto is_open = [&](const auto& literal) { return !entails(one, literal); };
    std::vector<PathCase> parts;
    if (const auto pick = std::ranges::find_if(other.picks, is_open); pick != other.picks.end()) {
      for (const std::uint32_t value : possible_(pick->choice, one.picks))
        if (!excludes(one.picks, {pick->choice, value}))
          parts.emplace_back(one).picks.push_back({pick->choice, value});
      return parts;
    }
    const guard::Formula test = *std::ranges::find_if(other.tests, is_open);
    for (const guard::Formula side : {test, !test}) parts.emplace_back(one).tests.push_back(side);
    return parts;
  }

  const std::vector<PathCase>& cases_;
  const PossibleValues& possible_;
  int splits_ = 0;
};

}  // namespace

bool excludes(const std::vector<PickLiteral>& picks, const PickLiteral& literal) {
  return std::ranges::any_of(picks, [&](const PickLiteral& l) {
    return l.choice == literal.choice &&
           (l.value == literal.value ? l.holds != literal.holds : l.holds && literal.holds);
  });
}

std::vector<PathCase> joined_cases(const std::vector<PathCase>& cases,
                                   const PossibleValues& possible) {
  CaseJoiner joiner(cases, possible);
  std::vector<PathCase> all;
  for (const PathCase& one : cases) {
    if (are_disjoint(one, one) ||
        std::ranges::any_of(all, [&](const PathCase& wide) { return entails(one, wide); }))
      continue;
    PathCase wide = joiner.widened(one);
    std::erase_if(all, [&](const PathCase& earlier) { return entails(earlier, wide); });
    all.push_back(std::move(wide));
  }
  return all;
}

}  // namespace heapsum::report
