// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/drivers.hpp>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/callers/writers.hpp>
#include <heapsum/lower/store.hpp>
#include <heapsum/projects/duties.hpp>
#include <heapsum/projects/targets.hpp>

#include "driver_classes.hpp"
#include "laws/law_planner.hpp"
#include "method_planner.hpp"

namespace heapsum::drivers {

namespace {

struct LinkedTarget {
  programs::Target target{};
  lower::Store::Link link{};
};

/// The store has all drivers, so the name of one depends on all that decides its code, and on nothing else.
std::string driver_class(const DriverWish& wish) {
  std::string all = fmt::format("{}.{} {} {} {} {}", wish.owner, wish.method, wish.calls,
                                wish.is_repeated, wish.seed, static_cast<int>(wish.values));
  if (wish.is_test) all += fmt::format(" test {}", wish.has_null);
  if (wish.has_long_arrays) all += " long";
  if (wish.is_careful) all += " careful";
  for (const java::KeptInvariant& kept : wish.kept)
    all += fmt::format(" keeps {}.{}", kept.owner, kept.name);
  if (wish.law) all += fmt::format(" {} {}", name_of(*wish.law), wish.constant);
  for (const std::string& name : wish.excluded) all += " -" + name;
  for (const auto& [slot, draw] : wish.given) {
    all += fmt::format(" {}={}", slot, draw.bits);
    for (const char16_t unit : draw.units) all += fmt::format(",{}", unsigned{unit});
  }
  const std::string package = driver_package(wish.owner);
  return fmt::format("{}{}{}{:016x}", package, package.empty() ? "" : "/", kDriver,
                     std::hash<std::string>{}(all));
}

}  // namespace

struct Drivers::Content {
  Api& api;
  programs::JavaPlace place;
  std::vector<programs::ClausePlace> clauses;
  std::string folder;
  std::optional<std::string> trouble = place.store->add(folder);
  FieldUses uses{api};
  SizeParameters sizes{api};
  std::set<std::string> installed{};
  std::mutex planning{}, installing{};
};

Drivers::Drivers(Api& api, const programs::JavaPlace& place,
                 std::vector<programs::ClausePlace> clauses, std::string folder)
    : content_(new Content{api, place, std::move(clauses), std::move(folder)}) {}

Drivers::~Drivers() = default;

Result<Driver, std::string> Drivers::make(const DriverWish& wish) const {
  if (content_->trouble) return Failure{*content_->trouble};
  std::unique_lock lock(content_->planning);
  const auto entry =
      wish.law ? law_entry(content_->api, wish) : callable_entry(content_->api, wish);
  if (!entry) return Failure{entry.error()};
  MethodPlanner planner(content_->api, content_->uses, content_->sizes, wish, entry.value());
  auto script = wish.law ? LawPlanner(planner).script() : std::move(planner).script();
  lock.unlock();
  if (!script) return Failure{script.error()};
  auto classes = driver_classes(script.value(), wish, driver_class(wish));
  if (!classes)
    return Failure{std::string("the calls that build its input are too many for one method")};
  return Driver{std::make_shared<Script>(std::move(script).value()), *std::move(classes),
                wish.given};
}

std::optional<callers::Breach> Drivers::breach(const callers::Calls& calls,
                                               const callers::Caller& caller) const {
  std::unique_lock lock(content_->planning);
  callers::Caller unlocking = caller;
  if (caller.would_be_true)
    unlocking.would_be_true = [&](std::size_t move, const callers::Call& test) {
      lock.unlock();
      const bool is_true = caller.would_be_true(move, test);
      lock.lock();
      return is_true;
    };
  return callers::breach(content_->api, calls, unlocking);
}

std::vector<classfile::MethodPlace> Drivers::refusing_writers(const callers::Calls& calls,
                                                              const std::string& iterator,
                                                              const std::string& thrown) const {
  const std::lock_guard lock(content_->planning);
  return callers::refusing_writers(content_->api, calls, iterator, thrown);
}

void Drivers::install(const Driver& driver) const {
  const std::lock_guard lock(content_->installing);
  for (const auto& [name, bytes] : driver.classes) {
    if (!content_->installed.insert(name).second) continue;
    // Nothing reads the file before it is complete, so it needs no costly staging.
    const std::filesystem::path file = fmt::format("{}/{}.class", content_->folder, name);
    std::error_code ignored;
    std::filesystem::create_directories(file.parent_path(), ignored);
    if (!(std::ofstream(file, std::ios::binary) << bytes << std::flush))
      throw WriteFailure(file, std::strerror(errno));
  }
}

std::string Drivers::class_path() const {
  return content_->folder + ":" + content_->place.class_path;
}

std::shared_ptr<const programs::Target> Drivers::target(const Driver& driver) const {
  install(driver);
  // Removing thousands of files takes seconds once they have reached the disk.
  const auto uninstall = [&content = *content_,
                          classes = driver.classes](const LinkedTarget* done) {
    delete done;
    const std::lock_guard lock(content.installing);
    std::error_code ignored;
    for (const auto& [name, bytes] : classes) {
      content.installed.erase(name);
      std::filesystem::remove(fmt::format("{}/{}.class", content.folder, name), ignored);
    }
  };
  const std::shared_ptr<LinkedTarget> linked(new LinkedTarget, uninstall);
  programs::Target& target = linked->target;
  target.purpose = programs::Purpose::judge;
  target.clauses = content_->clauses;
  linked->link = content_->place.store->link(driver.classes.begin()->first, target.program,
                                             as_java(target).names.emplace(), [&target] {
                                               if (!target.clauses.empty())
                                                 set_duties(target.program, target.clauses);
                                             });
  return {linked, &target};
}

}  // namespace heapsum::drivers
