// SPDX-License-Identifier: Apache-2.0
// A helper runs the command of rank 0 on a copy of the input. It has no output, and passes its complaints on.
#include <cstdio>
#include <memory>
#include <optional>

#include <fcntl.h>
#include <unistd.h>

#include <heapsum/arguments/arguments.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/tool/tool.hpp>

#include <heapsum/cli/allocator.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/job/job.hpp>

namespace heapsum::cli {

namespace {

/// Drops standard output, and holds standard error back: rank 0 prints the same warnings.
class Silence {
 public:
  Silence() {
    const int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    dup2(nowhere, STDOUT_FILENO);
    close(nowhere);
    if (held_) dup2(fileno(held_.get()), STDERR_FILENO);
  }
  Silence(const Silence&) = delete;
  Silence& operator=(const Silence&) = delete;
  ~Silence() {
    end();
    close(original_);
  }

  /// Standard error is passed on again, so that a crash can be seen.
  void end() const { dup2(original_, STDERR_FILENO); }

  [[nodiscard]] std::string held() const {
    constexpr std::size_t kMost = 10'000;
    std::string text(kMost, '\0');
    const ssize_t size = held_ ? pread(fileno(held_.get()), text.data(), kMost, 0) : 0;
    text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
    return text;
  }

 private:
  struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };
  int original_ = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
  std::unique_ptr<std::FILE, CloseFile> held_{std::tmpfile()};
};

void adapt_to_helper(Command& command, const cluster::Job& job) {
  const auto move = [&](programs::Wanted& what) {
    what = programs::in_copy(what, job.note("class path"), job.root());
  };
  const auto mute = [](auto& o) {
    if constexpr (requires { o.output; }) o.output.clear();
    for (auto& report : o.reports) report.file.clear();
    o.progress = options::When::never;
  };
  if (auto* o = options_of<options::Run>(command)) mute(*o), move(o->what);
  if (auto* o = options_of<options::Compare>(command)) mute(*o), move(o->what), o->plot.clear();
  if (auto* o = options_of<options::Check>(command))
    mute(*o), move(o->what), o->pictures.clear(), o->labels = {};
  if (auto* o = options_of<options::View>(command)) mute(*o), move(o->what), o->pictures.clear();
  if (auto* o = options_of<options::Scan>(command))
    mute(*o), move(o->what), o->labels.baseline = o->labels.new_baseline = o->tests = "";
  if (auto* o = options_of<options::Equiv>(command)) {
    mute(*o), move(o->what.before), o->tests.clear();
    o->what.after = programs::in_copy(o->what.after, job.root());
  }
}

int serve(int argc, char** argv, const Tool& tool, cluster::Link& link) {
  const Silence silence;
  catch_interrupts();
  Invocation invocation = read_invocation(argc, argv, tool);
  without_automatic_color(invocation);
  cluster::Job::Settings settings = settings_of(invocation);
  settings.on_ready = [&] { silence.end(); };
  std::optional<cage::Scratch> copy;
  cluster::Job job(&link, std::move(settings));
  const auto make_root = [&] {
    auto made = cage::Scratch::make();
    return made ? copy.emplace(std::move(made).value()).path() : "";
  };
  if (!job.await_input(make_root)) return kDone;
  adapt_to_helper(*invocation.command, job);
  try {
    invocation.command->run(&job);
    job.fail(silence.held());
  } catch (const cluster::Dismissal&) {
    return kDone;
  } catch (const std::exception& wrong) {
    job.fail(fmt::format("{}heapsum: error: {}\n", silence.held(), wrong.what()));
  }
  return kDone;
}

}  // namespace

int run_helper(int argc, char** argv, const Tool& tool, cluster::Link& link) {
  tune_allocator();
  return guarded([&] { return serve(argc, argv, tool, link); });
}

}  // namespace heapsum::cli
