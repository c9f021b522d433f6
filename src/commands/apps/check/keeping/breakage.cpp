// SPDX-License-Identifier: Apache-2.0
#include "breakage.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/semantics/invariants.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "../labels/endless.hpp"
#include "failing_test.hpp"
#include "structure.hpp"

namespace heapsum::check {
namespace {

using report::Breakage;
using semantics::Config;
using semantics::Location;
using semantics::OutcomeKind;
using syntax::ExprId;

/// An endless invariant is watched for so many steps from its start.
constexpr std::uint64_t kStepsOfEndless = 30'000;

class BreakageWatch {
 public:
  BreakageWatch(report::NamedPlaces& places, ExprId assertion)
      : places_(places), program_(places.program()), assertion_(assertion) {}

  void see(const guard::Terms& terms, const Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval != nullptr && eval->expr == call_) begin_method(terms, c);
    if (eval != nullptr && eval->expr == assertion_) begin_invariant(terms, c);
    if (is_in_invariant_) {
      tests_.see(c);
      if (eval != nullptr && eval->expr == endless_at_) endless_on_ = tests_.node_at(c, eval->expr);
    } else if (is_in_method_) {
      note_write(c);
    }
  }

  void expect_endless(ExprId at) { endless_at_ = at; }

  Breakage take() && {
    const FailingTest test = endless_at_
                                 ? FailingTest{*endless_at_, endless_on_}
                                 : tests_.failing().value_or(FailingTest{body_of_invariant()});
    found_.test = places_[test.at];
    if (test.result) found_.result = *test.result ? "is true" : "is false";
    if (const auto& error = tests_.error(); error && !endless_at_) {
      found_.how = Breakage::How::fails;
      if (!test.result)
        found_.result = error->kind == OutcomeKind::invariant
                            ? "fails"
                            : fmt::format("ends in a {}", word(error->kind));
    }
    if (const syntax::MethodId m = syntax::invariant_call(program_, assertion_).target;
        syntax::implied_by(program_[m])) {
      found_.test = places_[program_[m].body];
      found_.test.text = syntax::meaning_of(program_, m);
      found_.result = "is broken";
    }
    if (endless_at_) found_.how = Breakage::How::never_ends;
    const Location node = after_.index.contains(test.node) ? test.node : subject_;
    mark(node);
    add_writes(node);
    found_.after = std::move(after_.lines);
    found_.picture = std::move(after_.picture);
    return std::move(found_);
  }

 private:
  struct Write {
    ExprId at;
    Location holder, value;
  };

  [[nodiscard]] ExprId body_of_invariant() const {
    return program_[syntax::invariant_call(program_, assertion_).target].body;
  }

  /// The state is one of the wrapper, which has the entry's parameters, and then its result.
  [[nodiscard]] StructurePrinter::Roots roots_of(const Config& c, std::size_t slots) const {
    const syntax::Method& entry = program_[program_.entry];
    StructurePrinter::Roots all;
    for (std::size_t i = program_.has_this() ? 0 : 1; i < slots; ++i)
      all.emplace_back(i == 0 ? "this"
                       : i > entry.parameters.size()
                           ? "result"
                           : places_.source().variable_name(entry.parameters[i - 1].name),
                       c.env[syntax::LocalSlot(i)]);
    return all;
  }

  void begin_method(const guard::Terms& terms, const Config& c) {
    is_in_method_ = true;
    const StructurePrinter::Roots roots =
        roots_of(c, 1 + program_[program_.entry].parameters.size());
    found_.before = printer_.shown(terms, c, roots).lines;
    std::vector<std::string> arguments;
    for (const auto& [name, value] : roots)
      if (std::string text = printer_.text_of(terms, c, value); text != name)
        arguments.push_back(fmt::format("{} = {}", name, text));
    found_.arguments = fmt::format("{}", fmt::join(arguments, ", "));
  }

  void begin_invariant(const guard::Terms& terms, const Config& c) {
    is_in_invariant_ = true;
    const syntax::Invoke& call = syntax::invariant_call(program_, assertion_);
    std::size_t slots = 1 + program_[program_.entry].parameters.size();
    for (const ExprId e :
         syntax::subexpressions(program_, call.of_class ? call.arguments[0] : call.object))
      if (const auto* variable = std::get_if<syntax::Variable>(&program_[e].node)) {
        slots = std::max(slots, variable->slot.index() + 1);
        subject_ = object_in(c.env[variable->slot]);
      }
    for (const ExprId e : syntax::subexpressions(program_, call.object) | std::views::reverse)
      if (const auto* outer = std::get_if<syntax::ReadField>(&program_[e].node))
        subject_ = object_in(c.heap[subject_].fields[outer->slot.index()]);
    after_ = printer_.shown(terms, c, roots_of(c, slots));
    if (const semantics::Thrown* x = semantics::thrown_before_invariant(program_, c.kont))
      found_.after_throw =
          fmt::format("{} at {}",
                      x->kind == OutcomeKind::exception
                          ? places_.source().class_name(c.heap[x->object.location()].of)
                          : fmt::format("a {}", word(x->kind)),
                      report::shown(places_[x->at]));
  }

  void note_write(const Config& c) {
    const auto* given = std::get_if<semantics::Return>(&c.control);
    if (given == nullptr || c.kont.empty()) return;
    std::optional<Write> write;
    if (const auto* k = std::get_if<semantics::WriteOf>(&c.kont.top())) {
      const auto& e = std::get<syntax::WriteField>(program_[k->at].node);
      write = {k->at, e.of_class ? Location() : object_in(c.env[e.object]),
               object_in(given->value)};
    } else if (const auto* index = std::get_if<semantics::RightOf>(&c.kont.top())) {
      if (const auto* e = std::get_if<syntax::WriteElement>(&program_[index->at].node))
        write = {index->at, object_in(c.env[e->array]), object_in(given->value)};
    }
    if (write && !places_.is_internal(write->at)) writes_.push_back(*write);
  }

  void mark(Location node) {
    const auto at = after_.index.find(node);
    if (at == after_.index.end()) return;
    found_.node = printer_.name_of(node);
    after_.lines[at->second] += "  <- fails here";
    after_.picture.objects[at->second].name += " (fails here)";
  }

  void add_writes(Location node) {
    const auto is_of_node = [&](const Write& w) { return w.holder == node || w.value == node; };
    found_.are_writes_of_node = !node.is_null() && std::ranges::any_of(writes_, is_of_node);
    std::set<ExprId> listed;
    for (const Write& write : writes_)
      if ((!found_.are_writes_of_node || is_of_node(write)) && listed.insert(write.at).second)
        found_.writes.push_back(places_[write.at]);
  }

  report::NamedPlaces& places_;
  const syntax::Program& program_;
  const ExprId assertion_, call_ = syntax::kept_call(program_);
  StructurePrinter printer_{places_};
  TestWatch tests_{places_.source()};
  Breakage found_;
  ShownStructure after_;
  std::vector<Write> writes_;
  Location subject_, endless_on_;
  bool is_in_method_ = false, is_in_invariant_ = false;
  std::optional<ExprId> endless_at_;
};

const explore::Seen kNothing = [](const guard::Terms&, const Config&) {};

/// Returns the step at which the run begins the assertion.
std::optional<std::uint64_t> start_of(const syntax::Program& program,
                                      const semantics::InputHeap& input, ExprId assertion,
                                      std::uint64_t most_steps) {
  std::optional<std::uint64_t> step;
  bool is_last = false;
  const auto look = [&](const guard::Terms&, const Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval == nullptr || !syntax::is_kept(program, eval->expr)) return;
    is_last = eval->expr == assertion;
    step = c.steps;
  };
  explore::follow_concretely(program, input, most_steps, look, kNothing);
  return is_last ? step : std::nullopt;
}

}  // namespace

std::optional<Breakage> breakage_of(report::NamedPlaces& places, const semantics::InputHeap& input,
                                    ExprId assertion, std::uint64_t most_steps) {
  const syntax::Program& program = places.program();
  std::optional<semantics::Outcome> end;
  explore::run_concretely(program, input, most_steps, [&](const Config& c) { end = c.outcome(); });
  if (end && (end->kind != OutcomeKind::invariant || end->where != assertion)) return std::nullopt;
  BreakageWatch watch(places, assertion);
  if (!end) {
    const auto start = start_of(program, input, assertion, most_steps);
    const auto at = start ? repeated_state(program, input, *start) : std::nullopt;
    if (!at) return std::nullopt;
    watch.expect_endless(*at);
    most_steps = *start + kStepsOfEndless;
  }
  explore::follow_concretely(
      program, input, most_steps,
      [&](const guard::Terms& terms, const Config& c) { watch.see(terms, c); }, kNothing);
  return std::move(watch).take();
}

bool needs_inner_fields(const syntax::Program& program, const semantics::InputHeap& input,
                        std::uint64_t most_steps) {
  std::set<syntax::FieldOf> outer;
  for (const ExprId assertion : program.keeping.assertions)
    outer.merge(syntax::field_use(program, syntax::subexpressions(program, assertion)).reads);
  bool needs = false;
  const auto look = [&](const guard::Terms&, const Config& c) {
    const auto* given = std::get_if<semantics::Return>(&c.control);
    const auto* read = given != nullptr && !c.kont.empty()
                           ? std::get_if<semantics::ReadOf>(&c.kont.top())
                           : nullptr;
    if (read == nullptr || object_in(given->value) != Location::input(0)) return;
    const auto& e = std::get<syntax::ReadField>(program[read->at].node);
    const auto* call = std::get_if<semantics::PopTo>(c.kont.newest_where(
        [](const semantics::Frame& k) { return std::holds_alternative<semantics::PopTo>(k); }));
    needs |= !outer.contains(syntax::field_of(program, e)) && call != nullptr &&
             program[call->callee].role != syntax::Method::Role::wrapper &&
             !syntax::field(program, program.entry_owner, e.slot).is_ghost;
  };
  if (!outer.empty()) explore::follow_concretely(program, input, most_steps, look, kNothing);
  return needs;
}

}  // namespace heapsum::check
