// SPDX-License-Identifier: Apache-2.0
#include "built_inputs.hpp"

#include <fmt/format.h>

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/attempts/ladder.hpp>
#include <heapsum/callers/judge.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/drivers/sequence_driver.hpp>
#include <heapsum/findings/built.hpp>
#include <heapsum/verdict/findings.hpp>

#include "java/reached.hpp"

namespace heapsum::check {
namespace {

constexpr std::string_view kMainOfClass = "main([Ljava/lang/String;)V";
constexpr Work kWorkOfBuiltClass = 20'000'000, kWorkOfLongWalks = 250'000;
/// The search leaves the walks a tenth of its time, but no more than this.
constexpr std::chrono::seconds kTimeOfLongWalks{2};
/// A class of a large project gets at least this, while time and work remain. Equal shares would decide none.
constexpr std::size_t kMostSharesOfClasses = 20;

bool has_run(const programs::Entry& entry, const classfile::Method& m,
             const closure::Evidence& found) {
  return found.called.contains(&m) ||
         (m.code && std::ranges::any_of(m.code->line_numbers, [&](const classfile::LineNumber& at) {
            return found.lines.contains({entry.owner, at.line});
          }));
}

}  // namespace

void use_built_inputs(programs::Wanted& wanted, Settings& settings) {
  java_options(wanted).has_lawful_elements = true;
  settings.has_built_inputs = true;
  settings.accepted = task::kAllBounds;
  settings.accepted.calls = true;
  settings.counts_only_bugs = !settings.failing;
  if (!settings.failing) settings.failing = {report::Label::bug};
}

bool suits_built_inputs(const programs::TargetList& list) {
  const auto applies = [&](const std::string& file) {
    return states_apply_to(*list.project, file);
  };
  if (!list.project || !std::ranges::all_of(list.project->files(), applies)) return false;
  callers::Api api(list.project->class_path(), {}, callers::Access::package);
  return std::ranges::any_of(list.project->classes(), [&](const std::string& name) {
    return classfile::top_level(name) == name && callers::only_stores_elements(api, name);
  });
}

programs::Entry resolved_entry(const programs::TargetList& list, std::size_t at,
                               const Budget& budget) {
  if (list.project->wanted().entry.empty()) return list.methods[at];
  const auto target = list.target(at, {.budget = budget, .extent = {}});
  if (!target) return list.methods[at];
  const lower::JavaNames& names = java_of(*target.value()).value();
  return {names.entry_owner, names.entry_method + names.entry_descriptor};
}

BuiltInputs::BuiltInputs(const programs::TargetList& list, const Settings& settings,
                         task::Deadline end, jvm::Machine* java)
    : list_(list),
      settings_(settings),
      end_(end),
      searcher_(list, settings, end, java),
      stateless_(list) {
  std::vector<std::size_t> numbers;

  for (std::size_t at = 0; at < list.methods.size(); ++at) {
    const programs::Entry entry = resolved_entry(list, at, settings.how.budget.until(end));
    // The list also has the methods that subclasses in other files inherit.
    if (!has_entry() && !std::ranges::binary_search(list.project->classes(), entry.owner)) continue;
    const std::size_t cut = std::min(entry.method.find('('), entry.method.size());
    const auto place = searcher_->api().hierarchy().method(entry.owner, entry.method.substr(0, cut),
                                                           entry.method.substr(cut));
    // Lowering says what is wrong with an entry that names no method.
    if (place ? callers::is_stateless(searcher_->api(), *place->owner->file, *place->method)
              : searcher_->applies_to(entry.owner)) {
      numbers.push_back(at);
    } else {
      const auto runs =
          place ? callers::behind_bridge(searcher_->api().hierarchy(), entry.owner, *place->method)
                : place;
      classes_[searcher_->structure_of(entry.owner)].push_back(
          {entry, runs ? runs->method : nullptr});
    }
  }
  // The `main` beside a structure is one more of its callers.
  std::erase_if(numbers, [&](std::size_t at) {
    const programs::Entry& entry = list.methods[at];
    if (entry.method != kMainOfClass || !classes_.contains(entry.owner) ||
        !callers::is_linked(searcher_->api(), entry.owner))
      return false;
    grounds_.unchecked.insert({name_of(entry), "it is a caller of the class; --entry checks it"});
    return true;
  });
  // The search builds the objects of local classes, with what they capture.
  std::erase_if(stateless_.left_out, [&](const programs::LeftOut& method) {
    std::string owner = method.entry.substr(0, method.entry.rfind('.'));
    std::ranges::replace(owner, '.', '/');
    const std::string around = callers::structure_of(searcher_->api(), owner);
    return around != owner && classes_.contains(searcher_->structure_of(around));
  });
  if (!has_entry()) merge_abstract_classes();
  stateless_.methods.clear();
  for (const std::size_t at : numbers) stateless_.methods.push_back(list.methods[at]);
  stateless_.target = [&list, numbers](std::size_t at, const lower::Demand& demand) {
    return list.target(numbers[at], demand);
  };
}

/// No call builds an object of an abstract class alone. The search of a subclass runs the methods that it inherits.
void BuiltInputs::merge_abstract_classes() {
  callers::Api& api = searcher_->api();
  for (auto base = classes_.begin(); base != classes_.end();) {
    const std::string& name = base->first;
    const auto heir = std::ranges::find_if(classes_, [&](const auto& other) {
      const classfile::ClassFile *above = api.find(name), *below = api.find(other.first);
      return above != nullptr && above->flags.is_abstract() && below != nullptr &&
             !below->flags.is_abstract() && api.hierarchy().is_below(other.first, name) &&
             classfile::top_level(other.first) != classfile::top_level(name);
    });
    if (heir == classes_.end()) {
      ++base;
      continue;
    }
    for (Row& row : base->second)
      if (std::ranges::count(heir->second, row.method, &Row::method) == 0)
        heir->second.push_back(std::move(row));
    base = classes_.erase(base);
  }
}

std::vector<CheckedMethod> BuiltInputs::check() {
  if (settings_.scans != nullptr && settings_.has_second_opinion) settings_.scans->sample({});
  task::Reporter reporter(settings_.on_progress, classes_.size());
  std::size_t left = classes_.size();
  for (auto& [owner, rows] : classes_) {
    reporter.doing(classfile::java_name(owner));
    check_class(owner, rows, left--);
    reporter.ended();
  }
  add_seeded_calls();
  std::vector<CheckedMethod> all;
  for (auto& [owner, rows] : classes_)
    for (Row& row : rows)
      all.push_back({.table = std::move(row.table), .work = std::exchange(work_, 0)});
  for (const std::string& name : list_.project->wanted().assumed)
    if (!invariants_.contains(name))
      all.push_back({verdict::unexplored(name, "no caller holds an object for this invariant")});
  return all;
}

task::Deadline BuiltInputs::end_of_search(std::size_t shares) const {
  if (!end_) return {};
  const task::Clock::time_point now = task::Clock::now();
  task::Clock::duration share = (*end_ - now) / static_cast<int>(shares);
  if (has_walks()) share -= std::min<task::Clock::duration>(kTimeOfLongWalks, share / 10);
  return now + share;
}

void BuiltInputs::check_class(const std::string& owner, std::vector<Row>& rows,
                              std::size_t classes_left) {
  const std::size_t shares = std::min(classes_left, kMostSharesOfClasses);
  closure::Request request{.owner = owner,
                           .most_work = kWorkOfBuiltClass,
                           .aim = closure::Aim::any_failure,
                           .invariants = list_.project->wanted().assumed,
                           .puts_plain_first = !has_entry()};
  request.is_excluded = std::bind_front(&programs::Selection::excludes, &selection_);
  request.example = std::bind_front(&StateSearcher::example, searcher_.operator->());
  request.is_known = [&](const report::Defect& found) {
    report::Defect bug = as_bug(found, owner);
    mark_excused(settings_, {&bug});
    return bug.is_known;
  };
  if (const auto most = settings_.how.budget.work())
    request.most_work = (*most - std::min(*most, work_)) / shares;
  const Work most_work = request.most_work;
  if (has_entry()) request.methods = {rows[0].method};
  const task::Deadline end = end_of_search(shares);
  closure::Evidence found{owner};
  if (request.most_work == 0 || settings_.how.budget.until(end).is_over())
    found.obstacles = {
        {closure::Rule::only_size_cuts, {}, "the limits left nothing for this class"}};
  else if (!searcher_->applies_to(owner))
    found.obstacles = {
        {closure::Rule::only_size_cuts,
         {},
         "--inputs built does not apply to a class with contracts, or with --unknown"}};
  else
    found = searcher_->search(std::move(request), end);
  work_ += found.work;
  invariants_.insert(found.invariants.begin(), found.invariants.end());
  passed_on_.insert(found.passed_on.begin(), found.passed_on.end());
  if (found.doubts(nullptr).empty() && found.failures.empty() && !has_entry())
    std::erase_if(rows, [&](const Row& row) {
      if (has_run(row.entry, *row.method, found)) return false;
      grounds_.unchecked.insert({name_of(row.entry), "no public call runs it"});
      return true;
    });
  for (Row& row : rows) row.table = table_of(row, found);
  // An inherited method has no row, so the first one stands for it.
  for (const closure::Reached& failure : found.failures)
    if (const auto own = std::ranges::find(rows, failure.method, &Row::method);
        failure.confirmed && !failure.is_odd)
      add_bug(*failure.confirmed, verdict::Confirmed::By::path, own == rows.end() ? rows[0] : *own);
  const auto passes = [](const Row& row) {
    return row.table.verdict() == report::Verdict::within_bounds;
  };
  const auto has_bug = [](const Row& row) { return !row.table.confirmed().empty(); };
  if (std::ranges::none_of(rows, has_bug)) note_open(rows);
  add_walks({found, selection_, *searcher_.operator->(), list_.project->wanted().assumed,
             std::ranges::none_of(rows, passes)},
            rows, most_work);
  if (std::ranges::none_of(rows, passes) &&
      (found.covered.members.empty() || std::ranges::any_of(rows, has_bug)))
    return;
  grounds_.trusted.merge(found.trusted);
  grounds_.trusted.merge(found.covered.trusted);
  grounds_.refusals.merge(found.refused);
  for (const std::string& member : found.excluded)
    grounds_.unchecked.insert({member, "--exclude names it"});
  for (const std::string& name : found.only_returned)
    if (!classes_.contains(searcher_->structure_of(name)))
      grounds_.unchecked.insert(
          {classfile::java_name(name), "the caller drops its objects when they are returned"});
  for (const std::string& helper : found.helpers)
    grounds_.unchecked.insert({helper, "it runs only within public calls"});
}

verdict::Table BuiltInputs::table_of(const Row& row, const closure::Evidence& found) const {
  using Kind = report::Gap::Kind;
  const std::vector<Row>& rows = classes_.at(found.owner);
  const bool is_called = found.called.contains(row.method);
  std::vector<closure::Obstacle> doubts =
      found.doubts(is_called && (has_entry() || &row != rows.data()) ? row.method : nullptr);
  if (!is_called && doubts.empty() && (has_entry() || !found.failures.empty()))
    doubts.push_back({closure::Rule::only_size_cuts, name_of(row.entry),
                      "is not a public call, and runs only within others"});
  verdict::Searched search{.gaps = {{Kind::heaps, {}, true}}};
  search.row.entry = name_of(row.entry);
  search.row.options.mode = report::kBuiltMode;
  search.row.options.has_lawful_elements = true;
  search.row.options.max_work = settings_.how.budget.max_work;
  if (settings_.how.budget.timeout_seconds > 0)
    search.row.options.timeout_seconds = settings_.how.budget.timeout_seconds;
  report::StateSearch states = found.summary(doubts);
  if (!doubts.empty() && !found.doubts(nullptr).empty())
    states.to_exclude = found.summary(found.doubts(nullptr)).to_exclude;
  for (const closure::Obstacle& doubt : doubts)
    search.gaps.push_back({Kind::missing_input, doubt.sentence()});
  if (doubts.empty() && found.failures.empty() && (has_entry() || found.obstacles.empty()))
    states.sentence = found.claim(has_entry() ? search.row.entry : "");
  verdict::Table table;
  table.add(std::move(search));
  table.add(verdict::Built{std::move(states)});
  return table;
}

/// A failure in an inherited method has no line of the user's, so it stands at the class.
report::Defect BuiltInputs::as_bug(report::Defect bug, const std::string& owner) const {
  const std::string failing = verdict::failing_class(bug.cause.value());
  if (const auto file = list_.project->class_path().find(owner);
      failing.empty() && file && file.value() != nullptr) {
    const auto& methods = file.value()->methods;
    const auto first = std::ranges::find_if(methods, [](const auto& m) { return bool(m.code); });
    bug.where = {first == methods.end() ? 0U : std::uint32_t{first->code->line_of(0).value_or(0)},
                 0, "an inherited method", std::string(file.value()->source_file.value_or(""))};
    bug.decisions.clear();
  }
  if (list_.is_project())
    bug.where.file = list_.project->source_of(failing.empty() ? owner : failing);
  if (bug.where.text.empty()) bug.where.text = "this line";
  verdict::label_by_calls(bug, {bug});
  return bug;
}

void BuiltInputs::add_bug(report::Defect bug, verdict::Confirmed::By by, Row& to) const {
  bug = as_bug(std::move(bug), to.entry.owner);
  if (settings_.ignored.contains(bug.kind) || to.table.add(verdict::ByCalls{bug})) return;
  bug.entry = name_of(to.entry);
  bug.call = bug.made_by.back();
  bug.condition = {"the input is this counterexample"};
  // The input of a driver means nothing to people.
  bug.input.reset();
  bug.heap = {};
  if (settings_.on_defect) settings_.on_defect(bug);
  if (settings_.on_interim) {
    report::CheckFindings so_far;
    so_far.defects = {bug};
    mark_excused(settings_, {so_far.defects.data()});
    settings_.on_interim(so_far);
  }
  to.table.add(verdict::Confirmed{std::move(bug), by});
}

/// A bug of the walks does not take the place of those that seeded calls find in the open members.
void BuiltInputs::note_open(const std::vector<Row>& rows) {
  for (const Row& row : rows)
    if (row.table.verdict() == report::Verdict::inconclusive) open_.insert(row.entry);
}

void BuiltInputs::add_walks(const SearchedClass& searched, std::vector<Row>& rows, Work most) {
  if (!has_walks() || most == 0 || rows.empty() || !searcher_->applies_to(searched.found.owner))
    return;
  Walked walked = walk_beyond(searched, *settings_.scans, std::min(kWorkOfLongWalks, most));
  grounds_.refusals.merge(walked.refused);
  for (WalkedFailure& failure : walked.failures)
    if (const auto own = std::ranges::find(rows, failure.method, &Row::method);
        own != rows.end() || !has_entry())
      add_bug(std::move(failure.defect), verdict::Confirmed::By::calls,
              own == rows.end() ? rows[0] : *own);
}

/// They go beyond the bounds, and into the members that the search left out. They support no verdict.
void BuiltInputs::add_seeded_calls() {
  if (settings_.scans == nullptr || !settings_.has_second_opinion ||
      !java_options(list_.project->wanted()).unknown.empty())
    return;
  settings_.scans->search(open_);
  for (const ReachedBug& bug : settings_.scans->bugs())
    for (auto& [owner, rows] : classes_) {
      const auto row = std::ranges::find(rows, bug.entry, &Row::entry);
      const bool is_inherited = bug.entry.owner == owner && !rows.empty() &&
                                bug.entry.method != kMainOfClass && !has_entry() &&
                                std::ranges::count(stateless_.methods, bug.entry) == 0;
      if ((row != rows.end() || is_inherited) &&
          !selection_.excludes(bug.entry.owner, bug.entry.method) && admits(bug.defect, owner))
        add_bug(bug.defect, verdict::Confirmed::By::calls, row != rows.end() ? *row : rows[0]);
    }
}

/// The brief scans have judged the other rules, but do not know the structure. A fact that excludes a failure is printed.
bool BuiltInputs::admits(const report::Defect& by_calls, const std::string& owner) {
  if (by_calls.cause && passed_on_.contains(closure::site_of(*by_calls.cause))) return false;
  const callers::Calls& calls = by_calls.scenario.calls;
  const auto breach = callers::breach(searcher_->api(), calls, {{callers::Rule::nodes}, owner});
  if (!breach) return true;
  const callers::Call& call = calls[breach->call];
  const std::string of = drivers::short_name(call.owner);
  if (std::ranges::count(grounds_.trusted, "encapsulated", &report::TrustedFact::name) == 0)
    grounds_.trusted.insert(
        {"encapsulated", call.name == "<init>"
                             ? "callers construct no node: new " + of
                             : fmt::format("callers write no field: {}.{}", of, call.name)});
  return false;
}

std::string BuiltInputs::name_of(const programs::Entry& entry) const {
  return list_.is_project() ? entry.shown()
                            : fmt::format("{}.{}", drivers::short_name(entry.owner),
                                          entry.method.substr(0, entry.method.find('(')));
}

/// The `main` of a class without links is checked for its bugs. Where that leaves it open, it counts as one more caller.
void BuiltInputs::drop_open_callers(std::vector<verdict::Table>& tables) {
  for (std::size_t at = stateless_.methods.size(); at-- > 0;) {
    const programs::Entry& entry = stateless_.methods[at];
    if (entry.method != kMainOfClass || !classes_.contains(entry.owner) || has_entry() ||
        tables[at].gate() != report::Verdict::inconclusive || !tables[at].unconfirmed().empty())
      continue;
    grounds_.unchecked.insert({name_of(entry), "it is a caller of the class; --entry checks it"});
    tables.erase(tables.begin() + static_cast<std::ptrdiff_t>(at));
  }
}

void BuiltInputs::add_grounds(report::Grounds& grounds) const {
  if (classes_.empty()) return;
  grounds.trusted.insert(grounds_.trusted.begin(), grounds_.trusted.end());
  grounds.unchecked = grounds_.unchecked;
  grounds.refusals = grounds_.refusals;
}

}  // namespace heapsum::check
