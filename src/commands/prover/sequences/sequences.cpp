// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/sequences.hpp>

#include <algorithm>
#include <ranges>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/syntax/keeping.hpp>

#include "capacities.hpp"
#include "positions/tail_calls.hpp"
#include "statement_proof.hpp"

namespace heapsum::prover {

namespace {

using contents::Answer;

Answer not_covered(std::string reason) {
  return {.kind = Answer::Kind::not_covered, .sentence = std::move(reason)};
}

/// The invariant recurses other than by tail calls, or keeps the objects of a list in their order.
bool has_invariant_of_tree(const SequenceTask& task) {
  const syntax::Program& program = task.method.program;
  const syntax::CallGraph code(program);
  return std::ranges::any_of(syntax::invariant_methods(program), [&](syntax::MethodId invariant) {
    return std::ranges::any_of(code.reached(program[invariant].body), [&](syntax::MethodId m) {
      if (task.question.entries.key && task.method.roles.orderings.contains(m)) return true;
      return !program[m].is_library && code.is_recursive(m) && tail_calls_of(program, m).empty();
    });
  });
}

class SequenceProver {
 public:
  SequenceProver(const SequenceTask& task, Meter& meter)
      : task_(task),
        evaluator_(program_, nullptr, meter, none_,
                   {.has_stack = program_.is_from_class_files(),
                    .invariants = Rules::Invariants::only_assumed}) {}

  Answer run() {
    const std::vector<contents::Role>& roles = task_.question.roles;
    evaluator_.run(ExitRule::refuse);
    if (static_cast<Wide>(t_.size()) >= kGap / 2) throw GiveUp{"the formula is too large"};
    Answer answer =
        roles.front().operation == contents::Operation::construct ? of_constructor() : of_method();
    if (answer.kind != Answer::Kind::proved) answer.operation = roles.front().operation;
    answer.needs_bound = p_.shared.solver.needs_bound();
    return answer;
  }

 private:
  static constexpr const char* kNoLayout =
      "the invariant neither walks a list of its elements nor bounds them in an array";

  std::vector<Layout> layouts_of(Container& c, std::size_t walks) const {
    const std::optional<syntax::FieldOf> key = task_.question.entries.key;
    std::vector<Layout> all = key ? layouts_of_lists(c, walks, *key) : layouts_of_arrays(c);
    for (Layout& layout : all) add_fixed_capacities(c, layout);
    return all;
  }

  /// Returns nothing for an error, and for a failure that nobody intends.
  [[nodiscard]] std::optional<MethodExits::Throw> as_throw(const Evaluation::Reached& r) const {
    using enum semantics::OutcomeKind;
    const Obligation& o = r.obligation;
    if (o.kind == null_dereference) return {{r.when, r.heap, o.what, {o.what}, false}};
    const auto of = std::ranges::find(program_.classes, o.what, &syntax::Class::name);
    if (o.kind != exception || o.what == kOfSeveralClasses || of == program_.classes.end())
      return {};
    const syntax::ClassId id(static_cast<std::size_t>(of - program_.classes.begin()));
    MethodExits::Throw thrown{r.when, r.heap, task_.name_of_class(id), {o.what}, true};
    for (const syntax::ClassId above : of->is_a) thrown.supertypes.push_back(program_[above].name);
    return std::ranges::contains(thrown.supertypes, "Error") ? std::nullopt : std::optional(thrown);
  }

  [[nodiscard]] std::string reason_for(const Obligation& o) const {
    if (o.kind != semantics::OutcomeKind::unsupported) return o.what + " is not ruled out";
    return p_.obstacles.contains(o.where) ? "a loop " + p_.obstacles.at(o.where)
                                          : "there is no rule for " + o.what;
  }

  std::expected<MethodExits, std::string> exits() {
    const Evaluation& run = evaluator_.result();
    MethodExits all{run.returns, run.heap};
    for (const Evaluation::Reached& r : run.obligations) {
      if (p_.shared.solver.refutes(r.when)) continue;
      std::optional<MethodExits::Throw> thrown = as_throw(r);
      if (!thrown) return std::unexpected(reason_for(r.obligation));
      all.throws.push_back(*std::move(thrown));
    }
    if (run.returns == kFalse) return std::unexpected("it never returns");
    return all;
  }

  /// The layouts of a constructor are those of any other object that the invariant admits.
  Container any_valid_object(syntax::ClassId of) {
    const Value object = m_.objects.typed(t_.fresh(reference_in({1, kLastInput}), 0),
                                          m_.objects.kinds({{of, Source::input}}));
    State s{.is_dead = false, .logs = evaluator_.result().heap};
    std::erase_if(s.logs, [&](const auto& log) {
      const std::optional<FieldId> field = m_.field_of(log.first);
      return !field || field->of != program_.statics;
    });
    p_.is_assuming = true;
    for (const syntax::ExprId assertion : program_.keeping.assertions) {
      const syntax::Invoke& call = syntax::invariant_call(program_, assertion);
      if (call.arguments.size() != (call.of_class ? 1U : 0U) ||
          !syntax::is_subclass(program_, of,
                               program_[call.of_class ? call.arguments[0] : call.object].type.of))
        continue;
      const Value holds = evaluator_.invoke(
          s, assertion, call, call.of_class ? std::vector{Value{}, object} : std::vector{object});
      m_.paths.assume(s, holds.term);
    }
    return {task_, p_.shared, object, m_.paths.reached(s)};
  }

  Answer of_constructor() {
    const auto ends = exits();
    if (!ends) return {.sentence = ends.error()};
    const Value made = program_.has_this() ? p_.operands[0] : evaluator_.result().value;
    if (m_.objects[made.kinds].size() != 1) return not_covered("it makes no object of one class");
    Container c = any_valid_object(m_.objects[made.kinds].front().of);
    const std::vector<Layout> layouts = layouts_of(c, p_.shared.walks.size());
    if (layouts.empty() || c.refutes(c.admitted)) return not_covered(kNoLayout);
    if (c.refutes(ends->returns)) return {.sentence = "it never returns"};
    Answer answer{.sentence = "the new object may have elements"};
    const std::set thrown(std::from_range,
                          ends->throws | std::views::transform(&MethodExits::Throw::name));
    const std::string sentence =
        thrown.empty()
            ? "it makes an object without elements"
            : fmt::format("it makes an object without elements, or throws {} and makes none",
                          fmt::join(thrown, " or "));
    NewObject object{ends->returns, ends->heap, made, {}};
    for (const auto& [i, p] : std::views::enumerate(program_[program_.entry].parameters))
      if (is_whole_number(p.type.resolved))
        object.numbers.emplace_back(task_.method.name_of_variable(p.name),
                                    p_.operands.at(static_cast<std::size_t>(i) + 1).term);
    for (const Layout& layout : layouts)
      if (std::ranges::any_of(
              layout.mismatches(layout, ends->heap, made, {Edit::Kind::clear}),
              [&](Term mismatch) { return c.refutes(t_.both(ends->returns, mismatch)); }))
        add({sentence, conventions_of(object, layout, c)}, layout, contents::Operation::construct,
            answer);
    return answer;
  }

  /// The sentence is that of the first layout.
  static void add(ProvedStatement statement, const Layout& layout, contents::Operation operation,
                  Answer& answer) {
    if (answer.kind != Answer::Kind::proved)
      answer = {Answer::Kind::proved, operation,
                fmt::format("{} (the elements, from the front, are {})", statement.sentence,
                            layout.name)};
    statement.conventions["the elements are"] = layout.name;
    answer.conventions.push_back(std::move(statement.conventions));
  }

  /// The method would run on another sequence than its callers have left.
  [[nodiscard]] bool is_written_by_invariant(const Layout& layout) const {
    return std::ranges::any_of(std::span(m_.effects.written).first(p_.admitted_writes),
                               [&](const Effects::Written& w) {
                                 return t_[w.object.term].sort.range.high > 0 &&
                                        std::ranges::contains(layout.columns, w.column);
                               });
  }

  [[nodiscard]] Call call_of(const MethodExits& ends) const {
    const syntax::Method& entry = program_[program_.entry];
    Call call{{}, {}, {evaluator_.result().value, entry.result.resolved}, ends.heap};
    for (std::size_t i = 0; i < entry.parameters.size(); ++i) {
      call.arguments.push_back({p_.operands[i + 1], entry.parameters[i].type.resolved});
      call.names.push_back(task_.method.name_of_variable(entry.parameters[i].name));
    }
    return call;
  }

  Answer of_method() {
    if (!program_.has_this() || p_.admitted.is_dead) return not_covered(kNoLayout);
    Container c(task_, p_.shared, p_.operands[0], m_.paths.reached(p_.admitted));
    std::vector<Layout> layouts = layouts_of(c, p_.admitted_walks);
    std::erase_if(layouts, std::bind_front(&SequenceProver::is_written_by_invariant, this));
    if (layouts.empty()) return not_covered(kNoLayout);
    const auto ends = exits();
    if (!ends) return {.sentence = ends.error()};
    const Call call = call_of(*ends);
    Answer answer{.sentence = "no statement about its sequence fits it"};
    for (const contents::Role& role : task_.question.roles) {
      for (const Layout& layout : layouts) {
        Searches searches(c, layout, evaluator_, p_.admitted.logs);
        for (const Statement& statement : statements_of(role, call, layout, c, searches)) {
          auto proof = proved(statement, *ends, layout, c);
          if (proof) {
            if (const std::size_t e = role.parameters.find('E');
                e < call.arguments.size() && layout.type.is_reference() &&
                !call.arguments[e].type.is_reference())
              proof->conventions["a box holds the type"] =
                  program_[program_.entry].parameters[e].type.name;
            add(*std::move(proof), layout, role.operation, answer);
            break;
          }
          if (answer.kind != Answer::Kind::proved && proof.error().progress > progress_) {
            progress_ = proof.error().progress;
            answer = {.sentence = proof.error().reason};
          }
        }
      }
      if (answer.kind == Answer::Kind::proved) break;
    }
    return answer;
  }

  const SequenceTask& task_;
  const syntax::Program& program_ = task_.method.program;
  EarlyInitialisers none_;
  Evaluator evaluator_;
  ByPositions& p_ = evaluator_.use_positions(task_.method);
  Memory& m_ = p_.shared.m;
  Terms& t_ = m_.t;
  int progress_ = -1;
};

}  // namespace

SequenceProof prove_sequence(const SequenceTask& task, const Limits& limits) {
  if (task.question.roles.empty()) return {not_covered("it has no role")};
  if (task.question.entries.value) return {not_covered("it holds the entries of a map")};
  if (has_invariant_of_tree(task))
    return {not_covered("its invariant recurses, or orders objects")};
  Meter meter(limits);
  SequenceProof proof;
  try {
    if (task.method.program.linker != nullptr) throw GiveUp{"the program is not complete"};
    proof.answer = SequenceProver(task, meter).run();
  } catch (const GiveUp& stop) {
    proof.why_not = stop.why;
  } catch (const std::bad_alloc&) {
    proof.why_not = "memory ran out";
  }
  if (proof.why_not)
    proof.answer = {Answer::Kind::open, task.question.roles.front().operation, *proof.why_not};
  proof.exhausted = meter.exhausted();
  return proof;
}

}  // namespace heapsum::prover
