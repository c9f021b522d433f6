// SPDX-License-Identifier: Apache-2.0
#include "collection.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::scan {

using report::Defect;
using report::Label;

namespace {

const report::Cause::Frame* own_frame(const Defect& d) {
  const auto at = std::ranges::find_if(d.cause->stack, &report::Cause::Frame::is_users);
  return at == d.cause->stack.end() ? nullptr : &*at;
}

/// javac numbers lambdas and anonymous classes, so an unrelated edit renames them.
std::string without_numbers(std::string_view name) {
  std::string all;
  for (const char c : name)
    if (c < '0' || c > '9' || !all.ends_with('$')) all += c;
  return all;
}

}  // namespace

Collection::Collection(const programs::Project& project)
    : project_(project),
      labeller_(
          project.class_path(),
          [&project](const std::string& name) -> std::string {
            return std::filesystem::path(project.root()) / project.source_of(name);
          },
          project.wanted().encoding) {}

std::optional<Location> Collection::place(Defect& defect) const {
  const report::Cause::Frame* frame = defect.cause ? own_frame(defect) : nullptr;
  if (frame == nullptr) return {};
  labeller_.label(defect);
  // A handler that throws again is not where the failure is.
  if (frame->line != defect.where.line && !defect.cause->thrown.ends_with("AssertionError"))
    defect.where = {frame->line, 0, {}, {}};
  defect.where.file = project_.source_of(frame->owner);
  return Location(defect.where.file, defect.where.line, title(defect), defect.where.text);
}

bool Collection::has_bug(const Location& at) const {
  const auto found = findings_.find(at);
  return found != findings_.end() && found->second.defect.label == Label::bug;
}

std::optional<Location> Collection::suspect(Defect defect) const {
  auto at = place(defect);
  if (!at || defect.label != Label::unreached_state || labeller_.is_suppressed(*defect.cause))
    return {};
  return at;
}

std::set<Location> Collection::bugs() const {
  std::set<Location> all;
  for (const auto& [at, one] : findings_)
    if (one.defect.label == Label::bug) all.insert(at);
  return all;
}

const Defect* Collection::add(Defect defect, const programs::Entry& entry, Input input) {
  const auto at = place(defect);
  if (!at) return nullptr;
  if (input == Input::built) {
    if (defect.label == Label::unreached_state) defect.label = Label::bug;
    // The input of a driver means nothing to people.
    defect.call = fmt::format("{}", fmt::join(defect.scenario.statements, " "));
    defect.input.reset();
    defect.heap = {};
    defect.condition.clear();
    defect.made_by.clear();
  }
  defect.entry = entry.shown();
  if (labeller_.is_suppressed(*defect.cause)) {
    if (defect.label == Label::bug) suppressed_.insert(*at);
    return nullptr;
  }
  const auto old = findings_.find(*at);
  if (old != findings_.end() && old->second.defect.label <= defect.label) return nullptr;
  const std::string method = entry.method.substr(0, entry.method.find('('));
  report::ScanFinding finding{std::move(defect), entry.owner, method.substr(method.rfind('.') + 1)};
  return &findings_.insert_or_assign(*at, std::move(finding)).first->second.defect;
}

void Collection::add_unconfirmed(Defect defect) {
  if (const auto at = defect.cause ? place(defect) : std::nullopt) unconfirmed_.insert(*at);
}

/// It has neither lines nor the entry, which depends on the order of the search.
std::string Collection::subject_of(const Defect& d) const {
  const report::Cause::Frame& frame = *own_frame(d);
  const classfile::Method* m = labeller_.method_of(frame);
  return fmt::format("{}|{}|{}|{}{}|{}", word(*d.label), title(d), without_numbers(frame.owner),
                     m ? without_numbers(m->name) : "", m ? m->descriptor : "", d.where.text);
}

void Collection::move_into(report::ScanFindings& found, const std::set<std::string>& baseline) && {
  const auto without_bug = [&](const std::set<Location>& all) {
    return static_cast<std::size_t>(
        std::ranges::count_if(all, [&](const Location& at) { return !has_bug(at); }));
  };
  found.suppressed = without_bug(suppressed_);
  found.unconfirmed = without_bug(unconfirmed_);
  std::map<std::string, int> seen;
  for (auto& [at, one] : findings_) {
    const std::string subject = subject_of(one.defect);
    one.defect.fingerprint = report::hash_of(fmt::format("{}|{}", subject, seen[subject]++));
    one.is_known = baseline.contains(one.defect.fingerprint);
    found.findings.push_back(std::move(one));
  }
}

}  // namespace heapsum::scan
