// SPDX-License-Identifier: Apache-2.0
#include "cache.hpp"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdlib>
#include <fstream>
#include <functional>
#include <memory>
#include <string_view>
#include <thread>
#include <tuple>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "digest.hpp"

namespace heapsum::jvm {

namespace fs = std::filesystem;

namespace {

/// The least that an entry counts for, which bounds the number of entries too.
constexpr std::uintmax_t kSmallestEntry = std::uintmax_t{64} << 10;

/// The XDG base directory specification has relative paths ignored.
fs::path absolute_path_in(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value == '/' ? value : "";
}

bool is_own_folder(const fs::path& folder, mode_t forbidden) {
  struct stat about {};
  return stat(folder.c_str(), &about) == 0 && S_ISDIR(about.st_mode) && about.st_uid == geteuid() &&
         (about.st_mode & forbidden) == 0;
}

void make_private_folders(const fs::path& folder) {
  fs::path above;
  for (const fs::path& name : folder) mkdir((above /= name).c_str(), S_IRWXU);
}

/// Each name and each content is written as its length, a colon and its bytes.
std::string packed(const Bundle& files) {
  std::string all;
  for (const auto& [name, bytes] : files)
    all.append(fmt::format("{}:{}{}:", name.size(), name, bytes.size())).append(bytes);
  return all;
}

std::optional<Bundle> unpacked(std::string_view rest) {
  const auto next = [&]() -> std::optional<std::string_view> {
    std::size_t size = 0;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), size);
    const std::size_t begin = static_cast<std::size_t>(end - rest.data()) + 1;
    if (error != std::errc() || begin > rest.size() || size > rest.size() - begin) return {};
    const std::string_view field = rest.substr(begin, size);
    rest.remove_prefix(begin + size);
    return field;
  };
  Bundle files;
  while (!rest.empty()) {
    const auto name = next();
    const auto bytes = next();
    if (!name || !bytes) return {};
    files.emplace(*name, *bytes);
  }
  return files;
}

std::string checksum(const std::string& key, std::string_view body) {
  return Digest().add(key).add(body).finish();
}

/// True for an entry, and for the temporary file of one.
bool begins_with_key(const std::string& name) {
  return std::min(name.find_first_not_of("0123456789abcdef"), name.size()) == Digest::kDigits;
}

/// Touches a file several times a second, which a suspended process does not.
class Heartbeat {
 public:
  explicit Heartbeat(fs::path file)
      : file_(std::move(file)), thread_([this](const std::stop_token& stop) { beat(stop); }) {}
  Heartbeat(const Heartbeat&) = delete;
  Heartbeat& operator=(const Heartbeat&) = delete;
  ~Heartbeat() {
    thread_.request_stop();
    thread_.join();
    unlink(file_.c_str());
  }

 private:
  void beat(const std::stop_token& stop) const {
    constexpr std::chrono::milliseconds kPause{50};
    close(::open(file_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR));
    for (; !stop.stop_requested(); std::this_thread::sleep_for(kPause))
      utimensat(AT_FDCWD, file_.c_str(), nullptr, 0);
  }

  fs::path file_;
  std::jthread thread_;
};

/// Returns false if the patience is over, or the holder of the lock has stopped touching its file.
bool acquire(int folder, const fs::path& heartbeat, const Budget& patience) {
  constexpr std::chrono::milliseconds kPause{20};
  constexpr std::chrono::seconds kLongestSilence{3};
  fs::file_time_type last_beat;
  Budget until_silent = patience.within(kLongestSilence);
  while (flock(folder, LOCK_EX | LOCK_NB) != 0) {
    if (errno != EWOULDBLOCK) return false;
    std::error_code missing;
    if (const auto beat = fs::last_write_time(heartbeat, missing);
        !missing && beat != std::exchange(last_beat, beat))
      until_silent = patience.within(kLongestSilence);
    if (until_silent.is_expired()) return false;
    std::this_thread::sleep_for(kPause);
  }
  return true;
}

}  // namespace

std::optional<Cache> Cache::open() {
  fs::path base = absolute_path_in("XDG_CACHE_HOME");
  if (base.empty()) {
    // Under sudo, HOME may be another user's, who could not remove what root leaves there.
    const fs::path home = absolute_path_in("HOME");
    if (!is_own_folder(home, 0)) return {};
    base = home / ".cache";
  }
  fs::path folder = base / "heapsum";
  make_private_folders(folder);
  if (!is_own_folder(folder, S_IWGRP | S_IWOTH) || access(folder.c_str(), W_OK) != 0) return {};
  return Cache(std::move(folder));
}

bool Cache::has(const std::string& key) const {
  std::error_code missing;
  return fs::is_regular_file(folder_ / key, missing);
}

std::optional<Bundle> Cache::load(const std::string& key) const {
  const fs::path file = folder_ / key;
  const auto bytes = file_bytes(file, kLargestEntry);
  if (!bytes) return {};
  const std::string_view all = *bytes;
  const std::string_view body = all.substr(std::min(Digest::kDigits, all.size()));
  if (all.substr(0, Digest::kDigits) != checksum(key, body)) {
    unlink(file.c_str());
    return {};
  }
  utimensat(AT_FDCWD, file.c_str(), nullptr, 0);  // trim() reads it as the time of the last use
  return unpacked(body);
}

void Cache::store(const std::string& key, const Bundle& files) const {
  const std::string body = packed(files);
  if (key.size() != Digest::kDigits || Digest::kDigits + body.size() > kLargestEntry) return;
  const fs::path file = folder_ / key;
  std::string temporary = file.string() + ".XXXXXX";
  const int made = mkostemp(temporary.data(), O_CLOEXEC);
  if (made < 0) return;
  close(made);
  // Opened for update, so that the file is not created anew, with other rights, if another run has trimmed it away.
  std::ofstream out(temporary, std::ios::binary | std::ios::in);
  out << checksum(key, body) << body;
  out.close();
  if (!out || rename(temporary.c_str(), file.c_str()) != 0) unlink(temporary.c_str());
  trim();
}

void Cache::exclusively(const std::function<void()>& work, const Budget& patience) const {
  const std::unique_ptr<DIR, void (*)(DIR*)> folder(opendir(folder_.c_str()), [](DIR* open) {
    // A child process may still have the descriptor.
    flock(dirfd(open), LOCK_UN);
    closedir(open);
  });
  const fs::path file = folder_ / "heartbeat";
  std::optional<Heartbeat> heartbeat;
  if (folder && acquire(dirfd(folder.get()), file, patience)) heartbeat.emplace(file);
  work();
}

void Cache::trim() const {
  std::vector<std::tuple<std::time_t, long, std::uintmax_t, std::string>> entries;
  std::error_code failed;
  for (fs::directory_iterator at(folder_, failed), end; !failed && at != end;
       at.increment(failed)) {
    struct stat about {};
    if (begins_with_key(at->path().filename().string()) && lstat(at->path().c_str(), &about) == 0)
      entries.emplace_back(about.st_mtim.tv_sec, about.st_mtim.tv_nsec, about.st_size,
                           at->path().string());
  }
  std::ranges::sort(entries, std::greater());
  std::uintmax_t total = 0;
  for (const auto& [seconds, nanoseconds, size, file] : entries) {
    total += std::max(size, kSmallestEntry);
    if (total > kMostBytes) unlink(file.c_str());
  }
}

}  // namespace heapsum::jvm
