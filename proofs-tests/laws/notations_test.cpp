// SPDX-License-Identifier: Apache-2.0
// A program means the same in the notation of the paper and in that of the thesis.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/print.hpp>

#include "exploring.hpp"
#include "generate/program_generator.hpp"
#include "generate/program_outline.hpp"

namespace heapsum::testing::notations_test {
namespace {

using syntax::Notation;

syntax::Program read_back(const syntax::Program& program, Notation notation) {
  const Source source("printed.javalite", syntax::print(program, notation));
  auto again = syntax::load(source);
  if (!again) RC_FAIL(render(again.error()[0], source));
  return std::move(again).value();
}

/// The decisions and the outcome of each path, in the order of the search.
std::vector<std::string> paths_of(const syntax::Program& program, semantics::PolicyName policy) {
  const Explored all = explored(program, policy, {.k = 1, .unwind = 2, .scope = {}},
                                {.most_paths = 200, .most_steps = {}, .most_work = {}});
  std::vector<std::string> paths;
  for (const semantics::Config& ended : all.ended) {
    std::string& path = paths.emplace_back(semantics::word(ended.outcome().kind));
    for (const semantics::Event& e : ended.history.events())
      if (!semantics::is_of_input(e))
        path += fmt::format("; {} {}", syntax::print(program, e.where), e.result);
  }
  return paths;
}

RC_GTEST_PROP(Notations, ACoreProgramHasTheSamePathsInBoth, ()) {
  Vocabulary core{3, 3, 2, 5, false, false, false, false, false, false, false, false, false, false};
  core.heaps = *rc::gen::arbitrary<bool>();
  const syntax::Program program = *programs(core);
  const auto checked = syntax::check_types(program);
  RC_ASSERT(checked.ok());
  syntax::Program below_object = program;
  for (syntax::Class& c : below_object.classes) c.extends = syntax::Super{"Object", {}};
  for (const auto policy : {semantics::PolicyName::lazy, semantics::PolicyName::summary}) {
    const std::vector<std::string> paths = paths_of(checked.value(), policy);
    RC_ASSERT(!paths.empty());
    RC_ASSERT(paths_of(read_back(program, Notation::paper), policy) == paths);
    RC_ASSERT(paths_of(read_back(below_object, Notation::thesis), policy) == paths);
  }
}

RC_GTEST_PROP(Notations, AProgramWithExtensionsIsTheSameTreeInBoth, ()) {
  const syntax::Program program = *programs();
  RC_ASSERT(outline(read_back(program, Notation::thesis)) == outline(program));
}

}  // namespace
}  // namespace heapsum::testing::notations_test
