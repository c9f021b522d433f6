// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/compare/compare.hpp>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <memory>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>

#include <heapsum/base/split.hpp>

namespace heapsum::compare {

namespace {

constexpr const char* kProgram = "gnuplot";

struct Close {
  void operator()(std::FILE* f) const { std::fclose(f); }
};
using File = std::unique_ptr<std::FILE, Close>;

/// The script on standard input, the drawing on standard output, complaints where ours go.
Result<pid_t, std::string> started_gnuplot(int script, int drawing) {
  posix_spawn_file_actions_t streams;
  posix_spawn_file_actions_init(&streams);
  posix_spawn_file_actions_adddup2(&streams, script, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&streams, drawing, STDOUT_FILENO);
  std::string name = kProgram;
  const std::array<char*, 2> words{name.data(), nullptr};
  pid_t child = 0;
  const int error = posix_spawnp(&child, kProgram, &streams, nullptr, words.data(), environ);
  posix_spawn_file_actions_destroy(&streams);
  if (error != 0) return Failure{fmt::format("cannot run gnuplot: {}", std::strerror(error))};
  return child;
}

std::string content(std::FILE* file) {
  std::string all;
  std::array<char, 4096> buffer{};
  while (const std::size_t n = std::fread(buffer.data(), 1, buffer.size(), file))
    all.append(buffer.data(), n);
  return all;
}

}  // namespace

bool has_gnuplot() {
  const char* path = std::getenv("PATH");
  for (const std::string& folder : ended_by(path == nullptr ? "" : path, ":"))
    if (access((std::filesystem::path(folder) / kProgram).c_str(), X_OK) == 0) return true;
  return false;
}

Result<std::string, std::string> drawn(const std::string& script) {
  const File in(std::tmpfile()), out(std::tmpfile());
  if (!in || !out || std::fwrite(script.data(), 1, script.size(), in.get()) != script.size() ||
      std::fflush(in.get()) != 0)
    return Failure{fmt::format("no temporary file for gnuplot: {}", std::strerror(errno))};
  std::rewind(in.get());

  const auto child = started_gnuplot(fileno(in.get()), fileno(out.get()));
  if (!child) return Failure{child.error()};
  int status = 0;
  while (waitpid(child.value(), &status, 0) < 0 && errno == EINTR) {
  }
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
    return Failure{std::string("gnuplot could not draw the plot")};
  std::rewind(out.get());
  return content(out.get());
}

}  // namespace heapsum::compare
