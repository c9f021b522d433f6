// SPDX-License-Identifier: Apache-2.0
// A checkpoint loses no finished unit and counts none twice, wherever a kill has cut it.
#include <algorithm>
#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/cluster/checkpoint.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::checkpoint_test {
namespace {

using cluster::Checkpoint;
using cluster::Opening;
using cluster::Report;
using cluster::Unit;

const cluster::Identity kJob{"build", "program", "options"};

// A unit is the letters that it stands for. "cd" is split off, and finished before the report that opens it.
const Unit kRoot{"abcde"};
const std::vector<Report> kReports{{{{"cd"}}, {{"d"}}, "c"},
                                   {{kRoot}, {{"b"}, {"cd"}, {"e"}}, "a"},
                                   {{{"e"}}, {}, "e"},
                                   {{{"e"}}, {}, "e"},
                                   {{{"b"}, {"d"}}, {}, "bd"}};

std::unique_ptr<Checkpoint> resumed(const ScratchFile& file, const cluster::Identity& job = kJob) {
  return Checkpoint::open(file.name(), job, Opening::resume).value();
}

std::string whole_file() {
  const ScratchFile file("");
  {
    const auto checkpoint = resumed(file);
    for (const Report& report : kReports) checkpoint->add(report);
  }
  return read_file(file.name()).value();
}

struct Letters {
  std::string done{}, open{};
};

Letters letters_in(Checkpoint& checkpoint) {
  Letters all;
  for (const Unit& unit :
       checkpoint.replay(kRoot, [&](const std::string& data) { all.done += data; }))
    all.open += unit.bytes;
  return all;
}

std::string sorted(std::string letters) {
  std::ranges::sort(letters);
  return letters;
}

TEST(Checkpoint, EveryPrefixHasEachLetterOnceAndCanBeCompleted) {
  const std::string bytes = whole_file();
  std::size_t most = 0;
  for (std::size_t size = 0; size <= bytes.size(); ++size) {
    const ScratchFile file(bytes.substr(0, size));
    {
      const auto checkpoint = resumed(file);
      const Letters found = letters_in(*checkpoint);
      ASSERT_EQ(sorted(found.done + found.open), "abcde") << size;
      EXPECT_GE(found.done.size(), std::exchange(most, found.done.size()));
      for (const Report& report : kReports) checkpoint->add(report);
    }
    EXPECT_EQ(sorted(letters_in(*resumed(file)).done), "abcde") << size;
  }
  EXPECT_EQ(most, 5U);
}

TEST(Checkpoint, ADamagedRecordIsNotBelieved) {
  std::string bytes = whole_file();
  bytes.back() = 'x';
  const ScratchFile file(bytes);
  EXPECT_EQ(letters_in(*resumed(file)).open, "bd");
}

TEST(Checkpoint, TheResultOfAWholeUnitIsFound) {
  const ScratchFile file(whole_file());
  const auto checkpoint = resumed(file);
  EXPECT_EQ(checkpoint->find({"e"}), "e");
  EXPECT_EQ(checkpoint->find({"cd"}), std::nullopt);
}

TEST(Checkpoint, ALaterVersionIsRefused) {
  const ScratchFile file("heapsum checkpoint 2\n");
  EXPECT_NE(
      Checkpoint::open(file.name(), kJob, Opening::resume).error().find("reads only version 1"),
      std::string::npos);
}

TEST(Checkpoint, AStoredFileOfVersionOneOpens) {
  const ScratchFile file(
      read_file(root() / "proofs-tests/unit/cluster/version-1.checkpoint").value());
  EXPECT_EQ(letters_in(*resumed(file)).done, "acebd");
}

TEST(Checkpoint, AnotherBuildBeginsAgainAndKeepsTheOldFile) {
  const std::string bytes = whole_file();
  const ScratchFile file(bytes);
  EXPECT_EQ(letters_in(*resumed(file, {"later", kJob.program, kJob.options})).open, "abcde");
  EXPECT_EQ(read_file(file.name() + ".old").value(), bytes);
  std::filesystem::remove(file.name() + ".old");
}

}  // namespace
}  // namespace heapsum::testing::checkpoint_test
