// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cluster/checkpoint.hpp>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <list>
#include <set>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/cluster/codec.hpp>

#include "hashes.hpp"

namespace heapsum::cluster {

namespace {

constexpr std::string_view kSignature = "heapsum checkpoint ";
constexpr std::size_t kRecordHead = 8;  // its length, and its checksum
constexpr std::chrono::seconds kBetweenSyncs{5};

std::string first_line() { return fmt::format("{}{}\n", kSignature, kCheckpointVersion); }

std::string record_of(const std::string& payload) {
  return word_bytes(static_cast<std::uint32_t>(payload.size())) + word_bytes(checksum_of(payload)) +
         payload;
}

std::uint64_t size_of(int file) {
  struct stat status {};
  return fstat(file, &status) == 0 ? static_cast<std::uint64_t>(status.st_size) : 0;
}

/// Returns fewer bytes at the end of the file.
std::string read_at(int file, std::uint64_t at, std::size_t count) {
  std::string bytes(count, '\0');
  std::size_t done = 0;
  while (done < count) {
    const ssize_t got = pread(file, &bytes[done], count - done, static_cast<off_t>(at + done));
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    done += static_cast<std::size_t>(got);
  }
  bytes.resize(done);
  return bytes;
}

/// A file system without locks protects nothing.
bool is_locked_by_another(int file) {
  struct flock whole {};
  whole.l_type = F_WRLCK;
  return fcntl(file, F_SETLK, &whole) != 0 && (errno == EACCES || errno == EAGAIN);
}

std::string mismatch(const Identity& stored, const Identity& job) {
  if (stored.options != job.options)
    return fmt::format("it was made with other options\n  hint: they were: {}", stored.options);
  return stored.program == job.program ? "" : "it was made for another program";
}

std::string free_name(const std::string& file) {
  std::error_code missing;
  std::string name = file + ".old";
  for (int n = 2; std::filesystem::exists(name, missing); ++n)
    name = fmt::format("{}.old{}", file, n);
  return name;
}

}  // namespace

Result<std::unique_ptr<Checkpoint>, std::string> Checkpoint::open(const std::string& file,
                                                                  const Identity& job,
                                                                  Opening how) {
  const auto refusal = [&](const std::string& why) {
    return Failure{fmt::format("{}: error: cannot use this checkpoint: {}\n", file, why)};
  };
  const int descriptor = ::open(file.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
  if (descriptor < 0) return refusal(std::strerror(errno));
  std::unique_ptr<Checkpoint> it(new Checkpoint(file, descriptor));
  if (is_locked_by_another(descriptor)) return refusal("another job is writing it");
  std::optional<Identity> stored;
  if (const std::string wrong = it->read_head(stored); !wrong.empty()) return refusal(wrong);
  if (!stored) {
    if (ftruncate(descriptor, 0) != 0 || !it->append(first_line() + record_of(encoded(job))))
      return refusal(std::strerror(errno));
    return it;
  }
  if (how == Opening::create) return refusal("it exists already\n  hint: --resume goes on from it");
  if (const std::string wrong = mismatch(*stored, job); !wrong.empty()) return refusal(wrong);
  if (stored->build == job.build) {
    it->cut_damaged_tail();
    return it;
  }
  // Another build may fork in another order, so its units would name other states.
  const std::string kept = free_name(file);
  if (std::rename(file.c_str(), kept.c_str()) != 0) return refusal(std::strerror(errno));
  fmt::print(stderr,
             "{}: warning: heapsum {} made this checkpoint, so its units are done again\n  hint: "
             "that build can still resume from {}\n",
             file, stored->build, kept);
  return open(file, job, how);
}

Checkpoint::~Checkpoint() {
  fdatasync(file_);
  close(file_);
}

/// Finds nothing where a kill came before the head was whole. Returns what is wrong, or nothing.
std::string Checkpoint::read_head(std::optional<Identity>& found) {
  const std::string expected = first_line(), line = read_at(file_, 0, expected.size());
  if (!expected.starts_with(line))
    return line.starts_with(kSignature)
               ? fmt::format("this heapsum reads only version {}", kCheckpointVersion)
               : "it is another kind of file";
  const auto head = record_at(expected.size());
  if (!head) return ends_within(expected.size()) ? "" : "its head is damaged";
  try {
    found = decoded<Identity>(head->payload);
  } catch (const cereal::Exception&) {
    return "its head is damaged";
  }
  first_ = head->end;
  return {};
}

bool Checkpoint::ends_within(std::uint64_t record) const {
  const std::string head = read_at(file_, record, kRecordHead);
  return head.size() < kRecordHead || record + kRecordHead + word_in(head) > size_of(file_);
}

std::optional<Checkpoint::Record> Checkpoint::record_at(std::uint64_t at) const {
  if (ends_within(at)) return {};
  const std::string head = read_at(file_, at, kRecordHead);
  std::string payload = read_at(file_, at + kRecordHead, word_in(head));
  if (payload.empty() || checksum_of(payload) != word_in(head.substr(4))) return {};
  const std::uint64_t end = at + kRecordHead + payload.size();
  return Record{std::move(payload), end};
}

void Checkpoint::cut_damaged_tail() {
  stored_ = first_;
  while (const auto record = record_at(stored_)) stored_ = record->end;
  if (!ends_within(stored_))
    fmt::print(
        stderr,
        "{}: warning: the checkpoint is damaged at byte {}, and later units are done again\n",
        name_, stored_);
  has_failed_ = ftruncate(file_, static_cast<off_t>(stored_)) != 0;
}

bool Checkpoint::append(const std::string& bytes) const {
  for (std::size_t done = 0; done < bytes.size();) {
    const ssize_t put = write(file_, &bytes[done], bytes.size() - done);
    if (put < 0 && errno == EINTR) continue;
    if (put <= 0) return false;
    done += static_cast<std::size_t>(put);
  }
  return true;
}

void Checkpoint::add(const Report& report) {
  const std::string record = record_of(encoded(report));
  const std::lock_guard lock(mutex_);
  if (has_failed_) throw WriteFailure(name_, "its last record is incomplete");
  has_failed_ = !append(record);
  if (has_failed_) throw WriteFailure(name_, std::strerror(errno));
  if (const auto now = std::chrono::steady_clock::now(); now >= sync_at_) {
    if (fdatasync(file_) != 0 && errno != EINVAL) throw WriteFailure(name_, std::strerror(errno));
    sync_at_ = now + kBetweenSyncs;
  }
}

void Checkpoint::each_report(const std::function<void(std::uint64_t, Report&)>& visit) const {
  for (std::uint64_t at = first_; at < stored_;) {
    const Record record = record_at(at).value();
    auto report = decoded<Report>(record.payload);
    visit(at, report);
    at = record.end;
  }
}

std::optional<std::string> Checkpoint::find(const Unit& unit) {
  const std::lock_guard lock(mutex_);
  if (!index_) {
    index_.emplace();
    each_report([&](std::uint64_t at, const Report& report) {
      if (report.done.size() == 1 && report.open.empty()) index_->emplace(report.done[0], at);
    });
  }
  const auto found = index_->find(unit);
  if (found == index_->end()) return {};
  return decoded<Report>(record_at(found->second).value().payload).data;
}

std::vector<Unit> Checkpoint::replay(const Unit& root,
                                     const std::function<void(const std::string&)>& use) {
  std::set<Unit> open{root};
  // A unit that was split off can be finished before the report that opens it.
  struct Early {
    std::uint64_t at;
    std::vector<Unit> done;
  };
  std::list<Early> early;
  const auto are_open = [&](const std::vector<Unit>& units) {
    return std::ranges::all_of(units, [&](const Unit& unit) { return open.contains(unit); });
  };
  const auto apply = [&](const Report& report) {
    for (const Unit& unit : report.done) open.erase(unit);
    open.insert(report.open.begin(), report.open.end());
    use(report.data);
  };
  each_report([&](std::uint64_t at, Report& report) {
    if (!are_open(report.done)) return early.push_back({at, std::move(report.done)});
    apply(report);
    for (auto next = early.begin(); next != early.end();) {
      if (!are_open(next->done)) {
        ++next;
        continue;
      }
      apply(decoded<Report>(record_at(next->at).value().payload));
      early.erase(next);
      next = early.begin();
    }
  });
  return {open.begin(), open.end()};
}

}  // namespace heapsum::cluster
