// SPDX-License-Identifier: Apache-2.0
// What a path says about the input, in the operands' names where they have some, else as a formula.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include <heapsum/report/findings.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/solver/cases.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

struct LeastConditions {
  std::vector<std::string> texts;
  std::vector<FlowsThatMet> met;
};

/// The conditions of a path, each in words given those before it.
class Conditions {
 public:
  struct Size {
    std::size_t shown = 0, assumed = 0;
  };

  /// A join must be one of the events, which outlive it. What the facts settle is left out.
  explicit Conditions(const guard::Terms& terms, std::span<const semantics::Event> events = {},
                      std::span<const solver::PickLiteral> facts = {});

  /// Returns false if reports do not show the event.
  bool add(const Naming& naming, const semantics::Event& e);
  /// Takes the event's condition for known, and does not show it.
  void assume(const semantics::Event& e);

  [[nodiscard]] Size size() const { return {all_.size(), assumed_.size()}; }
  /// Removes the events that came after it had this size. It must have no facts.
  void truncate(Size size);

  /// Requires that `add` has returned true.
  [[nodiscard]] const std::string& last_text() const { return all_.back().text; }
  /// Returns the texts together, with the least (least.hpp), and the flows that came together one by one.
  [[nodiscard]] LeastConditions least_texts(const Naming& naming) const;

 private:
  /// One that says itself in names, or a formula as conjuncts that are shown one by one.
  struct Condition {
    const semantics::Event* join = nullptr;
    std::size_t assumed = 0;  // so many formulas came before it
    std::string text{};
    std::size_t conjuncts_end = 0;
  };

  bool word(const Naming& naming, const semantics::Event& e);
  const guard::Settled& known();
  [[nodiscard]] std::vector<std::vector<std::string>> cases(const Naming& naming,
                                                            const semantics::Event& met) const;

  const guard::Terms& terms_;
  std::span<const semantics::Event> events_;
  bool has_facts_;
  std::vector<Condition> all_;
  std::vector<guard::Formula> conjuncts_, compared_;  // of all conditions, in order
  std::vector<guard::Formula> assumed_;
  std::optional<guard::Settled> known_{terms_};
  guard::Settled nothing_{terms_};
  std::size_t known_count_ = 0;  // of `assumed_`
};

/// One for each event, given those before it. It is empty if the event says nothing.
std::vector<std::string> conditions(const Naming& naming, std::span<const semantics::Event> events);
/// The same as Conditions::least_texts gives them.
LeastConditions least_conditions(const Naming& naming, std::span<const semantics::Event> events,
                                 std::span<const solver::PickLiteral> facts = {});

/// "C.m"
std::string method_name(const syntax::Program& program, const Naming& naming, syntax::MethodId id);
/// The class that a handler asks for, or that of an exception.
std::string class_name(const syntax::Program& program, const Naming& naming,
                       const semantics::Event& e);

}  // namespace heapsum::report
