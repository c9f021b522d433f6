// SPDX-License-Identifier: Apache-2.0
// The least model, unknown by unknown: each gets the least value that the ones before it leave, and
// keeps it. Most are 0 in the model at hand and cost no question; for the others the bound is
// doubled until it fits, then halved. Of floats it is the first of some simple ones that fits, or what
// is at hand: their questions are slow.
//
// The least model of a path is the union of those of its independent constraint sets. Paths repeat such sets under other names,
// so each thread solves a set once.
#include <algorithm>
#include <bit>
#include <limits>
#include <unordered_map>
#include <utility>

#include <heapsum/solver/chain.hpp>

#include "bits/bit_core.hpp"
#include "independent_sets.hpp"
#include "key.hpp"
#include "parts/sum_chains.hpp"
#include "sat/arithmetic.hpp"
#include "sat/sat_core.hpp"
#include "support.hpp"
#include "z3/integer_core.hpp"
#include "z3/z3_core.hpp"

namespace heapsum::solver {
namespace {

using guard::Answer;

// Ranks order the values of an unknown: 0, 1, …, greatest, -1, -2, …, least.
constexpr std::uint64_t kFirstNegative = 0x8000000000000000U;
constexpr std::uint64_t kTriedRanks = 16;
std::uint64_t rank_of(std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  return value >= 0 ? bits : kFirstNegative + ~bits;
}
std::int64_t value_at(std::uint64_t rank) {
  return static_cast<std::int64_t>(rank < kFirstNegative ? rank : ~(rank - kFirstNegative));
}

class Search {
 public:
  /// With a context that other searches have used, it gives up at the first query that linear integers do not decide.
  Search(const guard::Terms& terms, const guard::Path& path, const Limits& limits,
         std::span<const guard::ChoiceId> choices, SharedContext* used = nullptr)
      : terms_(&terms),
        limits_(limits),
        sat_(terms, limits, Reasoning::differences),
        bits_(terms, limits),
        integers_(terms, IntegerCore::kEffortOfTry, used),
        z3_(terms, limits),
        evaluator_(terms),
        is_trial_(used != nullptr) {
    question_.path = &path;
    question_.sent = path.conjuncts();
    question_.conjuncts = question_.sent;
    question_.unknowns = Supports(terms).unknowns(question_.sent, guard::yes());
    sort_unknowns(choices);
    by_orders_ = Arithmetic(terms).needed(question_) != Reasoning::arithmetic;
  }

  guard::Verdict run() {
    Found first = start();
    if (first.answer != Answer::sat) return {first.answer, nullptr, first.reason};
    values_ = std::move(first.values);
    for (at_ = 0; at_ < values_.size(); ++at_) {
      is_float() ? simplify() : minimise();
      bounds_.push_back({question_.unknowns[at_], values_[at_], values_[at_]});
    }
    return sat_verdict(model_of(question_.unknowns, values_));
  }

  [[nodiscard]] bool has_given_up() const { return has_given_up_; }
  [[nodiscard]] bool has_chain_of_sums() const { return length_of_chain(*terms_, question_) > 0; }

 private:
  /// The choices that are listed come first, in that order.
  void sort_unknowns(std::span<const guard::ChoiceId> choices) {
    std::unordered_map<std::uint32_t, std::size_t> listed;  // codes to places
    for (const guard::ChoiceId c : choices)
      listed.emplace(Unknown(UnknownKind::choice, c.value).code(), listed.size());
    std::ranges::stable_sort(question_.unknowns, {}, [&](Unknown u) {
      const auto at = listed.find(u.code());
      return at == listed.end() ? listed.size() : at->second;
    });
  }

  /// With arithmetic some model is most of the work. The chain has ways to guess one, whose numbers are mostly small.
  Found start() {
    if (by_orders_) return solve();
    guard::Verdict some = model_along(*terms_, *question_.path, limits_);
    if (some.answer == Answer::unknown && !speaks_of_floats(question_)) return solve();
    Found found{some.answer, {}, std::move(some.reason)};
    if (some.model)
      for (const Unknown u : question_.unknowns) found.values.push_back(value_of(*some.model, u));
    return found;
  }

  Found solve() {
    constexpr unsigned kFirstTurn = 25;
    if (Found found = solve_by_bits(kFirstTurn); found.answer != Answer::unknown) return found;
    if (!by_orders_)
      if (Found linear = solve_in_integers(); linear.answer != Answer::unknown) return linear;
    has_given_up_ |= is_trial_ && !by_orders_;
    if (has_given_up_) return {};
    if (Found found = solve_by_bits(0); found.answer != Answer::unknown) return found;
    by_bits_ = false;
    if (by_orders_)
      if (Found found = sat_.solve(question_, nullptr, bounds_); found.answer != Answer::unknown)
        return found;
    return z3_.solve(question_, bounds_);
  }

  /// In a chain of sums, a smaller value often needs an overflow, which takes Z3 seconds to find or refute. Once that happens,
  /// only values without an overflow are sought.
  Found solve_in_integers() {
    if (!avoids_overflow_) {
      Found found = integers_.solve(question_, bounds_);
      avoids_overflow_ = found.answer == Answer::unknown && !values_.empty() && has_chain_of_sums();
      if (!avoids_overflow_) return checked(std::move(found));
    }
    Found found = checked(integers_.solve_without_overflow(question_, bounds_));
    return found.answer == Answer::sat ? found : Found{Answer::unsat, {}, {}};
  }

  /// The integers only approximate some operations, so their values count once they are checked.
  Found checked(Found found) {
    if (found.answer != Answer::sat) return found;
    const guard::ModelPtr model = model_of(question_.unknowns, found.values);
    const auto is_kept = [&](const Bound& b) {
      return b.lo <= value_of(*model, b.unknown) && value_of(*model, b.unknown) <= b.hi;
    };
    return std::ranges::all_of(bounds_, is_kept) && is_model(model) ? found : Found{};
  }

  bool is_model(const guard::ModelPtr& model) {
    return std::ranges::all_of(question_.sent,
                               [&](guard::Formula f) { return evaluator_.holds(f, model); });
  }

  Found solve_by_bits(unsigned turn) {
    if (!by_bits_) return {};
    question_.turn = turn;
    Found found = bits_.solve(question_, nullptr, bounds_);
    question_.turn = 0;
    return found;
  }

  /// Is there a value between two ranks (on one side of zero)? If so, takes it.
  bool fits(std::uint64_t lo, std::uint64_t hi) {
    const auto [least, greatest] = std::minmax({value_at(lo), value_at(hi)});
    return fits_within(least, greatest);
  }

  bool fits_within(std::int64_t least, std::int64_t greatest) {
    bounds_.push_back({question_.unknowns[at_], least, greatest});
    Found found = solve();
    bounds_.pop_back();
    is_open_ |= found.answer == Answer::unknown;
    if (found.answer != Answer::sat) return false;
    values_ = std::move(found.values);
    return true;
  }

  [[nodiscard]] bool is_float() const {
    const Unknown u = question_.unknowns[at_];
    return u.is_number() && guard::is_float(u.type());
  }

  void simplify() {
    const bool is_single = question_.unknowns[at_].type() == guard::NumberType::float32;
    for (const float simple : {0.0F, 1.0F, -1.0F, 0.5F, 2.0F, -2.0F, 1.5F, 100.0F}) {
      const std::int64_t bits = is_single
                                    ? std::int64_t{std::bit_cast<std::uint32_t>(simple)}
                                    : std::bit_cast<std::int64_t>(static_cast<double>(simple));
      if (values_[at_] == bits || goes_with_the_rest(bits)) return;
      const bool is_last = at_ + 1 == values_.size();
      if (!is_last && !is_open_ && fits_within(bits, bits)) return;
    }
  }

  /// As the others are now? If so, takes it.
  bool goes_with_the_rest(std::int64_t value) {
    const std::int64_t before = std::exchange(values_[at_], value);
    const guard::ModelPtr model = model_of(question_.unknowns, values_);
    // The conjunct that has refused one value mostly refuses the next.
    const auto fails = [&](guard::Formula f) { return !evaluator_.holds(f, model); };
    if (!fails(refusing_)) {
      const auto other = std::ranges::find_if(question_.sent, fails);
      if (other == question_.sent.end()) return true;
      refusing_ = *other;
    }
    values_[at_] = before;
    return false;
  }

  /// After a query that was too much work, further ones mostly are too. Small values are then only tried. Trying them
  /// first also leaves less to bisect.
  void minimise() {
    try_small_values();
    if (rank() == 0 || is_open_) return;
    // The SAT core mostly leaves a value as low as the orders allow, and then one query shows that.
    if (by_orders_ && rank() > 1 && rank() < kFirstNegative && !fits(0, rank() - 1)) return;
    bisect();
    if (is_open_) try_small_values();
  }

  void try_small_values() {
    const std::uint64_t end = question_.unknowns[at_].is_number() || is_open_ ? kTriedRanks : 1;
    for (std::uint64_t small = 0; small < std::min(rank(), end); ++small)
      goes_with_the_rest(value_at(small));
  }

  void bisect() {
    if (rank_of(values_[at_]) >= kFirstNegative) fits(0, kFirstNegative - 1);
    const bool negative = rank_of(values_[at_]) >= kFirstNegative;
    std::uint64_t lo = negative ? kFirstNegative : 0;  // no value below it fits
    for (std::uint64_t width = 1; lo < rank() && !is_open_; width *= 2) {
      const std::uint64_t hi = std::min(lo + width - 1, rank() - 1);
      if (!fits(lo, hi)) {
        lo = hi + 1;
        continue;
      }
      while (lo < rank() && !is_open_) {
        const std::uint64_t middle = lo + (rank() - lo - 1) / 2;
        if (!fits(lo, middle)) lo = middle + 1;
      }
    }
  }

  [[nodiscard]] std::uint64_t rank() const { return rank_of(values_[at_]); }

  const guard::Terms* terms_;
  Limits limits_;
  SatCore sat_;
  BitCore bits_;
  IntegerCore integers_;
  Z3Core z3_;
  guard::Evaluator evaluator_;
  Question question_;
  bool is_trial_, has_given_up_ = false;
  bool is_open_ = false;  // a query was too much work
  bool avoids_overflow_ = false;
  bool by_bits_ = true;
  bool by_orders_ = false;  // no arithmetic: the SAT core decides it
  guard::Formula refusing_ = guard::yes();
  std::vector<Bound> bounds_;
  std::vector<std::int64_t> values_;
  std::size_t at_ = 0;
};

/// The least models of the independent sets that one thread has met.
class LeastModels {
 public:
  /// Returns nothing if the path has no such sets.
  std::optional<guard::Verdict> of(const guard::Terms& terms, const guard::Path& path,
                                   const Limits& limits) {
    const auto sets = independent_sets(terms, path, copies_);
    if (!sets) return std::nullopt;
    guard::Model all;
    for (const IndependentSet& set : *sets) {
      const guard::Verdict least = of_set(set, limits);
      if (least.answer != Answer::sat) return least;
      for (std::size_t i = 0; i < set.unknowns.size(); ++i)
        set_value(all, set.unknowns[i], value_of(*least.model, set.renamed(i)));
    }
    return sat_verdict(std::make_shared<const guard::Model>(std::move(all)));
  }

  /// The tables of a search grow with that of the copies, so it is kept small.
  void make_room() {
    constexpr std::size_t kMostNodes = 20'000, kMostWords = 1'000'000;
    if (copies_.size() + copies_.number_count() <= kMostNodes && words_ <= kMostWords) return;
    copies_ = {};
    known_.clear();
    words_ = 0;
  }

 private:
  /// A search that exceeds its effort settles for other values, so the effort is part of the key.
  guard::Verdict of_set(const IndependentSet& set, const Limits& limits) {
    Key key{limits.effort};
    for (const guard::Formula f : set.conjuncts) key.push_back(f.code());
    if (const auto known = known_.find(key); known != known_.end())
      return sat_verdict(known->second);
    guard::Path path;
    for (const guard::Formula f : set.conjuncts)
      if (!f.is_true()) path = path.with(f, nullptr);
    guard::Verdict least = searched(path, limits);
    if (least.answer != Answer::sat || limits.budget.is_over()) return least;
    words_ += key.size() + set.unknowns.size();
    known_.emplace(std::move(key), least.model);
    return least;
  }

  /// A new context of Z3 costs more than most searches, but earlier queries change Z3's luck in a used one. So only a model that
  /// is certainly the least may come from there. In a chain of sums, luck decides whether overflows are tried at all.
  guard::Verdict searched(const guard::Path& path, const Limits& limits) {
    SharedContext shared = context_;
    if (Search trial(copies_, path, limits, {}, &shared); !trial.has_chain_of_sums()) {
      guard::Verdict least = trial.run();
      context_ = shared.lock();
      if (!trial.has_given_up()) return least;
    }
    return Search(copies_, path, limits, {}).run();
  }

  guard::Terms copies_;
  std::unordered_map<Key, guard::ModelPtr, HashKey> known_;
  std::size_t words_ = 0;  // in known_
  std::shared_ptr<Context> context_;
};

}  // namespace

guard::Verdict canonical_model(const guard::Terms& terms, const guard::Path& path, unsigned effort,
                               std::span<const guard::ChoiceId> choices) {
  return canonical_model(terms, path, Limits{effort}, choices);
}

guard::Verdict canonical_model(const guard::Terms& terms, const guard::Path& path,
                               const Limits& limits, std::span<const guard::ChoiceId> choices) {
  // An allocation that fails may leave the tables half changed, and then they are dropped.
  thread_local std::unique_ptr<LeastModels> of_thread;
  std::unique_ptr<LeastModels> models =
      of_thread ? std::move(of_thread) : std::make_unique<LeastModels>();
  models->make_room();
  std::optional<guard::Verdict> least = models->of(terms, path, limits);
  of_thread = std::move(models);
  return least ? *std::move(least) : Search(terms, path, limits, choices).run();
}

guard::Verdict model_along(const guard::Terms& terms, const guard::Path& path, unsigned effort) {
  return model_along(terms, path, Limits{effort});
}

guard::Verdict model_along(const guard::Terms& terms, const guard::Path& path,
                           const Limits& limits) {
  const auto chain = make_chain(terms, {.limits = limits});
  guard::Path walked;
  guard::Verdict last = sat_verdict(std::make_shared<const guard::Model>());
  for (const guard::Formula f : path.conjuncts()) {
    last = chain->ask(walked, f);
    if (last.answer != Answer::sat) break;
    walked = walked.with(f, last.model);
  }
  return last;
}

}  // namespace heapsum::solver
