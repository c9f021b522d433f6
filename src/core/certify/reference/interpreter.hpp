// SPDX-License-Identifier: Apache-2.0
// The reference interpreter: Javalite a second time, along the decisions of one path. It never forks and asks no solver. It returns
// the condition of each decision, the bounds on the input, the result and the writes, as terms over the input.
#pragma once

#include "reference/input_bounds.hpp"

namespace heapsum::certify {

using semantics::Event;
using semantics::OutcomeKind;

/// A condition that the inputs of a path meet.
struct Premise {
  /// fork, forced: a decision, and whether the engine says that it has another side. The others are those of an Admission.
  enum class Role : std::uint8_t { fork, forced, assumed, heaps, arrays };
  Role role;
  Term holds;
  std::optional<ExprId> where;
};

struct Replay {
  WriteLog heap;
  std::vector<Premise> premises{};
  bool ends_as_claimed = false;
  std::optional<ExprId> last{};  // the expression at which it ended
  std::optional<Term> result{};
};

class Interpreter {
 public:
  Interpreter(Vocabulary& words, InputBounds& inputs, std::span<const Event> decisions,
              const semantics::Outcome& claimed)
      : words_(words), inputs_(inputs), decisions_(decisions), claimed_(claimed) {}

  /// Calls `on_step` before each step, which may throw to stop a long run. The export's test of each fork is used only at allocations.
  Replay run(std::span<const Term> stated_forks, const std::function<void()>& on_step) &&;

 private:
  /// The path has no decision, or another one, where the program makes one.
  struct Astray {};
  /// A jump or an exception on its way.
  struct Abrupt {
    std::optional<ExprId> jump{};
    OutcomeKind error = OutcomeKind::exception;
    Term object = kNull;  // a run-time error may have none yet
  };
  /// An expression under evaluation.
  struct Frame {
    enum class Stage : std::uint8_t { start, body, handler, finally };
    ExprId at;
    Stage stage = Stage::start;
    std::vector<Term> values{};               // of its subexpressions so far
    std::vector<std::uint32_t> iterations{};  // of a loop, or by block
    std::optional<Abrupt> pending{};          // behind a `finally`
  };
  struct Local {
    Term value = kNull;
    ClassId type{};
  };
  struct Activation {
    syntax::MethodId method;
    std::vector<Local> locals;
  };

  // In interpreter.cpp.
  Frame& top() { return frames_.back(); }
  Term value(std::size_t i) { return top().values[i]; }
  Local& local(syntax::LocalSlot slot) { return calls_.back().locals[slot.index()]; }
  /// True if these subexpressions have their values. Otherwise it begins the next one.
  bool has(std::initializer_list<ExprId> operands);
  void begin(ExprId e) { frames_.push_back({e}); }
  void yield(Term v);
  void end(OutcomeKind kind, semantics::Bound bound = {});
  const Event& next_decision(Event::Kind kind);
  void take(const Event& decision, Term holds);
  bool decide(Event::Kind kind, Term condition);
  void admit(const Sighting& reference);
  void step(const syntax::Variable& e);
  void step(const syntax::Null& e);
  void step(const syntax::Boolean& e);
  void step(const syntax::Integer& e);
  void step(const syntax::Decimal& e);
  void step(const syntax::Text& e);
  void step(const syntax::Assign& e);
  void step(const syntax::Let& e);
  void step(const syntax::Equal& e);
  void step(const syntax::Arithmetic& e);
  void step(const syntax::Compare& e);
  void step(const syntax::Unary& e);
  void step(const syntax::Convert& e);
  void step(const syntax::Not& e);
  void step(const syntax::Unsupported& e);
  static void step(const syntax::Old& e);
  static void step(const syntax::CallByContract& e);

  // In control.cpp.
  void short_circuit(ExprId left, ExprId right, Term decisive);
  void check(ExprId condition, OutcomeKind failure);
  bool may_iterate(std::uint32_t done, ExprId at);
  syntax::MethodId dispatched(Term receiver, syntax::MethodId declared);
  void activate(syntax::MethodId m, std::span<const Term> arguments);
  void deactivate();
  void leave(Abrupt how);
  bool takes_jump(ExprId jump);
  bool intercepts(const syntax::Try& e, const Abrupt& how);
  void step(const syntax::Begin& e);
  void step(const syntax::If& e);
  void step(const syntax::And& e) { short_circuit(e.left, e.right, kFalse); }
  void step(const syntax::Or& e) { short_circuit(e.left, e.right, kTrue); }
  void step(const syntax::Assert& e) { check(e.condition, semantics::failure_of(e.duty)); }
  void step(const syntax::Assume& e) { check(e.condition, OutcomeKind::excluded); }
  void step(const syntax::While& e);
  void step(const syntax::Blocks& e);
  void step(const syntax::BreakLoop&) { leave({top().at}); }
  void step(const syntax::ContinueLoop&) { leave({top().at}); }
  void step(const syntax::Goto&) { leave({top().at}); }
  void step(const syntax::Invoke& e);
  void step(const syntax::Throw& e);
  void step(const syntax::Try& e);

  // In objects.cpp. The checks return false after they have raised their error.
  Term allocate(ClassId of);
  void raise(OutcomeKind error,
             std::initializer_list<std::pair<syntax::ErrorNumber, Term>> numbers = {});
  bool check_not_null(Term reference);
  bool check_index(const Cell& element);
  bool check_store(const Cell& element, Term v);
  bool has_room(ClassId array, Term length);
  Term read(const Cell& cell);
  void write(const Cell& cell, Term v);
  Term is_exempt(const Cell& cell, const syntax::Exempt& part);
  void step(const syntax::New& e) { yield(allocate(e.of)); }
  void step(const syntax::NewArray& e);
  void step(const syntax::ReadField& e);
  void step(const syntax::WriteField& e);
  void step(const syntax::ReadElement& e);
  void step(const syntax::WriteElement& e);
  void step(const syntax::InstanceOf& e);
  void step(const syntax::Cast& e);
  void step(const syntax::Fresh& e);
  void step(const syntax::Unchanged& e);

  Vocabulary& words_;
  InputBounds& inputs_;
  std::span<const Event> decisions_;  // those that are left
  const semantics::Outcome& claimed_;
  TermTable& terms_ = words_.terms;
  const syntax::Program& program_ = words_.program;
  Replay replay_{WriteLog(words_)};
  std::vector<Frame> frames_;
  std::vector<Activation> calls_;
  std::vector<std::uint32_t> active_ = std::vector<std::uint32_t>(program_.methods.size());
  std::span<const Term> stated_forks_;
  std::size_t allocated_ = 0, forks_ = 0;
};

}  // namespace heapsum::certify
