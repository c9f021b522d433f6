// SPDX-License-Identifier: Apache-2.0
// Set cover: what must be in goes in, what another set has too goes out, and the rest is searched, the most promising
// first, until it is exhausted or takes too long.
#include <algorithm>
#include <map>

#include <heapsum/apps/testgen/test.hpp>

namespace heapsum::testgen {

namespace {

using Sets = std::vector<std::set<Branch>>;
using Choice = std::vector<std::size_t>;
constexpr std::size_t kMostSearchSteps = 200'000, kMostLookups = 30'000'000;

class Search {
 public:
  /// The branches get numbers in their order, so that a lookup is an index.
  explicit Search(const Sets& sets) : sets_(sets.size()) {
    std::map<Branch, std::vector<std::size_t>> holders;
    for (std::size_t i = 0; i < sets.size(); ++i)
      for (const Branch& b : sets[i]) holders[b].push_back(i);
    for (auto& [branch, all] : holders) {
      for (const std::size_t i : all) sets_[i].push_back(holders_.size());
      holders_.push_back(std::move(all));
    }
  }

  Choice smallest(const Choice& taken) {
    Covered covered(holders_.size());
    for (const std::size_t i : taken) count(i, 1, covered);
    best_ = greedy(covered);
    Choice chosen;
    extend(covered, chosen);
    return best_;
  }

 private:
  using Covered = std::vector<int>;  // by branch, how many chosen sets have it

  void count(std::size_t set, int change, Covered& covered) const {
    for (const std::size_t branch : sets_[set]) covered[branch] += change;
  }

  [[nodiscard]] std::size_t gain(std::size_t set, const Covered& covered) const {
    lookups_ += sets_[set].size();
    return static_cast<std::size_t>(
        std::ranges::count_if(sets_[set], [&](std::size_t b) { return covered[b] == 0; }));
  }

  [[nodiscard]] Choice greedy(Covered covered) const {
    Choice chosen;
    while (true) {
      std::size_t best = 0, most = 0;
      for (std::size_t i = 0; i < sets_.size(); ++i)
        if (const std::size_t n = gain(i, covered); n > most) best = i, most = n;
      if (most == 0) return chosen;
      chosen.push_back(best);
      count(best, 1, covered);
    }
  }

  /// The uncovered branch that the fewest sets have.
  [[nodiscard]] const std::vector<std::size_t>* hardest(const Covered& covered) const {
    const std::vector<std::size_t>* least = nullptr;
    for (std::size_t b = 0; b < holders_.size(); ++b)
      if (covered[b] == 0 && (least == nullptr || holders_[b].size() < least->size()))
        least = &holders_[b];
    return least;
  }

  /// So many more are needed at least: each covers no more than the best of them would now.
  [[nodiscard]] std::size_t needed(const Covered& covered) const {
    std::size_t most = 1;
    for (std::size_t i = 0; i < sets_.size(); ++i) most = std::max(most, gain(i, covered));
    const auto open = static_cast<std::size_t>(std::ranges::count(covered, 0));
    return (open + most - 1) / most;
  }

  void extend(Covered& covered, Choice& chosen) {
    if (++steps_ > kMostSearchSteps / (1 + sets_.size() / 100) || lookups_ > kMostLookups) return;
    const std::vector<std::size_t>* holders = hardest(covered);
    if (holders == nullptr) {
      if (chosen.size() < best_.size()) best_ = chosen;
      return;
    }
    if (chosen.size() + needed(covered) >= best_.size()) return;
    Choice order = *holders;
    std::ranges::stable_sort(order, std::greater{},
                             [&](std::size_t i) { return gain(i, covered); });
    for (const std::size_t i : order) {
      chosen.push_back(i);
      count(i, 1, covered);
      extend(covered, chosen);
      count(i, -1, covered);
      chosen.pop_back();
    }
  }

  std::vector<std::vector<std::size_t>> sets_;       // their branches
  std::vector<std::vector<std::size_t>> holders_{};  // by branch, the sets that have it
  Choice best_{};
  std::size_t steps_ = 0;
  mutable std::size_t lookups_ = 0;  // of a branch among the covered ones
};

}  // namespace

Choice smallest_cover(const Sets& sets, const Choice& taken) {
  Choice chosen = Search(sets).smallest(taken);
  chosen.insert(chosen.end(), taken.begin(), taken.end());
  std::ranges::sort(chosen);
  return chosen;
}

}  // namespace heapsum::testgen
