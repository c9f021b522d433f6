// SPDX-License-Identifier: Apache-2.0
#include "summaries/heap/frame.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {
namespace {

/// A field of a node has a key. One of another object, such as the rank of an element, stands in the terms.
bool is_in_measures(const Measures& m, const Field& f) {
  if (m.subject.link_number(f) || std::ranges::contains(m.keys, &f, &Key::field)) return true;
  const auto reads = [&](const Expr& term) { return mentions(m.logic, term, f); };
  return std::ranges::any_of(m.definitions, reads) || std::ranges::any_of(m.tests, reads) ||
         std::ranges::any_of(m.root_tests, reads);
}

}  // namespace

// UNFOLD trees/frame                                         ours
//   from   (F  H)                             the field f of any object is written
//   to     (F  H)                             each read of f yields some value
//   also   neither M nor the invariant has f, and f is not a ghost field, nor one of the holder that the method reads,
//          since the object may be the holder
bool is_framed(const Measures& m, const Field& f) {
  const Subject& subject = m.subject;
  return !f.is_ghost && &f != subject.root && &f != m.logic.field_of(m.logic.end) &&
         !subject.own_number(f) && !subject.of_invariant.reads.contains(id_of(f)) &&
         !is_in_measures(m, f);
}

}  // namespace heapsum::unfold::trees
