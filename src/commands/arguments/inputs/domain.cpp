// SPDX-License-Identifier: Apache-2.0
#include "domain.hpp"

#include <limits>

#include <heapsum/options/numbers/whole_range.hpp>

namespace heapsum::options {

namespace {

prob::NamedRange read_named_range(const std::string& given) {
  const std::size_t equals = given.rfind('=');
  if (equals == 0 || equals == std::string::npos)
    throw CLI::ValidationError(
        fmt::format("--range: '{}' is not of the form NAME=LO..HI\n  hint: --range '*={}' applies "
                    "to all numbers",
                    given, equals == 0 ? "0..9" : given));
  const WholeRange range = read_whole_range("--range", given.substr(equals + 1),
                                            std::numeric_limits<std::int64_t>::max());
  return {given.substr(0, equals), {range.least, range.greatest}};
}

void add_ranges(CLI::App& app, prob::Settings& how) {
  app.add_option_function<std::vector<std::string>>(
         "--range",
         [&how](const std::vector<std::string>& all) {
           for (const std::string& given : all) how.ranges.push_back(read_named_range(given));
         },
         "Let the field (key, Node.key) or parameter NAME range from LO to HI; [] stands for array "
         "elements, and * for all other numbers; may be repeated")
      ->type_name("NAME=LO..HI")
      ->allow_extra_args(false);
}

}  // namespace

void add_inputs(CLI::App& app, prob::Settings& how, std::string& profile) {
  add_sizes(app, how.how.limits);
  add_ranges(app, how);
  add_text(app, "--profile", profile,
           "Read the probabilities of numbers, sizes and operations from a JSON file (default: all "
           "inputs are equally likely)",
           "FILE");
  add_whole(app, "--max-steps", how.most_steps,
            "Give up a run after N steps; its outcome then counts as not known "
            "(default 100000)",
            {1, kGreatestCount});
  add_whole(app, "--effort", how.effort.steps,
            "Spend at most N steps on counting the solutions of a path condition (default 4000000)",
            {1, kGreatestCount});
  add_budget(app, how.how.budget);
}

}  // namespace heapsum::options
