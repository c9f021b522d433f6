// SPDX-License-Identifier: Apache-2.0
// The chain, wired in make_chain: what the question meets first is listed first.
#include <heapsum/solver/chain.hpp>

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include <heapsum/base/check.hpp>
#include <heapsum/base/sparse_table.hpp>

#include "layers.hpp"
#include "models/model_pool.hpp"
#include "sat/arithmetic.hpp"
#include "stats.hpp"
#include "table/table_layer.hpp"
#include "z3/z3_core.hpp"

namespace heapsum::solver {
namespace {

using guard::Answer;
using guard::Formula;
using guard::Path;
using guard::Terms;
using guard::Verdict;

constexpr double kNotSlow = 0.001;  // seconds; what takes less is not slow

class Chain : public Solver {
 public:
  Chain(const Terms& terms, const Limits& limits)
      : terms_(&terms), limits_(limits), supports_(terms), trail_(supports_), arithmetic_(terms) {}

  Trail& trail() { return trail_; }
  Supports& supports() { return supports_; }
  void add(LayerPtr layer, std::uint64_t Stats::*answered = nullptr,
           double Stats::*seconds = nullptr) {
    steps_.push_back({std::move(layer), answered, seconds});
  }
  void add_table(const ChainOptions& options) {
    auto layer = std::make_unique<TableLayer>(*terms_, trail_, options, stats_.counted_work);
    table_ = layer.get();
    add(std::move(layer), &Stats::model);
  }
  void add_along_path(const char* name, LayerPtr layer, const ChainOptions& options) {
    if (options.confirms)
      layer = confirming_layer(*terms_, std::move(layer), [this, name](Answer given) {
        if (!stats_.wrong) stats_.wrong = {name, given, place_};
      });
    add(std::move(layer), &Stats::model);
  }
  void add_propagation(const ChainOptions& options) {
    add(propagation_layer(*terms_, options, stats_), &Stats::sat, &Stats::sat_seconds);
  }
  /// The layers from the next one on take turns, until the last one has had its last.
  void begin_turns() { first_of_turn_ = steps_.size(); }
  /// By what a question speaks of it is told who of the layer answered.
  void add_sat(const ChainOptions& options) {
    add(sat_layer(*terms_, options, stats_), &Stats::sat, &Stats::sat_seconds);
  }
  void add_z3(const ChainOptions& options) {
    add(z3_layer(*terms_, options.limits, stats_), &Stats::z3, &Stats::z3_seconds);
  }

  Verdict ask(const Path& path, Formula goal) override {
    begin(path, goal);
    ++stats_.queries;
    double spent = 0;
    for (std::size_t i = 0;; i = i + 1 < steps_.size() ? i + 1 : first_of_turn_) {
      std::optional<Verdict> verdict = timed(steps_[i], spent);
      if (!verdict) continue;
      record(i, *verdict, spent);
      charge();
      return std::move(*verdict);
    }
  }

  void about(std::uint32_t place) override { place_ = place; }

  void hint(const Path& path, Formula lemma) override {
    for (const Step& step : steps_) step.layer->hint(path, lemma);
  }

  std::vector<bool> refutes_under(const Path& path, Formula given,
                                  std::span<const Formula> goals) override {
    if (table_ == nullptr) return {};
    trail_.follow(path);
    return table_->refuted(given, goals);
  }

  std::vector<bool> refutes(const Path& path, std::span<const Formula> goals) override {
    if (auto refuted = refutes_under(path, guard::yes(), goals); !refuted.empty()) return refuted;
    stats_.glances += goals.size();
    if (path.newest() != glanced_at_.newest()) {
      glanced_at_ = path;
      glanced_.clear();
    }
    new_goals_.clear();
    for (const Formula goal : goals)
      if (glanced_.get(goal.code()) == Glanced::not_yet) new_goals_.push_back(goal);
    if (!new_goals_.empty()) glance(path);
    std::vector<bool> refuted(goals.size());
    for (std::size_t i = 0; i < goals.size(); ++i)
      refuted[i] = glanced_.get(goals[i].code()) == Glanced::refuted;
    return refuted;
  }

  [[nodiscard]] const Stats& stats() const override { return stats_; }

 private:
  struct Step {
    LayerPtr layer;
    std::uint64_t Stats::*answered;
    double Stats::*seconds;
  };

  void begin(const Path& path, Formula goal) {
    trail_.follow(path);
    question_.conjuncts = trail_.conjuncts();
    question_.path = &path;
    question_.goal = goal;
    question_.in_doubt = !path.model();
    question_.turn = 0;
  }

  std::optional<Verdict> timed(const Step& step, double& all) {
    if (!step.seconds) return step.layer->answer(question_);
    const double before = stats_.of_parts.seconds;
    const auto begin = std::chrono::steady_clock::now();
    std::optional<Verdict> verdict = step.layer->answer(question_);
    const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - begin;
    stats_.*step.seconds += spent.count() - (stats_.of_parts.seconds - before);
    all += spent.count();
    return verdict;
  }

  void record(std::size_t by, const Verdict& verdict, double spent) {
    std::uint64_t Stats::*const answered = answerer(by);
    if (spent > kNotSlow)
      note_slow({spent, place_.value_or(0), question_.sent.size(), word(answered)});
    if (verdict.answer == Answer::unknown) {
      ++stats_.unknown;
      return;
    }
    if (answered != nullptr) ++(stats_.*answered);
    for (std::size_t i = 0; i < by; ++i) steps_[i].layer->told(question_, verdict);
  }

  void charge() {
    if (limits_.budget.account == nullptr) return;
    const std::uint64_t all = work_of(stats_, limits_.effort);
    limits_.budget.charge(all - std::exchange(charged_, all));
  }

  [[nodiscard]] std::uint64_t Stats::*answerer(std::size_t by) {
    if (steps_[by].answered != &Stats::sat || !speaks_of_integers()) return steps_[by].answered;
    return arithmetic_.needed(question_) == Reasoning::arithmetic ? &Stats::parts : &Stats::orders;
  }

  static const char* word(std::uint64_t Stats::*answered) {
    return answered == &Stats::sat      ? "sat"
           : answered == &Stats::orders ? "orders"
           : answered == &Stats::parts  ? "parts"
                                        : "z3";
  }

  void note_slow(const SlowQuestion& q) {
    stats_.slowest = slowest_of(std::move(stats_.slowest), {q});
  }

  /// At the new goals. What has a model need not be propagated.
  void glance(const Path& path) {
    begin(path, guard::yes());
    marks_.assign(new_goals_.size(), false);
    for (const Step& step : steps_) step.layer->admit(question_, new_goals_, marks_);
    open_goals_.clear();
    for (std::size_t i = 0; i < new_goals_.size(); ++i) {
      glanced_.set(new_goals_[i].code(), Glanced::not_refuted);
      if (!marks_[i]) open_goals_.push_back(new_goals_[i]);
    }
    if (open_goals_.empty()) return;
    marks_.assign(open_goals_.size(), false);
    for (const Step& step : steps_) step.layer->refute(question_, open_goals_, marks_);
    for (std::size_t i = 0; i < open_goals_.size(); ++i)
      if (marks_[i]) glanced_.set(open_goals_[i].code(), Glanced::refuted);
  }

  [[nodiscard]] bool speaks_of_integers() const {
    const auto integers = [&](Formula f) { return terms_->has_numbers(f); };
    return integers(question_.goal) || std::ranges::any_of(question_.sent, integers);
  }

  const Terms* terms_;
  Limits limits_;
  std::uint64_t charged_ = 0;
  Supports supports_;
  Trail trail_;
  Arithmetic arithmetic_;
  Stats stats_;
  std::vector<Step> steps_;
  std::size_t first_of_turn_ = 0;
  TableLayer* table_ = nullptr;
  Question question_;
  std::optional<std::uint32_t> place_;
  enum class Glanced : std::uint8_t { not_yet, not_refuted, refuted };
  Path glanced_at_;
  SparseTable<Glanced> glanced_;  // on that path, by code
  std::vector<Formula> new_goals_, open_goals_;
  std::vector<bool> marks_;
};

/// An empty Z3 solver for each query, so that no earlier query decides an answer.
class BareZ3 : public Solver {
 public:
  BareZ3(const Terms& terms, const Limits& limits) : core_(terms, limits), supports_(terms) {}

  Verdict ask(const Path& path, Formula goal) override {
    ++stats_.queries;
    const std::vector<Formula> conjuncts = path.conjuncts();
    const Question q{&path, goal, conjuncts, supports_.unknowns(conjuncts, goal), conjuncts};
    core_.forget();
    Found found = core_.solve(q);
    ++(found.answer == Answer::unknown ? stats_.unknown : stats_.z3);
    if (found.answer == Answer::sat) return sat_verdict(extended(q, found.values));
    return {found.answer, nullptr, std::move(found.reason)};
  }

  std::vector<bool> refutes(const Path& path, std::span<const Formula> goals) override {
    std::vector<bool> refuted;
    for (const Formula goal : goals) refuted.push_back(ask(path, goal).answer == Answer::unsat);
    return refuted;
  }

  [[nodiscard]] const Stats& stats() const override { return stats_; }

 private:
  Z3Core core_;
  Supports supports_;
  Stats stats_;
};

}  // namespace

std::unique_ptr<Solver> make_chain(const Terms& terms, const ChainOptions& o) {
  auto chain = std::make_unique<Chain>(terms, o.limits);
  Trail& trail = chain->trail();
  chain->add(syntactic_layer(terms, trail), &Stats::syntactic);
  if (o.table_rows > 0) chain->add_table(o);
  if (o.table_rows == 0 && o.sat && o.reuse_models) {
    chain->add_along_path("orders", order_layer(terms, chain->supports()), o);
    chain->add_along_path("counters", offset_layer(terms, chain->supports()), o);
  }
  auto models = o.reuse_models ? std::make_unique<ModelPool>(terms) : nullptr;
  ModelPool* const pool = models.get();
  if (models) chain->add(std::move(models), &Stats::model);
  if (o.sat) chain->add_propagation(o);
  if (pool != nullptr) chain->add(further_models_layer(*pool), &Stats::model);
  chain->add(o.slice ? slice_layer(trail) : everything_layer(trail));
  chain->begin_turns();
  chain->add(limits_layer(o.limits));
  if (o.sat) chain->add_sat(o);
  chain->add_z3(o);
  if (o.cross_check) return cross_checked(std::move(chain), terms, o.limits);
  return chain;
}

std::unique_ptr<Solver> make_bare_z3(const Terms& terms, const Limits& limits) {
  return std::make_unique<BareZ3>(terms, limits);
}

}  // namespace heapsum::solver
