// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/capacity.hpp>

#include <variant>

namespace heapsum::java {

bool is_cut_at_capacity(const JavaView& view, const semantics::Config& ended) {
  const semantics::Outcome& outcome = ended.outcome();
  if (outcome.bound != semantics::Bound::lengths || !view.is_capacity(outcome.where)) return false;
  const semantics::Frame* own = ended.kont.newest_where([&](const semantics::Frame& frame) {
    const auto* call = std::get_if<semantics::PopTo>(&frame);
    return call != nullptr && view.is_users(call->call);
  });
  if (own == nullptr) return true;
  const syntax::Method& callee = view.program()[std::get<semantics::PopTo>(*own).callee];
  return view.internal_name(callee.owner) != "java/util/Arrays" ||
         !callee.name.starts_with("copyOf");
}

}  // namespace heapsum::java
