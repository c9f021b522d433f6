// SPDX-License-Identifier: Apache-2.0
#include "texts.hpp"

#include <algorithm>
#include <memory>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <heapsum/task/task.hpp>

#include <heapsum/options/common.hpp>
#include "completion.hpp"
#include "help.hpp"
#include "manual.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kCompletionExamples = R"(Examples:
  heapsum completion fish > ~/.config/fish/completions/heapsum.fish
  heapsum completion zsh > ~/.zfunc/_heapsum               the folder must be in fpath
  source <(heapsum completion bash)                        enable it in this shell

Exit codes: 0 printed, 1 wrong usage.)";

constexpr const char* kManExamples = R"(Examples:
  heapsum man run | man -l -      read the page of run
  heapsum man --all man/man1      write a file for each command

Exit codes: 0 printed, 1 wrong usage.)";

constexpr const char* kHelpExamples = R"(Examples:
  heapsum help        list the commands
  heapsum help run    the same as heapsum run --help

Exit codes: 0 printed, 1 wrong usage.)";

const std::map<std::string, std::string (*)(const Page&)> kShells{
    {"bash", bash_completion}, {"zsh", zsh_completion}, {"fish", fish_completion}};

std::string tool() { return fmt::format("heapsum {}", task::tool_version()); }

Texts::Text manual_of(const Page& page) {
  return {manual_file(page), manual(page, tool(), HEAPSUM_DATE)};
}

/// The page of a command; of heapsum as a whole where there is no name.
const Page* named(const Page& heapsum, const std::string& command) {
  if (command.empty()) return &heapsum;
  const auto at = std::ranges::find(heapsum.commands, command, &Page::command);
  return at == heapsum.commands.end() ? nullptr : &*at;
}

struct CompletionFlags {
  std::string shell{}, output{};
};

struct ManFlags {
  std::string command{}, output{}, folder{};
};

struct HelpFlags {
  std::string command{};
};

Texts texts_of(const CLI::App& heapsum, const CompletionFlags& flags) {
  return {
      {{"heapsum." + flags.shell, kShells.at(flags.shell)(page_of(heapsum))}}, flags.output, {}};
}

Texts texts_of(const CLI::App& heapsum, const HelpFlags& flags) {
  const Page whole = page_of(heapsum);
  return {{{"help", help(*named(whole, flags.command))}}, {}, {}};
}

Texts texts_of(const CLI::App& heapsum, const ManFlags& flags) {
  const Page whole = page_of(heapsum);
  if (flags.folder.empty()) return {{manual_of(*named(whole, flags.command))}, flags.output, {}};
  Texts texts{{manual_of(whole)}, {}, flags.folder};
  for (const Page& page : whole.commands) texts.all.push_back(manual_of(page));
  return texts;
}

}  // namespace

void add_help(CLI::App& command, Texts& into) {
  const auto flags = std::make_shared<HelpFlags>();
  command.footer(kHelpExamples);
  command.add_option("COMMAND", flags->command, "The command to describe (default: list them all)")
      ->type_name("");
  command.final_callback([&command, &into, flags] {
    if (named(page_of(*command.get_parent()), flags->command) == nullptr)
      throw CLI::ValidationError(unknown_command(*command.get_parent(), flags->command));
    into = texts_of(*command.get_parent(), *flags);
  });
}

void add_completion(CLI::App& completion, Texts& into) {
  const auto flags = std::make_shared<CompletionFlags>();
  completion.footer(kCompletionExamples);
  completion
      .add_option_function<std::string>(
          "SHELL",
          [flags](const std::string& given) {
            if (!kShells.contains(given))
              throw CLI::ValidationError(
                  fmt::format("SHELL: '{}' is not one of bash, fish, zsh", given));
            flags->shell = given;
          },
          "The shell that the script is for")
      ->required()
      ->type_name("bash|fish|zsh");
  add_output(completion, flags->output);
  completion.final_callback(
      [&completion, &into, flags] { into = texts_of(*completion.get_parent(), *flags); });
}

void add_man(CLI::App& man, Texts& into) {
  const auto flags = std::make_shared<ManFlags>();
  man.footer(kManExamples);
  man.add_option("COMMAND", flags->command,
                 "The command whose page is printed (default: heapsum itself)")
      ->type_name("");
  add_output(man, flags->output);
  add_text(man, "--all", flags->folder, "Write the pages of all commands into DIR", "DIR");
  man.final_callback([&man, &into, flags] {
    if (!flags->folder.empty() && man.count("COMMAND") + man.count("--output") > 0)
      throw CLI::ValidationError("--all writes every page: it excludes COMMAND and -o");
    if (named(page_of(*man.get_parent()), flags->command) == nullptr)
      throw CLI::ValidationError(unknown_command(*man.get_parent(), flags->command));
    into = texts_of(*man.get_parent(), *flags);
  });
}

std::string help_of(const CLI::App& app) { return help(page_of(app)); }

std::string short_help_of(const CLI::App& app) { return short_help(page_of(app)); }

}  // namespace heapsum::options
