// SPDX-License-Identifier: Apache-2.0
// Turns a program into obligations and candidates, without a solver.
//
// An expression takes a state to the state after it, and returns its value, which means nothing if that state is dead. A state
// that jumps or throws becomes a *flight*, and waits there for the expression that it goes to.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include <heapsum/lower/origin.hpp>
#include <heapsum/prover/any_size.hpp>
#include <heapsum/syntax/block_order.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/liveness.hpp>

#include "contracts/quantifiers.hpp"
#include "formulas/numbers.hpp"
#include "java/initialisers.hpp"
#include "java/library.hpp"
#include "loops/exits.hpp"
#include "loops/frame.hpp"
#include "loops/summary.hpp"
#include "positions/loop_prover.hpp"

namespace heapsum::prover {

/// Obligation::what of a `throw` whose exception may have several classes.
inline constexpr const char* kOfSeveralClasses = "Throwable";

struct Evaluation {
  struct Reached {
    Obligation obligation;
    Term when;
    syntax::ExprId at;  // the innermost expression
    std::vector<Term>
        measures{};  // of the depth of a recursion: the guesses of which each excludes it
    Term dereferenced = kNoTerm;  // by a null dereference
    Logs heap{};  // that a run-time error or an exception leaves, in a proof by positions
  };
  struct Loop {
    syntax::ExprId head;
    std::vector<Candidate> guesses;
    std::uint32_t rounds;
    bool is_specified;
  };
  struct Recursion {
    syntax::MethodId method;
    std::vector<Candidate> guesses, measures;
  };
  /// The claim is a fact if `broken` is impossible.
  struct Lemma {
    Term claim, broken;
  };

  std::vector<Reached> obligations{};
  std::vector<Candidate> candidates{};
  std::vector<Loop> loops{};  // once for each evaluation that counts
  std::vector<Recursion> recursions{};
  std::vector<Lemma> lemmas{};
  Term returns = kFalse;
  Logs heap{};  // after the entry has returned
  Value value{};
};

/// The state of an evaluation that gives each loop a closed form, and asks the solver on its way.
struct ByPositions {
  ByPositions(const SizeTask& given, Memory& m, const Numbers& numbers, Meter& meter)
      : task(given), shared(m, numbers, meter) {}

  const SizeTask& task;
  Positions shared;
  LoopProver loops{shared};
  std::map<syntax::ExprId, std::vector<std::string>> sentences{};  // by the head of the loop
  std::map<syntax::ExprId, std::string> obstacles{};
  std::vector<std::pair<syntax::ExprId, Term>>
      tests{};                    // of asserted invariants, with their path conditions
  std::vector<Value> operands{};  // of the entry, by slot
  State admitted{};               // after the last assumed invariant
  std::size_t admitted_writes = 0, admitted_walks = 0;  // their numbers there
  std::map<syntax::MethodId, Symbol> signs{};
  std::optional<std::pair<ColumnId, ColumnId>> sets{};  // their members and their sizes
  std::map<syntax::MethodId, std::set<syntax::ExprId>> tail_calls{};
  std::optional<syntax::Implied> implied{};  // the kind of the implied invariant that runs
  std::optional<State> endless{};            // the runs of its loop that go round a cycle
  bool is_assuming = false, is_in_loop = false, has_printers = false;
};

class Evaluator {
 public:
  /// `java` is null for a program without abstract models.
  Evaluator(const syntax::Program& program, const lower::JavaNames* java, Meter& meter,
            EarlyInitialisers& early, Rules rules);

  /// Call it before `run`. The task must outlive the evaluator.
  ByPositions& use_positions(const SizeTask& task);
  void run(ExitRule rule);
  /// Evaluates a call of the program on other operands, after `run`. The first is the receiver. Its obligations join the result.
  Value invoke(State& s, syntax::ExprId at, const syntax::Invoke& e, std::vector<Value> values);
  [[nodiscard]] const Evaluation& result() const { return result_; }
  Terms& terms() { return t_; }
  [[nodiscard]] const Numbers& numbers() const { return numbers_; }
  [[nodiscard]] bool has_abstract_models() const { return static_cast<bool>(library_); }
  /// Returns more facts about the quantifiers that the model passes.
  std::vector<Term> instances(const Houdini::Model& model) { return quantifiers_.instances(model); }
  [[nodiscard]] bool has_quantifiers() const { return !quantifiers_.empty(); }
  /// If so, the result is void.
  [[nodiscard]] bool ran_initialiser_too_early() const { return watch_.is_contradicted(); }

 private:
  using ExprId = syntax::ExprId;
  using OutcomeKind = semantics::OutcomeKind;
  /// Takes a state from the head of a loop to the head. The states that leave the loop become flights.
  using Body = std::function<void(State&)>;

  struct Target {
    enum class Is : std::uint8_t { label, end, handler, call };  // call: of the innermost recursion
    Is is = Is::handler;
    ExprId of{};  // a loop or blocks
    std::uint32_t label = 0;
    bool operator==(const Target&) const = default;
  };
  struct Flight {
    Target to;
    State state;
    Value value{};
    Evaluation::Reached failure{};  // if no handler takes it
  };
  struct Activation {
    syntax::MethodId method;
    ExprId call;
    Term receiver = kNoTerm;
  };
  struct Recursion {
    syntax::MethodId method;
    Summary summary;
    Exits exits;
    std::size_t depth;         // of the stack at the outermost call
    int tries;                 // around that call
    std::size_t cycle = 1;     // the most activations from one call to a nested one
    bool has_handler = false;  // around a nested call
  };
  struct Mark {
    std::size_t flights, obligations, candidates, loops, recursions;
    Effects::Mark effects;
    Quantifiers::Mark quantifiers;
  };
  enum class Until : std::uint8_t { head, cut };
  /// The cut of an iteration that is being evaluated.
  struct Cut {
    std::size_t depth;  // of the stack
    Until until;
    Term passed = kFalse;
  };
  /// An arbitrary iteration has been evaluated since the mark.
  struct Step {
    ExprId head;
    State base, back;
    Mark since;
  };

  // evaluator.cpp
  Value run_entry(State& s);
  void run_early(State& s, const EarlyInitialisers::Start& start);
  [[nodiscard]] Mark mark() const;
  void undo(const Mark& m);
  void add_candidates(const std::vector<Candidate>& all);
  const std::vector<syntax::Type>& variable_types();

  // expressions.cpp
  Value eval(State& s, ExprId at);
  Value branch(State& s, Term condition, const std::function<Value(State&)>& yes,
               const std::function<Value(State&)>& no);
  static Value of(State& s, ExprId at, const syntax::Variable& e);
  Value of(State& s, ExprId at, const syntax::Assign& e);
  Value of(State& s, ExprId at, const syntax::Let& e);
  Value of(State& s, ExprId at, const syntax::Begin& e);
  Value of(State& s, ExprId at, const syntax::If& e);
  Value of(State& s, ExprId at, const syntax::And& e);
  Value of(State& s, ExprId at, const syntax::Or& e);
  Value of(State& s, ExprId at, const syntax::Not& e);
  Value of(State& s, ExprId at, const syntax::Equal& e);
  Value of(State& s, ExprId at, const syntax::Compare& e);
  Value of(State& s, ExprId at, const syntax::Arithmetic& e);
  Value of(State& s, ExprId at, const syntax::Unary& e);
  Value of(State& s, ExprId at, const syntax::Convert& e);
  Value of(State& s, ExprId at, const syntax::Assert& e);
  Value of(State& s, ExprId at, const syntax::Assume& e);

  // accesses.cpp
  Value of(State& s, ExprId at, const syntax::Text& e);
  Value of(State& s, ExprId at, const syntax::InstanceOf& e);
  Value of(State& s, ExprId at, const syntax::Cast& e);
  Value of(State& s, ExprId at, const syntax::NewArray& e);
  Value of(State& s, ExprId at, const syntax::ReadField& e);
  Value of(State& s, ExprId at, const syntax::WriteField& e);
  Value of(State& s, ExprId at, const syntax::ReadElement& e);
  Value of(State& s, ExprId at, const syntax::WriteElement& e);
  bool may_access(State& s, FieldId field, Value object, ExprId at);
  bool has_element(State& s, Value array, Term index, ExprId at);
  Term does_not_fit(Value array, Value element);

  // failures.cpp. The functions that return a bool say whether the state goes on.
  Value of(State& s, ExprId at, const syntax::Throw& e);
  Value of(State& s, ExprId at, const syntax::Try& e);
  Value with_handlers(State& s, const syntax::Try& e);
  // The invariants of --keeps (invariants.cpp).
  Term assumed_invariant(State& s, ExprId condition);
  Term asserted_invariant(State& s, ExprId assertion, ExprId condition);
  void break_invariant(Term when, std::string what = name_of_error(OutcomeKind::invariant));
  Value keeping_attempt(State& s, const syntax::Try& e);
  [[nodiscard]] Evaluation::Reached reached(OutcomeKind kind, std::string what, ExprId at) const;
  [[nodiscard]] bool is_in_source(ExprId at) const;
  [[nodiscard]] Obligation as_reported(Obligation o) const;
  bool refuse(State& s, const Refusal& refusal, ExprId at);
  bool unless(State& s, Term fails, OutcomeKind kind, ExprId at, Term dereferenced = kNoTerm);
  bool is_object(State& s, Value v, ExprId at);
  void raise(State s, Value thrown, Evaluation::Reached failure);
  void pass_on(Flight flight);

  // calls.cpp
  Value of(State& s, ExprId at, const syntax::Invoke& e);
  std::optional<Value> constant(State& s, ExprId at, const syntax::Invoke& e);
  Value dispatch(State& s, ExprId at, const syntax::Invoke& e, std::vector<Value> values);
  Value call(State& s, ExprId at, syntax::MethodId method, std::vector<Value> values);
  Value activate(State& s, ExprId at, syntax::MethodId method, std::vector<Value> values);
  [[nodiscard]] bool is_recursion(syntax::MethodId method, const std::vector<Value>& values) const;
  [[nodiscard]] std::string shown(syntax::MethodId method) const;
  Value initialise(State& s, ExprId at, const syntax::If& e);

  // recursions.cpp. A call that returns nothing has to be refused.
  [[nodiscard]] bool may_summarise(syntax::MethodId method) const;
  State fork_at_call(State& s, const std::vector<Value>& values);
  std::optional<Value> nested_call(State& s, syntax::MethodId method,
                                   const std::vector<Value>& values);
  std::optional<Value> outermost_call(State& s, ExprId at, syntax::MethodId method,
                                      const std::vector<Value>& values);
  bool any_activation(const State& entry, ExprId at, Frame& frame);
  std::vector<Candidate> require_measure(const Iteration& descent, ExprId at);

  // exits.cpp
  void take_exits(State& s, const std::vector<Value>& values);
  void renew_exits();
  bool check_exits(const State& start, const Mark& before, ExprId at);

  // jumps.cpp
  Value of(State& s, ExprId at, const syntax::While& e);
  Value of(State& s, ExprId at, const syntax::Blocks& e);
  Value fly(State& s, Target to, Value value = {});
  std::vector<Flight> take_flights(std::size_t from, const std::optional<Target>& to);
  Value land(State& s, std::size_t from, Target to);
  void run_blocks(ExprId at, std::optional<std::uint32_t> head, std::size_t from);
  void loop(State entry, ExprId head, const Body& body);
  std::optional<Frame> unroll(State& entry, ExprId head, const Body& body);
  void drop_dead_variables(State& s, ExprId head);

  // loops/steps.cpp
  void pass_cut(State& s);
  Term iterate(State& s, const Body& body, Until until);
  void step_between_cuts(Step step, const Body& body, Term passed);
  void step_after_iterations(Step step, const Body& body);

  // closed_loops.cpp
  void closed_loop(State entry, ExprId head, const Body& body);
  std::optional<Value> in_invariant(State& s, ExprId at, syntax::MethodId method,
                                    const std::vector<Value>& values);
  Value tail_loop(State& s, ExprId first_call);
  [[nodiscard]] std::string name_of_field(ColumnId column) const;
  void note_assumed(const State& s, ExprId assumption);
  void note_test(const State& s, ExprId at);
  std::optional<Value> by_role(State& s, ExprId at, syntax::MethodId method,
                               const std::vector<Value>& values);
  std::optional<Value> on_set(State& s, syntax::MethodId method, const std::vector<Value>& values);

  // contracts/clauses.cpp
  std::optional<Value> by_rule(State& s, ExprId at, syntax::MethodId method,
                               const std::vector<Value>& v);
  Value body_at(State& s, const Quantifier& q, Term index);
  std::optional<Value> quantified(State& s, Quantifier q);
  Term returns_at(const Quantifier& q, Term index, Term value);
  std::optional<Value> snapshot(State& s, ExprId at, syntax::ClassId of, Value array);
  Term exempts(const State& s, const syntax::Exempt& x, const Cell& cell);
  Term writes_only_exempt(const State& s, const syntax::Unchanged& e, ColumnId column);
  Value of(State& s, ExprId at, const syntax::Unchanged& e);

  const syntax::Program& program_;
  const Rules rules_;
  ExitRule exit_rule_ = ExitRule::refuse;
  Meter& meter_;
  EarlyInitialisers& early_;
  Memory m_;
  Terms& t_ = m_.t;
  Numbers numbers_{t_};
  std::optional<Library> library_;
  InitialiserWatch watch_{m_};
  Quantifiers quantifiers_{m_, std::bind_front(&Evaluator::returns_at, this)};
  std::optional<ByPositions> positions_;
  Evaluation result_;

  Value statics_;
  std::vector<Activation> stack_;
  std::deque<Recursion> recursions_;  // around the expression
  std::vector<Flight> flights_;
  std::optional<ExprId> asserted_;  // the assertion of --keeps whose invariant runs
  std::vector<Cut> cuts_;
  std::size_t quantifier_depth_ = 0;  // of the stack at the innermost quantifier
  int tries_ = 0;                     // around the expression
  Time nest_ = 0;                     // of the outermost loop or recursion around it
  /// Each Java exception notes where it was first thrown, by an index of `origins_` plus one.
  std::optional<ColumnId> origin_;
  std::vector<Evaluation::Reached> origins_;

  std::map<ExprId, syntax::BlockOrder> orders_;
  std::map<syntax::MethodId, syntax::Liveness> liveness_;
  std::map<syntax::MethodId, std::vector<syntax::Type>> types_;
  std::map<syntax::MethodId, std::optional<lower::ConstantOrigin>> constants_;
};

}  // namespace heapsum::prover
