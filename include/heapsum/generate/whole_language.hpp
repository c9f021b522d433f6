// SPDX-License-Identifier: Apache-2.0
// Random programs with every form of the language. Those of programs.hpp have no contracts, so a concrete interpreter can judge
// them without translating any.
#pragma once

#include <heapsum/generate/programs.hpp>

namespace heapsum::generate {

/// Returns a loop like that of `make_walk`, with contracts, calls by contract, interfaces, or rare operators and attributes.
syntax::Program make_extended_walk(const std::vector<std::uint32_t>& choices);

/// Returns `program_of_series`, the same with a frame, or an extended walk.
syntax::Program program_of_whole_language(std::uint64_t seed, std::uint64_t number);

}  // namespace heapsum::generate
