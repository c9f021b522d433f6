// SPDX-License-Identifier: Apache-2.0
#include "gathering.hpp"

#include <heapsum/cluster/codec.hpp>

#include "costs.hpp"

namespace heapsum::task {

Gathered gathered_in(const std::string& bytes) { return cluster::decoded<Gathered>(bytes); }

report::Formulas Gathering::formulas_at(const explore::Way& way, report::Formulas wanted) {
  if (wanted != report::Formulas::illustrated) return wanted;
  if (first_ways_.size() == report::kIllustratedPaths) {
    if (way > *first_ways_.rbegin()) return report::Formulas::brief;
    first_ways_.erase(std::prev(first_ways_.end()));
  }
  first_ways_.insert(way);
  return wanted;
}

void Gathering::add(const explore::Way& way, report::RenderedPath path) {
  bytes_ += path.bytes.size() + way.turns.size() * sizeof(explore::Turn);
  gathered_.paths.emplace_back(way, std::move(path));
}

bool Gathering::is_much() const {
  constexpr std::size_t kMuch = std::size_t{256} << 10U;
  return bytes_ >= kMuch;
}

std::string Gathering::take() {
  const semantics::RuleCounts before = std::exchange(fired_, desk_.fired());
  semantics::RuleCounts fired = fired_;
  for (std::size_t rule = 0; rule < fired.size(); ++rule) fired[rule] -= before[rule];
  const solver::Stats asked_before = std::exchange(asked_, desk_.asked());
  gathered_.costs = costs_of(program_, solver::since(asked_, asked_before), fired);
  bytes_ = 0;
  return cluster::encoded(std::exchange(gathered_, {}));
}

}  // namespace heapsum::task
