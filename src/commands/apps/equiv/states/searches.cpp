// SPDX-License-Identifier: Apache-2.0
#include "searches.hpp"

#include <fmt/format.h>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/closure/closure.hpp>
#include <heapsum/closure/twins.hpp>
#include <heapsum/lower/store.hpp>
#include <heapsum/projects/selection.hpp>

#include "careless.hpp"

namespace heapsum::equiv {
namespace {

using report::EquivVerdict;
using Caller = closure::OtherVersion::Caller;

constexpr task::Work kWorkOfPair = 20'000'000;
/// The user has not asked for the search, so it stays brief.
constexpr task::Work kWorkOfChosenPair = 3'000'000;
/// A class of a large project gets at least this, while time and work remain. Equal shares would decide none.
constexpr std::size_t kMostSharesOfPairs = 20;

class PairSearches {
 public:
  PairSearches(Versions& versions, const Settings& settings, classfile::ClassPath both,
               VersionPools& pools)
      : versions_(versions),
        settings_(settings),
        pools_(pools),
        classes_(std::make_shared<classfile::ClassPath>(std::move(both))),
        api_(*classes_, {}, callers::Access::package) {
    place_.store = std::make_shared<lower::Store>(classes_);
    java_options(wanted_).exclude = settings.excluded;
  }

  BuiltRows rows(const Pooled& pooled, const std::function<void(const Row&)>& on_row) && {
    const BuiltClasses& built = versions_.built.value();
    all_.grounds.unchecked = built.left_out;
    all_.notes = built.notes;
    // The static methods get a share too.
    const bool has_others =
        !built.are_chosen && !std::ranges::all_of(versions_.subjects, &Subject::is_by_states);
    std::size_t left = built.compared.size() + (has_others ? 1 : 0);
    bool are_all_closed = true;
    for (const BuiltClasses::Compared& one : built.compared) {
      const std::size_t shares = std::min(left--, kMostSharesOfPairs);
      const bool is_shown = std::ranges::any_of(pooled.by_subject, [&](const auto& calls) {
        return calls.second.is_counted && calls.second.of == one.name;
      });
      if (!is_shown) all_.rows.push_back(row_of(one, shares, pooled));
      if (!is_shown && on_row) on_row(all_.rows.back());
      are_all_closed &=
          !is_shown && all_.rows.back().method.verdict() == EquivVerdict::within_bounds;
    }
    for (const auto& [name, method] : built.edits)
      if (!are_all_closed || has_run(method)) versions_.changed.erase(name);
    return std::move(all_);
  }

 private:
  [[nodiscard]] bool has_run(const classfile::MemberName& method) const {
    return std::ranges::all_of(
        std::array{method.owner + ".", closure::twin_name(method.owner) + "."},
        [&](const std::string& of) {
          return std::ranges::any_of(entered_, [&](const std::string& name) {
            return name.starts_with(of) &&
                   lower::may_be_lowered_as(method.name, std::string_view(name).substr(of.size()));
          });
        });
  }

  closure::Evidence search(const std::string& owner, std::size_t shares, Row& row) {
    task::Deadline end = end_;
    if (end) end = task::Clock::now() + (*end - task::Clock::now()) / static_cast<int>(shares);
    const programs::Selection selection(wanted_);
    closure::Request request{
        .owner = owner,
        .most_work = kWorkOfPair,
        .budget = settings_.how.budget.until(end),
        .is_library = [](const std::string&) { return false; },
        .aim = closure::Aim::any_failure,
        .puts_plain_first = true,
        .is_excluded = std::bind_front(&programs::Selection::excludes, &selection),
        .other = {{versions_.built->is_unchanged,
                   [&](const std::vector<drivers::TracedCall>& calls, Caller caller) {
                     return is_shown(owner, calls, caller, row);
                   }}}};
    if (const auto most = settings_.how.budget.work())
      request.most_work = (*most - std::min(*most, work_)) / shares;
    if (versions_.built->are_chosen)
      request.most_work = std::min(request.most_work, kWorkOfChosenPair);
    if (request.most_work == 0 || request.budget.is_over())
      return {.owner = owner,
              .obstacles = {
                  {closure::Rule::only_size_cuts, {}, "the limits left nothing for this class"}}};
    const cage::Scratch folder = cage::temporary_folder();
    return closure::close(api_, drivers::Drivers(api_, place_, {}, folder.path()), request);
  }

  Row row_of(const BuiltClasses::Compared& one, std::size_t shares, const Pooled& pooled) {
    Row row{{.entry = classfile::java_name(one.name), .where = one.where}};
    const std::size_t notes = all_.notes.size();
    liberties_.clear();
    closure::Evidence found = search(one.name, shares, row);
    if (row.method.differences.empty() && found.doubts(nullptr).empty() && pooled.has_run)
      add_careless_walks(one.name, row);
    all_.hold_without_facts &= pooled.has_run && liberties_.empty();
    if (row.method.verdict() == EquivVerdict::different) all_.notes.resize(notes);
    work_ += found.work;
    entered_.merge(found.entered);
    if (row.method.verdict() == EquivVerdict::different) return row;
    const std::vector<closure::Obstacle> doubts = found.doubts(nullptr);
    row.method.is_compared = true;
    row.method.add_gap(Gap::accepted);
    row.method.states = found.summary(doubts);
    for (const closure::Obstacle& doubt : doubts) row.method.add_reason(doubt.sentence());
    if (doubts.empty()) row.method.states->sentence = found.claim({});
    if (!doubts.empty() && found.covered.members.empty()) return row;
    report::Grounds& grounds = all_.grounds;
    grounds.trusted.merge(found.trusted);
    grounds.trusted.merge(found.covered.trusted);
    for (const std::string& member : found.excluded)
      grounds.unchecked.insert({member, "--exclude names it"});
    for (const std::string& member : found.uncompared)
      grounds.unchecked.insert({member, "only the new version has it"});
    all_.has_helpers |= !found.helpers.empty();
    for (const std::string& helper : found.helpers)
      grounds.unchecked.insert({helper, "it runs only within public calls"});
    return row;
  }

  void add_careless_walks(const std::string& owner, Row& row) {
    const CarelessWalks walks = walk_carelessly({versions_, settings_, owner, liberties_}, pools_,
                                                settings_.how.budget.until(end_));
    all_.hold_without_facts &= walks.have_run;
    for (const auto& [liberty, shown] : walks.differences) add_difference(liberty, shown, row);
  }

  /// Only the difference of a careful caller counts. The others are notes.
  void add_difference(jvm::Liberty liberty, const ShownByCalls& shown, Row& row) {
    liberties_.insert(liberty);
    if (liberty != jvm::Liberty::none)
      return all_.notes.push_back(note_on(liberty, shown.difference));
    row.method.differences = {shown.difference};
    if (!shown.test.of.empty()) all_.tests.push_back(shown.test);
  }

  /// Returns nothing unless the difference repeats, also with another clock and other identity hash codes.
  std::optional<ShownByCalls> on_both_jvms(const std::string& owner,
                                           const std::vector<drivers::TracedCall>& calls) {
    if (!pools_.open(versions_, settings_.trust)) return {};
    pools_.before->pool.turn_to(classfile::top_level(owner));
    pools_.after->pool.turn_to(classfile::top_level(owner));
    TwoPools both(pools_.before->pool, pools_.after->pool, settings_.how.budget.until(end_));
    const classfile::MemberName& last = calls.back().callee.name;
    const auto driver =
        drivers::trace_test(pools_.before->api, owner, calls, drivers::ElementClass::integer);
    if (!driver) return {};
    const calls::Sequence sequence =
        calls::sequence_of({last.owner, last.name + last.descriptor}, {}, *driver);
    const auto found = both.suspects({sequence}).empty() ? std::nullopt : both.stable(sequence);
    // Without the option, --fail-on bug decides, for which another exception in place of the old one does not count.
    if (!found || (versions_.built->are_chosen && !found->before.exception.empty() &&
                   !found->after.exception.empty()))
      return {};
    return ShownByCalls{found->difference,
                        {owner, calls::asserting(sequence, found->before, pools_.before->api,
                                                 calls::Thrown::is_expected)}};
  }

  bool is_shown(const std::string& owner, const std::vector<drivers::TracedCall>& calls,
                Caller caller, Row& row) {
    const std::string no_jvm =
        "With --replay off, no calls can show a difference of --inputs built.";
    if (settings_.trust == jvm::Trust::off && caller == Caller::careful &&
        std::ranges::count(all_.notes, no_jvm) == 0)
      all_.notes.push_back(no_jvm);
    if (settings_.trust == jvm::Trust::off) return false;
    const auto shown = on_both_jvms(owner, calls);
    if (!shown) return false;
    add_difference(caller == Caller::passes_null ? jvm::Liberty::null : jvm::Liberty::none, *shown,
                   row);
    return true;
  }

  Versions& versions_;
  const Settings& settings_;
  VersionPools& pools_;
  const task::Deadline end_ =
      task::deadline_of(settings_.how.budget.timeout_seconds, task::Clock::now() - settings_.spent);
  std::shared_ptr<classfile::ClassPath> classes_;
  callers::Api api_;
  programs::JavaPlace place_ = versions_.built->both;
  programs::Wanted wanted_{};
  std::set<jvm::Liberty> liberties_{};  // with which the present pair differs
  std::set<std::string> entered_{};
  task::Work work_ = 0;
  BuiltRows all_{};
};

}  // namespace

BuiltRows compare_built(Versions& versions, const Pooled& pooled, const Settings& settings,
                        VersionPools& pools, const std::function<void(const Row&)>& on_row) {
  if (!versions.built) return {};
  const programs::JavaPlace& place = versions.built->both;
  auto both = classfile::ClassPath::open(place.class_path, place.home);
  if (!both) return {{Row{.error = Error{render(both.error())}}}};
  return PairSearches(versions, settings, std::move(both).value(), pools).rows(pooled, on_row);
}

}  // namespace heapsum::equiv
