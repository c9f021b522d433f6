// SPDX-License-Identifier: Apache-2.0
// Proves a method under an assumed invariant for lists and arrays of every size, with no annotation. Each loop gets its state as a
// function of the iteration (docs/decisions/0036-positions.md).
//
// Promise: on each input that the invariant admits, a proved method ends, and fails only by the given refusals. The proof does not
// show that there is such an input.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include <heapsum/prover/prove.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::prover {

struct SizeTask {
  const syntax::Program& program;
  const syntax::Roles& roles;
  Rules::Invariants invariants = Rules::Invariants::asserted;
  std::set<syntax::ExprId> refusals{};  // throws that may occur on any input
  std::set<syntax::ExprId>
      refusals_of_null{};                   // failures that may occur if one of the next is null
  std::set<std::size_t> null_arguments{};   // the first parameter is 1
  std::optional<syntax::ExprId> only_at{};  // no other failure matters
  bool has_lawful_elements = false;
  /// These return an empty string for what the source lacks.
  std::function<std::string(const std::string&)> name_of_variable{};
  std::function<std::string(syntax::FieldOf)> name_of_field{};
};

struct SizeProof {
  struct Open {
    enum class What : std::uint8_t { loop, unsupported, failure, test_of_invariant, limit };
    What what;
    std::optional<syntax::ExprId> where{};
    std::string text{};  // continues "the loop", or names the code, the failure or the limit
  };

  std::optional<Open> open{};  // the first thing that is not proved
  bool keeps_invariants = false;
  bool needs_bound = false;  // no list or array has more than 2^kBitsOfElements elements
  bool has_list = false, has_array = false;
  /// Whenever the method writes the input, each of these is null, or a node that the receiver's invariant has checked.
  std::set<std::size_t> owned_parameters{};
  Explanation by{};
  Exhausted exhausted = Exhausted::nothing;
};

SizeProof prove_by_positions(const SizeTask& task, const Limits& limits);

}  // namespace heapsum::prover
