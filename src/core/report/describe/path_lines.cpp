// SPDX-License-Identifier: Apache-2.0
#include "describe/path_lines.hpp"

namespace heapsum::report {

void PathLines::go_back_for(const SimplePath& path) {
  path.list_lines(lines_);
  std::size_t kept = 0;
  while (kept < steps_.size() && kept < lines_.size() && !steps_[kept].depends_on_end &&
         steps_[kept].line == lines_[kept] && path.is_kept(lines_[kept]))
    ++kept;
  steps_.resize(kept);
  const Step last = steps_.empty() ? Step{.words = start_} : steps_.back();
  words_.journal.undo_to(last.words);
  conditions_.truncate(last.conditions);
  writes_.resize(last.writes);
}

void PathLines::add_rest(SimplePath& path, Naming& naming) {
  for (const SimplePath::Line& line : std::span(lines_).subspan(steps_.size())) {
    const Journal::Mark before = words_.journal.mark();
    const std::size_t looks = naming.looks_at_end();
    path.set_horizon(line.events);
    semantics::AccessPathPtr place;
    bool is_shown = false;
    if (line.kind == SimplePath::Line::Kind::test) {
      is_shown = conditions_.add(naming, path.test(line));
    } else {
      const semantics::deferred::Assignment write = path.write(line);
      place = write.place;
      if (auto worded = naming.assignment(line.index, place, write.value)) {
        writes_.push_back(*std::move(worded));
        is_shown = true;
      }
    }
    naming.word_meanings();
    // A line that is left out needs no definitions.
    if (!is_shown) words_.journal.undo_to(before);
    steps_.push_back({line, naming.looks_at_end() != looks, std::move(place), words_.journal.mark(),
                      conditions_.size(), writes_.size()});
  }
  path.set_horizon(SIZE_MAX);
}

std::vector<PathLog::Overwritten> PathLines::overwritten(SimplePath& path, Naming& naming) {
  std::vector<PathLog::Overwritten> all;
  const std::vector<SimplePath::Overwritten> hidden = path.overwritten();
  if (hidden.empty()) return all;
  const std::size_t definitions = naming.definitions().size();
  const Journal::Mark before = words_.journal.mark();
  for (const auto& [line, by] : hidden) {
    const semantics::deferred::Assignment write = path.write(line);
    auto sides = naming.sides_of(write.place, write.value);
    const bool is_plain = naming.definitions().size() == definitions;
    words_.journal.undo_to(before);
    if (sides && is_plain && naming.writes_up_to(by) > naming.writes_up_to(by - 1))
      all.push_back({naming.writes_up_to(line.index), naming.writes_up_to(by), *std::move(sides)});
  }
  return all;
}

}  // namespace heapsum::report
