// SPDX-License-Identifier: Apache-2.0
#include "faults.hpp"

#include <algorithm>

#include <heapsum/blame/cause.hpp>
#include <heapsum/blame/failed_runs.hpp>
#include <heapsum/callers/judge.hpp>
#include <heapsum/callers/writers.hpp>

namespace heapsum::testgen {

namespace {

constexpr std::uint64_t kMostStepsOfFault = 10'000'000;

/// Returns how the driver ends on the concrete machine; nothing if there is none, or if it does not end.
std::optional<Ran> run_of(const std::optional<drivers::Driver>& driver,
                          const drivers::Drivers& drivers) {
  if (!driver) return {};
  const auto target = drivers.target(*driver);
  return run(target->program, semantics::default_input_heap(target->program), {},
             kMostStepsOfFault);
}

/// As in `scan`, only the moves count. One without a test is allowed unless a run shows that its test is false.
bool is_careful(const calls::Sequence& sequence, const callers::Calls& calls,
                const drivers::Drivers& drivers) {
  const auto would_be_true = [&](std::size_t move, const callers::Call& test) {
    if (sequence.walk) return true;
    const auto ran = run_of(sequence.driver.asking(sequence.driver.given, move, test), drivers);
    const bool* is_true = ran && ran->result ? std::get_if<bool>(&*ran->result) : nullptr;
    return is_true == nullptr || *is_true;
  };
  return !drivers.breach(calls, {.rules = {callers::Rule::moves}, .would_be_true = would_be_true});
}

bool throws_too(const calls::Sequence& sequence, std::size_t call,
                const classfile::MethodPlace& writer, const drivers::Drivers& drivers) {
  if (sequence.walk) return false;
  const auto ran = run_of(sequence.driver.writing(sequence.driver.given, call, writer), drivers);
  return ran && ran->kind == semantics::OutcomeKind::exception;
}

}  // namespace

/// The input may have a null that the path does not need, so one counts only if the failing operand can come from it.
Fault Faults::of(const programs::Target& target, const Test& test) const {
  const report::JavaView view(target.program, java_of(target).value());
  report::Defect defect{};
  explore::run_concretely(target.program, test.input, kMostStepsOfFault,
                          [&](const semantics::Config& end) {
                            defect.cause = blame::cause_of(view, view.names(), test.input, end);
                          });
  if (!defect.cause) return Fault::of_program;
  for (report::Cause::Frame& frame : defect.cause->stack)
    frame.is_users &= !is_library(frame.owner);
  const analysis::Parameters sources = labeller_.parameters_behind(*defect.cause);
  std::erase_if(defect.cause->null_arguments,
                [&](std::size_t n) { return n < sources.size() && !sources[n]; });
  return of(std::move(defect), false);
}

Fault Faults::of(const calls::Sequence& sequence, const jvm::TestRun& run,
                 const drivers::Drivers& drivers) const {
  report::Defect defect = blame::defect_of({.exception = run.exception, .stack = run.stack},
                                           labeller_, std::bind_front(&Faults::is_library, this));
  defect.cause->filled_fields.emplace();  // nothing shows that the calls have set a field
  defect.scenario.calls = calls::calls_in(sequence, calls::statements_run(sequence, run), run);
  if (!is_careful(sequence, defect.scenario.calls, drivers)) return Fault::refused_call;
  if (!defect.cause->stack.empty())
    for (const classfile::MethodPlace& writer : drivers.refusing_writers(
             defect.scenario.calls, defect.cause->stack.back().owner, defect.cause->thrown))
      if (!callers::has_refusal_of_writer(defect.scenario.calls) &&
          throws_too(sequence, defect.scenario.calls.size() - 1, writer, drivers))
        callers::add_refusal_of_writer(writer, defect.scenario.calls);
  const bool passes_null = sequence.wish.has_null && callers::passes_null(defect.scenario.calls);
  return of(std::move(defect), passes_null);
}

Fault Faults::of(report::Defect defect, bool passes_null) const {
  labeller_.label(defect);
  if (defect.label == report::Label::rejected_argument) return Fault::refused_call;
  const bool is_of_null = defect.cause.value().thrown == "java/lang/NullPointerException" &&
                          (passes_null || defect.label == report::Label::null_argument);
  return is_of_null ? Fault::null_argument : Fault::of_program;
}

}  // namespace heapsum::testgen
