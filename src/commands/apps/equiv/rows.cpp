// SPDX-License-Identifier: Apache-2.0
#include "rows.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <numeric>

#include <fmt/format.h>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/attempts/samples.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/cluster/calls.hpp>

#include "allowance.hpp"
#include "attempt.hpp"
#include "java/second_opinion.hpp"

namespace heapsum::equiv {

namespace {

constexpr task::Work kWorkOfLemma = 200'000;
/// This may still find a plain input with its condition, or prove that the calls differ because of another method.
constexpr task::Work kWorkIfShown = 300'000;
/// Beyond so many instructions, further rounds usually cost more than lowering all code.
constexpr std::size_t kLargestExtent = 3 * lower::kFirstInstructions;

using PairSupply = lower::CodeSupply<Pair, Error>;

class Comparer : public Comparisons {
 public:
  Comparer(Versions& versions, const Settings& settings, cluster::Job* job, OnRow on_row)
      : versions_(versions),
        settings_(settings),
        job_(job),
        on_row_(std::move(on_row)),
        deadline_(task::deadline_of(settings.how.budget.timeout_seconds,
                                    task::Clock::now() - settings.spent)),
        jvms_(versions.java_before && settings.trust != jvm::Trust::off
                  ? std::make_unique<Jvms>(*versions.java_before, *versions.java_after, settings)
                  : nullptr),
        compare_(job, settings.how.jobs, [this](const Request& request, task::Deadline end) {
          return answer(request, end);
        }) {}

  std::vector<Row> rows(const std::vector<Topic>& topics, double part) override {
    task::Budget budget = left_;
    if (const auto work = budget.work(); work && part < 1)
      budget.work_share = static_cast<task::Work>(static_cast<double>(*work) * part);
    task::Deadline end = deadline_;
    if (end)
      *end -= std::chrono::duration_cast<task::Clock::duration>((*end - task::Clock::now()) *
                                                                (1 - part));
    if (topics.empty()) return {};
    auto [all, spent] = in_turns(topics, task::Scheduler(budget, end, compare_.workers()));
    if (part < 1)
      left_.spend(std::min(spent, budget.work().value_or(0)));
    else
      left_ = settings_.how.budget;
    return std::move(all);
  }

  /// A pair that another rank has compared is made again.
  std::optional<Counterexample> counterexample(const Row::Witness& witness) override {
    const PairMaker& make = subject_of(witness.topic).cases.at(witness.of_case);
    std::shared_ptr<const Pair>& pair = differing_[&make];
    if (!pair)
      if (auto made = make({.extent = witness.extent}))
        pair = std::make_shared<const Pair>(std::move(made).value());
    if (!pair) return {};
    return Counterexample{
        {pair, &pair->before}, witness.input, witness.condition, pair->java->sequence};
  }

 private:
  struct Request {
    Topic topic{};
    std::optional<task::Work> work{};
    task::Work most_lowering = 0;
    bool needs_one_case = false;  // whatever that costs
    Row paused{};
  };
  struct Reply {
    Row row{};
    Row paused{};  // has the cases before the first that was stopped; the next turn goes on from it
    bool is_final = false;
  };

  /// Returns the rows, and the work of their searches.
  std::pair<std::vector<Row>, task::Work> in_turns(const std::vector<Topic>& topics,
                                                   task::Scheduler scheduler) {
    std::vector<Row> all(topics.size()), paused(topics.size());
    std::vector<task::Work> spent(topics.size());
    allowance_.begin_pass(topics.size());
    reporter_.emplace(settings_.on_progress, all.size());
    scheduler.in_shares(task::all_tasks(all.size()), [&](const task::Turn& turn) {
      Row& row = all[turn.task];
      const bool is_first = row.usage.lack == task::Lack::nothing;
      // A further turn would get a share that depends on the dropped rows.
      if (allowance_.admitted() <= (is_first ? turn.task : all.size() - 1)) return task::Usage{};
      const Topic& topic = topics[turn.task];
      const bool is_brief = !topic.calls && versions_.subjects.at(topic.subject).is_shown;
      const auto work =
          is_brief ? std::min(turn.work.value_or(kWorkIfShown), kWorkIfShown) : turn.work;
      // A private edit has no row, so its nearest caller stands in for it.
      const bool needs_one_case =
          role_of(topic) == Subject::Role::edited ||
          (turn.task == 0 && !has_rows_ && role_of(topic) != Subject::Role::lemma);
      Reply reply =
          compare_({topic, work, allowance_.most_of_row(), needs_one_case, paused[turn.task]},
                   turn.deadline);
      if (is_brief) reply.row.usage.lack = task::Lack::nothing;
      if (is_first) reporter_->ended();
      row = std::move(reply.row);
      // A checkpoint finds a reply by its request, so that must not depend on the clock.
      if (reply.is_final || job_ == nullptr) paused[turn.task] = std::move(reply.paused);
      show_limits(row.method.options);
      on_row_(topic, row);
      allowance_.spend(turn.task, row.lowering);
      spent[turn.task] += row.usage.work;
      return row.usage;
    });
    for (const Topic& topic : topics) has_rows_ |= role_of(topic) != Subject::Role::lemma;
    spent.resize(allowance_.admitted());
    for (std::size_t n = spent.size(); n < all.size(); ++n) {
      const Subject& subject = subject_of(topics[n]);
      all[n] = {{.entry = subject.name, .where = subject.where, .reasons = subject.reasons}};
      if (!subject.cases.empty() || subject.reasons.empty()) all[n].method.add_reason(kNotLowered);
    }
    return {std::move(all), std::reduce(spent.begin(), spent.end())};
  }

  [[nodiscard]] Subject::Role role_of(const Topic& topic) const {
    return topic.calls ? Subject::Role::caller : versions_.subjects.at(topic.subject).role;
  }

  const Subject& subject_of(const Topic& topic) {
    if (!topic.calls) return versions_.subjects.at(topic.subject);
    const std::lock_guard lock(mutex_);
    if (!sequences_.contains(*topic.calls))
      sequences_[*topic.calls] = versions_.call_sequences(*topic.calls, settings_.calls);
    return sequences_.at(*topic.calls);
  }

  Reply answer(const Request& request, task::Deadline end) {
    const Subject& subject = subject_of(request.topic);
    task::Settings how = settings_.how;
    how.sets = task::Sets::listed;  // the second version starts from the choices of the first
    how.budget.work_share = request.work;
    const bool is_lemma = subject.role == Subject::Role::lemma;
    if (is_lemma)
      how.budget.work_share = std::min(kWorkOfLemma, request.work.value_or(4 * kWorkOfLemma) / 4);
    Reply reply{.paused = request.paused};
    reply.row = row_of(request, how, end, reply.paused);
    if (reply.row.is_refuted) reply.row.method.add_reason(task::kRefutedProof);
    for (Row::Witness& witness : reply.row.witnesses) witness.topic = request.topic;
    task::Lack& lack = reply.row.usage.lack;
    if (Budget{end}.is_late()) lack = task::Lack::time;
    if (is_lemma || reply.row.method.verdict() != report::EquivVerdict::inconclusive)
      lack = task::Lack::nothing;
    if (lack == task::Lack::nothing) reply.paused = {};
    reply.is_final = !how.budget.until(end).is_expired();
    return reply;
  }

  /// A checkpoint may come from a run with other limits.
  void show_limits(report::Options& shown) const {
    if (shown.mode.empty()) return;
    const task::Budget& budget = settings_.how.budget;
    shown.timeout_seconds = deadline_ ? std::optional(budget.timeout_seconds) : std::nullopt;
    shown.max_memory_bytes = budget.max_memory_bytes;
  }

  /// The exploration leaves a tenth of the time to the second opinion. Call sequences are many, so only short ones get one.
  Result<Attempt, std::string> attempt_on(const Pair& pair, const task::Rung& given,
                                          const Context& context, const Topic& topic) const {
    task::Deadline end = given.deadline;
    if (end && pair.java && wants_second_opinion(settings_))
      *end -= (*end - task::Clock::now()) / 10;
    if (const auto bounds = task::bounds_of(given.how, pair.before.program); !bounds)
      return Failure{bounds.error()};
    Attempt found = topic.is_proved ? Attempt{{.is_compared = true}}
                                    : with_best_bounds(pair, given.how, end, context);
    if (!found.deferred.empty()) return found;
    if (pair.java && pair.java->sequence && pair.java->sequence->calls.size() > 1) return found;
    return with_second_opinion(std::move(found), pair, given.task_on(pair.before), context);
  }

  Row row_of(const Request& request, task::Settings how, task::Deadline deadline, Row& paused) {
    const Topic& topic = request.topic;
    const Subject& subject = subject_of(topic);
    const Context context{settings_, subject.role == Subject::Role::lemma ? nullptr : jvms_.get(),
                          *reporter_};
    Row row = paused.cases > 0 ? paused : Row{{.entry = subject.name, .where = subject.where}};
    row.usage = {};
    row.extent = paused.extent;
    how.budget.divide_work(subject.cases.size() - row.cases);
    for (; row.cases < subject.cases.size(); ++row.cases) {
      const PairMaker& make = subject.cases[row.cases];
      if (how.budget.until(&make == subject.cases.data() ? std::nullopt : deadline).is_expired()) {
        row.method.add_reason("--timeout or an interrupt came before all cases were compared");
        break;
      }
      if (row.lowering >= request.most_lowering) {
        row.method.add_reason("--max-work ran out before all cases were compared");
        break;
      }
      if (row.usage.lack == task::Lack::nothing) paused = row;
      compare_case(row, request, {how, deadline}, context);
      paused.extent = row.extent;
      const auto& differences = row.method.differences;
      if (row.error || row.needs_calls) return row;
      if (!std::ranges::all_of(differences, &report::VersionDifference::is_likely_fix)) {
        row.method.reasons.clear();
        return row;
      }
    }
    for (const std::string& reason : subject.reasons) row.method.add_reason(reason);
    if (!subject.bound.empty())
      row.method.add_reason(subject.bound,
                            settings_.are_calls_accepted ? Gap::accepted : Gap::bound);
    row.method.is_compared = true;
    return row;
  }

  /// Compares the row's next case.
  void compare_case(Row& row, const Request& request, task::Rung given, const Context& context) {
    const Topic& topic = request.topic;
    const Subject& subject = subject_of(topic);
    const PairMaker& make = subject.cases[row.cases];
    PairSupply::Shared pair;
    const auto lowering = [&](const lower::Demand& demand) -> PairSupply::Made {
      PairWish wish{demand.budget.deadline, demand.extent, pair.get(),
                    [&](task::Work work) { row.lowering += work; }};
      if (!request.needs_one_case || row.cases > 0)
        wish.most_work = request.most_lowering - std::min(request.most_lowering, row.lowering);
      auto made = make(wish);
      if (!made) return Failure{made.error()};
      return pair = std::make_shared<const Pair>(std::move(made).value());
    };
    PairSupply supply(lowering, {given.how.budget.of_run, row.extent},
                      {.most_instructions = kLargestExtent});
    std::optional<Attempt> last;
    const auto served = supply.serve(given.deadline, [&](const auto& code) -> lower::Need {
      last.reset();
      if (!is_comparable(*code, subject, row)) return {};
      auto attempt = attempt_on(*code, given, context, topic);
      if (!attempt) {
        row.error = Error{attempt.error(), true};
        return {};
      }
      last = std::move(attempt).value();
      row.usage.work += last->work;
      given.how.budget.spend(last->work);
      return {last->deferred};
    });
    row.extent = supply.extent();
    if (served.is_late)
      row.method.add_reason(
          "--timeout or an interrupt came before the code that it calls was lowered");
    else if (!served.last && served.last.error().is_usage)
      row.error = served.last.error();
    else if (!served.last)
      row.method.add_reason(served.last.error().message);
    else if (last)
      add_case(row, make, pair, *last);
  }

  /// Says in the row why a pair needs no comparison, or can have none.
  static bool is_comparable(const Pair& pair, const Subject& subject, Row& row) {
    if (pair.java && !pair.java->reaches_change) {
      row.is_for_callers = false;
      return false;
    }
    if (!pair.java || !pair.java->has_input_of_reshaped_class) return true;
    row.needs_calls = !subject.receivers.empty();
    row.method.add_reason("it uses fields that only one version has, so no input fits both");
    return false;
  }

  void add_case(Row& row, const PairMaker& make, const std::shared_ptr<const Pair>& pair,
                const Attempt& attempt) {
    row.is_refuted |= attempt.is_refuted;
    if (attempt.is_stopped) row.usage.lack = task::Lack::work;
    const Table& found = attempt.method;
    Table& all = row.method;
    const bool is_worse =
        all.differences.empty() && (!found.differences.empty() || found.gap > all.gap);
    if (all.options.mode.empty() || is_worse) all.options = found.options;
    all.pairs += found.pairs;
    all.add_gaps_of(found);
    for (std::size_t n = 0; n < found.differences.size(); ++n) {
      const report::VersionDifference& d = found.differences[n];
      if (d.is_likely_fix && !all.differences.empty()) continue;
      all.differences.push_back(d);
      row.states.push_back(attempt.states[n]);
      if (!pair->java || n >= attempt.inputs.size() ||
          (!pair->java->driver.empty() && !pair->java->sequence))
        continue;
      row.witnesses.push_back({row.cases, attempt.inputs[n], d.condition, row.extent});
      const std::lock_guard lock(mutex_);
      differing_[&make] = pair;
    }
    row.is_for_callers &= attempt.is_for_callers;
    if (!pair->java) return;
    row.unbuilt.insert(pair->java->unbuilt.begin(), pair->java->unbuilt.end());
    add_grounds(row, *java_of(pair->before));
    if (attempt.is_by_contents && may_invalidate_iterators(pair->before))
      row.grounds.trusted.try_emplace(assumptions::Trust::no_open_iterators);
    for (const auto& [at, block] : pair->java->probes) row.reachable.insert(block);
    row.compared.insert(attempt.compared.begin(), attempt.compared.end());
  }

  /// Collections are compared by their contents, and not by the count of changes that their iterators check.
  static bool may_invalidate_iterators(const programs::Target& target) {
    return java_of(target)->grounds.trusted.contains(assumptions::Trust::jdk_objects) &&
           std::ranges::any_of(target.program.exprs, [](const syntax::Expr& e) {
             const auto* write = std::get_if<syntax::WriteField>(&e.node);
             return write != nullptr && write->field.starts_with("modCount");
           });
  }

  static void add_grounds(Row& row, const lower::JavaNames& java) {
    row.rest_on(java.grounds);
    for (const lower::JavaNames::Unknown& u : java.unknown)
      row.unknown.insert(fmt::format("{}.{}", classfile::java_name(u.owner), u.method));
  }

  Versions& versions_;
  const Settings& settings_;
  const cluster::Job* job_;
  OnRow on_row_;
  task::Deadline deadline_;
  task::Budget left_ = settings_.how.budget;
  Allowance allowance_{settings_.how.budget.max_work};
  bool has_rows_ = false;  // of an earlier pass, beside lemmas
  std::unique_ptr<Jvms> jvms_;
  std::optional<task::Reporter> reporter_{std::in_place, task::OnProgress(), 0};
  std::mutex mutex_{};  // for the next two
  std::map<CallsWish, Subject> sequences_{};
  std::map<const PairMaker*, std::shared_ptr<const Pair>> differing_{};
  cluster::Calls<Request, Reply> compare_;
};

}  // namespace

void Row::rest_on(const assumptions::Used& more) {
  for (const auto& [what, subjects] : more.trusted)
    grounds.trusted[what].insert(subjects.begin(), subjects.end());
  grounds.proved.insert(more.proved.begin(), more.proved.end());
}

std::unique_ptr<Comparisons> comparisons(Versions& versions, const Settings& settings,
                                         cluster::Job* job, OnRow on_row) {
  return std::make_unique<Comparer>(versions, settings, job, std::move(on_row));
}

}  // namespace heapsum::equiv
