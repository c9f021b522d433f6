// SPDX-License-Identifier: Apache-2.0
#include "invariant/evaluator.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/semantics/numbers.hpp>
#include <heapsum/syntax/children.hpp>

#include "invariant/operators.hpp"
#include "invariant/recursions.hpp"
#include "invariant/state.hpp"

namespace heapsum::unfold {
namespace {

using semantics::OutcomeKind;
using syntax::ExprId;
using syntax::MethodId;

class Evaluator {
 public:
  Evaluator(Logic& logic, const Hooks& hooks)
      : logic_(logic), program_(logic.program), plan_(logic.plan), hooks_(hooks) {}

  Exprs level(RecursionId id, const Exprs& arguments) {
    if (hooks_.has_roots) root_ = arguments[plan_.recursions[id].root];
    const Exprs results = inlined(id, arguments);
    at_ = start_of(program_, plan_.recursions[id]);
    pass_ = plan_.recursions[id].method;
    refuse_strings(results);
    return results;
  }

  Expr invoked(MethodId m, const Exprs& arguments) {
    if (hooks_.effects != nullptr)
      if (const auto result = hooks_.effects->instead_of(m, arguments, state_.guard))
        return *result;
    const auto recursion =
        recursion_of([&](const Recursion& r) { return r.method == m && !r.loop; });
    return recursion ? called(*recursion, arguments)[0] : body_of(m, arguments);
  }

  void assume(ExprId assumption, const Exprs& roots) {
    state_.locals.assign(roots.begin(), roots.end());
    value(assumption);
  }

 private:
  /// The states that have jumped to each label of the activation.
  using Jumps = std::map<Label, std::vector<Valued>>;

  /// Gives a callee its own variables. An error in it does not narrow the caller's guard, since the first error decides.
  class Activation {
   public:
    Activation(Evaluator& e, MethodId m)
        : e_(e),
          caller_(e.state_),
          jumps_(std::exchange(e.jumps_, {})),
          pass_(e.pass_),
          is_in_library_(std::exchange(e.is_in_library_, e.program_[m].is_library)) {
      if (!e.program_[m].is_library || !e.pass_) e.pass_ = m;
      e.state_.locals.assign(e.program_[m].locals, std::nullopt);
    }
    ~Activation() {
      e_.state_ = caller_;
      e_.jumps_.swap(jumps_);
      e_.pass_ = pass_;
      e_.is_in_library_ = is_in_library_;
    }
    Activation(const Activation&) = delete;
    Activation& operator=(const Activation&) = delete;

   private:
    Evaluator& e_;
    State caller_;
    Jumps jumps_;
    std::optional<MethodId> pass_;
    bool is_in_library_;
  };

  [[noreturn]] void refuse(std::string reason) const {
    throw Misfit{std::move(reason), at_, pass_};
  }
  [[nodiscard]] bool is_dead() const { return is(state_.guard, logic_.no); }
  [[nodiscard]] syntax::Type type_of(ExprId e) const { return program_[e].type; }

  [[nodiscard]] Expr known(const Expr& condition) const {
    return hooks_.effects != nullptr ? hooks_.effects->known(condition) : condition;
  }
  void narrow(State& state) const { state.guard = known(state.guard); }

  Expr value(ExprId e) {
    constexpr unsigned kMostDepth = 600, kMostSteps = 200'000;
    if (is_dead()) return logic_.default_of(type_of(e));
    if (plan_.roles.initializations.contains(e)) return logic_.yes;
    const ExprId outer = std::exchange(at_, e);
    if (++depth_ > kMostDepth || ++steps_ > kMostSteps) refuse("is too large to be merged");
    if (type_of(e).is_floating()) refuse("computes with floating-point numbers");
    const Expr result =
        std::visit([this](const auto& node) { return Expr(of(node)); }, program_[e].node);
    --depth_;
    at_ = outer;
    narrow(state_);
    return is_dead() ? logic_.default_of(type_of(e)) : result;
  }

  /// Of an expression whose value is used as more than an argument of a printer.
  Expr used(ExprId e) {
    const Expr result = value(e);
    refuse_strings({result});
    return result;
  }

  void refuse_strings(const Exprs& values) const {
    for (const Expr& v : values)
      if (logic_.is_reference(v))
        for (const Leaf& leaf : logic_.leaves(v))
          if (is(leaf.value, logic_.printed)) refuse("uses a string");
  }

  Expr is_null(const Expr& r) {
    if (kind_of(r) == Z3_OP_ITE)
      return logic_.choose(r.arg(0), is_null(r.arg(1)), is_null(r.arg(2)));
    if (is(r, logic_.null)) return logic_.yes;
    const bool is_object = is(r, logic_.self) || is(r, logic_.printed) ||
                           (root_ && is(r, *root_)) || (hooks_.is_object && hooks_.is_object(r));
    return is_object ? logic_.no : state_.simplified(logic_, logic_.same(r, logic_.null));
  }

  void fail_if(const Expr& condition, OutcomeKind kind) {
    const Expr guard = logic_.both(state_.guard, known(state_.simplified(logic_, condition)));
    if (is(guard, logic_.no)) return;
    hooks_.fail({kind, at_}, guard);
    if (is(guard, state_.guard)) state_.guard = logic_.no;
  }

  /// Runs each side under its condition, and merges them.
  template <typename Then, typename Else>
  Exprs branch(const Expr& test, const Then& then, const Else& otherwise) {
    const Expr condition = known(state_.simplified(logic_, test));
    if (is(condition, logic_.yes)) return then();
    if (is(condition, logic_.no)) return otherwise();
    const State before = state_;
    state_.assume(logic_, condition);
    Exprs values = then();
    Valued first{std::exchange(state_, before), std::move(values)};
    state_.assume(logic_, logic_.negated(condition));
    narrow(state_);
    values = otherwise();
    narrow(first.state);
    Valued both = merged(logic_, condition, std::move(first), {state_, std::move(values)});
    state_ = both.state;
    return both.values;
  }

  // Values and operators.

  Expr of(const syntax::Variable& e) {
    return state_.locals[e.slot.index()].value_or(logic_.default_of(type_of(at_)));
  }
  Expr of(const syntax::Null&) const { return logic_.null; }
  Expr of(const syntax::Boolean& e) const { return logic_.truth(e.value); }
  Expr of(const syntax::Integer& e) const { return logic_.number(e.value); }
  Expr of(const syntax::Text&) const { return logic_.printed; }
  Expr of(const syntax::Not& e) { return logic_.negated(value(e.operand)); }
  Expr of(const syntax::Unary& e) { return computed(logic_, e, type_of(at_), value(e.operand)); }
  Expr of(const syntax::Convert& e) {
    return computed(logic_, e, type_of(e.operand), value(e.operand));
  }

  Expr of(const syntax::Compare& e) {
    const Expr a = value(e.left), b = value(e.right);
    return is_dead() ? logic_.no : compared(logic_, e, a, b);
  }

  Expr of(const syntax::Arithmetic& e) {
    const Expr a = value(e.left), b = value(e.right);
    if (!is_dead() && may_fail(e))
      fail_if(logic_.same(b, logic_.number(0)), OutcomeKind::division_by_zero);
    if (is_dead()) return logic_.no;
    const Expr result = computed(logic_, e, type_of(at_), {a, b});
    const Expr exact = unwrapped(result);
    if (!hooks_.may_wrap || (hooks_.effects != nullptr && is(exact, result))) return result;
    // With other operands, such as a known distance of a shift, the same operation may have an exact value.
    const Expr overflows =
        is(exact, result) ? logic_.yes : logic_.negated(logic_.is_input(exact, type_of(at_)));
    return hooks_.may_wrap(at_, logic_.both(state_.guard, overflows)) ? result : exact;
  }

  Expr of(const syntax::Equal& e) {
    const Expr a = used(e.left), b = used(e.right);
    if (is_dead()) return logic_.no;
    if (is(a, logic_.null) || is(b, logic_.null)) return is_null(is(a, logic_.null) ? b : a);
    if (e.on_references && (may_be_box(e.left) || may_be_box(e.right)))
      refuse("compares the identity of a boxed number");
    if (e.on_references && hooks_.compare) hooks_.compare(a, b);
    return e.on_references && hooks_.effects != nullptr ? hooks_.effects->same(a, b)
                                                        : logic_.same(a, b);
  }

  [[nodiscard]] bool may_be_box(ExprId e) const {
    return type_of(e).kind == syntax::Type::Kind::object &&
           std::ranges::any_of(plan_.roles.boxers, [&](const auto& boxer) {
             return syntax::is_subclass(program_, program_[boxer.first].owner, type_of(e).of);
           });
  }

  // Variables and control.

  Expr of(const syntax::Assign& e) {
    const Expr v = value(e.value);
    state_.locals[e.slot.index()] = v;
    return v;
  }

  Expr of(const syntax::Let& e) {
    const Expr v = value(e.value);
    state_.locals[e.slot.index()] = v;
    return value(e.body);
  }

  Expr of(const syntax::Begin& e) {
    Expr last = logic_.null;
    for (const ExprId step : e.body) last = value(step);
    return last;
  }

  template <typename Then, typename Else>
  Expr chosen(ExprId test, const Then& then, const Else& otherwise) {
    const Expr condition = value(test);
    if (is_dead()) return logic_.no;
    return branch(
        condition, [&] { return Exprs{then()}; }, [&] { return Exprs{otherwise()}; })[0];
  }

  [[nodiscard]] bool starts_initializer(const syntax::If& e) const {
    const auto* flag = std::get_if<syntax::ReadField>(&program_[e.condition].node);
    return flag != nullptr && flag->of_class && plan_.roles.initialized.contains(flag->slot) &&
           std::holds_alternative<syntax::Boolean>(program_[e.then_branch].node);
  }

  Expr of(const syntax::If& e) {
    if (starts_initializer(e)) refuse("starts a class initializer that may fail");
    return chosen(
        e.condition, [&] { return value(e.then_branch); }, [&] { return value(e.else_branch); });
  }
  Expr of(const syntax::And& e) {
    return chosen(
        e.left, [&] { return value(e.right); }, [&] { return logic_.no; });
  }
  Expr of(const syntax::Or& e) {
    return chosen(
        e.left, [&] { return logic_.yes; }, [&] { return value(e.right); });
  }

  Expr checked(ExprId condition, OutcomeKind otherwise) {
    const Expr holds = value(condition);
    if (!is_dead()) fail_if(logic_.negated(holds), otherwise);
    return logic_.yes;
  }
  Expr of(const syntax::Assert& e) { return checked(e.condition, semantics::failure_of(e.duty)); }
  Expr of(const syntax::Assume& e) { return checked(e.condition, OutcomeKind::excluded); }

  /// Nothing catches the exception, so the code that builds it matters only if it jumps away.
  Expr of(const syntax::Throw& e) {
    if (jumps_out_of(program_, e.value)) refuse("jumps out of the operand of a throw");
    fail_if(logic_.yes, OutcomeKind::exception);
    return logic_.null;
  }

  /// A plan exists only if the types exclude it.
  Expr of(const syntax::Unsupported&) {
    fail_if(logic_.yes, OutcomeKind::unsupported);
    return logic_.null;
  }

  // Jumps and loops.

  Expr jump(Label to) {
    if (!is_dead()) jumps_[to].push_back({state_});
    state_.guard = logic_.no;
    return logic_.null;
  }
  Expr of(const syntax::Goto& e) { return jump({e.blocks, e.target}); }
  Expr of(const syntax::ContinueLoop& e) { return jump({e.loop, 0}); }
  Expr of(const syntax::BreakLoop& e) { return jump({e.loop, 1}); }

  /// Goes on with the states that have jumped to the label. Returns false if there are none.
  bool land(Label at) {
    const auto arrived = jumps_.extract(at);
    if (!arrived || !keep_living(arrived.mapped())) return false;
    state_ = merged(logic_, arrived.mapped()).state;
    return true;
  }

  /// Drops the states that an effect has decided against. Returns whether one is left.
  bool keep_living(std::vector<Valued>& all) const {
    for (Valued& one : all) narrow(one.state);
    std::erase_if(all, [&](const Valued& one) { return is(one.state.guard, logic_.no); });
    return !all.empty();
  }

  Expr of(const syntax::While&) {
    const ExprId loop = at_;
    const std::optional<RecursionId> planned = loop_at({loop, 0});
    if (!planned) refuse("has a loop that no input reaches");
    run_loop(*planned);
    land({loop, 1});
    return logic_.no;
  }

  Expr of(const syntax::Blocks& e) {
    const ExprId owner = at_;
    jump({owner, 0});
    std::vector<Valued> ends = run_blocks(owner, e, nullptr);
    if (!keep_living(ends)) return logic_.null;
    const Valued end = merged(logic_, ends);
    state_ = end.state;
    return end.values[0];
  }

  /// Runs the blocks of one iteration of the loop, or all blocks. Returns the states that end with a value.
  std::vector<Valued> run_blocks(ExprId owner, const syntax::Blocks& e, const Loop* within) {
    std::vector<Valued> ends;
    const auto is_own = [&](std::uint32_t i) {
      return within == nullptr || within->blocks.contains(i);
    };
    const auto is_head = [&](Label l) { return within != nullptr && within->head == l; };
    for (std::uint32_t i = 0; i < e.blocks.size(); ++i) {
      if (!is_own(i) || !land({owner, i})) continue;
      if (const auto loop = loop_at({owner, i}); loop && !is_head({owner, i})) {
        run_loop(*loop);
        continue;
      }
      const Expr v = value(e.blocks[i].body);
      if (!is_dead()) ends.push_back({state_, {v}});
    }
    for (const auto& [label, states] : jumps_)
      if (label.owner == owner && is_own(label.index) && !is_head(label))
        refuse("has a loop with several entries");
    state_.guard = logic_.no;
    return ends;
  }

  /// Leaves the loop's states at its exits.
  void run_loop(RecursionId id) {
    const Recursion& recursion = plan_.recursions[id];
    const Loop& loop = *recursion.loop;
    const Exprs results = called(id, values_of(recursion.parameters));
    for (std::size_t i = 0; i < loop.outputs.size(); ++i)
      state_.locals[loop.outputs[i].slot.index()] = results[i + 1];
    const State after = state_;
    for (std::size_t i = 0; i < loop.exits.size(); ++i) {
      state_ = after;
      if (loop.exits.size() > 1)
        state_.assume(logic_, logic_.same(results[0], logic_.number(static_cast<std::int64_t>(i))));
      jump(loop.exits[i]);
    }
    state_.guard = logic_.no;
  }

  [[nodiscard]] Exprs values_of(const std::vector<Variable>& variables) const {
    Exprs all;
    for (const Variable& v : variables)
      all.push_back(state_.locals[v.slot.index()].value_or(logic_.default_of(v.type)));
    return all;
  }

  /// One iteration, and a call for the rest.
  Exprs iteration(RecursionId id) {
    const Recursion& recursion = plan_.recursions[id];
    const Loop& loop = *recursion.loop;
    const ExprId owner = loop.head.owner;
    if (const auto* e = std::get_if<syntax::While>(&program_[owner].node)) {
      chosen(
          e->condition, [&] { return value(e->body), jump(loop.head); },
          [&] {
            return jump({owner, 1});
          });
    } else {
      jump(loop.head);
      if (!run_blocks(owner, std::get<syntax::Blocks>(program_[owner].node), &loop).empty())
        refuse("returns from the middle of a block that may loop");
    }
    std::vector<Valued> ends;
    for (std::size_t i = 0; i < loop.exits.size(); ++i) {
      if (!land(loop.exits[i])) continue;
      Exprs results = values_of(loop.outputs);
      results.insert(results.begin(), logic_.number(static_cast<std::int64_t>(i)));
      ends.push_back({state_, std::move(results)});
    }
    if (land(loop.head)) {
      Exprs results = called(id, values_of(recursion.parameters));
      ends.push_back({state_, std::move(results)});
    }
    return keep_living(ends) ? merged(logic_, ends).values : defaults_of(recursion);
  }

  // Objects and calls.

  Expr of(const syntax::ReadField& e) {
    if (e.of_class && plan_.roles.initialized.contains(e.slot)) {
      if (plan_.roles.streams.contains(e.slot)) return logic_.printed;
      refuse(fmt::format("reads the static field {}, which an initializer sets", e.field));
    }
    const Expr holder = e.of_class ? logic_.statics : used(e.object);
    if (!e.of_class && !is_dead()) fail_if(is_null(holder), OutcomeKind::null_dereference);
    if (is_dead()) return logic_.null;
    const syntax::ClassId of = e.of_class ? *program_.statics : type_of(e.object).of;
    const syntax::Field& declared = syntax::field(program_, of, e.slot);
    if (syntax::has_length(program_, of)) refuse("reads an array or a string");
    // The plan is made for the input, on which the code behind a ghost field is dead.
    if (declared.is_ghost && !is_in_library_)
      refuse(fmt::format("reads the ghost field {}", e.field));
    if (declared.is_sole ||
        (type_of(at_).kind == syntax::Type::Kind::object && program_[type_of(at_).of].is_stream))
      refuse(fmt::format("reads the field {}, which holds no alias", e.field));
    return read_through(logic_, hooks_.read, logic_.field(of, e.slot), holder);
  }

  Expr is_instance(const Expr& object, syntax::Type declared, syntax::ClassId of) {
    if (declared.kind != syntax::Type::Kind::object ||
        syntax::is_subclass(program_, declared.of, of))
      return logic_.negated(is_null(object));
    return logic_.is_of(object, logic_.subclasses(of));
  }

  Expr of(const syntax::InstanceOf& e) {
    const Expr object = used(e.object);
    return is_dead() ? logic_.no : is_instance(object, type_of(e.object), e.of);
  }

  Expr of(const syntax::Cast& e) {
    const Expr object = used(e.object);
    const syntax::Type declared = type_of(e.object);
    if (!is_dead() && declared.kind == syntax::Type::Kind::object &&
        !syntax::is_subclass(program_, declared.of, e.of))
      fail_if(logic_.negated(logic_.either(is_null(object), is_instance(object, declared, e.of))),
              OutcomeKind::class_cast);
    return object;
  }

  Expr of(const syntax::New& e) const {
    if (hooks_.effects != nullptr)
      if (const auto object = hooks_.effects->allocated(e.of)) return *object;
    if (!plan_.roles.builders.contains(e.of))
      refuse(fmt::format("allocates an object of class {}", e.class_name));
    return logic_.printed;
  }

  Expr of(const syntax::Invoke& e) {
    const bool prints = plan_.roles.printers.contains(e.target);
    Exprs arguments{e.of_class ? logic_.null : prints ? value(e.object) : used(e.object)};
    for (const ExprId argument : e.arguments) arguments.push_back(value(argument));
    if (!e.of_class && !is_dead()) fail_if(is_null(arguments[0]), OutcomeKind::null_dereference);
    if (is_dead()) return logic_.null;
    if (prints) {
      if (!e.of_class && !is(arguments[0], logic_.printed))
        refuse("writes to a stream or a builder of its input");
      return type_of(at_).kind == syntax::Type::Kind::object ? logic_.printed
                                                             : logic_.default_of(type_of(at_));
    }
    if (const auto boxer = plan_.roles.boxers.find(e.target); boxer != plan_.roles.boxers.end())
      return logic_.box(logic_.field(program_[e.target].owner, boxer->second), arguments[1]);
    if (const auto sign = plan_.roles.signs.find(e.target); sign != plan_.roles.signs.end())
      return logic_.with_sign(invoked(e.target, arguments), sign->second);
    if (e.of_class || !program_[e.target].overridden) return invoked(e.target, arguments);
    std::map<MethodId, std::vector<syntax::ClassId>> targets;
    fail_if(logic_.negated(logic_.has_usual_class(arguments[0], type_of(e.object))),
            OutcomeKind::unsupported);
    if (is_dead()) return logic_.null;
    for (const syntax::ClassId of : logic_.subclasses(type_of(e.object).of))
      if (logic_.is_usual(of, type_of(e.object).of))
        targets[syntax::implementation(program_, of, e.target)].push_back(of);
    return targets.empty() ? logic_.default_of(type_of(at_))
                           : dispatched(targets, targets.begin(), arguments)[0];
  }

  using Targets = std::map<MethodId, std::vector<syntax::ClassId>>;
  Exprs dispatched(const Targets& all, Targets::const_iterator first, const Exprs& arguments) {
    const auto run = [&] { return Exprs{invoked(first->first, arguments)}; };
    if (std::next(first) == all.end()) return run();
    return branch(logic_.is_of(arguments[0], first->second), run,
                  [&] { return dispatched(all, std::next(first), arguments); });
  }

  Expr body_of(MethodId m, const Exprs& arguments) {
    const syntax::Method& method = program_[m];
    if (method.kind == syntax::Method::Kind::abstract)
      refuse(fmt::format("calls the abstract method {}", method.name));
    const Activation activation(*this, m);
    std::ranges::copy(arguments, state_.locals.begin());
    const Expr result = value(method.body);
    const bool fits =
        !is_dead() && z3::eq(result.get_sort(), logic_.sort_of(method.result.resolved));
    return fits ? result : logic_.default_of(method.result.resolved);
  }

  Exprs inlined(RecursionId id, const Exprs& arguments) {
    const Recursion& recursion = plan_.recursions[id];
    if (!recursion.loop) return {body_of(recursion.method, arguments)};
    constexpr unsigned kMostIterations = 64;
    if (++iterations_ > kMostIterations) refuse("has a loop that does not descend");
    const Activation activation(*this, recursion.method);
    for (std::size_t i = 0; i < arguments.size(); ++i)
      state_.locals[recursion.parameters[i].slot.index()] = arguments[i];
    Exprs results = iteration(id);
    --iterations_;
    return results;
  }

  /// Rule unfold/wait: the case of a null root is stated at once, and the rest is left to the hooks.
  Exprs called(RecursionId id, const Exprs& arguments) {
    const Recursion& recursion = plan_.recursions[id];
    if (is_dead()) return defaults_of(recursion);
    refuse_strings(arguments);
    if (!hooks_.has_roots) return hooks_.call(id, arguments, state_.guard);
    const Expr& root = arguments[recursion.root];
    const auto on = [&](const Expr& other) {
      Exprs changed = arguments;
      changed[recursion.root] = other;
      return changed;
    };
    if (kind_of(root) == Z3_OP_ITE)
      return branch(
          root.arg(0), [&] { return called(id, on(root.arg(1))); },
          [&] { return called(id, on(root.arg(2))); });
    if (is(root, logic_.null) || (root_ && is(root, *root_))) return inlined(id, arguments);
    const auto waiting = [&] { return hooks_.call(id, arguments, state_.guard); };
    if (recursion.root == 0 && !recursion.loop) return waiting();  // a receiver is not null
    return branch(
        is_null(root), [&] { return inlined(id, on(logic_.null)); }, waiting);
  }

  [[nodiscard]] Exprs defaults_of(const Recursion& recursion) const {
    Exprs all;
    for (const syntax::Type type : recursion.results) all.push_back(logic_.default_of(type));
    return all;
  }

  template <typename Test>
  [[nodiscard]] std::optional<RecursionId> recursion_of(const Test& test) const {
    const auto found = std::ranges::find_if(plan_.recursions, test);
    if (found == plan_.recursions.end()) return std::nullopt;
    return static_cast<RecursionId>(found - plan_.recursions.begin());
  }
  [[nodiscard]] std::optional<RecursionId> loop_at(Label head) const {
    return recursion_of([&](const Recursion& r) { return r.loop && r.loop->head == head; });
  }

  /// As on the machine, the variable is read after the value has been computed.
  Expr of(const syntax::WriteField& e) {
    if (hooks_.effects == nullptr) refuse(fmt::format("writes the field {}", e.field));
    const Expr v = used(e.value);
    if (is_dead()) return v;
    const Expr holder =
        e.of_class ? logic_.statics : state_.locals[e.object.index()].value_or(logic_.null);
    if (!e.of_class) fail_if(is_null(holder), OutcomeKind::null_dereference);
    if (!is_dead() && !is(holder, logic_.printed))
      hooks_.effects->write(e, holder, v, state_.guard);
    return v;
  }

  // What cannot be folded.

  Expr of(const syntax::WriteElement&) const { refuse("writes an array"); }
  Expr of(const syntax::ReadElement&) const { refuse("reads an array"); }
  Expr of(const syntax::NewArray&) const { refuse("allocates an array"); }
  Expr of(const syntax::Try&) const { refuse("has a try"); }
  Expr of(const syntax::Decimal&) const { refuse("computes with floating-point numbers"); }
  Expr of(const syntax::Old&) const { refuse("has a contract"); }
  Expr of(const syntax::Fresh&) const { refuse("has a contract"); }
  Expr of(const syntax::Unchanged&) const { refuse("has a contract"); }
  Expr of(const syntax::CallByContract&) const { refuse("calls a method by its contract"); }

  Logic& logic_;
  const syntax::Program& program_;
  const Plan& plan_;
  const Hooks& hooks_;
  State state_{logic_.yes};
  Jumps jumps_;
  std::optional<Expr> root_;
  ExprId at_{};
  std::optional<MethodId> pass_;  // the innermost method of the user
  bool is_in_library_ = false;
  unsigned depth_ = 0, steps_ = 0, iterations_ = 0;
};

}  // namespace

Exprs evaluated(Logic& logic, const Hooks& hooks, RecursionId recursion, const Exprs& arguments) {
  return Evaluator(logic, hooks).level(recursion, arguments);
}

Expr evaluated(Logic& logic, const Hooks& hooks, MethodId method, const Exprs& arguments) {
  return Evaluator(logic, hooks).invoked(method, arguments);
}

void assume_invariants(Logic& logic, const Hooks& hooks, const Exprs& roots) {
  for (const ExprId assumption : logic.program.assumptions)
    Evaluator(logic, hooks).assume(assumption, roots);
}

}  // namespace heapsum::unfold
