// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/javac.hpp>

#include <filesystem>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/read_files.hpp>
#include <heapsum/jvm/java.hpp>

#include "cache/cache.hpp"
#include "cache/digest.hpp"
#include "cache/keys.hpp"
#include "compiler.hpp"

namespace heapsum::jvm {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kMostClassFiles = 10'000;
constexpr const char* kNotes = "notes";  // in an entry, beside the class files

/// The notes of javac name files by their paths, so an entry with notes serves the same paths only.
std::string key_with_paths(const std::string& key, const Compilation& what) {
  Digest digest;
  digest.add(key);
  for (const std::string& source : what.sources) digest.add(source);
  for (const std::string& part : parts_of(what.class_path)) digest.add(part);
  return digest.finish();
}

std::optional<cage::RunEnd> restore(const Cache& cache, const std::string& key,
                                    const Compilation& what) {
  auto files = cache.load(key);
  if (!files) files = cache.load(key_with_paths(key, what));
  if (!files) return {};
  cage::RunEnd end{.ending = cage::Ending::ended};
  if (auto notes = files->extract(kNotes)) end.output = std::move(notes.mapped());
  write_bundle(*files, what.into);
  return end;
}

void remember(const Cache& cache, const std::string& key, const Compilation& what,
              const std::string& notes) {
  auto files = class_files_below(what.into, Cache::kLargestEntry);
  // An input that was saved while javac ran may have been read in either state.
  if (!files || compilation_key(what) != key) return;
  if (!notes.empty()) files->emplace(kNotes, notes);
  cache.store(notes.empty() ? key : key_with_paths(key, what), *files);
}

/// Writes javac's archive into a folder, and returns the options that make the JVM use it.
std::vector<std::string> unpack_archive(const Cache& cache, const Compilation& what) {
  const auto files = cache.load(jdk_key(what.home, kJavacArchive));
  if (!files || files->empty()) return {};
  try {
    write_bundle(*files, what.into);
  } catch (const WriteFailure&) {
    return {};  // only the cache is lost
  }
  // A JVM that cannot use the archive goes on without it, and its warning is no message of javac.
  return {fmt::format("-XX:SharedArchiveFile={}", kJavacArchive), "-Xshare:auto", "-Xlog:disable"};
}

/// javac reports a class file that it cannot write like a mistake in its source.
void check_writes(const cage::RunEnd& end, const Compilation& what) {
  constexpr std::string_view kFailed = ": error: error while writing ";
  const std::size_t at = end.output.find(kFailed);
  if (at == std::string::npos) return;
  const std::size_t from = at + kFailed.size();
  throw WriteFailure(what.into, end.output.substr(from, end.output.find('\n', from) - from));
}

/// javac reads the sources that it is given, and those on the class path whose classes it has written.
void note_sources(const Compilation& what) {
  for (const std::string& source : what.sources) note_read(source);
  std::vector<std::string> folders = parts_of(what.class_path);
  std::error_code failed;
  std::erase_if(folders, [&](const std::string& part) { return !fs::is_directory(part, failed); });
  for (fs::recursive_directory_iterator at(what.into, failed), end; !failed && at != end;
       at.increment(failed))
    for (const std::string& folder : folders)
      note_read(folder / at->path().lexically_relative(what.into).replace_extension(".java"));
}

}  // namespace

cage::Command javac_command(const Compilation& what, const std::vector<std::string>& for_jvm) {
  std::error_code missing;
  // Some runtimes have the compiler's module, but not its launcher.
  const bool has_launcher = fs::exists(what.home + "/bin/javac", missing);
  cage::Command javac =
      tool(what.home, has_launcher ? "javac" : "java", what.class_path, what.into);
  javac.readable.insert(javac.readable.end(), what.sources.begin(), what.sources.end());
  javac.limits.files = kMostClassFiles;
  javac.walls = cage::why_no_cage().empty() ? what.walls : cage::Walls::open;
  std::vector<std::string>& words = javac.words;
  for (const std::string& option : for_jvm) words.push_back(has_launcher ? "-J" + option : option);
  if (!has_launcher) words.insert(words.end(), {"-m", "jdk.compiler/com.sun.tools.javac.Main"});
  // Without a processor path of its own, javac loads plug-ins from the class path, even with -proc:none.
  words.insert(words.end(),
               {"-proc:none", "-processorpath", "", "-encoding", "UTF-8", "-d", what.into, "-cp",
                fmt::format("{}", fmt::join(parts_of(what.class_path), ":"))});
  words.insert(words.end(), what.options.begin(), what.options.end());
  words.insert(words.end(), what.sources.begin(), what.sources.end());
  return javac;
}

cage::RunEnd compile(const Compilation& what, const cage::Patience& patience) {
  const std::optional<Cache> cache = Cache::open();
  const std::string key = cache ? compilation_key(what) : "";
  if (cache && !key.empty())
    if (auto restored = restore(*cache, key, what)) {
      note_sources(what);
      return *std::move(restored);
    }
  const auto for_jvm = cache ? unpack_archive(*cache, what) : std::vector<std::string>();
  cage::RunEnd end = cage::run_program(javac_command(what, for_jvm), patience);
  std::error_code missing;
  fs::remove(fs::path(what.into) / kJavacArchive, missing);
  if (!end.is_success()) {
    check_writes(end, what);
    return end;
  }
  note_sources(what);
  if (what.notes == Notes::dropped) end.output.clear();
  if (cache && !key.empty()) remember(*cache, key, what, end.output);
  return end;
}

}  // namespace heapsum::jvm
