// SPDX-License-Identifier: Apache-2.0
// What people see while a command works: progress, colours. `script` gives a command a terminal.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::terminal_test {
namespace {

bool says(const std::string& text, const std::string& words) {
  return text.find(words) != std::string::npos;
}

/// All that it writes to a terminal.
std::string on_terminal(const std::string& kind, const std::string& arguments) {
  return shell(fmt::format("TERM={} script -qec 'heapsum {}' /dev/null", kind, arguments)).out;
}

/// Nobody waits for its end.
const std::string kLongLazy = " examples/papers/linked-list.javalite --k 8 ";
/// Longer than the first half second, at which progress begins.
const std::string kBeyondFirst = " --timeout 0.7";

/// What the command writes until it has written the words, and is killed.
std::string until(const std::string& words, const std::string& command) {
  const ScratchFile err("", ".err");
  return shell(fmt::format("heapsum {0} --progress always 2> {2} > /dev/null & "
                           "await '{1}' {2}; kill -KILL $!; wait; cat {2}",
                           command, words, err.name()))
      .out;
}

TEST(Progress, IsShownByEveryCommandThatMayTakeLong) {
  const ScratchFolder folder;
  for (const auto& [command, words] :
       {std::pair("check --mode lazy --induction off -q" + kLongLazy, "List.contains: "),
        {"testgen --mode lazy --no-run -q -o " + folder.path() + kLongLazy, "List.contains: "},
        {"view --mode lazy -o " + folder.path("page.html") + kLongLazy, "List.run: "},
        {"diff" + kLongLazy, " pairs of states are related"},
        {"run -q --mode lazy" + kLongLazy, " paths, "}}) {
    const std::string shown = until(words, command);
    EXPECT_TRUE(says(shown, words)) << command << "\n" << shown;
    EXPECT_FALSE(says(shown, "\x1b")) << command;
    const ToolRun never =
        shell("heapsum " + command + kBeyondFirst + " --progress never 2>&1 >/dev/null");
    EXPECT_EQ(never.out, "") << command;
  }
  const std::string view =
      "view --mode lazy --induction off --timeout 2 -o " + folder.path("page.html");
  EXPECT_TRUE(says(until("verdicts: ", view + kLongLazy), "verdicts: "));
}

TEST(Progress, IsOneLineOnATerminalAndIsErased) {
  const std::string text = on_terminal("xterm", "check --mode lazy -q --timeout 2" + kLongLazy);
  EXPECT_TRUE(says(text, "\r")) << text;
  EXPECT_TRUE(text.ends_with("\r\x1b[K")) << text;
  std::size_t line = 0;
  for (const char c : text) {
    line = c == '\r' || c == '\n' ? 0 : line + 1;
    EXPECT_LE(line, 79U + 3U);  // and the sign that erases
  }
}

TEST(Colours, AreForTerminalsThatHaveThem) {
  const std::string check = "check examples/questions/two-writes.javalite";
  EXPECT_TRUE(says(on_terminal("xterm", check), "\x1b[31m"));
  EXPECT_FALSE(says(on_terminal("dumb", check), "\x1b"));
  EXPECT_FALSE(says(on_terminal("dumb", "run examples/lists/contains.javalite"), "\x1b"));
  EXPECT_FALSE(says(heapsum({"check", "examples/questions/two-writes.javalite"}).out, "\x1b"));
  EXPECT_TRUE(says(on_terminal("dumb", check + " --color always"), "\x1b[31m"));
}

/// Sends the signals when there are more paths than get a test within the time that an interrupt leaves.
/// The search has far too many paths to end before that, on any machine.
ToolRun testgen_with(const std::string& signals, const ScratchFolder& folder) {
  return shell(fmt::format(
      ": > {1}/err; heapsum testgen {0} --mode lazy --cover paths -o {1} --timeout 0 "
      "--progress always "
      "2> {1}/err & await '[0-9]{{6}} paths' {1}/err; {2}; wait $!",
      "examples/papers/linked-list.javalite --entry List.run --k 12", folder.path(), signals));
}

/// The signal comes twice, as from `timeout`: to the process and to its group.
TEST(Interrupt, LeavesTheTestsThatWereMadeTillThen) {
  const ScratchFolder folder;
  const ToolRun run = testgen_with("kill -INT $!; kill -INT $!", folder);
  EXPECT_TRUE(says(run.out, "it was interrupted before every path had a test")) << run.out;
  EXPECT_TRUE(says(run.out, "tests.javalite: ")) << run.out;
  EXPECT_EQ(run.exit_code, 130) << run.out << run.err;
  const ToolRun made = shell("heapsum run -q --max-work 100000 " + folder.path() + "/*.javalite");
  EXPECT_EQ(made.exit_code, 0) << made.out << made.err;
}

/// Before the later one the process and its worker are stopped, so that they cannot end by themselves. Later means after a quarter of a second.
TEST(Interrupt, SeveralAtOnceAreOneAndALaterOneKills) {
  const ScratchFolder folder;
  const auto after = [&](const std::string& signals) { return testgen_with(signals, folder).out; };
  EXPECT_TRUE(says(after("for n in {1..20}; do kill -INT $!; done"), "tests.javalite: "));
  EXPECT_EQ(after("kill -INT $!; sleep 0.3; kill -STOP $! $(cat /proc/$!/task/$!/children); "
                  " sleep 0.5; kill -INT $!; kill -CONT $!"),
            "");
}

}  // namespace
}  // namespace heapsum::testing::terminal_test
