// SPDX-License-Identifier: Apache-2.0
// Finds the instructions by which a loop makes progress. Fields are told apart by their declarations, and not by their objects.
#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>

#include "loop_tests.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

bool is_local_store(Opcode op) { return is_within(op, Opcode::istore, Opcode::astore); }

/// Returns the local variable that the instruction loads, stores or increments.
std::optional<std::size_t> local_slot_of(const classfile::Instruction& i) {
  if (const auto* by = std::get_if<classfile::Increment>(&i.operand)) return by->index;
  const auto* local = std::get_if<classfile::Local>(&i.operand);
  return local != nullptr ? std::optional<std::size_t>(local->index) : std::nullopt;
}

class Progress {
 public:
  /// Looks into at most so many callees of each call.
  Progress(CallGraph& code, const Loop& loop, std::size_t callees)
      : code_(code),
        loop_(loop),
        callees_(callees),
        tests_(slice_of_tests(loop, throwing_calls())),
        read_(effects_of(tests_.points_in(loop))) {}

  Instructions instructions() {
    Instructions all;
    for (const Point& at : points_of(loop_))
      if (writes_tested_local(at) || writes_tested_heap(at)) all.insert(at.index);
    return all;
  }

 private:
  Effects effects_of(const std::vector<Point>& points) {
    return callees_ == 0 ? own_effects(code_, points)
                         : effects(code_, points, {kEvidentCalls, callees_}).found;
  }

  Instructions throwing_calls() {
    const auto is_check = [](const auto& call) {
      return is_among(call.second->name, "*Exact checkIndex checkFrom* orElseThrow");
    };
    const auto is_throwable = [&](const std::string& name) {
      return code_.hierarchy().is_below(name, std::string(classfile::kThrowable));
    };
    Instructions all;
    for (const Point& at : points_of(loop_)) {
      if (!classfile::is_call(at.op())) continue;
      const Effects found = effects_of({at});
      if (std::ranges::any_of(found.foreign_calls, is_check) ||
          std::ranges::any_of(found.allocated, is_throwable))
        all.insert(at.index);
    }
    return all;
  }

  /// An iteration may read the value that the variable has at the head.
  bool is_live_at_head(std::size_t slot) {
    Instructions seen;
    for (std::vector<std::size_t> pending{loop_.head}; !pending.empty();) {
      const Point at{loop_.in, pending.back()};
      pending.pop_back();
      if (!loop_.body.contains(at.index) || !seen.insert(at.index).second) continue;
      if (local_slot_of(at.instruction()) != slot)
        pending.append_range(code_.flow(at.in).successors(at.index));
      else if (!is_local_store(at.op()))
        return true;
    }
    return false;
  }

  bool writes_tested_local(const Point& at) {
    if (!is_local_store(at.op()) && at.op() != Opcode::iinc) return false;
    const std::size_t slot = local_slot_of(at.instruction()).value();
    return tests_.locals.contains(slot) && is_live_at_head(slot);
  }

  /// Before the loop ends, the object is stored or passed on, so a test may reach it by another name.
  bool escapes(const Point& allocation) {
    return std::ranges::any_of(code_.flow(loop_.in).uses(static_cast<Def>(allocation.index)),
                               [&](const Operand& use) {
                                 const Opcode op = Point{loop_.in, use.at}.op();
                                 return use.at <= *loop_.body.rbegin() && op != Opcode::areturn &&
                                        (use.word > 0 || op == Opcode::putstatic ||
                                         op == Opcode::invokestatic || op == Opcode::invokedynamic);
                               });
  }

  /// The receiver is an object that the method has allocated, and that no test uses.
  bool has_untested_receiver(const Point& call) {
    if (call.in.method != loop_.in.method || !classfile::is_call(call.op()) ||
        call.op() == Opcode::invokestatic)
      return false;
    return std::ranges::all_of(code_.operands(call).front().defs, [&](Def def) {
      return def >= 0 && call.def(def).op() == Opcode::new_ &&
             !tests_.instructions.contains(static_cast<std::size_t>(def)) &&
             !escapes(call.def(def));
    });
  }

  bool may_write(const Point& at, const classfile::MethodRef& ref) {
    const std::string owner(ref.owner.name);
    if (ref.name == "<init>" || has_untested_receiver(at)) return false;
    if (is_among(ref.name, "next* previous toArray random")) return true;
    if (is_in(owner, "java/lang/", "Math StrictMath")) return false;
    const Use use = use_of(code_.hierarchy(), owner, ref);
    return use == Use::unknown || use == Use::writes || use == Use::copies_into;
  }

  bool writes_tested_heap(const Point& at) {
    if (tests_.points_in(loop_).empty()) return false;
    const Effects written = effects_of({at});
    const auto is_read = [&](const FieldAccess& write) {
      return std::ranges::any_of(read_.reads, [&](const FieldAccess& read) {
        return read.place.field == write.place.field;
      });
    };
    const bool has_foreign_write =
        std::ranges::any_of(written.foreign_calls,
                            [&](const auto& call) { return may_write(call.first, *call.second); });
    const bool reads_contents = !read_.element_reads.empty() || !read_.foreign_calls.empty();
    return written.calls_abstract || written.has_missing_field ||
           std::ranges::any_of(written.writes, is_read) ||
           (reads_contents && (has_foreign_write || !written.element_stores.empty()));
  }

  CallGraph& code_;
  const Loop& loop_;
  const std::size_t callees_;
  const Slice tests_;
  const Effects read_;  // by the tests
};

}  // namespace

/// Most loops show their progress without any callee.
std::optional<Instructions> progress_unless_idle(CallGraph& code, const Loop& loop) {
  Instructions progress;
  for (const std::size_t callees : {std::size_t{0}, kMostCalleesOfLoop}) {
    progress.merge(Progress(code, loop, callees).instructions());
    if (!can_avoid(code, loop, progress)) return {};
  }
  return progress;
}

}  // namespace heapsum::analysis
