// SPDX-License-Identifier: Apache-2.0
// The life of a JVM that runs the helper: its folders, its start, and its replacement.
#pragma once

#include <atomic>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/cage/scratch.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/jvm/time_limits.hpp>

#include "helper.hpp"

namespace heapsum::jvm {

struct Process;

class HelperSession {
 public:
  struct Reply {
    std::string text;
    std::vector<std::string> refused;  // by the sandbox
  };

  /// `main` has further options of the JVM, and then the helper's main class.
  HelperSession(std::string home, Trust trust, std::vector<std::string> main);
  HelperSession(const HelperSession&) = delete;
  HelperSession& operator=(const HelperSession&) = delete;
  ~HelperSession();

  void use(const std::string& class_path);
  /// Creates it if necessary. Each JVM that starts afterwards can read all that is ever put there.
  const std::string& shared_folder();
  /// Gets the helper in the background: with a cold cache that takes a run of javac.
  void prepare();
  /// Starts a JVM for the class path in use, without waiting for it. Does nothing while the helper is being compiled.
  void start_ahead();
  /// Starts a JVM unless one runs. The time and the number of the request are appended to its last line.
  Result<Reply, Ending> ask(const std::string& call, std::chrono::milliseconds at_most,
                            const cage::Patience& patience);
  /// The next request gets a new JVM.
  void end();

 private:
  [[nodiscard]] std::optional<Ending> obstacle() const;
  std::optional<Ending> start(const cage::Patience& patience);
  std::optional<Ending> wait_until_ready(const cage::Patience& patience);
  [[nodiscard]] Result<std::unique_ptr<Process>, std::string> launch(const Helper& helper) const;
  Ending unanswered(const cage::Patience& patience);

  std::string home_;
  Trust trust_;
  std::vector<std::string> main_;
  std::string class_path_{};
  std::vector<std::string> parts_{};
  std::optional<cage::Scratch> shared_{};
  std::atomic<bool> is_closing_ = false;
  std::shared_future<Result<Helper, std::string>> helper_{};  // reads the members above it
  std::unique_ptr<Process> process_;
};

/// Notes the limit, if one is the reason why a request got no reply.
void note_unanswered(RunKind run, const Ending& end);

/// Returns each byte as the prefix and two hexadecimal digits.
std::string hexadecimal(std::string_view bytes, std::string_view prefix);

}  // namespace heapsum::jvm
