// SPDX-License-Identifier: Apache-2.0
// heapsum run: explore a program and write what was found.
#include "run.hpp"

#include <algorithm>
#include <cstdio>
#include <memory>

#include <unistd.h>

#include <fmt/format.h>

#include <heapsum/apps/view/view.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/report/page.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/task/advice.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/exploration.hpp>
#include <heapsum/task/larger_inputs.hpp>
#include <heapsum/task/linking.hpp>

#include <heapsum/cli/commands/lower.hpp>

#include <heapsum/cli/budget/run_budget.hpp>

#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/outputs.hpp>
#include <heapsum/cli/progress.hpp>
#include "../input.hpp"
#include "../supervisor/failing_paths.hpp"

namespace heapsum::cli {

namespace {

using semantics::Config;

std::unique_ptr<report::Writer> writer_of(const task::Task& task, const options::Run& options,
                                          const OpenReport<options::Format>& to) {
  if (to.kind != options::Format::smt2) return path_writer(options, to, to.out->stream());
  // Other reports share its paths, also those that an abrupt end leaves.
  return report::make_smt_writer(
      task.program(), to.out->stream(),
      options.reports.empty() ? report::Formulas::wordless : report::Formulas::whole);
}

bool shows_decisions(const options::Run& options) {
  return !options.reports.empty() ||
         (!options.is_quiet() && (options.format == options::Format::json ||
                                  options.format == options::Format::html || options.verbose));
}

/// Adds what the exploration knows beyond a path's description.
report::PathFinding numbered_as(const report::PathFinding& other, report::PathFinding path) {
  path.number = other.number;
  path.witness = other.witness;
  path.printed = other.printed;
  path.answer = other.answer;
  if (other.answer && !other.answer->is_open()) path.example = other.example;
  task::set_left_out(path, other.left_out_by);
  return path;
}

bool writes(const options::Run& options, options::Format format) {
  return options.format == format ||
         std::ranges::count(options.reports, format, &options::Report<options::Format>::kind) > 0;
}

bool writes_smt(const options::Run& options) { return writes(options, options::Format::smt2); }

/// Returns a hint at the options that would shorten a huge report, else the empty string.
std::string advice_on_size(const options::Run& options, const report::Tail& tail,
                           std::uint64_t bytes) {
  constexpr std::uint64_t kMegabyte = 1'000'000, kHuge = 20 * kMegabyte, kLeastShare = 10;
  if (bytes < kHuge || writes_smt(options)) return {};
  std::string hints;
  if (!options.is_brief && writes(options, options::Format::json))
    hints += "  hint: --brief leaves decisions, graphs and heaps out of JSON\n";
  if (options.wish.excluded && kLeastShare * tail.stats.excluded > tail.stats.complete)
    hints += fmt::format("  hint: --paths not-excluded leaves out the {} excluded paths\n",
                         tail.stats.excluded);
  if (hints.empty()) return {};
  return fmt::format("heapsum: note: the report has {} MB\n{}", bytes / kMegabyte, hints);
}

/// Why a task has no summary in SMT-LIB, as far as the options alone do not tell; else empty.
std::string obstacle_to_smt(const task::Task& task, const options::Run& options) {
  if (!writes_smt(options)) return {};
  if (!task.searched_for && !task.unfolded && task.program().by_contract.empty() &&
      task.settings.merge == explore::Merge::none)
    return {};
  return fmt::format(
      "heapsum: error: the format smt2 cannot express {}\n  hint: --format json has each path as a "
      "graph\n",
      task.program().by_contract.empty() ? "an invariant that is not run" : "a call by contract");
}

/// Passes what is found to each report. At most one of them is a page.
class Sink {
 public:
  Sink(const task::Task& task, const options::Run& options,
       const OpenReports<options::Format>& reports)
      : task_(task),
        is_alone_(reports.size() == 1),
        has_main_writer_(options.format != options::Format::html) {
    for (const auto& to : reports) {
      if (to.kind != options::Format::html) {
        writers_.push_back(writer_of(task, options, to));
        continue;
      }
      page_ = std::make_unique<report::Page>(to.out->stream(), syntax::entry_name(task.program()),
                                             view::sources(task.target));
      on_page_ = page_->paths();
    }
  }

  report::Tail explored(const task::Wish& wish, const task::Hooks& hooks) {
    if (is_alone_) return led(wish, hooks);
    // -q is about the main result: the further reports have their paths.
    const bool is_quiet = wish.first == 0;
    task::Wish for_files = wish;
    if (is_quiet) for_files.first.reset();
    std::vector<report::Writer*> followers;
    for (const auto& writer : writers_) {
      if (writer.get() == &leader()) continue;
      writer->begin(task::head_of(task_));
      const bool is_main_result = has_main_writer_ && writer == writers_.front();
      if (!is_quiet || !is_main_result) followers.push_back(writer.get());
    }
    task::Hooks all = hooks;
    std::function<report::PathFinding(report::Formulas)> describe;
    all.on_path = [&](const Config& ended, task::Desk& desk) {
      if (hooks.on_path) hooks.on_path(ended, desk);
      describe = [&ended, &desk](report::Formulas formulas) {
        return desk.describe(ended, formulas);
      };
    };
    all.on_described = [&](report::PathFinding& path) {
      hooks.on_described(path);
      for (report::Writer* writer : followers)
        writer->path(writer->formulas() == leader().formulas()
                         ? path
                         : numbered_as(path, describe(writer->formulas())));
    };
    return led(for_files, all);
  }

  [[nodiscard]] std::uint64_t paths() const { return leader().paths(); }

  /// Returns the size of the paths in the largest report that is not a page.
  [[nodiscard]] std::uint64_t bytes() const {
    std::uint64_t most = 0;
    for (const auto& writer : writers_) most = std::max(most, writer->bytes());
    return most;
  }

  [[nodiscard]] std::string failures() const {
    std::string all;
    for (const auto& writer : writers_) all += writer->failure();
    return all;
  }

  void end(const report::Tail& tail) {
    for (const auto& writer : writers_) writer->end(tail);
    if (!page_) return;
    on_page_->end(tail);
    page_->end();
  }

 private:
  /// The writer that the exploration itself feeds.
  [[nodiscard]] report::Writer& leader() const {
    if (page_) return *on_page_;
    return *writers_.back();
  }

  report::Tail led(const task::Wish& wish, const task::Hooks& hooks) {
    return page_ ? view::explored(task_, wish, hooks, *on_page_)
                 : task::explored(task_, wish, hooks, &leader());
  }

  const task::Task& task_;
  bool is_alone_, has_main_writer_;
  std::vector<std::unique_ptr<report::Writer>> writers_{};
  std::unique_ptr<report::Page> page_{};
  std::unique_ptr<report::PathsOnPage> on_page_{};
};

std::string no_such_path(std::uint64_t wanted, const report::Stats& stats) {
  const std::uint64_t paths = stats.complete + stats.cut + stats.excluded;
  return fmt::format("heapsum: error: there is no path {}; {} found\n", wanted,
                     paths == 1 ? "1 was" : fmt::format("{} were", paths));
}

void trace(semantics::RuleId rule, const Config& c) {
  fmt::print(stderr, "→ {:<24} step {}, depth {}\n", semantics::info(rule).id, c.steps,
             c.kont.depth());
}

/// What the program printed, on the streams that it meant.
void pass_on(const report::FrontEnd::Output& text, options::Format format) {
  if (format == options::Format::text) {
    std::fwrite(text.out.data(), 1, text.out.size(), stdout);
    std::fflush(stdout);
  }
  std::fwrite(text.err.data(), 1, text.err.size(), stderr);
}

/// Paths that scroll by on a terminal are progress enough.
options::When progress_of(const options::Run& options) {
  const bool scrolls = options.output.empty() && !options.is_quiet() && options.how.jobs == 1 &&
                       isatty(STDOUT_FILENO) != 0;
  return options.progress == options::When::automatic && scrolls ? options::When::never
                                                                 : options.progress;
}

int explore(const task::Task& task, const options::Run& options,
            const OpenReports<options::Format>& reports, cluster::Job* job, RunBudget& budget) {
  Progress progress(progress_of(options), task::Clock::now(), "");
  task::Hooks hooks{.job = job};
  hooks.on_progress = [&](const explore::Result& so_far) {
    budget.note_paths(so_far.complete());
    if (progress.is_on()) progress.show(so_far);
  };
  hooks.on_explored = [&] { budget.end_watch(); };
  if (options.trace) hooks.on_rule = trace;
  hooks.on_described = [&](report::PathFinding&) { progress.erase(); };
  hooks.before_writing = [&] { progress.erase(); };
  report::FrontEnd::Output text;
  if (task.input && task.target.front_end()->prints()) {
    hooks.on_path = [&](const Config& c, task::Desk&) {
      text = task.target.front_end()->output_of(c);
      pass_on(text, options.format);
    };
    hooks.on_described = [&](report::PathFinding& path) { path.printed = text.out; };
  }
  FailingPaths failing(options, task::head_of(task));
  hooks.on_error = [&](const report::PathFinding& path) { failing.hand_over(path); };
  Sink sink(task, options, reports);
  task::Wish wish = options.wish;
  wish.decisions = shows_decisions(options);
  const report::Tail tail = sink.explored(wish, hooks);
  progress.erase();
  const bool is_unanswered =
      tail.answers &&
      options.wish.only_path <= tail.stats.complete + tail.stats.cut + tail.stats.excluded;
  if (options.wish.only_path && sink.paths() == 0 && !options.is_quiet() && !is_unanswered)
    return complain(no_such_path(*options.wish.only_path, tail.stats), kUsage);
  if (const std::string failures = sink.failures(); !failures.empty())
    return complain(failures, kUsage);
  sink.end(tail);
  if (!finish_all(reports)) return kUsage;
  fmt::print(stderr, "{}{}", task::advice_on_speed(task, tail),
             advice_on_size(options, tail, sink.bytes()));
  return interrupting_signal() == 0 ? kDone : kSignal + interrupting_signal();
}

/// The program of a Java class that says no entry is its main, as `java` runs it.
bool is_main(const programs::Wanted& what) {
  return programs::is_java(what.program) && what.entry.empty();
}

Result<programs::Target, std::string> target_of(const options::Run& options,
                                                const task::Settings& how,
                                                const report::HeapLiteral& heap) {
  if (is_main(options.what))
    return programs::read(options.what, options.how.budget.timeout_seconds);
  programs::Wanted what = options.what;
  for (const auto& object : heap.objects) what.named_classes.push_back(object.of);
  auto target = task::read_for(what, how);
  if (!target || !writes_smt(options)) return target;
  return programs::as_javalite(std::move(target).value());
}

}  // namespace

int run(const options::Run& options, cluster::Job* job) {
  catch_interrupts();
  if (options.list_unsupported) return run_lower({options.what, options.output, true});
  RunBudget budget(options.how.budget, job);
  task::Settings how = options.how;
  budget.attach(how.budget);
  const auto heap = read_heap(options.heap, options.what.encoding);
  if (!heap) return complain(heap.error(), kBadInput);
  const auto target = target_of(options, how, heap.value());
  if (!target) return complain(target.error(), kBadInput);
  how.shares_choices = true;
  if (is_main(options.what)) how.mode = {semantics::PolicyName::concrete, "concrete"};
  auto task = task::task_of(target.value(), how);
  if (!task) return complain(task.error(), kUsage);
  task::Task whole = std::move(task).value();
  if (how.mode.policy == semantics::PolicyName::concrete) {
    auto input = read_input(options.heap, heap.value(), *target.value().front_end());
    if (!input) return complain(input.error(), kBadInput);
    whole.input = std::move(input).value();
  }
  if (const std::string why = obstacle_to_smt(whole, options); !why.empty())
    return complain(why, kUsage);
  const auto reports = open_reports(options, {options.what.program, options.heap});
  if (!reports) return complain(reports.error(), kUsage);
  return explore(whole, options, reports.value(), job, budget);
}

}  // namespace heapsum::cli
