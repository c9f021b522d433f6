// SPDX-License-Identifier: Apache-2.0
#include "walks.hpp"

namespace heapsum::prover {

namespace {

constexpr Sort kPositions{false, {0, kMostSteps / 4}};

}  // namespace

// PROVE prove/positions                                      ours
//   from   a link and a root in a finite input heap
//   to     at(i), the node after i steps: L distinct nodes, and then null or one of them again
//   also   the bound on L is only trusted, and each refutation says whether it needs it
Walk::Walk(Memory& m, Instances& solver, Link of_link, Value of_root)
    : link(std::move(of_link)),
      root(of_root),
      length(m.t.fresh(kPositions, 0)),
      m_(m),
      at_(m.t.declare(any_reference(0))),
      position_(m.t.declare(kPositions)) {
  Terms& t = m.t;
  const Term last = at(length), is_input = t.at_most(kZero, root.term);
  for (const Term fact :
       {t.equal(at(kZero), t.choice(is_input, root.term, kZero)),
        t.either(t.equal(last, kZero), has(last)),
        t.implies(solver.bound(), t.at_most(length, t.number(Wide{1} << kBitsOfElements)))})
    t.add_fact(length, {fact});
  const auto shifted = [&t](Wide by) {
    return
        [&t, by](const Node& node) { return std::vector{t.sum(node.operands[0], t.number(by))}; };
  };
  solver.add({std::bind_front(&Walk::distinct_at, this), {{at_, shifted(0)}}});
  solver.add({std::bind_front(&Walk::linked_at, this), {{at_, shifted(0)}, {at_, shifted(-1)}}});
}

Term Walk::has(Term node) const {
  Terms& t = m_.t;
  if (t[node].sort.range.high <= 0) return kFalse;
  const Term position = position_of(node);
  return t.both(t.no(t.equal(node, kZero)),
                t.both(t.less(position, length), t.equal(at(position), node)));
}

Term Walk::next(Term node) const {
  if (link.getter) return link.getter(node);
  const Kinds inputs = m_.objects.only(m_.objects.every_kind(), Source::input);
  return m_.heap.read(Logs{}, {link.column, {node, inputs}}).term;
}

Term Walk::distinct_at(Term position) const {
  Terms& t = m_.t;
  const Term node = at(position), last = at(length), is_null = t.equal(node, kZero);
  const Term is_first_visit = t.both(t.no(is_null), t.equal(position_of(node), position));
  const Term is_on_cycle = t.both(
      t.no(is_null),
      t.both(t.at_most(position_of(last), position_of(node)), t.less(position_of(node), length)));
  const Term is_beyond = t.choice(t.equal(last, kZero), is_null, is_on_cycle);
  return t.implies(t.at_most(kZero, position),
                   t.choice(t.less(position, length), is_first_visit, is_beyond));
}

Term Walk::linked_at(Term position) const {
  Terms& t = m_.t;
  const Term node = at(position);
  return t.implies(t.both(t.at_most(kZero, position), t.no(t.equal(node, kZero))),
                   t.equal(at(t.sum(position, t.number(1))), next(node)));
}

}  // namespace heapsum::prover
