// SPDX-License-Identifier: Apache-2.0
// Evaluation under many models agrees with evaluation under each one, whatever was seated, amended and asked before.
#include <cstdint>
#include <memory>
#include <random>
#include <vector>

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <heapsum/guard/model_table.hpp>

#include "generate/formula_gen.hpp"

namespace heapsum::model_table_test {
namespace {

using guard::Formula;
using guard::Model;
using guard::ModelPtr;
using guard::ModelTable;
using testing::FormulaGarden;

struct Variant {
  ModelPtr model;
  guard::ChangedUnknowns changed;
};

/// The model with another value for one unknown.
Variant variant_of(const Model& base, const FormulaGarden& garden, std::mt19937& random) {
  const auto model = std::make_shared<Model>(base);
  guard::ChangedUnknowns changed;
  const auto kind = random() % 3;
  if (kind == 0) {
    const guard::ChoiceId c = garden.choices[random() % garden.choices.size()];
    model->set(c, static_cast<std::uint32_t>(random() % garden.terms.values(c)));
    changed.add(c, garden.terms);
  } else if (kind == 1) {
    const guard::BoolSymbol b(random() % FormulaGarden::kBooleans);
    model->set(b, !model->value(b));
    changed.add(b);
  } else {
    const guard::NumberSymbol n(random() % FormulaGarden::kIntegers);
    model->set(n, static_cast<std::int64_t>(random() % 9) - 4);
    changed.add(n);
  }
  if (random() % 4 == 0) changed = guard::ChangedUnknowns::between(*model, base, garden.terms);
  return {model, changed};
}

TEST(ModelTable, AgreesWithTheEvaluatorUnderEachModel) {
  EXPECT_TRUE(rc::check([] {
    FormulaGarden garden(testing::FormulaVocabulary::with_all_integers);
    const auto formulas = garden.grow(*rc::gen::nonEmpty<testing::FormulaRecipe>());
    std::mt19937 random(*rc::gen::arbitrary<std::uint32_t>());
    ModelTable table(garden.terms);
    guard::Evaluator evaluator(garden.terms);
    std::vector<ModelTable::Seat> seats{table.add(garden.model({1, 2, 3}))};
    const auto ask = [&](ModelTable::Seats of) {
      const Formula f = formulas[random() % formulas.size()];
      ModelTable::Seats expected = 0;
      for (ModelTable::Seat s = 0; s < ModelTable::kSeats; ++s)
        if ((of & ModelTable::only(s)) != 0 && evaluator.holds(f, table.model(s)))
          expected |= ModelTable::only(s);
      RC_ASSERT(table.satisfying(f, of) == expected);
    };
    for (int step = 0; step < 200;
         ++step) {  // seats are taken again, and the oldest results outlast the recent times
      const ModelTable::Seat base = seats[random() % seats.size()];
      Variant v = variant_of(*table.model(base), garden, random);
      const ModelTable::Seat s = seats.emplace_back(table.add(v.model, base, v.changed));
      for (ask(ModelTable::only(s)); random() % 2 == 0; ask(ModelTable::only(s))) {
        v = variant_of(*table.model(base), garden, random);
        table.amend(v.model, v.changed);
      }
      table.keep();
      ModelTable::Seats some = 0;
      for (int i = 0; i < 6; ++i) some |= ModelTable::only(seats[random() % seats.size()]);
      ask(some);
    }
  }));
}

TEST(ModelTable, HasNoLimitOfDepth) {
  constexpr std::uint32_t kDeep = 100'000;
  guard::Terms terms;
  const guard::NumberSymbol start(0);
  const Formula flag = terms.symbol(guard::BoolSymbol(0));
  guard::NumberTerm sum = terms.symbol(start);
  Formula all = flag;
  for (std::uint32_t i = 1; i <= kDeep; ++i) {
    all = terms.both(!terms.symbol(guard::BoolSymbol(i)), all);
    sum = terms.if_then_else(all, terms.add(sum, guard::NumberTerm::literal(1)), sum);
  }
  ModelTable table(terms);
  const auto with_flag = std::make_shared<Model>();
  with_flag->set(guard::BoolSymbol(0), true);
  guard::ChangedUnknowns changed;
  changed.add(guard::BoolSymbol(0));
  const ModelTable::Seat off = table.add(std::make_shared<Model>());
  const ModelTable::Seat on = table.add(with_flag, off, changed);
  const Formula is_positive = terms.less(guard::NumberTerm{}, sum);
  EXPECT_EQ(table.satisfying(is_positive, ModelTable::only(off) | ModelTable::only(on)),
            ModelTable::only(on));
  EXPECT_EQ(table.value(sum, on), std::int64_t{kDeep});
  EXPECT_EQ(table.value(sum, off), 0);
}

}  // namespace
}  // namespace heapsum::model_table_test
