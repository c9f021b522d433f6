// SPDX-License-Identifier: Apache-2.0
// Passes the differences to Settings::on_interim as they are found. It applies the rules of the final verdict to the rows so far.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "java/pooled.hpp"
#include "reinterpreted.hpp"

namespace heapsum::equiv {

/// Several threads may use it at once.
class Interim {
 public:
  /// `head` names the versions. The other arguments must outlive it.
  Interim(report::EquivFindings head, const Versions& versions, const Settings& settings);

  /// Takes the differences that seeded calls have shown.
  void add_pool(const Pooled& pooled);
  void add(const Topic& topic, const Row& row);
  /// Takes the row of a class of --inputs built.
  void add_built(const Row& row);

 private:
  void pass_on() const;

  report::EquivFindings head_;
  const Versions& versions_;
  const Settings& settings_;
  std::mutex mutex_{};  // for what follows
  Pooled pooled_{};
  std::map<std::size_t, Row> of_subjects_{};                         // that are different
  std::map<std::pair<std::size_t, std::string>, Row> of_classes_{};  // by subject and entry
  Reinterpreted reinterpreted_{};
};

}  // namespace heapsum::equiv
