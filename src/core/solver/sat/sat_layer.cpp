// SPDX-License-Identifier: Apache-2.0
// The sat layer. Without arithmetic the core's answer is the answer. With it its unsat still is, and its
// sat is a proposal, of which the parts that speak of numbers are asked one by one (parts/parts.hpp).
//
// No stage is the best on all queries, so the bits, the core and Z3 take turns of growing length (docs/decisions/0023).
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
        bits_(terms, o.limits),
        parts_(terms, o.limits, stats),
        limits_(o.limits),
        arithmetic_(terms),
        evaluator_(terms),
        terms_(&terms),
        counted_work_(&stats.counted_work) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    const bool is_first = q.turn == 0;
    const unsigned turn = is_first ? first_turn_ : kGrowth * q.turn;
    q.turn = turn <= longest_turn(q) ? turn : 0;
    if (is_first) bits_go_on_ = true;
    const Found of_bits = bits_go_on_ ? bits_.solve(q, q.path->model()) : Found{};
    count(of_bits);
    if (of_bits.answer != guard::Answer::unknown) return won(turn), verdict_of(q, of_bits);
    if (is_first) is_for_bits_ = of_bits.assignments > 0;
    bits_go_on_ = is_for_bits_ && q.turn != 0 && turn < BitCore::kMostEffort;
    const Reasoning needed = arithmetic_.needed(q);
    std::optional<guard::Verdict> verdict =
        needed == Reasoning::arithmetic ? answer_by_parts(q) : answer_by_orders(q, needed);
    if (verdict) is_for_bits_ ? lost() : won(turn);
    return verdict;
  }

  void told(const Question&, const guard::Verdict&) override { lost(); }

 private:
  static constexpr unsigned kShortestTurn = 25, kLongestTurn = 100'000'000, kGrowth = 4;
  static constexpr unsigned kLongestTurnOfProposals = 400;

  /// After it comes the last turn, which has the whole effort.
  [[nodiscard]] unsigned longest_turn(const Question& q) const {
    if (limits_.effort == 0) return kLongestTurn;
    return limits_.effort / (q.in_doubt ? 8 * kGrowth : kGrowth);
  }

  /// The first turn is as long as the first stage has lately needed. So where that is the best, the others waste few turns.
  void won(unsigned turn) { first_turn_ = std::min(turn, BitCore::kMostEffort / kGrowth); }
  void lost() { first_turn_ = std::max(first_turn_ / kGrowth, kShortestTurn); }

  /// The work counter has a flat rate for each search, which covers the shortest. The first assignments stand for the encoding too.
  /// In a long search, learnt clauses make each assignment visit ever more literals.
  void count(const Found& found) {
    constexpr std::uint64_t kAssignmentsOfUnit = 50, kFirst = 1000, kFirstOfUnit = 10;
    constexpr std::uint64_t kCoveredVisits = 10'000, kVisitsOfUnit = 100;
    *counted_work_ += found.assignments / kAssignmentsOfUnit +
                      std::min(found.assignments, kFirst) / kFirstOfUnit +
                      (std::max(found.visits, kCoveredVisits) - kCoveredVisits) / kVisitsOfUnit;
  }

  guard::Verdict verdict_of(const Question& q, const Found& found) {
    if (found.answer == guard::Answer::unsat) return unsat_verdict();
    guard::ModelPtr model = extended(q, found.values);
    HS_DCHECK(satisfies(model, q));
    return sat_verdict(std::move(model));
  }

  std::optional<guard::Verdict> answer_by_orders(Question& q, Reasoning needed) {
    const Found found =
        (needed == Reasoning::orders ? core_ : of_differences_).solve(q, q.path->model());
    count(found);
    if (found.answer != guard::Answer::unknown) return verdict_of(q, found);
    q.in_doubt |= q.turn == 0;  // the last turn of Z3 is a short one
    return std::nullopt;
  }

  /// A set that goes to Z3 is easier than the whole query, so only the bits may cut its turn short.
  std::optional<guard::Verdict> answer_by_parts(Question& q) {
    parts_.begin(q, q.path->model(), bits_go_on_ ? q.turn : 0);
    const auto objection = [&](const Encoding& encoding) {
      return parts_.refute(Proposal(*terms_, encoding));
    };
    Found found = core_.solve(q, q.path->model(), {}, objection);
    count(found);
    if (found.answer == guard::Answer::unsat) return unsat_verdict();
    if (found.answer == guard::Answer::sat && !parts_.gave_up()) {
      for (std::size_t i = 0; i < found.values.size(); ++i)
        found.values[i] = parts_.value(q.unknowns[i]).value_or(found.values[i]);
      if (guard::ModelPtr model = extended(q, found.values); satisfies(model, q))
        return sat_verdict(std::move(model));
    }
    if (bits_go_on_ || parts_.wants_another_turn()) return std::nullopt;
    if (found.answer == guard::Answer::unknown && q.turn != 0 && q.turn < kLongestTurnOfProposals)
      return std::nullopt;
    q.turn = 0;
    if (parts_.met_too_much_work() && std::exchange(q.in_doubt, true))
      return unknown_verdict(reason_for_stop(limits_.budget));
    return std::nullopt;
  }

  bool satisfies(const guard::ModelPtr& model, const Question& q) {
    const auto holds = [&](guard::Formula f) { return evaluator_.holds(f, model); };
    return holds(q.goal) && std::ranges::all_of(q.sent, holds);
  }

  // Beside other arithmetic a difference stays whole: the core then sees that x - y < z and z < x - y contradict.
  SatCore core_, of_differences_;
  BitCore bits_;
  Parts parts_;
  Limits limits_;
  Arithmetic arithmetic_;
  guard::Evaluator evaluator_;
  const guard::Terms* terms_;
  std::uint64_t* counted_work_;
  unsigned first_turn_ = kShortestTurn;
  bool is_for_bits_ = false, bits_go_on_ = false;  // of this query
};

}  // namespace

LayerPtr sat_layer(const guard::Terms& terms, const ChainOptions& o, Stats& stats) {
  return std::make_unique<SatLayer>(terms, o, stats);
}

}  // namespace heapsum::solver
