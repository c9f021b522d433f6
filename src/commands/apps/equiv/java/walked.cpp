// SPDX-License-Identifier: Apache-2.0
#include "walked.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/callers/structures.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/projects/selection.hpp>

#include "distances.hpp"
#include "states/careful.hpp"

namespace heapsum::equiv {
namespace {

using Aim = jvm::WalkWish::Aim;

constexpr task::Work kLeastOfWalks = 10'000, kWorkOfConfirming = 30'000;

std::string obstacle_text(const jvm::FailedRun& run, const std::string& of_class) {
  const auto is_own = [](const auto& frame) { return !classfile::is_of_the_runtime(frame.owner); };
  auto at = std::ranges::find(run.stack, "<clinit>", &jvm::FailedRun::Frame::method);
  if (at == run.stack.end()) at = std::ranges::find_if(run.stack, is_own);
  std::string where = "a call";
  if (at != run.stack.end()) {
    const std::string of = classfile::java_name(at->owner);
    where = fmt::format("{}, at line {},",
                        at->method == "<clinit>" ? "the initializer of " + of
                        : at->method == "<init>" ? "a constructor of " + of
                                                 : of + "." + at->method,
                        at->line);
  }
  return fmt::format(
      "The random walks of {} did not reach the edit, because {} throws {}{}. If the code needs a "
      "resource or a library, add it with --class-path.",
      classfile::java_name(of_class), where, run.exception,
      run.message.empty() ? "" : ": " + run.message);
}

/// A public nested class with an edit gets walks of its own, before those that may return its objects.
std::vector<std::string> classes_to_walk(const WalkedVersions& both, const std::string& top_level) {
  callers::Api& api = both.before.api;
  std::vector<std::string> all;
  for (const classfile::ClassFile* c : api.nest(top_level)) {
    const std::string name(c->name);
    const auto is_static = [&](const classfile::InnerClass& nested) {
      return nested.inner == name && nested.flags.is_static();
    };
    if (std::ranges::any_of(c->inner_classes, is_static) && callers::is_public(*c) &&
        distance_of_class(both.versions.distances, name) == 0 &&
        !callers::nodes_of(api, top_level).contains(name) &&
        std::ranges::count(calls::walked_classes(api, name), name) > 0)
      all.push_back(name);
  }
  std::ranges::move(calls::walked_classes(api, top_level), std::back_inserter(all));
  return all;
}

class WalkedComparison {
 public:
  WalkedComparison(const WalkedVersions& both, const cage::Patience& patience)
      : both_(both), patience_(patience) {
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (const auto& m = subjects_[n].method; m && subjects_[n].role != Subject::Role::lemma)
        by_name_[calls::goal_of({m->owner, m->name + m->descriptor})] = n;
  }

  task::Work walk(const std::string& of_class, task::Work most, std::uint32_t turn) {
    jvm::WalkWish wish = aimed_walks(both_.versions, both_.settings, api_, of_class);
    wish.work = most;
    wish.turn = turn;
    for (const auto& [name, n] : by_name_) wish.names.insert(name);
    wish.strings = both_.hints.strings;
    wish.numbers = both_.hints.numbers;
    wish.restrictions = both_.restrictions;
    for (; wish.work > 0 && settled_.size() < by_name_.size() && !patience_.is_expired();
         wish.aim = Aim::as_before) {
      const jvm::Fuzzed found = both_.before.pool.walk(wish, patience_);
      wish.work -= std::min(wish.work, found.work + kWorkOfConfirming * found.walks.size());
      for (const jvm::Walk& one : found.walks) examine(one, of_class);
      note_reach(found, of_class);
      if (!found.is_built && found.end == jvm::Fuzzed::End::done) note_unbuilt(of_class);
      const bool is_cut =
          found.end == jvm::Fuzzed::End::done || found.end == jvm::Fuzzed::End::late;
      if (found.is_saturated || !is_cut || settled_.size() == by_name_.size())
        both_.reach.unfinished.erase(of_class);
      if (found.walks.empty() || found.end != jvm::Fuzzed::End::done) break;
    }
    return most - wish.work;
  }

 private:
  void note_reach(const jvm::Fuzzed& found, const std::string& of_class) const {
    EditReach& reach = both_.reach;
    for (const jvm::TestRun& run : found.tests)
      reach.taken.insert(run.goals.begin(), run.goals.end());
    if ((!found.is_called || !found.is_built) && !found.failures.empty() && reach.obstacle.empty())
      reach.obstacle = obstacle_text(found.failures[0], of_class);
    reach.has_run_edit |= found.is_called && (found.is_built || found.failures.empty());
  }

  void note_unbuilt(const std::string& of_class) const {
    for (const auto& [name, n] : by_name_) {
      const classfile::MemberName& m = subjects_[n].method.value();
      const auto place = api_.hierarchy().method(m.owner, m.name, m.descriptor);
      if (m.owner == of_class && place && !place->method->flags.is_static()) both_.on_unbuilt(n);
    }
  }

  /// A method whose own code was edited is likelier than one that only calls an edit.
  [[nodiscard]] std::vector<std::size_t> suspects_of(const jvm::Walk& walk) const {
    std::vector<std::size_t> all;
    for (const std::string& name : walk.names)
      if (by_name_.contains(name)) all.push_back(by_name_.at(name));
    std::ranges::stable_partition(
        all, [&](std::size_t n) { return subjects_[n].role == Subject::Role::edited; });
    return all;
  }

  void examine(const jvm::Walk& walk, const std::string& of_class) {
    std::vector<std::size_t> suspects = suspects_of(walk);
    if (suspects.empty() || settled_.contains(suspects[0])) return;
    calls::Sequence sequence = calls::sequence_of(walk);
    sequence.entry.owner = of_class;
    if (!counts_as_built({sequence, sequence.calls}, both_.versions, both_.settings, api_)) return;
    auto shown = confirmed_walk(sequence, both_.before, both_.after, patience_);
    if (!shown) return;
    shown->is_own = suspects.size() == 1;
    shown->other_suspects.assign(suspects.begin() + 1, suspects.end());
    if (!shown->difference.is_likely_fix) settled_.insert(suspects[0]);
    both_.on_difference(suspects[0], *std::move(shown));
  }

  const WalkedVersions& both_;
  const std::vector<Subject>& subjects_ = both_.versions.subjects;
  callers::Api& api_ = both_.before.api;
  const cage::Patience& patience_;
  std::map<std::string, std::size_t> by_name_{};
  std::set<std::size_t> settled_{};
};

}  // namespace

jvm::WalkWish aimed_walks(const Versions& versions, const Settings& settings, callers::Api& api,
                          const std::string& of_class) {
  jvm::WalkWish wish = calls::walks_of(
      api, of_class, settings.needs_calls ? Aim::other_results : Aim::differences, 0);
  wish.other_class_path = versions.java_after.value().class_path;
  wish.has_null = !settings.needs_calls && !settings.has_built_inputs;
  wish.distances = distances_of_members(versions.distances, wish.members, api);
  for (const auto& [method, distance] : versions.distances)
    if (distance == 0) wish.watched.insert(method.owner);
  if (!settings.has_built_inputs) return wish;
  programs::Wanted wanted{};
  java_options(wanted).exclude = settings.excluded;
  const programs::Selection selection(wanted);
  calls::make_careful(wish, api, std::bind_front(&programs::Selection::excludes, &selection));
  return wish;
}

std::optional<ShownByCalls> confirmed_walk(const calls::Sequence& walk, VersionPool& before,
                                           VersionPool& after, const cage::Patience& patience) {
  const auto was = before.pool.varied_run(walk, patience);
  const auto now = was ? after.pool.varied_run(walk, patience) : std::nullopt;
  const auto difference = now ? last_difference(walk, *was, *now) : std::nullopt;
  if (!difference) return {};
  ShownByCalls shown{.difference = *difference, .of = walk.entry.owner};
  // The test of a call without an end would hang.
  if (difference->before.outcome != kDoesNotEnd && difference->after.outcome != kDoesNotEnd)
    shown.test = {shown.of, calls::asserting(walk, *was, before.api, calls::Thrown::is_expected)};
  return shown;
}

void walk_both(const WalkedVersions& both, const std::vector<std::string>& classes, WalkTurn turn,
               const cage::Patience& patience) {
  std::set<std::string>& unfinished = both.reach.unfinished;
  std::vector<std::string> walked;
  for (const std::string& top_level : classes)
    for (const std::string& name : classes_to_walk(both, top_level))
      if (std::ranges::count(walked, name) == 0 &&
          (turn.number == 0 || unfinished.contains(name)) &&
          (!both.versions.built || both.versions.built->has(name)))
        walked.push_back(name);
  WalkedComparison comparison(both, patience);
  unfinished = {walked.begin(), walked.end()};
  task::Work left = turn.work;
  for (std::size_t n = 0; n < walked.size() && left >= kLeastOfWalks && !patience.is_expired();
       ++n) {
    both.before.pool.turn_to(walked[n]);
    left -= comparison.walk(
        walked[n], std::max(kLeastOfWalks, left / std::min<std::size_t>(walked.size() - n, n + 2)),
        turn.number);
  }
}

}  // namespace heapsum::equiv
