// SPDX-License-Identifier: Apache-2.0
#include "diff.hpp"

#include "reports.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kDiffExamples = R"(Examples:
  heapsum diff list.javalite                   compare lazy with summary, at k 3
  heapsum diff list.javalite --k 2 --unwind 9  allow up to 9 iterations and nested calls
  heapsum diff list.javalite --left lazier#    compare lazier# with summary
  heapsum diff list.javalite --right lazier    compare lazy with lazier

Exit codes: 0 every pair of states is related within --k and --scope, 10 a pair is not, 5 inconclusive (--unwind cut
paths, or --timeout, --max-work or the solver left pairs undecided), 1 wrong usage,
2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, Format> kDiffFormats{{"text", Format::text}, {"json", Format::json}};

/// The policies that can stand on the sides of a comparison.
const std::map<std::string, semantics::PolicyName> kSides = [] {
  std::map<std::string, semantics::PolicyName> sides;
  for (const semantics::PolicyName policy : semantics::kSymbolicPolicies)
    sides.emplace(word(policy), policy);
  return sides;
}();

}  // namespace

void add_diff(CLI::App& diff, Diff& into) {
  diff.footer(kDiffExamples);
  add_program(diff, into.what);
  add_k(diff, into.how.how.limits);
  add_bounds(diff, into.how.how);
  add_choice(
      diff, "--left", into.how.left, kSides,
      "Choose the policy whose states must be represented: lazy, lazier or lazier# (default lazy)");
  add_choice(diff, "--right", into.how.right, kSides,
             "Choose the policy whose states represent them; it must not decide earlier (default "
             "summary)");
  add_reports(diff, into, kDiffFormats);
  diff.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  add_progress(diff, into.progress);
}

}  // namespace heapsum::options
