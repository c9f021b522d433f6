// SPDX-License-Identifier: Apache-2.0
// A closed form in the words of the source.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "closed_form.hpp"

namespace heapsum::prover {

/// Returns a sentence for each part that has a name. `names` are those of the variables, by slot.
std::vector<std::string> sentences_of(const ClosedForm& form, std::span<const std::string> names,
                                      const std::function<std::string(ColumnId)>& name_of_field);

}  // namespace heapsum::prover
