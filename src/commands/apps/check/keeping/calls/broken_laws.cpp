// SPDX-License-Identifier: Apache-2.0
#include "broken_laws.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include <heapsum/projects/selection.hpp>

namespace heapsum::check {

namespace {

void add_defect_of_law(const WrongResult& found, report::Defect d, verdict::Table& to) {
  d.entry = to.row().entry;
  d.kept.is_law_by_name = !found.is_of_interface;
  d.label_reason = found.is_of_interface
                       ? "the class has an interface of java.util, which says what its methods mean"
                       : "the meanings are guessed from the names of the methods";
  to.add(verdict::Confirmed{std::move(d), verdict::Confirmed::By::calls});
}

report::ContentsClaim broken_claim(const WrongResult& found) {
  std::string sentence = found.defect.values.at(0);
  if (found.suspects.size() > 1 && !found.suspects[1].method.empty()) {
    const std::string& other = found.suspects[1].method;
    sentence += fmt::format("; or else the fault is in {}", other.substr(0, other.find('(')));
  }
  return {.kind = report::ContentsClaim::Kind::broken,
          .meaning = found.suspects.at(0).meaning,
          .sentence = std::move(sentence),
          .is_of_interface = found.is_of_interface};
}

}  // namespace

void BrokenLaws::add(const std::vector<WrongResult>& found,
                     std::span<CheckedMethod> checked) const {
  std::set<std::string> shown;
  for (const WrongResult& one : found)
    if (!shown.contains(one.owner) && add(one, checked)) shown.insert(one.owner);
}

/// Only the likeliest suspect is marked as broken, so a method has the same claim alone and with its class.
bool BrokenLaws::add(const WrongResult& found, std::span<CheckedMethod> checked) const {
  for (const WrongResult::Suspect& suspect : found.suspects) {
    const std::size_t cut = suspect.method.find('(');
    if (cut == std::string::npos) continue;
    const callers::Call call{found.owner, suspect.method.substr(0, cut),
                             suspect.method.substr(cut)};
    const std::optional<std::size_t> at = culprits_.index_of(call);
    if (!at || !checked[*at].table.search()) continue;
    const classfile::MethodPlace place =
        api_.hierarchy().method(call.owner, call.name, call.descriptor).value();
    report::Defect d = found.defect;
    d.where.file = place.owner->file->source_file.value_or("");
    if (place.method->code) d.where.line = place.method->code->line_of(0).value_or(0);
    add_defect_of_law(found, std::move(d), checked[*at].table);
    if (&suspect == found.suspects.data()) checked[*at].table.add(broken_claim(found));
    return true;
  }
  const std::optional<std::size_t> at = method_for_class(found);
  if (at) add_defect_of_law(found, found.defect, checked[*at].table);
  return at.has_value();
}

/// A method of the JDK has no row, and may be wrong by any method that it calls. So the first row stands for the class, unless the
/// user has chosen methods or excluded a suspect.
std::optional<std::size_t> BrokenLaws::method_for_class(const WrongResult& found) const {
  const programs::Wanted& wanted = project_.wanted();
  const programs::Selection selection(wanted);
  const auto is_left_out = [&](const WrongResult::Suspect& one) {
    return !one.method.empty() && !selection.has(found.owner, one.method);
  };
  const auto first = std::ranges::find(entries_, found.owner, &programs::Entry::owner);
  if (!wanted.entry.empty() || !selection.has(found.owner, "") ||
      std::ranges::any_of(found.suspects, is_left_out) || first == entries_.end())
    return {};
  return static_cast<std::size_t>(first - entries_.begin());
}

}  // namespace heapsum::check
