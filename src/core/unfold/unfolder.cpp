// SPDX-License-Identifier: Apache-2.0
// The oracle of a machine whose invariant is unfolded. The solver for deferred sets answers first, as if nothing were assumed.
// Z3 is asked only where that leaves both sides of a decision open.
#include <heapsum/unfold/unfolder.hpp>

#include <heapsum/guard/trace/oracle.hpp>

#include "path/completion.hpp"
#include "path/session.hpp"

namespace heapsum::unfold {
namespace {

using guard::Fact;
using guard::Formula;
using guard::TermId;
using guard::Trace;
using semantics::Config;

class TraceUnfolder final : public Unfolder, public guard::TraceOracle {
 public:
  TraceUnfolder(Subjects subjects, std::unique_ptr<solver::Solver> of_traces, Limits limits)
      : subjects_(subjects),
        inner_(std::move(of_traces)),
        traces_(*inner_->traces()),
        limits_(std::move(limits)) {}

  // These do not depend on the invariant.

  guard::Verdict ask(const guard::Path& path, Formula goal) override {
    return inner_->ask(path, goal);
  }
  void about(std::uint32_t place) override { inner_->about(place); }
  std::vector<bool> refutes(const guard::Path& path, std::span<const Formula> goals) override {
    return inner_->refutes(path, goals);
  }
  TraceOracle* traces() override { return this; }
  guard::TraceView& view() override { return traces_.view(); }
  TermId representative(Trace& trace, TermId t) override {
    return traces_.representative(trace, t);
  }
  guard::KindSet kinds(Trace& trace, TermId t) override { return traces_.kinds(trace, t); }
  bool are_apart(Trace& trace, TermId a, TermId b) override {
    return traces_.are_apart(trace, a, b);
  }
  guard::WriteId next_hit(Trace& trace, TermId t, guard::WriteId w) override {
    return traces_.next_hit(trace, t, w);
  }
  Answer admits(Trace& trace, std::span<const Fact> facts) override {
    const bool is_alias =
        facts.size() == 1 && facts[0].form == Fact::Form::is && facts[0].a != facts[0].b;
    if (is_reporting_ && is_alias && is_invalid_alias(trace, facts[0])) return Answer::unsat;
    return traces_.admits(trace, facts);
  }
  Answer exceeds_bounds(Trace& trace) override { return traces_.exceeds_bounds(trace); }
  std::optional<Numbers> numbers(Trace& trace) override { return traces_.numbers(trace); }
  [[nodiscard]] bool may_refute_late() const override { return true; }
  void set_reporting(bool is_reporting) override {
    traces_.set_reporting(is_reporting_ = is_reporting);
  }

  [[nodiscard]] const Costs& costs() const override { return costs_; }
  [[nodiscard]] const solver::Stats& stats() const override {
    stats_ = inner_->stats();
    stats_.counted_work += costs_.work;
    stats_.z3_seconds += costs_.seconds;
    return stats_;
  }

  bool contradicts(Trace& trace, std::span<const Fact> facts) override {
    if (traces_.contradicts(trace, facts)) return true;
    if (is_reporting_ || facts.size() != 1 || facts[0].form != Fact::Form::same) return false;
    asks_for_aliases_ = true;
    return explored(trace, false, [&](Session& s) {
      return s.aliases.are_apart(s.mirror.reference(facts[0].a), s.mirror.reference(facts[0].b));
    });
  }

  Answer admits_larger(Trace trace, std::optional<guard::Signature::Scope> scope) override {
    return traces_.admits_larger(std::move(trace), scope);
  }
  [[nodiscard]] std::span<const guard::FieldName> fields_of_invariants() const override {
    return subjects_.plan.fields;
  }

  std::vector<guard::Call::Ending> endings(const Trace& trace, const guard::Call& call) override {
    using enum guard::Call::Ending::Form;
    const std::vector<guard::Call::Ending> unknown{{holds}, {fails}};
    return explored(trace, unknown, [&](Session& s) {
      const Scope scope(s.facts);
      Rechecks::Result result = s.mirror.recheck(call);
      if (s.facts.refutes(s.logic.negated(s.mirror.ends_as(result, {holds}))))
        return std::vector<guard::Call::Ending>{{holds}};
      std::vector<guard::Call::Ending> all = unknown;
      result.sites.merge(std::set(s.derived_frames().sites()));
      for (const Site& site : result.sites)
        all.push_back({error, static_cast<std::uint8_t>(site.kind), site.where.value});
      std::erase_if(all, [&](const guard::Call::Ending& ending) {
        return s.facts.refutes(s.mirror.ends_as(result, ending));
      });
      return all;
    });
  }

  // UNFOLD unfold/identify                                   ours
  //   from   (T F t)                      t is the newest read
  //   when   an unfolded call compares t with an earlier term y, and F implies that they are equal
  //   to     (T + (t = y)  F)             so `n.left.up` wakes the calls of `n`, and has its fields
  void identify(Trace& trace) override {
    if (is_reporting_) return;
    view().follow(trace);
    const TermId t = view().term_count() - 1;
    const std::optional<TermId> same =
        explored(trace, std::optional<TermId>(), [&](Session& s) -> std::optional<TermId> {
          const Expr own = s.mirror.reference(t);
          for (const Expr& other : s.calls.compared_with(own))
            if (const auto y = s.mirror.term_of(other);
                y && *y < t && s.facts.refutes(s.logic.negated(s.logic.same(own, other))))
              return y;
          return std::nullopt;
        });
    if (!same) return;
    const Fact fact{Fact::Form::same, t, *same};
    if (!traces_.contradicts(trace, {&fact, 1})) view().append(trace, fact);
  }

  std::array<Branch, 2> decide(Trace trace, const guard::Path& path, Formula f) override {
    const Trace before{trace.newest};
    std::array<Branch, 2> sides = traces_.decide(std::move(trace), path, f);
    if (is_reporting_ || sides[0].answer == Answer::unsat || sides[1].answer == Answer::unsat)
      return sides;
    view().follow(before);
    const std::optional<Fact> fact = view().fact_of(f);
    const bool is_alias_test =
        fact && fact->form != Fact::Form::among && fact->b != guard::kNullTerm;
    const std::optional<std::size_t> refuted = explored(
        before, std::optional<std::size_t>(), [&](Session& s) { return refuted_side(s, f); });
    if (!refuted) return sides;
    sides[*refuted] = {.path = path};
    // The other side is not asked for, so a path without any input could go on for ever.
    constexpr std::uint32_t kLongTrace = 1000;
    if (before.newest->size > kLongTrace &&
        explored(before, false, [](Session& s) { return s.facts.check() == Answer::unsat; }))
      sides[1 - *refuted] = {.path = path};
    sides[1 - *refuted].is_shown = !is_alias_test;
    return sides;
  }

  Answer confirm(const Config& ended) override {
    return explored(ended.trace, Answer::unknown, [&](Session& s) {
      Completion completion(s, Completion::Depth::with_lemmas);
      const Answer answer = completion.run();
      if (answer == Answer::unsat) ++costs_.refuted;
      if (answer == Answer::sat) ++costs_.confirmed;
      if (answer == Answer::sat && !completion.unfolded().empty()) {
        ++costs_.completed;
        s.existence.learn(s.facts.model(), s.calls, completion.unfolded());
      }
      costs_.unfoldings = s.calls.unfoldings();
      costs_.lemmas = s.existence.count();
      return answer;
    });
  }

  /// Z3's models depend on all that a context has seen, so each input gets a context of its own.
  std::optional<semantics::InputHeap> input_of(const Config& ended, const solver::Limits& limits,
                                               std::optional<std::size_t> most) override {
    std::unique_ptr<Session> own;
    return in_session(own,
                      {{limits_.levels, limits}, for_reports_, ended.trace, Session::Use::witness},
                      std::optional<semantics::InputHeap>(),
                      [&](Session& s) { return completed_input(s, most); });
  }

  Folded folded(const Config& ended, const Names& names) override {
    return reported(ended.trace, Folded{.may_be_larger = true},
                    [&](Session& s) { return folded_calls(s, names); });
  }

  Answer takes(const Config& ended, const semantics::InputHeap& input,
               const semantics::Value& returned) override {
    return explored(ended.trace, Answer::unknown, [&](Session& s) {
      return takes_input(s, input, {ended.outcome().value, returned});
    });
  }

 private:
  struct Setting {
    Limits limits;
    Costs& costs;
    const Trace& trace;
    Session::Use use = Session::Use::paths;
  };

  /// Returns `otherwise` if Z3 was interrupted, or the path has what the facts cannot say. The session is then started again.
  template <typename T, typename Ask>
  T in_session(std::unique_ptr<Session>& session, const Setting& setting, T otherwise,
               const Ask& ask) {
    if (setting.limits.of_solver.budget.is_over()) return otherwise;
    try {
      if (!session)
        session = std::make_unique<Session>(subjects_, view(), setting.limits, setting.costs,
                                            ranges_, setting.use);
      if (!ranges_ && !session->facts.is_stopped()) ranges_ = session->ranges.table();
      session->mirror.follow(setting.trace);
      return ask(*session);
    } catch (const z3::exception&) {
    } catch (const Misfit&) {
    }
    session.reset();
    view().follow(setting.trace);
    return otherwise;
  }

  template <typename T, typename Ask>
  T explored(const Trace& trace, T otherwise, const Ask& ask) {
    return in_session(exploring_, {limits_, costs_, trace}, std::move(otherwise), ask);
  }

  /// A report has a session of its own, so that it changes neither the work nor the speed of the exploration. A path that was
  /// found in time is described even a moment after the deadline.
  template <typename T, typename Ask>
  T reported(const Trace& trace, T otherwise, const Ask& ask) {
    constexpr std::chrono::milliseconds kMoment{500};
    solver::Limits limits = limits_.of_solver;
    limits.budget = limits.budget.extended(kMoment);
    limits.budget.account = nullptr;
    return in_session(reporting_, {{limits_.levels, limits}, for_reports_, trace},
                      std::move(otherwise), ask);
  }

  /// A printed heap offers only the aliases that a valid input may have.
  bool is_invalid_alias(const Trace& trace, const Fact& alias) {
    return reported(trace, false, [&](Session& s) {
      const Scope scope(s.facts);
      const Expr a = s.mirror.reference(alias.a), b = s.mirror.reference(alias.b);
      for (const Expr& one : {a, b})
        if (!is(one, s.logic.null)) s.calls.wake(one);
      return s.facts.refutes(s.logic.same(a, b));
    });
  }

  /// The order of the queries depends on the test alone, since a path without any valid input refutes both sides.
  std::optional<std::size_t> refuted_side(Session& s, Formula f) const {
    const Expr test = s.mirror.image(f);
    const bool is_negated = kind_of(test) == Z3_OP_NOT;
    const Expr plain = is_negated ? s.logic.negated(test) : test;
    if (s.aliases.is_known_false(plain) || s.facts.refutes(plain)) return is_negated ? 1 : 0;
    if (s.facts.refutes(s.logic.negated(plain))) return is_negated ? 0 : 1;
    if (asks_for_aliases_) s.aliases.tell_roots_apart();
    return std::nullopt;
  }

  Subjects subjects_;
  std::unique_ptr<solver::Solver> inner_;
  TraceOracle& traces_;
  Limits limits_;
  Costs costs_, for_reports_;
  std::shared_ptr<const Ranges::Table> ranges_;
  std::unique_ptr<Session> exploring_, reporting_;
  bool is_reporting_ = false;
  bool asks_for_aliases_ = false;  // the method reads behind writes
  mutable solver::Stats stats_;
};

}  // namespace

std::unique_ptr<Unfolder> make_unfolder(Subjects subjects,
                                        std::unique_ptr<solver::Solver> of_traces, Limits limits) {
  return std::make_unique<TraceUnfolder>(subjects, std::move(of_traces), std::move(limits));
}

}  // namespace heapsum::unfold
