// SPDX-License-Identifier: Apache-2.0
#include "aliases/workspace.hpp"

namespace heapsum::solver::aliases {

void Workspace::undo(const Checkpoint& to) {
  for (; narrow_.size() > to.narrow; narrow_.pop_back())
    *narrow_.back().first = narrow_.back().second;
  for (; wide_.size() > to.wide; wide_.pop_back()) *wide_.back().first = wide_.back().second;
  for (; sets_.size() > to.sets; sets_.pop_back())
    *sets_.back().first = std::move(sets_.back().second);
  is_trailed_ = to.was_trailed;
}

const Workspace::Bases& Workspace::collect_bases(WriteId w) {
  if (bases_.size() < w) bases_.resize(w);
  WriteId known = w;
  for (; known != kAtEntry && !has_bases(known); known = view.before(known))
    missing_.push_back(known);
  Bases all = known != kAtEntry ? bases_[known - 1] : Bases{};
  for (; !missing_.empty(); missing_.pop_back(), ++work) {
    const WriteId next = missing_.back();
    if (const TermId base = view.base_of(next); base != kNullTerm) {
      const MarkSet own = MarkSet::only(view.marks[base]);
      all.repeats += all.marks.includes(own) ? 1U : 0U;
      all.marks = all.marks.with(own);
    }
    all.serial = view.of_write[next - 1].serial;
    bases_[next - 1] = all;
  }
  return bases_[w - 1];
}

}  // namespace heapsum::solver::aliases
