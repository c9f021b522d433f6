// SPDX-License-Identifier: Apache-2.0
#include "watch.hpp"

#include <chrono>
#include <thread>

#include <heapsum/base/text_file.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/projects/java_options.hpp>

#include <heapsum/cli/interrupt.hpp>

namespace heapsum::cli {

namespace {

namespace fs = std::filesystem;
constexpr std::chrono::milliseconds kLook{200};

enum class Kinds : std::uint8_t { compiled, with_sources };

/// The classes and specification files below it, or itself.
std::vector<fs::path> files_of(const std::string& part, Kinds kinds = Kinds::compiled) {
  std::error_code failed;
  if (!fs::is_directory(part, failed)) return {part};
  std::vector<fs::path> files;
  for (auto at = fs::recursive_directory_iterator(part, failed);
       !failed && at != fs::recursive_directory_iterator(); at.increment(failed))
    if (at->path().extension() == ".class" || has_extension(at->path().string(), ".jml") ||
        (kinds == Kinds::with_sources && has_extension(at->path().string(), ".java")))
      files.push_back(at->path());
  return files;
}

}  // namespace

Watch::Stamps Watch::now() const {
  std::vector<fs::path> files = files_of(what_.program, Kinds::with_sources);
  for (const std::string& other : what_.more)
    for (fs::path& file : files_of(other, Kinds::with_sources)) files.push_back(std::move(file));
  std::vector<std::string> class_path = jvm::parts_of(java_options(what_).class_path);
  const bool is_name = programs::is_java(what_.program) && !has_extension(what_.program, ".java") &&
                       !what_.program.ends_with(".class");
  if (is_name && class_path.empty()) class_path.emplace_back(".");
  for (const std::string& part : class_path)
    for (fs::path& file : files_of(part)) files.push_back(std::move(file));
  Stamps stamps;
  for (const fs::path& file : files) {
    std::error_code missing, gone;
    const auto written = fs::last_write_time(file, missing);
    const std::uintmax_t size = fs::file_size(file, gone);
    if (!missing && !gone) stamps.emplace(file.string(), std::pair(written, size));
  }
  return stamps;
}

bool Watch::wait() {
  Stamps last = seen_;
  while (!interrupted()) {
    std::this_thread::sleep_for(kLook);
    Stamps here = now();
    const bool is_at_rest = here == last && !here.empty();
    last = std::move(here);
    if (!is_at_rest || last == seen_) continue;
    seen_ = std::move(last);
    return true;
  }
  return false;
}

}  // namespace heapsum::cli
