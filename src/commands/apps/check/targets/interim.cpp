// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "../java/origins.hpp"
#include "../java/reached.hpp"
#include "../made.hpp"

#include <heapsum/verdict/findings.hpp>

namespace heapsum::check {

namespace {

auto likeness_of(const report::Defect& d) {
  return std::tuple(d.where.file, title(d), d.where.stable_text());
}

auto position_of(const report::Defect& d) { return std::pair(d.where.line, d.where.column); }

}  // namespace

void Interim::add(std::size_t at, const programs::Target& target,
                  const std::vector<report::Defect>& confirmed) {
  if (!settings_.on_interim) return;
  const std::lock_guard lock(mutex_);
  report::CheckFindings found;
  for (const report::Defect& d : confirmed)
    if (seen_
            .emplace(at, likeness_of(d), position_of(d),
                     d.cause && !d.cause->null_arguments.empty())
            .second)
      found.defects.push_back(d);
  if (found.defects.empty()) return;
  const programs::Project* project = list_.is_project() ? list_.project.get() : nullptr;
  programs::Targets outline{
      .file = list_.file,
      .java = project != nullptr ? project->subject(list_.methods[at].owner) : list_.java};
  outline.methods.push_back({.program = {}, .origin = target.origin, .encoding = target.encoding});
  if (outline.java) label_all(outline, project, found);
  for (report::Defect& d : found.defects) {
    if (settings_.scans != nullptr) label_reached(*settings_.scans, d);
    if (project != nullptr) relocate(*project, target, d);
  }
  pass_on(std::move(found.defects), outline);
}

void Interim::add_reached(std::size_t at, std::vector<report::Defect> bugs) {
  if (!settings_.on_interim || bugs.empty()) return;
  const std::lock_guard lock(mutex_);
  for (report::Defect& d : bugs) {
    if (d.where.text.empty()) d.where.text = "this line";
    d.entry = list_.methods[at].shown();
    if (list_.is_project())
      d.where.file = list_.project->source_of(verdict::failing_class(*d.cause));
  }
  pass_on(std::move(bugs), {.file = list_.file, .java = list_.java});
}

void Interim::pass_on(std::vector<report::Defect> labelled, const programs::Targets& outline) {
  std::set<Likeness> changed;
  for (report::Defect& d : labelled) {
    const auto [known, is_new] = defects_[likeness_of(d)].try_emplace(position_of(d), d);
    if (!is_new && (d.label != report::Label::bug || known->second.label == d.label)) continue;
    changed.insert(likeness_of(d));
    known->second = std::move(d);
  }
  if (changed.empty()) return;
  report::CheckFindings found;
  for (const Likeness& likeness : changed)
    for (const auto& [position, d] : defects_[likeness]) found.defects.push_back(d);
  std::vector<report::Defect*> alike;
  alike.reserve(found.defects.size());
  for (report::Defect& d : found.defects) alike.push_back(&d);
  mark_excused(settings_, alike);
  found.sources =
      list_.is_project() ? source_files(*list_.project, found) : source_files(outline, found);
  settings_.on_interim(found);
}

}  // namespace heapsum::check
