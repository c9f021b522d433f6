// SPDX-License-Identifier: Apache-2.0
// Whose fault an exception is. A call is refused in four cases, and any other exception rules out exit code 0
// (docs/decisions/0032-one-caller.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace heapsum::callers {

/// What the failing path of one call shows.
struct Throw {
  enum class By : std::uint8_t {
    program,  // a `throw`, `orElseThrow`, or a check of java.util.Objects
    jdk,      // a `throw` in a method of the JDK
    jvm
  };

  std::string thrown{};  // an internal name
  By by = By::jvm;
  bool has_frame_of_program = true;
  /// It is an iterator's, whose user has kept the protocol.
  bool is_of_careful_iteration = false;
  /// The rejected value depends on a number that may still be negative or huge, or on another argument.
  bool rejects_free_number = false, rejects_other_argument = false;
  bool has_checked_number = false;  // among the arguments
  bool is_structure_empty = false;
  bool only_passes_on = false;   // the method has no branch, and calls the JDK itself
  bool follows_no_test = false;  // the method has tested nothing before it calls the JDK itself
  bool is_guarded = false;       // a query of the class tells the states in which the call throws
  bool is_documented = false, is_ignored = false;
  bool must_accept_empty = false;  // as the function of this name says of the method
};

/// The method is `toString`, `hashCode`, `equals` or `clear`, whose contracts cover an empty container.
bool must_accept_empty(std::string_view name, std::string_view descriptor);

enum class Refusal : std::uint8_t { own_throw, rejected_value, no_element, declared };

/// Returns nothing if the exception is no refusal.
std::optional<Refusal> refusal_of(const Throw& t);
/// The values that a query returns in some states.
struct Answers {
  bool yes = false, no = false;
};
/// Returns the answer that a caller has to see before its call, if the query separates the two kinds of states and both exist.
std::optional<bool> guarding_answer(Answers where_it_throws, Answers where_it_returns);

/// What `--keeps` finds out about an explicit throw that no documentation names. Its input satisfies the invariant.
struct ThrowInValidState {
  bool tests_argument = false;
  bool occurs_on_new_object = false;
  bool has_query =
      false;  // the class has an `isEmpty` or a `size`, and the invariant reads what it reads
  /// Where the query says so. Without a query, the fields that the throw tests are as in a new object.
  bool occurs_only_when_empty = false;
  bool tests_only_flags = false;  // and enums
};
enum class Refused : std::uint8_t { argument, empty_structure, initial_state };
/// Returns nothing if the throw is no refusal.
std::optional<Refused> refusal_of(const ThrowInValidState& t);

/// Returns the word that JSON has for it.
std::string_view word(Refusal refusal);

}  // namespace heapsum::callers
