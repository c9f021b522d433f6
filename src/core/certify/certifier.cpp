// SPDX-License-Identifier: Apache-2.0
// The checks of a certificate. README.md numbers them, and says why they suffice.
#include <heapsum/certify/certifier.hpp>

#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include "queries/queries.hpp"
#include "reference/interpreter.hpp"
#include "stated_path.hpp"
#include "witness.hpp"

namespace heapsum::certify {

/// A check throws the Flaw that it finds.
class Certifier::Checks {
 public:
  Checks(const syntax::Program& program, const semantics::Bounds& bounds, const Options& options)
      : words_(program, bounds), queries_(words_, options, counts_) {}

  [[nodiscard]] const Counts& counts() const { return counts_; }

  std::optional<Flaw> flaw_of(const std::function<void()>& check) {
    constexpr std::uint64_t kLookupsOfWork = 4;
    const std::uint64_t before = terms_.lookups();
    try {
      check();
    } catch (const Flaw& flaw) {
      has_flaw_ = true;
      return flaw;
    } catch (const Undecided& why) {
      ++counts_.open[why.what()];
      has_skipped_ = true;
    }
    counts_.work += (terms_.lookups() - before) / kLookupsOfWork;
    return std::nullopt;
  }

  void check_path(const Claim& claim) {
    at_ = {.path = ++counts_.paths};
    known_ = {kTrue};
    flow_ = 0;
    bounds_.clear();
    StatedPath stated(words_, claim);
    Replay replay = replayed(claim.ended, stated);
    std::span<const StatedPath::Test> tests = stated.tests();
    for (const Premise& premise : replay.premises) {
      at_.where = premise.where;
      check_premise(premise, claim.ended);
      if (premise.role == Premise::Role::fork) tests = after_fork(premise.holds, tests, stated);
      const bool is_decision =
          premise.role == Premise::Role::fork || premise.role == Premise::Role::forced;
      is_decision ? assume(premise.holds) : assume_bound(premise.holds);
    }
    at_.where = replay.last;
    // Such a path says that the bounds leave no value for a reference.
    if (claim.ended.outcome().bound == semantics::Bound::inputs)
      return require(kFalse, Flaw::Kind::lost_input);
    if (!replay.ends_as_claimed) require(kFalse, Flaw::Kind::control);
    at_.where.reset();
    add_end();
    const semantics::InputHeap input = witness_of(claim, replay);
    for (const StatedPath::Test& test : tests) establish(test.holds, Flaw::Kind::condition);
    const std::optional<Term> result = stated.result();
    if (replay.result)
      require(result ? terms_.same(*result, *replay.result) : kFalse, Flaw::Kind::result);
    for (const Term agrees : stated.has_final_heap(replay.heap))
      require(agrees, Flaw::Kind::final_heap);
    Witness witness(words_, input);
    if (witness.value(stated.bounds()) != kTrue) throw flaw(Flaw::Kind::condition, input);
    if (!witness.runs_as(claim.ended, result)) throw flaw(Flaw::Kind::concrete_run, input);
    ++counts_.witnesses;
    if (queries_.script() != nullptr) write_path(claim, stated, replay, input);
  }

  /// The sides of a path that was not checked to its end would seem lost.
  void check_coverage() {
    if (has_skipped_) return;
    known_.clear();
    if (counts_.paths == 0) require(kFalse, Flaw::Kind::lost_input);
    for (const Junction& junction : junctions_) {
      at_ = junction.at;
      if (!junction.sides.empty()) require(terms_.any(junction.sides), Flaw::Kind::lost_input);
    }
    is_covered_ = true;
  }

  void close() {
    Script* script = queries_.script();
    if (script == nullptr) return;
    is_covered_ && !has_skipped_ && !has_flaw_ ? script->write_end() : script->write_failure();
  }

 private:
  struct Position {
    Prefix prefix = 0;
    std::optional<ExprId> where{};
    std::uint64_t path = 0;
  };
  /// The point after a sequence of decisions. A path that ends there has the side `true`.
  struct Junction {
    Position at;
    std::vector<Term> sides;
  };

  Replay replayed(const semantics::Config& ended, const StatedPath& stated) {
    constexpr std::uint64_t kStepsOfLook = 1024, kStepsOfWork = 8;
    std::vector<Event> decisions;
    for (Event& e : ended.history.events())
      if (is_decision(e)) decisions.push_back(std::move(e));
    std::vector<Term> forks;
    for (const StatedPath::Test& test : stated.tests())
      if (test.is_of_fork) forks.push_back(test.holds);
    std::uint64_t steps = 0;
    return Interpreter(words_, inputs_, decisions, ended.outcome()).run(forks, [&] {
      if (steps++ % kStepsOfLook != 0) return;
      counts_.work += kStepsOfLook / kStepsOfWork;
      queries_.check_limits();
    });
  }

  [[nodiscard]] Flaw flaw(Flaw::Kind kind, std::optional<semantics::InputHeap> input = {}) const {
    return {kind, at_.where, std::move(input), at_.path};
  }

  void require(Term claim, Flaw::Kind otherwise) {
    if (known_.contains(claim)) return;
    if (auto input = queries_.counterexample(at_.prefix, claim, flaw(otherwise)))
      throw flaw(otherwise, std::move(input));
  }

  void assume(Term formula) {
    if (known_.insert(formula).second) at_.prefix = queries_.extended(at_.prefix, formula);
  }

  void assume_bound(Term formula) {
    const Prefix before = at_.prefix;
    assume(formula);
    if (at_.prefix == before) return;
    bounds_.push_back(formula);
    if (Script* script = queries_.script()) script->note_bound(at_.prefix);
  }

  void write_path(const Claim& claim, StatedPath& stated, Replay& replay,
                  const semantics::InputHeap& input) {
    const std::string name = "path " + std::to_string(at_.path);
    PathEntry entry{.number = at_.path,
                    .outcome = word(claim.ended.outcome().kind),
                    .premises = at_.prefix,
                    .condition = terms_.named(name + " condition", stated.all_tests()),
                    .bounds = terms_.named(name + " bounds", terms_.all(bounds_)),
                    .effects = stated.has_named_final_heap(replay.heap, name),
                    .witness = input,
                    .witness_text = report::to_json(report::describe(words_.program, input))};
    if (const std::optional<Term> result = stated.result(); result && replay.result) {
      entry.result = terms_.named(name + " result", *result);
      entry.effects.insert(entry.effects.begin(), terms_.same(*entry.result, *replay.result));
    }
    queries_.script()->write_path(std::move(entry));
  }

  /// Later queries get the claim as a lemma.
  void establish(Term claim, Flaw::Kind otherwise) {
    require(claim, otherwise);
    assume(claim);
  }

  void check_premise(const Premise& premise, const semantics::Config& ended) {
    switch (premise.role) {
      case Premise::Role::forced: require(premise.holds, Flaw::Kind::lost_input); [[fallthrough]];
      case Premise::Role::fork: return add_side(premise.holds);
      case Premise::Role::heaps:
        if (ended.heaps_left_out.is_false()) require(premise.holds, Flaw::Kind::unreported_bound);
        break;
      case Premise::Role::arrays:
        if (ended.arrays_left_out.is_false()) require(premise.holds, Flaw::Kind::unreported_bound);
        break;
      case Premise::Role::assumed: break;
    }
  }

  Junction& junction() {
    if (flow_ >= junctions_.size()) junctions_.resize(flow_ + 1);
    if (junctions_[flow_].sides.empty()) junctions_[flow_].at = at_;
    return junctions_[flow_];
  }

  void add_side(Term holds) {
    if (known_.contains(holds)) return;
    std::vector<Term>& sides = junction().sides;
    if (std::ranges::count(sides, holds) == 0) {
      require(terms_.negation(terms_.all({holds, terms_.any(sides)})), Flaw::Kind::overlap);
      sides.push_back(holds);
    }
    flow_ = flows_.extended(flow_, holds);
  }

  void add_end() {
    std::vector<Term>& sides = junction().sides;
    require(terms_.negation(terms_.any(sides)), Flaw::Kind::overlap);
    sides.push_back(kTrue);
  }

  /// Checks that the stated tests imply the side of a fork. Returns those that the path has not been shown to imply.
  std::span<const StatedPath::Test> after_fork(Term side, std::span<const StatedPath::Test> tests,
                                               StatedPath& stated) {
    if (std::ranges::none_of(tests, &StatedPath::Test::is_of_fork)) {
      require(terms_.implies(stated.all_tests(), side), Flaw::Kind::condition);
      return tests;
    }
    for (; !tests.front().is_of_fork; tests = tests.subspan(1))
      establish(tests.front().holds, Flaw::Kind::condition);
    require(terms_.same(tests.front().holds, side), Flaw::Kind::condition);
    assume(tests.front().holds);
    return tests.subspan(1);
  }

  semantics::InputHeap witness_of(const Claim& claim, const Replay& replay) {
    if (auto proposed = claim.witness ? claim.witness() : std::nullopt) {
      Witness witness(words_, *proposed);
      const auto holds = [&](const Premise& p) { return witness.value(p.holds) == kTrue; };
      if (witness.is_well_typed() && std::ranges::all_of(replay.premises, holds))
        return *std::move(proposed);
    }
    if (auto found = queries_.input_of(at_.prefix)) return *std::move(found);
    if (claim.ended.is_unsure())
      throw Undecided("a path that the engine could not decide has no input");
    throw flaw(Flaw::Kind::no_input);
  }

  Vocabulary words_;
  TermTable& terms_ = words_.terms;
  InputBounds inputs_{words_};
  Counts counts_;
  Queries queries_;
  Prefixes flows_;                   // the decisions alone
  std::vector<Junction> junctions_;  // by flow
  bool has_skipped_ = false, has_flaw_ = false, is_covered_ = false;

  // Of the path at hand.
  Position at_;
  Prefix flow_ = 0;
  std::unordered_set<Term> known_;  // the formulas of the prefix
  std::vector<Term> bounds_;        // those that restrict the input, and are no decision
};

Certifier::Certifier(const syntax::Program& program, const semantics::Bounds& bounds,
                     const Options& options)
    : checks_(std::make_unique<Checks>(program, bounds, options)) {}

Certifier::~Certifier() = default;

std::optional<Flaw> Certifier::add(const Claim& claim) {
  return checks_->flaw_of([&] { checks_->check_path(claim); });
}

std::optional<Flaw> Certifier::finish() {
  return checks_->flaw_of([&] { checks_->check_coverage(); });
}

void Certifier::close() { checks_->close(); }

const Counts& Certifier::counts() const { return checks_->counts(); }

std::string_view sentence(Flaw::Kind kind) {
  switch (kind) {
    case Flaw::Kind::lost_input: return "an input within the bounds has no path";
    case Flaw::Kind::no_input: return "no input within the bounds takes the path";
    case Flaw::Kind::overlap: return "an input takes two paths";
    case Flaw::Kind::control: return "the program does not continue or end as the path does";
    case Flaw::Kind::condition: return "the path condition is wrong for an input";
    case Flaw::Kind::result: return "the result is wrong for an input";
    case Flaw::Kind::final_heap: return "the final heap is wrong for an input";
    case Flaw::Kind::unreported_bound:
      return "a bound leaves an input out, and the path does not say so";
    case Flaw::Kind::concrete_run: break;
  }
  return "the concrete machine does not follow the path on its witness";
}

}  // namespace heapsum::certify
