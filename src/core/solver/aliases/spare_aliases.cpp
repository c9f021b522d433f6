// SPDX-License-Identifier: Apache-2.0
#include "aliases/spare_aliases.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {
namespace {

/// Returns the kinds that the class may have as an object of its own.
KindSet kinds_as_object(Workspace& ws, const Closure& c, TermId x) {
  const guard::Access* access = ws.view.terms[x].place.access;
  if (access == nullptr) return c[x].kinds;
  return c[x].depth <= ws.view.signature.k ? ws.kinds.meet(c[x].kinds, access->all.fresh) : kNoKind;
}

bool has_only_kinds(const Closure::Node& node) {
  return node.is_fresh == 0 && node.first_read == kNullTerm && node.has.empty() &&
         node.lacks.empty();
}

/// The class `ambiguous` must be an object of its own, or have two objects to choose from.
bool has_spare_aliases_for(Workspace& ws, const Closure& c, TermId ambiguous) {
  if (!ws.view.restricted.empty() || !ws.view.signature.scopes.empty()) return false;
  ClassMask tested = 0;
  for (std::uint32_t test = 0; test < c.checked.count; ++test) tested |= c.images[test].classes;
  ws.work += (c.checked.count + c.size()) / 4;
  boost::container::small_vector<KindSet, 32> objects;
  for (TermId x = 1; x < c.size(); ++x) {
    if (!c.is_representative(x)) continue;
    if (const KindSet own = kinds_as_object(ws, c, x); own != kNoKind) {
      objects.push_back(own);
      continue;
    }
    if (!has_only_kinds(c[x]) || (tested & class_bit(x)) != 0) return false;
    const auto fits = [&](KindSet object) { return ws.kinds.meet(object, c[x].kinds) == object; };
    const bool has_target = x == ambiguous ? std::ranges::count_if(objects, fits) >= 2
                                           : fits(kOnlyNull) || std::ranges::any_of(objects, fits);
    if (!has_target) return false;
  }
  return true;
}

}  // namespace

bool has_spare_aliases(Workspace& ws, const Closure& c) {
  return has_spare_aliases_for(ws, c, kNullTerm);
}

bool has_no_forced_alias(Workspace& ws, const Closure& c, TermId x) {
  return has_spare_aliases_for(ws, c, x);
}

}  // namespace heapsum::solver::aliases
