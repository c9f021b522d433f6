// SPDX-License-Identifier: Apache-2.0
#include "invariant/evaluator.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/semantics/numbers.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/implied.hpp>

#include "invariant/marks.hpp"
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
      : logic_(logic),
        program_(logic.program),
        plan_(logic.plan),
        roles_(plan_.roles),
        hooks_(hooks) {}

  Exprs level(RecursionId id, const Exprs& arguments) {
    if (hooks_.has_roots && !is(arguments[plan_.recursions[id].root], logic_.end))
      root_ = arguments[plan_.recursions[id].root];
    on_root_.insert(id);
    const Exprs results = inlined(id, arguments);
    at_ = start_of(program_, plan_.recursions[id]);
    pass_ = plan_.recursions[id].method;
    refuse_strings(results);
    return results;
  }

  Expr invoked(MethodId m, const Exprs& arguments) {
    if (syntax::implied_by(program_[m]) && roles_.skipped.contains(m)) return logic_.yes;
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
          method_(std::exchange(e.method_, m)) {
      if (!e.is_foreign() || !e.pass_) e.pass_ = m;
      e.state_.locals.assign(e.program_[m].locals, std::nullopt);
    }
    ~Activation() {
      e_.state_ = caller_;
      e_.jumps_.swap(jumps_);
      e_.pass_ = pass_;
      e_.method_ = method_;
    }
    Activation(const Activation&) = delete;
    Activation& operator=(const Activation&) = delete;

   private:
    Evaluator& e_;
    State caller_;
    Jumps jumps_;
    std::optional<MethodId> pass_, method_;
  };

  [[nodiscard]] bool is_foreign() const { return method_ && roles_.foreign.contains(*method_); }

  [[noreturn]] void refuse(std::string reason) const {
    Misfit misfit{std::move(reason), at_, pass_};
    if (foreign_call_) std::tie(misfit.where, misfit.callee) = *foreign_call_;
    if (hooks_.calls != nullptr) misfit.calls.assign(hooks_.calls->rbegin(), hooks_.calls->rend());
    throw misfit;
  }

  /// The fields of a model or of the JDK mean nothing to the user.
  [[noreturn]] void refuse_write(const syntax::WriteField& e) const {
    if (foreign_call_ || syntax::field(program_, syntax::field_of(program_, e)).is_ghost)
      refuse("uses an object of the JDK; only fields and keys can be followed");
    refuse(fmt::format("writes the field {}", e.field));
  }

  /// Returns an object that may be passed on. Any other use is refused for this reason.
  Expr opaque(std::string reason) {
    why_opaque_ = std::move(reason);
    return logic_.opaque;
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
    if (roles_.initializations.contains(e)) return logic_.yes;
    const ExprId outer = std::exchange(at_, e);
    if (++depth_ > kMostDepth || ++steps_ > kMostSteps) refuse("is too large to be merged");
    const Expr result =
        hooks_.obstacles != nullptr && !foreign_call_ ? surveyed(e) : computed_value(e);
    --depth_;
    at_ = outer;
    narrow(state_);
    return is_dead() ? logic_.default_of(type_of(e)) : result;
  }

  Expr computed_value(ExprId e) {
    const syntax::Node& node = program_[e].node;
    const auto is_floating = [&](ExprId part) { return type_of(part).is_floating(); };
    const bool computes = is_floating(e) || std::holds_alternative<syntax::Convert>(node) ||
                          std::holds_alternative<syntax::Compare>(node) ||
                          std::holds_alternative<syntax::Equal>(node) ||
                          std::holds_alternative<syntax::Unary>(node);
    if (computes && (is_floating(e) || std::ranges::any_of(syntax::children(node), is_floating)))
      if (const auto any = on_floats(e)) return *any;
    return std::visit([this](const auto& one) { return Expr(of(one)); }, node);
  }

  /// The method under test may compute with them. Each operation then has any result.
  std::optional<Expr> on_floats(ExprId e) {
    using namespace syntax;
    if (hooks_.effects == nullptr) refuse("computes with floating-point numbers");
    const Node& node = program_[e].node;
    if (!std::holds_alternative<Decimal>(node) && !std::holds_alternative<Arithmetic>(node) &&
        !std::holds_alternative<Unary>(node) && !std::holds_alternative<Convert>(node) &&
        !std::holds_alternative<Compare>(node) && !std::holds_alternative<Equal>(node))
      return std::nullopt;
    for (const ExprId part : children(node)) value(part);
    return type_of(e).is_floating() ? logic_.number(0) : hooks_.effects->unknown(type_of(e));
  }

  Expr surveyed(ExprId e) {
    const State before = state_;
    const auto saved = std::tuple(depth_, iterations_, hooks_.calls->size());
    try {
      return computed_value(e);
    } catch (Misfit& misfit) {
      hooks_.obstacles->push_back(std::move(misfit));
    }
    std::size_t calls = 0;
    std::tie(depth_, iterations_, calls) = saved;
    hooks_.calls->resize(calls);
    foreign_call_.reset();
    in_facts_ = 0;
    state_ = before;
    return logic_.fresh(type_of(e));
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
        for (const Leaf& leaf : logic_.leaves(v)) {
          if (is(leaf.value, logic_.printed)) refuse("uses a string");
          if (is(leaf.value, logic_.opaque)) refuse(why_opaque_);
        }
  }

  Expr is_null(const Expr& r) {
    if (kind_of(r) == Z3_OP_ITE)
      return logic_.choose(r.arg(0), is_null(r.arg(1)), is_null(r.arg(2)));
    if (is(r, logic_.null)) return logic_.yes;
    const bool is_object = is(r, logic_.self) || is(r, logic_.printed) || is(r, logic_.visited) ||
                           (logic_.is_constant(r) && (roles_.class_of_end || !is(r, logic_.end))) ||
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
    if (logic_.size_of_enum(type_of(e.left)) && logic_.size_of_enum(type_of(e.right)))
      return logic_.choose(is_null(a), is_null(b),
                           logic_.both(logic_.negated(is_null(b)), have_one_ordinal(a, b)));
    if (is_root_and_end(a, b) || is_root_and_end(b, a)) return logic_.no;
    if (e.on_references && (may_be_box(e.left) || may_be_box(e.right)))
      refuse("compares the identity of a boxed number");
    if (e.on_references && hooks_.compare) hooks_.compare(a, b);
    Exprs cases{e.on_references && hooks_.effects != nullptr ? hooks_.effects->same(a, b)
                                                             : logic_.same(a, b)};
    for (const auto& [of, size] : roles_.enums)
      if (may_be_of(e.left, of) && may_be_of(e.right, of))
        cases.push_back(
            logic_.all({logic_.is_of(a, {of}), logic_.is_of(b, {of}), have_one_ordinal(a, b)}));
    return logic_.any(cases);
  }

  [[nodiscard]] bool is_root_and_end(const Expr& a, const Expr& b) const {
    return root_ && is(a, *root_) && is(b, logic_.end);
  }

  Expr have_one_ordinal(const Expr& a, const Expr& b) {
    const Expr first = read(logic_.ordinal(), a);
    return logic_.same(first, read(logic_.ordinal(), b));
  }

  [[nodiscard]] bool may_be_of(ExprId e, syntax::ClassId of) const {
    return type_of(e).kind == syntax::Type::Kind::object &&
           syntax::is_subclass(program_, of, type_of(e).of);
  }

  [[nodiscard]] bool may_be_box(ExprId e) const {
    return std::ranges::any_of(roles_.boxers, [&](const auto& boxer) {
      return may_be_of(e, program_[boxer.first].owner);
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

  Expr of(const syntax::If& e) {
    if (const auto start = roles_.starts.find(at_); start != roles_.starts.end()) {
      if (roles_.skipped.contains(start->second)) return skipped(start->second, {});
      if (hooks_.calls != nullptr && !foreign_call_) hooks_.calls->push_back(start->second);
      refuse("starts a class initializer that may fail");
    }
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

  Expr read(const Field& f, const Expr& holders) {
    const Reader reader = [&](const Field&, const Expr& holder) {
      if (logic_.is_constant(holder) && !is(holder, logic_.end)) return logic_.content(f, holder);
      if (logic_.has_end() && logic_.field_of(logic_.end) == &f && is(holder, logic_.end.arg(0)))
        return logic_.end;
      const Expr content = hooks_.read(f, holder);
      if (roles_.full_mask == syntax::FieldOf(f.owner, f.slot)) return logic_.number(-1);
      return f.is_ghost ? marks_.content(f, holder, content) : content;
    };
    // Boxing sets ghost fields, of which the effects know.
    if (f.is_ghost && hooks_.effects != nullptr &&
        std::ranges::any_of(logic_.leaves(holders),
                            [&](const Leaf& one) { return logic_.boxed_in(one.value) != nullptr; }))
      return hooks_.effects->unknown(f.type);
    return read_through(logic_, reader, f, holders);
  }

  Expr of_static(const syntax::ReadField& e) {
    if (roles_.streams.contains(e.slot)) return logic_.printed;
    if (const auto constant = logic_.constant(e.slot)) return *constant;
    std::string reason = fmt::format(
        "reads the static field {}, which is not a constant number, enum or sentinel", e.field);
    if (!type_of(at_).is_reference()) refuse(std::move(reason));
    return opaque(std::move(reason));
  }

  Expr of(const syntax::ReadField& e) {
    if (e.of_class && roles_.initialized.contains(e.slot)) return of_static(e);
    const Expr holder = e.of_class ? logic_.statics : used(e.object);
    if (!e.of_class && !is_dead()) fail_if(is_null(holder), OutcomeKind::null_dereference);
    if (is_dead()) return logic_.null;
    const syntax::ClassId of = e.of_class ? *program_.statics : type_of(e.object).of;
    const syntax::Field& declared = syntax::field(program_, of, e.slot);
    if (syntax::has_length(program_, of)) refuse("reads an array or a string");
    // The plan is made for the input, on which the code behind a ghost field is dead.
    if (declared.is_ghost && !is_foreign() && !(method_ && program_[*method_].is_library))
      refuse(fmt::format("reads the ghost field {}", e.field));
    if (declared.is_sole ||
        (type_of(at_).kind == syntax::Type::Kind::object && program_[type_of(at_).of].is_stream))
      refuse(fmt::format("reads the field {}, which holds no alias", e.field));
    const Field& f = logic_.field(of, e.slot);
    if (!roles_.enums.empty() && syntax::is_subclass(program_, of, roles_.ordinal->first) &&
        &f != &logic_.ordinal())
      refuse(fmt::format("reads the field {} of an enum", e.field));
    return read(f, holder);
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

  Expr of(const syntax::New& e) {
    if (hooks_.effects != nullptr)
      if (const auto object = hooks_.effects->allocated(e.of)) return *object;
    if (roles_.sets.contains(e.of) && hooks_.effects == nullptr) return logic_.visited;
    if (roles_.builders.contains(e.of)) return logic_.printed;
    refuse(fmt::format("allocates an object of class {}", e.class_name));
  }

  Expr skipped(MethodId m, const Exprs& arguments) {
    if (hooks_.effects != nullptr) refuse("calls a method that the proof leaves out");
    if (const auto given = hooks_.skip ? hooks_.skip(m, arguments, state_.guard) : std::nullopt)
      return *given;
    return program_[m].result.resolved.is_reference()
               ? opaque("uses the result of a method that cannot be folded")
               : logic_.yes;
  }

  Expr on_set(syntax::Roles::OnSet what, const Exprs& arguments) {
    using enum syntax::Roles::OnSet;
    if (hooks_.effects != nullptr) refuse("uses a set");
    const Expr usual = what == constructs ? arguments[0] : logic_.truth(what == adds);
    const Expr given = hooks_.visit ? hooks_.visit(what, arguments, state_.guard) : usual;
    return what == constructs ? usual : given;
  }

  Expr of(const syntax::Invoke& e) {
    Exprs arguments{e.of_class ? logic_.null : value(e.object)};
    for (const ExprId argument : e.arguments) arguments.push_back(value(argument));
    if (is_dead()) return logic_.null;
    if (roles_.identities.contains(e.target) ||
        (roles_.promises.contains(e.target) && may_be_set(e.arguments[0])))
      return arguments[1];
    if (roles_.skipped.contains(e.target) && !syntax::implied_by(e.method))
      return skipped(e.target, arguments);
    if (const auto what = roles_.on_sets.find(e.target); what != roles_.on_sets.end())
      return on_set(what->second, arguments);
    // An obstacle inside foreign code is reported at the call that leaves the user's.
    const bool is_inside = foreign_call_.has_value();
    if (!is_inside && roles_.foreign.contains(e.target)) foreign_call_.emplace(at_, e.target);
    if (!is_inside && hooks_.calls != nullptr) hooks_.calls->push_back(e.target);
    const bool is_fact = roles_.facts.contains(e.target);
    in_facts_ += is_fact ? 1 : 0;
    const Expr result = call_of(e, arguments);
    if (is_fact && --in_facts_ == 0) marks_.clear();
    if (!is_inside && hooks_.calls != nullptr) hooks_.calls->pop_back();
    if (!is_inside) foreign_call_.reset();
    return result;
  }

  [[nodiscard]] bool may_be_set(ExprId e) const {
    return type_of(e).of != program_.object &&
           std::ranges::any_of(roles_.sets, [&](syntax::ClassId set) { return may_be_of(e, set); });
  }

  /// With implied keys, code that compares any other object is not followed.
  [[nodiscard]] bool is_dispatched(syntax::ClassId of, syntax::ClassId declared) const {
    const bool is_on_key = plan_.keys &&
                           program_[declared].kind == syntax::Class::Kind::interface &&
                           syntax::is_subclass(program_, plan_.keys->of, declared);
    return is_on_key ? of == plan_.keys->of : logic_.is_usual(of, declared);
  }

  /// The exact number needs shifts, on which a query of the proof may take seconds.
  Expr any_of_sign(int sign) {
    const Expr any = hooks_.effects->unknown(type_of(at_)), zero = logic_.number(0);
    return logic_.choose(sign < 0 ? any < zero : zero < any, any, logic_.number(sign));
  }

  // UNFOLD unfold/ordinal                                      ours
  //   from   a call of equals or compareTo of the class of all enums, on a and b of one known enum
  //   to     b ≠ null ∧ ordinal a = ordinal b, or ordinal a − ordinal b
  //   also   no enum can override them, and compareTo fails if b is null
  std::optional<Expr> by_ordinals(const syntax::Invoke& e, const Exprs& arguments) {
    if (e.of_class || e.arguments.size() != 1 || !logic_.size_of_enum(type_of(e.object)) ||
        type_of(e.arguments[0]) != type_of(e.object))
      return std::nullopt;
    const MethodId m = syntax::implementation(program_, type_of(e.object).of, e.target);
    if (program_[m].owner != roles_.ordinal->first) return std::nullopt;
    const Expr &a = arguments[0], &b = arguments[1];
    refuse_strings({b});
    if (program_[m].name == "equals")
      return logic_.both(logic_.negated(is_null(b)), have_one_ordinal(a, b));
    if (!roles_.orderings.contains(m)) return std::nullopt;
    fail_if(is_null(b), OutcomeKind::null_dereference);
    const Expr first = read(logic_.ordinal(), a);
    return Expr(first - read(logic_.ordinal(), b));
  }

  Expr call_of(const syntax::Invoke& e, const Exprs& arguments) {
    const bool prints = roles_.printers.contains(e.target);
    if (!prints) refuse_strings({arguments[0]});
    if (!e.of_class && !is_dead()) fail_if(is_null(arguments[0]), OutcomeKind::null_dereference);
    if (is_dead()) return logic_.null;
    if (prints) {
      if (!e.of_class && !is(arguments[0], logic_.printed))
        refuse("writes to a stream or a builder of its input");
      return type_of(at_).kind == syntax::Type::Kind::object ? logic_.printed
                                                             : logic_.default_of(type_of(at_));
    }
    if (const auto result = by_ordinals(e, arguments)) return *result;
    if (const auto boxer = roles_.boxers.find(e.target); boxer != roles_.boxers.end())
      return logic_.box(logic_.field(program_[e.target].owner, boxer->second), arguments[1]);
    if (const auto sign = roles_.signs.find(e.target); sign != roles_.signs.end())
      return logic_.with_sign(
          hooks_.effects != nullptr ? any_of_sign(sign->second) : invoked(e.target, arguments),
          sign->second);
    if (e.of_class || !program_[e.target].overridden) return invoked(e.target, arguments);
    std::map<MethodId, std::vector<syntax::ClassId>> targets;
    std::vector<syntax::ClassId> others;
    for (const syntax::ClassId of : logic_.subclasses(type_of(e.object).of))
      (is_dispatched(of, type_of(e.object).of)
           ? targets[syntax::implementation(program_, of, e.target)]
           : others)
          .push_back(of);
    fail_if(logic_.is_of(arguments[0], others), OutcomeKind::unsupported);
    if (is_dead()) return logic_.null;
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
    if (is(root, logic_.null) || is(root, logic_.end)) return inlined(id, arguments);
    // On a changed heap, a link may lead back to the root itself.
    if (root_ && is(root, *root_) && on_root_.insert(id).second) {
      Exprs results = inlined(id, arguments);
      on_root_.erase(id);
      return results;
    }
    const auto waiting = [&] { return hooks_.call(id, arguments, state_.guard); };
    const auto on_object = [&] {
      if (!logic_.has_end()) return waiting();
      return branch(
          logic_.same(root, logic_.end), [&] { return inlined(id, on(logic_.end)); }, waiting);
    };
    if (recursion.root == 0 && !recursion.loop) return on_object();  // a receiver is not null
    return branch(
        is_null(root), [&] { return inlined(id, on(logic_.null)); }, on_object);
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
    if (in_facts_ > 0 && !e.of_class) return marked(e);
    if (hooks_.effects == nullptr) refuse_write(e);
    const Expr v = used(e.value);
    if (is_dead()) return v;
    const Expr holder =
        e.of_class ? logic_.statics : state_.locals[e.object.index()].value_or(logic_.null);
    if (!e.of_class) fail_if(is_null(holder), OutcomeKind::null_dereference);
    if (!is_dead() && !is(holder, logic_.printed))
      hooks_.effects->write(e, holder, v, state_.guard);
    return v;
  }

  /// Code that assumes facts writes only through its parameters.
  Expr marked(const syntax::WriteField& e) {
    const Expr v = value(e.value);
    const std::vector<syntax::Parameter>& parameters = program_[*method_].parameters;
    if (e.object.index() == 0 || e.object.index() > parameters.size()) refuse_write(e);
    const Field& f = logic_.field(parameters[e.object.index() - 1].type.resolved.of, e.slot);
    if (!f.is_ghost) refuse_write(e);
    if (!is_dead()) marks_.write(f, *state_.locals[e.object.index()], v);
    return v;
  }

  /// The arguments of a message may come in an array.
  Expr of(const syntax::NewArray& e) {
    const auto* length = std::get_if<syntax::Integer>(&program_[e.length].node);
    if (length == nullptr || length->value < 0 || hooks_.effects != nullptr)
      refuse("allocates an array");
    return opaque("allocates an array");
  }

  Expr of(const syntax::WriteElement& e) {
    const bool is_message =
        is(state_.locals[e.array.index()].value_or(logic_.null), logic_.opaque) &&
        why_opaque_ == "allocates an array" &&
        std::holds_alternative<syntax::Integer>(program_[e.index].node) &&
        program_.temporaries.contains(e.variable);
    if (!is_message) refuse("writes an array");
    return value(e.value);
  }

  // What cannot be folded.

  Expr of(const syntax::ReadElement&) const { refuse("reads an array"); }
  Expr of(const syntax::Try&) const { refuse("has a try"); }
  Expr of(const syntax::Decimal&) const { refuse("computes with floating-point numbers"); }
  Expr of(const syntax::Old&) const { refuse("has a contract"); }
  Expr of(const syntax::Fresh&) const { refuse("has a contract"); }
  Expr of(const syntax::Unchanged&) const { refuse("has a contract"); }
  Expr of(const syntax::CallByContract&) const { refuse("calls a method by its contract"); }

  Logic& logic_;
  const syntax::Program& program_;
  const Plan& plan_;
  const syntax::Roles& roles_;
  const Hooks& hooks_;
  State state_{logic_.yes};
  Jumps jumps_;
  std::optional<Expr> root_;
  ExprId at_{};
  std::optional<MethodId> pass_;  // the innermost method of the user
  std::optional<MethodId> method_;
  std::optional<std::pair<ExprId, MethodId>> foreign_call_;  // by which the user's code was left
  std::set<RecursionId> on_root_;  // the recursions that are running on the root
  std::string why_opaque_;
  Marks marks_{logic_};
  unsigned in_facts_ = 0;
  unsigned depth_ = 0, steps_ = 0, iterations_ = 0;
};

}  // namespace

Exprs evaluated(Logic& logic, const Hooks& hooks, RecursionId recursion, const Exprs& arguments) {
  return Evaluator(logic, hooks).level(recursion, arguments);
}

Expr evaluated(Logic& logic, const Hooks& hooks, MethodId method, const Exprs& arguments) {
  return Evaluator(logic, hooks).invoked(method, arguments);
}

void doubt_skipped(Logic& logic, Hooks& hooks, std::function<Expr()> may_fail) {
  hooks.skip = [&logic, fail = hooks.fail, may_fail = std::move(may_fail)](
                   MethodId m, const Exprs&, const Expr& guard) -> std::optional<Expr> {
    if (logic.plan.roles.doomed.contains(m)) fail(kSkipped, logic.both(guard, may_fail()));
    return std::nullopt;
  };
}

void assume_invariants(Logic& logic, const Hooks& hooks, const Exprs& roots) {
  for (const ExprId assumption : logic.program.assumptions)
    Evaluator(logic, hooks).assume(assumption, roots);
}

}  // namespace heapsum::unfold
