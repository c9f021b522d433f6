// SPDX-License-Identifier: Apache-2.0
// The sat layer. Without arithmetic the core's answer is the answer. With it its unsat still is, and its
// sat is a proposal, of which the parts that speak of numbers are asked one by one (parts/parts.hpp).
#include <algorithm>
#include <utility>

#include <heapsum/base/check.hpp>
#include <heapsum/guard/model.hpp>

#include "bits/bit_core.hpp"
#include "layers.hpp"
#include "limits.hpp"
#include "parts/parts.hpp"
#include "sat/arithmetic.hpp"
#include "sat/sat_core.hpp"

namespace heapsum::solver {
namespace {

class SatLayer : public Layer {
 public:
  SatLayer(const guard::Terms& terms, const ChainOptions& o, Stats& stats)
      : core_(terms, o.limits, Reasoning::orders),
        of_differences_(terms, o.limits, Reasoning::differences),
        parts_(terms, o.limits, stats),
        limits_(o.limits),
        arithmetic_(terms),
        evaluator_(terms),
        terms_(&terms),
        counted_work_(&stats.counted_work) {
    if (!o.has_free_indices) bits_.emplace(terms, o.limits);
  }

  std::optional<guard::Verdict> answer(Question& q) override {
    Found found = bits_ ? bits_->solve(q, q.path->model()) : Found{guard::Answer::unknown, {}, {}};
    count(found);
    if (found.answer == guard::Answer::unknown) {
      const Reasoning needed = arithmetic_.needed(q);
      if (needed == Reasoning::arithmetic) return answer_by_parts(q);
      found = (needed == Reasoning::orders ? core_ : of_differences_).solve(q, q.path->model());
      count(found);
    }
    if (found.answer == guard::Answer::unsat) return unsat_verdict();
    if (found.answer == guard::Answer::unknown) return unknown_verdict(found.reason);
    guard::ModelPtr model = extended(q, found.values);
    HS_DCHECK(satisfies(model, q));
    return sat_verdict(std::move(model));
  }

 private:
  /// The work counter has a flat rate for each search, which covers the short ones.
  void count(const Found& found) {
    constexpr std::uint64_t kAssignmentsOfUnit = 50, kCovered = 4000;
    *counted_work_ += (std::max(found.assignments, kCovered) - kCovered) / kAssignmentsOfUnit;
  }

  std::optional<guard::Verdict> answer_by_parts(Question& q) {
    parts_.begin(q, q.path->model());
    const auto objection = [&](const Encoding& encoding) {
      return parts_.refute(Proposal(*terms_, encoding));
    };
    Found found = core_.solve(q, q.path->model(), {}, objection);
    count(found);
    if (found.answer == guard::Answer::unsat) return unsat_verdict();
    if (parts_.met_too_much_work() && std::exchange(q.in_doubt, true))
      return unknown_verdict(Allowance(limits_).reason());
    if (found.answer == guard::Answer::unknown || parts_.gave_up()) return std::nullopt;
    for (std::size_t i = 0; i < found.values.size(); ++i)
      found.values[i] = parts_.value(q.unknowns[i]).value_or(found.values[i]);
    guard::ModelPtr model = extended(q, found.values);
    if (!satisfies(model, q)) return std::nullopt;
    return sat_verdict(std::move(model));
  }

  bool satisfies(const guard::ModelPtr& model, const Question& q) {
    const auto holds = [&](guard::Formula f) { return evaluator_.holds(f, model); };
    return holds(q.goal) && std::ranges::all_of(q.sent, holds);
  }

  // Beside other arithmetic a difference stays whole: the core then sees that x - y < z and z < x - y contradict.
  SatCore core_, of_differences_;
  std::optional<BitCore> bits_;
  Parts parts_;
  Limits limits_;
  Arithmetic arithmetic_;
  guard::Evaluator evaluator_;
  const guard::Terms* terms_;
  std::uint64_t* counted_work_;
};

}  // namespace

LayerPtr sat_layer(const guard::Terms& terms, const ChainOptions& o, Stats& stats) {
  return std::make_unique<SatLayer>(terms, o, stats);
}

}  // namespace heapsum::solver
