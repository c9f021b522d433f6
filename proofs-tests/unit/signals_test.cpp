// SPDX-License-Identifier: Apache-2.0
// The prover leaves signals to its client, and the supervisor tells a stalled worker from one that waits for something.
#include <atomic>
#include <csignal>
#include <future>
#include <thread>

#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include <heapsum/prover/prove.hpp>

#include <heapsum/cli/supervisor/supervisor.hpp>
#include "../../src/core/cli/supervisor/stall.hpp"
#include "javalite_text.hpp"

namespace heapsum::testing::signals_test {
namespace {

using cli::Activity;

TEST(Signals, TheProverNeverReplacesTheHandlerOfInterrupts) {
  const syntax::Program program = loaded(
      "(((class C () ((bool m [int n] (var int i := 0 in (while (i < n) (assert ((i := (i + 1)) > "
      "0)))))))) (C m))");
  const auto handler = [] {
    struct sigaction now {};
    sigaction(SIGINT, nullptr, &now);
    return now.sa_handler;
  };
  const auto own = handler();
  std::atomic<bool> is_done = false;
  const std::jthread proofs([&] {
    for (int i = 0; i < 20; ++i) EXPECT_TRUE(prover::prove(program, nullptr, {}).is_complete());
    is_done = true;
  });
  while (!is_done) ASSERT_EQ(handler(), own);
}

TEST(StalledWorker, IsOneThatHardlyEverWorks) {
  const auto is_ended = [](int period) {
    cli::Stall stall;
    for (int look = 0; look < 1000; ++look)
      if (stall.is_lasting_after(look % period == 0 ? Activity::working : Activity::idle))
        return true;
    return false;
  };
  EXPECT_FALSE(is_ended(3));
  EXPECT_TRUE(is_ended(20));
}

TEST(StalledWorker, IsNotOneThatWaitsForAReader) {
  std::array<int, 2> ends{};
  ASSERT_EQ(pipe(ends.data()), 0);
  const pid_t child = fork();
  if (child == 0)
    while (true) std::ignore = write(ends[1], "full", 4);
  ASSERT_GT(child, 0);
  for (int look = 0; look < 2000; ++look) EXPECT_EQ(cli::activity_of(child), Activity::working);
  kill(child, SIGKILL);
  waitpid(child, nullptr, 0);
  for (const int end : ends) close(end);
}

/// Exits with the number of findings, and prints why the worker ended.
[[noreturn]] void supervise(const std::function<void()>& stall) {
  const auto work = [&] {
    cli::hand_over("found");
    stall();
    return 0;
  };
  const auto conclude = [](const cli::AbruptEnd& end) {
    std::fputs(end.reason.c_str(), stderr);
    return static_cast<int>(end.findings.size());
  };
  std::_Exit(cli::supervised(work, conclude, std::chrono::milliseconds(1)));
}

TEST(StalledWorker, IsEndedPastItsLimitAndKeepsItsFindings) {
  EXPECT_EXIT(supervise([] { std::raise(SIGSTOP); }), ::testing::ExitedWithCode(1),
              "suspended after its time limit");
  EXPECT_EXIT(supervise([] { std::promise<void>().get_future().wait(); }),
              ::testing::ExitedWithCode(1), "idle after its time limit");
}

}  // namespace
}  // namespace heapsum::testing::signals_test
