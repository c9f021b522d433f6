// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/time_limits.hpp>

#include <mutex>
#include <set>
#include <utility>

#include <fmt/format.h>

namespace heapsum::jvm {

namespace {

struct Cuts {
  std::mutex mutex{};
  std::set<std::pair<RunKind, TimeLimit>> all{};
  std::set<std::string> others{};
};

Cuts& cuts_of_process() {
  static Cuts cuts;
  return cuts;
}

std::string sentence_of_cut(RunKind kind, TimeLimit limit) {
  const char* run = kind == RunKind::replay ? "a replay" : "seeded calls";
  switch (limit) {
    case TimeLimit::timeout: return fmt::format("--timeout cut {} short", run);
    case TimeLimit::interrupt: return fmt::format("the interrupt cut {} short", run);
    case TimeLimit::waiting:
      return fmt::format("the time limit for a call that sleeps or waits cut {} short", run);
    case TimeLimit::silence:
      return fmt::format("the time limit for a JVM that does not answer cut {} short", run);
    case TimeLimit::campaign: break;
  }
  return fmt::format("the limit of two minutes for one series of runs cut {} short", run);
}

}  // namespace

void note_cut(RunKind run, TimeLimit limit) {
  Cuts& cuts = cuts_of_process();
  const std::lock_guard lock(cuts.mutex);
  cuts.all.emplace(run, limit);
}

void note_cut(std::string sentence) {
  Cuts& cuts = cuts_of_process();
  const std::lock_guard lock(cuts.mutex);
  cuts.others.insert(std::move(sentence));
}

std::vector<std::string> take_cuts() {
  Cuts& cuts = cuts_of_process();
  const std::lock_guard lock(cuts.mutex);
  std::vector<std::string> all;
  for (const auto& [run, limit] : std::exchange(cuts.all, {}))
    all.push_back(sentence_of_cut(run, limit));
  for (const std::string& sentence : std::exchange(cuts.others, {})) all.push_back(sentence);
  return all;
}

}  // namespace heapsum::jvm
