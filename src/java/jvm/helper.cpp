// SPDX-License-Identifier: Apache-2.0
#include "helper.hpp"

#include <array>
#include <filesystem>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/cage/scratch.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/orders.hpp>
#include <heapsum/jvm/replay.hpp>

#include "cache/cache.hpp"
#include "cache/keys.hpp"
#include "compiler.hpp"

namespace heapsum::jvm {

namespace {

// The helper takes about 5 seconds to compile. A busy machine stretches that, so no clock limits it.
constexpr std::size_t kProcessorSecondsOfJavac = 120;
// The javac of another process may hang while that process runs.
constexpr std::chrono::minutes kForOtherProcess{2};
constexpr std::chrono::milliseconds kLookForPatience{20};

constexpr std::string_view kReplay =
#include <embedded/jvm/helper/Replay.java.inc>
    ;
constexpr std::string_view kReflection =
#include <embedded/jvm/helper/Reflection.java.inc>
    ;
constexpr std::string_view kLines =
#include <embedded/jvm/helper/Lines.java.inc>
    ;
constexpr std::string_view kKeys =
#include <embedded/jvm/helper/Keys.java.inc>
    ;
constexpr std::string_view kState =
#include <embedded/jvm/helper/State.java.inc>
    ;
constexpr std::string_view kUnknown =
#include <embedded/jvm/helper/Unknown.java.inc>
    ;
constexpr std::string_view kProgramLoader =
#include <embedded/jvm/helper/ProgramLoader.java.inc>
    ;
constexpr std::string_view kWorkFolder =
#include <embedded/jvm/helper/WorkFolder.java.inc>
    ;
constexpr std::string_view kStopwatch =
#include <embedded/jvm/helper/Stopwatch.java.inc>
    ;
constexpr std::string_view kOrder =
#include <embedded/jvm/helper/HeapsumOrder.java.inc>
    ;
constexpr std::string_view kByAsm =
#include <embedded/jvm/helper/asm/Changes.java.inc>
    ;
constexpr std::string_view kByClassfile =
#include <embedded/jvm/helper/classfile/Changes.java.inc>
    ;
constexpr std::string_view kProbingByAsm =
#include <embedded/jvm/helper/asm/Probing.java.inc>
    ;
constexpr std::string_view kProbingByClassfile =
#include <embedded/jvm/helper/classfile/Probing.java.inc>
    ;
constexpr std::string_view kBranchingByAsm =
#include <embedded/jvm/helper/asm/Branching.java.inc>
    ;
constexpr std::string_view kBranchingByClassfile =
#include <embedded/jvm/helper/classfile/Branching.java.inc>
    ;
constexpr auto kFuzzing = std::to_array<std::pair<const char*, const char*>>({

#include <embedded/fuzzer_sources.inc>
});

/// The helper rewrites class files with a library of the JDK: ASM up to Java 24, java.lang.classfile from 24 on.
struct Variant {
  Bundle sources;
  std::vector<std::string> options;  // for javac and for the JVM

  Variant(std::string_view changes, std::string_view probing, std::string_view branching,
          std::vector<std::string> needed)
      : options(std::move(needed)) {
    sources.emplace("Replay.java", kReplay);
    sources.emplace("Reflection.java", kReflection);
    sources.emplace("Lines.java", kLines);
    sources.emplace("Keys.java", kKeys);
    sources.emplace("State.java", kState);
    sources.emplace("Unknown.java", kUnknown);
    sources.emplace("ProgramLoader.java", kProgramLoader);
    sources.emplace("WorkFolder.java", kWorkFolder);
    sources.emplace("Stopwatch.java", kStopwatch);
    sources.emplace("HeapsumOrder.java", kOrder);
    sources.emplace("Changes.java", changes);
    sources.emplace("Probing.java", probing);
    sources.emplace("Branching.java", branching);
    sources.insert(kFuzzing.begin(), kFuzzing.end());
  }

  [[nodiscard]] std::vector<std::string> javac_options() const {
    std::vector<std::string> all = options;
    // Concatenation by invokedynamic would be linked anew at each start of the helper.
    all.insert(all.end(), {"-nowarn", "-XDstringConcat=inline"});
    return all;
  }

  [[nodiscard]] std::string key(const std::string& home) const {
    std::string all = fmt::format("{}", fmt::join(javac_options(), " "));
    for (const auto& [name, text] : sources) all.append(name).append(text);
    return jdk_key(home, all);
  }
};

/// Compiles the helper. With a cache, this run of javac also writes the archive that later runs start from: it sees our
/// own sources only, so no input of a user can influence the archive.
Result<Helper, std::string> built(const Variant& variant, const std::string& home,
                                  const std::optional<Cache>& cache,
                                  const cage::Patience& patience) {
  const cage::Scratch scratch = cage::temporary_folder();
  const std::string& folder = scratch.path();
  write_bundle(variant.sources, folder);
  Compilation what{.home = home, .into = folder, .options = variant.javac_options()};
  for (const auto& [name, text] : variant.sources)
    what.sources.push_back(fmt::format("{}/{}", folder, name));

  const auto javac = [&](const std::vector<std::string>& for_jvm) {
    cage::Command command = javac_command(what, for_jvm);
    command.limits.processor_seconds = kProcessorSecondsOfJavac;
    return command;
  };
  Bundle archive;
  cage::RunEnd end;
  if (cache) {
    cage::Command dumping = javac({fmt::format("-XX:ArchiveClassesAtExit={}", kJavacArchive)});
    dumping.limits.file = Cache::kLargestEntry;
    end = cage::run_program(dumping, patience);
    if (auto bytes = file_bytes(std::filesystem::path(folder) / kJavacArchive, dumping.limits.file);
        bytes && end.is_success())
      archive.emplace(kJavacArchive, std::move(*bytes));
  }
  // A JVM that cannot write archives refuses to start when it is asked for one.
  const bool is_rejected = end.output.contains(".java:");
  if (!end.is_success() && !is_rejected) end = cage::run_program(javac({}), patience);
  auto classes = end.is_success() ? class_files_below(folder, Cache::kLargestEntry) : std::nullopt;
  if (!classes) {
    const std::string line = end.output.substr(0, end.output.find('\n'));
    return Failure{fmt::format("java does not start: {}{}{}", cage::worded(end),
                               line.empty() ? "" : ": ", line)};
  }
  if (cache) {
    cache->store(jdk_key(home, kJavacArchive), archive);
    cache->store(variant.key(home), *classes);
  }
  return Helper{std::move(*classes), variant.options};
}

Result<Helper, std::string> loaded_or_built(const std::string& home,
                                            const cage::Patience& patience) {
  const Variant by_asm(kByAsm, kProbingByAsm, kBranchingByAsm,
                       {"--add-exports", "java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED"});
  const Variant by_classfile(kByClassfile, kProbingByClassfile, kBranchingByClassfile, {});
  const std::string archive = jdk_key(home, kJavacArchive);
  const std::optional<Cache> cache = archive.empty() ? std::nullopt : Cache::open();
  const auto loaded = [&]() -> std::optional<Helper> {
    for (const Variant* variant : {&by_asm, &by_classfile})
      if (auto classes = cache->has(archive) ? cache->load(variant->key(home)) : std::nullopt)
        return Helper{std::move(*classes), variant->options};
    return {};
  };
  const auto compiled = [&] {
    auto helper = built(by_asm, home, cache, patience);
    return helper ? helper : built(by_classfile, home, cache, patience);
  };
  if (!cache) return compiled();
  if (auto helper = loaded()) return *std::move(helper);
  // Concurrent runs wait for the first one, and then find its result.
  Result<Helper, std::string> result = Helper{};
  cache->exclusively(
      [&] {
        auto helper = loaded();
        result = helper ? Result<Helper, std::string>(*std::move(helper)) : compiled();
      },
      patience.within(kForOtherProcess));
  return result;
}

}  // namespace

std::string_view reflection_source() { return kReflection; }
std::string_view order_source() { return kOrder; }

Result<Helper, std::string> helper_for(const std::string& home, const cage::Patience& patience) {
  // The first of several JVMs compiles for all, also without a cache. The JDK may be updated under --watch.
  static std::timed_mutex one_at_a_time;
  static std::map<std::string, Helper> by_jdk;
  std::unique_lock lock(one_at_a_time, std::defer_lock);
  while (!lock.try_lock_for(kLookForPatience))
    if (patience.is_expired()) return Failure{std::string("java does not start: it was cancelled")};
  const std::string jdk = home + jdk_key(home, "helper");
  if (const auto known = by_jdk.find(jdk); known != by_jdk.end()) return known->second;
  auto helper = loaded_or_built(home, patience);
  if (helper) by_jdk.emplace(jdk, helper.value());
  return helper;
}

}  // namespace heapsum::jvm
