// SPDX-License-Identifier: Apache-2.0
#include "initializers.hpp"

#include <algorithm>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/descent.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::task {
namespace {

using semantics::Location;
using syntax::ExprId;
using syntax::FieldSlot;
using syntax::Initial;

class InitializerRuns {
 public:
  InitializerRuns(syntax::Program program, syntax::Roles& roles, std::optional<syntax::FieldOf> end)
      : program_(std::move(program)), roles_(roles), end_(std::move(end)) {}

  /// A run that reads nothing of the input, and nothing that changes later, is the same whenever it happens.
  void run(ExprId start, syntax::MethodId initializer) {
    constexpr std::uint64_t kMostSteps = 20'000;
    const ExprId rest = std::get<syntax::If>(program_[start].node).else_branch;
    const auto* steps = std::get_if<syntax::Begin>(&program_[rest].node);
    program_.methods[program_.entry.index()].body = steps != nullptr ? steps->body[0] : rest;
    const semantics::InputHeap input = semantics::default_input_heap(program_);
    std::set<FieldSlot> written;
    for (const ExprId e : explore::evaluated(program_, input, kMostSteps)) {
      const auto* read = std::get_if<syntax::ReadField>(&program_[e].node);
      const auto* write = std::get_if<syntax::WriteField>(&program_[e].node);
      if ((read != nullptr && read->of_class && !is_fixed(read->slot)) ||
          (write != nullptr && write->of_class && !roles_.initialized.contains(write->slot)))
        return;
      if (write != nullptr && write->of_class && is_fixed(write->slot) &&
          write->variable == program_[program_[initializer].owner].name &&
          is_written_only_by(write->slot, initializer))
        written.insert(write->slot);
    }
    explore::run_concretely(program_, input, kMostSteps, [&](const semantics::Config& end) {
      if (end.outcome().kind != semantics::OutcomeKind::returned) return;
      for (const auto& [e, m] : roles_.starts)
        if (m == initializer) roles_.initializations.insert(e);
      add_constants(end, written, program_[initializer].owner);
    });
  }

 private:
  [[nodiscard]] bool is_fixed(FieldSlot slot) const {
    return roles_.initialized.contains(slot) && !roles_.changing.contains(slot);
  }

  [[nodiscard]] bool is_written_only_by(FieldSlot slot, syntax::MethodId initializer) const {
    return std::ranges::none_of(roles_.starts, [&](const auto& other) {
      return other.second != initializer &&
             std::ranges::any_of(
                 syntax::subexpressions(program_, program_[other.second].body), [&](ExprId e) {
                   const auto* write = std::get_if<syntax::WriteField>(&program_[e].node);
                   return write != nullptr && write->of_class && write->slot == slot;
                 });
    });
  }

  static Location object_in(const semantics::Value& value) {
    const auto* reference = std::get_if<semantics::Reference>(&value);
    return reference != nullptr ? reference->location() : Location();
  }

  [[nodiscard]] std::optional<Initial> initial_of(const semantics::Config& c,
                                                  const semantics::Value& value, syntax::Type type,
                                                  Location sentinel) const {
    if (const auto* flag = std::get_if<guard::Formula>(&value)) return Initial{flag->is_true()};
    if (const auto* number = std::get_if<guard::NumberTerm>(&value))
      return type.is_floating() ? std::nullopt : std::optional(Initial{number->value()});
    const Location object = object_in(value);
    if (object.is_null()) return Initial{Initial::Null{}};
    if (object == sentinel) return Initial{Initial::Sentinel{}};
    const syntax::ClassId of = c.heap[object].of;
    if (!roles_.ordinal || of != type.of || program_[of].concrete.size() != 1 ||
        !syntax::is_subclass(program_, of, roles_.ordinal->first))
      return std::nullopt;
    const semantics::Value& ordinal = c.heap[object].fields[roles_.ordinal->second.index()];
    return Initial{Initial::OfEnum{of, std::get<guard::NumberTerm>(ordinal).value()}};
  }

  void add_constants(const semantics::Config& c, const std::set<FieldSlot>& written,
                     syntax::ClassId owner) {
    const auto& statics = c.heap[Location::input(program_.has_this() ? 1 : 0)].fields;
    const bool has_end = end_ && written.contains(end_->second);
    const Location sentinel = has_end ? object_in(statics[end_->second.index()]) : Location();
    for (const FieldSlot slot : written) {
      const auto value =
          initial_of(c, statics[slot.index()],
                     syntax::field(program_, *program_.statics, slot).type.resolved, sentinel);
      if (!value) continue;
      roles_.constants.emplace(slot, *value);
      // Another class may hold only some constants of an enum.
      if (const auto* constant = std::get_if<Initial::OfEnum>(&value->value);
          constant != nullptr && constant->of == owner)
        roles_.enums[constant->of] = std::max(roles_.enums[constant->of], constant->ordinal + 1);
    }
    if (sentinel.is_null()) return;
    roles_.end = end_;
    const syntax::ClassId of = roles_.class_of_end.emplace(c.heap[sentinel].of);
    for (FieldSlot f; f.index() < program_[of].fields.size(); ++f.value) {
      const syntax::Field& declared = syntax::field(program_, of, f);
      if (declared.is_gap() || declared.is_ghost || is_mark({of, f})) continue;
      if (const auto value =
              initial_of(c, c.heap[sentinel].fields[f.index()], declared.type.resolved, sentinel))
        roles_.fields_of_end.emplace(f, *value);
    }
    for (const syntax::MethodId m : roles_.after_initializers) add_earlier_values(program_[m].body);
  }

  [[nodiscard]] bool is_mark(const syntax::FieldOf& f) const {
    return std::ranges::any_of(roles_.stands_for, [&](const auto& mark) {
      return mark.second.second == f.second &&
             syntax::is_subclass(program_, f.first, mark.second.first);
    });
  }

  /// Each step of the method is `(var Object holder := (C $ f) in … (it $ g := (C $ before)) …)`, or of a form that is not read.
  void add_earlier_values(ExprId body) {
    for (const ExprId step : syntax::children(program_[body].node)) {
      const auto* let = std::get_if<syntax::Let>(&program_[step].node);
      const auto* holder =
          let != nullptr ? std::get_if<syntax::ReadField>(&program_[let->value].node) : nullptr;
      const bool is_of_end = holder != nullptr && holder->of_class && holder->slot == end_->second;
      for (const ExprId e : syntax::subexpressions(program_, step)) {
        const auto* write = std::get_if<syntax::WriteField>(&program_[e].node);
        if (write == nullptr || write->of_class || !roles_.fields_of_end.contains(write->slot) ||
            syntax::field_of(program_, *roles_.class_of_end, write->slot) !=
                syntax::field_of(program_, *write))
          continue;
        const auto* before = std::get_if<syntax::ReadField>(&program_[write->value].node);
        if (is_of_end && before != nullptr && before->of_class)
          roles_.fields_of_end.at(write->slot) = {Initial::Earlier{before->slot}};
        else
          roles_.fields_of_end.erase(write->slot);
      }
    }
  }

  syntax::Program program_;  // its entry runs one initializer
  syntax::Roles& roles_;
  std::optional<syntax::FieldOf> end_;
};

/// The initializers of the JDK are run only for an enum that is the type of a field of some object.
bool is_enum_in_field(const syntax::Program& program, const syntax::Roles& roles,
                      syntax::ClassId of) {
  if (!roles.ordinal || !syntax::is_subclass(program, of, roles.ordinal->first)) return false;
  const syntax::Type type{syntax::Type::Kind::object, of};
  for (syntax::ClassId c; c.index() < program.classes.size(); ++c.value)
    for (const syntax::Field& f : program[c].fields)
      if (!program[c].is_made() && f.type.resolved == type) return true;
  return false;
}

}  // namespace

void add_initial_state(const syntax::Program& program, syntax::Roles& roles) {
  constexpr std::size_t kMostInitializers = 16;
  const std::optional<syntax::FieldOf> end =
      syntax::descent_of(program, syntax::named_invariants(program), roles).end;
  const bool is_static = end && end->first == program.statics;
  if (end && !is_static && program.has_this() &&
      syntax::is_subclass(program, program.entry_owner, end->first))
    roles.end = end;
  std::map<syntax::MethodId, ExprId> own;
  for (const auto& [start, initializer] : roles.starts)
    if (!roles.foreign.contains(initializer) && own.size() < kMostInitializers)
      own.emplace(initializer, start);
  for (const auto& [start, initializer] : roles.starts)
    if (roles.foreign.contains(initializer) &&
        is_enum_in_field(program, roles, program[initializer].owner))
      own.emplace(initializer, start);
  if (own.empty()) return;
  InitializerRuns runs(program, roles, is_static ? end : std::nullopt);
  for (const auto& [initializer, start] : own) runs.run(start, initializer);
  const auto is_of_unknown_enum = [&](const auto& field) {
    const auto* constant = std::get_if<Initial::OfEnum>(&field.second.value);
    return constant != nullptr && !roles.enums.contains(constant->of);
  };
  std::erase_if(roles.constants, is_of_unknown_enum);
  std::erase_if(roles.fields_of_end, is_of_unknown_enum);
}

}  // namespace heapsum::task
