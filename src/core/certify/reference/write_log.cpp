// SPDX-License-Identifier: Apache-2.0
#include "reference/write_log.hpp"

#include <heapsum/semantics/deferred.hpp>

namespace heapsum::certify {

bool is_same_field(const syntax::Program& program, const Cell& a, const Cell& b) {
  using semantics::deferred::declaring_class;
  const auto is_covariant = [&](ClassId of) {
    return is_array(program, of) && element_type(program, of).is_reference();
  };
  return a.slot == b.slot &&
         (declaring_class(program, a.of, a.slot) == declaring_class(program, b.of, b.slot) ||
          (is_covariant(a.of) && is_covariant(b.of)));
}

WriteLog::Read WriteLog::read(const Cell& cell) {
  std::vector<Term> cases, hits;
  for (std::size_t i = writes_.size(); i-- > 0;) {
    const auto& [written, value] = writes_[i];
    if (!is_same_field(words_.program, cell, written)) continue;
    const Term hit = terms_.all(
        {terms_.same(cell.holder, written.holder), terms_.same(cell.index, written.index)});
    if (hit == kFalse || std::ranges::count(hits, hit) > 0) continue;
    hits.push_back(hit);
    cases.insert(cases.end(), {hit, value});
    if (hit == kTrue) break;
  }
  cases.push_back(initial(cell));
  hits.push_back(terms_.is_allocated(cell.holder));
  return {terms_.cases(cases), terms_.negation(terms_.any(std::move(hits)))};
}

Term WriteLog::initial(const Cell& cell) {
  const syntax::Field& declared = field(words_.program, cell.of, cell.slot);
  std::vector<Term> cases{terms_.is_allocated(cell.holder),
                          words_.default_value(declared.type.resolved)};
  if (declared.is_ghost || cases[0] == kTrue) return cases[1];
  if (is_array(words_.program, cell.of))
    for (const ClassId of : words_.classes(cell.of))
      if (of != cell.of)
        cases.insert(cases.end(), {words_.has_class(cell.holder, {&of, 1}), of_input(cell, of)});
  cases.push_back(of_input(cell, cell.of));
  return terms_.cases(cases);
}

Term WriteLog::of_input(const Cell& cell, ClassId of) {
  if (cell.index == kNull) return words_.cell(cell.holder, of, cell.slot);
  const std::uint32_t last = std::max(words_.bounds.room_in(words_.program, of), 1U) - 1;
  std::vector<Term> cases;
  for (std::uint32_t i = 0; i <= last; ++i) {
    if (i < last) cases.push_back(terms_.same(cell.index, terms_.integer(i)));
    cases.push_back(words_.cell(cell.holder, of, syntax::element_slot(i)));
  }
  return terms_.cases(cases);
}

}  // namespace heapsum::certify
