// SPDX-License-Identifier: Apache-2.0
// The inputs and results of a walk.
#include <heapsum/bisim/check.hpp>

#include "completion.hpp"

#include <heapsum/semantics/unbound.hpp>

namespace heapsum::bisim {

Side side_of(const syntax::Program& program, semantics::Machine& machine, guard::Terms& terms,
             guard::Oracle& oracle) {
  Side side{terms, oracle, semantics::start_on_demand(machine),
            [&machine](semantics::Config& c, std::vector<semantics::Config>& forks) {
              machine.step(c, forks);
            }};
  using semantics::PolicyName;
  const PolicyName policy = machine.policy_name();
  if (policy == PolicyName::lazier || policy == PolicyName::lazier_sharp)
    side.completions = [&](const semantics::Config& c) {
      return completions(program, terms, machine.bounds(), c);
    };
  if (policy == PolicyName::summary && oracle.traces() != nullptr) side.deferring = &machine;
  return side;
}

void add(Result& sum, const Result& share) {
  if (sum.stop == explore::Stop::finished) sum.stop = share.stop;
  for (const auto count :
       {&Result::unexplored, &Result::pairs, &Result::left_ended, &Result::right_ended,
        &Result::came_back, &Result::at_the_edge, &Result::open, &Result::too_many})
    sum.*count += share.*count;
  for (const auto& [cut, paths] : share.cuts) sum.cuts[cut] += paths;
  sum.heaps_left_out |= share.heaps_left_out;
  sum.arrays_left_out |= share.arrays_left_out;
  for (const auto& [id, segment] : share.batched) sum.batched[id].add(segment);
}

bool conclude(Result& sum) {
  bool has_partners = true;
  for (const auto& [id, segment] : sum.batched) {
    sum.right_ended += segment.has_ended ? 1 : 0;
    sum.came_back += segment.has_come_back ? 1 : 0;
    if (segment.cut) ++sum.cuts[*segment.cut];
    if (sum.stop != explore::Stop::finished || !lacks_partner(sum.batched, id)) continue;
    if (segment.is_at_edge) ++sum.at_the_edge;
    has_partners = has_partners && (segment.is_at_edge || has_uncompared(sum));
  }
  sum.batched.clear();
  return has_partners;
}

}  // namespace heapsum::bisim
