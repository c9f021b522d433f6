// SPDX-License-Identifier: Apache-2.0
// The names by which the search and the proofs speak of the same failure.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/prover/prove.hpp>
#include <heapsum/verdict/evidence.hpp>

namespace heapsum::check {

verdict::Obligation obligation_at(const Site& site);

/// Returns the user's instruction that leads to a Java defect; nothing if no path tells it.
std::optional<verdict::Obligation> instruction_of(const report::Defect& defect);
/// The same for each obligation that a proof of this Java target leaves open.
std::vector<std::optional<verdict::Obligation>> instructions_of(
    const std::vector<prover::Obligation>& open, const programs::Target& target);
/// Returns the simple name of the class that is thrown, or what the prover does not understand.
std::string subject_of(const prover::Obligation& open, const lower::JavaNames& names);

}  // namespace heapsum::check
