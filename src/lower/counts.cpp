// SPDX-License-Identifier: Apache-2.0
#include "counts.hpp"

#include <mutex>
#include <unordered_set>

#include <heapsum/lower/counts.hpp>

namespace heapsum::lower {

namespace {

struct Tally {
  std::size_t lowered = 0;
  std::unordered_set<std::string> methods{};

  [[nodiscard]] Counts::Bodies bodies() const { return {lowered, methods.size()}; }
};

struct Tallies {
  std::mutex mutex{};
  Tally stored{}, entries{}, whole{};
};

Tallies& tallies() {
  static Tallies all;
  return all;
}

}  // namespace

void count_body(const Job& job, bool is_stored) {
  std::string method = java_name(job.place).append(job.place.method->descriptor);
  Tallies& all = tallies();
  const std::lock_guard lock(all.mutex);
  Tally& linked = job.is_entry ? all.entries : all.stored;
  Tally& tally = is_stored ? linked : all.whole;
  ++tally.lowered;
  tally.methods.insert(std::move(method));
}

Counts counts() {
  Tallies& all = tallies();
  const std::lock_guard lock(all.mutex);
  return {all.stored.bodies(), all.entries.bodies(), all.whole.bodies()};
}

}  // namespace heapsum::lower
