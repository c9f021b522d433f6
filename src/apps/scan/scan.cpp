// SPDX-License-Identifier: Apache-2.0
// A scan goes over all methods in rounds, the cheap ones first, so that no method starves another.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <array>
#include <bitset>
#include <map>
#include <span>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/attempt.hpp>

#include "collection.hpp"
#include "methods.hpp"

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
  bounded      // bounds or limits cut its drivers short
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
    {Input::built, Takes::suspected, 1'000'000, 3},
    {Input::built, Takes::bounded, 600'000, 1, false, 8},
});
// After the last round, a method gets so many times the work in each round that stopped it.
constexpr Work kSecondPass = 5;
constexpr std::size_t kBatch = 200;  // methods whose drivers javac compiles in one run
constexpr std::size_t kFewMethods = 100;
constexpr std::chrono::seconds kForReplays{3};  // the end of the timeout is kept for them

struct Method {
  programs::Entry entry;
  report::ScannedMethod shown;
  lower::Demand for_driver{.instructions = lower::kFirstInstructions};
  lower::Demand for_itself{.instructions = lower::kFirstInstructions};
  std::vector<Location> suspects{};  // of the exploration on symbolic inputs
  std::bitset<kRounds.size()> stopped{};
  bool is_finished = false;   // that exploration came to its end
  bool is_exhausted = false;  // and the bounds left nothing out of it
  bool is_costly = false;     // a driver with several calls was stopped
  bool is_bounded = false;
};

/// The methods of a group, and their latest drivers.
struct Lot {
  std::vector<Method> methods{};
  std::unique_ptr<programs::Drivers> drivers{};
  std::map<std::tuple<const Method*, std::size_t, bool>, std::size_t>
      wishes{};  // by method, calls and repetition
};

class Scan {
 public:
  Scan(const programs::Project& project, const Settings& settings, Clock::time_point begin)
      : project_(project),
        settings_(settings),
        collection_(project),
        groups_(groups_of(project)),
        jobs_(settings.jobs > 0 ? settings.jobs
                                : std::max(std::thread::hardware_concurrency(), 1U)),
        end_(task::deadline_of(settings.budget.timeout_seconds, begin)),
        patience_{end_.value_or(Clock::time_point::max()), settings.budget.cancel} {
    if (end_) *end_ -= std::min<Clock::duration>(kForReplays, (*end_ - begin) / 10);
    for (const Group& group : groups_) {
      std::vector<Method>& all = lots_.emplace_back().methods;
      for (const auto& [entry, is_public] : group.methods)
        all.push_back(
            {entry, {entry.shown(), entry.method.substr(entry.method.find('(')), is_public}});
    }
    if (settings.trust == jvm::Trust::off) return;
    java_.emplace(project.place().home, project.place().class_path, settings.trust);
    java_->warm_up();
  }

  report::ScanFindings run() && {
    for (const Work factor : {Work{1}, kSecondPass})
      for (round_ = 0, factor_ = factor; round_ < kRounds.size(); ++round_)
        for (std::size_t g = 0; g < groups_.size(); ++g) run_round(groups_[g], lots_[g]);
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
      case Takes::bounded: return m.is_bounded && !is_settled;
    }
    return false;
  }

  /// Longer sequences of a method that a shorter one has stopped wait for the second pass.
  bool postponed(Method& m) const {
    if (factor_ > 1 || round().calls == 0 || !m.is_costly) return false;
    m.stopped.set(round_);
    return true;
  }

  void run_round(Group& group, Lot& lot) {
    std::vector<Method*> taken;
    for (Method& m : lot.methods)
      if (is_taken(m) && !postponed(m)) taken.push_back(&m);
    if (taken.empty()) return;
    // The first round has to reach every method, so there a slow one gets only a few times its share.
    patience_of_method_ =
        std::chrono::seconds(2) + std::chrono::microseconds(10 * round().work * factor_);
    if (end_ && round_ == 0 && factor_ == 1)
      patience_of_method_ =
          std::clamp<Clock::duration>((*end_ - Clock::now()) * static_cast<Clock::rep>(3 * jobs_) /
                                          static_cast<Clock::rep>(taken.size()),
                                      std::chrono::milliseconds(400), patience_of_method_);
    task::Reporter reporter(settings_.on_progress, taken.size());
    for (std::size_t first = 0; first < taken.size() && !is_over(); first += kBatch) {
      const auto batch = std::span(taken).subspan(first, std::min(kBatch, taken.size() - first));
      if (round().input == Input::symbolic) {
        run_batch(batch, nullptr, reporter);
        continue;
      }
      reporter.doing("javac");
      if (lot.methods.size() > kFewMethods || lot.wishes.empty()) compile(group, batch, lot);
      if (!lot.drivers) continue;
      if (java_) java_->use(lot.drivers->place().class_path);
      run_batch(batch, &lot, reporter);
    }
  }

  /// Starting javac costs more than compiling the drivers of a few methods for all rounds.
  void compile(Group& group, std::span<Method*> batch, Lot& lot) {
    std::vector<programs::DriverWish> wishes;
    lot.wishes.clear();
    const auto add = [&](const Method& m, const Round& r) {
      if (lot.wishes.try_emplace({&m, r.calls, r.is_repeated}, wishes.size()).second)
        wishes.push_back({m.entry.owner, m.entry.method, r.calls, r.is_repeated});
    };
    for (const Method* m : batch) add(*m, round());
    if (lot.methods.size() <= kFewMethods)
      for (const Method& m : lot.methods)
        for (const Round& r : kRounds) add(m, r);
    lot.drivers.reset();
    auto made = programs::Drivers::make(*group.api, group.place, wishes, patience_);
    if (!made && !is_over()) found_.trouble = made.error();
    if (!made) return;
    lot.drivers = std::move(made).value();
    lot.drivers->use_clauses(group.clauses);
  }

  /// `lot` has the drivers; without it, the methods are explored on symbolic inputs.
  void run_batch(std::span<Method*> batch, const Lot* lot, task::Reporter& reporter) {
    std::vector<std::optional<check::Attempted>> results(batch.size());
    const Work work = work_for_each(batch.size());
    task::each_in_its_share(batch.size(), jobs_, {}, [&](std::size_t i, task::Deadline) {
      if (limit().empty()) {
        reporter.doing(fmt::format("pass {}, {}", round_ + 1, batch[i]->shown.entry));
        results[i] = attempted(*batch[i], lot, work);
      }
      reporter.ended();
    });
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (results[i]) take(*batch[i], *std::move(results[i]));
    is_over();
  }

  /// The share does not depend on the order in which methods end.
  [[nodiscard]] Work work_for_each(std::size_t methods) const {
    const Work usual = round().work * factor_;
    const auto most = settings_.budget.max_work;
    return most ? std::min(usual, (*most - std::min(*most, work_)) / methods + 1) : usual;
  }

  /// Runs beside other calls of itself.
  check::Attempted attempted(Method& m, const Lot* lot, Work work) {
    check::Attempt attempt{.deadline = end_, .patience = patience_};
    attempt.how.budget = settings_.budget;
    attempt.how.budget.max_work = work;
    attempt.how.limits.k = 2;
    attempt.how.limits.max_array_length = round().length;
    attempt.how.limits.unwind = round().length + 1;
    attempt.is_library = [this](const std::string& name) { return !project_.has(name); };
    if (end_) attempt.deadline = std::min(*end_, Clock::now() + patience_of_method_);
    if (lot == nullptr) {
      attempt.is_wanted = [](const report::Defect&) { return false; };
      return check::attempt_method(
          [&](const lower::Demand& d) { return project_.target(m.entry, d); }, m.for_itself,
          attempt);
    }
    const programs::Drivers& drivers = *lot->drivers;
    const std::size_t wish = lot->wishes.at({&m, round().calls, round().is_repeated});
    if (!drivers.obstacle(wish).empty()) return {.obstacle = drivers.obstacle(wish)};
    attempt.java = java_ ? &*java_ : nullptr;
    attempt.is_wanted = [this](const report::Defect& d) { return collection_.is_wanted(d); };
    return check::attempt_driver(drivers, wish, m.for_driver, attempt);
  }

  void take(Method& m, check::Attempted result) {
    work_ += result.work;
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
    const task::Budget& budget = settings_.budget;
    if (budget.cancel != nullptr && *budget.cancel) return "an interrupt";
    if (end_ && Clock::now() >= *end_) return "--timeout";
    if (budget.memory != nullptr && budget.memory->is_passed()) return "--max-memory";
    return budget.max_work && work_ >= *budget.max_work ? "--max-work" : "";
  }

  bool is_over() {
    if (found_.stop.empty()) found_.stop = limit();
    return !found_.stop.empty();
  }

  const programs::Project& project_;
  const Settings& settings_;
  Collection collection_;
  std::deque<Group> groups_;
  std::size_t jobs_;
  task::Deadline end_;  // of the search
  cage::Patience patience_;
  std::deque<Lot> lots_{};  // by group
  std::optional<jvm::Machine> java_{};
  report::ScanFindings found_{};
  Clock::duration
      patience_of_method_{};  // some queries take far longer than the work that they count
  std::size_t round_ = 0;
  Work factor_ = 1, work_ = 0;
};

}  // namespace

report::ScanFindings scanned(const programs::Project& project, const Settings& settings,
                             Clock::time_point begin) {
  report::ScanFindings found = Scan(project, settings, begin).run();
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
