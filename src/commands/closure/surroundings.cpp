// SPDX-License-Identifier: Apache-2.0
// The steps in which code meets its surroundings: the caller's callbacks, the output streams, and the order of a hash table.
#include <numeric>

#include <heapsum/lower/origin.hpp>

#include "alike.hpp"
#include "opaque.hpp"
#include "pieces.hpp"
#include "texts.hpp"

namespace heapsum::closure {
namespace {

/// A hash table with more entries has too many orders.
constexpr std::size_t kMostShuffled = 5;

/// Returns the lowered name of a method on the stack; the innermost has depth 0.
std::string_view method_on_stack(World& world, const Run& run, int depth) {
  const auto* call =
      std::get_if<semantics::PopTo>(run.config.kont.newest_where([&](const semantics::Frame& k) {
        return std::holds_alternative<semantics::PopTo>(k) && depth-- == 0;
      }));
  return call == nullptr ? std::string_view() : world.program()[call->callee].name;
}

bool give_up_on_order(Run& run) {
  run.give_up(Rule::arguments_are_symbolic, "depends on the order of a hash table");
  return true;
}

}  // namespace

/// Only a pair keeps what is printed.
bool OpaqueSteps::on_stream(Run& run, const syntax::Method& m, Meaning meaning,
                            std::span<const Value> operands) {
  const Location on = location_of(operands[0]);
  // The class of an exception stands for its trace. The model then runs as usual.
  if (meaning == Meaning::stack_trace && on.is_object() && world_.surface().is_pair())
    run.pair.printed.at(run.pair.is_in_new_version ? 1 : 0)
        .push_back({Location::null(), characters_of(without_twins(class_of(run, on).name))});
  if (meaning < Meaning::print || !on.is_object() || run.is_opaque(on) ||
      !class_of(run, on).is_jdks)
    return false;
  std::optional<Run::Text> text;
  if (meaning == Meaning::print_format && world_.surface().is_trusting())
    text = formatted_text(world_, run, location_of(operands[1]), location_of(operands[2]));
  else if (meaning == Meaning::print_line && operands.size() == 1)
    text = {.pieces = Pieces()};
  else if (meaning <= Meaning::print_line && is_leaf(run, operands[1]) &&
           (!std::holds_alternative<Reference>(operands[1]) || !is_blank(operands[1])))
    text = text_of(world_, run, operands[1], m);
  const Value result = meaning == Meaning::print_format ? operands[0] : blank_of(m.result.resolved);
  has_compared_ |= run.is_opaque(location_of(operands.back())) &&
                   class_of(run, location_of(operands.back())).name == kElement;
  if (!world_.surface().is_pair()) return text && finish_step(run, result);
  if (!text || !text->pieces) {
    run.give_up(Rule::arguments_are_symbolic, "prints a text that cannot be compared");
    return true;
  }
  if (meaning == Meaning::print_line) text->pieces->push_back({Reference(), "%n"});
  std::vector<Pairing::Printed>& all = run.pair.printed.at(run.pair.is_in_new_version ? 1 : 0);
  for (Piece& piece : *text->pieces) {
    if (all.empty() || all.back().stream != on) all.push_back({on, {}});
    all.back().text.push_back(std::move(piece));
  }
  return finish_step(run, result);
}

/// Elements have one class, so that they can be compared with each other.
ClassId OpaqueSteps::class_of_result(const syntax::Method& m) {
  const ClassId declared = m.result.resolved.of;
  if (world_.facts(declared).name != classfile::kObject) return declared;
  for (std::size_t n = 0; n < world_.program().classes.size(); ++n)
    if (world_.facts(ClassId(n)).name == kElement) return ClassId(n);
  return declared;
}

/// A lawful callback returns any value, and does not call back. It must get nothing by which it could change the state later.
bool OpaqueSteps::call_back(Run& run, const syntax::Method& m, std::span<const Value> operands) {
  const Location on = location_of(operands[0]);
  const std::string& type = class_of(run, on).name;
  // Makers supply the objects of these interfaces.
  if (!world_.surface().is_trusting() || type == kComparator || type == "java/lang/Iterable")
    return false;
  const classfile::Method* function = callers::function_of(world_.surface().api(), type);
  if (function == nullptr || !lower::may_be_lowered_as(function->name, m.name) ||
      function->type->parameters.size() + 1 != operands.size())
    return false;
  const auto is_harmless = [&](const Value& v) {
    return is_leaf(run, v) &&
           !(location_of(v).is_object() && class_of(run, location_of(v)).is_builder);
  };
  if (!std::ranges::all_of(operands, is_harmless))
    return refuse(run, Rule::held_objects_are_state, "passes an object of its own to", on);
  has_called_back_ = true;
  if (run.pair.is_in_new_version && repeat_callback(run, operands)) return true;
  const auto returning = [&](Run& side, const Value& result) {
    if (world_.surface().is_pair() && !side.pair.is_in_new_version)
      side.pair.callbacks.push_back(
          {on, {operands.begin() + 1, operands.end()}, result, side.pair.printed_so_far()});
    return finish_step(side, result);
  };
  syntax::Type result = m.result.resolved;
  if (!function->type->returns) return returning(run, blank_of(result));
  run.has_free_result = true;
  if (result.is_reference()) {
    result.of = class_of_result(m);
    if (!run.has_null_result) {
      Run side = run;
      side.has_null_result = true;
      returning(forks_.emplace_back(std::move(side)), Reference());
    }
  }
  return returning(run, run.any_value(result, world_.terms()));
}

/// The new version gets the results that the old one got, as long as it makes the same calls.
bool OpaqueSteps::repeat_callback(Run& run, std::span<const Value> operands) {
  Pairing& pair = run.pair;
  if (pair.difference) return false;
  if (pair.repeated == pair.callbacks.size() ||
      pair.callbacks[pair.repeated].on != location_of(operands[0]) ||
      pair.callbacks[pair.repeated].printed != pair.printed_so_far())
    pair.difference = Pairing::Difference{};
  for (std::size_t n = 1; n < operands.size() && !pair.difference; ++n)
    pair.difference =
        differ_as_values(world_, run, pair.callbacks[pair.repeated].arguments[n - 1], operands[n]);
  if (!pair.difference) return finish_step(run, pair.callbacks[pair.repeated++].result);
  pair.difference->what = "may call back differently";
  return false;
}

/// The model of HashMap asks whether it may choose an order. An iterator that is on its way keeps the one that it has.
bool OpaqueSteps::ask_for_order(Run& run) {
  if (!world_.surface().is_trusting() ||
      !lower::may_be_lowered_as("read$table", method_on_stack(world_, run, 0)))
    return give_up_on_order(run);
  return finish_step(
      run, guard::constant(!lower::may_be_lowered_as("nextNode", method_on_stack(world_, run, 1))));
}

/// Continues with each order of the one bin.
bool OpaqueSteps::shuffle(Run& run, Location table) {
  const Heap& heap = run.config.heap;
  const Value bins = world_.field(heap[table], "table");
  const Value changes = world_.field(heap[table], "modCount");
  if (run.shuffled.contains(table) && is_same_value(run.shuffled.at(table), changes))
    return finish_step(run, bins);
  if (!location_of(bins).is_object() || heap[location_of(bins)].fields.size() < 2)
    return give_up_on_order(run);
  std::vector<Location> nodes;
  for (Location l = location_of(heap[location_of(bins)].fields[1]);
       l.is_object() && nodes.size() <= kMostShuffled;
       l = location_of(world_.field(heap[l], "next")))
    nodes.push_back(l);
  const Value size = NumberTerm::literal(static_cast<std::int32_t>(nodes.size()));
  if (nodes.empty() || nodes.size() > kMostShuffled ||
      !is_same_value(world_.field(heap[table], "size"), size))
    return give_up_on_order(run);
  const FieldSlot next = world_.slot_of(heap[nodes[0]], "next").value();
  run.shuffled.insert_or_assign(table, changes);
  std::vector<std::size_t> order(nodes.size());
  std::iota(order.begin(), order.end(), 0);
  while (std::ranges::next_permutation(order).found) {
    Run side = run;
    side.config.heap.put(location_of(bins), FieldSlot(1), Reference(nodes[order[0]]));
    for (std::size_t n = 0; n < order.size(); ++n)
      side.config.heap.put(nodes[order[n]], next,
                           n + 1 < order.size() ? Reference(nodes[order[n + 1]]) : Reference());
    finish_step(forks_.emplace_back(std::move(side)), bins);
  }
  return finish_step(run, bins);
}

}  // namespace heapsum::closure
