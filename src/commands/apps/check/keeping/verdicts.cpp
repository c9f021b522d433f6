// SPDX-License-Identifier: Apache-2.0
#include "verdicts.hpp"

#include <fmt/format.h>

#include "refusals.hpp"

namespace heapsum::check {

using report::Label;

namespace {

void add_hints(verdict::Table& method) {
  for (const report::Defect* d : method.defects()) {
    if (!d->kept.refusal.empty() || d->kind != report::OutcomeKind::exception || d->is_known)
      continue;
    if (!d->kept.other_input.empty())
      method.add(verdict::Note{fmt::format("{} also throws on a structure that is not empty: {}",
                                           shown(d->where), d->kept.other_input)});
    if (d->label == Label::rejected_argument && d->cause && d->cause->is_by_throw)
      method.add(verdict::Note{fmt::format(
          "if the throw at {} is intended, `@throws {}` in the method's Javadoc excuses it",
          shown(d->where), d->exception)});
  }
}

}  // namespace

void weigh_kept_defects(const Settings& settings, verdict::Table& method) {
  method.doubt([&](const report::Defect& d) -> std::optional<std::string> {
    const bool is_in_doubt =
        d.kept.breakage || (settings.excuses_refusals && d.kept.refusal.empty());
    if (!d.kept.needs_inner_fields || !d.made_by.empty() || !is_in_doubt) return std::nullopt;
    return fmt::format(
        "{}: {}: {}, but only for fields of the inner object that no calls were found to build",
        shown(d.where), title(d), d.where.readable_text());
  });
  for (report::Defect* d : method.defects())
    if (d->kept.breakage && !d->not_made.empty()) {
      d->not_made = "none were found that break the invariant";
      d->label_reason =
          "either the method is faulty, or the checker is too weak and admits this input, which "
          "no calls build";
    }
  if (settings.excuses_refusals) add_hints(method);
}

report::Verdict apart_from_refusals(const Settings& settings, const verdict::Table& method) {
  if (!settings.excuses_refusals || method.confirmed().empty()) return method.verdict();
  verdict::Table excused = method;
  excuse_refusals(excused.defects());
  return excused.gate();
}

void excuse_guessed_laws(const Settings& settings, const std::vector<report::Defect*>& defects) {
  for (report::Defect* d : defects)
    if (d->kept.is_law_by_name && !settings.requires_contents) {
      d->is_warning = true;
      d->label_reason += "; only --contents or --fail-on law counts it";
    }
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
