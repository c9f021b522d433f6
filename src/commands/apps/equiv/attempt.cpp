// SPDX-License-Identifier: Apache-2.0
#include "attempt.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include <heapsum/explore/witness.hpp>
#include <heapsum/java/capacity.hpp>
#include <heapsum/java/other_order.hpp>
#include <heapsum/task/reasons.hpp>

#include "heaps/values.hpp"

namespace heapsum::equiv {

namespace {

constexpr std::uint64_t kMoreSteps = 1'000'000;  // for a replay, than the paths took
constexpr std::size_t kMostFailedReplays = 12;   // of one attempt
constexpr std::size_t kMostTriesOfPair = 3;

class Exploration {
 public:
  Exploration(const Pair& pair, const task::Task& task, const Context& context)
      : pair_(pair),
        task_(task),
        context_(context),
        desk_(task),
        terms_(desk_.terms()),
        programs_(pair),
        places_(task.program(), java_of(task.target)),
        schema_(pair, places_.java(), context.settings),
        before_(programs_[Side::before], kPolicy, task.bounds, terms_, desk_.solver()),
        after_(programs_[Side::after], kPolicy, task.bounds, terms_, desk_.solver()) {}

  Attempt run() && {
    LeftOut left;
    do {
      starts_over_ = false;
      found_ = {};
      doubts_.clear();
      Runs runs(programs_, before_, after_, desk_.budget());
      runs.on_progress = context_.reporter.exploring(places_.entry());
      if (context_.settings.accepted.arrays && places_.java() != nullptr)
        runs.on_cut = [this](const semantics::Config& cut) {
          if (java::is_cut_at_capacity(*places_.java(), cut))
            doubts_.insert(java::kCapacityIsNoInput);
        };
      left = runs.symbolic([this](const RunEnd& a, const RunEnd& b) { return compare(a, b); },
                           context_.settings.accepted);
    } while (starts_over_);
    found_.method.options = task::shown_options(task_);
    found_.work = task::kWorkOfSetup + desk_.work(left.steps);
    judge(left);
    found_.is_for_callers &= pair_.java && pair_.java->covers_all_calls && !left.has_assumed &&
                             programs_.forced().empty() &&
                             context_.settings.compared == Compared::all &&
                             context_.settings.ignored.empty();
    return std::move(found_);
  }

 private:
  static constexpr semantics::PolicyName kPolicy = semantics::PolicyName::summary;

  /// A pair of ends that is being compared.
  struct Candidate {
    const semantics::Config& ended;  // the second run, whose path is that of both
    const SharedInput& input;
    Formula comparable;  // the unknown methods were called alike
  };

  /// Returns whether to go on.
  bool compare(const RunEnd& first, const RunEnd& second) {
    const semantics::Config &a = first.state, &b = second.state;
    starts_over_ =
        context_.settings.compared == Compared::all && programs_.force_initialisers(a, b);
    if (starts_over_) return false;
    ++found_.method.pairs;
    note_probes(b);
    SharedInput input(pair_.after, terms_, after_.start_again(b));
    const MayHold may_hold = [&](Formula f) {
      return !f.is_false() && desk_.solver().ask(b.path, f).may_hold();
    };
    const Candidate candidate{b, input, same_calls(first.calls, second.calls, input)};
    if (may_hold(!candidate.comparable))
      doubts_.insert("the versions call unknown methods in another order or with other arguments");
    if (context_.settings.compared == Compared::all &&
        may_hold(!same_calls(first.observed, second.observed, input)))
      doubts_.insert("the versions may make other calls on a stream or hook of the caller");
    if (may_hold(!same_sets_of_calls(first.localised, second.localised, input)))
      doubts_.insert(
          "the versions use the default locale differently, and only an English one was compared");
    if (!have_same_outcome(pair_, a.outcome(), b.outcome())) {
      const bool is_fix = b.outcome().kind == semantics::OutcomeKind::returned;
      if (!is_fix || found_.inputs.empty()) examine(candidate, {{guard::yes()}});
      return !has_regression();
    }
    note_input(b);
    const Ends ends{input, a, b, may_hold, {}, [&](ClassId of) { note_class(of); }};
    std::vector<Mismatch> all = mismatches(schema_, ends, Collections::by_fields);
    if (pair_.java && has_containers(a, b)) {
      if (!may_hold(any_of(all))) return true;
      found_.is_for_callers = false;
      found_.is_by_contents = true;
      all = mismatches(schema_, ends, Collections::by_contents);
    }
    examine(candidate, std::move(all));
    return !has_regression();
  }

  /// A caller could tell equal strings or boxes apart, and may have objects of the JDK that no input stands for.
  void note_class(ClassId of) {
    found_.is_for_callers &= pair_.java && schema_[of].shape == Shape::fields &&
                             !schema_[of].is_lambda &&
                             places_.java()->internal_name(of) != classfile::kObject;
  }

  void note_input(const semantics::Config& ended) {
    // A caller could read the message or the cause of an exception, which are not compared.
    found_.is_for_callers &= ended.outcome().kind == semantics::OutcomeKind::returned;
    for (std::size_t i = 0; found_.is_for_callers && i < ended.heap.input_count(); ++i)
      for (const ClassId of : ended.heap.classes(Location::input(i))) note_class(of);
  }

  void note_probes(const semantics::Config& ended) {
    if (!pair_.java) return;
    for (const semantics::Event& e : ended.history.events_after(ended.history.shared_with(noted_)))
      if (const auto probe = pair_.java->probes.find(e.where); probe != pair_.java->probes.end())
        found_.compared.insert(probe->second);
    noted_ = ended.history;
  }

  bool has_containers(const semantics::Config& a, const semantics::Config& b) {
    const auto is_jdks = [&](ClassId of) { return schema_[of].shape != Shape::fields; };
    for (std::size_t i = 0; i < b.heap.input_count(); ++i)
      if (std::ranges::any_of(b.heap.classes(Location::input(i)), is_jdks)) return true;
    for (const semantics::Heap* heap : {&a.heap, &b.heap})
      for (std::size_t i = 0; i < heap->made_count(); ++i)
        if (is_container(schema_[(*heap)[Location::made(i)].of].shape)) return true;
    return false;
  }

  /// The n-th call of an unknown method returns the same in both runs. That is justified only if the calls are the same.
  Formula same_calls(const std::vector<RecordedCall>& first,
                     const std::vector<RecordedCall>& second, SharedInput& input) {
    if (!std::ranges::equal(first, second, {}, &RecordedCall::method, &RecordedCall::method))
      return guard::no();
    Formula all = guard::yes();
    for (std::size_t n = 0; n < first.size(); ++n) {
      const HeapView before(input, first[n].heap), after(input, second[n].heap);
      Equality equality(schema_, before, after);
      for (std::size_t i = 0; i < first[n].arguments.size(); ++i)
        all = terms_.both(all, equality.same_argument(held_of(first[n].arguments[i]),
                                                      held_of(second[n].arguments[i])));
    }
    return all;
  }

  Formula same_sets_of_calls(const std::vector<RecordedCall>& first,
                             const std::vector<RecordedCall>& second, SharedInput& input) {
    Formula all = guard::yes();
    std::vector<Formula> is_in_first(second.size(), guard::no());
    for (const RecordedCall& call : first) {
      Formula is_in_second = guard::no();
      for (std::size_t n = 0; n < second.size(); ++n) {
        const Formula same = same_calls({call}, {second[n]}, input);
        is_in_second = terms_.either(is_in_second, same);
        is_in_first[n] = terms_.either(is_in_first[n], same);
      }
      all = terms_.both(all, is_in_second);
    }
    for (const Formula found : is_in_first) all = terms_.both(all, found);
    return all;
  }

  Formula any_of(const std::vector<Mismatch>& all) {
    Formula some = guard::no();
    for (const Mismatch& m : all) some = terms_.either(some, m.when);
    return some;
  }

  /// Ends with a difference, with a doubt, or with the proof that no mismatch is possible.
  void examine(const Candidate& candidate, std::vector<Mismatch> all) {
    std::ranges::stable_sort(all, {}, &Mismatch::kind);
    guard::Evaluator evaluator(terms_);
    for (std::size_t tries = 0; tries < kMostTriesOfPair;) {
      const Formula goal = terms_.both(candidate.comparable, any_of(all));
      if (goal.is_false()) return;
      const guard::Verdict v = desk_.solver().ask(candidate.ended.path, goal);
      if (v.answer == guard::Answer::unsat) return;
      const auto shown = std::ranges::find_if(
          all, [&](const Mismatch& m) { return v.model && evaluator.holds(m.when, v.model); });
      if (shown == all.end())
        return void(doubts_.insert("the solver could not decide whether two paths end alike"));
      if (shown->kind == Mismatch::Kind::doubt) {
        const std::string why = *doubts_.insert(shown->place).first;
        std::erase_if(all, [&](const Mismatch& m) { return m.place == why; });
        continue;
      }
      if (replay(candidate, terms_.both(candidate.comparable, shown->when), v.model)) return;
      all.erase(shown);
      ++tries;
    }
  }

  /// Under such an input the models return made-up strings (HeapsumLocale.java), which no report may show as results.
  [[nodiscard]] bool has_other_locale(const semantics::InputHeap& input) const {
    const syntax::Program& program = pair_.after;
    if (!pair_.java || !program.statics) return false;
    const auto& fields = program[*program.statics].fields;
    const auto slot = static_cast<std::size_t>(
        std::ranges::find(fields, "HeapsumLocale.other-locale", &syntax::Field::name) -
        fields.begin());
    const auto& values = input.objects[program.has_this() ? 1 : 0].fields;
    return slot < values.size() && values[slot] == semantics::InputValue(true);
  }

  /// Adds a difference or a doubt. Returns whether no further mismatch of the pair is worth a try.
  bool replay(const Candidate& candidate, Formula when, const guard::ModelPtr& model) {
    if (failed_replays_ == kMostFailedReplays) {
      doubts_.insert("further possible differences were not replayed");
      return true;
    }
    semantics::Config ended = candidate.ended;
    ended.inputs = candidate.input.state().inputs;
    semantics::Config differing = ended;
    differing.path = ended.path.with(when, model);
    auto input = desk_.input_of(differing);
    if (!input) input = explore::witness(pair_.after, terms_, differing, model);
    if (java::has_other_order(pair_.after, *input)) {
      doubts_.insert(
          fmt::format("a possible difference is unconfirmed: {}", java::kNeedsOtherOrder));
      return true;
    }
    if (has_other_locale(*input)) {
      doubts_.insert("a possible difference is unconfirmed: it needs another default locale");
      return true;
    }
    const Workplace at{programs_, context_.settings, desk_, places_, schema_, context_.jvms};
    auto difference = confirmed(at, *input, ended.steps + kMoreSteps);
    if (!difference) {
      ++failed_replays_;
      doubts_.insert("a possible difference is unconfirmed: " + difference.error());
      return false;
    }
    found_.states.push_back(difference.value().state);
    found_.method.differences.push_back(std::move(difference).value().shown);
    found_.method.differences.back().condition = condition_of(at, std::move(ended), when, model);
    found_.inputs.push_back(*std::move(input));
    return true;
  }

  /// A likely fix does not end the search: the same change may break another input.
  [[nodiscard]] bool has_regression() const {
    return !std::ranges::all_of(found_.method.differences,
                                &report::VersionDifference::is_likely_fix);
  }

  void judge(LeftOut& left) {
    Table& m = found_.method;
    m.is_compared = true;
    if (has_regression()) return;
    found_.deferred = left.deferred;
    found_.is_stopped = left.stop != explore::Stop::finished;
    explore::Result &before = left.results.at(Side::before), &after = left.results.at(Side::after);
    explore::Result all = before;
    all.stop = left.stop;
    all.unexplored = left.unexplored;
    all.cuts.clear();
    m.reasons = task::reasons(task_, all);
    add_cuts("old", before, m.reasons);
    add_cuts("new", after, m.reasons);
    all.cuts = before.cuts;
    all.cuts.insert(after.cuts.begin(), after.cuts.end());
    found_.left_out_by = task::left_out_by(all);
    doubts_.merge(left.others);
    for (const Initialiser& one : programs_.forced())
      if (!is_self_contained(pair_, one))
        doubts_.insert(
            fmt::format("only one version initializes {}, which prints or uses the static state of "
                        "another class",
                        classfile::java_name(one.of)));
    for (const auto& [side, at] : left.unsupported)
      doubts_.insert(fmt::format("{} version: {}: {}", side == Side::before ? "old" : "new",
                                 report::shown(places_[at]), places_[at].text));
    if (m.pairs == 0 && doubts_.empty() && !found_.is_stopped)
      doubts_.insert("no input lets both versions complete");
    m.reasons.insert(m.reasons.end(), doubts_.begin(), doubts_.end());
    if (!m.reasons.empty()) m.add_gap(Gap::accepted);
    if (!doubts_.empty() || !task::are_all_reasons(context_.settings.accepted, task_, all))
      m.add_gap(doubts_.empty() && !found_.is_stopped ? Gap::bound : Gap::open);
  }

  void add_cuts(const char* version, const explore::Result& result,
                std::vector<std::string>& reasons) const {
    const std::vector<std::string> always = task::reasons(task_, {});
    explore::Result cuts;
    cuts.cuts = result.cuts;
    for (const std::string& reason : task::reasons(task_, cuts))
      if (std::ranges::count(always, reason) == 0)
        reasons.push_back(fmt::format("{} version: {}", version, reason));
  }

  const Pair& pair_;
  const task::Task& task_;
  const Context& context_;
  task::Desk desk_;
  guard::Terms& terms_;
  Programs programs_;
  report::NamedPlaces places_;
  Schema schema_;
  semantics::Machine before_, after_;
  Attempt found_{};
  semantics::History noted_{};  // its probes are in found_
  std::set<std::string> doubts_{};
  std::size_t failed_replays_ = 0;
  bool starts_over_ = false;  // further initializers have to run
};

}  // namespace

Attempt attempted(const Pair& pair, const task::Task& task, const Context& context) {
  return Exploration(pair, task, context).run();
}

}  // namespace heapsum::equiv
