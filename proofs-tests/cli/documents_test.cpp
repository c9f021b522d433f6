// SPDX-License-Identifier: Apache-2.0
// Documents do not lie: every command of a ```console block runs, and prints what the block shows.
//
//   The commands run with an installed copy of heapsum, in a folder that has only the installed examples and an empty `build`, as
//   docs/install.md tells users to prepare it. The lines after `$ command` are its output, and `...` alone on a line stands for
//   any number of lines. `./dev run` and `./dev heapsum` mean heapsum; other `./dev` commands build or install, and `./dev help`
//   must name them. Commands write only into `build`. A command that ends in <<'EOF' goes on to the line EOF.
//
//   A line `<!-- heapsum scan exits with 10 -->` before a block gives the exit code of the block's commands that begin with these
//   words. Any other command must exit with 0, unless the block shows its output and that has an error.
//
// Commands are in no other blocks: ./dev check sees to that.
#include <algorithm>
#include <fstream>
#include <optional>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::documents_test {
namespace {

struct Command {
  std::string line;
  std::vector<std::string> shown;
  std::optional<int> exit_code{};
};

/// The exit code of the commands that begin with these words.
struct StatedExit {
  std::string words;
  int code;
};

/// Reads the commands of a console block, up to its closing fence.
std::vector<Command> block_of(std::istream& in) {
  std::vector<Command> commands;
  for (std::string line; std::getline(in, line) && line != "```";) {
    if (line.starts_with("$ ")) {
      commands.push_back({line.substr(2), {}});
      if (!line.ends_with("<<'EOF'")) continue;
      commands.back().line += '\n';
      while (line != "EOF" && std::getline(in, line)) commands.back().line += line + '\n';
    } else if (!commands.empty()) {
      commands.back().shown.push_back(line);
    }
  }
  return commands;
}

/// Returns the commands of a page. Fails the test if a stated exit code fits no command of the next block.
std::vector<Command> commands_of(std::istream& in) {
  const std::regex comment("<!-- (.+) exits with ([0-9]+) -->");
  std::vector<Command> commands;
  std::vector<StatedExit> stated;
  for (std::string line; std::getline(in, line);) {
    if (std::smatch parts; line.starts_with("<!--") && std::regex_match(line, parts, comment))
      stated.push_back({parts[1], std::stoi(parts[2])});
    if (line != "```console") continue;
    std::vector<Command> block = block_of(in);
    for (const StatedExit& one : stated) {
      const auto fits = [&](const Command& command) { return command.line.starts_with(one.words); };
      EXPECT_TRUE(std::ranges::any_of(block, fits)) << "no command begins with " << one.words;
      for (Command& command : block)
        if (fits(command)) command.exit_code = one.code;
    }
    stated.clear();
    commands.insert(commands.end(), block.begin(), block.end());
  }
  EXPECT_TRUE(stated.empty()) << "no block follows the exit code of " << stated.front().words;
  return commands;
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    lines.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return lines;
}

/// Do the lines look like the pattern, in which "..." is any number of lines?
bool match(const std::vector<std::string>& pattern, const std::vector<std::string>& lines) {
  std::size_t at = 0;
  bool skipping = false;
  for (const std::string& wanted : pattern) {
    if (wanted == "...") {
      skipping = true;
      continue;
    }
    const auto begin = lines.begin() + static_cast<std::ptrdiff_t>(at);
    const auto found = skipping ? std::find(begin, lines.end(), wanted) : begin;
    if (found == lines.end() || *found != wanted) return false;
    at = static_cast<std::size_t>(found - lines.begin()) + 1;
    skipping = false;
  }
  return skipping || at == lines.size();
}

std::vector<std::filesystem::path> documents() {
  std::vector<std::filesystem::path> all{root() / "README.md", root() / "CONTRIBUTING.md"};
  for (const char* room :
       {"docs", "src", "semantics", "proofs-tests", "examples", "tools", "editors"})
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root() / room))
      if (entry.path().extension() == ".md") all.push_back(entry.path());
  std::sort(all.begin(), all.end());
  return all;
}

std::string runnable(std::string line) {
  if (line.starts_with("./dev run ")) return line.replace(0, 5, "heapsum");
  if (line.starts_with("./dev heapsum ")) return line.substr(std::string("./dev ").size());
  return line;
}

/// The first two words: `./dev test`.
bool is_named_by_help(const std::string& line) {
  const std::string words = line.substr(0, line.find(' ', std::string("./dev ").size()));
  return shell("./dev help").out.find(words + " ") != std::string::npos;
}

/// Returns the files of the folder outside `build`.
std::set<std::string> files(const std::filesystem::path& folder) {
  std::set<std::string> all;
  auto at = std::filesystem::recursive_directory_iterator(folder);
  for (; at != std::filesystem::recursive_directory_iterator(); ++at) {
    const std::string name = at->path().lexically_relative(folder).string();
    if (name == "build") at.disable_recursion_pending();
    all.insert(name);
  }
  return all;
}

/// Installs into the folder's `prefix`, and prepares its `home`. A sanitized binary lies one folder deeper in the build.
ToolRun install(const ScratchFolder& folder) {
  return shell("cd " + folder.path() + " && cmake --install $(dirname $(command -v heapsum))" +
               (is_sanitized() ? "/.." : "") +
               " --component tool --prefix prefix && mkdir -p home/build && cp -r "
               "prefix/share/doc/heapsum/examples home");
}

void run(const Command& command, const std::string& place, const ScratchFolder& folder) {
  const std::string installed =
      is_sanitized() ? "" : "PATH=" + folder.path("prefix/bin") + ":$PATH; ";
  const ToolRun run = shell(installed + "cd " + folder.path("home") + "; " +
                            runnable(command.line) + " 2>&1; echo \"exit $?\" >&2");
  const bool error_shown = !command.shown.empty() && run.out.find("error: ") != std::string::npos;
  if (command.exit_code || !error_shown) {
    const std::string wanted = "exit " + std::to_string(command.exit_code.value_or(0)) + "\n";
    EXPECT_EQ(run.err, wanted) << place << "\n" << run.out;
  }
  if (!command.shown.empty()) {
    EXPECT_TRUE(match(command.shown, lines_of(run.out))) << place << "\n" << run.out;
  }
}

TEST(Documents, AStatedExitCodeHoldsForTheNamedCommandsOfTheNextBlockOnly) {
  std::istringstream page(
      "<!-- heapsum scan exits with 10 -->\n```console\n$ ls\n$ heapsum scan .\n1 bug\n```\n"
      "```console\n$ heapsum scan .\n```\n");
  const std::vector<Command> commands = commands_of(page);
  ASSERT_EQ(commands.size(), 3U);
  EXPECT_EQ(commands[0].exit_code, std::nullopt);
  EXPECT_EQ(commands[1].exit_code, 10);
  EXPECT_EQ(commands[2].exit_code, std::nullopt);
}

TEST(Documents, EveryCommandPrintsWhatIsShownAndWritesNothingIntoTheSources) {
  const ScratchFolder folder;
  const ToolRun installed = install(folder);
  ASSERT_EQ(installed.exit_code, 0) << installed.out << installed.err;
  const std::set<std::string> before = files(folder.path("home"));
  std::size_t count = 0;
  for (const std::filesystem::path& document : documents()) {
    SCOPED_TRACE(document.string());
    std::ifstream page(document);
    for (const Command& command : commands_of(page)) {
      const std::string place =
          document.lexically_relative(root()).string() + ": $ " + command.line;
      if (runnable(command.line).starts_with("./dev")) {
        EXPECT_TRUE(is_named_by_help(command.line)) << place;
        continue;
      }
      ++count;
      run(command, place, folder);
    }
  }
  EXPECT_GT(count, 0U);
  EXPECT_EQ(files(folder.path("home")), before);
}

}  // namespace
}  // namespace heapsum::testing::documents_test
