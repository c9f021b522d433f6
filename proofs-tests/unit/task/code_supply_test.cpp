// SPDX-License-Identifier: Apache-2.0
// The supply of code, on a program that is a chain of methods: a path ends at the first one that is not lowered.
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include <heapsum/lower/code_supply.hpp>

namespace heapsum::testing::code_supply_test {
namespace {

struct Chain {
  lower::Deferred deferred{};
};

const lower::Deferred& deferred_in(const Chain& chain) { return chain.deferred; }

using Supply = lower::CodeSupply<Chain>;

class CodeSupplies : public ::testing::Test {
 protected:
  static constexpr std::size_t kMethods = 3;

  Supply supply(lower::Growth growth = {}) {
    const auto lowering = [this](const lower::Demand& demand) -> Supply::Made {
      ++lowerings_;
      Chain chain;
      const std::size_t lowered = demand.extent.needed.size();
      if (demand.extent.instructions && lowered < kMethods)
        chain.deferred.emplace(syntax::ExprId(lowered), std::to_string(lowered));
      return std::make_shared<const Chain>(chain);
    };
    return {lowering, {.extent = {}}, growth};
  }

  Supply::Served served(Supply& code, Deadline deadline = {}) {
    return code.serve(deadline, [this](const Supply::Shared& chain) {
      ++searches_;
      lower::Need need;
      for (const auto& [body, name] : chain->deferred) need.ends.insert(body);
      return need;
    });
  }

  int lowerings_ = 0, searches_ = 0;
};

TEST_F(CodeSupplies, GrowUntilNoPathEndsAtADeferredMethodAndKeepTheirCode) {
  Supply code = supply();
  EXPECT_TRUE(served(code).last.value()->deferred.empty());
  EXPECT_EQ(searches_, 4);
  served(code);
  EXPECT_EQ(searches_, 5);
  EXPECT_EQ(lowerings_, 4);
}

TEST_F(CodeSupplies, StopAtTheirMostPrograms) {
  Supply code = supply({.most_programs = 2});
  EXPECT_FALSE(served(code).last.value()->deferred.empty());
  EXPECT_EQ(searches_, 2);
}

TEST_F(CodeSupplies, LowerAllCodeBeyondTheirMostInstructions) {
  Supply code = supply({.most_instructions = lower::kFirstInstructions});
  served(code);
  EXPECT_EQ(searches_, 2);
  EXPECT_EQ(code.extent(), lower::Extent::all());
}

TEST_F(CodeSupplies, NeitherKeepNorSearchAgainWhatTheDeadlineHasCutShort) {
  Supply code = supply();
  EXPECT_TRUE(served(code, Budget::Clock::now()).is_late);
  EXPECT_EQ(searches_, 1);
  EXPECT_EQ(code.kept(), nullptr);
}

}  // namespace
}  // namespace heapsum::testing::code_supply_test
