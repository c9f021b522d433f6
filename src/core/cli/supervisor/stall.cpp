// SPDX-License-Identifier: Apache-2.0
#include "stall.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>

#include <sys/syscall.h>
#include <sys/wait.h>

#include <fmt/format.h>

namespace heapsum::cli {

Activity activity_of(pid_t process) {
  siginfo_t stop{};
  if (waitid(P_PID, static_cast<id_t>(process), &stop, WSTOPPED | WNOHANG | WNOWAIT) == 0 &&
      stop.si_pid == process)
    return Activity::stopped;
  std::error_code gone;
  for (std::filesystem::directory_iterator thread(fmt::format("/proc/{}/task", process), gone), end;
       thread != end; thread.increment(gone)) {
    std::string call;
    std::ifstream(thread->path() / "syscall") >> call;
    if (call != std::to_string(SYS_futex)) return Activity::working;
  }
  return gone ? Activity::working : Activity::idle;
}

/// The watchdog's thread wakes now and then, so one look that finds work does not undo all others.
bool Stall::is_lasting_after(Activity now) {
  constexpr int kMostLooks = 25, kUndoneByWork = 3;
  looks_ = now == Activity::working ? std::max(looks_ - kUndoneByWork, 0) : looks_ + 1;
  return looks_ >= kMostLooks;
}

}  // namespace heapsum::cli
