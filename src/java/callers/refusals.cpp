// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/refusals.hpp>

namespace heapsum::callers {

bool must_accept_empty(std::string_view name, std::string_view descriptor) {
  return (name == "toString" && descriptor == "()Ljava/lang/String;") ||
         (name == "hashCode" && descriptor == "()I") ||
         (name == "equals" && descriptor == "(Ljava/lang/Object;)Z") ||
         (name == "clear" && descriptor.starts_with("()"));
}

std::optional<Refusal> refusal_of(const Throw& t) {
  const auto is = [&](std::string_view name) { return t.thrown.ends_with(name); };
  if (t.is_ignored) return Refusal::declared;
  if (is("/AssertionError") || t.is_of_careful_iteration) return {};
  const bool is_of_index = is("IndexOutOfBoundsException") || is("/NegativeArraySizeException");
  const bool lacks_element =
      is_of_index || is("/NoSuchElementException") || is("/EmptyStackException");
  const bool is_for_emptiness =
      lacks_element || (t.is_structure_empty && !is("/UnsupportedOperationException"));
  if (t.must_accept_empty && is_for_emptiness) return {};
  if (t.by == Throw::By::program) return Refusal::own_throw;
  if (is("/NullPointerException")) return {};
  if (t.by == Throw::By::jdk && !t.has_frame_of_program) return Refusal::own_throw;
  if (t.rejects_free_number || (t.rejects_other_argument && !t.has_checked_number))
    return Refusal::rejected_value;
  if (is_of_index && t.has_checked_number) return {};
  if (t.by == Throw::By::jdk && t.only_passes_on &&
      (is("/UnsupportedOperationException") || (lacks_element && t.is_structure_empty)))
    return Refusal::no_element;
  if (t.is_documented) return Refusal::declared;
  if (t.by == Throw::By::jdk && lacks_element && t.is_guarded && t.follows_no_test)
    return Refusal::no_element;
  return {};
}

std::optional<bool> guarding_answer(Answers where_it_throws, Answers where_it_returns) {
  const bool is_separated = where_it_throws.yes != where_it_throws.no &&
                            where_it_returns.yes != where_it_returns.no &&
                            where_it_throws.yes != where_it_returns.yes;
  return is_separated ? std::optional(where_it_returns.yes) : std::nullopt;
}

std::optional<Refused> refusal_of(const ThrowInValidState& t) {
  if (t.tests_argument) return Refused::argument;
  if (!t.occurs_on_new_object) return {};
  if (t.occurs_only_when_empty) return Refused::empty_structure;
  if (t.tests_only_flags && !t.has_query) return Refused::initial_state;
  return {};
}

std::string_view word(Refusal refusal) {
  switch (refusal) {
    case Refusal::own_throw: return "own throw";
    case Refusal::rejected_value: return "rejected value";
    case Refusal::no_element: return "collection";
    case Refusal::declared: break;
  }
  return "declared";
}

}  // namespace heapsum::callers
