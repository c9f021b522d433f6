// SPDX-License-Identifier: Apache-2.0
#include "completions/remainders.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <heapsum/semantics/unbound.hpp>

#include "completions/exits.hpp"
#include "completions/shape.hpp"

namespace heapsum::explore {

using semantics::Config;

namespace {

constexpr std::uint64_t kStepsToFork = 20'000;
constexpr std::size_t kMostForksOfPrefix = 512, kMostRemainders = 8;

using FieldOfInput = std::pair<Holder, std::uint32_t>;

/// Returns the reference that a side of c's fork has decided, if the fork is about one.
std::optional<FieldOfInput> decided_reference(const Config& c, const Config& side) {
  if (side.inputs.references.size() == c.inputs.references.size()) return std::nullopt;
  const Decision d =
      decision_at(side.inputs.references[c.inputs.references.size()], Decision::Kind::none);
  return FieldOfInput{d.holder, d.slot};
}

}  // namespace

/// The state stops just before the fork. There are no sides if it ends first, or takes too long.
std::vector<Config> Remainders::sides_of_next_fork(Config& c) {
  for (const std::uint64_t last = c.steps + kStepsToFork; !c.ended() && c.steps < last;) {
    Config next = c;
    std::vector<Config> sides;
    machine_.advance(next, sides, last - c.steps);
    if (!sides.empty()) {
      sides.insert(sides.begin(), std::move(next));
      return sides;
    }
    c = std::move(next);
  }
  return {};
}

std::optional<Pass> Remainders::repeating_pass(const Config& c) {
  std::optional<Pass> pass = passes_.around(c);
  return pass && pass->repeats ? std::move(pass) : std::nullopt;
}

std::vector<Remainders::Skipped> Remainders::find() {
  struct Line {
    Config state;
    Skipped skipped{};
    std::set<FieldOfInput> beginnings{};
  };
  std::vector<Line> open;
  for (Config& c : semantics::start_on_demand(machine_)) open.push_back({std::move(c)});
  std::map<Pass::Id, Skipped> before;  // by the first pass of a structure
  for (std::size_t forks = 0; !open.empty() && forks < kMostForksOfPrefix; ++forks) {
    Line line = std::move(open.back());
    open.pop_back();
    std::vector<Config> next = sides_of_next_fork(line.state);
    if (const auto pass = next.empty() ? std::nullopt : repeating_pass(line.state)) {
      const auto field = decided_reference(line.state, next.front());
      if (field && line.beginnings.insert(*field).second && !line.skipped.empty())
        before[pass->id].insert(line.skipped.begin(), line.skipped.end());
      line.skipped.insert(pass->id);
      next = exits_of(machine_.program(), *pass, line.state);
    }
    for (Config& c : next) open.push_back({std::move(c), line.skipped, line.beginnings});
  }
  std::vector<Skipped> all;
  for (auto& [first, skipped] : before)
    if (all.size() < kMostRemainders && std::ranges::count(all, skipped) == 0)
      all.push_back(std::move(skipped));
  return all;
}

std::vector<Config> Remainders::start(const Skipped& skipped, std::vector<Config> at_entry) {
  std::vector<Config> open = std::move(at_entry), all;
  std::ranges::reverse(open);
  for (std::size_t forks = 0; !open.empty(); ++forks) {
    Config c = std::move(open.back());
    open.pop_back();
    std::vector<Config> next;
    if (forks < kMostForksOfPrefix) next = sides_of_next_fork(c);
    if (const auto pass = next.empty() ? std::nullopt : repeating_pass(c)) {
      next.clear();
      if (skipped.contains(pass->id)) next = exits_of(machine_.program(), *pass, c);
    }
    if (next.empty()) all.push_back(std::move(c));
    std::move(next.rbegin(), next.rend(), std::back_inserter(open));
  }
  return all;
}

}  // namespace heapsum::explore
