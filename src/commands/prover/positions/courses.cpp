// SPDX-License-Identifier: Apache-2.0
#include "courses.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::prover {

namespace {

Course along(Positions& p, const Walk& walk, Term first) {
  Terms& t = p.t;
  if (first == walk.root.term || first == walk.next(walk.root.term)) {
    const Term start = t.number(first == walk.root.term ? 0 : 1);
    return {[&t, &walk, start](Term steps) { return walk.at(t.sum(start, steps)); },
            {walk.length},
            t.minus(walk.length, start)};
  }
  const Term start = walk.position_of(first);
  return {[&t, &walk, first, start](Term steps) {
            return t.choice(t.equal(steps, kZero), first, walk.at(t.sum(start, steps)));
          },
          {walk.length, walk.at(start)},
          t.minus(walk.length, start)};
}

// PROVE prove/runs                                           ours
//   from   a walk of the input, and a heap in which w links are written
//   to     a course of at most w + 1 runs: a new node, or the walk's nodes up to the next written link
//   also   a run goes against the walk if the link is another one, or if a loop has written them all
class Runs {
 public:
  Runs(Positions& p, const Walk& walk, Wide direction)
      : p_(p), walk_(walk), direction_(direction) {}

  Course course(const Logs& heap, const Link& link, Value first) && {
    const Heap::Changes written = p_.m.heap.changes(link.column, {}, heap);
    const auto next = [&](Term node) {
      return link.getter ? link.getter(node)
                         : p_.m.heap.read(heap, {link.column, {node, first.kinds}}).term;
    };
    for (const Cell& cell : written.cells) {
      const Term node = p_.named(cell.object.term), position = walk_.position_of(node);
      if (walk_.has(node) == kFalse) continue;
      const Term is_cut = t_.no(t_.equal(next(node), walk_.at(moved(position, t_.number(1)))));
      cuts_.push_back(
          p_.named(t_.choice(t_.both(walk_.has(node), is_cut), position, t_.number(-1))));
    }
    // Against a ring, one more run passes the root.
    const std::size_t most =
        std::min(written.most_on_path, written.cells.size()) + (direction_ < 0 ? 2 : 1);
    Term node = p_.named(first.term), offset = kZero;
    while (runs_.size() < most) {
      const Run run = runs_.emplace_back(run_from(node, offset));
      const Term last = p_.named(t_.choice(walk_.has(node), walk_.at(run.last), node));
      node = p_.named(t_.choice(t_.equal(node, kZero), kZero, next(last)));
      offset = run.end;
    }
    const auto defined = p_.defined(
        [self = std::move(*this), node](Term steps) { return self.node_after(steps, node); });
    return {[defined, first](Term steps) { return steps == kZero ? first.term : defined(steps); },
            {walk_.length},
            offset};
  }

 private:
  struct Run {
    Term head, first, last;  // a node, and two positions of the walk
    Term begin, end;         // in steps of the course
  };

  [[nodiscard]] Term moved(Term position, Term steps) const {
    return t_.sum(position, t_.times(steps, direction_));
  }

  Run run_from(Term node, Term offset) {
    const Term first = walk_.position_of(node);
    Term last = direction_ < 0 ? kZero : t_.sum(walk_.length, t_.number(-1));
    for (const Term cut : cuts_)
      last = t_.choice(direction_ < 0 ? t_.between(last, cut, first) : t_.between(first, cut, last),
                       cut, last);
    last = p_.named(last);
    const Term old = t_.sum(t_.times(t_.minus(last, first), direction_), t_.number(1));
    const Term count =
        t_.choice(t_.equal(node, kZero), kZero, t_.choice(walk_.has(node), old, t_.number(1)));
    return {node, first, last, offset,
            p_.named(t_.choice(t_.equal(node, kZero), offset, t_.sum(offset, count)))};
  }

  [[nodiscard]] Term node_after(Term steps, Term beyond) const {
    Term position = kNoTerm;
    for (const Run& run : runs_ | std::views::reverse) {
      const Term inside = moved(run.first, t_.minus(steps, run.begin));
      position =
          position == kNoTerm ? inside : t_.choice(t_.less(steps, run.end), inside, position);
    }
    const Term total = runs_.back().end;
    Term node = t_.choice(t_.less(steps, total), walk_.at(position), beyond);
    node = t_.choice(t_.equal(steps, total), beyond, node);
    for (const Run& run : runs_ | std::views::reverse)
      node = t_.choice(t_.equal(steps, run.begin), run.head, node);
    return node;
  }

  Positions& p_;
  Terms& t_ = p_.t;
  const Walk& walk_;
  const Wide direction_;
  std::vector<Term> cuts_;  // the positions of the changed links, or -1
  std::vector<Run> runs_;
};

/// A sentinel before the first node belongs to the walk.
Course on_new_walk(Positions& p, const Link& link, Value first) {
  Value root = first;
  if (const Node node = p.t[first.term];
      p.m.heap.column_read_by(node) == link.column && !link.getter)
    root.term = node.operands[0];
  return along(p, p.walks.emplace_back(p.m, p.solver, link, root), first.term);
}

/// Each value of a getter is null or a field of its node, so it leads through a finite input.
bool stays_in_input(Positions& p, const Link& link) {
  if (!link.getter) return true;
  const Term node = p.t.fresh(any_reference(0), p.m.tick());
  return std::ranges::all_of(p.t.cases_of(link.getter(node)), [&](Term next) {
    return next == kZero || (p.m.heap.column_read_by(p.t[next]) && p.t[next].operands[0] == node);
  });
}

}  // namespace

std::vector<std::function<Course()>> courses_of(Positions& p, const Logs& heap, const Link& link,
                                                Value first) {
  const Heap::Changes written = p.m.heap.changes(link.column, {}, heap);
  const bool is_of_input =
      log_of(heap, link.column) == Log{} && p.t[first.term].sort.range.low >= 0;
  std::vector<std::function<Course()>> all;
  const auto add_runs = [&](const Walk& walk, Wide direction) {
    all.emplace_back([=, &p, &walk] { return Runs(p, walk, direction).course(heap, link, first); });
  };
  for (const Walk& walk : p.walks) {
    if (walk.link.column != link.column) continue;
    if (written.has_bulk) add_runs(walk, -1);
    if (is_of_input)
      all.emplace_back([&p, &walk, first] { return along(p, walk, first.term); });
    else
      add_runs(walk, 1);
  }
  for (const Walk& walk : p.walks)
    if (walk.link.column != link.column &&
        p.m.objects.common(walk.root.kinds, first.kinds) != Kinds{})
      add_runs(walk, -1);
  if (is_of_input && stays_in_input(p, link))
    all.emplace_back([&p, link, first] { return on_new_walk(p, link, first); });
  return all;
}

}  // namespace heapsum::prover
