// SPDX-License-Identifier: Apache-2.0
// What a search learns that makes its states void. It starts again on the same surface if a field is a counter or the code looks
// into an argument, and on a new one if callers can hold one more class or tables are to have one bin.
#pragma once

#include "opaque.hpp"
#include "state.hpp"

namespace heapsum::closure {

class Lessons {
 public:
  /// It outlives the searches of a request.
  struct Memory {
    std::set<std::string> held;         // classes
    std::set<std::string> held_by_old;  // those classes that are not only of twins
    bool has_one_bin = false;           // as in OpaqueSteps
    Counters::Names counters{};         // States adds to them
    std::set<std::string> costly{};     // as in Evidence
  };
  Lessons(Memory& memory, const Surface& surface, OpaqueSteps& opaque)
      : memory_(memory), surface_(surface), opaque_(opaque) {
    if (memory.has_one_bin) opaque.use_one_bin();
  }

  [[nodiscard]] bool is_held(const std::string& name) const { return memory_.held.contains(name); }
  void hold(const std::string& name) { memory_.held.insert(name); }
  /// The old version of a pair has handed out an object of the class.
  void note_result_of_old(const std::string& name) {
    if (is_held(name) && memory_.held_by_old.insert(name).second) ask_for_restart();
  }
  void note_costly(const Member& m) { memory_.costly.insert(m.pattern); }
  [[nodiscard]] const Counters::Names& counters() const { return memory_.counters; }
  /// A member of the new version runs only after its twin.
  [[nodiscard]] bool is_driven(const Member& m) const {
    return m.invariant.empty() &&
           (m.receiver.empty() ? !is_twin(m.callable.name.owner)
                               : !surface_.is_pair() || memory_.held_by_old.contains(m.receiver));
  }

  /// A restart is on the same surface.
  void ask_for_restart() { must_restart_ = true; }
  void clear_restart() { must_restart_ = false; }
  [[nodiscard]] bool must_restart() const { return must_restart_; }
  [[nodiscard]] bool is_void() const {
    return must_restart_ || memory_.held.size() > classes_ || opaque_.needs_one_bin();
  }
  /// The search on this surface is over.
  void conclude() { memory_.has_one_bin |= opaque_.needs_one_bin(); }

 private:
  Memory& memory_;
  const Surface& surface_;
  const OpaqueSteps& opaque_;
  const std::size_t classes_ = memory_.held.size();
  bool must_restart_ = false;
};

}  // namespace heapsum::closure
