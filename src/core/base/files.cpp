// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/files.hpp>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <iostream>
#include <memory>

#include <sys/stat.h>

#include <fmt/format.h>

#include <heapsum/base/read_files.hpp>

#include "staged_file.hpp"

namespace heapsum {

namespace {

constexpr std::size_t kLargestFile = std::size_t{64} << 20;

struct Close {
  void operator()(std::FILE* f) const {
    if (f != stdin) std::fclose(f);
  }
};
using File = std::unique_ptr<std::FILE, Close>;

Failure<std::string> complaint(const std::string& name, const std::string& why) {
  return Failure{fmt::format("{}: error: {}\n", name, why)};
}

/// Returns why it fails, or nothing.
std::string flush_standard_output() {
  if (std::cout.flush() && std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return {};
  // Why it failed may be forgotten by now: it fails once more.
  std::cout.clear();
  errno = 0;
  std::cout << '\n' << std::flush;
  return errno == 0 ? "not everything was written" : std::strerror(errno);
}

}  // namespace

Result<std::string, std::string> read_file(const std::string& name) {
  const std::string shown = name == "-" ? "<stdin>" : name;
  const File file(name == "-" ? stdin : std::fopen(name.c_str(), "rb"));
  if (!file) return complaint(shown, fmt::format("cannot be read: {}", std::strerror(errno)));
  struct stat status {};
  if (fstat(fileno(file.get()), &status) == 0 && S_ISDIR(status.st_mode))
    return complaint(shown, "is a directory, not a file");
  note_read(name == "-" ? "/dev/stdin" : name);
  std::string text;
  std::string buffer(std::size_t{1} << 16, '\0');
  while (const std::size_t n = std::fread(buffer.data(), 1, buffer.size(), file.get())) {
    text.append(buffer, 0, n);
    if (text.size() > kLargestFile) return complaint(shown, "is larger than 64 MB");
  }
  if (std::ferror(file.get()) != 0)
    return complaint(shown, fmt::format("cannot be read: {}", std::strerror(errno)));
  return text;
}

WriteFailure::WriteFailure(const std::string& file, const std::string& why)
    : std::runtime_error(fmt::format("heapsum: error: cannot write to {}: {}\n", file, why)) {}

void write_file(const std::string& file, std::string_view bytes) {
  std::error_code failed;
  if (const auto folder = std::filesystem::path(file).parent_path(); !folder.empty())
    std::filesystem::create_directories(folder, failed);
  if (failed) throw WriteFailure(file, failed.message());
  StagedFile staged(file);
  staged.sputn(bytes.data(), std::ssize(bytes));
  if (!staged.commit()) throw WriteFailure(file, std::strerror(staged.error()));
}

Output::Output(const std::string& file)
    : file_name_(file.empty() ? "standard output" : file),
      file_(file.empty() ? nullptr : std::make_unique<StagedFile>(file)),
      stream_(file_.get()) {}

Output::~Output() = default;

std::string Output::failure() const {
  if (file_ && was_read(file_name_)) return std::string(kIsInput);
  return file_ && file_->error() != 0 ? std::strerror(file_->error()) : "";
}

std::ostream& Output::stream() { return file_ ? stream_ : std::cout; }

bool Output::finish() {
  if (file_ && !was_read(file_name_) && file_->commit()) return true;
  const std::string why = file_ ? failure() : flush_standard_output();
  if (!why.empty()) std::fputs(WriteFailure(file_name_, why).what(), stderr);
  return why.empty();
}

}  // namespace heapsum
