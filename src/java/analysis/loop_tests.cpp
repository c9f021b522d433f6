// SPDX-License-Identifier: Apache-2.0
#include "loop_tests.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/verify.hpp>

#include "frames.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// The domain of dependences. A word has instructions, and a parameter() for each local variable that it has passed through.
struct Dependences {
  using Word = std::set<Def>;
  static constexpr bool kJoinsEverywhere = false;

  const Loop& loop;
  const Instructions& calls;
  Word tested{};

  static bool join(Word& into, const Word& more) {
    const std::size_t before = into.size();
    into.insert_range(more);
    return into.size() > before;
  }
  static Word caught() { return {}; }
  static Word loaded(const Frame<Word>& frame, std::size_t local, std::size_t n) {
    Word word = frame.locals[local + n];
    word.insert(parameter(local));
    return word;
  }
  static void visit(std::size_t, const Frame<Word>&) {}
  static void along(std::size_t, Exit, const std::vector<Word>&, Frame<Word>&) {}

  void compute(std::size_t index, const std::vector<Word>& taken, Frame<Word>& frame) {
    const Point at{loop.in, index};
    const Opcode op = at.op();
    const bool is_inside = loop.body.contains(index);
    Word result;
    for (const Word& word : taken) result.insert_range(word);
    const bool reads_heap = is_element_access(op) || op == Opcode::getfield ||
                            op == Opcode::getstatic || classfile::is_call(op);
    if (op == Opcode::new_ || (is_inside && reads_heap)) result.insert(static_cast<Def>(index));
    if (is_inside && (!targets(at.instruction()).empty() || calls.contains(index)))
      tested.insert_range(result);
    if (is_inside && is_element_access(op)) tested.insert_range(taken[1]);
    if (is_inside && is_integer_division(op)) tested.insert_range(taken.back());
    if (op != Opcode::iinc)
      frame.stack.insert(frame.stack.end(), stack_effect(at.file(), at.instruction()).puts, result);
  }

  static bool is_integer_division(Opcode op) {
    return op == Opcode::idiv || op == Opcode::ldiv || op == Opcode::irem || op == Opcode::lrem;
  }
};

}  // namespace

std::vector<Point> Slice::points_in(const Loop& loop) const {
  std::vector<Point> all;
  for (const std::size_t at : instructions)
    if (loop.body.contains(at)) all.push_back({loop.in, at});
  return all;
}

Slice slice_of_tests(const Loop& loop, const Instructions& calls) {
  const classfile::Method& method = *loop.in.method;
  Dependences domain{loop, calls};
  const Frame<Dependences::Word> first{
      std::vector<Dependences::Word>(classfile::used_locals(method))};
  Frames(domain, *loop.in.owner->file, *method.code, first).solve();
  Slice slice;
  for (const Def def : domain.tested)
    if (def < 0)
      slice.locals.insert(static_cast<std::size_t>(-1 - def));
    else
      slice.instructions.insert(static_cast<std::size_t>(def));
  return slice;
}

std::vector<Point> points_of(const Loop& loop) {
  return loop.body | std::views::transform([&](std::size_t at) {
           return Point{loop.in, at};
         }) |
         std::ranges::to<std::vector>();
}

bool can_avoid(Code& code, const Loop& loop, const Instructions& avoided) {
  const Flow& flow = code.flow(loop.in);
  Instructions seen;
  for (std::vector<std::size_t> pending{loop.head}; !pending.empty();) {
    const std::size_t at = pending.back();
    pending.pop_back();
    if (!loop.body.contains(at) || avoided.contains(at) || !seen.insert(at).second) continue;
    const std::vector<std::size_t> next = flow.successors(at);
    if (std::ranges::contains(next, loop.head)) return true;
    pending.append_range(next);
  }
  return false;
}

}  // namespace heapsum::analysis
