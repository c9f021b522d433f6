// SPDX-License-Identifier: Apache-2.0
#include "assertion_use.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::check {

namespace {

using analysis::Point;
using classfile::MethodPlace;
using classfile::Opcode;

class AssertionUse {
 public:
  AssertionUse(analysis::CallGraph& code, const std::vector<MethodPlace>& checkers)
      : code_(code), checkers_(checkers) {}

  bool behind(const MethodPlace& method) {
    const analysis::Reach how{.admits = [&](const analysis::Target& callee) {
      return code_.is_own(callee.to.owner->name) && !is_checker(callee.to);
    }};
    std::vector<MethodPlace> all = code_.reached({method}, how).found;
    // A static field may hold what an assertion of its initializer has done.
    for (const analysis::FieldAccess& read : own_effects(code_, all).reads)
      if (const auto initializer =
              code_.hierarchy().method(read.place.owner->name, "<clinit>", "()V");
          initializer && read.place.field->flags.is_static() &&
          code_.is_own(read.place.owner->name))
        all.append_range(code_.reached({*initializer}, how).found);
    return std::ranges::any_of(all, [&](const MethodPlace& m) { return m.method->code && in(m); });
  }

 private:
  [[nodiscard]] bool is_checker(const MethodPlace& m) const {
    return std::ranges::contains(checkers_, m.method, &MethodPlace::method);
  }

  bool in(const MethodPlace& method) {
    const std::vector<Point> points = analysis::points_of(method);
    const auto uses_flag = [](const Point& at, Opcode op) {
      return at.op() == op && at.field().name == classfile::kAssertionsOff;
    };
    const auto asks = [](const Point& at) {
      return at.op() == Opcode::invokevirtual && at.called().name == "desiredAssertionStatus";
    };
    if (std::ranges::count_if(points, asks) > std::ranges::count_if(points, [&](const Point& at) {
          return uses_flag(at, Opcode::putstatic);
        }))
      return true;
    return std::ranges::any_of(points | std::views::pairwise, [&](const auto& pair) {
      const auto& [flag, jump] = pair;
      return uses_flag(flag, Opcode::getstatic) && jump.op() == Opcode::ifne &&
             has_effect(method, skipped_by(jump, points));
    });
  }

  /// javac may let the jump pass further code, so the assertion ends at the first throw that none of its own jumps passes.
  static std::vector<Point> skipped_by(const Point& jump, const std::vector<Point>& points) {
    const classfile::Code& code = *jump.in.method->code;
    const std::size_t target = code.index_of(targets(jump.instruction()).front());
    const std::size_t end = target > jump.index ? target : points.size();
    std::vector<Point> all;
    for (std::size_t at = jump.index + 1, farthest = 0; at < end; ++at) {
      if (points[at].op() == Opcode::athrow && farthest <= at) break;
      all.push_back(points[at]);
      for (const classfile::Pc to : targets(points[at].instruction()))
        if (code.index_of(to) < end) farthest = std::max<std::size_t>(farthest, code.index_of(to));
    }
    return all;
  }

  /// Takes the instructions that the flag skips, up to the throw of the error.
  bool has_effect(const MethodPlace& method, const std::vector<Point>& skipped) {
    const auto calls_checker = [&](const Point& at) {
      return classfile::is_call(at.op()) &&
             std::ranges::any_of(code_.bodies(at.called(), at.op()),
                                 [&](const MethodPlace& m) { return is_checker(m); });
    };
    const auto stores = [](const Point& at) {
      return is_within(at.op(), Opcode::istore, Opcode::sastore) || at.op() == Opcode::iinc ||
             at.op() == Opcode::putfield || at.op() == Opcode::putstatic;
    };
    if (std::ranges::any_of(skipped, stores)) return true;
    std::vector<Point> others = skipped;
    std::erase_if(others, calls_checker);
    const analysis::Reach own{.admits = [&](const analysis::Target& callee) {
      return code_.is_own(callee.to.owner->name);
    }};
    // One call is that of the constructor of the error.
    if (code_.reached_by(others, own).found.empty() &&
        own_effects(code_, others).foreign_calls.size() <= 1)
      return false;
    const analysis::Effects found = effects(code_, others, own).found;
    const auto is_refusal = [&](const std::string& name) {
      return name != "java/lang/AssertionError" &&
             code_.hierarchy().is_below(name, std::string(classfile::kThrowable));
    };
    const auto is_check = [](const auto& call) {
      return analysis::is_among(call.second->name, "require* check*");
    };
    return std::ranges::any_of(found.allocated, is_refusal) ||
           std::ranges::any_of(found.foreign_calls, is_check) ||
           assertion_effects(code_, method, analysis::kAllEdges).found;
  }

  analysis::CallGraph& code_;
  const std::vector<MethodPlace>& checkers_;
};

}  // namespace

bool depends_on_assertions(analysis::CallGraph& code, const MethodPlace& method,
                           const std::vector<MethodPlace>& checkers) {
  return AssertionUse(code, checkers).behind(method);
}

}  // namespace heapsum::check
