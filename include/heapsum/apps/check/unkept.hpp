// SPDX-License-Identifier: Apache-2.0
// `--keeps` assumes that keys are elements and that a sentinel is unchanged, although nobody has said so. A method that breaks such
// an assumption has no defect. All methods are then checked again without it.
#pragma once

#include <heapsum/findings/check.hpp>
#include <heapsum/syntax/implied.hpp>

namespace heapsum::check {

inline bool is_unkept_assumption(const report::Defect& d) {
  return !d.kept.implied.empty() && syntax::implied_by(d.kept.implied) != syntax::Implied::tree;
}

/// Adds the names of those that some method breaks, or may break unseen. Returns whether one is new.
inline bool add_unkept(const report::CheckFindings& found, std::set<std::string>& unkept) {
  const std::size_t before = unkept.size();
  for (const auto* defects : {&found.defects, &found.unconfirmed})
    for (const report::Defect& d : *defects)
      if (is_unkept_assumption(d)) unkept.insert(d.kept.implied);
  if (std::ranges::any_of(found.methods, &report::MethodCheck::assumes_keys) &&
      std::ranges::any_of(found.methods, &report::MethodCheck::stores_unasserted_keys))
    unkept.insert(syntax::implied_name(syntax::Implied::keys));
  return unkept.size() > before;
}

}  // namespace heapsum::check
