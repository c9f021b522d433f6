// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <mutex>
#include <utility>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/jvm/replay.hpp>

#include "answer.hpp"
#include "session.hpp"

namespace heapsum::jvm {

class Machine::Session : public HelperSession {
 public:
  using HelperSession::HelperSession;

  std::mutex one_at_a_time{};
  std::size_t folders = 0;
};

Machine::Machine(std::string home, const std::string& class_path, Trust trust)
    : session_(
          std::make_shared<Session>(std::move(home), trust, std::vector<std::string>{"Replay"})) {
  use(class_path);
}

Machine::Machine(const Machine& host, std::string class_path)
    : session_(host.session_), class_path_(std::move(class_path)) {}

Machine::~Machine() = default;

void Machine::use(const std::string& class_path) {
  const std::lock_guard lock(session_->one_at_a_time);
  class_path_ = class_path;
}

std::string Machine::new_folder() {
  const std::lock_guard lock(session_->one_at_a_time);
  std::string folder = session_->shared_folder() + "/" + std::to_string(session_->folders++);
  if (std::error_code failed; !std::filesystem::create_directory(folder, failed))
    throw WriteFailure(folder, failed.message());
  return folder;
}

void Machine::warm_up() {
  const std::lock_guard lock(session_->one_at_a_time);
  session_->prepare();
}

void Machine::start_ahead() {
  const std::lock_guard lock(session_->one_at_a_time);
  session_->shared_folder();
  session_->use(class_path_);
  session_->start_ahead();
}

Ending Machine::run(const java::Scenario& scenario, const lower::JavaNames& names,
                    std::chrono::milliseconds at_most, const cage::Patience& patience) {
  const auto lines = call_lines(scenario, names);
  if (!lines) return {.kind = Ending::Kind::impossible, .why = lines.error()};
  // A recursion over objects that fills twice the usual stack needs no larger one. One on numbers may just be deep.
  const bool is_shallow = scenario.outcome.exception == "java.lang.StackOverflowError" &&
                          !scenario.input.objects.empty();
  return run((is_shallow ? "shallow\n" : "") + lines.value(), at_most, patience);
}

Ending Machine::run(const std::string& call, std::chrono::milliseconds at_most,
                    const cage::Patience& patience) {
  const std::lock_guard lock(session_->one_at_a_time);
  session_->shared_folder();
  session_->use(class_path_);
  const auto reply = session_->ask(call, at_most, patience);
  if (!reply) {
    note_unanswered(RunKind::replay, reply.error());
    return reply.error();
  }
  if (reply.value().text.starts_with("timeout waiting"))
    note_cut(RunKind::replay, TimeLimit::waiting);
  Ending end = read_answer(reply.value().text);
  end.refused = reply.value().refused;
  if (end.kind == Ending::Kind::timed_out) session_->end();
  return end;
}

}  // namespace heapsum::jvm
