// SPDX-License-Identifier: Apache-2.0
#include <chrono>
#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/replacing.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/projects/java_home.hpp>
#include <heapsum/projects/library.hpp>

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

constexpr std::chrono::minutes kAtMost{1};
constexpr const char* kSource = "heapsum/Any.java";
constexpr const char* kJar = "heapsum-any.jar";

using Files = Result<std::vector<std::string>, std::string>;

/// Returns what a program of the JDK complains of; empty: nothing.
std::string complaint_of(const std::string& name, const cage::RunEnd& end) {
  return end.is_success() ? "" : fmt::format("{}: {}\n{}", name, cage::worded(end), end.output);
}

std::string made(const std::string& home, const std::string& in) {
  const cage::Patience patience{.deadline = cage::Clock::now() + kAtMost};
  const std::string source = fs::path(in) / kSource;
  write_file(source, library()[0].source);
  // For whatever Java the user's code is compiled for.
  const jvm::Compilation javac{.home = home,
                               .sources = {source},
                               .into = in,
                               .options = {"--release", "8", "-Xlint:-options"}};
  if (std::string wrong = complaint_of("javac", jvm::compile(javac, patience)); !wrong.empty())
    return wrong;
  cage::Command jar = jvm::tool(home, "jar", "", in);
  if (!cage::why_no_cage().empty()) jar.walls = cage::Walls::open;
  jar.words.insert(jar.words.end(),
                   {"-c", "-f", (fs::path(in) / kJar).string(), "-C", in, "heapsum"});
  return complaint_of("jar", cage::run_program(jar, patience));
}

/// The source has this sentence in every release, and the jar has the name of the class.
bool is_library_file(std::string_view bytes) {
  const std::string_view sign =
      bytes.starts_with("PK") ? "heapsum/Any.class" : "heapsum takes each call as an input";
  return bytes.find(sign) != std::string_view::npos;
}

}  // namespace

Files write_any(const std::string& folder, const std::string& jdk) {
  const std::string home = compiler_home(java_home(jdk));
  if (home.empty()) return Failure{std::string("there is no javac; name a JDK with --jdk")};
  const OutputKind kind{.name = "the library", .is_earlier_output = is_library_file};
  for (const char* file : {kSource, kJar}) {
    const std::string to = fs::path(folder) / file;
    if (const std::string why = obstacle_to_replacing(to, kind); !why.empty())
      throw WriteFailure(to, why);
  }
  auto scratch = cage::Scratch::make();
  if (!scratch) return Failure{scratch.error()};
  if (std::string wrong = made(home, scratch.value().path()); !wrong.empty()) return Failure{wrong};
  std::vector<std::string> files;
  for (const char* file : {kSource, kJar}) {
    const fs::path to = fs::path(folder) / file;
    std::error_code failed;
    fs::create_directories(to.parent_path(), failed);
    if (failed) return Failure{fmt::format("{}: {}", to.string(), failed.message())};
    const auto bytes = read_file(fs::path(scratch.value().path()) / file);
    if (!bytes) return Failure{bytes.error()};
    write_file(to, bytes.value());
    files.push_back(to.string());
  }
  return files;
}

}  // namespace heapsum::programs
