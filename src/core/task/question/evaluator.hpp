// SPDX-License-Identifier: Apache-2.0
// Runs the methods of a question (syntax/question.hpp) on symbolic states.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include <heapsum/task/desk.hpp>

namespace heapsum::task {

/// The values that the test of a question needs from the beginning of the method under test.
struct EntryValues {
  std::vector<semantics::Value> arguments;  // the receiver first
  std::vector<semantics::Value> old{};      // each with the bool that says whether it exists
  std::string_view open_because{};          // an old value is not known
};
using EntryValuesPtr = std::shared_ptr<const EntryValues>;

/// The result of evaluating the expression on some of the inputs of a path.
struct Evaluation {
  std::optional<semantics::Config> holds_in{};  // a state all of whose inputs make it true
  std::string_view open_because{};
  bool meets_heap_bound = false;

  [[nodiscard]] bool is_false() const { return !holds_in && open_because.empty(); }
  /// Notes what keeps an ended state from standing for all its inputs.
  void note_gaps(const semantics::Config& ended);
  void note_gaps(const explore::Result& result);
};

inline constexpr std::string_view kOpenByLimit = "a limit stopped the evaluation";
inline constexpr std::string_view kOpenBySolver = "the solver could not decide a query";
inline constexpr std::string_view kOpenByCode = "the run meets unsupported code";

class Evaluator {
 public:
  /// The task and its desk must outlive it. The states are those of the desk, and grow within `bounds`.
  Evaluator(const Task& task, Desk& desk, const semantics::Bounds& bounds);

  [[nodiscard]] semantics::Machine& machine() { return machine_; }
  /// Returns a machine on which a state ends where the method under test is called. `resume` undoes that.
  semantics::Machine& stopping_machine();
  [[nodiscard]] bool is_stopped(const semantics::Config& c) const;
  /// True if the stopped call is that of the entry, and not one of an invariant or an initializer.
  [[nodiscard]] bool is_call_of_entry(const semantics::Config& stopped) const;
  void resume(semantics::Config& stopped) const;

  struct Begun {
    semantics::Config state;
    EntryValuesPtr values;
  };
  /// Evaluates the old values where the entry calls the method. The states that it returns divide the inputs, and go on there.
  std::vector<Begun> begin(semantics::Config stopped, Evaluation& gaps);
  /// Evaluates the expression at the end of a path. Without values, the method has not begun, or the question has no old ones.
  void test(const semantics::Config& ended, const EntryValuesPtr& values, Evaluation& into);

  /// Explores until a state is found in which the expression holds. A limit leaves the evaluation open.
  void search(semantics::Machine& machine, explore::Frontier& order, semantics::Config start,
              const std::function<void(const semantics::Config&)>& on_end, Evaluation& into);

 private:
  [[nodiscard]] semantics::Config called(semantics::Config c, syntax::MethodId m,
                                         const std::vector<semantics::Value>& values) const;
  std::vector<Begun> with_old_values(Begun start, Evaluation& gaps);
  [[nodiscard]] std::string_view why_open(const semantics::Config& ended, std::size_t events);
  bool is_forced_by_lengths(const guard::Path& path, guard::Formula test);
  void test_with(semantics::Config ended, const EntryValues& values, Evaluation& into);

  const syntax::Program& program_;
  const syntax::Question& question_;
  Desk& desk_;
  explore::Budget budget_;
  explore::Keep keep_;
  semantics::Machine machine_;
  std::unique_ptr<solver::Solver> of_lengths_;  // its paths are not those of any state
  std::optional<syntax::Program> stopping_program_;
  std::optional<semantics::Machine> stopping_machine_;
};

}  // namespace heapsum::task
