// SPDX-License-Identifier: Apache-2.0
#include "escape.hpp"

#include <algorithm>

namespace heapsum::assumptions {

Escape::Escape(OwnCode& code, const Budget& budget)
    : code_(code),
      all_(code, budget),
      runs_later_(code.methods().size()),
      may_be_input_(size()),
      is_compared_(size()),
      is_touched_(size()) {
  for (SiteId id = 0; id < size(); ++id) is_own_.push_back(all_.is_own(site(id)));
  std::vector<const OwnMethod*> roots;
  for (const OwnMethod& m : code.methods())
    if (m.is_root) roots.push_back(&m);
  for (const OwnLambda& lambda : code.lambdas())
    for (const SiteId id : sites(all_.escaped))
      if (site(id).at == lambda.at)
        std::ranges::copy(code.callees(*lambda.target, lambda.call).own, std::back_inserter(roots));
  for (const OwnMethod* m : code.reached_from(roots)) runs_later_[m->id] = true;

  for (const Constraints::Write& write : all_.writes) {
    if (budget.is_expired()) return;
    for (const SiteId id : sites(write.base))
      is_touched_[id] = is_touched_[id] || write.field == nullptr;
    if (!write.is_fresh) mark_written(write.base, write.field, initialiser_of(*write.at.in));
  }
  mark_written(all_.escaped, nullptr, nullptr);
  find_inputs();
  for (const Constraints::Comparison& comparison : all_.comparisons) {
    if (budget.is_expired()) return;
    compare(comparison, comparison.left, comparison.right);
    compare(comparison, comparison.right, comparison.left);
    equates_inputs_ |= comparison.is_by_equals && all_.graph.has(comparison.left, kOutside) &&
                       all_.graph.has(comparison.right, kOutside);
  }
}

bool Escape::may_separate_equal_inputs(const At& at) const {
  return equates_inputs_ &&
         std::ranges::any_of(all_.comparisons, [&](const Constraints::Comparison& c) {
           return c.at == at && all_.graph.has(c.left, kOutside) &&
                  all_.graph.has(c.right, kOutside);
         });
}

const Klass* Escape::initialiser_of(const OwnMethod& m) const {
  return !runs_later_[m.id] && m.initialisers.size() == 1 ? m.initialisers[0] : nullptr;
}

/// `by` is null for code that may run at any time.
void Escape::mark_written(Node node, const classfile::Field* field, const Klass* by) {
  std::vector<bool>& is_marked = marked_.try_emplace({field, by}, size()).first->second;
  for (const SiteId id : sites(node)) {
    if (is_marked[id] || site(id).is_frozen || site(id).length == 0) continue;
    is_marked[id] = true;
    writers_[{id, field}].insert(by);
    if (site(id).kind == Site::Kind::view) mark_written(site(id).source, field, by);
  }
}

bool Escape::is_changed(SiteId id, const classfile::Field* field, const Klass* initialised) const {
  const auto at = writers_.find({id, field});
  return at != writers_.end() && at->second != std::set{initialised};
}

bool Escape::is_only_lent(SiteId id) const {
  if (!all_.graph.has(all_.lent, id) || is_returned(id) || is_visible(id)) return false;
  return std::ranges::none_of(all_.writes, [&](const Constraints::Write& write) {
    return !write.is_fresh && initialiser_of(*write.at.in) == nullptr &&
           all_.graph.has(write.base, id) &&
           (!is_call(write.at.op()) || is_known_writer(write.at.called()));
  });
}

bool Escape::is_untouched(SiteId id) const {
  return !is_touched_[id] && !all_.graph.has(all_.fresh, id) && !is_visible(id) &&
         !writers_.contains({id, nullptr});
}

void Escape::find_inputs() {
  const auto mark = [&](const Sites& all) {
    for (const SiteId id : all) may_be_input_[id] = true;
  };
  mark(sites(all_.escaped));
  mark(sites(all_.visible));

  for (const Klass* k : code_.classes())
    for (const classfile::Field& f : k->file->fields)
      if (f.type.is_reference() &&
          (!f.flags.is_static() || std::ranges::any_of(code_.stores(&f), [&](const At& at) {
            return initialiser_of(*at.in) != k;
          })))
        mark(held_by(&f));
  // So are the contents of such objects, and of those that an input replaces because they change.
  std::vector<bool> is_opened(size());
  for (bool is_growing = true; std::exchange(is_growing, false);)
    for (SiteId id = 0; id < size(); ++id) {
      const auto writers = writers_.find({id, nullptr});
      if (is_opened[id] ||
          !(may_be_input_[id] || (writers != writers_.end() && writers->second.contains(nullptr))))
        continue;
      is_opened[id] = is_growing = true;
      mark(sites(site(id).contents));
    }
}

bool Escape::may_be_shared_function(SiteId id) const {
  const Site& s = site(id);
  if (s.kind == Site::Kind::lambda) return s.at.operands().empty();
  return s.kind == Site::Kind::library &&
         (s.type == "java/util/Comparator" || s.type.starts_with("java/util/function/"));
}

void Escape::compare(const Constraints::Comparison& comparison, Node one, Node other) {
  if (!runs_later_[comparison.at.in->id]) return;
  const bool meets_input =
      std::ranges::any_of(sites(other), [&](SiteId id) { return may_be_input(id); });
  const auto may_meet_itself = [&](SiteId id) {
    if (!may_be_shared_function(id) || !all_.graph.admits(other, id)) return false;
    return site(id).kind == Site::Kind::library || all_.graph.has(other, id) ||
           (meets_input && may_be_input(id));
  };
  if (std::ranges::any_of(sites(one), may_meet_itself))
    comparing_functions_.insert(comparison.is_by_equals ? nullptr : comparison.at.in);
  if (!meets_input) return;
  for (const SiteId id : sites(one)) {
    if (id == kOutside || !all_.graph.admits(other, id)) continue;
    (comparison.is_by_equals ? by_library_ : compared_at_[{comparison.at.in, comparison.at.index}])
        .insert(id);
    if (is_compared_[id]) continue;
    const Site& s = site(id);
    const bool is_array = s.type.starts_with('[');
    const auto equals = is_own(id)
                            ? code_.hierarchy().method(s.type, "equals", "(Ljava/lang/Object;)Z")
                            : std::nullopt;
    const bool is_by_identity =
        is_array || s.type == kObject || (equals && equals->owner->name == kObject);
    is_compared_[id] = !comparison.is_by_equals ||
                       (is_by_identity && (is_array || s.kind == Site::Kind::allocated));
  }
}

std::set<SiteId> Escape::compared_at(const At& at) const {
  const auto found = compared_at_.find({at.in, at.index});
  return found == compared_at_.end() ? std::set<SiteId>() : found->second;
}

std::set<SiteId> Escape::with_contents(const Sites& objects) const {
  const Sites all =
      all_.graph.with_contents(objects, [&](SiteId id) { return id != kOutside && !is_own(id); });
  return {all.begin(), all.end()};
}

std::optional<std::set<std::string>> Escape::classes_of(const Sites& sites) const {
  std::set<std::string> all;
  std::set<SiteId> seen;
  for (Sites waiting = sites; !waiting.empty();) {
    const Site& s = site(waiting.back());
    const bool is_new = seen.insert(waiting.back()).second;
    waiting.pop_back();
    if (s.kind == Site::Kind::allocated)
      all.insert(s.type);
    else if (s.kind != Site::Kind::copy)
      return {};
    else if (is_new)
      std::ranges::copy(this->sites(s.source), std::back_inserter(waiting));
  }
  return all;
}

}  // namespace heapsum::assumptions
