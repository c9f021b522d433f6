// SPDX-License-Identifier: Apache-2.0
// Guesses cost an evaluation each, Z3 a hundred times as much.
#include "parts/part_table.hpp"

#include <algorithm>
#include <chrono>
#include <unordered_set>

#include <heapsum/guard/walk.hpp>

#include "limits.hpp"
#include "parts/congruence.hpp"
#include "parts/guesses.hpp"
#include "parts/repair.hpp"
#include "parts/sum_chains.hpp"

namespace heapsum::solver {
namespace {

using guard::Answer;
using guard::Formula;
using guard::ModelPtr;

constexpr std::size_t kMostNodes = 200'000, kMostAnswers = 20'000;
constexpr std::size_t kMostIntegerNodes = 2000;  // larger sets have lookup tables
constexpr std::size_t kMostEvaluations =
    3'000'000;  // of nodes: about the time of a hard bit-vector query
constexpr std::size_t kLargestCoreToShrink = 12, kMostNodesToEnumerateFirst = 128;

auto nodes_in(const guard::Terms& terms, std::span<const Formula> formulas) {
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> stack;
  for (const Formula f : formulas)
    if (!f.is_constant())
      guard::post_order(
          terms, {false, f.node()}, stack, [&](guard::NodeRef n) { return seen.contains(n); },
          [&](guard::NodeRef n) { seen.insert(n); });
  return seen;
}

/// More effort lets linear integers decide sums with small factors and divisors. On the operators of a hash function it is wasted.
bool has_only_sums(const guard::Terms& terms, std::span<const Formula> formulas) {
  using enum guard::NumberKind;
  constexpr std::int64_t kLargestFactor = 65'536;
  const auto is_small = [](guard::NumberTerm t) {
    return t.is_literal() && -kLargestFactor <= t.value() && t.value() <= kLargestFactor;
  };
  return std::ranges::all_of(nodes_in(terms, formulas), [&](guard::NodeRef n) {
    if (!n.is_number) return true;
    const guard::NumberNode& node = terms.number_node(n.index);
    if (node.kind == multiply) return is_small(node.left) || is_small(node.right);
    if (node.kind == divide) return is_small(node.right);
    return node.kind == symbol || node.kind == add || node.kind == subtract ||
           node.kind == if_then_else || node.kind == convert || node.kind == absolute;
  });
}

}  // namespace

PartTable::PartTable(const Limits& limits, Stats& stats)
    : stats_(&stats.of_parts),
      counted_work_(&stats.counted_work),
      supports_(terms_),
      arithmetic_(terms_),
      evaluator_(terms_),
      small_(terms_, evaluator_, limits),
      ranges_(terms_, evaluator_),
      integers_(terms_, IntegerCore::kEffortOfTry, &context_, &stats.counted_work),
      z3_(terms_, limits, &stats.counted_work, &context_),
      of_turns_(terms_, limits, &stats.counted_work),
      budget_(limits.budget),
      effort_(limits.effort) {}

bool PartTable::is_full() const {
  return terms_.size() + terms_.number_count() > kMostNodes || known_.size() > kMostAnswers;
}

const std::vector<Unknown>& PartTable::unknowns(Formula f) {
  const auto [known, is_new] = unknowns_.try_emplace(f.code());
  if (is_new) known->second = supports_.unknowns({&f, 1}, guard::yes());
  return known->second;
}

const PartAnswer& PartTable::ask(std::span<const Formula> formulas, const ModelPtr& base,
                                 unsigned turn) {
  Key key;
  for (const Formula f : formulas) key.push_back(f.code());
  std::ranges::sort(key);
  key.erase(std::unique(key.begin(), key.end()), key.end());
  if (const auto known = known_.find(key); known != known_.end()) return known->second;
  std::vector<Formula> sorted;
  for (const std::uint32_t code : key) sorted.push_back(Formula::from_code(code));
  const auto begin = std::chrono::steady_clock::now();
  PartAnswer found = answer(sorted, base, turn);
  const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - begin;
  stats_->seconds += spent.count();
  // The flat rate of a query covers a few hundred evaluations.
  constexpr std::uint64_t kCovered = 500, kNodesOfUnit = 100, kNodesOfModel = 20;
  if (const auto count =
          std::exchange(small_.evaluations, 0) + std::exchange(ranges_.evaluations, 0);
      count > kCovered)
    *counted_work_ +=
        (count - kCovered) * (kNodesOfModel + nodes_of(sorted) / sorted.size()) / kNodesOfUnit;
  if (found.answer == Answer::unknown) return open_ = std::move(found);
  return known_.emplace(std::move(key), std::move(found)).first->second;
}

PartAnswer PartTable::answer(std::span<const Formula> formulas, const ModelPtr& base,
                             unsigned turn) {
  Question q;
  q.goal = guard::yes();
  q.sent.assign(formulas.begin(), formulas.end());
  q.in_doubt = !base;
  q.turn = turn;
  q.unknowns = supports_.unknowns(q.sent, guard::yes());
  PartAnswer a;
  if (base && fits(q, base, a)) {
    ++stats_->guessed;
    return a;
  }
  // Enumeration can evaluate the formulas 65 536 times, so on large ones the quicker stages come first.
  const std::size_t nodes = nodes_of(q.sent);
  const bool is_small = nodes <= kMostNodesToEnumerateFirst;
  if (is_small && enumerate(q, base, a)) {
    ++stats_->enumerated;
    return a;
  }
  if (auto core = core_by_congruence(terms_, formulas); !core.empty()) {
    ++stats_->congruence;
    return {Answer::unsat, {}, std::move(core)};
  }
  const std::size_t sums = length_of_chain(terms_, q);
  if ((sums > 0 && base && balance(q, base, a)) || guess(q, base, a)) {
    ++stats_->guessed;
    return a;
  }
  if (solve_without_overflow(q, sums, a) ||
      (nodes <= kMostIntegerNodes && solve_in_integers(q, first_effort_, a))) {
    ++stats_->integers;
    return a;
  }
  const bool needs_effort = std::exchange(a.reason, {}) == kTooMuchWork;
  if (!is_small && enumerate(q, base, a)) {
    ++stats_->enumerated;
    return a;
  }
  if (solve_in_ranges(q, kMostEvaluations / (nodes + 1), a)) {
    ++stats_->ranges;
    return a;
  }
  if (needs_effort && has_only_sums(terms_, q.sent)) return solve_in_turns(q);
  return solve_in_bit_vectors(z3_, q);
}

/// Bisection, bit vectors and linear integers take turns, and each turn has four times the effort of the last. The next set starts
/// with the effort at which the integers have won, so a long sum does not wait for the others again.
///
/// The limit on effort only cuts this sequence short, so a greater one loses no answer. Bisection takes part only in the brief turns,
/// and goes on where it has stopped. Each turn of the bit vectors is the same search in a new context, since what Z3 has seen before changes its luck.
PartAnswer PartTable::solve_in_turns(const Question& q) {
  constexpr unsigned kGrowth = 4, kPartInDoubt = 8, kMostEffort = 10'000, kNodesOfEffort = 100'000;
  const unsigned whole =
      q.effort(effort_ == 0 ? kMostEffort : effort_) / (q.in_doubt ? kPartInDoubt : 1);
  const unsigned tried =
      std::exchange(first_effort_, std::max(first_effort_ / kGrowth, IntegerCore::kEffortOfTry));
  const auto unknowns_of = [this](Formula f) -> const std::vector<Unknown>& { return unknowns(f); };
  std::optional<SmallRanges::Bisection> boxes = ranges_.bisection(q, unknowns_of);
  const std::uint64_t steps_of_effort = boxes ? kNodesOfEffort / (nodes_of(boxes->tests) + 1) : 0;
  bool has_integers = true;
  Question turn = q;
  for (turn.turn = tried;; turn.turn *= kGrowth) {
    PartAnswer a;
    if (boxes && turn.turn <= kBriefEffort &&
        take(q, ranges_.go_on(q, *boxes, steps_of_effort * std::min(turn.turn, whole)), a)) {
      ++stats_->ranges;
      return a;
    }
    of_turns_.restart();
    if (turn.turn >= whole || !has_integers || budget_.is_over())
      return solve_in_bit_vectors(of_turns_, q);
    if (a = solve_in_bit_vectors(of_turns_, turn); a.answer != Answer::unknown) return a;
    if (a = {}; solve_in_integers(q, std::min(kGrowth * turn.turn, whole), a)) {
      first_effort_ = std::min(kGrowth * turn.turn, whole);
      ++stats_->integers;
      return a;
    }
    has_integers = a.reason == kTooMuchWork;
  }
}

PartAnswer PartTable::solve_in_bit_vectors(Z3Core& z3, const Question& q) {
  PartAnswer a;
  const Found found = z3.solve_apart(q, a.core);
  a.answer = found.answer;
  a.reason = found.reason;
  if (a.answer == Answer::unknown && q.turn != 0) {
    *counted_work_ += work_of_lost_turn(q.turn);
  } else {
    ++(a.answer == Answer::unknown ? stats_->unknown : stats_->z3);
  }
  return found.answer != Answer::sat || fits(q, model_of(q.unknowns, found.values), a)
             ? a
             : PartAnswer{};
}

bool PartTable::balance(const Question& q, const ModelPtr& base, PartAnswer& answer) {
  const auto failing =
      std::ranges::find_if_not(q.sent, [&](Formula f) { return evaluator_.holds(f, base); });
  return failing != q.sent.end() &&
         std::ranges::any_of(balanced(evaluator_, terms_.node(*failing), unknowns(*failing), base),
                             [&](const ModelPtr& model) { return fits(q, model, answer); });
}

bool PartTable::solve_without_overflow(const Question& q, std::size_t sums, PartAnswer& answer) {
  if (sums == 0) return false;
  *counted_work_ += 2 * sums * sums;
  const Found found = integers_.solve_without_overflow(q);
  return found.answer == Answer::sat && fits(q, model_of(q.unknowns, found.values), answer);
}

bool PartTable::solve_in_integers(const Question& q, unsigned effort, PartAnswer& answer) {
  if (!refute_without_unneeded(q, answer.core)) {
    const Found found = integers_.solve(q, {}, &answer.core, effort);
    if (found.answer != Answer::unsat) {
      answer.reason = found.reason;
      unneeded_.clear();
      return found.answer == Answer::sat && fits(q, model_of(q.unknowns, found.values), answer);
    }
  }
  answer.answer = Answer::unsat;
  const std::vector<Formula> whole = answer.core;
  if (whole.size() <= kLargestCoreToShrink) shrink(answer.core);
  if (answer.core.size() < whole.size()) {
    for (const Formula f : whole) unneeded_.insert(f.code());
    for (const Formula f : answer.core) unneeded_.erase(f.code());
  }
  return true;
}

/// The sets of one query differ in few formulas, so their cores mostly shrink by the same ones, at a query for each.
bool PartTable::refute_without_unneeded(const Question& q, std::vector<Formula>& core) {
  std::vector<Formula> likely = q.sent;
  return std::erase_if(likely, [&](Formula f) { return unneeded_.contains(f.code()); }) > 1 &&
         !likely.empty() && refute(std::move(likely), core);
}

/// Returns true, and a core, if the formulas are shown to contradict each other.
bool PartTable::refute(std::vector<Formula> formulas, std::vector<Formula>& core) {
  Question q;
  q.sent = std::move(formulas);
  q.unknowns = supports_.unknowns(q.sent, guard::yes());
  PartAnswer guessed;
  return !guess(q, nullptr, guessed) && integers_.solve(q, {}, &core).answer == Answer::unsat;
}

/// Drops the formulas that the contradiction does not need. One that is needed stays needed in a smaller core.
void PartTable::shrink(std::vector<Formula>& core) {
  for (std::size_t needed = 0; needed < core.size() && core.size() > 1 && !budget_.is_expired();) {
    std::vector<Formula> rest = core, smaller;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(needed));
    if (!refute(std::move(rest), smaller)) {
      ++needed;
      continue;
    }
    const auto is_kept = [&](Formula f) { return std::ranges::count(smaller, f) > 0; };
    needed =
        static_cast<std::size_t>(std::ranges::count_if(std::span(core).first(needed), is_kept));
    core = std::move(smaller);
  }
}

bool PartTable::solve_in_ranges(const Question& q, std::uint64_t most_points, PartAnswer& answer) {
  const auto unknowns_of = [this](Formula f) -> const std::vector<Unknown>& { return unknowns(f); };
  return take(q, ranges_.solve(q, unknowns_of, most_points), answer);
}

bool PartTable::take(const Question& q, SmallRanges::Result found, PartAnswer& answer) {
  if (found.model) return fits(q, found.model, answer);
  if (found.core.empty()) return false;
  answer = {Answer::unsat, {}, std::move(found.core)};
  return true;
}

/// Where unknowns have few values together.
bool PartTable::enumerate(const Question& q, const ModelPtr& base, PartAnswer& answer) {
  const auto unknowns_of = [this](Formula f) -> const std::vector<Unknown>& { return unknowns(f); };
  small_.look_at(q.sent, unknowns_of);
  answer.core = small_.core();
  if (!answer.core.empty()) {
    answer.answer = Answer::unsat;
    return true;
  }
  const auto model =
      base ? std::make_shared<guard::Model>(*base) : std::make_shared<guard::Model>();
  while (small_.next(*model))
    if (fits(q, std::make_shared<guard::Model>(*model), answer)) return true;
  return false;
}

/// The model of the path satisfies all but what is new, so that one or two changes of it mostly do.
bool PartTable::guess(const Question& q, const ModelPtr& base, PartAnswer& answer) {
  Guesses guesses(terms_, q);
  const Repair::UnknownsOf unknowns_of = [this](Formula f) -> const std::vector<Unknown>& {
    return unknowns(f);
  };
  const auto repairs = [&](const guard::Model& start) {
    const ModelPtr repaired = Repair(evaluator_, q, guesses, unknowns_of).find(start);
    return repaired && fits(q, repaired, answer);
  };
  if (const auto open = guesses.with_open_masks(base ? *base : guard::Model{});
      open && repairs(*open))
    return true;
  if (base && repairs(*base)) return true;
  while (const ModelPtr model = guesses.next())
    if (fits(q, model, answer)) return true;
  return repairs({});
}

bool PartTable::fits(const Question& q, const ModelPtr& model, PartAnswer& answer) {
  const auto holds = [&](Formula f) { return evaluator_.holds(f, model); };
  if (!std::ranges::all_of(q.sent, holds)) return false;
  answer.answer = Answer::sat;
  for (const Unknown u : q.unknowns) answer.values.emplace_back(u, value_of(*model, u));
  return true;
}

std::size_t PartTable::nodes_of(std::span<const Formula> formulas) const {
  return nodes_in(terms_, formulas).size();
}

}  // namespace heapsum::solver
