// SPDX-License-Identifier: Apache-2.0
#include "walked.hpp"

#include <algorithm>

#include <heapsum/calls/walks.hpp>

#include "states/careful.hpp"

namespace heapsum::equiv {
namespace {

using Aim = jvm::WalkWish::Aim;

constexpr task::Work kLeastOfWalks = 10'000, kWorkOfConfirming = 30'000;

class WalkedComparison {
 public:
  WalkedComparison(const WalkedVersions& both, const cage::Patience& patience)
      : both_(both), patience_(patience) {
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (const auto& m = subjects_[n].method; m && subjects_[n].role != Subject::Role::lemma)
        by_name_[calls::goal_of({m->owner, m->name + m->descriptor})] = n;
  }

  task::Work walk(const std::string& of_class, task::Work most) {
    const bool counts_only_bugs = both_.settings.needs_calls;
    jvm::WalkWish wish = calls::walks_of(
        both_.api, of_class, counts_only_bugs ? Aim::other_results : Aim::differences, most);
    for (const auto& [name, n] : by_name_) wish.names.insert(name);
    wish.other_class_path = both_.versions.java_after->class_path;
    wish.has_null = !counts_only_bugs && !both_.settings.has_built_inputs;
    wish.strings = both_.hints.strings;
    wish.numbers = both_.hints.numbers;
    wish.restrictions = both_.restrictions;
    if (both_.settings.has_built_inputs)
      wish.iterators =
          callers::iterator_table(both_.api, wish.members, callers::Iteration::careful);
    for (; wish.work > 0 && settled_.size() < by_name_.size() && !patience_.is_expired();
         wish.aim = Aim::as_before) {
      const jvm::Fuzzed found = both_.before.walk(wish, patience_);
      wish.work -= std::min(wish.work, found.work + kWorkOfConfirming * found.walks.size());
      for (const jvm::Walk& one : found.walks) examine(one, of_class);
      if (!found.is_built && found.end == jvm::Fuzzed::End::done) note_unbuilt(of_class);
      if (found.walks.empty() || found.end != jvm::Fuzzed::End::done) break;
    }
    return most - wish.work;
  }

 private:
  void note_unbuilt(const std::string& of_class) const {
    for (const auto& [name, n] : by_name_) {
      const classfile::MemberName& m = subjects_[n].method.value();
      const auto place = both_.api.hierarchy().method(m.owner, m.name, m.descriptor);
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
    if (!counts_as_built({sequence, sequence.calls}, both_.versions, both_.settings, both_.api))
      return;
    const auto was = both_.before.varied_run(sequence, patience_);
    const auto now = was ? both_.after.varied_run(sequence, patience_) : std::nullopt;
    const auto difference = now ? last_difference(sequence, *was, *now) : std::nullopt;
    if (!difference) return;
    ShownByCalls shown{*difference};
    // The test of a call without an end would hang.
    if (difference->before.outcome != kDoesNotEnd && difference->after.outcome != kDoesNotEnd)
      shown.test = {of_class,
                    calls::asserting(sequence, *was, both_.api, calls::Thrown::is_expected)};
    shown.of = of_class;
    shown.is_own = suspects.size() == 1;
    shown.other_suspects.assign(suspects.begin() + 1, suspects.end());
    if (!difference->is_likely_fix) settled_.insert(suspects[0]);
    both_.on_difference(suspects[0], std::move(shown));
  }

  const WalkedVersions& both_;
  const std::vector<Subject>& subjects_ = both_.versions.subjects;
  const cage::Patience& patience_;
  std::map<std::string, std::size_t> by_name_{};
  std::set<std::size_t> settled_{};
};

}  // namespace

void walk_both(const WalkedVersions& both, const std::vector<std::string>& classes, task::Work most,
               const cage::Patience& patience) {
  std::vector<std::string> walked;
  for (const std::string& top_level : classes)
    for (const std::string& name : calls::walked_classes(both.api, top_level))
      if (std::ranges::count(walked, name) == 0 &&
          (!both.versions.built || both.versions.built->has(name)))
        walked.push_back(name);
  WalkedComparison comparison(both, patience);
  task::Work left = most;
  for (std::size_t n = 0; n < walked.size() && left >= kLeastOfWalks && !patience.is_expired();
       ++n) {
    both.before.turn_to(walked[n]);
    left -= comparison.walk(
        walked[n], std::max(kLeastOfWalks, left / std::min<std::size_t>(walked.size() - n, n + 2)));
  }
}

}  // namespace heapsum::equiv
