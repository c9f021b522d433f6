// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/crash_signals.hpp>
#include <heapsum/cli/supervisor/supervisor.hpp>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <mutex>
#include <optional>

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fmt/format.h>

#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include "stall.hpp"

namespace heapsum::cli {

namespace {

/// The head of a message from the worker. So many bytes follow it.
struct MessageHead {
  enum class Kind : std::uint8_t { findings, withdrawal, writing, limit, bug, done };
  std::uint64_t size = 0;
  Kind kind = Kind::findings;
};

// A process has one supervisor, as it has one set of signal handlers.
int to_supervisor = -1;
std::mutex sending;

void send_bytes(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(to_supervisor, bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) return;
    if (count > 0) bytes.remove_prefix(static_cast<std::size_t>(count));
  }
}

void send_message(MessageHead::Kind kind, std::string_view bytes = {}) {
  if (!is_supervised()) return;
  const MessageHead head{bytes.size(), kind};
  const std::scoped_lock lock(sending);
  send_bytes({reinterpret_cast<const char*>(&head), sizeof head});
  send_bytes(bytes);
}

struct WatchedWorker {
  pid_t process;
  int pipe;
  std::chrono::duration<double> limit;
  std::chrono::steady_clock::time_point start = std::chrono::steady_clock::now();
  Stall stall{};
  std::string why_killed{};
};

/// Returns false if it has killed the worker instead.
bool await_bytes(WatchedWorker& worker) {
  for (pollfd end{worker.pipe, POLLIN, 0}; poll(&end, 1, Stall::kBetweenLooks.count()) <= 0;) {
    const bool is_late =
        worker.limit.count() > 0 && std::chrono::steady_clock::now() - worker.start > worker.limit;
    if (!is_late && interrupting_signal() == 0) continue;
    const Activity now = activity_of(worker.process);
    if (!worker.stall.is_lasting_after(now)) continue;
    worker.why_killed =
        fmt::format("the search was {} after {}", now == Activity::stopped ? "suspended" : "idle",
                    is_late ? "its time limit" : "the interrupt");
    kill(worker.process, SIGKILL);
    return false;
  }
  return true;
}

/// Returns false if the pipe ends first.
bool receive_bytes(WatchedWorker& from, char* into, std::size_t size) {
  while (size > 0) {
    if (!await_bytes(from)) return false;
    const ssize_t count = ::read(from.pipe, into, size);
    if (count == 0 || (count < 0 && errno != EINTR)) return false;
    if (count < 0) continue;
    into += count;
    size -= static_cast<std::size_t>(count);
  }
  return true;
}

/// Reads until the worker has ended. Returns nothing if it has finished its command. A message that was cut off is dropped.
std::optional<AbruptEnd> listen_to_worker(WatchedWorker& from) {
  using enum MessageHead::Kind;
  AbruptEnd end;
  bool is_done = false;
  for (MessageHead head; receive_bytes(from, reinterpret_cast<char*>(&head), sizeof head);) {
    std::string bytes(head.size, '\0');
    if (!receive_bytes(from, bytes.data(), bytes.size())) break;
    switch (head.kind) {
      case findings: end.findings.push_back(std::move(bytes)); break;
      case withdrawal: end = {}; break;
      case writing: end.was_writing = true; break;
      case done: is_done = true; break;
      case limit:
      case bug:
        end.fault = head.kind == limit ? Fault::limit : Fault::bug;
        end.reason = std::move(bytes);
    }
  }
  if (!from.why_killed.empty()) {
    end.fault = Fault::limit;
    end.reason = from.why_killed;
  }
  return is_done ? std::nullopt : std::optional(std::move(end));
}

/// Gives the reason for an end that the worker did not announce.
void explain_status(int status, AbruptEnd& end) {
  if (!WIFSIGNALED(status)) {
    end.reason = fmt::format("the search failed with exit code {}", WEXITSTATUS(status));
    return;
  }
  const int signal = WTERMSIG(status);
  const bool is_crash = is_crash_signal(signal);
  end.fault = is_crash ? Fault::bug : Fault::limit;
  end.reason = fmt::format("the search {} signal {} ({}){}",
                           is_crash ? "crashed with" : "was ended by", signal, strsignal(signal),
                           signal == SIGKILL ? ", perhaps at a limit of the system" : "");
}

int supervise(WatchedWorker worker, const std::function<int(const AbruptEnd&)>& conclude) {
  std::optional<AbruptEnd> end = listen_to_worker(worker);
  close(worker.pipe);
  forward_interrupts(0);
  int status = 0;
  while (waitpid(worker.process, &status, 0) < 0 && errno == EINTR) {
  }
  if (!end) return WIFEXITED(status) ? WEXITSTATUS(status) : kSignal + WTERMSIG(status);
  // The reader of the output has gone away, and the command ends as every filter does.
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGPIPE) std::raise(SIGPIPE);
  if (end->reason.empty()) explain_status(status, *end);
  return conclude(*end);
}

int work_for(pid_t supervisor, int to, const std::function<int()>& work) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != supervisor) std::_Exit(kSignal + SIGKILL);
  to_supervisor = to;
  const int code = work();
  send_message(MessageHead::Kind::done);
  return code;
}

/// gdb and strace look at the process that they have started, so that one has to do the work.
bool is_traced() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);)
    if (line.starts_with("TracerPid:")) return !line.ends_with("\t0");
  return false;
}

/// A closed standard stream must not become one end of the pipe.
std::optional<std::array<int, 2>> pipe_above_streams() {
  std::array<int, 2> low{};
  if (pipe(low.data()) != 0) return {};
  const std::array ends{fcntl(low[0], F_DUPFD_CLOEXEC, STDERR_FILENO + 1),
                        fcntl(low[1], F_DUPFD_CLOEXEC, STDERR_FILENO + 1)};
  for (const int end : low) close(end);
  if (ends[0] >= 0 && ends[1] >= 0) return ends;
  for (const int end : ends) close(end);
  return {};
}

}  // namespace

int supervised(const std::function<int()>& work,
               const std::function<int(const AbruptEnd&)>& conclude,
               std::chrono::duration<double> limit) {
  catch_interrupts();
  const auto ends = is_traced() ? std::nullopt : pipe_above_streams();
  if (!ends) return work();
  const auto [from, to] = *ends;
  std::signal(SIGCHLD, SIG_DFL);  // if it is ignored, nobody learns how a child has ended
  std::fflush(nullptr);
  const pid_t supervisor = getpid(), worker = fork();
  if (worker > 0) {
    close(to);
    forward_interrupts(worker);
    return supervise({worker, from, limit}, conclude);
  }
  close(from);
  if (worker == 0) {
    ignore_later_interrupts();
    return work_for(supervisor, to, work);
  }
  close(to);
  return work();
}

bool is_supervised() { return to_supervisor >= 0; }

void hand_over(std::string_view findings) { send_message(MessageHead::Kind::findings, findings); }

void withdraw_findings() { send_message(MessageHead::Kind::withdrawal); }

void note_writing() { send_message(MessageHead::Kind::writing); }

/// Child processes, scratch folders and unfinished output files go away with the worker.
void give_up(Fault fault, std::string_view reason) {
  if (!is_supervised()) return;
  if (ftrylockfile(stdout) == 0) std::fflush(stdout);
  send_message(fault == Fault::limit ? MessageHead::Kind::limit : MessageHead::Kind::bug, reason);
  std::_Exit(kInconclusive);
}

}  // namespace heapsum::cli
