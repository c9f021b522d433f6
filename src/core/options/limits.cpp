// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/limits.hpp>

#include <CLI/CLI.hpp>

#include <heapsum/options/common.hpp>

namespace heapsum::options {

namespace {

constexpr std::uint32_t kCallDepth = 1, kBranchBound = 2;  // of --profile artemis

/// After the flags that it gives way to, which are read before it.
void apply_profile(task::Limits& limits) {
  limits.call_depth = limits.call_depth.value_or(kCallDepth);
  limits.branch_bound = limits.branch_bound.value_or(kBranchBound);
}

}  // namespace

void add_limits(CLI::App& command, task::Limits& into) {
  add_whole(command, "--call-depth", into.call_depth,
            "Follow calls N deep from the entry; calls into the JDK class library do not count");
  add_whole(command, "--branch-bound", into.branch_bound,
            "Let an input-dependent branch take the same side at most N times in a row");
  add_whole(command, "--max-pc", into.max_pc, "Let at most N decisions add to a path condition");
  command
      .add_option_function<std::string>(
          "--profile", [&into](const std::string&) { apply_profile(into); },
          "Use --call-depth 1 and --branch-bound 2, unless they are given")
      ->type_name("artemis")
      ->check(one_of({"artemis"}));
  CLI::Option* way =
      command
          .add_option_function<std::string>(
              "--branch-bound-mode",
              [&into](const std::string& mode) { into.branches_in_a_row = mode == "nested"; },
              "Choose what --branch-bound counts (default nested)\nnested: the same side in a "
              "row\npath: either side, on the whole path")
          ->type_name("nested|path")
          ->check(one_of({"nested", "path"}));
  refuse_if(way, [&into] {
    return into.branch_bound ? "" : "there is no branch bound\n  hint: --branch-bound N sets one";
  });
}

}  // namespace heapsum::options
