// SPDX-License-Identifier: Apache-2.0
// All paths through a method, and through the small methods of its nest that it calls. States are joined where jumps meet.
#include <map>
#include <set>

#include "step.hpp"

namespace heapsum::assumptions::held {

namespace {

constexpr Id kManyValues = 100, kMostValues = 200;  // of a state
constexpr std::size_t kMostMeetings = 1000;
constexpr unsigned kExactVisits = 2;

class Walk {
 public:
  explicit Walk(Nest& nest) : nest_(nest) {}

  void from(const MethodPlace& place) {
    Step(nest_, State(nest_), next_).begin(place);
    while (!nest_.is_lost() && !(next_.empty() && waiting_.empty())) {
      if (next_.empty()) {
        Meeting& first = meetings_.at(waiting_.extract(waiting_.begin()).value());
        ++first.visits;
        step(first.state);
        continue;
      }
      State state = std::move(next_.back());
      next_.pop_back();
      if (state.values.is_empty()) continue;
      is_meeting(state.calls.back()) ? meet(std::move(state)) : step(std::move(state));
    }
  }

 private:
  using Where = std::vector<std::size_t>;  // the instruction of each activation
  struct Meeting {
    State state;
    unsigned visits = 0;
  };
  using Meetings = std::map<std::size_t, bool>;  // by instruction: a loop begins there

  void step(State state) {
    if (state.values.size() > kManyValues) state.join(state, nullptr);  // drops what nothing holds
    if (state.values.size() > kMostValues) nest_.give_up();
    nest_.spend(std::size_t{state.values.size()} * state.values.size() + state.words.size() +
                kManyValues);
    Step(nest_, std::move(state), next_).instruction();
  }

  /// Not where an int is returned: the caller of `isFull()` is to know what each answer means.
  static Meetings meetings_in(const classfile::Code& code) {
    Meetings all;
    for (const classfile::ExceptionHandler& h : code.handlers)
      all[code.index_of(h.handler_pc)] = true;
    for (const classfile::Instruction& i : code.instructions) {
      for (const classfile::Pc to : targets(i))
        if (code.instructions[code.index_of(to)].opcode != classfile::Opcode::ireturn)
          all[code.index_of(to)] |= to <= i.pc;
    }
    return all;
  }

  bool is_meeting(const Activation& in) {
    const auto [at, is_new] = of_methods_.try_emplace(in.place.method);
    if (is_new) at->second = meetings_in(*in.place.method->code);
    return at->second.contains(in.at);
  }

  void meet(State state) {
    Where where;
    for (const Activation& a : state.calls) where.push_back(a.at);
    const bool is_loop = of_methods_.at(state.calls.back().place.method).at(where.back());
    const auto [at, is_first] = meetings_.try_emplace(where, state);
    const Thresholds none;
    const bool widens = is_loop && at->second.visits >= kExactVisits;
    if (meetings_.size() > kMostMeetings) nest_.give_up();
    if (at->second.state.join(std::move(state), widens ? &none : nullptr) || is_first)
      waiting_.insert(where);
  }

  Nest& nest_;
  std::vector<State> next_{};
  std::map<const classfile::Method*, Meetings> of_methods_{};
  std::map<Where, Meeting> meetings_{};
  std::set<Where> waiting_{};
};

}  // namespace

void Nest::walk(MethodPlace place) { Walk(*this).from(place); }

}  // namespace heapsum::assumptions::held
