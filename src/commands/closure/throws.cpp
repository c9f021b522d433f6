// SPDX-License-Identifier: Apache-2.0
#include "throws.hpp"

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/semantics/breadth_first.hpp>

#include "numbers.hpp"

namespace heapsum::closure {

namespace {

using callers::Throw;

/// An index that only the caller chooses fails with a negative or a huge value too. One that has passed a check does not.
bool may_be_wild(World& world, const Run& run, NumberTerm n) {
  constexpr std::int32_t kHuge = 1 << 30;
  guard::Terms& terms = world.terms();
  return world.may_hold(run.config.path, terms.less(n, literal_like(n, 0))) ||
         world.may_hold(run.config.path, terms.less(literal_like(n, kHuge), n));
}

bool asks_has_next(const Member& m) {
  return m.method != nullptr && m.method->code &&
         std::ranges::any_of(m.method->code->instructions, [&](const classfile::Instruction& i) {
           return classfile::is_call(i.opcode) && i.opcode != classfile::Opcode::invokedynamic &&
                  callers::iterator_call(called(*m.owner, i).name,
                                         called(*m.owner, i).descriptor) ==
                      IteratorCall::tests_next;
         });
}

bool is_of_program(const report::Cause::Frame& frame) {
  return frame.is_users || !classfile::is_of_the_runtime(frame.owner);
}

/// The caller has asked before it advanced, or a method of the structure iterates itself, and was not given its own receiver or a view.
bool is_of_careful_iteration(const Surface& surface, const Move& call, const report::Cause& cause) {
  if (call.test != nullptr) return true;
  if (cause.stack.empty()) return false;
  const report::Cause::Frame& thrower = cause.stack.front();
  const bool is_of_iterator = cause.thrown == "java/util/ConcurrentModificationException" ||
                              (cause.thrown == "java/util/NoSuchElementException" &&
                               callers::iterator_call(surface.api().hierarchy(), thrower.owner,
                                                      lower::stem_of_name(thrower.method),
                                                      "()") == IteratorCall::advances &&
                               asks_has_next(*call.member));
  const auto is_no_second_instance = [](From from) {
    return from.kind == From::Kind::held && from.index != 1;
  };
  return is_of_iterator && call.member->receiver == surface.owner() &&
         thrower.owner != surface.owner() &&
         std::ranges::count_if(call.operands, is_no_second_instance) == 1;
}

/// The method calls the JDK itself, and none of its instructions meets the test.
bool calls_jdk_without(const Move& call, const report::Cause& cause, const auto& test) {
  const classfile::Method* m = call.member->method;
  return m != nullptr && m->code && std::ranges::count_if(cause.stack, is_of_program) == 1 &&
         std::ranges::none_of(m->code->instructions, test);
}

bool only_passes_on(const Move& call, const report::Cause& cause) {
  return calls_jdk_without(call, cause,
                           [](const classfile::Instruction& i) { return !targets(i).empty(); });
}

/// No branch begins or ends before the failing call, and no method of the program runs before it.
bool follows_no_test(const Move& call, const report::Cause& cause) {
  const auto own = std::ranges::find_if(cause.stack, is_of_program);
  if (own == cause.stack.end()) return false;
  const auto is_early = [&](std::uint32_t pc) { return pc <= own->instruction.value_or(pc); };
  return calls_jdk_without(call, cause, [&](const classfile::Instruction& i) {
    if (classfile::is_call(i.opcode) && i.opcode != classfile::Opcode::invokedynamic)
      return i.pc != own->instruction && is_early(i.pc) &&
             !classfile::is_of_the_runtime(called(*call.member->owner, i).owner.name);
    return !targets(i).empty() && (is_early(i.pc) || std::ranges::any_of(targets(i), is_early));
  });
}

/// The exception has passed through a method that callers can call themselves, such as `peek`. A private test of the state is none.
bool is_from_other_member(const Surface& surface, const report::Cause& cause) {
  if (cause.stack.empty()) return false;
  return std::any_of(cause.stack.begin(), cause.stack.end() - 1, [&](const auto& frame) {
    return std::ranges::any_of(surface.members(), [&](const Member& m) {
      return m.method != nullptr && m.owner->name == frame.owner &&
             lower::may_be_lowered_as(m.method->name, frame.method);
    });
  });
}

}  // namespace

bool holds_element(World& world, const Run& run, Location root) {
  const Heap& heap = run.config.heap;
  bool holds = false;
  semantics::BreadthFirst<Location> objects;
  objects.reach(root);
  objects.walk([&](Location l, std::size_t) {
    const ClassFacts& of = world.facts(heap[l].of);
    holds |= l != root && world.surface().is_node(of.name);
    for (std::size_t slot = 0; slot < heap[l].fields.size(); ++slot) {
      if (l == kStatics && !world.facts(FieldSlot(slot)).is_state) continue;
      const Value& v = heap[l].fields[slot];
      if (const auto* n = std::get_if<NumberTerm>(&v))
        holds |= of.is_array && slot > 0 && !n->is_literal();
      const Location part = location_of(v);
      if (!part.is_object()) continue;
      const ClassFacts& kind = world.facts(heap[part].of);
      const bool is_leaf = run.is_opaque(part) || kind.is_value;
      holds |= l != root && of.is_jdks && (is_leaf || (!kind.is_jdks && !kind.is_lambda));
      if (!is_leaf && !kind.is_builder) objects.reach(part);
    }
  });
  return holds;
}

bool may_be_passed_on(Throw seen, const report::Cause& cause) {
  // An Optional is the result of a call, so its failure is one in using that.
  const auto is_of_optional = [](const report::Cause::Frame& frame) {
    return frame.owner.starts_with("java/util/Optional");
  };
  // An index that the method computes itself may be wrong for an empty collection alone.
  if (seen.thrown.ends_with("IndexOutOfBoundsException") ||
      seen.thrown.ends_with("/NegativeArraySizeException") ||
      std::ranges::any_of(cause.stack, is_of_optional))
    return false;
  seen.rejects_free_number = seen.rejects_other_argument = seen.is_documented = false;
  return callers::refusal_of(seen) == callers::Refusal::no_element;
}

Throw throw_of(World& world, const Start& start, const Run& run, const Move& call,
               const report::Cause& cause, const Blame& blame) {
  const bool breaks_loop = cause.is_of_plain_loop && !blame.rejects_data;
  Throw t{.thrown = cause.thrown,
          .by = blame.by,
          .has_frame_of_program = std::ranges::any_of(cause.stack, is_of_program),
          .is_of_careful_iteration =
              breaks_loop || is_of_careful_iteration(world.surface(), call, cause),
          .only_passes_on = only_passes_on(call, cause),
          .follows_no_test = follows_no_test(call, cause),
          .is_documented = blame.is_documented,
          .is_ignored = blame.is_ignored,
          .must_accept_empty = callers::must_accept_empty(call.member->callable.name.name,
                                                          call.member->callable.name.descriptor)};
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  const auto is_empty = [&] {
    return !holds_element(world, start.run,
                          first == 1 ? start.held[call.operands[0].index] : kStatics);
  };
  if (t.by == Throw::By::program) {
    t.is_structure_empty =
        t.must_accept_empty && is_from_other_member(world.surface(), cause) && is_empty();
    return t;
  }
  for (std::size_t n = first; n < call.operands.size(); ++n) {
    const bool is_source = n - first >= blame.sources.size() || blame.sources[n - first];
    const auto number = run.integers.find(n);
    // A cast of an element is an obstacle, so a cast that fails is of another object.
    if (number == run.integers.end())
      t.rejects_other_argument |= is_source && (call.operands[n].kind != From::Kind::any ||
                                                cause.thrown != "java/lang/ClassCastException");
    else if (may_be_wild(world, run, number->second))
      t.rejects_free_number |= is_source && cause.thrown != "java/lang/ClassCastException";
    else
      t.has_checked_number = true;
  }
  t.is_structure_empty = t.by == Throw::By::jdk && is_empty();
  return t;
}

}  // namespace heapsum::closure
