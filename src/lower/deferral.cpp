// SPDX-License-Identifier: Apache-2.0
#include "deferral.hpp"

#include <fmt/format.h>

namespace heapsum::lower {

bool Demand::widen(const Deferred& deferred, const std::set<syntax::ExprId>& reached) {
  const std::size_t before = needed.size();
  for (const syntax::ExprId body : reached)
    if (const auto at = deferred.find(body); at != deferred.end()) needed.insert(at->second);
  if (needed.size() == before) return false;
  // The limit grows geometrically, so that a long chain of calls takes few iterations.
  if (instructions) *instructions += *instructions / 2;
  return true;
}

bool Deferral::is_deferred(const Job& job) {
  if (demand_.cancel != nullptr && *demand_.cancel) return true;
  if (!demand_.instructions || job.place.owner->is_made()) return false;
  is_near_needed_.resize(program_.methods.size(), was_near_needed_);
  const classfile::Method& m = *job.place.method;
  std::string name = fmt::format("{}.{}{}", job.place.owner->name, m.name, m.descriptor);
  const std::size_t size = m.code->instructions.size();
  was_near_needed_ = demand_.needed.contains(name);
  if (was_near_needed_) return false;
  was_near_needed_ = is_near_needed_[job.id.index()] && near_needed_ < *demand_.instructions;
  std::size_t& used = was_near_needed_ ? near_needed_ : near_entry_;
  if (used < *demand_.instructions) {
    used += size;
    return false;
  }
  deferred_.emplace(syntax::ExprId(program_.exprs.size()), std::move(name));
  return true;
}

}  // namespace heapsum::lower
