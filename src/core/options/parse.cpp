// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/parse.hpp>

#include <algorithm>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <heapsum/base/files.hpp>
#include <heapsum/options/mistakes.hpp>
#include "job.hpp"
#include "texts/texts.hpp"

namespace heapsum::options {

namespace {

void print_mistake(const CLI::App& app, const std::vector<std::string>& given,
                   const CLI::ParseError& wrong, const About& about) {
  const auto command = app.get_subcommands();
  const std::string what = mistake_in(app, given, wrong);
  fmt::print(stderr, "heapsum: error: {}\n", what);
  if (!about.hint.empty() && command.empty())
    fmt::print(stderr, "  hint: {}\n", about.hint);
  else if (what.find("\n  hint: ") == std::string::npos)
    fmt::print(stderr, "  hint: heapsum {}--help shows the usage\n",
               command.empty() ? "" : command[0]->get_name() + " ");
}

/// What CLI::App::parse takes: without the program, the last one first. Java's -cp is two letters behind
/// one dash, which is no option to the parser; neither is an option with an empty value, --k=.
std::vector<std::string> arguments_of(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  std::vector<std::string> given;
  for (const std::string& word : words)
    if (word == "-cp") {
      given.emplace_back("--class-path");
    } else if (word.starts_with("--") && word.ends_with("=")) {
      given.insert(given.end(), {word.substr(0, word.size() - 1), ""});
    } else {
      given.push_back(word);
    }
  std::reverse(given.begin(), given.end());
  return given;
}

/// The first argument, unless the result may describe other commands than that one.
std::string_view only_command(int argc, char** argv) {
  const std::string_view first = argc > 1 ? argv[1] : "";
  const bool describes =
      first.starts_with("-") || first == "completion" || first == "man" || first == "help";
  return describes ? "" : first;
}

/// Every command takes -q and --color, so that a script can pass them to any.
void add_options(CLI::App& command, const Offer& offer, Parsed& into) {
  offer.add_options(command);
  if (command.get_option_no_throw("--quiet") == nullptr)
    command.add_flag_callback(
        "-q,--quiet", [] {}, "Accepted by every command; this one prints only its result anyway");
  add_choice(command, "--color", into.color, kWhen,
             "Use colours (default auto: on a terminal, unless NO_COLOR is set or TERM is dumb)");
  if (offer.is_divided) add_job(command, into.job);
}

}  // namespace

Parsed read(int argc, char** argv, const std::vector<Offer>& commands, const About& about) {
  CLI::App app("Symbolic execution of heap programs with exact heap summaries.", "heapsum");
  app.set_help_flag("-h,--help", "Print the help: with -h only the usual options, with --help all");
  // The parser does not record which name of a flag was given.
  const bool is_whole = std::any_of(
      argv + 1, argv + argc, [](std::string_view word) { return word.starts_with("--help"); });
  app.formatter_fn([is_whole](const CLI::App* command, std::string, CLI::AppFormatMode) {
    return is_whole ? help_of(*command) : short_help_of(*command);
  });
  app.set_version_flag("--version",
                       version() + (about.libraries.empty() ? "" : ", " + about.libraries));
  app.footer(about.start +
             "\n\nheapsum help COMMAND shows a command's options, examples and exit codes.");
  app.require_subcommand(1);
  Parsed parsed;
  const std::string_view only = only_command(argc, argv);
  for (const Offer& offer : commands) {
    CLI::App& command = *app.add_subcommand(offer.name, offer.text)->group(offer.section);
    // Declaring the options of all commands takes longer than a small run.
    if (only.empty() || only == offer.name) add_options(command, offer, parsed);
  }
  try {
    app.parse(arguments_of(argc, argv));
    const CLI::App& given = *app.get_subcommands().at(0);
    settle_job(given, parsed.job);
    parsed.command = std::ranges::find(commands, given.get_name(), &Offer::name) - commands.begin();
    return parsed;
  } catch (const CLI::Success& shown) {
    app.exit(shown);
    return {.is_mistake = !Output("").finish()};
  } catch (const CLI::ParseError& wrong) {
    print_mistake(app, {argv + 1, argv + argc}, wrong, about);
    return {.is_mistake = true};
  }
}

}  // namespace heapsum::options
