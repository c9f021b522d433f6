// SPDX-License-Identifier: Apache-2.0
// The relocatable bodies of a class path. Each is verified and lowered when the first program needs it, by one thread.
#include <mutex>
#include <unordered_map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "counts.hpp"
#include "jobs.hpp"
#include "method_body.hpp"

namespace heapsum::lower {

namespace {

class LoweredBodies {
 public:
  struct Entry {
    std::mutex mutex{};
    std::optional<RelocatableBody> body{};  // never changes once it is there
  };

  Entry& operator[](const std::string& key) {
    const std::lock_guard lock(mutex_);
    return entries_[key];
  }

 private:
  std::mutex mutex_{};
  std::unordered_map<std::string, Entry> entries_{};
};

/// Has all that a MethodCode shows of the program, and the options that decide which calls are supported.
std::string key_of_body(World& world, const Job& job) {
  return fmt::format("{}.{}{} {:d}{:d}{:d} {}", job.place.owner->name, job.place.method->name,
                     job.place.method->descriptor, world.serves_inputs(), world.serves_contracts,
                     world.fields.passes_over(), fmt::join(world.answers.added_patterns(), " "));
}

}  // namespace

std::optional<std::string> lower_body(World& world, const Job& job, Resumption& resumption) {
  classfile::ClassPath& path = world.hierarchy.path();
  const std::string& owner = job.place.owner->name;
  LoweredBodies::Entry& entry = path.derived<LoweredBodies>(owner)[key_of_body(world, job)];
  std::unique_lock lock(entry.mutex);
  if (entry.body) {
    lock.unlock();
    const Job planned = resumption.with_handlers(job);
    link_body(*entry.body, resolve_symbols(*entry.body, world, planned), world, planned);
    return {};
  }
  // What lambdas are made of was checked when it was made.
  if (!job.place.owner->is_made())
    if (const auto wrong = world.hierarchy.verify(job.place)) return render(*wrong);
  const Job planned = resumption.with_handlers(job);
  Symbols symbols(world, planned.place);
  auto body = relocatable_body(MethodCode(world, planned, symbols));
  if (!body) return {};
  count_body(job, world.part.is_stored_, path.overlay_with(owner));
  link_body(*body, symbols.take_bindings(), world, planned);
  // A class that cannot be read is an error of each program that needs it.
  if (world.hierarchy.trouble().empty()) entry.body = std::move(body);
  return {};
}

}  // namespace heapsum::lower
