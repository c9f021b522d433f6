// SPDX-License-Identifier: Apache-2.0
// Decides whether a deliberate throw on a valid input is the method's way to refuse a call.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/syntax/roles.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

inline constexpr const char* kOnlyWhenEmpty = "it occurs only on an empty structure";
inline constexpr const char* kNullArgument =
    "it dereferences an element that the caller has given as null";

/// Returns the inputs of all paths that end at the throw; nothing if one of them is not known.
using AllInputs = std::function<std::optional<std::vector<semantics::InputHeap>>()>;

struct Refusal {
  std::string reason{};  // empty: the throw is none
  bool is_shared =
      false;  // other calls lead to the throw too, so the reason covers only the paths that were seen
  bool is_emptiness_open = false;       // as in report::KeptFacts
  std::string other_input{};            // on which a throw of an empty structure occurs too
  std::set<syntax::ExprId> deferred{};  // the code that the answer needs
};

/// Requires: `input` makes the entry throw at `at`.
Refusal refusal_in(const task::Task& task, const syntax::Roles& roles, syntax::ExprId at,
                   const semantics::InputHeap& input, std::uint64_t most_steps,
                   const AllInputs& all);

/// Returns the arguments, counted from 0, of which each path to this null dereference has one there. They stand for elements.
/// Returns none if some path dereferences anything else. Requires: `input` makes the entry fail at `at`.
std::vector<std::size_t> null_elements_at(const syntax::Program& program,
                                          const syntax::Roles& roles, syntax::ExprId at,
                                          const semantics::InputHeap& input,
                                          std::uint64_t most_steps, const AllInputs& all);

/// Counts the objects of linked classes.
std::size_t nodes_in(const syntax::Program& program, const semantics::InputHeap& input);

/// The assumed invariants return true on the input.
bool is_valid_input(const syntax::Program& program, const semantics::InputHeap& input);

/// An `Error` is never a refusal.
bool is_error_class(const syntax::Program& program, syntax::ClassId thrown);

}  // namespace heapsum::check
