// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/mistakes.hpp>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include <heapsum/base/spelling.hpp>
#include <heapsum/base/text_file.hpp>

namespace heapsum::options {

namespace {

using Words = std::vector<std::string>;

std::string meant(std::string_view word) {
  return word.empty() ? std::string() : fmt::format("; did you mean {}?", word);
}

Words names(const std::vector<const CLI::App*>& commands) {
  Words all;
  for (const CLI::App* command : commands) all.push_back(command->get_name());
  return all;
}

std::string_view nearest_of(std::string_view word, const Words& all) {
  return nearest(word, {all.begin(), all.end()});
}

/// "--timeout" for "--timeout=3".
std::string option_name(const std::string& word) { return word.substr(0, word.find('=')); }

std::string no_option(const CLI::App& command, const std::string& word) {
  Words all;
  for (const CLI::Option* option : command.get_options())
    for (const std::string& name : option->get_lnames()) all.push_back("--" + name);
  const std::string name = option_name(word);
  return fmt::format("there is no option {}{}", name, meant(nearest_of(name, all)));
}

std::string wrong_command(const CLI::App& app, const std::string& word) {
  if (word == "version") return "there is no command version; did you mean heapsum --version?";
  std::error_code unknown;
  const bool is_program = has_extension(word, ".javalite") || has_extension(word, ".java") ||
                          has_extension(word, ".rkt") || word.ends_with(".class") ||
                          std::filesystem::exists(word, unknown);
  if (is_program) return fmt::format("a command is required before {}: heapsum run {}", word, word);
  return unknown_command(app, word);
}

/// The words before any command.
std::string without_command(const CLI::App& app, const Words& given) {
  if (given.empty())
    return fmt::format("a command is required: {}",
                       fmt::join(names(app.get_subcommands({})), ", "));
  return given[0].starts_with("-") ? no_option(app, given[0]) : wrong_command(app, given[0]);
}

std::string too_much(const CLI::App& command, const Words& left) {
  const auto option = std::ranges::find_if(
      left, [](const std::string& word) { return word.size() > 1 && word[0] == '-'; });
  if (option != left.end()) return no_option(command, *option);
  const std::string_view hint =
      command.get_name() == "diff"
          ? "\n  hint: diff compares two policies on one program; heapsum equiv OLD NEW compares "
            "two versions"
          : "";
  return fmt::format("{} is one argument too many{}", left.front(), hint);
}

/// Returns a line with a hint if --format was refused because it names an image format.
std::string picture_hint(const CLI::App& command, std::string_view message) {
  if (!message.starts_with("--format: ")) return {};
  const CLI::Option* format = command.get_option_no_throw("--format");
  if (format == nullptr || format->results().empty()) return {};
  const std::string& kind = format->results().back();
  if (kind != "svg" && kind != "png" && kind != "pdf") return {};
  if (std::ranges::count(CLI::detail::split(format->get_type_name(), '|'), "dot") > 0)
    return fmt::format("\n  hint: Graphviz draws the picture: --format dot | dot -T{0} > FILE.{0}",
                       kind);
  if (command.get_option_no_throw("--dot") != nullptr)
    return fmt::format(
        "\n  hint: --dot DIR writes each counterexample for Graphviz, and dot -T{} draws it", kind);
  if (command.get_option_no_throw("--plot") != nullptr)
    return "\n  hint: --plot FILE.svg draws the results";
  return {};
}

}  // namespace

std::string unknown_command(const CLI::App& app, const std::string& word) {
  const Words all = names(app.get_subcommands({}));
  const std::string_view near = nearest_of(word, all);
  if (!near.empty()) return fmt::format("there is no command {}{}", word, meant(near));
  return fmt::format("there is no command {}; the commands are {}", word, fmt::join(all, ", "));
}

std::string mistake_in(const CLI::App& app, const std::vector<std::string>& given,
                       const CLI::ParseError& wrong) {
  const std::vector<CLI::App*> command = app.get_subcommands();
  if (command.empty()) return without_command(app, given);
  const Words left = command[0]->remaining();
  const bool is_extra = wrong.get_exit_code() == static_cast<int>(CLI::ExitCodes::ExtrasError);
  if (is_extra && !left.empty()) return too_much(*command[0], left);
  return wrong.what() + picture_hint(*command[0], wrong.what());
}

void warn(const std::string& option, const std::string& why) {
  fmt::print(stderr, "heapsum: warning: {}: {}\n", option, why);
}

void refuse_as_needless(const std::string& option, const std::string& why) {
  throw CLI::ValidationError(fmt::format("{} has no effect: {}", option, why));
}

const std::string& nonempty(const std::string& option, const std::string& value) {
  if (value.empty()) throw CLI::ValidationError(option + ": the value is empty");
  return value;
}

}  // namespace heapsum::options
