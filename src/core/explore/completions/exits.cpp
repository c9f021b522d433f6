// SPDX-License-Identifier: Apache-2.0
#include "completions/exits.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include <heapsum/syntax/light_collections.hpp>

namespace heapsum::explore {

using semantics::Config;
using semantics::Location;

namespace {

/// Replaces the light collections in variables by stale copies. Only variables hold private collections.
class StaleCopies {
 public:
  StaleCopies(const syntax::Program& program, semantics::Heap& heap)
      : program_(program), heap_(heap) {}

  void replace_in(semantics::Environment& env) {
    for (std::size_t i = 0; i < env.size(); ++i) {
      const auto* r = std::get_if<semantics::Reference>(&env[syntax::LocalSlot(i)]);
      if (r != nullptr && r->location().is_object() && !r->location().is_input())
        env.put(syntax::LocalSlot(i), semantics::Reference(copy_of(r->location())));
    }
  }

 private:
  Location copy_of(Location l) {
    const auto [copy, is_new] = copies_.try_emplace(l, l);
    if (!is_new) return copy->second;
    const auto& fields = program_[heap_[l].of].fields;
    const auto stale = std::ranges::find(fields, syntax::kIsStaleField, &syntax::Field::name);
    if (stale == fields.end()) return l;
    copy->second = heap_.add_made(heap_[l]);
    heap_.put(copy->second, syntax::FieldSlot(static_cast<std::size_t>(stale - fields.begin())),
              guard::yes());
    return copy->second;
  }

  const syntax::Program& program_;
  semantics::Heap& heap_;
  std::map<Location, Location> copies_{};
};

void make_collections_stale(const syntax::Program& program, Config& c) {
  StaleCopies copies(program, c.heap);
  copies.replace_in(c.env);
  std::vector<semantics::Frame> frames;
  while (!c.kont.empty()) frames.push_back(c.kont.pop());
  for (semantics::Frame& frame : std::views::reverse(frames)) {
    if (auto* call = std::get_if<semantics::PopTo>(&frame)) copies.replace_in(call->caller);
    c.kont.push(std::move(frame));
  }
}

bool fails_at_once(semantics::Machine& machine, Config c) {
  constexpr std::uint64_t kSteps = 200, kStepsOfFrame = 8;
  const std::size_t references = c.inputs.references.size();
  const std::uint64_t last = c.steps + kSteps + kStepsOfFrame * c.kont.depth();
  std::vector<Config> forks;
  while (forks.empty() && !c.ended() && !open_condition(c) && c.steps < last)
    machine.advance(c, forks, last - c.steps);
  return forks.empty() && c.inputs.references.size() == references &&
         fails_assumption(machine.program(), c);
}

bool has_ended_at(const syntax::Program& program, const Config& c, std::string_view text) {
  if (!c.ended() || c.outcome().kind != semantics::OutcomeKind::unsupported) return false;
  const auto* e = std::get_if<syntax::Unsupported>(&program[c.outcome().where].node);
  return e != nullptr && e->what == text;
}

}  // namespace

bool fails_assumption(const syntax::Program& program, const Config& c) {
  return c.ended() && c.outcome().kind == semantics::OutcomeKind::excluded &&
         std::ranges::count(program.assumptions, c.outcome().where) > 0;
}

std::optional<guard::Formula> open_condition(const Config& c) {
  const auto* given = std::get_if<semantics::Return>(&c.control);
  if (given == nullptr || c.kont.empty() ||
      !std::holds_alternative<semantics::ConditionOf>(c.kont.top()))
    return std::nullopt;
  const auto* f = std::get_if<guard::Formula>(&given->value);
  return f == nullptr || f->is_constant() ? std::nullopt : std::optional(*f);
}

std::vector<Config> exits_of(const syntax::Program& program, const Pass& pass, Config c) {
  while (c.kont.depth() > pass.frames) {
    semantics::Frame left = c.kont.pop();
    if (auto* call = std::get_if<semantics::PopTo>(&left)) {
      --c.activations[call->callee.index()];
      c.env = std::move(call->caller);
    }
  }
  make_collections_stale(program, c);
  std::vector<Config> all(pass.exits.size(), c);
  for (std::size_t i = 0; i < all.size(); ++i) all[i].control = pass.exits[i];
  return all;
}

std::optional<Config> only_survivor(semantics::Machine& machine, std::vector<Config> states) {
  Config any = states.front();
  std::erase_if(states, [&](const Config& c) { return fails_at_once(machine, c); });
  if (states.size() > 1) return std::nullopt;
  return std::move(states.empty() ? any : states.front());
}

bool is_stuck_at_stale(const syntax::Program& program, const Config& c) {
  return has_ended_at(program, c, syntax::kStaleResult) ||
         has_ended_at(program, c, syntax::kStaleContent);
}

bool resume_at_stale(semantics::Machine& machine, Config& c) {
  if (!has_ended_at(machine.program(), c, syntax::kStaleResult)) return false;
  for (const bool result : {false, true}) {
    Config other = c;
    other.yields(guard::constant(result));
    if (fails_at_once(machine, std::move(other))) return c.yields(guard::constant(!result)), true;
  }
  return false;
}

}  // namespace heapsum::explore
