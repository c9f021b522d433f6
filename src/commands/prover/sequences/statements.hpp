// SPDX-License-Identifier: Apache-2.0
// The statements that a role admits. A statement is data: an edit, a result, and the cases in which the method does neither.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "elements.hpp"

namespace heapsum::prover {

struct Statement {
  struct Result {
    std::string text;  // it continues "returns"; empty for a method without a result
    Term holds = kTrue;
    contents::Conventions conventions{};
  };
  /// The method changes nothing there, and either always throws or always has one of the results.
  struct Case {
    enum class Is : std::uint8_t { required, optional, of_null };

    std::string text;  // it continues "if"
    Term when;
    Is is;
    std::vector<Result> results{};
    bool may_throw = true;
    std::string_view thrown{};  // the class that java.util prescribes
    contents::Conventions conventions{}, conventions_of_throw{};
  };

  std::string effect;  // it continues "it"
  Edit edit{};
  std::vector<Result> results{};  // one of them must hold
  std::vector<Case> cases{};
  contents::Conventions conventions{};
  std::string compared_by{};
  Term may_be_null = kNoTerm;  // the argument that it stores
};

/// The arguments and the result of the method.
struct Call {
  std::vector<Typed> arguments;
  std::vector<std::string> names;
  Typed result;
  const Logs& heap;  // afterwards
};

/// Returns the likeliest first, or nothing if the role has no meaning for a sequence.
std::vector<Statement> statements_of(const contents::Role& role, const Call& call,
                                     const Layout& layout, Container& c, Searches& searches);

inline constexpr const char* kNullElement = "a null element";

}  // namespace heapsum::prover
