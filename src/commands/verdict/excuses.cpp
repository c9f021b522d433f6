// SPDX-License-Identifier: Apache-2.0
#include "excuses.hpp"

#include <string_view>

#include <fmt/format.h>

namespace heapsum::verdict {

namespace {

/// Returns why the excused defect may hide one that is not; empty if it cannot.
std::string_view risk_of(const report::Defect& d, const Assessment& method) {
  using report::Label;
  if (!d.is_known && d.label.value_or(Label::unreached_state) == Label::unreached_state)
    return "fails in a state for which no calls were found";
  if (method.rests_on_states) return {};
  // A proof leaves out the source locations of defects, whoever calls them and with whatever arguments.
  if (!method.is_proved) return {};
  // The proof on trees covers the calls without that null apart from those with it. It treats a library's throw alike.
  if ((d.label == Label::null_argument || d.thrown_at) && !d.kept.refusal.empty() &&
      method.induction && method.induction->is_any_size)
    return {};
  if (!d.is_known && d.label == Label::null_argument)
    return "may fail without a null argument beyond the bounds";
  const bool is_in_callee = d.cause && d.cause->stack.size() > 1 && !d.cause->is_by_throw;
  return d.thrown_at || (!d.is_known && is_in_callee)
             ? "may fail for another call beyond the bounds"
             : "";
}

}  // namespace

Excuse excuse_of(const report::Defect& excused, const Assessment& method) {
  if (excused.is_of_law() && !excused.is_known)
    return {Coverage::open, "it has a counterexample that --fail-on leaves out"};
  if (!excused.is_known && excused.is_outside_states && method.has_closed_states)
    return {Coverage::within_accepted_bounds, "not counted: defects that --fail-on leaves out"};
  if (const std::string_view risk = risk_of(excused, method); !risk.empty())
    return {Coverage::open, fmt::format("{} {}", shown(excused.where), risk)};
  if (!excused.is_known && !excused.kept.refusal.empty())
    return {Coverage::all, "not counted: refusals"};
  return {Coverage::all, excused.is_known ? "not counted: defects in the baseline"
                                          : "not counted: defects that --fail-on leaves out"};
}

}  // namespace heapsum::verdict
