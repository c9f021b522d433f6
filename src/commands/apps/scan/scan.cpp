// SPDX-License-Identifier: Apache-2.0
// Takes the methods through the rounds, and keeps what each round learns of them.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <filesystem>
#include <map>
#include <span>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include <heapsum/apps/check/sources.hpp>
#include <heapsum/cluster/calls.hpp>
#include <heapsum/task/scheduler.hpp>

#include "hunter.hpp"
#include "interim.hpp"
#include "laws.hpp"
#include "passes.hpp"
#include "states.hpp"
#include "walks.hpp"

namespace heapsum::scan {

namespace {

using calls::kRounds;
using calls::Round;
using calls::Takes;
using calls::Yield;
using task::Clock;
using task::Work;

constexpr std::size_t kBatch = 200;  // searches that start with the same findings
// Loading the program's classes anew is costly, so methods share a concrete search of about this work.
constexpr Work kWorkOfConcreteSearch = 1'200'000;
constexpr Work kConcreteShares =
    5;  // a concrete round gets at most one of so many shares of the work that is left
// Laws must not starve the search for crashes. They get one of so many parts of the timeout, and of the work of a turn.
constexpr int kPartForLaws = 5;
constexpr Work kWorkOfString = 1000;  // a search starts from as many strings as it can try
constexpr std::size_t kLawsOfSearch = 16;
constexpr std::chrono::seconds kForReplays{3};  // the end of the timeout is kept for them

struct Method {
  programs::Entry entry;
  report::ScannedMethod shown;
  lower::Extent extent{};
  calls::Samples samples{};
  unsigned unreached = 100;          // as in jvm::Fuzzed
  std::vector<Location> suspects{};  // of the exploration on symbolic inputs
  std::bitset<kRounds.size()> stopped{};
  std::map<const Round*, task::Bookmark> bookmarks{};
  std::optional<std::uint32_t> longest{};  // of the lengths that its code names
  bool is_finished = false;                // that exploration came to its end
  bool is_exhausted = false;               // and the bounds left nothing out of it
  bool is_costly = false;                  // a driver with several calls was stopped
  bool is_bounded = false;
  const drivers::LawCase* law = nullptr;   // it is searched in place of failures of the method
  std::map<std::string, Failed> broken{};  // the counterexamples of that law, by subject
};

std::size_t threads_for(const Settings& settings, const cluster::Job* job) {
  if (settings.jobs > 0) return settings.jobs;
  return job != nullptr && job->ranks() > 1 ? 1 : std::max(std::thread::hardware_concurrency(), 1U);
}

Hunter::Ends ends_of(const task::Budget& budget, Clock::time_point begin) {
  task::Deadline end = task::deadline_of(budget.timeout_seconds, begin);
  const Budget patience = budget.until(end);
  if (end) *end -= std::min<Clock::duration>(kForReplays, (*end - begin) / 10);
  return {end, patience};
}

task::Pass pass_of(Input input) {
  switch (input) {
    case Input::concrete: return pass::kConcreteDrivers;
    case Input::prefixed: return pass::kPrefixedDrivers;
    case Input::built: return pass::kSymbolicDrivers;
    case Input::symbolic: break;
  }
  return pass::kSymbolicInputs;
}

class Scan {
 public:
  Scan(const programs::Project& project, const Settings& settings, const Hunter::Ends& ends,
       cluster::Job* job)
      : project_(project),
        settings_(settings),
        collection_(project),
        interim_(project, settings),
        groups_(groups_of(project, settings)),
        hunter_(project, settings, groups_, collection_, ends),
        search_(job, threads_for(settings, job),
                [this](const Search& search, task::Deadline deadline) {
                  return hunter_.search(search, deadline);
                }),
        scheduler_(settings.budget, ends.of_search, search_.workers()) {
    for (const Group& group : groups_) {
      std::vector<Method>& all = methods_.emplace_back();
      for (const auto& [entry, is_public] : group.methods)
        all.push_back(
            {entry, {entry.shown(), entry.method.substr(entry.method.find('(')), is_public}});
      for (const drivers::LawCase& law : group.laws) {
        const programs::Entry entry{law.owner, law.constant.empty() ? law.method : law.constant};
        all.push_back({.entry = entry, .shown = {entry.shown(), {}}, .law = &law});
      }
    }
  }

  report::ScanFindings run(const programs::Project& project) && {
    calls::Schedule schedule(calls::Schedule::Aim::failures);
    while (const auto step = schedule.next()) {
      step_ = *step;
      if (settings_.on_interim) interim_.add_coverage(coverage());
      for (std::size_t g = 0; g < groups_.size() && is_round_wanted(); ++g)
        for (const Subjects subjects : {Subjects::methods, Subjects::laws}) {
          run_round(g, subjects);
          if (step_.number == calls::kFirstRounds && settings_.methods.empty())
            walk_classes(g, subjects);
        }
      schedule.note(step_, std::exchange(yield_, Yield::idle));
    }
    report::ScanFindings covered = coverage();
    interim_.add_coverage(covered);
    for (const Group& group : groups_) add_states(project, group);
    for (std::vector<Method>& group : methods_) collect_laws(group);
    for (const Group& group : groups_) add_possible_checkers(group);
    if (found_.trouble.empty()) found_.trouble = law_trouble_;
    std::move(collection_).move_into(found_, settings_.baseline);
    found_.methods = std::move(covered.methods);
    found_.laws = covered.laws;
    found_.untested_laws = std::move(covered.untested_laws);
    return std::move(found_);
  }

 private:
  enum class Subjects : std::uint8_t { methods, laws };

  void add_states(const programs::Project& project, const Group& group) {
    if (!settings_.methods.empty() || settings_.passes == Passes::concrete ||
        wants_only_laws(settings_) || group.classes ||
        !java_options(project.wanted()).unknown.empty() || !pass::kStates.runs())
      return;
    LinkedClasses linked = search_states(project, group, collection_, hunter_.last_attempt());
    std::ranges::move(linked.covered, std::back_inserter(found_.states));
    for (auto& [entry, failed] : linked.failures) {
      interim_.add({failed}, entry, nullptr);
      add_failure(std::move(failed), entry);
    }
  }

  void add_possible_checkers(const Group& group) {
    for (const drivers::LawCase& one : group.possible_checkers) {
      std::string file = check::openable_path(project_, project_.source_of(one.owner));
      if (std::error_code missing; !std::filesystem::exists(file, missing))
        file = project_.wanted().program;
      found_.possible_checkers.push_back(
          {.entry = programs::Entry{one.owner, one.method}.shown(), .file = std::move(file)});
    }
  }

  static bool is_tested(const Method& law) { return !law.broken.empty() || law.shown.is_called; }

  /// Returns the methods and the laws as the passes so far have covered them.
  [[nodiscard]] report::ScanFindings coverage() const {
    report::ScanFindings all;
    for (const std::vector<Method>& group : methods_)
      for (const Method& m : group) {
        report::ScannedMethod shown = m.shown;
        if (!shown.is_called && shown.obstacle.empty()) shown.obstacle = usual_obstacle(m);
        if (m.law == nullptr) {
          all.methods.push_back(std::move(shown));
          continue;
        }
        ++all.laws;
        if (!is_tested(m))
          all.untested_laws.push_back(fmt::format("{}: {} law not tested: {}", shown.entry,
                                                  name_of(m.law->law), shown.obstacle));
      }
    return all;
  }

  /// A class may not mean to keep the alias law if most of its writing methods break it, so those findings come later.
  void collect_laws(std::vector<Method>& all) {
    std::map<std::string, int> lead;
    for (const Method& m : all)
      if (m.law != nullptr && m.law->law == drivers::Law::alias && is_tested(m))
        lead[m.law->owner] += m.broken.empty() ? 1 : -1;
    for (Method& m : all)
      for (auto& [subject, failed] : m.broken) {
        locate(failed.defect, *m.law, subject);
        const bool is_usual = m.law->law == drivers::Law::alias && lead[m.law->owner] < 0;
        collection_.add(std::move(failed), m.entry, is_usual ? Rank::late : Rank::by_input);
      }
  }

  /// A law has several objects, so the solver gets only its short drivers.
  [[nodiscard]] bool takes_law(const Method& m) const {
    if (m.broken.contains("") || !law_trouble_.empty() || step_.pass > 1) return false;
    // Most methods whose premise no calls have met write to no operand.
    if (m.law->law == drivers::Law::alias && !m.shown.is_called && m.samples.count > 2)
      return false;
    // The runs of such a law are long, and its arguments are never null.
    if (needs_jvm(m.law->law)) return is_concrete() && step_.pass == 0 && !round().has_null;
    return is_concrete() ||
           (round().input == Input::built && round().takes == Takes::unsettled && step_.pass == 0);
  }

  [[nodiscard]] const Round& round() const { return step_.round; }

  [[nodiscard]] bool is_concrete() const { return round().input == Input::concrete; }

  [[nodiscard]] bool is_round_wanted() const {
    if (!is_concrete()) return settings_.passes != Passes::concrete;
    return settings_.passes != Passes::symbolic && settings_.trust != jvm::Trust::off &&
           found_.trouble.empty();
  }

  [[nodiscard]] bool is_taken(const Method& m) const {
    if (m.law != nullptr && !takes_law(m)) return false;
    if ((m.unreached == 0 || step_.pass > 0) && settings_.proved.contains(m.entry)) return false;
    if ((is_concrete() && m.samples.numbers == Numbers::none) ||
        (round().input == Input::prefixed && !m.samples.prefix))
      return false;
    const bool has_suspect = std::ranges::any_of(
        m.suspects, [&](const Location& at) { return !collection_.has_bug(at); });
    if (step_.pass > 0 && !m.stopped[step_.number]) return false;
    const bool is_settled = m.is_exhausted && !has_suspect;
    switch (round().takes) {
      case Takes::uncalled: return !m.shown.is_called;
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
    if (step_.pass > 0 || round().calls == 0 || is_concrete() || !m.is_costly) return false;
    m.stopped.set(step_.number);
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

  /// Some queries take far longer than the work that they count. The first drivers have to reach every method, so there a slow
  /// one gets only a few times its share.
  [[nodiscard]] task::Scheduler::Slice slice_for(std::size_t methods) const {
    const task::Scheduler::Slice share = scheduler_.time_share(methods);
    if (!share) return {};
    const Clock::duration usual =
        std::chrono::seconds(2) + std::chrono::microseconds(10 * round().work);
    if (round().input != Input::built || round().calls > 0 || round().length > Round{}.length ||
        step_.pass > 0)
      return usual;
    return std::clamp<Clock::duration>(3 * *share, std::chrono::milliseconds(400), usual);
  }

  void run_round(std::size_t group, Subjects subjects) {
    std::vector<Method*> taken;
    for (Method& m : methods_[group])
      if ((m.law != nullptr) == (subjects == Subjects::laws) && is_taken(m) && !postponed(m) &&
          !is_too_short(m, group))
        taken.push_back(&m);
    if (!taken.empty() &&
        (!pass_of(round().input).runs() || (subjects == Subjects::laws && !pass::kLaws.runs())))
      return;
    if (!is_concrete()) std::ranges::stable_sort(taken, std::greater(), &Method::unreached);
    slice_ = slice_for(taken.size());
    task::Reporter reporter(settings_.on_progress, taken.size());
    Search common{
        .group = group, .input = round().input, .length = round().length, .work = round().work};
    const std::size_t together =
        is_concrete()
            ? std::clamp<Work>(kWorkOfConcreteSearch / common.work, 1,
                               subjects == Subjects::laws ? kLawsOfSearch : kWorkOfConcreteSearch)
            : 1;
    round_begin_ = Clock::now();
    for (std::span rest(taken); !rest.empty() && !is_over();) {
      std::vector<std::span<Method*>> batch;
      while (batch.size() < kBatch && !rest.empty())
        rest = rest.subspan(batch.emplace_back(rest.first(std::min(together, rest.size()))).size());
      if (round().input != Input::symbolic)
        common.known = is_concrete() ? examined_ : collection_.bugs();
      run_batch(batch, common, reporter);
    }
    if (subjects == Subjects::laws) time_of_laws_ += Clock::now() - round_begin_;
  }

  /// The walks of a class get the work of a few methods in this round.
  void walk_classes(std::size_t group, Subjects subjects) {
    constexpr Work kMethodsOfWalks = 2;
    std::map<std::string, std::vector<Method*>> by_class;
    for (Method& m : methods_[group])
      if (subjects == Subjects::methods
              ? m.law == nullptr
              : m.law != nullptr && m.law->law == drivers::Law::collection && m.broken.empty())
        by_class[m.entry.owner].push_back(&m);
    std::vector<Search> searches;
    for (const auto& [name, methods] : by_class) {
      if (step_.pass > 1 || is_over() ||
          std::ranges::none_of(methods, [&](Method* m) { return is_taken(*m); }))
        continue;
      Search search{.group = group,
                    .input = Input::concrete,
                    .walks = walks_for(groups_[group], name, methods[0]->law)};
      for (const Method* m : methods)
        search.goals.push_back(
            {{.owner = name,
              .method = m->entry.method,
              .law = m->law != nullptr ? std::optional(m->law->law) : std::nullopt}});
      if (search.walks) searches.push_back(std::move(search));
    }
    if (!searches.empty() &&
        (!pass::kWalks.runs() || (subjects == Subjects::laws && !pass::kLaws.runs())))
      return;
    std::vector<Found> results(searches.size());
    scheduler_.round(task::all_tasks(searches.size()), [&](const task::Turn& turn) {
      Search& search = searches[turn.task];
      search.walks->work = std::min(kMethodsOfWalks * round().work,
                                    turn.work.value_or(~Work{0}) / (2 * kConcreteShares));
      if (limit().empty()) results[turn.task] = search_(search, turn.deadline);
      return task::Usage{search.walks->work};
    });
    for (Found& found : results)
      for (std::size_t n = 0; n < found.goals.size(); ++n) {
        Method& m = *by_class.at(found.goals[n].goal.wish.owner).at(n);
        interim_.add(found.goals[n].failures, m.entry, m.law);
        take_failures(m, std::move(found.goals[n]));
      }
  }

  /// Rounds that differ only in their work are one search, which pauses between them.
  [[nodiscard]] task::Bookmark& bookmark_of(Method& m) const {
    const auto* const first = std::ranges::find_if(kRounds, [&](const Round& r) {
      return r.input == round().input && r.calls == round().calls &&
             r.is_repeated == round().is_repeated && r.length == round().length &&
             (r.takes == Takes::longer) == (round().takes == Takes::longer);
    });
    return m.bookmarks[first];
  }

  [[nodiscard]] Goal goal_of(Method& m) const {
    if (round().input == Input::prefixed) return {*m.samples.prefix};
    Goal goal{{m.entry.owner, m.entry.method, round().calls, round().is_repeated},
              m.samples.numbers};
    if (is_concrete()) goal.wish = m.samples.next(m.entry, round());
    goal.wish.is_careful = settings_.is_careful;
    if (m.law != nullptr) {
      goal.wish.method = m.law->method;
      goal.wish.law = m.law->law;
      goal.wish.constant = m.law->constant;
      goal.wish.excluded = m.law->excluded;
      for (const auto& [subject, failed] : m.broken) goal.broken.insert(subject);
    }
    if (round().input == Input::symbolic) goal.extent = m.extent;
    if (!is_concrete()) {
      goal.bookmark = std::exchange(bookmark_of(m), {});
    } else if (const auto at = corpora_.find(m.entry.owner); at != corpora_.end()) {
      goal.strings = at->second.newest(round().work / kWorkOfString);
    }
    return goal;
  }

  Found searched(std::span<Method*> methods, Search search, task::Turn turn) {
    if (methods[0]->law != nullptr && !wants_only_laws(settings_)) {
      const std::chrono::duration<double> timeout(settings_.budget.timeout_seconds);
      if (timeout.count() > 0 &&
          time_of_laws_ + (Clock::now() - round_begin_) > timeout / kPartForLaws)
        return {};
      if (turn.work) *turn.work /= kPartForLaws;
    }
    for (Method* m : methods) search.goals.push_back(goal_of(*m));
    if (round().takes == Takes::longer) search.length = methods[0]->longest.value_or(search.length);
    if (turn.work)
      search.work =
          std::min(search.work,
                   is_concrete() ? *turn.work / methods.size() / kConcreteShares : *turn.work + 1);
    if (search.work == 0) return {};
    Found found = search_(search, turn.deadline);
    for (std::size_t n = 0; n < std::min(found.goals.size(), methods.size()); ++n)
      interim_.add(found.goals[n].failures, methods[n]->entry, methods[n]->law);
    if (found.is_over_memory) is_over_memory_ = true;
    // A checkpoint finds a reply by its request, so that must not depend on the clock.
    if (found.is_final && (search.input == Input::built || search.input == Input::symbolic))
      bookmark_of(*methods[0]) = std::move(found.goals.at(0).goal.bookmark);
    return found;
  }

  void run_batch(const std::vector<std::span<Method*>>& batch, const Search& common,
                 task::Reporter& reporter) {
    std::vector<Found> results(batch.size());
    const auto run = [&](const task::Turn& turn) {
      Found& found = results[turn.task];
      if (limit().empty()) {
        reporter.doing(
            fmt::format("pass {}, {}", step_.number + 1, batch[turn.task][0]->shown.entry));
        found = searched(batch[turn.task], common, turn);
      }
      for (std::size_t n = 0; n < batch[turn.task].size(); ++n) reporter.ended();
      task::Usage used;
      for (const Reached& one : found.goals) used.work += one.attempted.work;
      return used;
    };
    scheduler_.round(task::all_tasks(batch.size()), run, slice_);
    for (std::size_t i = 0; i < batch.size(); ++i) {
      found_.has_jvm_failed |= results[i].has_jvm_failed;
      if (!results[i].law_trouble.empty()) law_trouble_ = results[i].law_trouble;
      if (!results[i].trouble.empty()) found_.trouble = results[i].trouble;
      for (std::size_t n = 0; n < std::min(results[i].goals.size(), batch[i].size()); ++n) {
        take_progress(*batch[i][n], results[i].goals[n]);
        take_failures(*batch[i][n], std::move(results[i].goals[n]));
      }
    }
    is_over();
  }

  void take_progress(Method& m, const Reached& reached) {
    const check::Attempted& result = reached.attempted;
    m.stopped[step_.number] = result.is_stopped;
    const bool is_first_call =
        !m.shown.is_called && result.complete > 0 && round().input != Input::symbolic;
    const bool covers_more = is_concrete() && reached.unreached < m.unreached;
    yield_ = std::max(yield_, is_first_call || covers_more ? Yield::something : Yield::nothing);
    m.shown.is_tried = true;
    m.shown.is_complete |= result.complete > 0;
    m.shown.is_called |= is_first_call;
    if (m.shown.obstacle.empty() && round().calls == 0) m.shown.obstacle = result.obstacle;
    switch (round().input) {
      case Input::concrete:
        // Another sample has other calls, which may reach the rest.
        if (step_.pass == 0 && reached.unreached > 0) m.stopped.set(step_.number);
        corpora_[m.entry.owner].add(reached.goal.strings);
        m.samples.numbers = reached.goal.numbers;
        m.unreached = std::min(m.unreached, reached.unreached);
        if (reached.is_prefix) m.samples.prefix = reached.goal.wish;
        break;
      case Input::prefixed: break;
      case Input::built:
        m.is_costly |= result.is_stopped && round().calls > 1;
        m.is_bounded |=
            result.is_bounded || (result.is_stopped && round().takes != Takes::uncalled);
        break;
      case Input::symbolic:
        m.extent = reached.goal.extent;
        m.is_finished = !result.is_stopped;
        m.is_exhausted =
            m.is_finished && !result.is_bounded && result.obstacle.empty() && result.complete > 0;
    }
  }

  void take_failures(Method& m, Reached reached) {
    if (m.law != nullptr) {
      for (const Failed& failed : reached.failures)
        if (m.broken.emplace(failed.subject, failed).second) yield_ = Yield::something;
      return;
    }
    examined_.merge(reached.examined);
    for (report::Defect& d : reached.attempted.unconfirmed)
      collection_.add_unconfirmed(std::move(d));
    for (Failed& failed : reached.failures) {
      if (auto at = failed.traits ? std::nullopt : collection_.suspect(failed.defect))
        m.suspects.push_back(*std::move(at));
      add_failure(std::move(failed), m.entry);
    }
  }

  void add_failure(Failed failed, const programs::Entry& entry) {
    const report::Defect* kept = collection_.add(std::move(failed), entry);
    if (kept == nullptr || kept->label != report::Label::bug) return;
    yield_ = Yield::something;
    if (!settings_.on_bug) return;
    report::Defect shown = *kept;
    shown.where.file = check::openable_path(project_, shown.where.file);
    settings_.on_bug(shown);
  }

  [[nodiscard]] std::string usual_obstacle(const Method& m) const {
    if (!m.shown.is_tried)
      return found_.trouble.empty() ? "the limits left no time for it" : found_.trouble;
    return m.stopped.any() ? "no call ended within its share of the work"
                           : "no calls within the bounds build its input";
  }

  /// Names the limit that is reached; empty if none is.
  [[nodiscard]] std::string_view limit() const {
    const explore::Stop stop = scheduler_.stop();
    if (stop == explore::Stop::interrupted) return kStoppedByInterrupt;
    if (stop == explore::Stop::timeout) return kStoppedByTimeout;
    if (is_over_memory_) return "--max-memory";
    return stop == explore::Stop::max_work ? "--max-work" : "";
  }

  bool is_over() {
    if (found_.stop.empty()) found_.stop = limit();
    return !found_.stop.empty();
  }

  const programs::Project& project_;
  const Settings& settings_;
  Collection collection_;
  Interim interim_;
  std::deque<Group> groups_;
  Hunter hunter_;
  cluster::Calls<Search, Found> search_;
  task::Scheduler scheduler_;
  std::deque<std::vector<Method>> methods_{};  // by group
  std::set<Location> examined_{};
  std::map<std::string, calls::StringCorpus> corpora_{};  // by class
  std::string law_trouble_{};
  Clock::time_point round_begin_{};
  Clock::duration time_of_laws_{};            // before this round
  std::atomic<bool> is_over_memory_ = false;  // on any rank
  report::ScanFindings found_{};
  task::Scheduler::Slice slice_{};  // of each method in this round
  calls::Step step_{};
  Yield yield_ = Yield::idle;  // of this round
};

}  // namespace

report::ScanFindings scanned(const programs::Project& project, const Settings& settings,
                             Clock::time_point begin, cluster::Job* job) {
  if (job != nullptr) begin -= job->head_start();
  report::ScanFindings found =
      Scan(project, settings, ends_of(settings.budget, begin), job).run(project);
  std::set<std::string> files;
  for (const report::ScanFinding& one : found.findings) files.insert(one.defect.where.file);
  found.sources = check::sources_in(project, files);
  for (const programs::LeftOut& part : project.unreadable())
    found.unread.emplace_back(part.entry, part.why);
  found.tool_version = task::tool_version();
  found.solver_version = task::solver_version();
  found.file = project.wanted().program;
  found.seconds = std::chrono::duration<double>(Clock::now() - begin).count();
  return found;
}

}  // namespace heapsum::scan
