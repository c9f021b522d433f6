// SPDX-License-Identifier: Apache-2.0
#include <heapsum/blame/cause.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include <heapsum/drivers/drivers.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/semantics/deferred.hpp>

namespace heapsum::blame {

namespace {

using explore::Active;
using semantics::OutcomeKind;

constexpr std::uint64_t kStepsAfterPath = 10'000;

/// A run-time error gets its object where it is caught, which is the next one that the run allocates.
semantics::Location object_of(const semantics::Config& c, const semantics::Thrown& thrown) {
  const bool has_object = thrown.object.is_certain() && thrown.object.location().is_object();
  return has_object ? thrown.object.location() : semantics::Location::made(c.heap.made_count());
}

bool is_driver(std::string_view owner) {
  return owner.substr(owner.rfind('/') + 1).starts_with(drivers::kDriver);
}

bool is_generated(const report::JavaView& java, const syntax::Method& m) {
  const std::string_view owner = java.internal_name(m.owner);
  return owner.empty() || m.role == syntax::Method::Role::wrapper || is_driver(owner) ||
         !lower::host_of_lambda(owner).empty();
}

bool is_plain(const report::JavaView& java, const semantics::InputHeap& input) {
  const syntax::Program& program = java.program();
  if (program.has_this() || is_driver(java.internal_name(program[program.entry].owner)))
    return false;
  // The JDK's own methods get its objects with arbitrary private fields.
  const bool is_in_jdk = classfile::is_of_the_runtime(java.names().entry_owner);
  for (std::size_t i = semantics::given_inputs(program); i < input.objects.size(); ++i) {
    const syntax::ClassId of = input.objects[i].of;
    if (is_in_jdk && java.internal_name(of).starts_with("java/util/")) return false;
    if (!syntax::is_array(program, of) && !java.extends(of, "java/lang/Enum") &&
        !java.is_result_list(of) && !classfile::is_of_the_runtime(java.internal_name(of)))
      return false;
  }
  for (std::size_t f = 0; program.statics && f < input.objects[0].fields.size(); ++f)
    if (java.field(*program.statics, syntax::FieldSlot(f)).role ==
        report::JavaField::Role::initial_value)
      return false;
  return true;
}

/// Returns the fields that have held an object at some time, in every object that has them. An inherited field counts for each
/// class on the way, since bytecode may name it by any of them.
std::vector<std::string> filled_fields(const report::JavaView& java,
                                       const semantics::InputHeap& input, std::uint64_t steps) {
  const syntax::Program& program = java.program();
  std::map<std::tuple<std::size_t, syntax::ClassId, std::size_t>, bool>
      was_filled;  // by object and slot
  const auto look = [&](const guard::Terms&, const semantics::Config& c) {
    for (std::size_t i = 0; i < c.heap.made_count(); ++i) {
      const semantics::Object& object = c.heap[semantics::Location::made(i)];
      if (!java.is_users(java.internal_name(object.of))) continue;
      for (std::size_t f = 0; f < object.fields.size(); ++f)
        if (const auto* held = std::get_if<semantics::Reference>(&object.fields[f]))
          was_filled[{i, object.of, f}] |= held->is_certain() && held->location().is_object();
    }
  };
  const auto before_write = [&](const guard::Terms& terms, const semantics::Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval != nullptr && std::holds_alternative<syntax::WriteField>(program[eval->expr].node) &&
        program[eval->expr].type.is_reference() && java.is_users(eval->expr))
      look(terms, c);
  };
  explore::follow_concretely(program, input, steps, before_write, look);
  std::map<std::string, bool> by_name;
  for (const auto& [place, is_filled] : was_filled) {
    const auto& [object, of, slot] = place;
    for (const syntax::ClassId above : program[of].is_a) {
      const std::string name = std::string(java.internal_name(above)) + '.' +
                               java.field(of, syntax::FieldSlot(slot)).name;
      by_name.try_emplace(name, true).first->second &= is_filled;
    }
  }
  std::vector<std::string> all;
  for (const auto& [name, is_filled] : by_name)
    if (is_filled) all.push_back(name);
  return all;
}

}  // namespace

bool throws_variable(const syntax::Program& program, syntax::ExprId at) {
  const auto* statement = std::get_if<syntax::Throw>(&program[at].node);
  return statement != nullptr &&
         std::holds_alternative<syntax::Variable>(program[statement->value].node);
}

std::optional<Raised> first_raised(const syntax::Program& program,
                                   const semantics::InputHeap& input,
                                   const semantics::Config& failed) {
  if (!failed.kont.empty() || !program.throwable)
    return Raised{failed.outcome().kind, active_methods(program, failed, failed.outcome().where)};
  return first_raised(program, input, failed.steps + kStepsAfterPath);
}

std::optional<Raised> first_raised(const syntax::Program& program,
                                   const semantics::InputHeap& input, std::uint64_t most_steps) {
  if (!program.by_contract.empty()) return {};  // the concrete machine runs no contracts
  std::map<semantics::Location, Raised> by_object;
  std::optional<Raised> last;
  std::map<semantics::Location, syntax::ExprId> last_at;
  bool was_thrown = false;
  const auto each = [&](const guard::Terms&, const semantics::Config& c) {
    const auto* thrown = std::get_if<semantics::Thrown>(&c.control);
    // A throw that leaves a model takes the place of the call.
    if (was_thrown && thrown != nullptr)
      last_at.insert_or_assign(object_of(c, *thrown), thrown->at);
    if (std::exchange(was_thrown, thrown != nullptr) || thrown == nullptr) return;
    const semantics::Location object = object_of(c, *thrown);
    // After a `finally`, the same throw goes on.
    const bool goes_on = (last && last->stack.front().at == thrown->at) ||
                         (last_at.contains(object) && last_at.at(object) == thrown->at);
    if (!by_object.contains(object) || !(goes_on || throws_variable(program, thrown->at)))
      by_object.insert_or_assign(object,
                                 Raised{thrown->kind, active_methods(program, c, thrown->at)});
    last = by_object.at(object);
  };
  explore::follow_concretely(program, input, most_steps, each,
                             [](const guard::Terms&, const semantics::Config&) {});
  return last;
}

std::vector<std::size_t> null_arguments(const syntax::Program& program,
                                        const semantics::Config& ended) {
  std::vector<std::size_t> all;
  std::vector<semantics::Event> events;
  constexpr std::size_t kFirst = 1;  // a static method has a slot for `this` too
  for (std::size_t i = 0; i < program[program.entry].parameters.size(); ++i) {
    const auto* given = std::get_if<semantics::Reference>(&(*ended.roots)[kFirst + i]);
    if (given == nullptr) continue;
    const auto tests_null = [&](const guard::Symbol& atom) {
      return atom.fact.form == guard::Fact::Form::same && atom.fact.b == guard::kNullTerm &&
             atom.fact.a == given->location().index();
    };
    if (semantics::deferred::has_tested(ended, tests_null)) all.push_back(i);
    const guard::Formula is_null = ended.current(*given).guard_of(semantics::Location::null());
    if (is_null.is_false()) continue;
    if (events.empty()) events = ended.history.events();
    if (is_null.is_true() || std::ranges::any_of(events, [&](const semantics::Event& e) {
          return !e.forced && e.added == is_null;
        }))
      all.push_back(i);
  }
  return all;
}

std::vector<Active> active_methods(const syntax::Program& program, const semantics::Config& state,
                                   syntax::ExprId at) {
  std::vector<Active> all;
  state.kont.each_of_oldest(state.kont.depth(), [&](const semantics::Frame& frame) {
    if (const auto* call = std::get_if<semantics::PopTo>(&frame))
      all.push_back({call->callee, std::exchange(at, call->call)});
  });
  all.push_back({program.entry, at});
  return all;
}

report::Cause cause_at(const report::JavaView& java, const semantics::InputHeap& input,
                       const std::vector<Active>& stack) {
  const syntax::Program& program = java.program();
  report::Cause cause;
  for (const Active& active : stack) {
    const syntax::Method& m = program[active.in];
    if (is_generated(java, m)) continue;
    const std::string owner(java.internal_name(m.owner));
    const std::uint32_t line = program.source.place(program[active.at].where.begin).line;
    cause.stack.push_back(
        {owner, m.name, line, java.is_users(active.at) && !owner.starts_with("heapsum/Lawful")});
    if (const auto at = java.names().instructions.find(active.at);
        at != java.names().instructions.end())
      cause.stack.back().instruction = at->second;
  }
  cause.is_plain = is_plain(java, input);
  return cause;
}

report::Cause cause_of(const report::JavaView& java, const lower::JavaNames& names,
                       const semantics::InputHeap& input, const semantics::Config& failed) {
  const syntax::Program& program = java.program();
  const semantics::Outcome& outcome = failed.outcome();
  const Raised raised =
      first_raised(program, input, failed)
          .value_or(Raised{outcome.kind, active_methods(program, failed, outcome.where)});
  report::Cause cause = cause_at(java, input, raised.stack);
  cause.thrown = jvm::thrown_by(outcome.kind, program, names, outcome.of);
  std::ranges::replace(cause.thrown, '.', '/');
  cause.is_by_throw = raised.kind == OutcomeKind::exception;
  cause.null_arguments = null_arguments(program, failed);
  if (cause.thrown == "java/lang/NullPointerException" &&
      is_driver(java.internal_name(program[program.entry].owner)))
    cause.filled_fields = filled_fields(java, input, failed.steps + kStepsAfterPath);
  return cause;
}

}  // namespace heapsum::blame
