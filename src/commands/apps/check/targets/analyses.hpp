// SPDX-License-Identifier: Apache-2.0
// The order of the analyses within one set of bounds: a brief proof, a brief search, the other proofs, and the longer search.
// The last two run only if the method's table leaves something open for it.
#pragma once

#include <cstddef>

#include "attempts.hpp"
#include "bounds/proofs.hpp"

namespace heapsum::check {

/// Tries free lengths and induction on the program that was just searched.
void add_proofs_of_searched(const task::Task& task, const Beyond& beyond, Effort effort,
                            task::Reporter& reporter, CheckedMethod& searched);

/// Several threads may use it, each with another method.
class Analyses {
 public:
  Analyses(Attempts& searches, Supply& targets, const Settings& settings)
      : searches_(searches), targets_(targets), settings_(settings) {}

  CheckedMethod attempt(std::size_t at, const task::Rung& rung, Beyond beyond);

 private:
  CheckedMethod first_attempt(std::size_t at, const task::Rung& rung, Beyond beyond);
  void add_proof(std::size_t at, const Proofs::Found& proof, CheckedMethod& searched);
  [[nodiscard]] bool is_done(const CheckedMethod& searched) const;

  Attempts& searches_;
  Supply& targets_;
  const Settings& settings_;
  Proofs proofs_{targets_};
};

}  // namespace heapsum::check
