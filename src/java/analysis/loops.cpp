// SPDX-License-Identifier: Apache-2.0
// Finds the natural loops of a method, and the counters that end them.
#include <heapsum/analysis/loops.hpp>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>

#include "loop_tests.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// Returns the instructions from which one of `ends` is reached without passing the head.
Instructions body_of_loop(std::size_t head, std::vector<std::size_t> ends,
                          const std::vector<std::vector<std::size_t>>& predecessors) {
  Instructions body{head};
  while (!ends.empty()) {
    const std::size_t at = ends.back();
    ends.pop_back();
    if (at > head && body.insert(at).second) ends.append_range(predecessors[at]);
  }
  return body;
}

std::optional<std::int64_t> integer_constant(const MethodPlace& in, const Word& word) {
  if (word.defs.size() != 1 || *word.defs.begin() < 0) return {};
  const Point at{in, static_cast<std::size_t>(*word.defs.begin())};
  const classfile::Operand& operand = at.instruction().operand;
  if (const auto* given = std::get_if<classfile::Immediate>(&operand)) return given->value;
  if (at.op() != Opcode::ldc && at.op() != Opcode::ldc2_w) return {};
  const classfile::Constant& c = at.file().pool[std::get<classfile::PoolOperand>(operand).constant];
  if (const auto* n = std::get_if<classfile::IntegerConstant>(&c)) return n->value;
  if (const auto* n = std::get_if<classfile::LongConstant>(&c)) return n->value;
  return {};
}

class Counters {
 public:
  Counters(Code& code, const Loop& loop) : code_(code), loop_(loop) {}

  /// Takes an instruction of the loop.
  bool is_test_of_counter(const Point& jump) {
    if (!is_within(jump.op(), Opcode::ifeq, Opcode::if_icmple)) return false;
    const bool falls_out = !loop_.body.contains(jump.index + 1);
    const std::size_t target = jump.in.method->code->index_of(targets(jump.instruction()).front());
    if (falls_out != loop_.body.contains(target) || can_avoid(code_, loop_, {jump.index}))
      return false;
    // The opcodes compare by ==, !=, <, >=, > and <=, in this order.
    const std::size_t relation =
        offset(jump.op() < Opcode::if_icmpeq ? Opcode::ifeq : Opcode::if_icmpeq, jump.op());
    const auto [left, right] = compared_by(jump);
    const auto meets = [&](const Word& counter, const Word& other) {
      return (other.defs.empty() || integer_constant(loop_.in, other)) &&
             visits_all_values(counter);
    };
    if (relation < 2)
      return (relation == 1) == falls_out && (meets(left, right) || meets(right, left));
    const bool jumps_if_less = relation == 2 || relation == 5;
    const int direction = jumps_if_less == falls_out ? 1 : -1;
    const auto approaches = [&](const Word& counter, int towards, const Word& other) {
      return moves(counter, towards) ? is_limit(other) || (towards > 0 && scales_counter(other) &&
                                                           computed_by(other)->op() >= Opcode::idiv)
                                     : scales_counter(counter) && is_limit(other);
    };
    return approaches(left, direction, right) || approaches(right, -direction, left);
  }

 private:
  /// A word without definitions stands for the 0 of a jump with one operand.
  std::pair<Word, Word> compared_by(const Point& jump) {
    const std::vector<Word>& words = code_.operands(jump);
    if (words.size() == 2) return {words[0], words[1]};
    const Point before{jump.in, jump.index - 1};
    if (is_within(before.op(), Opcode::lcmp, Opcode::dcmpg) &&
        words[0].is(static_cast<Def>(before.index)))
      return {code_.operands(before).front(), code_.operands(before).back()};
    return {words[0], {}};
  }

  [[nodiscard]] bool is_inside(Def def) const {
    return def == kUnknownDef || (def >= 0 && loop_.body.contains(static_cast<std::size_t>(def)));
  }

  /// The field is final, or the loop neither writes a field of its name nor calls anything.
  bool reads_fixed_field(const Point& at) {
    if (at.op() != Opcode::getfield && at.op() != Opcode::getstatic) return false;
    const auto place = code_.hierarchy().field(at.field());
    return place && (place->field->flags.is_final() ||
                     std::ranges::none_of(points_of(loop_), [&](const Point& other) {
                       const bool writes =
                           other.op() == Opcode::putfield || other.op() == Opcode::putstatic;
                       return writes ? other.field().name == at.field().name
                                     : classfile::is_call(other.op());
                     }));
  }

  /// Returns the instruction of the loop that computes the word, if there is only one.
  [[nodiscard]] std::optional<Point> computed_by(const Word& word) const {
    if (word.defs.size() != 1 || *word.defs.begin() < 0 || !is_inside(*word.defs.begin()))
      return {};
    return Point{loop_.in, static_cast<std::size_t>(*word.defs.begin())};
  }

  /// The word is a product or a quotient of counters and limits, as in `d * d <= n`. It passes its limit at some time that is not known.
  bool scales_counter(const Word& word) {
    const auto is_counter = [&](const Word& factor) {
      const auto cast = computed_by(factor);
      const Word& counter = cast && is_within(cast->op(), Opcode::i2l, Opcode::l2d)
                                ? code_.operands(*cast).front()
                                : factor;
      return moves(counter, 1);
    };
    const auto at = computed_by(word);
    if (!at || !is_within(at->op(), Opcode::imul, Opcode::ddiv)) return false;
    const std::vector<Word>& factors = code_.operands(*at);
    return is_counter(factors.back()) &&
           (is_counter(factors.front()) || (at->op() >= Opcode::idiv && is_limit(factors.front())));
  }

  /// The counter starts at a constant, and each step adds 1 to, or subtracts 1 from, the value with which the iteration began.
  bool visits_all_values(const Word& counter) {
    const auto step = std::ranges::find_if(counter.defs, [&](Def def) { return is_inside(def); });
    if (step == counter.defs.end() || (!moves(counter, 1) && !moves(counter, -1))) return false;
    const auto before = [&](Def def) -> const std::set<Def>& {
      return stepped_by({loop_.in, static_cast<std::size_t>(def)}).defs;
    };
    const std::set<Def>& at_head = before(*step);
    const auto is_start_or_unit_step = [&](Def def) {
      if (!is_inside(def)) return integer_constant(loop_.in, {.defs = {def}}).has_value();
      const Point at{loop_.in, static_cast<std::size_t>(def)};
      return std::abs(step_of(at)) == 1 && before(def) == at_head;
    };
    return std::ranges::all_of(at_head, is_start_or_unit_step);
  }

  /// No counter gets beyond the end of its type.
  bool is_limit(const Word& word) {
    if (const auto n = integer_constant(loop_.in, word)) {
      const std::int64_t size = *n < 0 ? ~*n : *n;
      return size != std::numeric_limits<std::int32_t>::max() &&
             size != std::numeric_limits<std::int64_t>::max();
    }
    if (std::ranges::none_of(word.defs, [&](Def def) { return is_inside(def); })) return true;
    if (word.defs.size() != 1 || *word.defs.begin() < 0) return false;
    const Point at{loop_.in, static_cast<std::size_t>(*word.defs.begin())};
    const bool is_pure = at.op() == Opcode::arraylength ||
                         is_within(at.op(), Opcode::iconst_m1, Opcode::ldc2_w) ||
                         reads_fixed_field(at) ||
                         (is_within(at.op(), Opcode::iadd, Opcode::i2s) && at.op() != Opcode::iinc);
    // An operand that is computed before this instruction cannot depend on it, so the recursion ends.
    return is_pure && std::ranges::all_of(code_.operands(at), [&](const Word& operand) {
             return !operand.defs.empty() && *operand.defs.rbegin() < static_cast<Def>(at.index) &&
                    is_limit(operand);
           });
  }

  [[nodiscard]] static bool adds(const Point& at) {
    return at.op() == Opcode::iadd || at.op() == Opcode::ladd;
  }

  /// Returns the operand of a step that is not its constant.
  const Word& stepped_by(const Point& step) {
    const std::vector<Word>& words = code_.operands(step);
    return adds(step) && integer_constant(step.in, words.front()) ? words.back() : words.front();
  }

  /// Returns the constant that the instruction adds to its other operand, or 0. Its size is at most 2.
  std::int64_t step_of(const Point& at) {
    if (const auto* by = std::get_if<classfile::Increment>(&at.instruction().operand))
      return std::clamp<std::int64_t>(by->by, -2, 2);
    if (!adds(at) && at.op() != Opcode::isub && at.op() != Opcode::lsub) return 0;
    const std::vector<Word>& words = code_.operands(at);
    const Word& constant = &stepped_by(at) == &words.front() ? words.back() : words.front();
    const std::int64_t n = integer_constant(at.in, constant).value_or(0);
    return std::clamp<std::int64_t>(n, -2, 2) * (adds(at) ? 1 : -1);
  }

  /// The word has one initial value, and each iteration changes it only by steps in this direction.
  bool moves(const Word& counter, int direction) {
    Instructions steps;
    std::set<Def> initial;
    for (std::vector<Def> pending(std::from_range, counter.defs); !pending.empty();) {
      const Def def = pending.back();
      pending.pop_back();
      if (def == kUnknownDef) return false;
      if (!is_inside(def)) {
        initial.insert(def);
      } else if (const Point at{loop_.in, static_cast<std::size_t>(def)};
                 steps.insert(at.index).second) {
        if (step_of(at) * direction <= 0) return false;
        pending.append_range(stepped_by(at).defs);
      }
    }
    const auto is_carried = [&](std::size_t step) {
      return std::ranges::any_of(stepped_by({loop_.in, step}).defs,
                                 [&](Def def) { return is_inside(def); });
    };
    return initial.size() == 1 && std::ranges::all_of(steps, is_carried) &&
           !can_avoid(code_, loop_, steps);
  }

  Code& code_;
  const Loop& loop_;
};

}  // namespace

std::vector<Loop> loops_of(Code& code, const MethodPlace& method) {
  std::map<std::size_t, std::vector<std::size_t>> back_jumps;  // by head
  const std::vector<Point> points = points_of(method);
  for (const Point& at : points)
    for (const classfile::Pc to : targets(at.instruction()))
      if (to <= at.instruction().pc)
        back_jumps[method.method->code->index_of(to)].push_back(at.index);
  if (back_jumps.empty() || !code.flow(method).is_understood()) return {};
  std::vector<std::vector<std::size_t>> predecessors(points.size());
  for (const Point& at : points)
    for (const std::size_t next : code.flow(method).successors(at.index))
      predecessors[next].push_back(at.index);
  std::vector<Loop> all;
  all.reserve(back_jumps.size());
  for (const auto& [head, ends] : back_jumps)
    all.push_back({method, head, body_of_loop(head, ends, predecessors)});
  std::ranges::stable_sort(all, {}, [](const Loop& loop) { return loop.body.size(); });
  return all;
}

bool is_counted(Code& code, const Loop& loop) {
  Counters counters(code, loop);
  return std::ranges::any_of(points_of(loop),
                             [&](const Point& at) { return counters.is_test_of_counter(at); });
}

}  // namespace heapsum::analysis
