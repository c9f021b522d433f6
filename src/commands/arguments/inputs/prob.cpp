// SPDX-License-Identifier: Apache-2.0
#include "../shared.hpp"

#include <algorithm>

#include <heapsum/apps/prob/profile.hpp>

#include <heapsum/options/reports.hpp>
#include "domain.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kProbExamples = R"(Examples:
  heapsum prob Tree.java --entry Tree.find --assume-method Tree.repOK --scope Node=3 --range '*=0..9'
  heapsum prob Tree.java --entry Tree.find --scope Node=3 --range key=0..99 --range x=0..9 --places lines
  heapsum prob triangle.javalite --range '*=-1000..1000' --places branches --sort probability

Exit codes: 0 done, 5 the outcome of some inputs is not known (because of a limit or unsupported code), or there is no
input, 1 wrong usage, 2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, ProbFormat> kProbFormats{{"text", ProbFormat::text},
                                                     {"json", ProbFormat::json},
                                                     {"svg", ProbFormat::svg},
                                                     {"html", ProbFormat::html}};
const std::map<std::string, prob::Places> kPlaces{{"none", prob::Places::none},
                                                  {"lines", prob::Places::lines},
                                                  {"branches", prob::Places::branches},
                                                  {"asserts", prob::Places::asserts},
                                                  {"labels", prob::Places::labels}};

/// Paths that text shows where nothing is said.
constexpr std::uint64_t kRowsShown = 10;
constexpr std::uint64_t kMostDigits = 1000;
constexpr std::uint64_t kMostSampled = 10'000'000;

report::Rational read_probability(const std::string& option, const std::string& given) {
  if (const auto p = prob::probability_of(given)) return *p;
  throw CLI::ValidationError(
      fmt::format("{}: '{}' is not a decimal number from 0 to 1, such as 0.25", option, given));
}

void add_choices(CLI::App& app, Prob& into) {
  const auto add = [&](const char* name, std::optional<report::Rational>& to, const char* text) {
    app.add_option_function<std::string>(
           name, [name, &to](const std::string& given) { to = read_probability(name, given); },
           text)
        ->type_name("P");
  };
  add("--null", into.null,
      "Let each reference that is read be null with probability P, independently of earlier reads; "
      "needs --new");
  add("--new", into.fresh,
      "Let it be a new object with probability P; the known objects share the rest");
  app.add_option_function<std::string>(
         "--compat", [&into](const std::string&) { into.is_thesis = true; },
         "Count as the thesis on probabilistic symbolic execution does: paths to a source location "
         "also differ by their choices for references, counted paths have no aliases, and --null "
         "and --new apply to the choices that its tool gave them to")
      ->type_name("thesis")
      ->check(one_of({"thesis"}));
}

/// What --null, --new and --compat mean together.
void settle_choices(Prob& into) {
  if (into.null.has_value() != into.fresh.has_value())
    throw CLI::ValidationError("--null and --new must be given together");
  if (into.null) {
    if (*into.null + *into.fresh > 1)
      throw CLI::ValidationError("--null and --new add up to more than 1");
    into.how.choices = prob::GivenChoices{*into.null, *into.fresh};
    if (into.is_thesis) into.how.choices->labels = prob::Labels::as_numbered;
  }
  if (into.is_thesis) into.how.ways = prob::Ways::choices;
}

void add_shown(CLI::App& app, Prob& into) {
  add_choice(app, "--places", into.how.places, kPlaces,
             "Show the probability of reaching each source location of this kind (default none)");
  into.how.shown = kRowsShown;
  add_first(app, "--paths", into.how.shown,
            "Choose which paths are shown (default: the first 10 as text, otherwise all)");
  app.add_option_function<std::string>(
         "--sort", [&into](const std::string&) { into.how.by_probability = true; },
         "List the least likely first (default: in the order in which they are found)")
      ->type_name("probability")
      ->check(one_of({"probability"}));
  app.add_flag("--tree", into.tree, "Show all paths as a tree, each branch with its probability");
  add_whole(app, "--digits", into.digits,
            "Print N decimal digits (default 6; with --compat thesis 5, truncated)",
            {1, kMostDigits});
  add_reports(app, into, kProbFormats, "\nsvg: a picture of the tree of all paths");
}

void add_estimate(CLI::App& app, prob::Settings& how) {
  add_whole(app, "--sample", how.draws,
            "Also run N random valid inputs, for an estimate with a confidence interval",
            {1, kMostSampled});
  add_whole(app, "--seed", how.seed, "Seed the random draws with N (default 0)",
            {0, kGreatestCount});
}

/// A tree is of all paths.
void settle_shown(const CLI::App& app, Prob& into) {
  const bool is_tree = into.tree || is_written_as(into, ProbFormat::svg);
  const bool is_usual = app.count("--paths") == 0;
  if (is_tree && !is_usual) throw CLI::ValidationError("--paths: a tree shows all paths");
  if (into.tree && !is_written_as(into, ProbFormat::text))
    throw CLI::ValidationError("--tree needs --format text\n  hint: --format svg draws the tree");
  if (!into.tree && is_usual) into.rows = kRowsShown;
  const bool needs_all =
      is_written_as(into, ProbFormat::html) || is_written_as(into, ProbFormat::json);
  if (is_tree || (is_usual && needs_all)) into.how.shown.reset();
  if (into.how.draws && into.how.choices)
    throw CLI::ValidationError(
        "--sample cannot be combined with --null and --new, which define no set of inputs to draw "
        "from");
}

}  // namespace

void add_prob(CLI::App& app, Prob& into) {
  app.footer(kProbExamples);
  java_options(into.what).input_use = lower::InputUse::counted;
  add_program(app, into.what);
  add_inputs(app, into.how, into.profile);
  add_choices(app, into);
  add_shown(app, into);
  add_estimate(app, into.how);
  app.add_flag("-q,--quiet", into.quiet, "List no paths in the text");
  add_progress(app, into.progress);
  app.final_callback([&app, &into] {
    settle_choices(into);
    settle_shown(app, into);
  });
}

}  // namespace heapsum::options
