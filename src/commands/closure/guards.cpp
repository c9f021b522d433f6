// SPDX-License-Identifier: Apache-2.0
#include "guards.hpp"

namespace heapsum::closure {

bool Guards::is_query(const Member& m) {
  return m.method != nullptr && m.method->descriptor == "()Z" && m.callable.has_receiver() &&
         !m.is_internal && !m.is_excluded && m.invariant.empty();
}

void Guards::mark(std::vector<bool>& states, std::size_t state) {
  if (states.size() <= state) states.resize(state + 1);
  states[state] = true;
}

void Guards::note_answer(const Member& query, std::size_t state, callers::Answers answer) {
  std::vector<callers::Answers>& all = answers_[&query];
  if (all.size() <= state) all.resize(state + 1);
  all[state].yes |= answer.yes;
  all[state].no |= answer.no;
}

std::optional<bool> Guards::answer_for(const Member& query, const Use& use) const {
  const std::vector<callers::Answers>& all = answers_.at(&query);
  const auto in = [&](const std::vector<bool>& states) {
    callers::Answers seen;
    for (std::size_t n = 0; n < std::min(states.size(), all.size()); ++n)
      if (states[n]) seen = {seen.yes || all[n].yes, seen.no || all[n].no};
    return seen;
  };
  return callers::guarding_answer(in(use.throwing), in(use.returning));
}

Guards::Found Guards::found(const Surface& surface) const {
  Found all;
  for (const Member& m : surface.members()) {
    const auto use = uses_.find(&m);
    if (use == uses_.end() || use->second.thrown.empty()) continue;
    std::optional<bool> answer;
    const auto query = std::ranges::find_if(surface.members(), [&](const Member& one) {
      if (&one != &m && answers_.contains(&one)) answer = answer_for(one, use->second);
      return answer.has_value();
    });
    if (answer)
      all.facts.push_back(fmt::format("callers call {} only while {}() is {}", m.callable.name.name,
                                      query->callable.name.name, *answer));
    else
      all.obstacles.push_back({Rule::failures_are_confirmed, m.shown(),
                               fmt::format("throws {} without a bad argument", use->second.thrown),
                               m.is_observer ? m.method : nullptr, m.pattern});
  }
  return all;
}

}  // namespace heapsum::closure
