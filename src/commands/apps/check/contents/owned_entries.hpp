// SPDX-License-Identifier: Apache-2.0
// A statement is about the receiver. It describes the class only if no method changes the entries of a further container, and no two
// containers share what holds them. That is the rule of ownership, as if the invariant read each key and value.
#pragma once

#include <optional>
#include <string>

#include "answers.hpp"

namespace heapsum::check {

/// Returns why some method of the class may break that rule.
std::optional<std::string> why_entries_may_be_shared(const ContainerClass& of,
                                                     const task::Settings& settings,
                                                     task::Deadline end);

}  // namespace heapsum::check
