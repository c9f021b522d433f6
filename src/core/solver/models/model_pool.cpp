// SPDX-License-Identifier: Apache-2.0
#include "models/model_pool.hpp"

#include <bit>
#include <memory>
#include <utility>

#include "layers.hpp"

namespace heapsum::solver {

using guard::ModelTable;

namespace {

constexpr Nearby::Reach kAtFirst{.ways = 1, .mendings = 1, .conjuncts = 10'000};
constexpr Nearby::Reach kOfQuestion{.ways = 4, .mendings = 4, .conjuncts = 10'000};

class FurtherModels : public Layer {
 public:
  explicit FurtherModels(ModelPool& pool) : pool_(&pool) {}
  std::optional<guard::Verdict> answer(Question& q) override {
    return pool_->answer_from_further(q);
  }

 private:
  ModelPool* pool_;
};

}  // namespace

LayerPtr further_models_layer(ModelPool& pool) { return std::make_unique<FurtherModels>(pool); }

std::optional<guard::Verdict> ModelPool::answer(Question& q) {
  follow(*q.path);
  std::optional<Seat> found = known_to_satisfy(q.goal);
  if (!found) found = near(q, q.goal, kAtFirst, at_first_);
  if (!found) return std::nullopt;
  return sat_verdict(table_.model(*found));
}

std::optional<guard::Verdict> ModelPool::answer_from_further(const Question& q) {
  const std::optional<Seat> found = near(q, q.goal, kOfQuestion, in_questions_);
  return found ? std::optional(sat_verdict(table_.model(*found))) : std::nullopt;
}

void ModelPool::admit(const Question& q, std::span<const guard::Formula> goals,
                      std::vector<bool>& marks) {
  if (!q.path->model()) return;
  follow(*q.path);
  for (std::size_t i = 0; i < goals.size(); ++i) marks[i] = known_to_satisfy(goals[i]).has_value();
}

void ModelPool::told(const Question&, const guard::Verdict& verdict) {
  if (verdict.answer == guard::Answer::sat) add(verdict.model);
}

void ModelPool::follow(const guard::Path& path) {
  ahead_.clear();
  const guard::PathNode* node = path.newest();
  for (; node != nullptr && node->size > nodes_.size(); node = node->before.get())
    ahead_.push_back(node);
  while (node != nullptr && nodes_[node->size - 1] != node)
    ahead_.push_back(std::exchange(node, node->before.get()));
  nodes_.resize(node != nullptr ? node->size : 0);
  levels_.resize(nodes_.size() + 1);
  for (auto next = ahead_.rbegin(); next != ahead_.rend(); ++next) {
    const Seats still = table_.satisfying((*next)->conjunct, models());
    nodes_.push_back(*next);
    levels_.push_back({still, table_.now()});
  }
  path_ = path;
  if (path.model()) of_path_ = add(path.model());
}

/// Those of the path that was followed last.
ModelPool::Seats& ModelPool::models() {
  Level& level = levels_.back();
  level.seats &= ~table_.taken_since(std::exchange(level.at, table_.now()));
  return level.seats;
}

/// The model satisfies the path that was followed last.
ModelPool::Seat ModelPool::add(const guard::ModelPtr& model) {
  std::optional<Seat> seat =
      of_path_ && table_.model(*of_path_) == model ? of_path_ : table_.find(model);
  if (!seat) {
    using guard::ChangedUnknowns;
    seat = of_path_
               ? table_.add(model, *of_path_,
                            ChangedUnknowns::between(*model, *table_.model(*of_path_), *terms_))
               : table_.add(model);
    table_.keep();
  }
  table_.use(*seat);
  models() |= ModelTable::only(*seat);
  return *seat;
}

/// The path's own model, if that will do.
std::optional<ModelPool::Seat> ModelPool::known_to_satisfy(guard::Formula goal) {
  const Seats all = table_.satisfying(goal, models());
  if (all == 0) return std::nullopt;
  if (of_path_ && (all & ModelTable::only(*of_path_)) != 0) return of_path_;
  const auto seat = static_cast<Seat>(std::countr_zero(all));
  table_.use(seat);
  return seat;
}

std::optional<ModelPool::Seat> ModelPool::near(const Question& q, guard::Formula goal,
                                               Nearby::Reach reach, Patience& patience) {
  if (!q.path->model() || !patience.is_left()) return std::nullopt;
  const std::optional<Seat> found = nearby_.find(*of_path_, q.conjuncts, goal, reach);
  if (!found) return std::nullopt;
  patience.rewarded();
  models() |= ModelTable::only(*found);
  return found;
}

}  // namespace heapsum::solver
