// SPDX-License-Identifier: Apache-2.0
// The classes whose private fields may mean different things in the two versions, because an edited constructor leaves other
// values in them. A difference on such fields counts only if calls show it.
#pragma once

#include <algorithm>
#include <set>
#include <string>

#include "rows.hpp"

namespace heapsum::equiv {

struct Reinterpreted {
  std::set<std::string> classes{};

  void learn_from(const Subject& subject, const Row& row) {
    for (const PrivateState& state : row.states)
      if (!state.shows_in.empty() &&
          (subject.method->name == "<init>" || !state.of_input.contains(state.shows_in)))
        classes.insert(state.shows_in);
  }

  /// Returns the class whose private fields may explain the row's last difference; empty if there is none.
  [[nodiscard]] std::string explaining(const Row& row) const {
    if (row.states.empty()) return {};
    const PrivateState& state = row.states.back();
    if (classes.contains(state.shows_in)) return state.shows_in;
    const auto of = std::ranges::find_first_of(state.of_input, classes);
    return of == state.of_input.end() ? "" : *of;
  }
};

}  // namespace heapsum::equiv
