// SPDX-License-Identifier: Apache-2.0
#include "layout.hpp"

#include <utility>

namespace heapsum::prover {

Term Edit::length_after(Terms& t, Term length) const {
  if (kind == Kind::clear) return kZero;
  return t.sum(length, t.number(kind == Kind::insert ? 1 : kind == Kind::erase ? -1 : 0));
}

Term Edit::source_of(Terms& t, Term index, Term length) const {
  switch (kind) {
    case Kind::insert: return t.choice(t.less(index, at), index, t.sum(index, t.number(-1)));
    case Kind::erase: return t.choice(t.less(index, at), index, t.sum(index, t.number(1)));
    case Kind::reverse: return t.minus(t.sum(length, t.number(-1)), index);
    case Kind::none:
    case Kind::replace:
    case Kind::clear: return index;
  }
  std::unreachable();
}

Term Layout::is_expected(Terms& t, const Edit& edit, Term index, Value stored) const {
  const Term is_old = t.equal(stored.term, element(edit.source_of(t, index, length)).term);
  return edit.is_new ? t.choice(t.equal(index, edit.at), edit.is_new(stored), is_old) : is_old;
}

}  // namespace heapsum::prover
