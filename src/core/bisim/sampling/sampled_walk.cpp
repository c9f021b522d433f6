// SPDX-License-Identifier: Apache-2.0
#include <heapsum/bisim/sampling.hpp>

#include <algorithm>
#include <new>

#include <heapsum/semantics/unbound.hpp>

#include "deferred_relation.hpp"
#include "sampling/guide.hpp"
#include "sampling/matching_completion.hpp"
#include "sampling/random_input.hpp"
#include "successors.hpp"

namespace heapsum::bisim {
namespace {

using semantics::Config;
using semantics::Event;

class SampledWalk {
 public:
  SampledWalk(const semantics::Machine& lazy, std::pair<Side, Side> sides, const Plan& plan,
              const explore::Budget& budget)
      : lazy_(lazy),
        program_(lazy.program()),
        words_(program_),
        left_(std::move(sides.first)),
        right_(std::move(sides.second)),
        budget_(budget),
        swarm_(plan, std::min(lazy.bounds().k, lazy.bounds().unwind)) {
    if (right_.deferring != nullptr) deferred_.emplace(left_.terms, *right_.deferring);
  }

  Sample run(Leader leader) {
    try {
      if (leader == Leader::left || lead_by_right()) walk();
    } catch (const std::bad_alloc&) {  // of a limit that is not ours, such as ulimit -v
      result_.stop = explore::Stop::out_of_memory;
    }
    sample_.weights = swarm_.weights();
    return std::move(sample_);
  }

 private:
  /// The successors of a state.
  struct Fork {
    std::vector<Config> states{};
    Mark before{};
  };
  /// The path that the right side has taken in advance.
  struct Lead {
    Config ended;
    Guide guide;
    std::vector<Event> decisions = decisions_since(ended, 0);
    std::size_t followed = 0;
  };

  bool may_go_on() {
    if (budget_.is_out_of_work && budget_.is_out_of_work(sample_.work))
      result_.stop = explore::Stop::max_work;
    if (const Limit limit = budget_.reached(); limit != Limit::none)
      result_.stop = explore::stop_at(limit);
    return result_.stop == explore::Stop::finished && !has_uncompared(result_);
  }

  Fork noted(Fork fork) {
    for (const Config& c : fork.states) {
      result_.heaps_left_out |= !c.heaps_left_out.is_false();
      result_.arrays_left_out |= !c.arrays_left_out.is_false();
      if (c.is_unsure()) ++result_.open;
    }
    sample_.work += fork.states.size() * 2;
    std::erase_if(fork.states, stands_for_nothing);
    return fork;
  }

  Fork start_of(const Side& side) {
    return noted({side.start, {0, semantics::given_inputs(program_)}});
  }

  Fork step(Side& side, Config c) {
    const Mark before = mark_of(c);
    return noted({successors(side, std::move(c)), before});
  }

  /// Returns false if the walk ends here.
  bool lead_by_right() {
    for (Fork fork = start_of(right_); may_go_on();) {
      if (fork.states.empty()) return true;
      Config c = std::move(fork.states[swarm_.pick(fork.states, fork.before)]);
      // An input does not say what calls by contract return, so lazy leads through them.
      if (!c.inputs.calls.empty()) return true;
      if (c.ended()) return find_input(std::move(c));
      fork = step(right_, std::move(c));
    }
    return false;
  }

  bool find_input(Config ended) {
    RandomInput input =
        random_input({program_, right_, [this] { return may_go_on(); }}, ended, swarm_);
    if (input.answer == guard::Answer::unsat)
      report_right_alone(ended, {"the input of the path", "none", "a path without one"});
    if (input.answer == guard::Answer::unknown) ++result_.open;
    if (input.answer != guard::Answer::sat) return false;
    lead_.emplace(Lead{std::move(ended), Guide(lazy_, std::move(input.heap))});
    return true;
  }

  void walk() {
    bind_parameters(right_, [this] { return ++sample_.work, may_go_on(); });
    Fork lefts = start_of(left_), rights = start_of(right_);
    while (may_go_on()) {
      std::optional<Config> left = next_of(lefts);
      if (!left) return;
      if (!semantics::is_unbound(*left)) {
        const std::vector<Event> decisions = decisions_since(*left, lefts.before.events);
        std::optional<Config> right = partner_of(*left, decisions, rights);
        if (!right || !follows_lead(decisions)) return;
        for (const Event& e : decisions) sample_.flow = sample_.flow.then(e);
        if (left->ended()) return finish(*left);
        rights = step(right_, *std::move(right));
      }
      lefts = step(left_, *std::move(left));
    }
  }

  std::optional<Config> next_of(Fork& lefts) {
    if (!lead_) {
      if (lefts.states.empty()) return std::nullopt;
      return std::move(lefts.states[swarm_.pick(lefts.states, lefts.before)]);
    }
    if (const auto taken = lead_->guide.pick(lefts.states, lefts.before))
      return std::move(lefts.states[*taken]);
    report_right_alone(lead_->ended, {"the input of the path", "beyond the bounds", "within them"});
    return std::nullopt;
  }

  bool follows_lead(const std::vector<Event>& decisions) {
    const auto is_next = [&](const Event& e) {
      return lead_->followed < lead_->decisions.size() &&
             same_decisions({e}, {lead_->decisions[lead_->followed++]});
    };
    if (!lead_ || std::ranges::all_of(decisions, is_next)) return true;
    report_right_alone(lead_->ended, {"the input of the path", "takes another path", "takes it"});
    return false;
  }

  std::optional<Config> partner_of(const Config& left, const std::vector<Event>& decisions,
                                   Fork& rights) {
    std::optional<Disagreement> parted;
    bool is_at_edge = false;
    for (Config& right : rights.states) {
      is_at_edge |= part_at_length(program_, left, right);
      if (!same_decisions(decisions, decisions_since(right, rights.before.events))) continue;
      is_at_edge |= part_at_unwind(program_, left, right);
      Relation relation = related(left, right);
      if (relation.kind == Relation::Kind::related) {
        ++result_.pairs;
        evidence_ = std::move(relation.evidence);
        return std::move(right);
      }
      if (relation.kind == Relation::Kind::open) ++result_.open;
      if (!parted) parted = {Disagreement::Kind::parted, left.steps, left, right, relation.parting};
    }
    if (is_at_edge) ++result_.at_the_edge;
    const Parting alone{"the next step", words_.control(left), "no such successor"};
    report(
        parted.value_or(Disagreement{Disagreement::Kind::left_alone, left.steps, left, {}, alone}));
    return std::nullopt;
  }

  Relation related(const Config& left, const Config& right) {
    const std::size_t size = left.heap.input_count() + left.inputs.references.size();
    if (deferred_) {
      sample_.work += 2 + size / 64;
      if (!left.heaps_left_out.is_false() && right.heaps_left_out.is_false())
        return {Relation::Kind::parted, {"the bounds", "leave heaps out", "leave none out"}};
      // An expansion asks about each pair of terms, and here it serves only one lazy state.
      constexpr std::size_t kMostExpanded = 8;
      return deferred_->relates(left, right, deferred_->expansion_of(right, kMostExpanded),
                                evidence_.get());
    }
    sample_.work += 4 + size / 2;
    if (!right_.completions) return represents(right, left);
    if (!right.inputs.calls.empty()) return {Relation::Kind::open};
    const std::optional<Decided> decided = decided_like(program_, right, left);
    if (!decided)
      return {Relation::Kind::parted, {"the references of the input", "these targets", "others"}};
    sample_.work += 2 * (size + right.heap.made_count() + right.kont.depth()) + size * size / 200;
    return represents(Relocation(program_, right_.terms, lazy_.bounds(), right, *decided).run(),
                      left);
  }

  Relation represents(const Config& right, const Config& left) {
    return Representer(program_, right, right_.terms, right_.oracle)
        .represents(left, left_.terms, evidence_.get());
  }

  void report_right_alone(const Config& ended, Parting parting) {
    // The witness of a lazier policy has null for each reference that the path leaves open.
    if (right_.completions && !lazy_.bounds().symbolic_null) ++result_.open;
    report({Disagreement::Kind::right_alone, ended.steps, {}, ended, std::move(parting)});
  }

  /// A lazier policy discovers objects later, so the bounds and `:never-as` admit other heaps for it (design S11).
  void report(Disagreement d) {
    if (right_.completions && (result_.heaps_left_out || depends_on_discovery(program_)))
      ++result_.at_the_edge;
    if (!has_uncompared(result_)) result_.disagreement = std::move(d);
  }

  void finish(const Config& left) {
    result_.left_ended = result_.right_ended = 1;
    result_.heaps_left_out = !left.heaps_left_out.is_false();
    if (const semantics::Outcome& end = left.outcome(); end.kind == semantics::OutcomeKind::cut)
      result_.cuts[{end.bound, end.where}] = 1;
    for (std::size_t i = 0; i < left.heap.input_count(); ++i)
      sample_.depth = std::max(sample_.depth, left.heap.input(semantics::Location::input(i)).chain);
  }

  const semantics::Machine& lazy_;
  const syntax::Program& program_;
  Wording words_;
  Side left_, right_;
  const explore::Budget& budget_;
  Swarm swarm_;
  std::optional<DeferredRelation> deferred_;
  std::optional<Lead> lead_;
  EvidencePtr evidence_;
  Sample sample_;
  Result& result_ = sample_.result;
};

}  // namespace

Sample sample(const semantics::Machine& lazy, std::pair<Side, Side> sides, const Plan& plan,
              const explore::Budget& budget) {
  return SampledWalk(lazy, std::move(sides), plan, budget).run(plan.leader);
}

}  // namespace heapsum::bisim
