// SPDX-License-Identifier: Apache-2.0
// A session is one Z3 context with one solver. Definitions of cut constants live below all scopes,
// so they are asserted once; a question that brings new ones makes the scopes be opened anew. A
// cancel flag and the limit on memory are watched by a thread of the session while Z3 runs; other limits are Z3's own.
#include "z3_core.hpp"

#include <algorithm>
#include <limits>
#include <memory>
#include <new>
#include <optional>
#include <system_error>
#include <utility>

#include <z3++.h>

#include <heapsum/base/address_space.hpp>
#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

#include <heapsum/solver/watch.hpp>
#include "layers.hpp"
#include "limits.hpp"
#include "translate.hpp"
#include "z3/circuit_size.hpp"
#include "z3/context.hpp"

namespace heapsum::solver {

using guard::Answer;
using guard::Formula;

namespace {

constexpr unsigned kPartOfEffort = 4;  // what the session that is kept may take: a quarter
constexpr unsigned kPartInDoubt = 8;   // what was too much work before mostly is again
constexpr unsigned kMoment = 5;        // milliseconds

/// No effort is none to share: 0 stands for any.
unsigned part_of(unsigned effort, unsigned parts) { return (effort + parts - 1) / parts; }

/// The solver with scopes builds circuits where no limit stops it, and needs tens of kilobytes for each adder.
bool needs_own_solver(const guard::Terms& terms, const Question& q) {
  constexpr std::uint64_t kLargestInScopes = 10'000;
  const CircuitSize size = circuit_size(terms, q);
  return size.has_floats || size.adders > kLargestInScopes;
}

bool is_too_large(const CircuitSize& size, unsigned effort) {
  constexpr std::uint64_t kAddersOfAnyQuery = 40'000, kAddersOfEffort = 10;
  return effort > 0 && size.adders > kAddersOfAnyQuery + kAddersOfEffort * effort;
}

void demand(std::uint64_t addresses) {
  if (address_space_left() < addresses) throw std::bad_alloc();
}

}  // namespace

class Z3Core::Session {
 public:
  Session(const guard::Terms& terms, const Limits& limits, SharedContext* shared)
      : terms_(terms),
        limits_(limits),
        owned_(context_of(shared)),
        translator_(terms, context_),
        solver_(Z3Solvers::incremental(context_)) {
    if (limits.budget.cancel != nullptr || limits.budget.memory != nullptr) watch();
    set_limits(solver_, kNoTimeout, 0);
  }

  /// `effort` of the limits at most.
  Found solve(const Question& q, std::span<const Bound> bounds, unsigned effort) {
    effort_ = effort;
    z3::expr_vector wanted(context_);
    for (const Formula f : q.sent) wanted.push_back(translator_.formula(f));
    const z3::expr goal = translator_.formula(q.goal);
    if (needs_own_solver(terms_, q)) return solve_apart(q, wanted, goal, bounds);
    assert_definitions();
    enter(q.sent, wanted);
    solver_.push();
    Found found = solve_by(solver_, q, goal, bounds);
    solver_.pop();
    return found;
  }

  /// Each conjunct has a name, of which Z3 makes the core; not so with floats or large circuits, where names are slow.
  Found solve_apart(const Question& q, unsigned effort, std::vector<Formula>& core) {
    effort_ = effort;
    const bool is_unnamed = needs_own_solver(terms_, q);
    z3::solver solver = own_solver(q);
    z3::expr_vector conjuncts(context_), names(context_);
    for (const Formula f : q.sent) conjuncts.push_back(translator_.formula(f));
    for (const z3::expr& definition : translator_.definitions()) solver.add(definition);
    for (unsigned i = 0; i < conjuncts.size(); ++i) {
      names.push_back(
          context_.constant(context_.int_symbol(static_cast<int>(i)), context_.bool_sort()));
      is_unnamed ? solver.add(conjuncts[i]) : solver.add(conjuncts[i], names[i]);
    }
    Found found = check(solver, q);
    const std::vector<FloatRemainder> remainders = translator_.remainders(q.sent, q.goal);
    if (!remainders.empty()) found = checked(solver, q, std::move(found), remainders);
    if (found.answer != Answer::unsat) return found;
    core = is_unnamed ? q.sent : named(solver.unsat_core(), names, q.sent);
    return found;
  }

  void forget() {
    solver_.reset();
    open_.clear();
    defined_ = 0;
  }

  /// Returns the work of all queries so far, at the rate that limits those with floats.
  [[nodiscard]] std::uint64_t work() const { return steps() * kWorkOfEffort / kFloatStepsOfEffort; }
  [[nodiscard]] std::uint64_t steps() const { return z3_steps(solver_); }

  /// So many cut constants that later questions suffer from them.
  [[nodiscard]] bool crowded() const { return defined_ > kMostDefinitions; }

 private:
  static constexpr unsigned kNoTimeout = std::numeric_limits<unsigned>::max();
  static constexpr std::size_t kMostDefinitions = 4096;
  // What Z3 counts for one unit of effort: its way with floats counts smaller steps.
  static constexpr unsigned kStepsOfEffort = 400, kFloatStepsOfEffort = 700;

  /// A circuit that is too large is only rewritten, which decides it if the path fixes its inputs.
  z3::solver own_solver(const Question& q) {
    const CircuitSize size = circuit_size(terms_, q);
    if (!is_too_large(size, effort_))
      return Z3Solvers::for_logic(context_, size.has_floats ? "QF_FPBV" : "QF_BV");
    z3::params options(context_);
    options.set("flat", false);  // nested products would grow exponentially
    const auto step = [&](const char* name) { return z3::tactic(context_, name); };
    return Z3Solvers::from(
        z3::with(step("simplify") & step("propagate-values") & step("solve-eqs") & step("simplify"),
                 options));
  }

  /// Z3 has a faster way with floats, which is none of many scopes.
  Found solve_apart(const Question& q, const z3::expr_vector& conjuncts, const z3::expr& goal,
                    std::span<const Bound> bounds) {
    z3::solver solver = own_solver(q);
    for (const z3::expr& definition : translator_.definitions()) solver.add(definition);
    for (const z3::expr& conjunct : conjuncts) solver.add(conjunct);
    return solve_by(solver, q, goal, bounds);
  }

  Found solve_by(z3::solver& solver, const Question& q, const z3::expr& goal,
                 std::span<const Bound> bounds) {
    solver.add(goal);
    for (const Bound& b : bounds) solver.add(translator_.bound(b));
    Found found = check(solver, q);
    const std::vector<FloatRemainder> remainders = translator_.remainders(q.sent, q.goal);
    return remainders.empty() ? found : checked(solver, q, std::move(found), remainders);
  }

  static std::vector<Formula> named(const z3::expr_vector& core, const z3::expr_vector& names,
                                    const std::vector<Formula>& formulas) {
    std::vector<Formula> found;
    for (unsigned i = 0; i < names.size(); ++i)
      for (unsigned j = 0; j < core.size(); ++j)
        if (z3::eq(names[i], core[j])) found.push_back(formulas[i]);
    return found;
  }

  void leave(std::size_t depth) {
    if (open_.size() > depth) solver_.pop(static_cast<unsigned>(open_.size() - depth));
    open_.resize(std::min(open_.size(), depth));
  }

  void enter(const std::vector<Formula>& conjuncts, const z3::expr_vector& expressions) {
    std::size_t shared = 0;
    while (shared < open_.size() && shared < conjuncts.size() && open_[shared] == conjuncts[shared])
      ++shared;
    leave(shared);
    for (std::size_t i = shared; i < conjuncts.size(); ++i) {
      solver_.push();
      solver_.add(expressions[static_cast<unsigned>(i)]);
      open_.push_back(conjuncts[i]);
    }
  }

  void assert_definitions() {
    const auto& definitions = translator_.definitions();
    if (defined_ == definitions.size()) return;
    leave(0);
    for (; defined_ < definitions.size(); ++defined_) solver_.add(definitions[defined_]);
  }

  /// Of remainders of floats the solver knows some facts only: a model of those may be none. Then one
  /// is looked for where they are the whole truth.
  Found checked(z3::solver& solver, const Question& q, Found found,
                const std::vector<FloatRemainder>& remainders) {
    if (found.answer != Answer::sat || is_model(q, found)) return found;
    for (const FloatRemainder& r : remainders) solver.add(r.is_near());
    Found near = check(solver, q);
    if (near.answer == Answer::sat && is_model(q, near)) return near;
    return {Answer::unknown, {}, "a remainder of floats"};
  }

  [[nodiscard]] bool is_model(const Question& q, const Found& found) const {
    guard::Evaluator evaluator(terms_);
    const guard::ModelPtr model = extended(q, found.values);
    const auto holds = [&](Formula f) { return evaluator.holds(f, model); };
    return holds(q.goal) && std::ranges::all_of(q.sent, holds);
  }

  /// A number of steps of 0: any.
  void set_limits(z3::solver& solver, unsigned ms, unsigned steps) {
    z3::params options(context_);
    options.set("timeout", ms);
    options.set("rlimit", steps);
    solver.set(options);
  }

  Found check(z3::solver& solver, const Question& q) {
    const unsigned ms = left_ms();
    const bool apart = &solver != &solver_;
    const unsigned steps =
        effort_ *
        (apart && circuit_size(terms_, q).has_floats ? kFloatStepsOfEffort : kStepsOfEffort);
    if (apart || std::exchange(limits_set_, {ms, steps}) != std::pair(ms, steps))
      set_limits(solver, ms, steps);
    if (watch_) watch_->begin();
    const z3::check_result result = solver.check();
    if (watch_) watch_->end();
    if (result == z3::unsat) return {Answer::unsat, {}, {}};
    if (result == z3::unknown) return {Answer::unknown, {}, reason(solver)};
    Found found{Answer::sat, {}, {}};
    const z3::model model = solver.get_model();
    for (const Unknown u : q.unknowns) found.values.push_back(translator_.value(model, u));
    return found;
  }

  void watch() {
    try {
      watch_.emplace([this] { return is_over(); }, [this] { context_.interrupt(); });
    } catch (const std::system_error&) {  // there are no more threads: Z3's own time limit remains
    }
  }

  /// Returns the time that Z3 is given, which is at least 1.
  [[nodiscard]] unsigned left_ms() const {
    if (!limits_.budget.deadline) return kNoTimeout;
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(limits_.budget.end() -
                                                                            Budget::Clock::now());
    return static_cast<unsigned>(std::clamp<std::int64_t>(left.count(), 1, INT32_MAX));
  }

  /// Of what Z3 does not look at itself.
  [[nodiscard]] bool is_over() const {
    return limits_.budget.is_cancelled() || limits_.budget.lacks_memory() ||
           address_space_left() < kRoomForQuery;
  }

  /// Z3 says why it stopped as it likes, and may stop a moment before the time is up.
  [[nodiscard]] std::string reason(const z3::solver& solver) const {
    const std::string said = solver.reason_unknown();
    const bool stopped = said.ends_with("canceled") || said == "no reason given" ||
                         said == "timeout" || said.starts_with("interrupted") ||
                         said.starts_with("max. resource");
    if (!stopped && !limits_.budget.is_over()) return said;
    const bool late = left_ms() <= kMoment;
    const bool other = limits_.budget.is_cancelled() || limits_.budget.lacks_memory();
    return late && !other ? "timeout" : reason_for_stop(limits_.budget);
  }

  const guard::Terms& terms_;
  Limits limits_;
  std::shared_ptr<Context> owned_;
  z3::context& context_ = **owned_;
  Translator translator_;
  z3::solver solver_;
  std::vector<Formula> open_;  // one scope each
  std::size_t defined_ = 0;
  unsigned effort_ = 0;
  std::pair<unsigned, unsigned> limits_set_{kNoTimeout, 0};  // of the solver with scopes
  std::optional<Watch> watch_;  // last: its thread ends before the context does
};

Z3Core::Z3Core(const guard::Terms& terms, const Limits& limits, std::uint64_t* counted_work,
               SharedContext* shared)
    : terms_(&terms),
      limits_(limits),
      counted_work_(counted_work),
      shared_(shared),
      long_queries_(counted_work) {}
Z3Core::~Z3Core() = default;

void Z3Core::restart() { session_.reset(); }

void Z3Core::forget() {
  if (session_) session_->forget();
}

std::unique_ptr<Z3Core::Session> Z3Core::new_session(SharedContext* shared) const {
  demand(kRoomForContext);
  return std::make_unique<Session>(*terms_, limits_, shared);
}

unsigned Z3Core::effort(const Question& q) const {
  if (q.turn != 0) return q.turn;
  return q.in_doubt ? part_of(limits_.effort, kPartInDoubt) : limits_.effort;
}

Found Z3Core::asked_afresh(const Question& q, const std::function<Found(Session&)>& ask) {
  constexpr std::uint64_t kWorkOfAdder = 5;
  const CircuitSize size = circuit_size(*terms_, q);
  const bool is_built = !is_too_large(size, effort(q));
  const std::unique_ptr<Session> session = new_session();
  Found found = ask(*session);
  if (counted_work_ != nullptr && found.answer != Answer::unknown)
    *counted_work_ += session->work() + (is_built ? kWorkOfAdder * size.adders : 0);
  if (!is_built && found.answer == Answer::unknown) found.reason = reason_for_stop(limits_.budget);
  return found;
}

/// The caller counts a query without an answer by its effort.
Found Z3Core::asked_in_session(const std::function<Found(Session&)>& ask) {
  if (counted_work_ == nullptr) return ask(*session_);
  const std::uint64_t before = session_->steps();
  Found found = ask(*session_);
  if (found.answer != Answer::unknown) long_queries_.charge(session_->steps() - before);
  return found;
}

/// Of the session that was kept, where it can tell with a part of the effort.
Found Z3Core::asked(const Question& q, std::span<const Bound> bounds) {
  if (needs_own_solver(*terms_, q))
    return asked_afresh(q, [&](Session& own) { return own.solve(q, bounds, effort(q)); });
  if (session_ && session_->crowded()) restart();
  if (session_) {
    demand(kRoomForQuery);
    Found found = asked_in_session(
        [&](Session& kept) { return kept.solve(q, bounds, part_of(effort(q), kPartOfEffort)); });
    if (found.reason != kTooMuchWork) return found;
  }
  session_ = new_session();
  return asked_in_session([&](Session& kept) { return kept.solve(q, bounds, effort(q)); });
}

Found Z3Core::asked_apart(const Question& q, std::vector<Formula>& core) {
  if (needs_own_solver(*terms_, q))
    return asked_afresh(q, [&](Session& own) { return own.solve_apart(q, effort(q), core); });
  if (!session_ || session_->crowded()) session_ = new_session(shared_);
  return asked_in_session([&](Session& kept) { return kept.solve_apart(q, effort(q), core); });
}

Found Z3Core::guarded(const std::function<Found()>& ask) {
  try {
    return ask();
  } catch (const z3::exception& e) {
    Found failed{Answer::unknown, {}, e.msg()};
    restart();
    return failed;
  } catch (const std::system_error&) {  // of a clock of Z3
    restart();
    return {Answer::unknown, {}, "there are no more threads"};
  } catch (...) {  // std::bad_alloc: what Z3 was about is half done
    restart();
    throw;
  }
}

Found Z3Core::solve(const Question& q, std::span<const Bound> bounds) {
  return guarded([&] { return asked(q, bounds); });
}

Found Z3Core::solve_apart(const Question& q, std::vector<Formula>& core) {
  return guarded([&] { return asked_apart(q, core); });
}

}  // namespace heapsum::solver
