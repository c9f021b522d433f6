// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/exploration.hpp>

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <memory>
#include <utility>

#include <sys/resource.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/work_meter.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/explore/workers.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/report/path_spool.hpp>
#include <heapsum/task/description_work.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/larger_inputs.hpp>
#include <heapsum/task/reasons.hpp>
#include <heapsum/unfold/unfolder.hpp>

#include "costs.hpp"
#include "gathering.hpp"
#include "question/answerer.hpp"

namespace heapsum::task {

namespace {

using semantics::Config;
using semantics::OutcomeKind;

double seconds_since(Clock::time_point begin) {
  return std::chrono::duration<double>(Clock::now() - begin).count();
}

std::uint64_t peak_memory() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<std::uint64_t>(usage.ru_maxrss) * 1024;
}

/// A small run stops at the same state whether or not its paths are shown.
constexpr Work kWorkOfAnyOutput = 1'000'000;

Work work_of_showing(const Config& ended) {
  constexpr Work kWorkOfItem = 4;
  return kWorkOfItem * (ended.roots->size() + ended.heap.input_count());
}

class Exploration {
 public:
  Exploration(const Task& task, const Wish& wish, const Hooks& hooks, report::Writer* writer)
      : task_(task), wish_(wish), hooks_(hooks), writer_(wish.first == 0 ? nullptr : writer) {
    // Which paths are the first, or the one that is asked for, one worker alone knows on the way. With --merge all there is
    // nothing to share: any two states may still be joined.
    const bool in_order =
        task.input || task.searched_for || task.settings.merge == explore::Merge::all ||
        task.settings.budget.max_paths || task.settings.budget.max_work || wish.only_path ||
        wish.first > 0U || hooks.on_rule || hooks.on_path || task.target.question;
    if (in_order && hooks.job != nullptr)
      hooks.job->decline(
          "this run needs its paths in order\n  hint: heapsum help run lists the options that do, "
          "at "
          "--jobs");
    is_shared_ = !in_order && (task.settings.jobs > 1 || hooks.job != nullptr);
    const std::uint32_t desks = in_order ? 1 : task.settings.jobs;
    for (std::uint32_t i = 0; i < desks; ++i) desks_.push_back(std::make_unique<Desk>(task));
    for (const auto& desk : desks_)
      larger_inputs_.emplace(desk.get(), std::make_unique<LargerInputs>(task, desk->machine()));
    if (task.target.question) answerer_.emplace(task, *desks_[0]);
    if (hooks.on_rule) desks_[0]->machine().on_rule(hooks.on_rule);
    if (task.input && !wish.decisions)
      desks_[0]->machine().remember([](const semantics::Event&) { return false; });
    if (writer != nullptr) writer->begin(head_of(task_));
  }

  report::Tail tail() {
    conclude(is_shared_ ? together() : one_by_one());
    return std::move(tail_);
  }

 private:
  report::PathFinding described(Desk& desk, const Config& ended, report::Formulas formulas) const {
    report::PathFinding path = desk.describe(ended, formulas);
    larger_inputs_.at(&desk)->mark(ended, path);
    if (const auto input = wish_.witness ? desk.input_of(ended) : std::nullopt)
      path.witness = task_.target.front_end()->described(*input);
    if (hooks_.on_error && semantics::is_error(path.outcome)) hooks_.on_error(path);
    return path;
  }

  /// The input of the answer is the witness of the path, and its example too.
  report::PathFinding described(Desk& desk, const Config& ended, const Answerer::Listed& listed) {
    const bool is_illustrated = writer_->formulas() == report::Formulas::illustrated;
    report::PathFinding path = desk.describe(
        ended, is_illustrated && listed.input ? report::Formulas::brief : writer_->formulas());
    larger_inputs_.at(&desk)->mark(ended, path);
    path.answer = listed.answer;
    if (const auto input = wish_.witness && !listed.input ? desk.input_of(ended) : listed.input)
      path.witness = places_.source().described(*input);
    if (is_illustrated && listed.input && report::has_long_heap(path))
      path.example = report::example_of(places_, *listed.input, ended);
    if (hooks_.on_error && semantics::is_error(path.outcome)) hooks_.on_error(path);
    return path;
  }

  std::size_t cases() const { return writer_ != nullptr ? wish_.cases : 0; }

  /// What solvers and hooks charge at the end of a path is work of its description.
  Work charged() const {
    const WorkAccount* account = task_.settings.budget.of_run.account;
    return account != nullptr ? account->spent : 0;
  }

  explore::Result one_by_one() {
    Desk& desk = *desks_[0];
    explore::Hooks hooks;
    Work shown = 0;
    meter_work(&shown, shown);
    hooks.on_path = [&](std::uint64_t number, const Config& c) {
      bool is_wished = writer_ != nullptr && wish_.has(number, c.outcome().kind);
      std::optional<Answerer::Listed> listed;
      if (answerer_) {
        using enum Answerer::Input;
        listed = answerer_->ask(c, is_wished ? wanted : not_wanted);
        is_wished = is_wished && listed;
      }
      if (hooks_.describes_paths || is_wished) shown += work_of_showing(c);
      const Work before = charged();
      if (hooks_.on_path) hooks_.on_path(c, desk);
      if (is_wished) {
        report::PathFinding path =
            listed ? described(desk, c, *listed) : described(desk, c, writer_->formulas());
        path.number = number;
        shown += work_of_description(path);
        if (hooks_.on_described) hooks_.on_described(path);
        writer_->path(path);
      }
      shown += charged() - before;
      meter_work(&shown, shown);
    };
    hooks.on_progress = hooks_.on_progress;
    hooks.keep = desk.keep();
    const std::unique_ptr<explore::Frontier> frontier = desk.frontier({}, cases());
    explore::Budget budget = desk.budget();
    if (const auto most = task_.settings.budget.work())
      budget.is_out_of_work = [&shown, most = std::max(*most, kWorkOfAnyOutput),
                               of_search = budget.is_out_of_work](std::uint64_t steps) {
        return of_search(steps) || shown >= most;
      };
    explore::Result result =
        explore::explore(desk.machine(), *frontier, desk.start(), budget, hooks);
    if (hooks_.on_explored) hooks_.on_explored();
    tail_.stats = costs_of(task_.program(), desk.asked(), desk.fired());
    count_searches(desk.searches());
    return result;
  }

  explore::Worker worker_at(Desk& desk, Gathering& gathering) const {
    // A way costs as much as it is long, so only a writer asks for it.
    decltype(explore::Worker::on_path) on_path;
    if (writer_ != nullptr)
      on_path = [&, this, wanted = writer_->formulas()](const explore::Way& way, const Config& c) {
        if (!wish_.has(c.outcome().kind)) return gathering.add(way, {});
        const report::Formulas formulas = gathering.formulas_at(way, wanted);
        gathering.add(way, writer_->rendered(described(desk, c, formulas)));
      };
    return {&desk.machine(),
            std::move(on_path),
            [&] { desk.before_replay(); },
            [&] { desk.after_replay(); },
            desk.keep(),
            [&, this] { return desk.frontier({}, cases()); },
            [&] { return gathering.take(); },
            [&] { return gathering.is_much(); }};
  }

  explore::Result together() {
    constexpr std::size_t kMostFiles = 64;
    const std::size_t ranks = hooks_.job != nullptr ? hooks_.job->ranks() : 1;
    const std::size_t files = writer_ == nullptr ? 0 : std::min(ranks * desks_.size(), kMostFiles);
    report::PathSpool spool(files);
    std::deque<Gathering> gatherings;
    std::vector<explore::Worker> workers;
    for (const auto& desk : desks_)
      workers.push_back(worker_at(*desk, gatherings.emplace_back(task_.program(), *desk)));
    tail_.stats = costs_of(task_.program(), {}, {});
    const auto on_gathered = [&](std::size_t worker, const std::string& bytes) {
      const Gathered gathered = gathered_in(bytes);
      for (const auto& [way, path] : gathered.paths) spool.add(worker % files, way, path);
      add_costs(tail_.stats, gathered.costs);
    };
    explore::Budget budget = task_.budget();
    if (budget.deadline && hooks_.job != nullptr) *budget.deadline -= hooks_.job->head_start();
    const auto write_before = [&](const explore::Way* end) {
      if (writer_ != nullptr && !spool.write_to(*writer_, end))
        throw WriteFailure("TMPDIR", "the paths of several workers need a temporary file");
    };
    const auto on_finished_before = [&](const explore::Way& way) {
      if (writer_ != nullptr && hooks_.before_writing) hooks_.before_writing();
      write_before(&way);
    };
    explore::Result result = explore::explore(std::move(workers), budget, hooks_.on_progress,
                                              {hooks_.job, on_gathered, on_finished_before});
    if (hooks_.on_explored) hooks_.on_explored();
    write_before(nullptr);
    return result;
  }

  void conclude(const explore::Result& result) {
    tail_.stop = result.stop;
    tail_.sets = sets_in_use(task_.program(), task_.settings, task_.bounds);
    std::ranges::move(reasons(task_, result), std::back_inserter(tail_.reasons));
    if (answerer_) tail_.answers = answerer_->counts();
    count_paths(result);
    count_unfoldings();
    count_work(result);
  }

  void count_paths(const explore::Result& result) {
    report::Stats& stats = tail_.stats;
    stats.complete = result.complete();
    stats.cut = result.count(OutcomeKind::cut);
    stats.excluded = result.count(OutcomeKind::excluded);
    stats.by_outcome = {{OutcomeKind::returned, 0},
                        {OutcomeKind::assertion_failure, 0},
                        {OutcomeKind::null_dereference, 0}};
    for (std::size_t i = 0; i < semantics::kOutcomeKinds; ++i) {
      const auto kind = static_cast<OutcomeKind>(i);
      if (semantics::is_complete(kind) && result.count(kind) > 0)
        stats.by_outcome[kind] = result.count(kind);
    }
  }

  void count_work(const explore::Result& result) {
    report::Stats& stats = tail_.stats;
    stats.states = result.states;
    stats.steps = result.steps;
    if (result.meetings.joined > 0) stats.joins["joined"] = result.meetings.joined;
    for (const auto& [why, times] : result.meetings.refused)
      stats.joins[std::string(word(why))] = times;
    stats.seconds = seconds_since(begin_);
    stats.peak_memory_bytes = peak_memory();
  }

  /// Of this process. They depend on what each thread has learned.
  void count_unfoldings() {
    std::map<std::string, std::uint64_t>& counts = tail_.stats.unfolding;
    for (const auto& desk : desks_) {
      if (desk->unfolder() == nullptr) return;
      const unfold::Costs& costs = desk->unfolder()->costs();
      counts["queries"] += costs.queries;
      counts["unfolded_calls"] += costs.unfoldings;
      counts["confirmed"] += costs.confirmed;
      counts["completed"] += costs.completed;
      counts["refuted"] += costs.refuted;
      counts["lemmas"] += costs.lemmas;
    }
  }

  void count_searches(const explore::Searches& made) {
    if (!task_.searched_for) return;
    std::map<std::string, std::uint64_t>& search = tail_.stats.search;
    search["questions"] += made.questions;
    search["refused"] += made.refused;
    search["by_element"] += made.by_element;
    search["by_later_structure"] += made.by_later_structure;
    search["remembered"] += made.remembered;
    search["candidates"] += made.candidates;
  }

  const Task& task_;
  const Wish& wish_;
  const Hooks& hooks_;
  report::Writer* writer_;  // null: no path is wished for
  Clock::time_point begin_ = Clock::now();
  std::vector<std::unique_ptr<Desk>> desks_{};  // one a thread
  std::map<const Desk*, std::unique_ptr<LargerInputs>> larger_inputs_{};
  std::optional<Answerer> answerer_{};
  report::DescribedPlaces places_{task_.target.front_end()};
  bool is_shared_ = false;
  report::Tail tail_{};
};

}  // namespace

report::Head head_of(const Task& task) {
  return {tool_version(),      solver_version(),
          task.target.file,    task.target.front_end()->entry(),
          shown_options(task), task.target.question ? task.target.question->text : ""};
}

report::Tail explored(const Task& task, const Wish& wish, const Hooks& hooks,
                      report::Writer* writer) {
  WorkAccount account;
  Task counted = task;
  if (Budget& budget = counted.settings.budget; budget.max_work && budget.of_run.account == nullptr)
    budget.of_run.account = &account;
  return Exploration(counted, wish, hooks, writer).tail();
}

}  // namespace heapsum::task
