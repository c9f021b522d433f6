// SPDX-License-Identifier: Apache-2.0
// The user's call that led to a failure inside a library.
#include <heapsum/report/describe.hpp>

#include <algorithm>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/explore/witness.hpp>

namespace heapsum::report {

namespace {

constexpr std::uint64_t kStepsBeyondPath = 10'000;

/// The calls that are active where the path fails, the innermost first.
std::vector<syntax::ExprId> active_calls(const syntax::Program& program,
                                         const semantics::Config& failed,
                                         const std::function<semantics::InputHeap()>& input) {
  std::vector<syntax::ExprId> calls;
  failed.kont.each_of_oldest(failed.kont.depth(), [&](const semantics::Frame& frame) {
    if (const auto* call = std::get_if<semantics::PopTo>(&frame)) calls.push_back(call->call);
  });
  // An exception has unwound the stack, so a concrete run must find it again. That machine runs no contracts.
  if (!failed.kont.empty() || !input || !program.by_contract.empty()) return calls;
  for (const explore::Active& active :
       explore::calls_at_error(program, input(), failed.steps + kStepsBeyondPath))
    calls.push_back(active.at);
  if (std::ranges::find(calls, failed.outcome().where) == calls.end()) calls.clear();
  return calls;
}

std::optional<syntax::ExprId> innermost_of_user(
    const JavaView& java, const semantics::Config& ended,
    const std::function<semantics::InputHeap()>& input) {
  const semantics::Outcome& outcome = ended.outcome();
  if (!semantics::is_error(outcome.kind) || java.is_users(outcome.where)) return {};
  for (const syntax::ExprId call : active_calls(java.program(), ended, input))
    if (java.is_users(call)) return call;
  return {};
}

}  // namespace

std::optional<syntax::ExprId> library_call(const JavaView& java, const guard::Terms& terms,
                                           const semantics::Config& ended) {
  if (!ended.path.model()) return innermost_of_user(java, ended, {});
  return innermost_of_user(java, ended, [&] {
    return explore::witness(java.program(), terms, ended, ended.path.model());
  });
}

std::optional<syntax::ExprId> library_call(const JavaView& java, const semantics::InputHeap& input,
                                           const semantics::Config& ended) {
  return innermost_of_user(java, ended, [&] { return input; });
}

}  // namespace heapsum::report
