// SPDX-License-Identifier: Apache-2.0
#include "method.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <map>
#include <new>
#include <utility>

#include <fmt/format.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/explore/engine.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/methods.hpp>
#include <heapsum/task/reasons.hpp>

#include "distinct_input.hpp"

namespace heapsum::testgen {

namespace {

using semantics::Config;
using semantics::OutcomeKind;

constexpr std::uint64_t kMoreSteps = 100'000;           // than the path has
constexpr std::uint64_t kStepsBeforeWidening = 20'000;  // once a path has called a deferred method
constexpr std::size_t kPathsKept = 3;                   // of those that end in one defect
constexpr std::chrono::seconds kBeyond{1};              // an interrupt or the deadline
constexpr std::size_t kTestsBeyond = 500;  // in that time, since each has to be written and run too
constexpr int kPartForInputs = 5;          // of the time

/// A path that may become a test.
struct Candidate {
  Config path;
  std::set<Branch> branches;
};

/// Returns the bodies of the methods that iterate over a larger Set.of or Map.of.
std::vector<syntax::ExprId> iterators_in_drawn_order(const programs::Target& target) {
  std::vector<syntax::ExprId> all;
  if (!java_of(target)) return all;
  for (const syntax::Method& m : target.program.methods)
    if (const auto of = java_of(target)->classes.find(target.program[m.owner].name);
        of != java_of(target)->classes.end() &&
        of->second.starts_with("java/util/ImmutableCollections$") &&
        of->second.ends_with("NIterator") && m.name.starts_with("next"))
      all.push_back(m.body);
  return all;
}

class MethodTestRun {
 public:
  MethodTestRun(const task::Task& task, Cover cover, task::Reporter& reporter)
      : task_(task), program_(task.program()), cover_(cover), reporter_(reporter), desk_(task) {}

  TestAttempt run() {
    made_.entry = syntax::entry_name(program_);
    made_.conditions = conditions();
    explore::Hooks hooks;
    std::size_t kept_before = 0;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      kept_before = kept();
      see(c);
    };
    hooks.on_progress = reporter_.exploring(made_.entry);
    hooks.keep = desk_.keep();
    hooks.is_enough = [&](const explore::Result& so_far) {
      return !deferred_.empty() && so_far.steps > kStepsBeforeWidening;
    };
    const explore::Result result = desk_.search(
        budget_of_search(), hooks, {.is_needed = [&] { return kept() > kept_before; }});
    const task::Work work = desk_.work(result.steps);
    made_.reasons = task::reasons(task_, result);
    made_.stop = result.stop;
    // A JUnit test that throws asserts nothing else, so the branches get returning tests first.
    if (cover_ == Cover::branches && java_of(task_.target)) cover();
    for (const auto& [site, paths] : defects_) try_one_of(paths);
    if (cover_ == Cover::paths) all_paths();
    if (cover_ == Cover::branches) all_branches();
    tell_apart(made_.tests);
    if (is_cut_short_)
      made_.reasons.emplace_back(task_.budget().is_cancelled()
                                     ? "it was interrupted before every path had a test"
                                     : "--timeout left no time to give every path a test");
    const task::Foothold foothold{made_.feasible.size() == 2 * made_.conditions.size(),
                                  result.stop != explore::Stop::finished, task::left_out_by(result),
                                  task::shown_options(task_)};
    return {std::move(made_), foothold, result.stop, work, std::move(deferred_)};
  }

 private:
  std::size_t kept() const { return candidates_.size() + others_.size(); }

  /// The solver stops at the deadline too, so the search leaves a part of the time for the inputs of its paths.
  explore::Budget budget_of_search() {
    explore::Budget budget = desk_.budget();
    if (const auto now = task::Clock::now(); budget.deadline > now)
      *budget.deadline -= (*budget.deadline - now) / kPartForInputs;
    return budget;
  }

  Conditions conditions() const {
    Conditions all;
    const std::string home = file_of(program_[program_.entry].body);
    const auto& java = java_of(task_.target);
    const auto& known = java ? java->decisions : all_conditions(program_);
    for (const syntax::ExprId at : known)
      if ((!program_.is_from_class_files() || file_of(at) == home) && !is_of_clause(at))
        all.insert(at);
    return all;
  }
  bool is_of_clause(syntax::ExprId at) const {
    return std::ranges::any_of(task_.target.clauses, [&](const programs::ClausePlace& c) {
      return c.line == program_.source.place(program_[at].where.begin).line &&
             c.file == file_of(at);
    });
  }
  std::string file_of(syntax::ExprId at) const {
    return program_.source.file_at(program_[at].where.begin);
  }

  void see(const Config& c) {
    const OutcomeKind kind = c.outcome().kind;
    std::set<Branch> taken = branches(c.history, made_.conditions);
    if (kind == OutcomeKind::excluded) return;
    if (kind == OutcomeKind::unsupported && deferred_in(task_.target).contains(c.outcome().where))
      deferred_.insert(c.outcome().where);
    made_.feasible.insert(taken.begin(), taken.end());
    if (semantics::is_error(kind)) {
      auto& paths = defects_[{kind, c.outcome().where}];
      if (paths.size() < kPathsKept) paths.push_back(c);
    }
    const bool all = cover_ == Cover::paths;
    if (kind == OutcomeKind::unsupported || (all && kind == OutcomeKind::cut)) return;
    if (!all && !is_worth_keeping(kind, taken)) return;
    // Of those that take the same branches, one that returns is enough.
    if (!all && kind != OutcomeKind::returned) {
      others_.try_emplace(std::move(taken), c);
    } else if (all || seen_.insert(taken).second) {
      candidates_.push_back({c, std::move(taken)});
    }
  }

  /// No limit stops the choice among the paths. So once there are many, a path has to take a branch that none of its kind takes.
  bool is_worth_keeping(OutcomeKind kind, const std::set<Branch>& taken) {
    constexpr std::size_t kMany = 5000;
    std::set<Branch>& known = taken_by_[kind];
    const std::size_t before = known.size();
    known.insert(taken.begin(), taken.end());
    return kept() < kMany || known.size() > before;
  }

  void try_one_of(const std::vector<Config>& paths) {
    for (const Config& path : paths)
      if (make(path)) return;
    note(paths[0]);
  }

  void note(const Config& path) {
    if (is_over()) return;
    const report::PathFinding found = desk_.describe(path);
    const std::string at =
        found.where ? fmt::format(" at {}", report::shown(*found.where)) : std::string();
    const OutcomeKind kind = path.outcome().kind;
    std::string text =
        kind == OutcomeKind::cut ? fmt::format("a run that was cut{} does not end", at)
        : is_unseen(task_.target, kind)
            ? fmt::format("a test cannot observe the {}{}; check reports it", word(found.outcome),
                          at)
            : fmt::format("{} that takes the path to {}{}",
                          is_late() ? "no time was left to find an input" : "no input was found",
                          word(found.outcome), at);
    if (std::ranges::find(made_.unconfirmed, text) == made_.unconfirmed.end())
      made_.unconfirmed.push_back(std::move(text));
  }

  [[nodiscard]] bool is_late() const { return task_.budget().is_expired(); }

  /// After an interrupt or the deadline, what was found gets its tests, but nobody waits long for them.
  bool is_over() {
    if (!is_late()) return false;
    if (!until_) {
      until_ = task::Clock::now() + kBeyond;
      most_tests_ = made_.tests.size() + kTestsBeyond;
    }
    is_cut_short_ |= task::Clock::now() >= *until_ || made_.tests.size() >= most_tests_;
    return is_cut_short_;
  }

  /// A test of a path, if its input takes it; of a path that was cut, whatever it comes to.
  bool make(const Config& path) {
    if (is_unseen(task_.target, path.outcome().kind)) return false;
    if (is_over()) return false;
    reporter_.doing(fmt::format("{}, test {}", made_.entry, made_.tests.size() + 1));
    const std::size_t before = made_.tests.size();
    // The test of a defect is a counterexample, which is best when it is simple.
    if (path.outcome().kind != OutcomeKind::returned ||
        !add(path, distinct_input(task_, desk_, path, Distinct::objects_and_integers)))
      return add(path, desk_.input_of(path));
    if (cover_ != Cover::paths || made_.tests.size() == before ||
        task_.settings.mode.policy != semantics::PolicyName::summary)
      return true;
    add(path, distinct_input(task_, desk_, path, Distinct::integers));
    if (made_.tests.size() > before + 1 &&
        !deserves_aliased_test(program_, made_.tests.back(), made_.tests[before]))
      made_.tests.pop_back();
    return true;
  }

  bool add(const Config& path, const std::optional<semantics::InputHeap>& input) {
    if (!input) return false;
    const auto known = [&](const Test& t) { return t.input == *input; };
    if (std::ranges::any_of(made_.tests, known)) return true;
    auto ran = testgen::run(program_, *input, made_.conditions, path.steps + kMoreSteps);
    const semantics::Outcome& o = path.outcome();
    if (!ran) note_deferred(*input, path.steps + kMoreSteps);
    if (!ran) return false;
    const bool as_said =
        ran->kind == o.kind && (o.kind == OutcomeKind::returned || ran->where == o.where);
    if (!as_said && o.kind != OutcomeKind::cut) return false;
    if (ran->kind == OutcomeKind::returned && iterates_in_drawn_order(*input, path)) return true;
    const report::PathFinding found = desk_.describe(path);
    std::string name = name_of(program_, *ran, found.condition, returns_of(task_.target));
    made_.tests.push_back(
        {std::move(name), report::closed_condition(found), *input, std::move(*ran)});
    return true;
  }

  /// A path has only one of the orders of Set.of and Map.of, so it supports no assertion. Tests by calls run in all of them.
  bool iterates_in_drawn_order(const semantics::InputHeap& input, const Config& path) {
    if (drawn_orders_.empty()) return false;
    const auto evaluated = explore::evaluated(program_, input, path.steps + kMoreSteps);
    const auto is_evaluated = [&](syntax::ExprId body) { return evaluated.contains(body); };
    if (std::ranges::none_of(drawn_orders_, is_evaluated)) return false;
    const std::string why = "a path depends on the order of Set.of or Map.of";
    if (std::ranges::count(made_.unconfirmed, why) == 0) made_.unconfirmed.push_back(why);
    return true;
  }

  /// The run of a path that was cut goes on into code that no path has called.
  void note_deferred(const semantics::InputHeap& input, std::uint64_t most_steps) {
    if (deferred_in(task_.target).empty()) return;
    for (const syntax::ExprId at : explore::evaluated(program_, input, most_steps))
      if (deferred_in(task_.target).contains(at)) deferred_.insert(at);
  }

  void all_paths() {
    for (const Candidate& c : candidates_)
      if (!make(c.path)) note(c.path);
  }

  /// As few as there can be beside those of the defects. What an input does not take after all is tried again with
  /// other paths; those that end otherwise come last.
  void all_branches() {
    cover();
    candidates_.clear();
    for (auto& [taken, path] : others_) candidates_.push_back({path, taken});
    cover();
    if (made_.tests.empty() && !candidates_.empty()) make(candidates_[0].path);
  }

  void cover() {
    while (!candidates_.empty() && !is_over()) {
      std::set<Branch> covered;
      for (const Test& t : made_.tests)
        covered.insert(t.ran.branches.begin(), t.ran.branches.end());
      std::vector<std::set<Branch>> sets{covered};
      for (const Candidate& c : candidates_) sets.push_back(c.branches);
      const std::vector<std::size_t> chosen = smallest_cover(sets, {0});
      const bool none_yet = made_.tests.empty() && chosen.size() == 1;
      std::vector<std::size_t> failed;
      for (const std::size_t i : chosen)
        if (i > 0 && !make(candidates_[i - 1].path)) failed.push_back(i - 1);
      if (none_yet && !make(candidates_[0].path)) failed.push_back(0);
      if (failed.empty()) return;
      for (const std::size_t i : failed) note(candidates_[i].path);
      for (auto at = failed.rbegin(); at != failed.rend(); ++at)
        candidates_.erase(candidates_.begin() + static_cast<std::ptrdiff_t>(*at));
    }
  }

  const task::Task& task_;
  const syntax::Program& program_;
  Cover cover_;
  task::Reporter& reporter_;
  task::Desk desk_;
  const std::vector<syntax::ExprId> drawn_orders_ = iterators_in_drawn_order(task_.target);
  MethodTests made_{};
  std::set<syntax::ExprId> deferred_{};
  std::map<std::pair<OutcomeKind, syntax::ExprId>, std::vector<Config>> defects_{};  // by place
  std::vector<Candidate> candidates_{};
  std::set<std::set<Branch>> seen_{};
  std::map<OutcomeKind, std::set<Branch>> taken_by_{};
  std::map<std::set<Branch>, Config> others_{};  // errors and paths that were cut
  task::Deadline until_{};      // tests are made after an interrupt or the deadline
  std::size_t most_tests_ = 0;  // from then on
  bool is_cut_short_ = false;
};

}  // namespace

bool is_unseen(const programs::Target& target, OutcomeKind kind) {
  return !java_of(target) &&
         (kind == OutcomeKind::precondition || kind == OutcomeKind::postcondition ||
          kind == OutcomeKind::invariant || kind == OutcomeKind::frame);
}

Returns returns_of(const programs::Target& target) {
  const bool is_void = java_of(target) && java_of(target)->entry_descriptor.ends_with(")V");
  return is_void ? Returns::nothing : Returns::value;
}

/// There are none where memory runs out before or after the exploration, which ends by itself.
TestAttempt tests_of(const task::Task& task, Cover cover, task::Reporter& reporter) {
  try {
    return MethodTestRun(task, cover, reporter).run();
  } catch (const std::bad_alloc&) {
    TestAttempt none;
    none.made.entry = syntax::entry_name(task.program());
    none.made.reasons = {"memory ran out, and the method has no test"};
    none.foothold.is_stopped = true;
    return none;
  }
}

}  // namespace heapsum::testgen
