// SPDX-License-Identifier: Apache-2.0
#include "method.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/explore/engine.hpp>
#include <heapsum/java/capacity.hpp>
#include <heapsum/programs/proof_gaps.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/ladder.hpp>
#include <heapsum/task/reasons.hpp>

#include "bounds/any_length.hpp"
#include "defects.hpp"
#include "java/failures.hpp"
#include "java/second_opinion.hpp"
#include "labels/cause.hpp"
#include "ledger.hpp"

namespace heapsum::check {

namespace {

using report::Standing;
using semantics::Config;
using semantics::OutcomeKind;

// Beside the work of the exploration within bounds, so many times.
constexpr Work kForAnyLength = 200'000, kTimesForAnyLength = 2;

class MethodRun {
 public:
  MethodRun(const task::Task& task, const Java& java, const Beyond& beyond,
            task::Reporter& reporter)
      : task_(task),
        program_(task.program()),
        java_(java),
        beyond_(beyond),
        reporter_(reporter),
        desk_(task),
        places_(std::in_place, program_, task.target.java, libraries()),
        ledger_(desk_, *places_, task.target,
                beyond.excuses_by_label ? Ledger::Calls::all : Ledger::Calls::into_libraries) {}

  CheckedMethod run() {
    describe(java_.hunt != nullptr || can_fail(program_) ? explored() : explore::Result{});
    if (java_.hunt != nullptr) return hunted();
    checked_.gaps_of_program = programs::gaps_beside_stubs(task_.target);
    confirm();
    if (java_.on_confirmed) java_.on_confirmed(checked_.defects);
    // Otherwise a program with more code follows, and replaces this result.
    if (!reaches_deferred() || checked_.is_late || checked_.is_out_of_work) prove();
    judge();
    if (checked_.shown && !shown_.shows_all()) name_limit(checked_.shown->limit, checked_);
    return std::move(checked_);
  }

 private:
  std::set<std::string> libraries() const {
    std::set<std::string> all = java_.libraries;
    if (java_.hunt == nullptr || !java_.hunt->is_library) return all;
    for (const auto& [lowered, name] : task_.target.java->classes)
      if (!classfile::is_of_the_runtime(name) && java_.hunt->is_library(name)) all.insert(name);
    return all;
  }

  /// A linked program grows. The new places take the address of the old, which the ledger has.
  void update_places() {
    if (std::exchange(described_, program_.exprs.size()) != program_.exprs.size())
      places_.emplace(program_, task_.target.java, libraries());
  }

  bool reaches_deferred() const {
    return std::ranges::any_of(checked_.unsupported, [&](syntax::ExprId at) {
      return task_.target.deferred.contains(at);
    });
  }

  CheckedMethod hunted() {
    if (!java_.hunt->may_widen || !reaches_deferred()) confirm();
    checked_.ended = ledger_.ended();
    checked_.returned_false = ledger_.returned_false();
    return std::move(checked_);
  }

  explore::Result explored() {
    // Of the forced decisions, a driver's ledger needs only those that tell calls apart.
    if (java_.hunt != nullptr && java_.hunt->is_driver)
      desk_.machine().remember([this](const semantics::Event& e) {
        return e.kind == semantics::Event::Kind::branch ||
               std::holds_alternative<syntax::Invoke>(program_[e.where].node);
      });
    explore::Budget budget = desk_.budget();
    std::uint64_t paths = 0;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      if (beyond_.takes_turns) put_off_pause(budget, ++paths);
      if (is_left_out(task_.target, c.outcome(), beyond_.ignored))
        return ledger_.look_at(c.history);
      if (semantics::is_error(c.outcome().kind) || c.outcome().kind == OutcomeKind::cut)
        update_places();
      ledger_.see(c);
      if (beyond_.accepted.arrays && places_->java() != nullptr && !is_cut_at_capacity_)
        is_cut_at_capacity_ = java::is_cut_at_capacity(*places_->java(), c);
      // It starts beside the exploration.
      if (java_.machine != nullptr && ledger_.failures().size() == 1) java_.machine->warm_up();
    };
    hooks.on_progress = reporter_.exploring(places_->entry());
    hooks.keep = desk_.keep();
    hooks.is_enough = [&](const explore::Result& so_far) {
      return beyond_.most && task::kWorkOfSetup + desk_.work(so_far.steps) > *beyond_.most;
    };
    const auto joins = [this](const Config& c) { ledger_.look_at(c.history); };
    if (beyond_.rounds && !beyond_.shown) leave_time_for_induction(program_, budget);
    return desk_.search(budget, hooks, {joins});
  }

  /// Merging is of no use after a failure, and a search that resumes would follow each failing path again.
  void put_off_pause(explore::Budget& budget, std::uint64_t paths) const {
    if (!budget.max_paths) return;
    if (!ledger_.failures().empty())
      budget.max_paths.reset();
    else if (paths >= *budget.max_paths && desk_.work(0) < task::Race::kFirstShare)
      budget.max_paths = 2 * paths;
  }

  /// Where the invariant is searched for, and nothing satisfies it.
  static bool is_all_dropped(const explore::Result& result) {
    return result.dropped > 0 && result.ended.empty();
  }

  void describe(const explore::Result& result) {
    update_places();
    report::MethodCheck& m = checked_.method;
    m.entry = places_->entry();
    if (java_.hunt == nullptr) m.reasons = task::reasons(task_, result);
    for (const syntax::ExprId at : ledger_.unsupported()) {
      checked_.unsupported.insert(at);
      const report::PlaceInSource where = explored_.place_of(at);
      m.reasons.push_back(fmt::format("{}: {}", report::shown(where), where.text));
    }
    m.complete = result.complete();
    m.cut = result.count(OutcomeKind::cut);
    m.excluded = result.count(OutcomeKind::excluded);
    m.options = task::shown_options(task_);
    m.vacuous =
        (ledger_.is_vacuous() || is_all_dropped(result)) && result.stop == explore::Stop::finished;
    if (m.vacuous) m.reasons.emplace_back("no input satisfies what it assumes");
    if (places_->java() != nullptr && java_.hunt == nullptr && m.complete > 0 &&
        result.stop == explore::Stop::finished)
      m.unreached = ledger_.taken().unreached(task_.target, *places_->java());
    checked_.left_out_by = task::left_out_by(result);
    checked_.work = task::kWorkOfSetup + desk_.work(result.steps);
    is_only_longer_left_ =
        java_.hunt == nullptr && task::are_all_reasons({.arrays = true}, task_, result);
    checked_.is_stopped = result.stop != explore::Stop::finished;
    checked_.is_cut_short = checked_.is_stopped;
    checked_.is_late = result.stop == explore::Stop::timeout;
    checked_.is_paused = beyond_.takes_turns && result.stop == explore::Stop::max_paths;
    checked_.is_out_of_work = result.stop == explore::Stop::max_work;
    is_accepted_ = java_.hunt == nullptr && !m.vacuous &&
                   task::are_all_reasons(beyond_.accepted, task_, result);
    if (is_accepted_ && places_->java() != nullptr) refuse_cuts_of_libraries(result);
  }

  /// An accepted bound is about the user's inputs and loops. A library may reach it on an input that is within all bounds.
  void refuse_cuts_of_libraries(const explore::Result& result) {
    const java::JavaView& view = *places_->java();
    report::MethodCheck& m = checked_.method;
    std::string_view reason = is_cut_at_capacity_ ? java::kCapacityIsNoInput : "";
    for (const auto& [cut, paths] : result.cuts)
      if (reason.empty() && cut.bound == semantics::Bound::iterations &&
          !view.is_users(cut.where) && (m.complete == 0 || !m.unreached.empty()))
        reason =
            "--accept does not cover a loop of a library while code that may lie behind it is "
            "unreached";
    if (reason.empty()) return;
    is_accepted_ = false;
    m.reasons.emplace_back(reason);
  }

  void confirm() {
    if (!ledger_.failures().empty())
      reporter_.doing(fmt::format("replay of {}", checked_.method.entry));
    const bool is_left = beyond_.most || beyond_.ignored.contains(OutcomeKind::exception);
    Defects found = defects_of(explored_, java_, is_left ? Recursions::left : Recursions::tried);
    checked_.is_late |= found.is_late;
    checked_.defects = std::move(found.confirmed);
    checked_.unconfirmed = std::move(found.unconfirmed);
    confirmed_ = std::move(found.failing);
    rethrown_ = std::move(found.rethrown);
    checked_.unsupported.merge(found.deferred);
    overflows_ = std::move(found.overflows);
    is_accepted_ &= found.doubts.empty();
    std::ranges::move(found.doubts, std::back_inserter(checked_.method.reasons));
  }

  /// What is shown for all inputs is no longer a matter of bounds; what the program leaves out stays left out.
  void prove() {
    const report::MethodCheck& m = checked_.method;
    std::vector<std::string> lasting = task::reasons_of_program(task_);
    if (!beyond_.rounds || m.vacuous || m.reasons == lasting || !checked_.unconfirmed.empty())
      return;
    reporter_.doing(fmt::format("induction on {}", checked_.method.entry));
    checked_.shown = beyond_.shown;
    const BeyondBounds of_lengths = is_only_longer_left_ ? of_any_length() : BeyondBounds{};
    shown_ = beside(of_lengths, confirmed_);
    if (!shown_.shows_all()) shown_ = beside(together(by_induction(), of_lengths), confirmed_);
    if (shown_.shows_all()) {
      checked_.method.reasons = std::move(lasting);
      checked_.left_out_by = {};
      checked_.is_stopped = checked_.is_cut_short =
          false;  // the proof covers the states that were not explored
    }
    checked_.method.induction = shown_.report;
  }

  BeyondBounds of_any_length() {
    task::Task rest = task_;
    rest.settings.budget.spend(checked_.work - task::kWorkOfSetup);
    AnyLength found =
        for_any_length(std::move(rest), kTimesForAnyLength * checked_.work + kForAnyLength);
    checked_.work += found.work;
    return std::move(found.shown);
  }

  /// It does not depend on the bounds, so that it is tried once.
  const BeyondBounds& by_induction() {
    if (!checked_.shown) checked_.shown = beyond_bounds(task_, *beyond_.rounds);
    if (checked_.shown->may_overflow) checked_.shown->open.merge(overflows_);
    return *checked_.shown;
  }

  void judge() {
    report::MethodCheck& m = checked_.method;
    const bool all_shown = checked_.unconfirmed.empty();
    const bool whole = m.reasons.empty() && all_shown;
    const bool accepted = is_accepted_ && all_shown;
    for (const Failing* failing : {&confirmed_, &rethrown_})
      for (const auto& [site, where] : *failing)
        checked_.properties.push_back({site.kind, where, Standing::fail});
    const bool is_hidden = hides_origin(whole || accepted);
    for (const Site& site : sites(program_))
      if (!confirmed_.contains(site) && !rethrown_.contains(site) && !passes_on(site) &&
          is_listed(site))
        checked_.properties.push_back(
            {site.kind, explored_.place_of(site.where),
             is_hidden ? Standing::open : standing(site, whole || accepted)});
    if (const std::size_t n = checked_.unconfirmed.size(); n > 0)
      m.reasons.push_back(
          fmt::format("{} unconfirmed", n == 1 ? "1 defect is" : fmt::format("{} defects are", n)));
    checked_.coverage = whole      ? Coverage::all
                        : accepted ? Coverage::within_accepted_bounds
                                   : Coverage::open;
  }

  /// A `finally` or `synchronized` of Java fails by throwing again what some other site threw. A proof takes that for caught,
  /// so it says nothing of the other sites while such a throw is open.
  bool hides_origin(bool is_settled) const {
    if (!program_.is_from_class_files()) return false;
    const auto is_open = [&](const Site& site) {
      return site.kind == OutcomeKind::exception && throws_variable(program_, site.where) &&
             !shown_.shows(site);
    };
    return ledger_.has_lost_origin() ||
           (!is_settled && std::ranges::any_of(sites(program_), is_open));
  }

  /// Paths end at the site with what other sites threw, so it neither passes nor fails by itself.
  bool passes_on(const Site& site) const {
    return std::ranges::any_of(ledger_.failures(), [&](const auto& failure) {
      return failure.first.first && failure.first.site == site;
    });
  }

  /// Of Java, the sites that the entry's source file has. All others are properties only if they fail.
  bool is_listed(const Site& site) {
    if (beyond_.ignored.contains(site.kind)) return false;
    if (places_->java() == nullptr) return true;
    if (file_of(site.where) != file_of(program_[program_.entry].body)) return false;
    if (std::holds_alternative<syntax::Assert>(program_[site.where].node)) return true;
    if (ledger_.assertions().is_unreachable(site.where)) return false;
    const bool is_in_clause = explored_.place_of(site.where).text != (*places_)[site.where].text;
    return is_in_clause || !places_->is_internal(site.where);
  }
  std::string file_of(syntax::ExprId at) const {
    return program_.source.file_at(program_[at].where.begin);
  }

  Standing standing(const Site& site, bool is_settled) const {
    // A proof covers only the inputs that the program has.
    if (shown_.shows(site) && task::reasons_of_program(task_).empty()) return Standing::pass;
    if (!is_settled) return Standing::open;
    return ledger_.looked_at().contains(site) ? Standing::pass : Standing::not_reached;
  }

  const task::Task& task_;
  const syntax::Program& program_;
  const Java java_;
  const Beyond beyond_;
  task::Reporter& reporter_;
  task::Desk desk_;
  std::optional<report::DescribedPlaces> places_;
  std::size_t described_ = program_.exprs.size();  // expressions that places_ knows
  Ledger ledger_;
  const Explored explored_{task_, desk_, *places_, ledger_};
  Failing confirmed_{};  // and where they are shown
  Failing rethrown_{};   // a proof takes these for caught
  std::set<Site> overflows_{};
  CheckedMethod checked_{};
  bool is_accepted_ = false;          // what is left out, by who accepts it
  bool is_only_longer_left_ = false;  // nothing else is left out than longer arrays
  bool is_cut_at_capacity_ = false;
  BeyondBounds shown_{};
};

}  // namespace

CheckedMethod check_method(const task::Task& task, const Java& java, const Beyond& beyond,
                           task::Reporter& reporter) {
  if (beyond.opinion_on) return second_opinion(task, java, beyond, reporter);
  return MethodRun(task, java, beyond, reporter).run();
}

}  // namespace heapsum::check
