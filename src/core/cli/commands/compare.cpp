// SPDX-License-Identifier: Apache-2.0
// heapsum compare: each mode within each bound, one table of it all.
#include "compare.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>
#include <sstream>

#include <fmt/format.h>

#include <heapsum/apps/compare/compare.hpp>
#include <heapsum/apps/view/view.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>

#include <heapsum/cli/budget/run_budget.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/job/job.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>

namespace heapsum::cli {

namespace {

using report::Comparison;
using report::ComparisonRow;

void write_page(const Comparison& c, const programs::Target& target, std::ostream& out) {
  report::Page page(out, c.entry, view::sources(target));
  page.add(c);
  page.end();
}

void write(report::Comparisons c, const programs::Target& target, options::TableFormat format,
           std::ostream& out) {
  switch (format) {
    case options::TableFormat::text: return report::write_text(c, out);
    case options::TableFormat::csv: return report::write_csv(c, out);
    case options::TableFormat::json: return report::write_json(c, out);
    case options::TableFormat::html: return write_page(c.front(), target, out);
    case options::TableFormat::markdown: return report::write_markdown(c, out);
    case options::TableFormat::latex: return report::write_latex(c, out);
  }
}

struct Picture {
  const char *extension, *last_word;
  report::PlotFormat format;
};
constexpr std::array kPictures{Picture{".svg", "</svg>", report::PlotFormat::svg},
                               Picture{".png", "IEND", report::PlotFormat::png},
                               Picture{".pdf", "%%EOF", report::PlotFormat::pdf}};

/// False, with the complaint printed, where there is no picture.
bool plot(report::Comparisons c, const std::string& file) {
  std::ostringstream script;
  const auto* kind = std::ranges::find_if(
      kPictures, [&](const Picture& one) { return has_extension(file, one.extension); });
  if (kind == kPictures.end()) {
    kind = kPictures.begin();
    if (std::filesystem::path(file).has_extension())
      fmt::print(stderr,
                 "{}: warning: the plot is an SVG; --plot writes .svg, .png and .pdf files\n",
                 file);
  }
  report::write_plot(c, kind->format, script);
  const auto picture = compare::drawn(script.str());
  if (!picture) return complain(fmt::format("heapsum: error: {}\n", picture.error()), 0) != 0;
  // gnuplot does not notice a failed write.
  if (picture.value().find(kind->last_word) == std::string::npos)
    throw WriteFailure(file, "the output of gnuplot is incomplete");
  write_file(file, picture.value());
  return true;
}

std::vector<std::string> files_compared(const options::Compare& options) {
  std::vector<std::string> all = options.what.more;
  all.push_back(options.what.program);
  return all;
}

/// What would be a pity to find out only after the measurement, ready to print.
std::string obstacle(const options::Compare& options) {
  if (options.plot.empty()) return "";
  if (!compare::has_gnuplot())
    return "heapsum: error: --plot needs gnuplot, which is not installed\n  hint: on Debian, apt "
           "install gnuplot-nox\n";
  const auto picture = open_output(options.plot, files_compared(options));
  return picture ? "" : picture.error();
}

/// A line on standard error for each row, while it is measured.
compare::OnProgress progress_of(options::When when, const std::string& row) {
  const auto line = std::make_shared<Progress>(when, std::chrono::steady_clock::now(), row + ": ");
  if (!line->is_on()) return {};
  return [line](const explore::Result& so_far) { line->show(so_far); };
}

int exit_code(report::Comparisons all) {
  if (interrupting_signal() != 0) return kSignal + interrupting_signal();
  int code = kDone;
  for (const Comparison& c : all)
    for (const ComparisonRow& row : c.rows)
      if (row.status == ComparisonRow::Status::failed)
        code = std::max<int>(code, row.has_crashed ? kOurBug : kInconclusive);
  return code;
}

}  // namespace

std::vector<programs::Wanted> programs_of(const options::Compare& given) {
  programs::Wanted first = given.what;
  const std::vector<std::string> more = std::exchange(first.more, {});
  std::vector<programs::Wanted> all{first};
  for (const std::string& program : more) all.emplace_back(first).program = program;
  return all;
}

int run_compare(const options::Compare& options, cluster::Job* job) {
  catch_interrupts();
  task::Budget of_all_rows = options.how.how.budget;
  of_all_rows.timeout_seconds = 0;  // each row has its own
  of_all_rows.max_work.reset();
  RunBudget budget(of_all_rows, job);
  std::vector<programs::Target> targets;
  for (const programs::Wanted& wanted : programs_of(options)) {
    auto target = programs::read(wanted, options.how.how.budget.timeout_seconds);
    if (!target) return complain(target.error(), kBadInput);
    if (const auto bounds = task::bounds_of(options.how.how, target.value().program); !bounds)
      return complain(bounds.error(), kUsage);
    targets.push_back(std::move(target).value());
  }
  const auto opened = open_reports(options, files_compared(options));
  if (!opened) return complain(opened.error(), kUsage);
  if (const std::string why = obstacle(options); !why.empty()) return complain(why, kUsage);

  compare::Settings how = options.how;
  budget.attach(how.how.budget);
  budget.end_watch();  // the rows run in processes of their own
  how.how.shares_choices = true;
  how.progress = [&](const std::string& row) { return progress_of(options.progress, row); };
  const std::vector<Comparison> all = compare::measured(targets, how, job);
  for (const auto& to : opened.value()) {
    if (options.quiet && is_printed_text(to)) continue;
    write(all, targets.front(), to.kind, to.out->stream());
    if (options.stats && to.kind == options::TableFormat::text)
      report::write_stages(all, to.out->stream());
  }
  if (!finish_all(opened.value())) return kUsage;
  if (!options.plot.empty() && !plot(all, options.plot)) return kUsage;
  return exit_code(all);
}

}  // namespace heapsum::cli
