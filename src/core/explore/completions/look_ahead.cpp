// SPDX-License-Identifier: Apache-2.0
#include "completions/look_ahead.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

#include "completions/exits.hpp"

namespace heapsum::explore {

using guard::Formula;
using semantics::Config;

namespace {

constexpr std::uint64_t kStepsOfExit = 200, kStepsOfFollower = 50'000, kStepsOfTurn = 4'000'000;
constexpr std::uint64_t kStepsOfCopy = 50;
/// The followers get steps in proportion to their success. They catch up on the decisions that they have missed.
constexpr std::uint64_t kFirstCredit = 4'000'000, kCreditOfFork = 100,
                        kCreditOfRefutation = 200'000;
/// Each rejection so far earns one more case. Beyond that number, a follower waits at a bool too.
constexpr std::uint64_t kFewestCases = 4, kMostCases = 512;
constexpr std::size_t kMostPassesAhead = 32;

struct Follower {
  semantics::Environment env;
  semantics::Control control;
  semantics::Continuation kont;
  std::vector<std::uint32_t> activations;
  std::size_t number = 0;
  std::optional<Decision> awaited{};  // a field of the leader, with what was known of it
};

Follower follower_at(const Config& c, std::size_t number) {
  return {c.env, c.control, c.kont, c.activations, number};
}

template <typename Kind>
const Kind* returned_value(const Config& c) {
  const auto* value = std::get_if<semantics::Return>(&c.control);
  return value == nullptr || c.kont.empty() ? nullptr : std::get_if<Kind>(&value->value);
}

}  // namespace

struct LookAhead::Case {
  Config state;  // its control is that of the follower that runs
  std::vector<std::shared_ptr<const Follower>> followers{};
  std::vector<Holder> in_leader{};  // by holder of the state
  std::vector<Decision> guesses{};  // about the leader's bools
  /// The passes in which followers have waited, each with the number of the first one.
  std::vector<std::pair<const Pass::Id*, std::size_t>> owners{};
};

/// Runs the followers as far as one state of the leader allows.
class LookAhead::Turn {
 public:
  Turn(LookAhead& ahead, const Config& leader, Cases earlier)
      : ahead_(ahead), leader_(machine_, leader), cases_(std::move(earlier)) {}

  Cases remaining() && {
    const auto is_wrong = [&](const Decision& guess) {
      return known(guess) != Decision::Kind::none && known(guess) != guess.kind;
    };
    for (auto& one : std::exchange(cases_.all, {})) {
      if (std::ranges::any_of(one->guesses, is_wrong)) continue;
      if (ready_follower(*one))
        waiting_.push_back(*one);
      else
        cases_.all.push_back(std::move(one));
    }
    while (!waiting_.empty()) {
      Case one = std::move(waiting_.back());
      waiting_.pop_back();
      if (survives(one))
        cases_.all.push_back(std::make_shared<const Case>(std::move(one)));
      else
        ++ahead_.rejections_;
    }
    return std::move(cases_);
  }

 private:
  /// Says why a follower stops. Without a field to wait for, it cannot go on.
  struct Halt {
    std::optional<Decision> awaited{};
    bool is_state_lost = false;  // to a fork that was not foreseen
  };

  [[nodiscard]] Decision::Kind known(const Decision& field) const {
    return leader_.at(field.holder, field.slot).kind;
  }

  [[nodiscard]] std::optional<std::size_t> ready_follower(const Case& one) const {
    for (std::size_t i = 0; i < one.followers.size(); ++i)
      if (const auto& awaited = one.followers[i]->awaited;
          !awaited || known(*awaited) != awaited->kind)
        return i;
    return std::nullopt;
  }

  bool survives(Case& one) {
    Config& c = one.state;
    while (const auto i = ready_follower(one)) {
      const Follower& next = *one.followers[*i];
      std::tie(c.env, c.control, c.kont, c.activations) =
          std::tie(next.env, next.control, next.kont, next.activations);
      const std::uint64_t last = std::min(last_step_, ahead_.steps_ + kStepsOfFollower);
      std::optional<Halt> halt;
      while (!halt && !c.ended() && ahead_.steps_ < last) {
        const auto condition = open_condition(c);
        halt = condition ? branch(one, *i, *condition) : step(one);
        if (!halt && is_stuck_at_stale(machine_.program(), c)) {
          ahead_.steps_ += kStepsOfCopy;
          if (!resume_at_stale(machine_, c)) halt = Halt{};
        }
      }
      if (fails_assumption(machine_.program(), c)) return false;
      // The step limit may interrupt a model's update of ghost state, which all followers share.
      if (halt ? halt->is_state_lost : !c.ended())
        one.followers.clear();
      else if (halt && start_next_pass(one, next.number) && halt->awaited)
        suspend(one, *i, halt->awaited);
      else
        one.followers.erase(one.followers.begin() + static_cast<std::ptrdiff_t>(*i));
    }
    return true;
  }

  static void suspend(Case& one, std::size_t i, const std::optional<Decision>& awaited) {
    Follower now = follower_at(one.state, one.followers[i]->number);
    now.awaited = awaited;
    one.followers[i] = std::make_shared<const Follower>(std::move(now));
  }

  /// Starts a follower behind the pass in which this one has halted. Returns false if that pass is another follower's.
  bool start_next_pass(Case& one, std::size_t follower) {
    const std::optional<Pass> pass = ahead_.passes_.around(one.state);
    if (!pass) return true;
    const Pass::Id* id = &*cases_.met->insert(pass->id).first;
    for (const auto& [owned, owner] : one.owners)
      if (owned == id) return owner == follower;
    if (one.owners.size() == kMostPassesAhead) return true;
    one.owners.emplace_back(id, follower);
    if (auto exit = ahead_.only_exit(one.state, *pass)) {
      one.followers.push_back(
          std::make_shared<const Follower>(follower_at(*exit, one.owners.size())));
      one.state.heap = std::move(exit->heap);  // it also has the new follower's stale copies
    }
    return true;
  }

  /// A guess stays out of the path condition, so that no solver is asked.
  std::optional<Halt> branch(Case& one, std::size_t follower, Formula condition) {
    using enum Decision::Kind;
    const auto& node = machine_.terms().node(condition);
    if (node.kind != guard::FormulaKind::symbol) return Halt{};
    Decision field = decision_at(one.state.inputs.bools[node.a], none);
    field.holder = one.in_leader[field.holder];
    field.kind = known(field);
    for (const Decision& guess : one.guesses)
      if (guess.holder == field.holder && guess.slot == field.slot) field.kind = guess.kind;
    if (field.kind == none) {
      if (waiting_.size() + cases_.all.size() >=
          std::min(kMostCases, kFewestCases + ahead_.rejections_))
        return Halt{field};
      Case& other = waiting_.emplace_back(one);
      suspend(other, follower, {});
      other.guesses.emplace_back(field).kind = is_true;
      field.kind = is_false;
      one.guesses.push_back(field);
    }
    one.state.yields(guard::constant((field.kind == is_true) != condition.negated()));
    return std::nullopt;
  }

  /// At a fork, it takes the side that the leader has taken.
  std::optional<Halt> step(Case& one) {
    Config& c = one.state;
    const Decided since{c.inputs.references.size(), c.heap.input_count(), c.path.size()};
    std::optional<Config> before;
    if (returned_value<semantics::Reference>(c) != nullptr) before = c;
    const std::uint64_t steps = c.steps;
    std::vector<Config> sides;
    machine_.advance(c, sides, kStepsOfFollower);
    ahead_.steps_ += c.steps - steps + kStepsOfCopy * sides.size();
    if (sides.empty() && c.inputs.references.size() == since.references) return std::nullopt;
    sides.push_back(std::exchange(c, {}));
    Halt halt;
    for (Config& side : sides) {
      const std::optional<Halt> obstacle = follow_leader(one, side, since);
      if (!obstacle) return c = std::move(side), std::nullopt;
      if (obstacle->awaited) halt = *obstacle;
    }
    if (before) return c = *std::move(before), halt;
    return Halt{.is_state_lost = true};
  }

  /// Returns nothing if the leader has made all decisions of the side, and then pairs their new objects.
  std::optional<Halt> follow_leader(Case& one, const Config& side, Decided since) const {
    using enum Decision::Kind;
    if (side.is_unsure() || !side.path.model()) return Halt{};
    const Decisions made = decisions_since(side, machine_, since);
    if (made.has_conditions || made.all.empty()) return Halt{};
    std::vector<Holder> in_leader = one.in_leader;
    for (const Decision& d : made.all) {
      const Decision& led = leader_.at(in_leader[d.holder], d.slot);
      if (led.kind == none || (led.kind == not_null && d.kind == object))
        return Halt{Decision{led.kind, in_leader[d.holder], d.slot}};
      if (d.kind != led.kind && (d.kind != not_null || led.kind != object)) return Halt{};
      if (d.kind != object) continue;
      if (d.object == in_leader.size() && std::ranges::count(in_leader, led.object) == 0)
        in_leader.push_back(led.object);
      if (d.object >= in_leader.size() || in_leader[d.object] != led.object || d.of != led.of)
        return Halt{};
    }
    one.in_leader = std::move(in_leader);
    return std::nullopt;
  }

  LookAhead& ahead_;
  semantics::Machine& machine_ = ahead_.machine_;
  std::uint64_t last_step_ = ahead_.steps_ + kStepsOfTurn;
  Shape leader_;
  Cases cases_;
  std::vector<Case> waiting_{};
};

LookAhead::LookAhead(semantics::Machine& machine)
    : machine_(machine),
      applies_(has_read_only_assumptions(machine.program())),
      passes_(machine.program()) {}

/// Returns the state at one exit of the pass, if all other exits make the invariant false at once.
std::optional<Config> LookAhead::only_exit(const Config& c, const Pass& pass) {
  steps_ += kStepsOfExit;
  return only_survivor(machine_, exits_of(machine_.program(), pass, c));
}

std::optional<LookAhead::Cases> LookAhead::cases_for(const Cases* earlier, const Config& leader) {
  const std::optional<Pass> pass = passes_.around(leader);
  const bool is_new = pass && (earlier == nullptr || !earlier->met->contains(pass->id));
  if (const auto exit = is_new ? only_exit(leader, *pass) : std::nullopt) {
    Case first{*exit, {std::make_shared<const Follower>(follower_at(*exit, 0))}};
    first.in_leader.resize(leader.heap.input_count() + 1);
    std::iota(first.in_leader.begin(), first.in_leader.end(), Holder{0});
    Cases fresh{{std::make_shared<const Case>(std::move(first))},
                std::make_shared<std::set<Pass::Id>>()};
    fresh.met->insert(pass->id);
    return fresh;
  }
  return earlier == nullptr ? std::nullopt : std::optional(*earlier);
}

std::optional<LookAhead::Cases> LookAhead::advanced(const Cases* earlier, const Config& leader) {
  earned_steps_ += kCreditOfFork;
  if (!applies_ || steps_ > kFirstCredit + earned_steps_) return std::nullopt;
  steps_ += kStepsOfExit;
  std::optional<Cases> cases = cases_for(earlier, leader);
  if (!cases) return std::nullopt;
  cases = Turn(*this, leader, *std::move(cases)).remaining();
  if (cases->all.empty()) earned_steps_ += kCreditOfRefutation;
  return cases;
}

}  // namespace heapsum::explore
