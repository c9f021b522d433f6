// SPDX-License-Identifier: Apache-2.0
// Fills a pool for the class, the cheap rounds first, and turns its sequences into tests.
#include <algorithm>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/calls/readings.hpp>
#include <heapsum/calls/shared_state.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/projects/selection.hpp>

#include "../faults.hpp"
#include "../writing.hpp"
#include "call_tests.hpp"
#include "case_names.hpp"

namespace heapsum::testgen {

namespace {

using programs::Entry;

/// Every method gets the rounds of the first pass up to this work, and one with open branches gets all.
constexpr task::Work kLongestRoundOfAll = 10'000;
/// A method of another class that may change static state gets this.
constexpr calls::Round kDisturbingRound{calls::Input::concrete, calls::Takes::unsettled, 2'000};
constexpr std::size_t kDisturbingRuns = 3;
// In percent of the time: the search ends here, then that for effects, the walks, the calls of other classes, and the runs with observers.
constexpr int kEndOfSearch = 35, kEndOfEffects = 42, kEndOfWalks = 58, kEndOfDisturbing = 62,
              kEndOfRuns = 74;
/// If those runs yield nothing in time, brief runs stand in up to here.
constexpr int kEndOfBriefRuns = 85;
constexpr task::Work kWorkOfWalks = 4'000'000;

/// Drops each test whose goals the others meet too, those that throw and the long ones first.
void drop_redundant(std::vector<CallTest>& tests) {
  std::map<std::string, int> holders;
  std::vector<CallTest*> order;
  for (CallTest& test : tests) {
    order.push_back(&test);
    for (const std::string& goal : test.goals) ++holders[goal];
  }
  std::ranges::stable_sort(order, std::greater(), [](const CallTest* t) {
    return std::pair(t->is_defect, t->source.statements.size());
  });
  for (CallTest* test : order)
    if (std::ranges::all_of(test->goals,
                            [&](const std::string& goal) { return holders[goal] > 1; }))
      for (const std::string& goal : std::exchange(test->goals, {})) --holders[goal];
  std::erase_if(tests, [](const CallTest& test) { return test.goals.empty(); });
}

/// A walk notices its fault in its last result, which no test asserts if it has varied.
bool has_lost_its_point(const calls::Sequence& sequence, const jvm::TestRun& run) {
  return sequence.walk && sequence.statements.back().descriptor != "V" && !run.seen.empty() &&
         run.seen.back().kind == jvm::Seen::kNothing;
}

/// The further lines at which a method dereferences a null argument are not worth a test. A branch still is.
void keep_one_null_test(std::vector<CallTest>& tests) {
  std::set<Entry> tested;
  for (CallTest& test : tests)
    if (test.is_of_null && !tested.insert(test.entry).second)
      std::erase_if(test.goals,
                    [](const std::string& goal) { return goal.starts_with(kThrowsOnNull); });
}

class CallSearch {
 public:
  CallSearch(const programs::TargetList& list, const programs::Targets& targets,
             const Settings& settings)
      : list_(list),
        targets_(targets),
        settings_(settings),
        api_(list.project->class_path(), list.project->classes(), callers::Access::outermost,
             list.project->all_classes()),
        pool_(api_, list.java->place(), settings.trust),
        budget_(settings.how.budget) {
    budget_.divide_work(2);
  }

  std::shared_ptr<CallTests> tests() && {
    choose_entries();
    if (settings_.running == Running::no) return without_jvm();
    pool_.turn_to(list_.java->name());
    // A main method has no result to assert, so it gets only the branches that the others leave.
    std::vector<Entry> mains, others;
    for (const Entry& entry : found_.entries)
      (entry.method == "main([Ljava/lang/String;)V" ? mains : others).push_back(entry);
    search(others);
    search(mains);
    if (!pool_.trouble().empty()) return nullptr;
    // A negated guard may do what the program never does, so it needs the sandbox.
    if (settings_.trust == jvm::Trust::caged) add_effects();
    add_disturbers();
    write_tests();
    pass_on(found_.tests);
    if (found_.stop != explore::Stop::interrupted) add_type_arguments();
    return std::make_shared<CallTests>(std::move(found_));
  }

 private:
  std::shared_ptr<CallTests> without_jvm() {
    add_interpreted(api_, *list_.java, budget_, until(kEndOfSearch).deadline, found_);
    drop_redundant(found_.tests);
    pass_on(found_.tests);
    return found_.tests.empty() ? nullptr : std::make_shared<CallTests>(std::move(found_));
  }

  [[nodiscard]] cage::Patience until(int percent) const {
    if (!settings_.latest) return budget_.of_run;
    return budget_.until(begin_ + (*settings_.latest - begin_) / 100 * percent);
  }

  void choose_entries() {
    const programs::Wanted& wanted = list_.project->wanted();
    const programs::Selection selection(wanted);
    if (wanted.entry.empty()) found_.entries = calls::entries_of(api_, list_.java->name());
    const auto is_left_out = [&](const Entry& e) { return !selection.has(e.owner, e.method); };
    found_.is_whole_class = wanted.entry.empty() && std::erase_if(found_.entries, is_left_out) == 0;
    // Such a constructor only calls that of its superclass.
    std::erase_if(found_.entries, [&](const Entry& e) {
      const classfile::Method* m = callers::declared_method(*api_.find(e.owner), e.method);
      return m != nullptr && m->name == "<init>" && m->code && m->code->instructions.size() == 3;
    });
    for (const programs::Target& target : targets_.methods)
      if (std::ranges::count(found_.entries, entry_of(target)) == 0)
        found_.entries.push_back(entry_of(target));
  }

  void search(const std::vector<Entry>& entries) {
    calls::Schedule schedule(calls::Schedule::Aim::goals);
    while (const auto step = schedule.next()) {
      std::vector<Entry> taken = entries;
      if (step->pass > 0 || step->round.work > kLongestRoundOfAll)
        std::erase_if(taken, [&](const Entry& entry) { return !pool_.is_open(entry); });
      if (step->round.input != calls::Input::concrete && !taken.empty()) pass_on_pool();
      const std::size_t known = pool_.goals().size();
      const task::Work before = found_.work;
      run(step->round, taken);
      if (found_.stop != explore::Stop::finished) return;
      schedule.note(*step, calls::yield_of(found_.work - before, pool_.goals().size() - known));
    }
  }

  /// The solver runs in this process and may end it, so the tests so far are handed over before each of its rounds.
  void pass_on_pool() {
    if (!settings_.on_interim || brief_runs_.size() == pool_.sequences().size()) return;
    add_brief_runs(until(kEndOfSearch));
    pass_on(tests_of(brief_runs_));
  }

  /// The sequences that an earlier call had no time for get their runs too.
  void add_brief_runs(const cage::Patience& patience) {
    while (!brief_runs_.empty() && !brief_runs_.back()) brief_runs_.pop_back();
    std::ranges::move(pool_.brief_runs(brief_runs_.size(), patience),
                      std::back_inserter(brief_runs_));
  }

  void pass_on(std::vector<CallTest> tests) const {
    pass_on_tests(targets_, {}, settings_, CallTests{.tests = std::move(tests)});
  }

  void run(calls::Round round, const std::vector<Entry>& entries) {
    constexpr std::chrono::seconds kLongestSolving{1};
    if (const auto left = budget_.work(); left && !entries.empty())
      round.work = std::min(round.work, *left / entries.size() + 1);
    for (const Entry& entry : entries) {
      cage::Patience patience = until(kEndOfSearch);
      if (budget_.work() == 0) found_.stop = explore::Stop::max_work;
      if (patience.is_late()) found_.stop = explore::Stop::timeout;
      if (patience.is_cancelled()) found_.stop = explore::Stop::interrupted;
      if (found_.stop != explore::Stop::finished) return;
      if (round.input != calls::Input::concrete && !pool_.is_open(entry)) continue;
      if (settings_.on_progress) settings_.on_progress({.doing = "calls of " + entry.shown()});
      // Some queries take far longer than the work that they count.
      if (settings_.latest && round.input != calls::Input::concrete)
        patience = patience.within(
            std::max<task::Clock::duration>(kLongestSolving, (patience.end() - begin_) / 8));
      const task::Work work =
          pool_.extend(entry, round, {.has_null = true, .has_alternatives = true}, patience);
      budget_.spend(work);
      found_.work += work;
    }
  }

  /// Walks call every member, so they serve only the tests of a whole class.
  void add_effects() {
    pool_.find_effects(until(kEndOfEffects));
    if (!found_.is_whole_class || found_.entries.empty() || until(kEndOfWalks).is_expired()) return;
    if (settings_.on_progress) settings_.on_progress({.doing = "random walks"});
    const task::Work work =
        std::min(kWorkOfWalks, settings_.how.budget.work().value_or(~task::Work{0}) / 4);
    found_.work += pool_.walk_for_tests(found_.entries, work, until(kEndOfWalks));
    found_.has_tried_writes = true;
  }

  /// Their sequences run among the tests, so that no test asserts what they change. They are not written.
  void add_disturbers() {
    const cage::Patience patience = until(kEndOfDisturbing);
    for (const Entry& entry :
         calls::disturbers_of(api_, list_.java->name(), list_.project->classes()))
      if (found_.stop != explore::Stop::interrupted && !patience.is_late() &&
          std::ranges::count(found_.entries, entry) == 0)
        pool_.extend(entry, kDisturbingRound, {.spare = kDisturbingRuns}, patience);
  }

  [[nodiscard]] java::TestMethod source_of(const calls::Sequence& sequence, jvm::TestRun run) {
    if (run.readings.size() > jvm::Reading::kAsserted) {
      run.readings.resize(jvm::Reading::kAsserted + 1);
      run.readings.back().seen = {jvm::Reading::kCut};
    }
    const bool is_cut = !calls::unread_in(run).empty();
    // A broken iterator gets tests of its own, and repairing it must not break the others.
    std::erase_if(run.readings,
                  [](const jvm::Reading& r) { return r.seen.kind == jvm::Reading::kThrown; });
    java::TestMethod test = asserting(
        sequence, run, api_,
        settings_.defects == Expected::success ? calls::Thrown::fails : calls::Thrown::is_expected);
    if (is_cut) test.comment.emplace_back("The objects are too large to assert in full.");
    return test;
  }

  /// There is a run for each sequence of the pool.
  std::vector<CallTest> tests_of(const calls::Runs& runs) {
    const std::vector<calls::Sequence>& all = pool_.sequences();
    std::vector<CallTest> tests;
    for (const Entry& entry : found_.entries)
      for (std::size_t n = 0; n < all.size(); ++n)
        if (const auto& run = runs[n]; run && all[n].entry == entry)
          tests.push_back({entry, source_of(all[n], *run), run->goals, !run->exception.empty(),
                           "throws " + run->exception == kThrowsOnNull && all[n].wish.has_null &&
                               callers::passes_null(all[n].calls),
                           suffixes_of(all[n], *run), n});
    for (CallTest& test : tests)
      if (!has_lost_its_point(all[test.sequence], runs[test.sequence].value()))
        for (const std::string& branch : all[test.sequence].shown)
          test.goals.insert("shows " + branch);
    keep_one_null_test(tests);
    drop_redundant(tests);
    name_cases(tests);
    return tests;
  }

  /// The planner does not check generic types, so each test keeps its raw form until javac and JUnit have accepted the other.
  void add_type_arguments() {
    for (CallTest& test : found_.tests) {
      std::optional typed = pool_.sequences()[test.sequence];
      typed->wish.has_type_arguments = true;
      if (typed->walk)
        typed->statements = calls::statements_of(typed->walk->typed_calls);
      else
        typed = pool_.sequence_of(typed->wish);
      const auto& run = runs_[test.sequence];
      if (!typed || !run) continue;
      if (auto lines = source_of(*typed, *run).statements; lines != test.source.statements)
        test.raw = std::exchange(test.source.statements, std::move(lines));
    }
  }

  /// Stable runs yield nothing until the whole pool has run once, so brief runs stand in if the pool is too large for that.
  void run_after_interrupt() {
    constexpr std::chrono::seconds kAfterInterrupt{2};
    found_.stop = explore::Stop::interrupted;
    const auto has_few_runs = [&] {
      return 2 * std::ranges::count_if(runs_, [](const auto& run) { return run.has_value(); }) <=
             std::ssize(runs_);
    };
    if (!has_few_runs()) return;
    const cage::Patience patience{task::Clock::now() + kAfterInterrupt};
    runs_ = pool_.stable_runs(pool_.sequences(), patience);
    if (!has_few_runs() || !patience.extended(-std::chrono::seconds(1)).is_expired()) return;
    fill_with_brief_runs({task::Clock::now() + 2 * kAfterInterrupt});
  }

  void fill_with_brief_runs(const cage::Patience& patience) {
    add_brief_runs(patience);
    for (std::size_t n = 0; n < runs_.size(); ++n)
      if (!runs_[n]) runs_[n] = brief_runs_[n];
  }

  void write_tests() {
    runs_ = pool_.stable_runs(pool_.sequences(), until(kEndOfRuns));
    if (until(kEndOfRuns).is_cancelled())
      run_after_interrupt();
    else if (until(kEndOfRuns).is_late() &&
             std::ranges::none_of(runs_, [](const auto& run) { return run.has_value(); }))
      fill_with_brief_runs(until(kEndOfBriefRuns));
    found_.tests = tests_of(runs_);
    const Faults faults(*list_.project);
    const cage::Scratch folder = cage::temporary_folder();
    const drivers::Drivers drivers(api_, list_.java->place(), {}, folder.path());
    for (CallTest& test : found_.tests)
      if (test.is_defect)
        test.fault =
            faults.of(pool_.sequences()[test.sequence], runs_[test.sequence].value(), drivers);
    found_.branches = pool_.branches();
    const calls::Goals met = found_.goals();
    for (const Entry& entry : found_.entries)
      if (met.contains("returns " + calls::goal_of(entry)) &&
          std::ranges::all_of(found_.branches.behind({calls::goal_of(entry)}),
                              [&](const calls::Branch& b) { return b.is_among(met); }))
        found_.done.insert(entry);
  }

  const programs::TargetList& list_;
  const programs::Targets& targets_;
  const Settings& settings_;
  const task::Clock::time_point begin_ = task::Clock::now();
  callers::Api api_;
  calls::Pool pool_;
  task::Budget budget_;
  calls::Runs brief_runs_{}, runs_{};  // by sequence of the pool
  CallTests found_{};
};

}  // namespace

/// Calls know nothing of what the user assumes about symbolic inputs.
bool are_calls_wanted(const programs::TargetList& list, const Settings& settings) {
  if (!list.project || settings.cover != Cover::branches || settings.oracle != Oracle::outcome ||
      settings.trust == jvm::Trust::off)
    return false;

  const programs::Wanted& wanted = list.project->wanted();
  return wanted.assumed.empty() && java_options(wanted).unknown.empty() && wanted.regions.empty() &&
         java_options(wanted).implementations.empty() && !java_options(wanted).is_library_raw &&
         settings.how.limits.symbolic_null && settings.how.limits.symbolic_alias &&
         !classfile::is_of_the_runtime(list.java->name()) && !list.java->is_symbolic_main();
}

calls::Goals CallTests::goals() const {
  calls::Goals all;
  for (const CallTest& test : tests) all.insert(test.goals.begin(), test.goals.end());
  return all;
}

std::shared_ptr<CallTests> given_tests(const std::vector<java::TestMethod>& sources) {
  auto all = std::make_shared<CallTests>();
  for (const java::TestMethod& source : sources) all->tests.push_back({.source = source});
  all->is_measured = false;
  return all;
}

Entry entry_of(const programs::Target& target) {
  return {java_of(target)->entry_owner,
          java_of(target)->entry_method + java_of(target)->entry_descriptor};
}

bool has_tests(const CallTests* calls) { return calls != nullptr && !calls->tests.empty(); }

std::optional<programs::TargetList> lowerable_part(const programs::TargetList& list,
                                                   const Settings& settings,
                                                   double timeout_seconds) {
  if (!are_calls_wanted(list, settings) || settings.running == Running::no) return {};
  const lower::Demand demand{
      list.project->wanted().budget.until(task::deadline_of(timeout_seconds, task::Clock::now())),
      {lower::kFirstInstructions}};
  programs::TargetList part = list;
  part.methods.clear();
  std::vector<std::size_t> positions;
  for (std::size_t at = 0; at < list.methods.size(); ++at)
    if (list.target(at, demand)) {
      part.methods.push_back(list.methods[at]);
      positions.push_back(at);
    }
  if (positions.size() == list.methods.size()) return {};
  part.target = [whole = list.target, positions](std::size_t at, const lower::Demand& asked) {
    return whole(positions[at], asked);
  };
  return part;
}

std::shared_ptr<CallTests> tests_by_calls(const programs::TargetList& list,
                                          const programs::Targets& targets,
                                          const Settings& settings) {
  return are_calls_wanted(list, settings) ? CallSearch(list, targets, settings).tests() : nullptr;
}

}  // namespace heapsum::testgen
