// SPDX-License-Identifier: Apache-2.0
#include <heapsum/blame/failed_runs.hpp>

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::blame {
namespace {

using report::Defect;
using report::OutcomeKind;

// The exceptions that instructions raise.
constexpr auto kRaised = std::to_array<std::pair<std::string_view, OutcomeKind>>({
    {"java.lang.NullPointerException", OutcomeKind::null_dereference},
    {"java.lang.ClassCastException", OutcomeKind::class_cast},
    {"java.lang.ArithmeticException", OutcomeKind::division_by_zero},
    {"java.lang.NegativeArraySizeException", OutcomeKind::negative_size},
    {"java.lang.ArrayIndexOutOfBoundsException", OutcomeKind::index_out_of_bounds},
    {"java.lang.ArrayStoreException", OutcomeKind::array_store},
});

/// A stack trace begins where the exception is constructed.
bool is_constructed(const Labeller& labeller, const report::Cause& cause) {
  const report::Cause::Frame& top = cause.stack.front();
  const classfile::Method* m = labeller.method_of(top);
  if (m == nullptr || !m->code) return false;
  const classfile::ClassFile& c = *labeller.classes().find(top.owner).value();
  return std::ranges::any_of(m->code->instructions, [&](const classfile::Instruction& i) {
    return i.opcode == classfile::Opcode::invokespecial &&
           called(c, i).owner.name == cause.thrown &&
           m->code->line_of(i.pc).value_or(0) == top.line;
  });
}

}  // namespace

Defect defect_of(const jvm::FailedRun& run, const Labeller& labeller,
                 const std::function<bool(const std::string&)>& is_library) {
  Defect d;
  report::Cause& cause = d.cause.emplace();
  for (const auto& [owner, method, line] : run.stack) {
    cause.stack.push_back({owner, method, line, !is_library(owner)});
    if (cause.stack.back().is_users && d.where.line == 0) d.where.line = line;
  }
  d.kind = OutcomeKind::cut;
  d.scenario.outcome = {java::Outcome::Kind::never_ends};
  if (run.exception.empty() || run.stack.empty()) return d;
  d.scenario.outcome = {java::Outcome::Kind::throws, run.exception};
  cause.thrown = run.exception;
  std::ranges::replace(cause.thrown, '.', '/');
  d.kind = run.exception == "java.lang.AssertionError" ? OutcomeKind::assertion_failure
                                                       : OutcomeKind::exception;
  for (const auto& [name, kind] : kRaised)
    if (name == run.exception && !is_constructed(labeller, cause)) d.kind = kind;
  cause.is_by_throw = d.kind == OutcomeKind::exception;
  if (cause.is_by_throw) d.exception = classfile::simple_name(cause.thrown);
  return d;
}

}  // namespace heapsum::blame
