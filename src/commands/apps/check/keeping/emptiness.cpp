// SPDX-License-Identifier: Apache-2.0
#include "emptiness.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/reasons.hpp>

#include "any_size.hpp"
#include "bounds/beyond_bounds.hpp"
#include "structure.hpp"
#include "variant.hpp"

namespace heapsum::check {
namespace {

using semantics::Config;
using semantics::InputHeap;
using semantics::Location;
using syntax::ExprId;
using syntax::FieldOf;
using syntax::LocalSlot;
using syntax::Type;

constexpr task::Work kWorkOfEmptiness = 300'000;
constexpr std::uint64_t kStepsOnNewObject = 1'000'000;
constexpr std::uint32_t kRoundsOfConstructor = 70, kRoundsOfStep = 2;

/// Ends each run of a method as soon as it cannot come to one expression any more.
class Pruner {
 public:
  Pruner(Variant& variant, const syntax::Program& original, ExprId goal)
      : variant_(variant), program_(original), goal_(goal) {}

  /// Requires: nothing follows the expression.
  void prune(ExprId e) {
    const syntax::Node& node = program_[e].node;
    if (!leads_to_goal(e)) {
      const ExprId no = variant_.test(syntax::Boolean{false});
      variant_.target.program.exprs[e.index()].node = syntax::Assume{no};
    } else if (const auto* branch = std::get_if<syntax::If>(&node)) {
      prune(branch->then_branch);
      prune(branch->else_branch);
    } else if (const auto* let = std::get_if<syntax::Let>(&node)) {
      prune(let->body);
    } else if (const auto* steps = std::get_if<syntax::Begin>(&node)) {
      for (const ExprId step : steps->body | std::views::reverse) {
        prune(step);
        if (leads_to_goal(step)) break;
      }
    } else if (const auto* blocks = std::get_if<syntax::Blocks>(&node)) {
      prune_blocks(e, blocks->blocks);
    }
  }

 private:
  /// A jump to a label outside the expression may lead anywhere.
  bool leads_to_goal(ExprId whole, std::optional<ExprId> known_labels = {}) const {
    const std::vector<ExprId> inside = code_.parts(whole);
    return std::ranges::contains(code_.code(whole), goal_) ||
           std::ranges::any_of(inside, [&](ExprId e) {
             const auto to = syntax::target_of(program_[e].node);
             return to && to->owner != known_labels && !std::ranges::contains(inside, to->owner);
           });
  }

  void prune_blocks(ExprId owner, const std::vector<syntax::Block>& blocks) {
    std::set<syntax::Label> leading;
    const auto jumps_there = [&](ExprId e) {
      const auto to = syntax::target_of(program_[e].node);
      return to && leading.contains(*to);
    };
    for (std::uint32_t i = 0; i < blocks.size(); ++i)
      if (leads_to_goal(blocks[i].body, owner)) leading.insert({owner, i});
    for (std::size_t known = 0; std::exchange(known, leading.size()) != leading.size();)
      for (std::uint32_t i = 0; i < blocks.size(); ++i)
        if (std::ranges::any_of(code_.parts(blocks[i].body), jumps_there))
          leading.insert({owner, i});
    const ExprId no = variant_.test(syntax::Boolean{false});
    for (std::uint32_t i = 0; i < blocks.size(); ++i)
      if (!leading.contains({owner, i}))
        variant_.target.program.exprs[blocks[i].body.index()].node = syntax::Assume{no};
  }

  Variant& variant_;
  const syntax::Program& program_;
  const syntax::CallGraph code_{program_};
  ExprId goal_;
};

/// Builds the test that some fields have the values which they have in one concrete state.
class Likeness {
 public:
  Likeness(Variant& variant, const std::set<FieldOf>& fields, const guard::Terms& terms,
           const Config& state)
      : variant_(variant),
        program_(variant.target.program),
        fields_(fields),
        terms_(terms),
        state_(state) {
    if (const auto statics = program_.statics) add_constants(*statics);
  }

  /// Returns nothing if the object has none of the fields, or if a value cannot be tested.
  std::optional<ExprId> of(Location object, ExprId path) {
    paths_.insert_or_assign(object, path);
    add_fields(object, path);
    return is_exact_ ? all_ : std::nullopt;
  }

 private:
  void add_constants(syntax::ClassId statics) {
    const Location holder = Location::input(program_.has_this() ? 1 : 0);
    const std::vector<syntax::Field>& fields = program_[statics].fields;
    for (std::size_t i = 0; i < fields.size(); ++i)
      if (const Location l = object_in(state_.heap[holder].fields[i]); !l.is_null())
        paths_.emplace(
            l, variant_.add(syntax::ReadField{.object = variant_.add(syntax::Variable{}, {}),
                                              .field = fields[i].name,
                                              .slot = syntax::FieldSlot(i),
                                              .of_class = true},
                            fields[i].type.resolved));
  }

  void add(ExprId test) { all_ = all_ ? variant_.test(syntax::And{*all_, test}) : test; }

  void add_fields(Location object, ExprId path) {
    for (const FieldOf& f : fields_) {
      if (!is_subclass(program_, state_.heap[object].of, f.first)) continue;
      const syntax::Field field = syntax::field(program_, f);
      const ExprId holder = variant_.add(syntax::Cast{program_[f.first].name, path, f.first},
                                         {Type::Kind::object, f.first});
      add_value(
          state_.heap[object].fields[f.second.index()],
          variant_.add(
              syntax::ReadField{
                  .object = holder, .field = field.name, .slot = f.second, .declared_in = f.first},
              field.type.resolved));
    }
  }

  void add_value(const semantics::Value& value, ExprId read) {
    const Type type = program_[read].type;
    if (const auto* flag = std::get_if<guard::Formula>(&value)) {
      add(flag->is_true() ? read : variant_.test(syntax::Not{read}));
    } else if (const auto* number = std::get_if<guard::NumberTerm>(&value);
               number != nullptr && !type.is_floating()) {
      const bool is_long = type.kind == Type::Kind::long_integer;
      const Type wide{is_long ? Type::Kind::long_integer : Type::Kind::integer};
      add(variant_.test(syntax::Equal{
          variant_.add(syntax::Convert{wide.kind, read}, wide),
          variant_.add(syntax::Integer{terms_.range(*number).least, is_long}, wide)}));
    } else if (!type.is_reference()) {
      is_exact_ = false;
    } else if (const Location to = object_in(value); to.is_null()) {
      add(is_null(read));
    } else if (const auto [known, is_new] = paths_.emplace(to, read); !is_new) {
      add(variant_.test(syntax::Equal{read, known->second, true}));
    } else {
      add(variant_.test(syntax::Not{is_null(read)}));
      add_fields(to, read);
    }
  }

  ExprId is_null(ExprId e) {
    return variant_.test(syntax::Equal{e, variant_.add(syntax::Null{}, {}), true});
  }

  Variant& variant_;
  const syntax::Program& program_;
  const std::set<FieldOf>& fields_;
  const guard::Terms& terms_;
  const Config& state_;
  std::map<Location, ExprId> paths_;
  std::optional<ExprId> all_;
  bool is_exact_ = true;
};

class EmptinessTests {
 public:
  EmptinessTests(const task::Task& task, const syntax::Roles& roles, const ThrowUnderTest& t)
      : task_(task), program_(task.program()), roles_(roles), throw_(t), pruned_(task.target) {
    for (const ExprId check : program_.keeping.assertions)
      if (!structure_) find_structure(syntax::invariant_call(program_, check));
    const auto calls_entry = [&](ExprId e) { return code_.reached(e).contains(t.entry); };
    if (!calls_entry(program_[t.entry].body) &&
        std::ranges::none_of(program_.keeping.assertions, calls_entry))
      Pruner(pruned_, program_, t.at).prune(program_[t.entry].body);
    pruned_.target.program = syntax::without_keeping(std::move(pruned_.target.program));
    for (const FieldOf& f : t.tested)
      if (f != syntax::kElements && (is_state(f) || syntax::is_array(program_, f.first)) &&
          f.first != program_.statics && f != outer_ && !is_enum(f.first))
        tested_.insert(f);
  }

  Emptiness run() && {
    if (!structure_ || !syntax::has_assumptions(program_)) return {};
    const task::Limits of_constructor{.k = 1, .unwind = kRoundsOfConstructor};
    Variant on_new = with_new_object(roles_.constructor);
    Searched thrown = first_throw(on_new, of_constructor, false);
    for (const syntax::MethodId other : other_constructors()) {
      if (thrown.input) break;
      on_new = with_new_object(other);
      thrown.input = first_throw(on_new, of_constructor, false).input;
    }
    // A constructor without a model has left the tested fields at their default values, if it writes none of them.
    if (!thrown.input && thrown.is_lost && found_.deferred.empty() && !constructs_tested_field()) {
      on_new = with_new_object(std::nullopt);
      thrown = first_throw(on_new, of_constructor, false);
    }
    const std::optional<InputHeap>& input = thrown.input;
    callers::ThrowInValidState& facts = found_.facts;
    facts.occurs_on_new_object = input.has_value();
    facts.has_query = has_query();
    facts.tests_only_flags = tests_only_flags();
    if (!input || callers::refusal_of(facts)) return std::move(found_);
    Variant other = pruned_;
    if (const auto is_empty =
            facts.has_query ? asks_query(other) : is_as_new(other, on_new, *input)) {
      other.prepend(other.test(syntax::Assume{other.test(syntax::Not{*is_empty})}), call_);
      facts.occurs_only_when_empty = never_throws(other);
    }
    return std::move(found_);
  }

 private:
  struct Searched {
    std::optional<InputHeap> input{};
    bool is_whole = false;  // it has left nothing out
    bool has_ended = false;
    bool is_lost = false;  // a path could not be followed
  };

  /// The structure is the receiver, or its outer object.
  void find_structure(const syntax::Invoke& invariant) {
    if (invariant.of_class && invariant.arguments.empty()) return;
    const ExprId object = invariant.of_class ? invariant.arguments[0] : invariant.object;
    const auto* read = std::get_if<syntax::ReadField>(&program_[object].node);
    const auto* variable =
        std::get_if<syntax::Variable>(&program_[read != nullptr ? read->object : object].node);
    if (variable == nullptr || variable->slot.index() != 0 || !program_.has_this()) return;
    structure_ = object;
    outer_ = syntax::field_read_by(program_, object);
  }

  [[nodiscard]] bool is_state(const FieldOf& f) const {
    return f == syntax::kElements || roles_.writers.contains(f);
  }
  [[nodiscard]] bool is_enum(syntax::ClassId c) const {
    return roles_.ordinal && is_subclass(program_, c, roles_.ordinal->first);
  }

  /// The program has those that callers can use. One that its own code calls may be private.
  [[nodiscard]] std::set<syntax::MethodId> other_constructors() const {
    std::set<syntax::MethodId> all;
    if (!roles_.constructor) return all;
    for (const syntax::MethodId m : program_[program_[*roles_.constructor].owner].methods)
      if (program_[m].role == syntax::Method::Role::constructor && m != roles_.constructor)
        all.insert(m);
    for (const syntax::Expr& e : program_.exprs)
      if (const auto* call = std::get_if<syntax::Invoke>(&e.node)) all.erase(call->target);
    return all;
  }

  [[nodiscard]] bool constructs_tested_field() const {
    const std::set<FieldOf> written = roles_.constructor
                                          ? code_.effects(program_[*roles_.constructor].body).writes
                                          : std::set<FieldOf>();
    return std::ranges::any_of(throw_.tested,
                               [&](const FieldOf& f) { return written.contains(f); });
  }

  [[nodiscard]] bool tests_only_flags() const {
    const auto is_flag = [&](const FieldOf& f) {
      const Type type = syntax::field(program_, f).type.resolved;
      return type.kind == Type::Kind::boolean ||
             (type.kind == Type::Kind::object && is_enum(type.of));
    };
    const auto is_static_number = [&](const FieldOf& f) {
      return f != syntax::kElements && f.first == program_.statics && is_state(f) &&
             syntax::field(program_, f).type.resolved.is_number();
    };
    return throw_.are_all_tested && !tested_.empty() && std::ranges::all_of(tested_, is_flag) &&
           std::ranges::none_of(throw_.tested, is_static_number);
  }

  /// The class has its own `isEmpty` or `size`, which writes nothing, and the invariant reads what it reads.
  bool has_query() {
    if (!roles_.emptiness) return false;
    const ExprId body = program_[*roles_.emptiness].body;
    for (const ExprId e : code_.code(body))
      if (e == body && deferred_in(task_.target).contains(e)) found_.deferred.insert(e);
    std::set<FieldOf> of_invariant;
    for (const ExprId assertion : program_.keeping.assertions)
      of_invariant.merge(code_.effects(assertion).reads);
    const syntax::FieldUse use = code_.effects(body);
    auto read = use.reads | std::views::filter([&](const FieldOf& f) { return is_state(f); });
    return !read.empty() && std::ranges::includes(of_invariant, read) &&
           std::ranges::none_of(use.writes, [&](const FieldOf& f) { return is_state(f); });
  }

  /// The entry gets the parameters of the constructor too, and first replaces the structure.
  [[nodiscard]] Variant with_new_object(std::optional<syntax::MethodId> constructor) const {
    Variant v = pruned_;
    syntax::Method& entry = v.target.program.methods[program_.entry.index()];
    const syntax::ClassId of = outer_ ? program_[*structure_].type.of : program_.entry_owner;
    const LocalSlot made(std::max<std::size_t>(
        entry.locals, 1 + entry.parameters.size() +
                          (constructor ? program_[*constructor].parameters.size() : 0)));
    entry.locals = static_cast<std::uint32_t>(made.index() + 1);
    entry.local_names.resize(entry.locals, "new");
    const Type type{Type::Kind::object, of};
    std::vector steps{
        v.add(syntax::Assign{"new", v.add(syntax::New{program_[of].name, of}, type), made}, type)};
    if (constructor) {
      std::vector<ExprId> arguments;
      for (syntax::Parameter p : program_[*constructor].parameters) {
        p.name += "-of-constructor";
        entry.parameters.push_back(p);
        arguments.push_back(v.variable(LocalSlot(entry.parameters.size()), p.type.resolved));
      }
      steps.push_back(v.call(*constructor, v.variable(made, of), std::move(arguments)));
    }
    steps.push_back(outer_
                        ? v.add(syntax::WriteField{.variable = "this",
                                                   .variable_at = {},
                                                   .field = "outer",
                                                   .value = v.variable(made, of),
                                                   .slot = outer_->second,
                                                   .declared_in = outer_->first},
                                type)
                        : v.add(syntax::Assign{"this", v.variable(made, of), LocalSlot(0U)}, type));
    // The outermost wrapper may first run the initializers.
    for (const ExprId e : syntax::subexpressions(program_, entry.body))
      if (const auto* call = std::get_if<syntax::Invoke>(&program_[e].node);
          call != nullptr && program_[call->target].role == syntax::Method::Role::wrapper)
        v.prepend(v.add(syntax::Begin{steps}, type), e);
    v.target.program = syntax::without_assumptions(std::move(v.target.program));
    return v;
  }

  std::optional<ExprId> asks_query(Variant& v) const {
    const ExprId answer = v.call(*roles_.emptiness, structure_, {});
    const Type type = v.target.program[answer].type;
    if (type.kind == Type::Kind::boolean) return answer;
    return v.test(syntax::Equal{answer, v.add(syntax::Integer{0}, type)});
  }

  std::optional<ExprId> is_as_new(Variant& v, const Variant& on_new, const InputHeap& input) const {
    std::optional<ExprId> test;
    if (throw_.tested.contains(syntax::kElements)) return test;  // cells are not compared
    const auto each = [&](const guard::Terms& terms, const Config& c) {
      const auto* eval = std::get_if<semantics::Eval>(&c.control);
      if (eval == nullptr || eval->expr != call_) return;
      const Location receiver = object_in(c.env[LocalSlot(0U)]);
      test = Likeness(v, tested_, terms, c)
                 .of(outer_ ? object_in(c.heap[receiver].fields[outer_->second.index()]) : receiver,
                     *structure_);
    };
    explore::follow_concretely(on_new.target.program, input, kStepsOnNewObject, each,
                               [](const auto&...) {});
    return test;
  }

  /// Most tests imply emptiness by themselves, which a search without the invariant shows at once for every input.
  bool never_throws(const Variant& not_empty) {
    Variant any = not_empty;
    any.target.program = syntax::without_assumptions(std::move(any.target.program));
    if (const Searched found = first_throw(any, {.k = 3, .unwind = 1}, false);
        found.is_whole && !found.input)
      return true;
    task::Limits limits = task_.settings.limits;
    limits.k = task_.bounds.k;
    limits.unwind = task_.bounds.unwind;
    const Searched found = first_throw(not_empty, limits, true);
    if (found.input)
      found_.other_input = report::in_one_line(task_.target.front_end()->described(*found.input));
    if (found.input || found.is_whole) return !found.input;
    const task::Task on_any = small(not_empty, limits, true);
    const BeyondBounds shown = beyond_bounds(on_any, {kRoundsOfStep}, Effort::brief);
    found_.is_open = (shown.report.shows == report::Induction::Shows::nothing ||
                      shown.open.contains({semantics::OutcomeKind::exception, throw_.at})) &&
                     !is_never_reached(on_any, roles_, throw_.at);
    return found.has_ended || !found_.is_open;
  }

  [[nodiscard]] task::Task small(const Variant& v, task::Limits limits, bool has_invariant) const {
    task::Settings how{.mode = task_.settings.mode, .budget = task_.settings.budget};
    if (has_invariant) how = task_.settings;
    if (!has_invariant) limits.max_array_length = task_.settings.limits.max_array_length;
    how.limits = std::move(limits);
    how.budget.bookmark = nullptr;
    how.budget.max_paths.reset();
    how.budget.work_share = kWorkOfEmptiness;
    if (has_invariant && task_.unfolded) how.invariant = task::Invariant::run;
    task::Task t = task::task_of(v.target, how).value();
    t.deadline = task_.deadline;
    t.bounds.counts_levels |= has_invariant && task_.unfolded;
    return t;
  }

  Searched first_throw(const Variant& v, const task::Limits& limits, bool has_invariant) {
    const task::Task t = small(v, limits, has_invariant);
    task::Desk desk(t);
    Searched found;
    bool& is_lost = found.is_lost;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      const semantics::Outcome& end = c.outcome();
      if (end.kind == semantics::OutcomeKind::unsupported) {
        is_lost = true;
        if (deferred_in(task_.target).contains(end.where)) found_.deferred.insert(end.where);
      }
      if (end.kind != semantics::OutcomeKind::exception || end.where != throw_.at || found.input)
        return;
      found.input = desk.input_of(c);
      is_lost |= !found.input;
      if (!found.input || !has_invariant || !throw_.is_excused(*found.input)) return;
      found.input.reset();
      found_.has_other_excuse = true;
    };
    hooks.is_enough = [&](const explore::Result&) { return found.input.has_value(); };
    hooks.keep = desk.keep();
    const explore::Result result = desk.search(desk.budget(), hooks, {});
    found.has_ended = !is_lost && result.stop == explore::Stop::finished;
    found.is_whole = found.has_ended && task::gaps_of_search(t, result, {}).empty();
    return found;
  }

  const task::Task& task_;
  const syntax::Program& program_;
  const syntax::Roles& roles_;
  const ThrowUnderTest& throw_;
  const syntax::CallGraph code_ = syntax::written_code(program_, roles_);
  const ExprId call_ = syntax::kept_call(program_);
  Variant pruned_;
  std::optional<ExprId> structure_;
  std::optional<FieldOf> outer_;
  std::set<FieldOf> tested_;
  Emptiness found_;
};

}  // namespace

Emptiness emptiness_at(const task::Task& task, const syntax::Roles& roles,
                       const ThrowUnderTest& t) {
  return EmptinessTests(task, roles, t).run();
}

}  // namespace heapsum::check
