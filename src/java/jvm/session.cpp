// SPDX-License-Identifier: Apache-2.0
#include "session.hpp"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <random>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/random.h>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/jvm/replay.hpp>

namespace heapsum::jvm {

namespace fs = std::filesystem;

namespace {

constexpr std::chrono::seconds kStart{60};     // to start the helper, under load
constexpr std::chrono::seconds kToAnswer{20};  // beyond the time of the call, under load
constexpr std::chrono::milliseconds kLookForCancel{20};
constexpr std::string_view kGoesOn = "last ";  // before an answer: a thread of the call still runs

/// The number of a call: 16 hexadecimal digits.
std::string unforeseeable() {
  std::uint64_t number = 0;
  if (getrandom(&number, sizeof number, 0) != sizeof number) number = std::random_device()();
  return fmt::format("{:016x}", number);
}

Ending absent(std::string why) { return {.kind = Ending::Kind::absent, .why = std::move(why)}; }

std::string path_line(const std::string& part) { return "path " + hexadecimal(part, "%") + "\n"; }

bool is_runtime_patch(const std::string& part) { return part.ends_with(classfile::kRuntimePatch); }

}  // namespace

/// One JVM. In its temporary folder it can read the helper and copies of classes, and can write to work/ alone.
struct Process {
  cage::Scratch scratch;
  std::map<std::string, std::string> readable{};  // parts of class paths, and where it finds them
  std::optional<std::string> shared{};
  std::unique_ptr<cage::Companion> java{};
  bool is_ready = false;  // it has said so

  [[nodiscard]] std::string path(std::string_view name) const {
    return fmt::format("{}/{}", scratch.path(), name);
  }

  /// Makes a class path readable. Returns false where that needs another JVM.
  bool admit(const std::vector<std::string>& parts) {
    for (const auto& [part, where] : readable)
      if (is_runtime_patch(part) && std::ranges::find(parts, part) == parts.end()) return false;
    for (const std::string& part : parts) {
      if (shared && part.starts_with(*shared + "/")) readable.emplace(part, part);
      if (readable.contains(part)) continue;
      std::error_code failed;
      if (is_runtime_patch(part) || !fs::is_directory(part, failed)) return false;
      const std::string copy = path(fmt::format("copies/{}", readable.size()));
      fs::copy(part, copy, fs::copy_options::recursive | fs::copy_options::skip_symlinks, failed);
      if (failed) return false;
      readable.emplace(part, copy);
    }
    return true;
  }
};

std::string hexadecimal(std::string_view bytes, std::string_view prefix) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string all;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    all.append(prefix).append({kDigits[byte / 16U], kDigits[byte % 16U]});
  }
  return all;
}

void note_unanswered(RunKind run, const Ending& end) {
  if (end.kind == Ending::Kind::late) note_cut(run, TimeLimit::timeout);
  if (end.kind == Ending::Kind::cancelled) note_cut(run, TimeLimit::interrupt);
  if (end.kind == Ending::Kind::timed_out) note_cut(run, TimeLimit::silence);
}

HelperSession::HelperSession(std::string home, Trust trust, std::vector<std::string> main)
    : home_(std::move(home)), trust_(trust), main_(std::move(main)) {}

HelperSession::~HelperSession() { is_closing_ = true; }

void HelperSession::use(const std::string& class_path) {
  if (std::exchange(class_path_, class_path) != class_path) parts_ = parts_of(class_path);
}

const std::string& HelperSession::shared_folder() {
  if (!shared_) shared_.emplace(cage::temporary_folder());
  return shared_->path();
}

void HelperSession::end() { process_.reset(); }

void HelperSession::prepare() {
  if (helper_.valid() || obstacle()) return;
  helper_ = std::async([this] { return helper_for(home_, {.cancel = &is_closing_}); });
}

void HelperSession::start_ahead() {
  constexpr std::chrono::milliseconds kForCache{50};
  prepare();
  if (process_ || !helper_.valid() || helper_.wait_for(kForCache) != std::future_status::ready)
    return;
  // The first request tries again, and reports a failure.
  if (!helper_.get()) return;
  if (auto launched = launch(helper_.get().value())) process_ = std::move(launched).value();
}

Result<HelperSession::Reply, Ending> HelperSession::ask(const std::string& call,
                                                        std::chrono::milliseconds at_most,
                                                        const cage::Patience& patience) {
  if (process_ && !process_->admit(parts_)) process_.reset();
  if (!process_)
    if (auto failure = start(patience)) return Failure{*std::move(failure)};
  if (!process_->is_ready)
    if (auto failure = wait_until_ready(patience)) return Failure{*std::move(failure)};
  std::string lines;
  for (const std::string& part : parts_) lines += path_line(process_->readable.at(part));
  const std::string number = unforeseeable();
  lines += fmt::format("{} {} {}\n", call, at_most.count(), number);
  cage::Companion& java = *process_->java;
  java.refused();  // what the JVM tried by itself
  const auto answer = java.ask(lines, number, patience.within(at_most + kToAnswer));
  if (!answer) {
    Ending failure = unanswered(patience);
    end();
    return Failure{std::move(failure)};
  }
  const bool goes_on = answer->starts_with(kGoesOn);
  Reply reply{answer->substr(goes_on ? kGoesOn.size() : 0), java.refused()};
  if (goes_on) end();
  return reply;
}

/// The reason why no JVM can run at all, if there is one.
std::optional<Ending> HelperSession::obstacle() const {
  std::error_code missing;
  if (!fs::exists(home_ + "/bin/java", missing))
    return absent(home_.empty() ? "no java on PATH" : "no bin/java in " + home_);
  if (std::string lacks = cage::why_no_cage(); trust_ == Trust::caged && !lacks.empty())
    return Ending{.kind = Ending::Kind::no_cage, .why = std::move(lacks)};
  return {};
}

/// Returns the failure, if there is one.
std::optional<Ending> HelperSession::start(const cage::Patience& patience) {
  if (auto failure = obstacle()) return failure;
  prepare();
  while (helper_.wait_for(kLookForCancel) == std::future_status::timeout) {
    if (patience.is_cancelled()) return Ending{.kind = Ending::Kind::cancelled};
    if (patience.is_late()) return Ending{.kind = Ending::Kind::late};
  }
  if (!helper_.get()) return absent(helper_.get().error());
  auto launched = launch(helper_.get().value());
  if (!launched) return absent(launched.error());
  process_ = std::move(launched).value();
  return {};
}

std::optional<Ending> HelperSession::wait_until_ready(const cage::Patience& patience) {
  process_->is_ready = process_->java->ask("", "0", patience.within(kStart)).has_value();
  if (process_->is_ready) return {};
  Ending end = unanswered(patience);
  std::ifstream errors(process_->path("errors"));
  std::string line;
  std::getline(errors, line);
  process_.reset();
  if (end.kind != Ending::Kind::ended) return end;
  return absent(
      fmt::format("java does not start: {}{}{}", end.why, line.empty() ? "" : ": ", line));
}

Result<std::unique_ptr<Process>, std::string> HelperSession::launch(const Helper& helper) const {
  auto process = std::make_unique<Process>(cage::temporary_folder());
  const std::string work = process->path("work");
  const std::string classes = process->path("helper");
  const std::string copies = process->path("copies");
  std::error_code failed;
  if (!fs::create_directory(work, failed) || !fs::create_directory(copies, failed))
    throw WriteFailure(process->scratch.path(), failed.message());
  write_bundle(helper.classes, classes);
  for (const std::string& part : parts_) process->readable.emplace(part, part);
  cage::Command java = tool(home_, "java", fmt::format("{}", fmt::join(parts_, ":")), work);
  java.readable.insert(java.readable.end(), {classes, copies});
  if (shared_) java.readable.push_back(process->shared.emplace(shared_->path()));
  java.walls = trust_ == Trust::trusted ? cage::Walls::open : cage::Walls::closed;
  java.words.insert(java.words.end(), helper.options.begin(), helper.options.end());
  java.words.insert(java.words.end(),
                    {"-Dheapsum.work=" + work, "-Djava.system.class.loader=ProgramLoader$Resources",
                     "-XX:-PrintWarnings"});
  // With reserved pages, the JVM searches every frame at a stack overflow.
  java.words.insert(java.words.end(), {"-XX:StackReservedPages=0", "-esa",
                                       "-XX:-OmitStackTraceInFastThrow", "-cp", "../helper"});
  // A call runs too seldom for reflection to generate a class for it.
  java.words.emplace_back("-Dsun.reflect.inflationThreshold=2000");
  java.words.insert(java.words.end(), main_.begin(), main_.end());
  auto started = cage::Companion::start(java, process->path("errors"));
  if (!started) return Failure{"java cannot be started: " + started.error()};
  process->java = std::move(started).value();
  return process;
}

/// Ends the JVM, if it has not ended by itself.
Ending HelperSession::unanswered(const cage::Patience& patience) {
  std::vector<std::string> refused = process_->java->refused();
  const cage::RunEnd ended = process_->java->end();
  Ending end{
      .kind = Ending::Kind::ended, .why = cage::worded(ended), .refused = std::move(refused)};
  if (patience.is_cancelled())
    end.kind = Ending::Kind::cancelled;
  else if (ended.ending == cage::Ending::late)
    end.kind = patience.is_late() ? Ending::Kind::late : Ending::Kind::timed_out;
  return end;
}

}  // namespace heapsum::jvm
