// SPDX-License-Identifier: Apache-2.0
#include <utility>

#include <heapsum/jvm/replay.hpp>

#include "answer.hpp"
#include "session.hpp"

namespace heapsum::jvm {

class Machine::Session : public HelperSession {
  using HelperSession::HelperSession;
};

Machine::Machine(std::string home, const std::string& class_path, Trust trust)
    : session_(
          std::make_unique<Session>(std::move(home), trust, std::vector<std::string>{"Replay"})) {
  use(class_path);
}

Machine::~Machine() = default;

void Machine::use(const std::string& class_path) {
  const std::lock_guard lock(one_at_a_time_);
  session_->use(class_path);
}

void Machine::warm_up() {
  const std::lock_guard lock(one_at_a_time_);
  session_->prepare();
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
  const std::lock_guard lock(one_at_a_time_);
  const auto reply = session_->ask(call, at_most, patience);
  if (!reply) return reply.error();
  Ending end = read_answer(reply.value().text);
  end.refused = reply.value().refused;
  if (end.kind == Ending::Kind::timed_out) session_->end();
  return end;
}

}  // namespace heapsum::jvm
