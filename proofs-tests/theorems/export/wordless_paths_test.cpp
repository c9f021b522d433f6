// SPDX-License-Identifier: Apache-2.0
// SMT-LIB has the same bytes from wordless paths as from whole ones, which smt_summary_test.cpp judges.
#include <sstream>

#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/report/deferred.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/semantics/deferred.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::wordless_paths_test {
namespace {

using report::Formulas;

std::string export_of(const syntax::Program& program, const Explored& e, Formulas formulas) {
  report::DescribedPlaces places(std::make_shared<const report::FrontEnd>(program));
  report::DeferredPaths paths(places, e.engine->machine);
  std::ostringstream text;
  const auto writer = report::make_smt_writer(program, text, formulas);
  report::Tail tail;
  for (const semantics::Config& ended : e.ended)
    writer->put(writer->rendered(paths.finding(ended, writer->formulas())), ++tail.stats.complete);
  writer->end(tail);
  return text.str();
}

std::optional<std::string> difference(const syntax::Program& program,
                                      const semantics::Bounds& bounds, Tally& tally) {
  if (!semantics::deferred::obstacle(program, bounds).empty()) return std::nullopt;
  constexpr Effort kEffort{.most_paths = 60, .most_steps = 20'000, .most_work = 1'000'000};
  const Explored e = explored(program, kDeferred, bounds, kEffort);
  tally["paths"] += e.ended.size();
  const std::string whole = export_of(program, e, Formulas::whole),
                    wordless = export_of(program, e, Formulas::wordless);
  if (whole == wordless) return std::nullopt;
  const auto at =
      static_cast<std::size_t>(std::ranges::mismatch(whole, wordless).in1 - whole.begin());
  return "whole: " + whole.substr(at, 200) + "\nwordless: " + wordless.substr(at, 200);
}

TEST(WordlessPaths, OfRandomProgramsExportAsWholeOnesDo) {
  for (const Vocabulary& vocabulary : {Vocabulary{}, heap_vocabulary()}) {
    const Tally tally =
        expect_of_random_programs({.count = sampled(1500), .vocabulary = vocabulary}, difference);
    EXPECT_GT(tally.at("paths"), tally.at("programs"));
  }
}

TEST(WordlessPaths, OfEachExampleExportAsWholeOnesDo) {
  Tally tally;
  for (const std::string& file : example_programs()) {
    const syntax::Program program = loaded(read_file((root() / file).string()).value());
    EXPECT_EQ(difference(program, {.k = 2, .unwind = 2, .scope = {}}, tally).value_or(""), "")
        << file;
  }
  EXPECT_GT(tally["paths"], example_programs().size());
}

}  // namespace
}  // namespace heapsum::testing::wordless_paths_test
