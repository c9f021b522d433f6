// SPDX-License-Identifier: Apache-2.0
// A scan goes over all methods in rounds, the cheap ones first, so that no method starves another.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <map>
#include <span>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include <heapsum/cluster/calls.hpp>
#include <heapsum/task/scheduler.hpp>

#include "hunter.hpp"

namespace heapsum::scan {

namespace {

using task::Clock;
using task::Work;

/// The methods that a round takes.
enum class Takes : std::uint8_t {
  all,
  incomplete,  // no path through it has ended yet
  unexplored,  // no exploration on symbolic inputs has come to its end
  unsettled,   // that exploration does not rule out a new bug
  suspected,   // it found a failure that is not a bug yet, or it was stopped
  bounded,     // bounds or limits cut its drivers short
  longer       // the same, and its code names a greater length than the round has; it gets that one
};

struct Round {
  Input input;
  Takes takes;
  Work work;              // for each method
  std::size_t calls = 0;  // as in a DriverWish
  bool is_repeated = false;
  std::uint32_t length = 3;  // of strings and new arrays; loops get one iteration more
};

constexpr auto kRounds = std::to_array<Round>({
    {Input::built, Takes::all, 50'000},
    {Input::symbolic, Takes::incomplete, 50'000},
    {Input::built, Takes::all, 200'000, 1},
    {Input::symbolic, Takes::unexplored, 100'000},
    {Input::built, Takes::unsettled, 400'000, 2},
    {Input::built, Takes::suspected, 400'000, 1, true},
    {Input::built, Takes::bounded, 600'000, 0, false, 8},
    {Input::built, Takes::longer, 600'000, 0, false, 8},
    {Input::built, Takes::suspected, 1'000'000, 3},
    {Input::built, Takes::bounded, 600'000, 1, false, 8},
});
// After the last round, a method resumes with so many times the work in each round that stopped it.
constexpr Work kSecondPass = 5;
// Methods whose drivers javac compiles in one run. Batches grow, because starting javac is costly.
constexpr std::size_t kFirstBatch = 200, kLargestBatch = 800;
constexpr std::size_t kFewMethods = 100;
constexpr std::chrono::seconds kForReplays{3};  // the end of the timeout is kept for them

struct Method {
  programs::Entry entry;
  report::ScannedMethod shown;
  std::size_t number = 0;  // in its group
  Extent for_driver{}, for_itself{};
  std::vector<Location> suspects{};  // of the exploration on symbolic inputs
  std::bitset<kRounds.size()> stopped{};
  std::map<std::size_t, task::Bookmark> bookmarks{};  // by round
  std::optional<std::uint32_t> longest{};             // of the lengths that its code names
  bool is_finished = false;                           // that exploration came to its end
  bool is_exhausted = false;                          // and the bounds left nothing out of it
  bool is_costly = false;                             // a driver with several calls was stopped
  bool is_bounded = false;
};

/// The methods of a group, and their latest drivers.
struct Lot {
  std::vector<Method> methods{};
  std::vector<Driver> drivers{};
};

std::size_t threads_for(const Settings& settings, const cluster::Job* job) {
  if (settings.jobs > 0) return settings.jobs;
  return job != nullptr && job->ranks() > 1 ? 1 : std::max(std::thread::hardware_concurrency(), 1U);
}

Hunter::Ends ends_of(const task::Budget& budget, Clock::time_point begin) {
  task::Deadline end = task::deadline_of(budget.timeout_seconds, begin);
  const cage::Patience patience{end.value_or(Clock::time_point::max()), budget.cancel};
  if (end) *end -= std::min<Clock::duration>(kForReplays, (*end - begin) / 10);
  return {end, patience};
}

class Scan {
 public:
  Scan(const programs::Project& project, const Settings& settings, const Hunter::Ends& ends,
       cluster::Job* job)
      : settings_(settings),
        collection_(project),
        groups_(groups_of(project)),
        hunter_(project, settings, groups_, collection_, ends),
        search_(job, threads_for(settings, job),
                [this](const Search& search, task::Deadline deadline) {
                  return hunter_.search(search, deadline);
                }),
        scheduler_(settings.budget, ends.of_search, search_.workers()) {
    for (const Group& group : groups_) {
      std::vector<Method>& all = lots_.emplace_back().methods;
      for (const auto& [entry, is_public] : group.methods)
        all.push_back({entry,
                       {entry.shown(), entry.method.substr(entry.method.find('(')), is_public},
                       all.size()});
    }
  }

  report::ScanFindings run() && {
    for (const Work factor : {Work{1}, kSecondPass})
      for (round_ = 0, factor_ = factor; round_ < kRounds.size(); ++round_)
        for (std::size_t g = 0; g < groups_.size(); ++g) run_round(g);
    std::move(collection_).move_into(found_, settings_.baseline);
    for (Lot& lot : lots_)
      for (Method& m : lot.methods) found_.methods.push_back(std::move(m.shown));
    return std::move(found_);
  }

 private:
  [[nodiscard]] const Round& round() const { return kRounds[round_]; }

  [[nodiscard]] bool is_taken(const Method& m) const {
    const bool has_suspect = std::ranges::any_of(
        m.suspects, [&](const Location& at) { return !collection_.has_bug(at); });
    if (factor_ > 1 && !m.stopped[round_]) return false;
    const bool is_settled = m.is_exhausted && !has_suspect;
    switch (round().takes) {
      case Takes::all: return !is_settled;
      case Takes::incomplete: return !m.shown.is_complete;
      case Takes::unexplored: return !m.is_finished;
      case Takes::unsettled: return !is_settled;
      case Takes::suspected: return has_suspect || !m.is_finished;
      case Takes::bounded:
      case Takes::longer: return m.is_bounded && !is_settled;
    }
    return false;
  }

  /// Longer sequences of a method that a shorter one has stopped wait for the second pass.
  bool postponed(Method& m) const {
    if (factor_ > 1 || round().calls == 0 || !m.is_costly) return false;
    m.stopped.set(round_);
    return true;
  }

  bool is_too_short(Method& m, std::size_t group) {
    if (round().takes != Takes::longer) return false;
    if (!m.longest && limit().empty()) {
      const programs::Lengths all = programs::lengths_in(groups_[group].api->hierarchy().path(),
                                                         m.entry.owner, m.entry.method);
      m.longest = all.empty() ? 0 : *all.rbegin();
    }
    return m.longest && *m.longest <= round().length;
  }

  /// Some queries take far longer than the work that they count. The first round has to reach every method, so there a slow
  /// one gets only a few times its share.
  [[nodiscard]] task::Scheduler::Slice slice_for(std::size_t methods) const {
    const task::Scheduler::Slice share = scheduler_.time_share(methods);
    if (!share) return {};
    const Clock::duration usual =
        std::chrono::seconds(2) + std::chrono::microseconds(10 * round().work * factor_);
    if (round_ > 0 || factor_ > 1) return usual;
    return std::clamp<Clock::duration>(3 * *share, std::chrono::milliseconds(400), usual);
  }

  void run_round(std::size_t group) {
    Lot& lot = lots_[group];
    std::vector<Method*> taken;
    for (Method& m : lot.methods)
      if (is_taken(m) && !postponed(m) && !is_too_short(m, group)) taken.push_back(&m);
    slice_ = slice_for(taken.size());
    task::Reporter reporter(settings_.on_progress, taken.size());
    std::span rest(taken);
    for (std::size_t size = kFirstBatch; !rest.empty() && !is_over();
         size = std::min(2 * size, kLargestBatch)) {
      const auto batch = rest.first(std::min(size, rest.size()));
      rest = rest.subspan(batch.size());
      Search search{.group = group, .length = round().length, .work = round().work * factor_};
      if (round().input == Input::built) {
        reporter.doing("javac");
        if (lot.methods.size() > kFewMethods || lot.drivers.empty()) plan_drivers(batch, lot);
        search.batch = lot.drivers;
        search.bugs = collection_.bugs();
      }
      run_batch(batch, search, reporter);
    }
  }

  /// Starting javac costs more than compiling the drivers of a few methods for all rounds.
  void plan_drivers(std::span<Method*> batch, Lot& lot) const {
    std::set<Driver> seen;
    lot.drivers.clear();
    const auto add = [&](const Method& m, const Round& r) {
      const Driver driver{m.number, r.calls, r.is_repeated};
      if (seen.insert(driver).second) lot.drivers.push_back(driver);
    };
    for (const Method* m : batch) add(*m, round());
    if (lot.methods.size() <= kFewMethods)
      for (const Method& m : lot.methods)
        for (const Round& r : kRounds) add(m, r);
  }

  [[nodiscard]] Extent& extent_of(Method& m) const {
    return round().input == Input::built ? m.for_driver : m.for_itself;
  }

  /// All rounds on symbolic inputs are one search.
  [[nodiscard]] task::Bookmark& bookmark_of(Method& m) const {
    return m.bookmarks[round().input == Input::built ? round_ : kRounds.size()];
  }

  Found searched(Method& m, Search search, const task::Turn& turn) {
    search.driver = {m.number, round().calls, round().is_repeated};
    search.extent = extent_of(m);
    search.bookmark = std::exchange(bookmark_of(m), {});
    if (round().takes == Takes::longer) search.length = m.longest.value_or(search.length);
    if (turn.work) search.work = std::min(search.work, *turn.work + 1);
    Found found = search_(search, turn.deadline);
    if (found.is_over_memory) is_over_memory_ = true;
    // A checkpoint finds a reply by its request, so that must not depend on the clock.
    if (found.is_final) bookmark_of(m) = std::move(found.bookmark);
    return found;
  }

  void run_batch(std::span<Method*> batch, const Search& common, task::Reporter& reporter) {
    std::vector<Found> results(batch.size());
    const auto run = [&](const task::Turn& turn) {
      Found& found = results[turn.task];
      if (limit().empty()) {
        reporter.doing(fmt::format("pass {}, {}", round_ + 1, batch[turn.task]->shown.entry));
        found = searched(*batch[turn.task], common, turn);
      }
      reporter.ended();
      return task::Usage{found.attempted ? found.attempted->work : 0};
    };
    scheduler_.round(task::all_tasks(batch.size()), run, slice_);
    for (std::size_t i = 0; i < batch.size(); ++i) {
      if (!results[i].trouble.empty()) found_.trouble = results[i].trouble;
      if (!results[i].attempted) continue;
      extent_of(*batch[i]) = std::move(results[i].extent);
      take(*batch[i], *std::move(results[i].attempted));
    }
    is_over();
  }

  void take(Method& m, check::Attempted result) {
    m.stopped[round_] = result.is_stopped;
    m.shown.is_tried = true;
    m.shown.is_complete |= result.complete > 0;
    if (m.shown.obstacle.empty() && round().calls == 0) m.shown.obstacle = result.obstacle;
    if (round().input == Input::built) {
      m.shown.is_called |= result.complete > 0;
      m.is_costly |= result.is_stopped && round().calls > 1;
      m.is_bounded |= result.is_bounded || result.is_stopped;
    } else {
      m.is_finished = !result.is_stopped;
      m.is_exhausted =
          m.is_finished && !result.is_bounded && result.obstacle.empty() && result.complete > 0;
      for (const report::Defect& d : result.defects)
        if (auto at = collection_.suspect(d)) m.suspects.push_back(*std::move(at));
    }
    for (report::Defect& d : result.unconfirmed) collection_.add_unconfirmed(std::move(d));
    for (report::Defect& d : result.defects) {
      const report::Defect* kept = collection_.add(std::move(d), m.entry, round().input);
      if (kept != nullptr && kept->label == report::Label::bug && settings_.on_bug)
        settings_.on_bug(*kept);
    }
  }

  /// Names the limit that is reached; empty if none is.
  [[nodiscard]] std::string_view limit() const {
    const explore::Stop stop = scheduler_.stop();
    if (stop == explore::Stop::interrupted) return "an interrupt";
    if (stop == explore::Stop::timeout) return "--timeout";
    if (is_over_memory_) return "--max-memory";
    return stop == explore::Stop::max_work ? "--max-work" : "";
  }

  bool is_over() {
    if (found_.stop.empty()) found_.stop = limit();
    return !found_.stop.empty();
  }

  const Settings& settings_;
  Collection collection_;
  std::deque<Group> groups_;
  Hunter hunter_;
  cluster::Calls<Search, Found> search_;
  task::Scheduler scheduler_;
  std::deque<Lot> lots_{};                    // by group
  std::atomic<bool> is_over_memory_ = false;  // on any rank
  report::ScanFindings found_{};
  task::Scheduler::Slice slice_{};  // of each method in this round
  std::size_t round_ = 0;
  Work factor_ = 1;
};

}  // namespace

report::ScanFindings scanned(const programs::Project& project, const Settings& settings,
                             Clock::time_point begin, cluster::Job* job) {
  if (job != nullptr) begin -= job->head_start();
  report::ScanFindings found = Scan(project, settings, ends_of(settings.budget, begin), job).run();
  std::set<std::string> files;
  for (const report::ScanFinding& one : found.findings) files.insert(one.defect.where.file);
  found.sources = check::sources_in(project, files);
  found.tool_version = task::tool_version();
  found.solver_version = task::solver_version();
  found.file = project.wanted().program;
  found.seconds = std::chrono::duration<double>(Clock::now() - begin).count();
  return found;
}

}  // namespace heapsum::scan
