// SPDX-License-Identifier: Apache-2.0
// The walk: depth first over the right machine's states, each with the left states that it
// represents. Once a disagreement is found, only shorter ones are looked for.
#include <heapsum/bisim/check.hpp>

#include <algorithm>
#include <chrono>
#include <deque>
#include <memory>
#include <new>
#include <set>
#include <utility>

#include "deferred_relation.hpp"
#include "pair.hpp"
#include "recurrence.hpp"
#include "successors.hpp"
#include "wording.hpp"

#include <heapsum/explore/flow.hpp>
#include <heapsum/semantics/unbound.hpp>

namespace heapsum::bisim {

namespace {

using semantics::Config;
using semantics::Event;
using semantics::OutcomeKind;

/// Evidence is much larger than a state, so only the first completions of a state keep theirs.
constexpr std::size_t kMostEvidence = 16;

class Walk {
 public:
  Walk(const syntax::Program& program, Side left, Side right, const explore::Budget& budget,
       const std::function<void(const Result&)>& on_progress, const Share& share)
      : program_(program),
        words_(program),
        left_(std::move(left)),
        right_(std::move(right)),
        budget_(budget),
        on_progress_(on_progress),
        share_(share) {
    if (right_.deferring != nullptr) deferred_.emplace(left_.terms, *right_.deferring);
  }

  Result run() {
    std::uint64_t lost = 0;
    try {
      walk();
    } catch (const std::bad_alloc&) {  // of a limit that is not ours, such as ulimit -v
      result_.stop = explore::Stop::out_of_memory;
      lost = 1;  // the pair at hand
    }
    result_.unexplored = waiting_.size() + lost;
    if (share_.is_wanted) return std::move(result_);
    for (auto& [id, orphan] : orphans_)
      if (result_.stop == explore::Stop::finished && !has_uncompared(result_) &&
          !result_.batched[id].is_at_edge && lacks_partner(result_.batched, id))
        report(std::move(orphan));
    conclude(result_);
    return std::move(result_);
  }

 private:
  void walk() {
    bind_parameters(right_, [this] { return may_go_on(); });
    if (result_.stop == explore::Stop::finished) begin(std::move(left_.start), {});
    if (!share_.from.empty()) follow_route();
    while (!waiting_.empty() && may_go_on()) {
      if (waiting_.size() > 1 && share_.is_wanted && share_.is_wanted()) give_oldest();
      advance_newest();
    }
  }

  /// A left state with unbound parameters waits as a batch of its own.
  void begin(std::vector<Config> states, Way way) {
    if (std::ranges::none_of(states, semantics::is_unbound)) {
      std::vector<LeftState> left;
      for (Config& c : states) left.push_back({std::move(c)});
      return match(std::move(left), right_.start, 0, std::move(way));
    }
    for (std::uint32_t i = 0; i < states.size(); ++i) {
      if (note(states[i])) continue;
      waiting_.push_back({{}, {{std::move(states[i])}}, {}, way.route, {.splits = 1}});
      if (share_.is_wanted) waiting_.back().route.push_back(i);
    }
  }

  void advance_newest() {
    Pair next = std::move(waiting_.back());
    waiting_.pop_back();
    if (is_of_interest(next.right.steps)) advance(std::move(next));
  }

  /// Leaves only the pair of this share waiting. Another walk has counted the steps to it.
  void follow_route() {
    const auto is_aside = [&](const Pair& p) {
      return !p.route.empty() && p.route.back() != share_.from[p.route.size() - 1];
    };
    for (;; advance_newest()) {
      std::erase_if(waiting_, is_aside);
      result_ = {};
      if (waiting_.empty()) ++result_.open;  // the other walk's solver decided more
      if (waiting_.empty() || waiting_[0].route.size() == share_.from.size() || !may_go_on())
        return;
    }
  }

  void give_oldest() {
    Pair oldest = std::move(waiting_.front());
    waiting_.pop_front();
    if (oldest.right.ended()) return finish(oldest);
    share_.give(std::move(oldest.route));
  }

  /// Only disagreements after fewer steps are of interest once there is one.
  bool is_of_interest(std::uint64_t steps) const {
    return !result_.disagreement || steps + 1 < result_.disagreement->steps;
  }

  bool may_go_on() {
    if (on_progress_) on_progress_(result_);
    if (budget_.is_out_of_work && budget_.is_out_of_work(result_.pairs))
      result_.stop = explore::Stop::max_work;
    if (const Limit limit = budget_.reached(); limit != Limit::none)
      result_.stop = explore::stop_at(limit);
    return result_.stop == explore::Stop::finished;
  }

  void advance(Pair pair) {
    if (pair.right.ended()) return finish(pair);
    if (semantics::is_unbound(pair.left[0].state))
      return begin(successors(left_, std::move(pair.left[0].state)),
                   {{}, {}, std::move(pair.route), pair.batch});
    if (pair.left.size() > pair.batch.most_states()) return split(std::move(pair));
    if (is_at_head(program_, pair.right) && has_come_back(pair)) return;
    Way way{pair.right, pair.visited, std::move(pair.route), pair.batch};
    const std::size_t seen_right = pair.right.history.size();
    std::vector<Config> right = successors(right_, std::move(pair.right));
    std::vector<LeftState> left;
    left.reserve(pair.left.size());
    std::vector<Config> forks;
    for (LeftState& one : pair.left) {
      const std::size_t seen = one.state.history.size();
      left_.step(one.state, forks);
      const std::size_t first = left.size();
      left.push_back({std::move(one.state), seen, std::move(one.evidence)});
      for (Config& next : forks) left.push_back({std::move(next), seen, left[first].evidence});
      forks.clear();
    }
    match(std::move(left), std::move(right), seen_right, std::move(way));
  }

  void split(Pair pair) {
    std::vector<LeftState> all = std::exchange(pair.left, {});
    ++pair.batch.splits;
    pair.visited = nullptr;
    for (std::uint32_t i = 0; i < all.size(); ++i) {
      if (i % pair.batch.most_states() == 0) {
        waiting_.push_back(pair);
        if (share_.is_wanted) waiting_.back().route.push_back(i);
      }
      waiting_.back().left.push_back(std::move(all[i]));
    }
  }

  /// Null for a pair that has all its left states.
  Segment* segment_of(const Batch& batch) {
    return batch.splits > 0 ? &result_.batched[batch.segment] : nullptr;
  }

  /// True: it is not walked again. Else it is remembered.
  bool has_come_back(Pair& pair) {
    std::vector<Config> left;
    for (const LeftState& one : pair.left) left.push_back(one.state);
    auto here = std::make_shared<const Visit>(pair.right, std::move(left), pair.visited);
    if (comes_back(*here, {right_.terms, right_.oracle}, {left_.terms, left_.oracle})) {
      if (Segment* segment = segment_of(pair.batch)) {
        segment->has_come_back = true;
      } else {
        ++result_.came_back;
      }
      return true;
    }
    pair.visited = std::move(here);
    return false;
  }

  void match(std::vector<LeftState> left, std::vector<Config> right, std::size_t seen_right,
             Way way) {
    const auto binds = [](const Config& c) { return !c.heaps_left_out.is_false(); };
    bound_binds_ =
        std::ranges::any_of(left, binds, &LeftState::state) || std::ranges::any_of(right, binds);
    if (deferred_ && !left_.completions) compare_left_out(left, right, way);
    std::vector<Candidate> candidates;
    candidates.reserve(right.size());
    for (std::uint32_t i = 0; i < right.size(); ++i) {
      if (note(right[i])) continue;
      std::vector<Event> decisions = decisions_since(right[i], seen_right);
      Route route = right.size() == 1 ? std::exchange(way.route, {}) : way.route;
      if (right.size() > 1 && share_.is_wanted) route.push_back(i);
      Batch batch = way.batch;
      if (right.size() > 1) {
        batch.segment = explore::FlowDigest{batch.segment, 0}.then(std::uint64_t{i}).first;
        if (Segment* segment = segment_of(batch)) segment->parent = way.batch.segment;
      }
      candidates.push_back(
          {{std::move(right[i]), {}, way.visited, std::move(route), batch}, std::move(decisions)});
    }
    for (Candidate& c : candidates) {
      if (deferred_) {
        c.expansion = deferred_->expansion_of(c.pair.right);
        continue;
      }
      auto states = completions(right_, c.pair.right);
      c.is_open = !states;
      if (c.is_open) ++result_.too_many;
      if (states) c.states = *std::move(states);
      for (const Config& state : c.states)
        c.representers.push_back(
            std::make_unique<Representer>(program_, state, right_.terms, right_.oracle));
    }
    for (LeftState& one : left)
      if (!note(one.state)) place(std::move(one), candidates, way);
    for (Candidate& c : candidates) {
      if (c.is_open) continue;
      if (c.states.empty() && !deferred_) {
        ++result_.at_the_edge;
      } else {
        keep(std::move(c.pair));
      }
    }
  }

  /// The right state first leaves heaps out in the step in which one of its left states first does.
  void compare_left_out(const std::vector<LeftState>& left, const std::vector<Config>& right,
                        const Way& way) {
    const auto leaves_out = [](const Config& c) { return !c.heaps_left_out.is_false(); };
    if ((way.from && leaves_out(*way.from)) || !bound_binds_ || has_uncompared(result_)) return;
    const auto lazy = std::ranges::find_if(left, leaves_out, &LeftState::state);
    const auto summary = std::ranges::find_if(right, leaves_out);
    if (summary == right.end())
      return report({Disagreement::Kind::parted,
                     lazy->state.steps,
                     lazy->state,
                     right[0],
                     {"the bounds", "leave heaps out", "leave none out"}});
    if (Segment* segment = segment_of(way.batch))
      segment->add({.left_leaves_out = lazy != left.end(), .right_leaves_out = true});
    if (lazy == left.end())
      report_orphan({Disagreement::Kind::right_alone,
                     summary->steps,
                     {},
                     *summary,
                     {"the bounds", "leave no heaps out", "leave some out"}},
                    way.batch);
  }

  /// Takes down what the state says of bounds and answers. True: it takes no part.
  bool note(const Config& c) {
    result_.heaps_left_out |= !c.heaps_left_out.is_false();
    result_.arrays_left_out |= !c.arrays_left_out.is_false();
    if (c.is_unsure()) ++result_.open;
    return stands_for_nothing(c);
  }

  /// Completeness: a right successor with the same decisions represents the left one.
  void place(LeftState one, std::vector<Candidate>& candidates, const Way& way) {
    const Config& left = one.state;
    const std::vector<Event> decisions = decisions_since(left, one.seen);
    if (parts_at_unwind(left, decisions, candidates)) return;
    std::optional<Disagreement> disagreement;
    const auto found = left_.completions ? left_.completions(left) : std::nullopt;
    if (left_.completions && !found) return leave_open(left, decisions, candidates);
    const std::span<const Config> states = found ? std::span(*found) : std::span(&left, 1);
    if (states.empty()) ++result_.at_the_edge;
    std::set<Candidate*> partners;
    one.evidence.resize(states.size());
    for (std::size_t i = 0; i < states.size(); ++i) {
      const EvidencePtr before = std::move(one.evidence[i]);
      Candidate* partner = nullptr;
      for (Candidate& c : candidates) {
        if (partner != nullptr || c.is_open || !same_decisions(decisions, c.decisions)) continue;
        const Relation relation = represents(c, states[i], before.get());
        if (relation.kind == Relation::Kind::open) {
          ++result_.open;
          c.is_open = true;
        } else if (relation.kind == Relation::Kind::related) {
          ++result_.pairs;
          partner = &c;
          if (i < kMostEvidence) one.evidence[i] = relation.evidence;
        } else if (!disagreement) {
          disagreement = {
              Disagreement::Kind::parted, left.steps, {}, c.pair.right, relation.parting};
        }
      }
      if (partner == nullptr) partner = open_partner(decisions, candidates);
      if (partner != nullptr) {
        partners.insert(partner);
      } else if (!parts_at_length(left, candidates)) {
        alone(left, std::move(disagreement), way);
      }
      disagreement.reset();
    }
    if (partners.size() == 1) return (*partners.begin())->pair.left.push_back(std::move(one));
    for (Candidate* c : partners) c->pair.left.push_back(one);
  }

  bool parts_at_unwind(const Config& left, const std::vector<Event>& decisions,
                       std::vector<Candidate>& candidates) {
    bool parts = false;
    for (Candidate& c : candidates)
      if (part_at_unwind(program_, left, c.pair.right) && same_decisions(decisions, c.decisions))
        parts = c.is_open = true;
    if (parts) ++result_.at_the_edge;
    return parts;
  }

  bool parts_at_length(const Config& left, std::vector<Candidate>& candidates) {
    bool parts = false;
    for (Candidate& c : candidates)
      if (part_at_length(program_, left, c.pair.right)) parts = c.is_open = true;
    if (parts) ++result_.at_the_edge;
    return parts;
  }

  /// One that is not compared may represent what no other one does.
  static Candidate* open_partner(const std::vector<Event>& decisions,
                                 std::vector<Candidate>& candidates) {
    const auto at = std::ranges::find_if(candidates, [&](const Candidate& c) {
      return c.is_open && same_decisions(decisions, c.decisions);
    });
    return at == candidates.end() ? nullptr : &*at;
  }

  /// A left state that stands for too many goes on beside its partner, uncompared.
  void leave_open(const Config& left, const std::vector<Event>& decisions,
                  std::vector<Candidate>& candidates) {
    ++result_.too_many;
    for (Candidate& c : candidates)
      if (same_decisions(decisions, c.decisions)) c.pair.left.push_back({left});
  }

  /// One of the states that the right one is, or stands for, represents the left one.
  Relation represents(Candidate& c, const Config& left, const Evidence* before) {
    // The completions of a lazier state need not continue those of its predecessor.
    if (deferred_)
      return deferred_->relates(left, c.pair.right, c.expansion,
                                left_.completions ? nullptr : before);
    std::optional<Relation> first;
    for (const auto& representer : c.representers) {
      Relation relation = representer->represents(left, left_.terms, before);
      if (relation.kind != Relation::Kind::parted) return relation;
      if (!first) first = std::move(relation);
    }
    if (first) return *std::move(first);
    return {Relation::Kind::parted, {"the next step", words_.control(left), "nothing"}};
  }

  static std::optional<std::vector<Config>> completions(const Side& side, const Config& c) {
    return side.completions ? side.completions(c) : std::vector<Config>{c};
  }

  /// Does a bound bind on one of the sides, so that a lazier policy may have other heaps?
  bool is_at_an_edge() {
    if (may_have_other_heaps()) ++result_.at_the_edge;
    return may_have_other_heaps();
  }

  bool may_have_other_heaps() const {
    return (left_.completions || right_.completions) &&
           (bound_binds_ || depends_on_discovery(program_));
  }

  /// Nothing represents a left state.
  void alone(const Config& left, std::optional<Disagreement> disagreement, const Way& way) {
    if (left.is_unsure() || is_at_an_edge()) return;
    if (!disagreement) {
      disagreement.emplace();
      disagreement->kind = Disagreement::Kind::left_alone;
      disagreement->steps = left.steps;
      disagreement->right = way.from;
      disagreement->parting = {"the next step", words_.control(left), "no such successor"};
    }
    disagreement->left = left;
    report(*std::move(disagreement));
  }

  /// Soundness: a right successor represents some left one.
  void keep(Pair pair) {
    const std::uint64_t steps = pair.right.steps;
    Segment* segment = segment_of(pair.batch);
    if (!pair.left.empty()) {
      if (segment != nullptr) segment->add({.represented = steps + 1});
      if (segment != nullptr && !lacks_partner(result_.batched, pair.batch.segment))
        orphans_.erase(pair.batch.segment);
      return waiting_.push_back(std::move(pair));
    }
    if (pair.right.is_unsure() || (segment == nullptr && is_at_an_edge())) return;
    if (segment != nullptr)
      segment->add({.alone = steps + 1, .is_at_edge = may_have_other_heaps()});
    Parting parting{"the next step", "no such successor", words_.control(pair.right)};
    report_orphan(
        {Disagreement::Kind::right_alone, steps, {}, std::move(pair.right), std::move(parting)},
        pair.batch);
  }

  /// Another batch may still have the partner.
  void report_orphan(Disagreement d, const Batch& batch) {
    if (batch.splits == 0) return report(std::move(d));
    d.right->trace.memo = nullptr;
    if (!share_.is_wanted && lacks_partner(result_.batched, batch.segment))
      orphans_.insert_or_assign(batch.segment, std::move(d));
  }

  void report(Disagreement d) {
    // A state that parts from all its partners leaves them alone: the cause is told, not the
    // effect.
    if (!result_.disagreement || d.steps < result_.disagreement->steps)
      result_.disagreement = std::move(d);
  }

  void finish(const Pair& pair) {
    result_.left_ended += pair.left.size();
    const semantics::Outcome& outcome = pair.right.outcome();
    const auto cut = outcome.kind == OutcomeKind::cut
                         ? std::optional(explore::CutAt{outcome.bound, outcome.where})
                         : std::nullopt;
    if (Segment* segment = segment_of(pair.batch))
      return segment->add({.has_ended = true, .cut = cut});
    ++result_.right_ended;
    if (cut) ++result_.cuts[*cut];
  }

  const syntax::Program& program_;
  Wording words_;
  Side left_, right_;
  const explore::Budget& budget_;
  const std::function<void(const Result&)>& on_progress_;
  const Share& share_;
  std::deque<Pair> waiting_;
  std::optional<DeferredRelation> deferred_;
  std::map<Segment::Id, Disagreement> orphans_;
  bool bound_binds_ = false;  // in the states that are being matched
  Result result_;
};

}  // namespace

Result check(const syntax::Program& program, Side left, Side right, const explore::Budget& budget,
             const std::function<void(const Result&)>& on_progress, const Share& share) {
  return Walk(program, std::move(left), std::move(right), budget, on_progress, share).run();
}

}  // namespace heapsum::bisim
