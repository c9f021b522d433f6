// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/drivers.hpp>

#include <charconv>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/lower/store.hpp>
#include <heapsum/programs/java_home.hpp>

#include "../contracts/contracts.hpp"
#include "planner.hpp"

namespace heapsum::programs {

namespace {

constexpr int kMostCompilations = 4;
constexpr const char* kRefused = "javac refuses the calls that were generated for it";

struct Driver {
  std::string package{}, name{}, obstacle{};
  Script script{};
  std::vector<DriverLine> source{};
};

struct LinkedTarget {
  Target target{};
  lower::Store::Link link{};
};

/// The store has the drivers of all batches, so the name of one depends on its code alone.
std::string driver_class(const Driver& driver) {
  std::string all = driver.package;
  for (const DriverLine& line : driver_source(driver.script, {})) all += line.text + '\n';
  return fmt::format("{}{:016x}", kDriver, std::hash<std::string>{}(all));
}

/// Each driver has a source file of its own, so that an error of javac names it.
std::vector<std::string> write_sources(const std::vector<Driver>& drivers,
                                       const std::string& folder) {
  std::vector<std::string> files;
  std::set<std::string> names;
  for (const Driver& d : drivers) {
    if (!d.obstacle.empty() || !names.insert(d.name).second) continue;
    files.push_back(fmt::format("{}/{}.java", folder, d.name));
    std::ostringstream out;
    if (!d.package.empty()) out << "package " << classfile::java_name(d.package) << "; ";
    for (const DriverLine& line : d.source) out << line.text << '\n';
    write_file(files.back(), out.view());
  }
  return files;
}

/// A statement that javac refuses, as raw types can cause, is taken out. Returns false if the output names none.
bool remove_refused(const std::string& output, std::vector<Driver>& drivers) {
  constexpr std::string_view kSuffix = ".java:";
  bool any = false;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t error = line.find(": error");
    const std::size_t name = line.rfind(kDriver, error);
    const std::size_t suffix = line.rfind(kSuffix, error);
    if (error == std::string::npos || name == std::string::npos || suffix == std::string::npos)
      continue;
    std::size_t number = 0;
    std::from_chars(&line[suffix + kSuffix.size()], &line[error], number);
    for (Driver& d : drivers) {
      if (line.compare(name, suffix - name, d.name) != 0 || number == 0 || number > d.source.size())
        continue;
      any = true;
      if (DriverLine& refused = d.source[number - 1]; refused.is_optional)
        refused.text = "if (true) return false;";
      else
        d.obstacle = kRefused;
    }
  }
  return any;
}

/// Returns the folder with the class files, or why there is none.
Result<std::string, std::string> compile_all(std::vector<Driver>& drivers, const JavaPlace& place,
                                             const std::string& folder,
                                             const cage::Patience& patience) {
  for (int n = 0; n < kMostCompilations; ++n) {
    const jvm::Compilation what{.home = compiler_home(place.home),
                                .sources = write_sources(drivers, folder),
                                .class_path = place.class_path,
                                .into = fmt::format("{}/classes{}", folder, n),
                                .options = {"-g", "-nowarn", "-implicit:none", "-Xmaxerrs", "2000"},
                                .notes = jvm::Notes::dropped};
    std::error_code failed;
    std::filesystem::create_directory(what.into, failed);
    if (failed) throw WriteFailure(what.into, failed.message());
    if (what.sources.empty()) return what.into;
    if (what.home.empty()) return Failure{std::string("there is no javac to compile the calls")};
    const cage::RunEnd end = jvm::compile(what, patience);
    if (end.is_success()) return what.into;
    if (!remove_refused(end.output, drivers))
      return Failure{fmt::format(
          "the calls cannot be compiled: {}",
          end.output.empty() ? cage::worded(end) : end.output.substr(0, end.output.find('\n')))};
  }
  return Failure{std::string(kRefused)};
}

}  // namespace

struct Drivers::Content {
  std::vector<Driver> drivers{};
  std::optional<cage::Scratch> scratch{};
  JavaPlace place{};
  std::vector<ClausePlace> clauses{};
  std::shared_ptr<lower::Store> store{};
};

Drivers::Drivers(std::unique_ptr<Content> content) : content_(std::move(content)) {}
Drivers::~Drivers() = default;

Result<std::unique_ptr<Drivers>, std::string> Drivers::make(Api& api, const JavaPlace& place,
                                                            const std::vector<DriverWish>& wishes,
                                                            const cage::Patience& patience) {
  auto content = std::make_unique<Content>();
  FieldUses uses(api);
  for (const DriverWish& wish : wishes) {
    Driver driver{driver_package(wish.owner)};
    if (auto script = Planner(api, uses, wish).script()) {
      driver.script = std::move(script).value();
      driver.name = driver_class(driver);
      driver.source = driver_source(driver.script, driver.name);
    } else {
      driver.obstacle = script.error();
    }
    content->drivers.push_back(std::move(driver));
  }
  content->scratch.emplace(cage::temporary_folder());
  const auto folder = compile_all(content->drivers, place, content->scratch->path(), patience);
  if (!folder) return Failure{folder.error()};
  content->place = {folder.value() + ":" + place.class_path, place.home};
  content->store = place.store;
  if (auto wrong = place.store->add(folder.value(), place.class_path, place.home))
    return Failure{*std::move(wrong)};
  return std::unique_ptr<Drivers>(new Drivers(std::move(content)));
}

void Drivers::use_clauses(std::vector<ClausePlace> clauses) {
  content_->clauses = std::move(clauses);
}

const std::string& Drivers::obstacle(std::size_t wish) const {
  return content_->drivers[wish].obstacle;
}

const JavaPlace& Drivers::place() const { return content_->place; }

std::shared_ptr<const Target> Drivers::target(std::size_t wish) const {
  const Driver& driver = content_->drivers[wish];
  const auto linked = std::make_shared<LinkedTarget>();
  Target& target = linked->target;
  target.purpose = Purpose::judge;
  target.clauses = content_->clauses;
  linked->link =
      content_->store->link(driver.package + (driver.package.empty() ? "" : "/") + driver.name,
                            target.program, target.java.emplace(), [&target] {
                              if (!target.clauses.empty())
                                set_duties(target.program, target.clauses);
                            });
  return {linked, &target};
}

std::vector<std::string> Drivers::java(std::size_t wish, const java::Scenario& scenario,
                                       Notation notation) const {
  return chosen_java(content_->drivers[wish].script, scenario, notation);
}

}  // namespace heapsum::programs
