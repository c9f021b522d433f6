// SPDX-License-Identifier: Apache-2.0
// Sets of marks behave as std::set does, in one word, across windows, and beyond the windows that a word can name.
#include <algorithm>
#include <iterator>
#include <set>

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include "aliases/mark_set.hpp"

namespace heapsum::mark_set_test {
namespace {

using solver::aliases::MarkSet;
using Plain = std::set<std::uint32_t>;

MarkSet set_of(const Plain& marks) {
  MarkSet all;
  for (const std::uint32_t mark : marks) all = all.with(MarkSet::only(mark));
  return all;
}

bool is(const MarkSet& set, const Plain& marks) {
  return set.includes(set_of(marks)) && set_of(marks).includes(set) && set.empty() == marks.empty();
}

TEST(MarkSets, HaveTheUnionsDifferencesAndIntersectionsOfPlainSets) {
  EXPECT_TRUE(rc::check([] {
    const std::uint32_t least = *rc::gen::element(0U, 50U, 7100U, 1'000'000U);
    const auto marks =
        rc::gen::resize(100, rc::gen::inRange(least, least + *rc::gen::element(8U, 70U, 300U)));
    const auto some = rc::gen::scale(0.2, rc::gen::container<std::vector<std::uint32_t>>(marks));
    const std::vector<std::uint32_t> left = *some, right = *some;
    const Plain a(left.begin(), left.end()), b(right.begin(), right.end());
    Plain both, either, rest;
    std::ranges::set_intersection(a, b, std::inserter(both, both.end()));
    std::ranges::set_union(a, b, std::inserter(either, either.end()));
    std::ranges::set_difference(a, b, std::inserter(rest, rest.end()));
    RC_ASSERT(set_of(a).common(set_of(b)) == (both.empty() ? guard::kAbsent : *both.begin()));
    RC_ASSERT(set_of(a).includes(set_of(b)) == std::ranges::includes(a, b));
    RC_ASSERT(is(set_of(a).with(set_of(b)), either));
    RC_ASSERT(is(set_of(a).without(set_of(b)), rest));
  }));
}

}  // namespace
}  // namespace heapsum::mark_set_test
