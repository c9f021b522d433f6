// SPDX-License-Identifier: Apache-2.0
#include "method.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/explore/engine.hpp>
#include <heapsum/java/capacity.hpp>
#include <heapsum/projects/proof_gaps.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/reasons.hpp>
#include <heapsum/unfold/plan.hpp>

#include <heapsum/blame/cause.hpp>
#include "bounds/beyond_bounds.hpp"
#include "defects.hpp"
#include "java/failures.hpp"
#include "java/second_opinion.hpp"
#include "keeping/other_passes.hpp"
#include "keeping/ownership/ownership.hpp"
#include "keeping/tree_shape.hpp"
#include "ledger.hpp"
#include "obligations.hpp"

namespace heapsum::check {

namespace {

using report::Gap;
using semantics::Config;
using semantics::OutcomeKind;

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
        places_(std::in_place, program_, java_of(task.target), libraries()),
        ledger_(desk_, *places_, task.target,
                beyond.excuses_by_label ? Ledger::Calls::all : Ledger::Calls::into_libraries) {}

  CheckedMethod run() {
    describe(java_.hunt != nullptr || can_fail(program_) ? explored() : explore::Result{});
    if (java_.hunt != nullptr) return hunted();
    // Under another policy, the path that was dropped may have separate inputs too.
    if (searched_.row.assumes_separation && !is_lazy(task_)) return again_lazily();
    list_properties(confirm());
    checked_.needs_code = reaches_deferred();
    checked_.table.add(std::move(searched_));
    return std::move(checked_);
  }

 private:
  std::set<std::string> libraries() const {
    std::set<std::string> all = java_.libraries;
    if (java_.hunt == nullptr || !java_.hunt->is_library) return all;
    for (const auto& [lowered, name] : java_of(task_.target)->classes)
      if (!classfile::is_of_the_runtime(name) && java_.hunt->is_library(name)) all.insert(name);
    return all;
  }

  static bool is_lazy(const task::Task& task) {
    return task.settings.mode.policy == semantics::PolicyName::lazy && !task.unfolded &&
           task.settings.merge == explore::Merge::none;
  }

  CheckedMethod again_lazily() const {
    const task::Task lazy = lazily(task_);
    Beyond once = beyond_;
    once.takes_turns = false;
    CheckedMethod found = MethodRun(lazy, java_, once, reporter_).run();
    found.work += checked_.work;
    return found;
  }

  /// A linked program grows. The new places take the address of the old, which the ledger has.
  void update_places() {
    if (std::exchange(described_, program_.exprs.size()) != program_.exprs.size())
      places_.emplace(program_, java_of(task_.target), libraries());
  }

  bool reaches_deferred() const {
    return std::ranges::any_of(checked_.unsupported, [&](syntax::ExprId at) {
      return deferred_in(task_.target).contains(at);
    });
  }

  CheckedMethod hunted() {
    if (!java_.hunt->may_widen || !reaches_deferred()) confirm();
    checked_.ended = ledger_.ended();
    checked_.returned_false = ledger_.returned_false();
    checked_.table.add(std::move(searched_));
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
      if (needs_sharing(c)) return ledger_.look_at(c.history);
      kept_.see(c);
      if (is_left_out(task_.target, c.outcome(), beyond_.ignored))
        return ledger_.look_at(c.history);
      if (semantics::is_error(c.outcome().kind) || c.outcome().kind == OutcomeKind::cut)
        update_places();
      const auto origin = ledger_.see(c);
      if (beyond_.accepted.arrays && places_->java() != nullptr && !is_cut_at_capacity_)
        is_cut_at_capacity_ = java::is_cut_at_capacity(*places_->java(), c);
      if (origin && java_.on_confirmed && !needs_all_paths(*origin)) hand_over(*origin, c);
      // It starts beside the exploration.
      if (java_.machine != nullptr && ledger_.failures().size() == 1) java_.machine->warm_up();
    };
    hooks.on_progress = reporter_.exploring(places_->entry());
    hooks.keep = desk_.keep();
    hooks.is_enough = [&](const explore::Result& so_far) {
      if (searched_.row.assumes_separation && !is_lazy(task_)) return true;
      return beyond_.most && task::kWorkOfSetup + desk_.work(so_far.steps) > *beyond_.most;
    };
    const auto joins = [this](const Config& c) { ledger_.look_at(c.history); };
    if (beyond_.rounds && !beyond_.shown) leave_time_for_induction(program_, budget);
    return desk_.search(budget, hooks, {joins});
  }

  /// The path fails on objects that share a part, which the rule of ownership lets no method make.
  bool needs_sharing(const Config& ended) {
    const OutcomeKind kind = ended.outcome().kind;
    const bool fails =
        (semantics::is_error(kind) && kind != OutcomeKind::exception) ||
        (kind == OutcomeKind::cut && ended.outcome().bound == semantics::Bound::asserted_work);
    if (!beyond_.assumes_separation || task_.input || !syntax::keeps_invariants(program_) || !fails)
      return false;
    if (!ownership_) ownership_.emplace(task_);
    const auto input = ownership_->has_parts() ? desk_.input_of(ended) : std::nullopt;
    if (!input || ownership_->is_separate(*input)) return false;
    return searched_.row.assumes_separation = true;
  }

  /// The excuse of a throw depends on all its paths, and a broken invariant after one makes two defects.
  bool needs_all_paths(const Ledger::Origin& origin) const {
    return syntax::keeps_invariants(program_) &&
           (origin.site.kind == OutcomeKind::exception ||
            origin.site.kind == OutcomeKind::null_dereference ||
            (syntax::is_kept(program_, origin.site.where) && !origin.calls.empty()));
  }

  /// The run may not live to the end of the search.
  void hand_over(const Ledger::Origin& origin, const Config& failed) {
    early_.erase(origin);
    if (auto d = confirmed_at_once(explored_, java_, origin, failed))
      java_.on_confirmed(early_.emplace(origin, *std::move(d)).first->second);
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
    report::MethodCheck& m = searched_.row;
    m.entry = places_->entry();
    searched_.gaps = task::gaps_of_search(task_, result, beyond_.accepted);
    if (java_.hunt == nullptr) add_gaps_of_program();
    note_keys();
    for (const syntax::ExprId at : ledger_.unsupported()) {
      checked_.unsupported.insert(at);
      const report::PlaceInSource where = explored_.place_of(at);
      searched_.gaps.push_back(
          {Gap::Kind::unsupported, fmt::format("{}: {}", report::shown(where), where.text)});
    }
    m.complete = result.complete();
    m.cut = result.count(OutcomeKind::cut);
    m.excluded = result.count(OutcomeKind::excluded);
    m.options = task::shown_options(task_);
    m.has_other_passes = task_.unfolded && !task_.unfolded->plan->other_passes.empty();
    m.vacuous =
        (ledger_.is_vacuous() || is_all_dropped(result)) && result.stop == explore::Stop::finished;
    checked_.lacks_valid_input =
        syntax::keeps_invariants(program_) && (m.vacuous || !kept_.has_valid_input(result));
    m.vacuous &= !beyond_.has_valid_input;
    if (m.vacuous)
      searched_.gaps.push_back({Gap::Kind::unexplored, "no input satisfies what it assumes"});
    kept_.amend(desk_, searched_.gaps);
    // Any proof holds of an invariant that no input satisfies.
    if (checked_.lacks_valid_input && !m.vacuous)
      searched_.gaps.push_back(
          beyond_.has_valid_input
              ? Gap{Gap::Kind::limit, "the valid inputs that are known lie beyond the bounds"}
              : Gap{Gap::Kind::missing_input, "no input was found that satisfies the invariant"});
    if (ledger_.failures().empty() && result.stop == explore::Stop::finished)
      m.uncovered = kept_.uncovered(desk_);
    if (places_->java() != nullptr && java_.hunt == nullptr && m.complete > 0 &&
        result.stop == explore::Stop::finished)
      m.unreached = ledger_.taken().unreached(task_.target, *places_->java());
    checked_.work = task::kWorkOfSetup + desk_.work(result.steps);
    checked_.has_unexplored = result.stop != explore::Stop::finished;
    checked_.is_late = result.stop == explore::Stop::timeout;
    checked_.is_paused = beyond_.takes_turns && result.stop == explore::Stop::max_paths;
    checked_.is_out_of_work = result.stop == explore::Stop::max_work;
    if (places_->java() != nullptr && std::ranges::all_of(searched_.gaps, &Gap::is_accepted))
      refuse_cuts_of_libraries(result);
  }

  void note_keys() {
    searched_.row.assumes_keys =
        std::ranges::any_of(syntax::implied_invariants(program_), [&](syntax::MethodId m) {
          return syntax::implied_by(program_[m]) == syntax::Implied::keys;
        });
    searched_.row.stores_unasserted_keys =
        java_of(task_.target) && java_of(task_.target)->stores_unasserted_keys;
  }

  void add_gaps_of_program() {
    if (auto gap = doubt_of_tree_shape(task_)) searched_.gaps.push_back(*std::move(gap));
    const std::vector<std::string> lasting = programs::gaps_beside_stubs(task_.target);
    const std::vector<std::string> unread = statics_of_doomed(task_);
    for (std::string& reason : task::reasons_of_program(task_)) {
      const auto is_about = [&](const std::string& field) {
        return reason.starts_with(fmt::format("earlier calls may have changed {} ", field));
      };
      if (std::ranges::any_of(unread, is_about)) continue;
      const bool is_stub = std::ranges::count(lasting, reason) == 0;
      searched_.gaps.push_back(
          {is_stub ? Gap::Kind::stub : Gap::Kind::missing_input, std::move(reason)});
    }
  }

  /// An accepted bound is about the user's inputs and loops. A library may reach it on an input that is within all bounds.
  void refuse_cuts_of_libraries(const explore::Result& result) {
    const java::JavaView& view = *places_->java();
    const report::MethodCheck& m = searched_.row;
    std::string_view reason = is_cut_at_capacity_ ? java::kCapacityIsNoInput : "";
    for (const auto& [cut, paths] : result.cuts)
      if (reason.empty() && cut.bound == semantics::Bound::iterations &&
          !view.is_users(cut.where) && (m.complete == 0 || !m.unreached.empty()))
        reason =
            "--accept does not cover a loop of a library while code that may lie behind it is "
            "unreached";
    if (!reason.empty()) searched_.gaps.push_back({Gap::Kind::limit, std::string(reason)});
  }

  /// Returns the sites that fail.
  std::set<Site> confirm() {
    if (!ledger_.failures().empty())
      reporter_.doing(fmt::format("replay of {}", searched_.row.entry));
    const bool is_left = beyond_.most || beyond_.ignored.contains(OutcomeKind::exception);
    Defects found = defects_of(explored_, java_, is_left ? Recursions::left : Recursions::tried,
                               std::move(early_));
    checked_.is_late |= found.is_late;
    for (verdict::Confirmed& failure : found.confirmed) checked_.table.add(std::move(failure));
    for (report::Defect& d : found.unconfirmed)
      checked_.table.add(verdict::Unconfirmed{std::move(d)});
    checked_.unsupported.merge(found.deferred);
    checked_.overflows = std::move(found.overflows);
    for (std::string& doubt : found.doubts)
      searched_.gaps.push_back({Gap::Kind::undecided, std::move(doubt)});
    return std::move(found.failing);
  }

  void list_properties(const std::set<Site>& failing) {
    const bool is_java = program_.is_from_class_files();
    searched_.has_lost_origin = is_java && ledger_.has_lost_origin();
    const std::set called(std::from_range,
                          syntax::CallGraph(program_).code(program_[program_.entry].body));
    for (const Site& site : sites(program_)) {
      if (is_java && site.kind == OutcomeKind::exception &&
          blame::throws_variable(program_, site.where))
        searched_.rethrows.push_back(obligation_at(site));
      if (!failing.contains(site) && !passes_on(site) && is_listed(site))
        searched_.properties.push_back(
            {obligation_at(site), site.kind, explored_.place_of(site.where),
             ledger_.looked_at().contains(site), called.contains(site.where)});
    }
  }

  /// Paths end at the site with what other sites threw, so it neither passes nor fails by itself.
  bool passes_on(const Site& site) const {
    return std::ranges::any_of(ledger_.failures(), [&](const auto& failure) {
      return failure.first.first && failure.first.site == site;
    });
  }

  /// Of Java, the sites that the entry's source file has. All others are properties only if they fail.
  bool is_listed(const Site& site) {
    if (syntax::is_kept(program_, site.where)) return true;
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

  const task::Task& task_;
  const syntax::Program& program_;
  const Java java_;
  const Beyond beyond_;
  task::Reporter& reporter_;
  task::Desk desk_;
  std::optional<report::NamedPlaces> places_;
  std::size_t described_ = program_.exprs.size();  // expressions that places_ knows
  Ledger ledger_;
  KeptPaths kept_{task_};
  const Explored explored_{task_, desk_, *places_, ledger_, kept_, beyond_.ignored};
  std::optional<Ownership> ownership_{};
  EarlyDefects early_{};
  verdict::Searched searched_{};
  CheckedMethod checked_{};
  bool is_cut_at_capacity_ = false;
};

}  // namespace

CheckedMethod check_method(const task::Task& task, const Java& java, const Beyond& beyond,
                           task::Reporter& reporter) {
  if (beyond.opinion_on) return second_opinion(task, java, beyond, reporter);
  return MethodRun(task, java, beyond, reporter).run();
}

}  // namespace heapsum::check
