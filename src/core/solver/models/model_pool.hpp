// SPDX-License-Identifier: Apache-2.0
// The model layer: goals that a known model of the path satisfies.
//
// A path has its own model, and every model that was found for it, or for a prefix of it, is one more as long as it satisfies the
// conjuncts that came since and keeps its seat in the table. Where none of them satisfies the goal, models near that of the path
// are tried (nearby.hpp).
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <heapsum/guard/model_table.hpp>

#include "../question.hpp"
#include "nearby.hpp"

namespace heapsum::solver {

class ModelPool : public Layer {
 public:
  explicit ModelPool(const guard::Terms& terms)
      : terms_(&terms), table_(terms), nearby_(terms, table_) {}

  std::optional<guard::Verdict> answer(Question& q) override;
  void admit(const Question& q, std::span<const guard::Formula> goals,
             std::vector<bool>& marks) override;
  void told(const Question& q, const guard::Verdict& verdict) override;
  /// Looks further than `answer` has for the same question. That is in vain for a goal without a model, so propagation comes between.
  std::optional<guard::Verdict> answer_from_further(const Question& q);

 private:
  using Seat = guard::ModelTable::Seat;
  using Seats = guard::ModelTable::Seats;
  /// The models of a prefix of the path.
  struct Level {
    Seats seats = 0;
    guard::ModelTable::Time at = 0;
  };

  void follow(const guard::Path& path);
  Seats& models();
  Seat add(const guard::ModelPtr& model);
  std::optional<Seat> known_to_satisfy(guard::Formula goal);
  std::optional<Seat> near(const Question& q, guard::Formula goal, Nearby::Reach reach,
                           Patience& patience);

  const guard::Terms* terms_;
  guard::ModelTable table_;
  Nearby nearby_;
  guard::Path path_;  // keeps the nodes below alive
  std::vector<const guard::PathNode*> nodes_, ahead_;
  std::vector<Level> levels_{1};  // by number of conjuncts
  std::optional<Seat> of_path_;   // of the last path that had a model
  Patience at_first_, in_questions_;
};

}  // namespace heapsum::solver
