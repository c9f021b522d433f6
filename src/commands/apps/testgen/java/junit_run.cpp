// SPDX-License-Identifier: Apache-2.0
#include "junit_run.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/files.hpp>
#include <heapsum/cage/command.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/jvm/orders.hpp>

#include "junit_jars.hpp"

namespace heapsum::testgen {

namespace {

using testgen::JUnit;

constexpr std::chrono::minutes kCompile{5}, kRun{10};
constexpr std::chrono::milliseconds kMostLate{1500};  // of --timeout

/// Runs the named classes on the JUnit Platform. Few builds have its console, whose options also differ between versions.
constexpr std::string_view kLauncher = "HeapsumLauncher", kLauncherSource = R"(
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.*;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

public final class HeapsumLauncher {
  public static void main(String[] names) {
    LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
    for (String name : names) request.selectors(DiscoverySelectors.selectClass(name));
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    java.io.PrintWriter out = new java.io.PrintWriter(System.out);
    LauncherFactory.create().execute(request.build(), results);
    results.getSummary().printFailuresTo(out);
    results.getSummary().printTo(out);
    out.flush();
    System.exit(0);
  }
}
)";

/// "p/FooTest.java" is class p.FooTest.
std::string class_of(const SourceFile& file) {
  std::string name = file.name.substr(0, file.name.size() - std::string(".java").size());
  std::ranges::replace(name, '/', '.');
  return name;
}

/// JUnit 4: "1) merge_x(p.FooTest)"; JUnit 5: "  JUnit Jupiter:FooTest:merge_x()".
std::string failed_test(const std::string& line) {
  constexpr std::string_view kFive = "JUnit Jupiter:";
  const std::size_t end = line.find('(');
  if (end == std::string::npos) return {};
  const std::size_t five = line.find(kFive);
  if (five != std::string::npos && five < end)
    return line.substr(line.rfind(':', end) + 1, end - line.rfind(':', end) - 1);
  const std::size_t bracket = line.find(") ");
  const bool is_number =
      bracket != std::string::npos && bracket > 0 &&
      std::ranges::all_of(line.substr(0, bracket), [](char c) { return c >= '0' && c <= '9'; });
  return is_number && bracket < end ? line.substr(bracket + 2, end - bracket - 2) : "";
}

/// "OK (3 tests)", "Tests run: 3,  Failures: 2", "[         3 tests started         ]"
std::optional<std::size_t> tests_run(const std::string& line) {
  std::size_t n = 0;
  const char* text = line.c_str();
  if (std::sscanf(text, "OK (%zu test", &n) == 1) return n;
  if (std::sscanf(text, "Tests run: %zu,", &n) == 1) return n;
  const bool is_five = line.find("tests started") != std::string::npos;
  return is_five && std::sscanf(text, "[%zu", &n) == 1 ? std::optional(n) : std::nullopt;
}

/// The test whose method has the line, counted from 1; empty: none has.
std::string test_at(const SourceFile& file, std::size_t line) {
  std::istringstream in(file.text);
  std::string text, test;
  for (std::size_t n = 1; n <= line && std::getline(in, text); ++n) {
    if (text == "  }") test.clear();
    for (const std::string& name : file.tests)
      if (text.ends_with(fmt::format("void {}() throws Throwable {{", name))) test = name;
  }
  return test;
}

std::map<std::string, std::string> refused_by_javac(const std::vector<SourceFile>& files,
                                                    const std::string& output) {
  constexpr std::string_view kError = ": error: ";
  std::map<std::string, std::string> refused;
  std::istringstream in(output);
  for (std::string line; std::getline(in, line);) {
    const std::size_t at = line.find(kError);
    if (at == std::string::npos) continue;
    const std::string place = line.substr(0, at);
    const std::size_t colon = place.rfind(':');
    for (const SourceFile& f : files) {
      if (colon == std::string::npos || !place.substr(0, colon).ends_with("/" + f.name)) continue;
      const std::string test = test_at(f, std::strtoul(place.c_str() + colon + 1, nullptr, 10));
      if (!test.empty())
        refused.try_emplace(test, "javac refuses it: " + line.substr(at + kError.size()));
    }
  }
  return refused;
}

JUnitRun read(const std::string& output) {
  JUnitRun run;
  std::istringstream in(output);
  std::string line, failed;
  while (std::getline(in, line)) {
    if (const auto n = tests_run(line)) run.ran = *n;
    const std::string name = failed_test(line);
    if (!name.empty()) {
      failed = name;
      run.failed[failed];
    } else if (!failed.empty() && line.find("MethodSource") == std::string::npos) {
      const std::size_t arrow = line.find("=> ");
      run.failed[failed] = arrow == std::string::npos ? line : line.substr(arrow + 3);
      failed.clear();
    }
  }
  return run;
}

}  // namespace

namespace {

class JUnitRunner {
 public:
  JUnitRunner(const programs::JavaPlace& java, const std::vector<SourceFile>& files,
              const Settings& settings, std::string class_path, std::string folder)
      : java_(java),
        files_(files),
        settings_(settings),
        folder_(std::move(folder)),
        path_(std::move(class_path)) {}

  Result<JUnitRun, JUnitTrouble> run(Orders orders) {
    say("the tests are compiled");
    for (const SourceFile& f : files_) write_file(source_of(f), f.text);
    jvm::Compilation javac = compilation();
    if (orders == Orders::several)
      write_file(javac.sources.emplace_back(fmt::format("{}/{}.java", folder_, jvm::kOrderClass)),
                 jvm::order_source());
    if (settings_.junit != JUnit::four)
      write_file(javac.sources.emplace_back(fmt::format("{}/{}.java", folder_, kLauncher)),
                 kLauncherSource);
    const cage::RunEnd compiled = jvm::compile(javac, patience(kCompile));
    // javac has the same exit code when its own JVM cannot start.
    if (compiled.ending == cage::Ending::ended && compiled.code != 0 &&
        compiled.output.find(".java:") != std::string::npos)
      return Failure{JUnitTrouble{"they do not compile:\n" + compiled.output, true,
                                  refused_by_javac(files_, compiled.output)}};
    if (!compiled.is_success())
      return Failure{JUnitTrouble{"javac: " + cage::worded(compiled) + "\n" + compiled.output}};
    say("the tests are run");
    return orders == Orders::several ? in_each_order() : once({});
  }

 private:
  Result<JUnitRun, JUnitTrouble> once(std::optional<int> order) const {
    const cage::RunEnd ended = cage::run_program(tests(order), patience(kRun));
    JUnitRun result = read(ended.output);
    if (result.ran != count()) return Failure{JUnitTrouble{not_all(ended)}};
    return result;
  }

  Result<JUnitRun, JUnitTrouble> in_each_order() const {
    JUnitRun all{count(), {}};
    std::map<std::string, int> failures;
    for (int order = 0; order < jvm::kOrders; ++order) {
      auto one = once(order);
      if (!one) return one;
      for (const auto& [test, why] : one.value().failed) {
        all.failed.emplace(test, why);
        ++failures[test];
      }
    }
    for (const auto& [test, times] : failures)
      if (times < jvm::kOrders) all.unsteady[test] = "it depends on the order of Set.of or Map.of";
    return all;
  }

  void say(const char* stage) const {
    if (settings_.on_progress) settings_.on_progress({.doing = stage});
  }

  /// Until --timeout and a little, at most so long.
  cage::Patience patience(std::chrono::minutes at_most) const {
    return settings_.how.budget.until(settings_.latest).extended(kMostLate).within(at_most);
  }

  cage::Walls walls() const {
    return settings_.trust == jvm::Trust::trusted ? cage::Walls::open : cage::Walls::closed;
  }

  std::string source_of(const SourceFile& f) const { return folder_ + "/sources/" + f.name; }

  jvm::Compilation compilation() const {
    jvm::Compilation javac{.home = java_.home,
                           .class_path = path_,
                           .into = folder_,
                           .options = {"-nowarn", "-Xlint:none"},
                           .walls = walls(),
                           .notes = jvm::Notes::dropped};
    for (const SourceFile& f : files_) javac.sources.push_back(source_of(f));
    return javac;
  }

  cage::Command tests(std::optional<int> order) const {
    cage::Command java = jvm::tool(java_.home, "java", path_, folder_);
    java.walls = walls();
    java.words.insert(java.words.end(), {"-ea", "-XX:-OmitStackTraceInFastThrow", "-Xss16m", "-cp",
                                         folder_ + ":" + path_});
    if (order)
      java.words.insert(java.words.end(), {std::string(jvm::kOrderClass), std::to_string(*order)});
    java.words.emplace_back(settings_.junit == JUnit::four ? "org.junit.runner.JUnitCore"
                                                           : kLauncher);
    for (const SourceFile& f : files_)
      if (!f.tests.empty()) java.words.push_back(class_of(f));
    return java;
  }

  std::size_t count() const {
    std::size_t tests = 0;
    for (const SourceFile& f : files_) tests += f.tests.size();
    return tests;
  }

  static std::string not_all(const cage::RunEnd& ended) {
    std::string why = "JUnit did not run all tests: " + cage::worded(ended) + "\n";
    if (!ended.refused.empty())
      why += fmt::format("the sandbox refused {}\n", fmt::join(ended.refused, ", "));
    constexpr std::size_t kShown = 4000;
    return why + ended.output.substr(0, kShown);
  }

  const programs::JavaPlace& java_;
  const std::vector<SourceFile>& files_;
  const Settings& settings_;
  std::string folder_, path_;
};

}  // namespace

Result<JUnitRun, JUnitTrouble> run_junit(const programs::JavaPlace& java,
                                         const std::vector<SourceFile>& files,
                                         const Settings& settings, Orders orders) {
  const auto jars_path = class_path_with_junit(java.class_path, settings.junit);
  if (!jars_path) return Failure{JUnitTrouble{jars_path.error()}};
  if (const std::string lacks = cage::why_no_cage();
      settings.trust == jvm::Trust::caged && !lacks.empty())
    return Failure{JUnitTrouble{fmt::format(
        "the sandbox is not available: {}; --replay trusted runs them without it\n", lacks)}};
  const cage::Scratch folder = cage::temporary_folder();
  return JUnitRunner(java, files, settings, jars_path.value(), folder.path()).run(orders);
}

}  // namespace heapsum::testgen
