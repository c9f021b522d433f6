// SPDX-License-Identifier: Apache-2.0
// The user's call that led to a failure inside a library.
#include <heapsum/report/describe.hpp>

#include <algorithm>

#include <heapsum/explore/concrete.hpp>

namespace heapsum::report {

namespace {

constexpr std::uint64_t kStepsBeyondPath = 10'000;

/// The calls that are active where the path fails, the innermost first.
std::vector<syntax::ExprId> active_calls(
    const syntax::Program& program, const semantics::Config& failed,
    const std::function<std::optional<semantics::InputHeap>()>& input) {
  std::vector<syntax::ExprId> calls;
  failed.kont.each_of_oldest(failed.kont.depth(), [&](const semantics::Frame& frame) {
    if (const auto* call = std::get_if<semantics::PopTo>(&frame)) calls.push_back(call->call);
  });
  // An exception has unwound the stack, so a concrete run must find it again. That machine runs no contracts.
  if (!failed.kont.empty() || !program.by_contract.empty()) return calls;
  const auto heap = input();
  if (!heap) return calls;
  for (const explore::Active& active :
       explore::calls_at_error(program, *heap, failed.steps + kStepsBeyondPath))
    calls.push_back(active.at);
  if (std::ranges::find(calls, failed.outcome().where) == calls.end()) calls.clear();
  return calls;
}

}  // namespace

std::optional<syntax::ExprId> library_call(
    const FrontEnd& source, const semantics::Config& ended,
    const std::function<std::optional<semantics::InputHeap>()>& input) {
  const semantics::Outcome& outcome = ended.outcome();
  if (!semantics::is_error(outcome.kind) || source.is_users(outcome.where)) return {};
  for (const syntax::ExprId call : active_calls(source.program(), ended, input))
    if (source.is_users(call)) return call;
  return {};
}

}  // namespace heapsum::report
