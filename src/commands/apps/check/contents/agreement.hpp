// SPDX-License-Identifier: Apache-2.0
// The statements of single methods describe one container only if they make the same choices.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include <heapsum/contents/question.hpp>

namespace heapsum::check {

/// Takes the name of each method with its alternatives. Returns a sentence about the first that agrees with no choice of the earlier
/// ones, or an empty string.
std::string disagreement(
    const std::vector<std::pair<std::string, std::vector<contents::Conventions>>>& methods);

}  // namespace heapsum::check
