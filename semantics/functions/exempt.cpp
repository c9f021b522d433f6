// SPDX-License-Identifier: Apache-2.0
// The fields and elements that an entry of a frame names, whatever its object is.
#include "functions/functions.hpp"

namespace heapsum::semantics {

bool names_field(const syntax::Program& program, const syntax::Exempt& each, ClassId of,
                 FieldSlot f) {
  const bool is_element = syntax::is_array(program, of);
  switch (each.part) {
    case syntax::HeapPart::field: return !is_element && each.slot == f;
    case syntax::HeapPart::fields: return !is_element;
    case syntax::HeapPart::element:
    case syntax::HeapPart::elements: return is_element;
  }
  HS_CHECK(false);
}

Formula names_index(const Step& s, const Config& c, const syntax::Exempt& each, FieldSlot f) {
  if (each.part != syntax::HeapPart::element) return guard::yes();
  const auto at = static_cast<std::int32_t>(syntax::element_index(f));
  return s.terms.equal(std::get<NumberTerm>(c.env[each.index_slot]), NumberTerm::literal(at));
}

}  // namespace heapsum::semantics
