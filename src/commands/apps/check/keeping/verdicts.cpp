// SPDX-License-Identifier: Apache-2.0
#include "verdicts.hpp"

#include <fmt/format.h>

#include "refusals.hpp"

namespace heapsum::check {

using report::Label;

void weigh_kept_defects(const Settings& settings, verdict::Table& method) {
  method.doubt([&](const report::Defect& d) -> std::optional<std::string> {
    const bool is_in_doubt =
        d.kept.breakage || (settings.excuses_refusals && d.kept.refusal.empty());
    if (!d.kept.needs_inner_fields || !d.made_by.empty() || !is_in_doubt) return std::nullopt;
    return fmt::format(
        "{}: {}: {}, but only for fields of the inner object that no calls were found to build",
        shown(d.where), title(d), d.where.readable_text());
  });
}

void excuse_refusals(const std::vector<report::Defect*>& defects) {
  for (report::Defect* d : defects) {
    if (!d->kept.refusal.empty()) {
      d->label = d->kept.refusal == kNullArgument ? Label::null_argument : Label::rejected_argument;
      d->label_reason = d->kept.refusal;
    }
    d->is_warning = d->is_known || !d->kept.refusal.empty();
  }
}

}  // namespace heapsum::check
