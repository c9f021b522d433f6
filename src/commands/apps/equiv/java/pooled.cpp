// SPDX-License-Identifier: Apache-2.0
#include "pooled.hpp"

#include <algorithm>
#include <array>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "differing_calls.hpp"
#include "distances.hpp"
#include "passes.hpp"
#include "states/careful.hpp"
#include "walk_restrictions.hpp"
#include "walked.hpp"

namespace heapsum::equiv {

namespace {

/// A wrong value often takes the same branches as the right one, so the rounds that every method gets keep spare runs.
constexpr std::size_t kSpareOfBrief = 12, kSpareOfThorough = 30;
constexpr task::Work kLongestRoundOfAll = 30'000;
constexpr task::Work kWorkOfPool = 10'000'000;
constexpr int kPartForPool = 3;   // of the limits
constexpr int kMostSuspects = 3;  // of one method and search
constexpr int kPartForWalks = 2 * kPartForPool;
constexpr task::Work kWorkOfFirstWalks = 4'000'000;
constexpr double kSecondsForFirstWalks = 60;  // of the timeout

/// Returns the walks' share of the limits, without their first turn. It is counted work under a timeout too, so that a run with
/// the usual one has no further turn.
task::Work work_of_further_walks(const task::Budget& budget) {
  task::Work share = budget.work() ? *budget.work() / kPartForWalks : ~task::Work{0};
  if (const double turns = budget.timeout_seconds / kSecondsForFirstWalks; turns > 0)
    share = std::min(share, static_cast<task::Work>(std::min(turns, 1e9) * kWorkOfFirstWalks));
  return share - std::min(share, kWorkOfFirstWalks);
}

/// A subject, and a method whose sequences may run it.
struct CalledSubject {
  std::size_t subject = 0;
  programs::Entry entry{};
  Subject::Role role = Subject::Role::edited;
  std::string goal{};  // that a run has to meet, if the entry is another method
};

/// A class that is not public, such as an iterator or a view, is reached through the methods that return its objects.
std::vector<CalledSubject> entries_for(const Subject& subject, std::size_t n, callers::Api& api) {
  const classfile::MemberName& m = *subject.method;
  const programs::Entry own{m.owner, m.name + m.descriptor};
  std::vector<CalledSubject> all;
  if (api.is_named(m.owner, callers::package_of(m.owner))) {
    all.push_back({n, own, subject.role});
    if (callers::is_public(*api.find(m.owner)) || classfile::top_level(m.owner) == m.owner)
      return all;
  }
  for (const programs::Entry& entry : calls::entries_of(api, classfile::top_level(m.owner))) {
    const auto type = classfile::parse_method_descriptor(
        std::string_view(entry.method).substr(entry.method.find('(')));
    if (type && type->returns && type->returns->class_name != classfile::kObject &&
        !type->returns->class_name.empty() &&
        api.hierarchy().is_below(m.owner, std::string(type->returns->class_name)))
      all.push_back({n, entry, subject.role, calls::goal_of(own)});
  }
  return all;
}

/// The call may run the method by dispatch, through a bridge, or through an overload that passes its arguments on.
bool may_run(const callers::Call& call, const programs::Entry& entry) {
  if (call.name == "<init>")
    return call.owner == entry.owner && entry.method.starts_with("<init>(");
  return !call.is_field() && entry.method.starts_with(call.name + "(");
}

bool is_in_setup(const programs::Entry& entry, const calls::Sequence& sequence) {
  return std::ranges::any_of(sequence.calls, [&](const callers::Call& call) {
    return call.statement < sequence.statements.size() &&
           sequence.statements[call.statement].role == drivers::Role::setup && may_run(call, entry);
  });
}

class PooledComparison {
 public:
  PooledComparison(const Versions& versions, VersionPool& before, VersionPool& after,
                   const Settings& settings, calls::Hints hints, Pooled known)
      : versions_(versions),
        before_(before),
        after_(after),
        settings_(settings),
        hints_(std::move(hints)),
        found_(std::move(known)) {
    const int part = is_hinted() ? 2 * kPartForPool : kPartForPool;
    const task::Clock::time_point now = task::Clock::now();
    end_ = task::deadline_of(settings.how.budget.timeout_seconds, now - settings.spent);
    if (end_) end_ = now + std::min((*end_ - now + settings.spent) / part, *end_ - now);
    left_ = std::min(kWorkOfPool, settings.how.budget.work().value_or(part * kWorkOfPool) / part);
  }

  /// Walks come first, and then the cheap rounds for all classes. Each pass begins with what is nearest to the edit.
  Pooled differences(OnPooled on_progress) && {
    on_progress_ = std::move(on_progress);
    const std::vector<ClassToCall> classes = nearest_first();
    const Budget all = settings_.how.budget.until(end_);
    walk(classes, {std::min(is_hinted() ? kWorkOfFirstWalks / 4 : kWorkOfFirstWalks, left_ / 2)},
         end_ ? all.within((*end_ - task::Clock::now()) / 2) : all);
    if (found_.has_only_walks || !pass::kPools.runs()) return std::move(found_);
    for (const Pass pass : {Pass::brief, Pass::thorough})
      for (const ClassToCall& one : classes)
        for (VersionPool* guide : {&before_, &after_})
          if (pass == Pass::brief || !is_hinted()) search(one, pass, guide->pool);
    return std::move(found_);
  }

  Pooled further_walks(const std::function<bool(const Pooled&)>& is_open, OnPooled on_progress) && {
    on_progress_ = std::move(on_progress);
    const std::vector<ClassToCall> classes = nearest_first();
    const task::Budget& budget = settings_.how.budget;
    const Budget patience = budget.until(
        task::deadline_of(budget.timeout_seconds, task::Clock::now() - settings_.spent));
    WalkTurn turn{kWorkOfFirstWalks};
    for (task::Work left = work_of_further_walks(budget);
         left > 0 && !found_.reach.unfinished.empty() && !patience.is_expired() && is_open(found_);
         left -= turn.work) {
      turn = {std::min(2 * turn.work, left), turn.number + 1};
      walk(classes, turn, patience);
    }
    return std::move(found_);
  }

 private:
  enum class Pass : std::uint8_t { brief, thorough };
  using ClassToCall = std::pair<std::string, std::vector<CalledSubject>>;

  [[nodiscard]] std::vector<ClassToCall> nearest_first() const {
    std::map<std::string, std::vector<CalledSubject>> by_class;
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (const Subject& s = subjects_[n]; s.method && s.role != Subject::Role::lemma)
        std::ranges::move(entries_for(s, n, before_.api),
                          std::back_inserter(by_class[classfile::top_level(s.method->owner)]));
    std::vector<ClassToCall> classes(by_class.begin(), by_class.end());
    const Distances& distances = versions_.distances;
    for (ClassToCall& one : classes)
      std::ranges::stable_sort(one.second, {}, [&](const CalledSubject& m) {
        const auto at = distances.find(subjects_[m.subject].method.value());
        return at == distances.end() ? kFar : at->second;
      });
    std::ranges::stable_sort(classes, {}, [&](const ClassToCall& one) {
      return distance_of_class(distances, one.first);
    });
    return classes;
  }

  [[nodiscard]] bool is_hinted() const {
    return !hints_.strings.empty() || !hints_.numbers.empty();
  }

  /// Lower is better. The first says that the method may not be the cause, and the second that it is a likely fix.
  using Weakness = std::pair<bool, bool>;

  [[nodiscard]] bool would_improve(const CalledSubject& method, Weakness weakness) const {
    const auto at = found_.by_subject.find(method.subject);
    return at == found_.by_subject.end() ||
           weakness <
               Weakness(at->second.observer.has_value(), at->second.difference.is_likely_fix);
  }

  [[nodiscard]] std::optional<std::size_t> observer_in(const DifferingCalls& calls,
                                                       const CalledSubject& method) const {
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (const auto& m = subjects_[n].method; m && n != method.subject &&
                                               subjects_[n].role != Subject::Role::lemma &&
                                               may_cause(*m, calls, method))
        return n;
    return {};
  }

  /// The other method shows the difference, or builds its input while the samples clear the tested one.
  [[nodiscard]] bool may_cause(const classfile::MemberName& other, const DifferingCalls& calls,
                               const CalledSubject& method) const {
    const programs::Entry entry{other.owner, other.name + other.descriptor};
    if (entry == method.entry) return false;
    const calls::Divergence own = divergence(method.entry);
    return (other.name == calls.observer &&
            before_.api.hierarchy().is_below(method.entry.owner, other.owner)) ||
           analysis::is_among(other.name, calls.accessors) ||
           (own.has_equal_start && !own.is_own && divergence(entry).is_own &&
            is_caused_in_setup(calls, entry));
  }

  [[nodiscard]] calls::Divergence divergence(const programs::Entry& entry) const {
    const auto at = divergences_.find(entry);
    return at == divergences_.end() ? calls::Divergence{} : at->second;
  }

  /// The method leaves other objects, and is not known to get them only from earlier calls.
  [[nodiscard]] bool changes_state(const programs::Entry& entry) const {
    const calls::Divergence d = divergence(entry);
    return d.is_in_state && (d.is_own || !d.has_equal_start);
  }

  /// If no sample starts alike, an edited last call may be the cause as well.
  [[nodiscard]] bool is_caused_in_setup(const DifferingCalls& calls,
                                        const programs::Entry& by) const {
    const programs::Entry& last = calls.sequence.entry;
    const bool is_subject = std::ranges::any_of(subjects_, [&](const Subject& s) {
      return s.method && s.method->name + s.method->descriptor == last.method;
    });
    const calls::Divergence d = divergence(last);
    return changes_state(by) && !d.is_own && (d.has_equal_start || !is_subject) &&
           is_in_setup(by, calls.sequence);
  }

  [[nodiscard]] bool is_over(const cage::Patience& patience) const {
    return left_ == 0 || patience.is_expired();
  }

  void search(const ClassToCall& of_class, Pass pass, calls::Pool& guide) {
    const Budget all = settings_.how.budget.until(end_);
    const Budget half = end_ ? all.within((*end_ - task::Clock::now()) / 2) : all;
    std::vector<CalledSubject> methods = of_class.second;
    std::erase_if(methods, [&](const CalledSubject& m) {
      return !would_improve(m, {}) || (pass == Pass::thorough && m.role == Subject::Role::lockstep);
    });
    if (methods.empty() || is_over(all)) return;
    before_.pool.turn_to(of_class.first);
    after_.pool.turn_to(of_class.first);
    std::vector<programs::Entry> entries;
    for (const CalledSubject& m : methods)
      if (std::ranges::count(entries, m.entry) == 0) entries.push_back(m.entry);
    fill(guide, entries, pass, half);
    if (&guide == &after_.pool)
      found_.reach.taken.insert(guide.goals().begin(), guide.goals().end());
    examine_pool(guide, entries, methods);
  }

  void walk(const std::vector<ClassToCall>& classes, WalkTurn turn, const Budget& patience) {
    const auto add = [&](std::size_t subject, ShownByCalls calls) {
      if (!would_improve({subject}, {false, calls.difference.is_likely_fix})) return;
      calls.is_counted = found_.are_walks_counted;
      found_.by_subject[subject] = std::move(calls);
      on_progress_(found_);
    };
    std::vector<std::string> open;
    for (const auto& [name, methods] : classes)
      if (methods.empty() || std::ranges::any_of(methods, [&](const CalledSubject& m) {
            return would_improve(m, {});
          }))
        open.push_back(name);
    walk_both({versions_, settings_, before_, after_, hints_, found_.restrictions, add,
               [&](std::size_t n) { found_.unbuilt.insert(n); }, found_.reach},
              open, turn, patience);
  }

  void examine_pool(const calls::Pool& guide, const std::vector<programs::Entry>& entries,
                    const std::vector<CalledSubject>& methods) {
    for (const programs::Entry& entry : entries) {
      const calls::Divergence a = divergence(entry), b = guide.divergence(entry);
      divergences_[entry] = {a.has_equal_start || b.has_equal_start, a.is_own || b.is_own,
                             a.is_in_state || b.is_in_state};
    }
    TwoPools both(before_.pool, after_.pool, settings_.how.budget.until(end_));
    const std::vector<DifferingCalls> suspects = both.suspects(guide.sequences());
    for (const CalledSubject& m : methods) {
      examine(m, suspects, both, guide);
      note_unread(m, both);
    }
    on_progress_(found_);
  }

  void note_unread(const CalledSubject& method, TwoPools& both) {
    const auto known = found_.unread.find(method.subject);
    if (found_.by_subject.contains(method.subject) || subjects_[method.subject].is_by_states ||
        (known != found_.unread.end() && known->second == Unread::may_differ))
      return;
    if (const auto unread = both.unread_by(method.entry)) found_.unread[method.subject] = *unread;
  }

  void fill(calls::Pool& guide, const std::vector<programs::Entry>& entries, Pass pass,
            const Budget& patience) {
    calls::Schedule schedule(calls::Schedule::Aim::goals);
    while (const auto step = schedule.next()) {
      if (is_over(patience) || (pass == Pass::brief && step->number >= calls::kFirstRounds)) return;
      const bool is_for_all = step->pass == 0 && step->round.work <= kLongestRoundOfAll;
      calls::Sampling sampling{.rival = &guide == &before_.pool ? &after_.pool : &before_.pool,
                               .hints = hints_};
      if (is_for_all) sampling.spare = pass == Pass::brief ? kSpareOfBrief : kSpareOfThorough;
      const std::size_t known = guide.goals().size();
      const task::Work before = left_;
      for (const programs::Entry& entry : entries)
        if (!is_over(patience) && (is_for_all || guide.is_open(entry)))
          left_ -= std::min(left_, guide.extend(entry, step->round, sampling, patience));
      schedule.note(*step, calls::yield_of(before - left_, guide.goals().size() - known));
    }
  }

  /// With --fail-on bug, another exception in place of the old one is not a difference that counts.
  [[nodiscard]] bool shows(const DifferingCalls& calls, const CalledSubject& method) const {
    return (calls.sequence.entry == method.entry || is_caused_in_setup(calls, method.entry)) &&
           (method.goal.empty() || calls.before.goals.contains(method.goal)) &&
           (!settings_.needs_calls || calls.before.exception.empty() ||
            calls.after.exception.empty());
  }

  [[nodiscard]] bool counts(const DifferingCalls& found) const {
    return counts_as_built({found.sequence, found.calls, found.observer}, versions_, settings_,
                           before_.api);
  }

  void examine(const CalledSubject& method, const std::vector<DifferingCalls>& suspects,
               TwoPools& both, const calls::Pool& guide) {
    std::map<Weakness, int> tried;
    for (const DifferingCalls& suspect : suspects) {
      if (!shows(suspect, method) || !counts(suspect)) continue;
      const Weakness weakness(observer_in(suspect, method).has_value(),
                              suspect.difference.is_likely_fix);
      if (!would_improve(method, weakness) || ++tried[weakness] > kMostSuspects) continue;
      auto least = both.confirmed(suspect, guide);
      // Shortening may have removed the test of an iterator.
      if (least && !counts(*least)) least = both.stable(suspect.sequence);
      if (least && counts(*least) &&
          (least->sequence.entry == method.entry || is_in_setup(method.entry, least->sequence)))
        found_.by_subject[method.subject] = {
            least->difference,
            {method.entry.owner, calls::asserting(least->sequence, least->before, before_.api,
                                                  calls::Thrown::is_expected)},
            observer_in(*least, method),
            least->sequence.entry == method.entry && divergence(method.entry).is_own,
            {},
            found_.are_all_counted,
            least->sequence.entry.owner};
    }
  }

  const Versions& versions_;
  const std::vector<Subject>& subjects_ = versions_.subjects;
  VersionPool &before_, &after_;
  const Settings& settings_;
  calls::Hints hints_;
  Pooled found_;
  std::map<programs::Entry, calls::Divergence> divergences_{};
  task::Deadline end_{};
  task::Work left_ = 0;
  OnPooled on_progress_{};
};

}  // namespace

Pooled pooled_differences(const Versions& versions, const Sources& sources,
                          const Settings& settings, VersionPools& pools,
                          const OnPooled& on_progress) {
  if (!versions.java_before || !versions.java_after || versions.subjects.empty() ||
      settings.trust != jvm::Trust::caged || !sources.other_entry.empty() ||
      !(settings.needs_calls || (settings.has_second_opinion && settings.admits_all_calls)))
    return {};
  if (!pools.open(versions, settings.trust)) return {};
  const auto& [before, after] = pools;
  const programs::Wanted& wanted = sources.before;
  const bool is_unrestricted = settings.ignored.empty() && settings.compared == Compared::all &&
                               wanted.assumed.empty() && java_options(wanted).unknown.empty();
  // The calls that build an input run other methods than that of --entry.
  const bool are_walks_counted = settings.admits_all_calls && wanted.entry.empty();
  const Pooled none{
      .are_all_counted = are_walks_counted && is_unrestricted,
      .are_walks_counted = are_walks_counted,
      .has_run = true,
      .has_only_walks = !is_unrestricted && !settings.needs_calls,
      .restrictions = walk_restrictions(versions, wanted, settings, {before->api, after->api})};
  return PooledComparison(versions, *before, *after, settings, {}, none).differences(on_progress);
}

Pooled with_hinted_differences(Pooled known, const calls::Hints& hints, const Versions& versions,
                               const Settings& settings, const OnPooled& on_progress) {
  if (!known.has_run || (hints.strings.empty() && hints.numbers.empty()) || !versions.java_before ||
      !versions.java_after || !pass::kHints.runs())
    return known;
  VersionPools pools;
  if (!pools.open(versions, settings.trust)) return known;
  // Its walks are too brief to tell whether a class needs more.
  std::set<std::string> unfinished = known.reach.unfinished;
  Pooled all =
      PooledComparison(versions, *pools.before, *pools.after, settings, hints, std::move(known))
          .differences(on_progress);
  all.reach.unfinished = std::move(unfinished);
  return all;
}

task::Clock::duration time_of_further_walks(const Pooled& known, const Settings& settings) {
  const task::Budget& budget = settings.how.budget;
  if (known.reach.unfinished.empty() || work_of_further_walks(budget) == 0) return {};
  const double seconds = std::clamp(budget.timeout_seconds - kSecondsForFirstWalks, 0.0, 1e9);
  return std::chrono::duration_cast<task::Clock::duration>(
      std::chrono::duration<double>(seconds / kPartForWalks));
}

Pooled with_further_walks(Pooled known, const Versions& versions, const Settings& settings,
                          const std::function<bool(const Pooled&)>& is_open,
                          const OnPooled& on_progress) {
  VersionPools pools;
  if (known.reach.unfinished.empty() || work_of_further_walks(settings.how.budget) == 0 ||
      !is_open(known) || !pools.open(versions, settings.trust))
    return known;
  return PooledComparison(versions, *pools.before, *pools.after, settings, {}, std::move(known))
      .further_walks(is_open, on_progress);
}

}  // namespace heapsum::equiv
