// SPDX-License-Identifier: Apache-2.0
#include "failing_paths.hpp"

#include <fmt/format.h>

#include <heapsum/cluster/codec.hpp>

#include <heapsum/cli/outputs.hpp>

namespace heapsum::cli {

namespace {

constexpr std::uint64_t kMostFailingPaths = 100;

struct FailingPath {
  semantics::OutcomeKind outcome{};
  std::vector<report::RenderedPath> by_report{};
};

/// A page and an SMT-LIB summary need the program. Standard output already has the paths so far, unless the run is quiet.
std::vector<options::Report<options::Format>> rewritten_reports(const options::Run& options) {
  auto all = all_reports(options);
  std::erase_if(all, [&](const auto& report) {
    return report.kind == options::Format::html || report.kind == options::Format::smt2 ||
           (report.file.empty() && !options.is_quiet());
  });
  return all;
}

void write_failing_paths(const AbruptEnd& end, std::size_t report, report::Writer& writer) {
  using semantics::OutcomeKind;
  report::Tail tail{explore::Stop::interrupted, {}, {}};
  tail.reasons = {fmt::format("{}; this report has only the paths that failed until then, up to {}",
                              end.reason, kMostFailingPaths)};
  tail.stats.by_outcome = {{OutcomeKind::returned, 0},
                           {OutcomeKind::assertion_failure, 0},
                           {OutcomeKind::null_dereference, 0}};
  writer.begin(cluster::decoded<report::Head>(end.findings.front()));
  for (std::size_t number = 1; number < end.findings.size(); ++number) {
    const auto path = cluster::decoded<FailingPath>(end.findings[number]);
    writer.put(path.by_report[report], number);
    ++tail.stats.complete;
    ++tail.stats.by_outcome[path.outcome];
  }
  writer.end(tail);
}

}  // namespace

FailingPaths::FailingPaths(const options::Run& options, const report::Head& head) {
  if (!is_supervised()) return;
  for (const auto& report : rewritten_reports(options))
    writers_.push_back(path_writer(options, report, unused_));
  if (writers_.empty()) return;
  cli::hand_over(cluster::encoded(head));
  if (!options.is_quiet()) note_writing();
}

void FailingPaths::hand_over(const report::PathFinding& path) {
  if (writers_.empty() || ++count_ > kMostFailingPaths) return;
  FailingPath failing{path.outcome};
  for (const auto& writer : writers_) failing.by_report.push_back(writer->rendered(path));
  cli::hand_over(cluster::encoded(failing));
}

LastReports last_reports(const options::Run& options, const AbruptEnd& end) {
  LastReports last;
  for (const auto& to : rewritten_reports(options))
    last.reports.push_back(
        {to.file, [&options, &end, to, n = last.reports.size()](std::ostream& out) {
           write_failing_paths(end, n, *path_writer(options, to, out));
         }});
  return last;
}

}  // namespace heapsum::cli
