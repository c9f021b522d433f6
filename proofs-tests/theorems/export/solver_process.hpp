// SPDX-License-Identifier: Apache-2.0
// A solver program that reads SMT-LIB from its standard input.
#pragma once

#include <array>
#include <stdexcept>
#include <string>

#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace heapsum::testing {

class SolverProcess {
 public:
  explicit SolverProcess(const std::string& command) {
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends_.data()) != 0)
      throw std::runtime_error("no socket pair");
    child_ = fork();
    if (child_ == 0) {
      for (const int stream : {STDIN_FILENO, STDOUT_FILENO}) dup2(ends_[1], stream);
      execlp("sh", "sh", "-c", command.c_str(), nullptr);
      _exit(1);
    }
    close(ends_[1]);
  }
  SolverProcess(const SolverProcess&) = delete;
  SolverProcess& operator=(const SolverProcess&) = delete;
  ~SolverProcess() {
    close(ends_[0]);
    waitpid(child_, nullptr, 0);
  }

  void tell(const std::string& commands) const {
    if (send(ends_[0], (commands + "\n").c_str(), commands.size() + 1, MSG_NOSIGNAL) < 0)
      throw std::runtime_error("the solver has ended");
  }

  /// The last command has a response. Throws on an error.
  [[nodiscard]] std::string ask(const std::string& commands) const {
    tell(commands);
    std::string response;
    int depth = 0;
    for (char c = 0; read(ends_[0], &c, 1) == 1 && (c != '\n' || depth > 0); response += c)
      depth += nesting(c);
    if (response.empty() || response.starts_with("(error"))
      throw std::runtime_error("the solver failed: " + response);
    return response;
  }

  /// The value of a term in the last model.
  [[nodiscard]] std::string value(const std::string& term) const {
    std::string pair = ask("(get-value (" + term + "))");
    pair.resize(pair.size() - 2);
    std::size_t at = pair.size();
    for (int depth = 0; depth > 0 || std::isspace(pair[at - 1]) == 0; --at)
      depth -= nesting(pair[at - 1]);
    return pair.substr(at);
  }

 private:
  static int nesting(char c) { return static_cast<int>(c == '(') - static_cast<int>(c == ')'); }

  std::array<int, 2> ends_{};
  pid_t child_ = 0;
};

}  // namespace heapsum::testing
