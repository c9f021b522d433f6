// SPDX-License-Identifier: Apache-2.0
// heapsum prob: how likely outcomes, paths and places are.
#include "prob.hpp"

#include <fmt/format.h>

#include <heapsum/apps/prob/prob.hpp>
#include <heapsum/apps/view/view.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/findings/on_page.hpp>
#include <heapsum/task/task.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "profile.hpp"

namespace heapsum::cli {

namespace {

report::Decimals decimals_of(const options::Prob& options) {
  constexpr std::uint32_t kOfTheThesis = 5;
  if (options.is_thesis)
    return {options.digits.value_or(kOfTheThesis), report::Decimals::Form::cut};
  return {.digits = options.digits.value_or(report::Decimals{}.digits)};
}

void write_page(const report::Probabilities& found, const programs::Target& target,
                report::Decimals decimals, std::ostream& out) {
  report::Page page(out, found.of.entry, view::sources(target));
  report::add_to(page, found, decimals);
  page.end();
}

void write(report::Probabilities found, const programs::Target& target,
           const options::Prob& options, const OpenReport<options::ProbFormat>& to) {
  std::ostream& out = to.out->stream();
  const bool is_text = to.kind == options::ProbFormat::text;
  const report::Decimals decimals = decimals_of(options);
  const bool is_quiet = is_text && options.quiet && to.file == options.output;
  if (is_quiet) found.paths.clear();
  found.as_tree = is_text && options.tree && !is_quiet;
  if (is_text && options.rows && found.paths.size() > *options.rows)
    found.paths.erase(found.paths.begin() + static_cast<std::ptrdiff_t>(*options.rows),
                      found.paths.end());
  switch (to.kind) {
    case options::ProbFormat::text: return report::write_text(found, decimals, out);
    case options::ProbFormat::json: return report::write_json(found, decimals, out);
    case options::ProbFormat::html: return write_page(found, target, decimals, out);
    case options::ProbFormat::svg: return report::write_svg(found, decimals, out);
  }
}

/// What a picture has no room for.
void say_why(const report::Probabilities& found) {
  for (const std::string& remark : found.remarks) fmt::print(stderr, "heapsum: note: {}\n", remark);
  for (const std::string& reason : found.reasons)
    fmt::print(stderr, "heapsum: some outcomes are not known: {}\n", reason);
  if (found.inputs == 0)
    fmt::print(stderr, "heapsum: no input within these bounds satisfies the assumptions\n");
}

}  // namespace

int run_prob(const options::Prob& options) {
  catch_interrupts();
  RunBudget budget(options.how.how.budget);
  prob::Settings how = options.how;
  if (std::string why = cli::add_profile(options.profile, options.what.encoding, how); !why.empty())
    return complain(why, kBadInput);
  const auto read = programs::read_with_classes(options.what, how.how.budget.timeout_seconds);
  if (!read) return complain(read.error(), kBadInput);
  const programs::Target& target = read.value().methods.front();
  how.omitted = programs::omitted_fields(read.value());
  const auto opened = open_reports(options, {options.what.program, options.profile});
  if (!opened) return complain(opened.error(), kUsage);

  budget.attach(how.how.budget);
  Progress progress(options.progress, task::Clock::now(), "");
  const auto found = prob::probabilities(
      target, how, [&](const explore::Result& so_far) { progress.show(so_far); });
  budget.end_watch();
  progress.erase();
  if (!found) return complain(found.error(), kUsage);
  for (const auto& to : opened.value()) write(found.value(), target, options, to);
  if (options.format == options::ProbFormat::svg) say_why(found.value());
  if (!finish_all(opened.value())) return kUsage;
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  return found.value().inputs == 0 || !found.value().reasons.empty() ? kInconclusive : kDone;
}

}  // namespace heapsum::cli
