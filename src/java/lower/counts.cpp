// SPDX-License-Identifier: Apache-2.0
#include "counts.hpp"

#include <mutex>
#include <unordered_set>

#include <heapsum/lower/counts.hpp>

namespace heapsum::lower {

namespace {

struct Tallies {
  std::mutex mutex{};
  Counts counts{};
  std::unordered_set<std::string> methods{};
};

Tallies& tallies() {
  static Tallies all;
  return all;
}

}  // namespace

void count_body(const Job& job, bool is_stored, const std::string& overlay) {
  std::string method = overlay + java_name(job.place).append(job.place.method->descriptor);
  Tallies& all = tallies();
  const std::lock_guard lock(all.mutex);
  Counts::Bodies& linked = job.is_entry ? all.counts.entries : all.counts.stored;
  Counts::Bodies& bodies = is_stored ? linked : all.counts.whole;
  ++bodies.lowered;
  if (all.methods.insert(std::move(method)).second) ++bodies.distinct;
}

Counts counts() {
  Tallies& all = tallies();
  const std::lock_guard lock(all.mutex);
  return all.counts;
}

}  // namespace heapsum::lower
