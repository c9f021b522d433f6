// SPDX-License-Identifier: Apache-2.0
// Recognizes the loops that are meant to run until something outside the call ends them.
#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>

#include "loop_tests.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// Handlers do not count, since an exception is no test of the loop.
bool leads_to_return(const Loop& loop) {
  const classfile::Code& code = *loop.in.method->code;
  Instructions seen;
  for (std::vector<std::size_t> pending{loop.head}; !pending.empty();) {
    const std::size_t at = pending.back();
    pending.pop_back();
    if (at >= code.instructions.size() || !seen.insert(at).second) continue;
    const classfile::Instruction& i = code.instructions[at];
    if (is_within(i.opcode, Opcode::ireturn, Opcode::return_)) return true;
    for (const classfile::Pc to : targets(i)) pending.push_back(code.index_of(to));
    if (goes_on(i)) pending.push_back(at + 1);
  }
  return false;
}

std::optional<OpenEnd> open_end_of_call(const classfile::MethodRef& ref) {
  const std::string_view owner = ref.owner.name, name = ref.name;
  if (is_in(owner, "java/lang/", "System Runtime") && is_among(name, "exit halt"))
    return OpenEnd::exits_jvm;
  if ((owner == "java/lang/System" && is_among(name, "nanoTime currentTimeMillis")) ||
      (owner.starts_with("java/time/") && is_among(name, "now millis instant")) ||
      (owner == "java/util/Date" && name == "<init>" && ref.type->parameters.empty()) ||
      (owner == "java/util/Calendar" && name == "getInstance"))
    return OpenEnd::reads_clock;
  if (is_in(owner, "java/",
            "io/File io/Console io/RandomAccessFile io/DataInput net/* nio/channels/* nio/file/* "
            "util/Scanner lang/Process lang/ref/*") ||
      is_among(owner, "*Reader *InputStream"))
    return OpenEnd::reads_input;
  if (is_in(owner, "java/", "util/concurrent/atomic/* lang/invoke/VarHandle"))
    return OpenEnd::reads_volatile;
  if (is_in(owner, "java/util/concurrent/", "ThreadLocalRandom Callable")) return {};
  if (is_in(owner, "java/", "lang/Thread util/concurrent/*") || name == "wait")
    return OpenEnd::waits;
  return {};
}

/// The call is that of a functional interface. A comparison or an iteration has a contract, and is no callback.
bool is_callback(Code& code, const Point& at) {
  if (at.op() != Opcode::invokeinterface) return false;
  const std::string owner(at.called().owner.name);
  if (code.is_jdks(owner))
    return is_in(owner, "java/", "util/function/* lang/Runnable util/concurrent/Callable");
  const classfile::ClassFile* type = code.hierarchy().find(owner).file;
  return type != nullptr && type->interfaces.empty() &&
         std::ranges::count_if(type->methods, [](const auto& m) { return !m.code; }) == 1;
}

std::vector<Point> with_callees(CallGraph& code, std::vector<Point> points) {
  for (const MethodPlace& m : code.reached_by(points, {kEvidentCalls, kMostCalleesOfLoop}).found)
    points.append_range(points_of(m));
  return points;
}

/// The tests use the result of a callback, or they poll only fields, which any callback of the loop may set.
bool depends_on_callback(CallGraph& code, const Loop& loop, const std::vector<Point>& all) {
  const auto has_callback = [&](const std::vector<Point>& points) {
    return std::ranges::any_of(points, [&](const Point& at) { return is_callback(code, at); });
  };
  if (!has_callback(all)) return false;
  const Slice tests = slice_of_tests(loop);
  const classfile::Method& m = *loop.in.method;
  const std::size_t parameters = m.type->parameter_slots() + (m.flags.is_static() ? 0 : 1);
  const bool only_polls =
      !tests.points_in(loop).empty() && tests.locals.lower_bound(parameters) == tests.locals.end();
  return only_polls || has_callback(with_callees(code, tests.points_in(loop)));
}

}  // namespace

std::optional<OpenEnd> open_end_of(CallGraph& code, const Loop& loop) {
  if (!leads_to_return(loop)) return OpenEnd::written_as_endless;
  const std::vector<Point> all = with_callees(code, points_of(loop));
  const Effects found = own_effects(code, all);
  if (std::ranges::any_of(found.reads, [](const FieldAccess& read) {
        return read.place.field->flags.is_volatile();
      }))
    return OpenEnd::reads_volatile;
  for (const auto& [at, ref] : found.foreign_calls)
    if (const auto end = open_end_of_call(*ref)) return end;
  // A method that holds the lock throughout lets no other thread in.
  const auto takes_lock = [](const Point& at) {
    return at.op() == Opcode::monitorenter || at.in.method->flags.is_synchronized();
  };
  if (!loop.in.method->flags.is_synchronized() && std::ranges::any_of(all, takes_lock))
    return OpenEnd::waits;
  return depends_on_callback(code, loop, all) ? std::optional(OpenEnd::asks_callback)
                                              : std::nullopt;
}

}  // namespace heapsum::analysis
