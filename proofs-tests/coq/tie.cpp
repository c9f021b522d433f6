// SPDX-License-Identifier: Apache-2.0
// `./dev tie FILE`: compares the engine with the rules that are extracted from Coq, on one program of the user.
#include <CLI/CLI.hpp>

#include <heapsum/base/files.hpp>
#include <heapsum/report/deferred.hpp>
#include <heapsum/syntax/parse.hpp>

#include "comparison.hpp"

namespace heapsum::testing::coq_tie_test {
namespace {

// Those of heapsum itself.
constexpr int kAgrees = 0, kUsage = 1, kBadProgram = 2, kInconclusive = 5, kDiffers = 10;

struct Request {
  std::string file, entry;
  std::uint32_t k = 2, array_length = 2;
  std::optional<std::uint32_t> unwind;
  std::uint64_t most_paths = 20'000;

  [[nodiscard]] semantics::Bounds bounds() const {
    return {.k = k, .unwind = unwind.value_or(k + 1), .scope = {}, .array_length = array_length};
  }
  [[nodiscard]] Plan plan() const {
    constexpr std::uint64_t kModelWork = 1'000'000'000;
    constexpr std::size_t kWitnesses = 20;
    return {.effort = {.most_paths = most_paths, .most_steps = {}, .most_work = {}},
            .model_work = kModelWork,
            .most_witnesses = kWitnesses};
  }
};

int complain(const std::string& text, int code) {
  fmt::print(stderr, "{}", text);
  return code;
}

/// Returns an empty string if the model has all forms of the program.
std::string obstacle(const syntax::Program& program) {
  try {
    program_text(program, 0);
    return {};
  } catch (const NotInProvedLanguage& form) {
    const Diagnostic d{form.where.value_or(Span{}),
                       fmt::format("{} lies outside the proved language", form.what()),
                       "docs/reference/proofs.md lists the forms that the proofs cover"};
    return form.where ? render(d, program.source)
                      : fmt::format("{}: error: {}\n  hint: {}\n", program.source.name(), d.message,
                                    d.hint);
  }
}

void print_paths(const syntax::Program& program, const Explored& summary) {
  report::DescribedPlaces places(std::make_shared<const report::FrontEnd>(program));
  report::DeferredPaths paths(places, summary.engine->machine);
  std::size_t number = 0;
  for (const Config& ended : summary.ended) {
    const report::PathFinding path = paths.finding(ended, report::Formulas::bare);
    fmt::print("path {} agrees: {}{}{}\n", ++number, word(path.outcome),
               path.value.empty() ? "" : " " + path.value,
               path.where ? fmt::format(" at line {}", path.where->line) : "");
    for (const std::string& line : report::closed_condition(path)) fmt::print("  {}\n", line);
  }
}

int print_ending(const Request& request, const syntax::Program& program, const Tie& tie) {
  switch (tie.ending) {
    case Tie::Ending::agrees: break;
    case Tie::Ending::differs:
      fmt::print("the engine and the rules in Coq DIFFER\n{}\n", tie.difference);
      return kDiffers;
    case Tie::Ending::too_large:
      return complain(fmt::format("tie: nothing was compared: a policy has more than {} paths, or "
                                  "the rules in Coq need too much work\n"
                                  "  hint: lower --k or --unwind, or raise --max-paths\n",
                                  request.most_paths),
                      kInconclusive);
    case Tie::Ending::long_array:
      return complain(
          "tie: nothing was compared: the program allocates an array that the rules in Coq cut\n"
          "  hint: raise --max-array-length\n",
          kInconclusive);
    case Tie::Ending::no_model: return complain("tie: error: " + tie.difference + '\n', kUsage);
  }
  print_paths(program, tie.runs.at("deferred"));
  const auto paths = [&](const char* policy) { return tie.runs.at(policy).ended.size(); };
  fmt::print(
      "\nthe engine and the rules in Coq agree on {} at k {}, unwind {}:\n"
      "  all paths: {} with deferred sets, {} with listed sets, {} with lazy initialization\n"
      "  the results and final heaps of {} inputs\n",
      syntax::entry_name(program), request.k, request.bounds().unwind, paths("deferred"),
      paths("listed"), paths("lazy"), tie.heaps);
  return kAgrees;
}

int compare(const Request& request) {
  if (!request.file.ends_with(".javalite"))
    return complain(request.file + ": error: only Javalite lies in the proved language\n",
                    kBadProgram);
  auto text = read_file(request.file);
  if (!text) return complain(text.error(), kBadProgram);
  const Source source(request.file, std::move(text).value());
  const auto program = syntax::load(source, request.entry);
  if (!program) {
    for (const Diagnostic& d : program.error()) complain(render(d, source), kBadProgram);
    return kBadProgram;
  }
  if (const std::string why = obstacle(program.value()); !why.empty())
    return complain(why, kBadProgram);
  return print_ending(request, program.value(),
                      tied(program.value(), request.bounds(), request.plan()));
}

int run(int count, char** words) {
  constexpr std::uint32_t kMostBound = 1000;
  Request request;
  CLI::App app("Compare the engine with the rules that are extracted from Coq.", "./dev tie");
  app.option_defaults()->always_capture_default();
  app.add_option("FILE", request.file, "A program in the proved language")->required();
  app.add_option("--entry", request.entry, "Start at CLASS.METHOD");
  app.add_option("--k", request.k, "Bound the depth of the input")
      ->check(CLI::Range(0U, kMostBound));
  app.add_option("--unwind", request.unwind, "Bound loops and recursion (default k + 1)")
      ->check(CLI::Range(1U, kMostBound));
  app.add_option("--max-array-length", request.array_length, "Bound the length of arrays")
      ->check(CLI::Range(0U, kMostBound));
  app.add_option("--max-paths", request.most_paths, "Give up if a policy has more paths");
  try {
    app.parse(count, words);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? kAgrees : kUsage;
  }
  return compare(request);
}

}  // namespace
}  // namespace heapsum::testing::coq_tie_test

int main(int count, char** words) try {
  return heapsum::testing::coq_tie_test::run(count, words);
} catch (const std::exception& e) {
  constexpr int kOurBug = 6;
  std::fprintf(stderr, "tie: internal error: %s\n", e.what());
  return kOurBug;
}
