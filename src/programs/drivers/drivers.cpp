// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/drivers.hpp>

#include <charconv>
#include <filesystem>
#include <map>
#include <optional>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/programs/java_home.hpp>

#include "../contracts/contracts.hpp"
#include "../read.hpp"
#include "planner.hpp"

namespace heapsum::programs {

namespace {

constexpr int kMostCompilations = 4;
constexpr const char* kRefused = "javac refuses the calls that were generated for it";

struct Driver {
  std::string package{}, obstacle{};
  Script script{};
  std::vector<DriverLine> source{};
};

std::string driver_class(std::size_t wish) { return fmt::format("{}{}", kDriver, wish); }

/// Each driver has a source file of its own, so that an error of javac names it.
std::vector<std::string> write_sources(const std::vector<Driver>& drivers,
                                       const std::string& folder) {
  std::vector<std::string> files;
  for (std::size_t i = 0; i < drivers.size(); ++i) {
    const Driver& d = drivers[i];
    if (!d.obstacle.empty()) continue;
    files.push_back(fmt::format("{}/{}.java", folder, driver_class(i)));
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
    std::size_t wish = drivers.size();
    std::size_t number = 0;
    std::from_chars(&line[name + kDriver.size()], &line[error], wish);
    std::from_chars(&line[suffix + kSuffix.size()], &line[error], number);
    if (wish >= drivers.size() || number == 0 || number > drivers[wish].source.size()) continue;
    any = true;
    if (DriverLine& refused = drivers[wish].source[number - 1]; refused.is_optional)
      refused.text = "if (true) return false;";
    else
      drivers[wish].obstacle = kRefused;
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
  std::optional<classfile::ClassPath> classes{};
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
      driver.source = driver_source(driver.script, driver_class(content->drivers.size()));
    } else {
      driver.obstacle = script.error();
    }
    content->drivers.push_back(std::move(driver));
  }
  content->scratch.emplace(cage::temporary_folder());
  const auto folder = compile_all(content->drivers, place, content->scratch->path(), patience);
  if (!folder) return Failure{folder.error()};
  content->place = {folder.value() + ":" + place.class_path, place.home};
  auto classes = classfile::ClassPath::open(content->place.class_path, place.home);
  if (!classes) return Failure{render(classes.error())};
  content->classes.emplace(std::move(classes).value());
  return std::unique_ptr<Drivers>(new Drivers(std::move(content)));
}

void Drivers::use_clauses(std::vector<ClausePlace> clauses) {
  content_->clauses = std::move(clauses);
}

const std::string& Drivers::obstacle(std::size_t wish) const {
  return content_->drivers[wish].obstacle;
}

const JavaPlace& Drivers::place() const { return content_->place; }

/// The driver builds all objects itself, so it needs no facts about inputs. An entry named main is a first call.
Result<Target, std::string> Drivers::target(std::size_t wish, const lower::Demand& demand) const {
  const std::string& package = content_->drivers[wish].package;
  assumptions::Facts none(*content_->classes, {}, {});
  lower::Start start;
  start.entry = fmt::format("{}{}{}.main", classfile::java_name(package),
                            package.empty() ? "" : ".", driver_class(wish));
  start.unfit = syntax::Unfit::nothing;
  start.keeps_output = false;
  start.makes_stubs = true;
  start.facts = &none;
  auto made = lower::lower_on_demand(*content_->classes, start, demand);
  if (!made) return Failure{made.error()};
  lower::OnDemand lowered = std::move(made).value();
  Wanted wanted;
  wanted.purpose = Purpose::judge;
  Target target = java_target(wanted, std::move(lowered.lowered));
  target.deferred = std::move(lowered.deferred);
  target.clauses = content_->clauses;
  set_duties(target.program, target.clauses);
  return target;
}

std::vector<std::string> Drivers::java(std::size_t wish, const java::Scenario& scenario,
                                       Notation notation) const {
  return chosen_java(content_->drivers[wish].script, scenario, notation);
}

}  // namespace heapsum::programs
