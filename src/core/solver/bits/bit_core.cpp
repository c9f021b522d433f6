// SPDX-License-Identifier: Apache-2.0
#include "bits/bit_core.hpp"

#include <algorithm>

#include "limits.hpp"

namespace heapsum::solver {

namespace {

/// A good part of its numbers are characters. Orders and sums of many ints are much easier for the other cores.
bool is_about_strings(const Question& q) {
  const auto characters = std::ranges::count(q.unknowns, UnknownKind::uint16, &Unknown::kind);
  return characters > 1 && 4 * characters > std::ranges::count_if(q.unknowns, &Unknown::is_number);
}

}  // namespace

bool BitCore::collect_nodes(const Question& q) {
  nodes_.clear();
  is_collected_.clear();
  const auto key = [](guard::NodeRef n) { return 2 * n.index + (n.is_number ? 1 : 0); };
  const auto is_done = [&](guard::NodeRef n) { return is_collected_.get(key(n)) != 0; };
  const auto visit = [&](guard::NodeRef n) { is_collected_.set(key(nodes_.emplace_back(n)), 1); };
  for (const guard::Formula f : q.sent)
    guard::post_order(terms_, {false, f.node()}, stack_, is_done, visit);
  guard::post_order(terms_, {false, q.goal.node()}, stack_, is_done, visit);
  return std::ranges::all_of(nodes_,
                             [&](guard::NodeRef n) { return bits::has_circuit(terms_, n); });
}

std::vector<int> BitCore::assumptions(const Question& q, std::span<const Bound> bounds) {
  std::vector<int> all;
  all.reserve(q.sent.size() + 1 + 2 * bounds.size());
  for (const guard::Formula f : q.sent) all.push_back(blaster_->literal(f));
  all.push_back(blaster_->literal(q.goal));
  for (const auto& [unknown, least, greatest] : bounds) {
    all.push_back(-blaster_->circuit().less(blaster_->word(unknown), bits::word_of(least)));
    all.push_back(-blaster_->circuit().less(bits::word_of(greatest), blaster_->word(unknown)));
  }
  return all;
}

/// The bits of the unknowns determine all gates. Comparisons are decided only after they took part in conflicts.
std::vector<int> BitCore::decisions(const Question& q, const guard::ModelPtr& near) {
  std::vector<int> all;
  for (const Unknown u : q.unknowns) {
    const bits::Word& w = blaster_->word(u);
    const std::int64_t n = near ? value_of(*near, u) : 0;
    for (std::size_t i = w.size(); i-- > 0;) all.push_back(((n >> i) & 1) != 0 ? w[i] : -w[i]);
  }
  for (const guard::NodeRef n : nodes_)
    if (!n.is_number) all.push_back(blaster_->literal(guard::Formula::from_code(n.index << 1U)));
  return all;
}

std::int64_t BitCore::value(Unknown u) {
  const bits::Word& w = blaster_->word(u);
  const Cdcl& solver = blaster_->circuit().solver();
  std::int64_t n = solver.holds(w.back()) ? -1 : 0;
  for (std::size_t i = w.size() - 1; i-- > 0;) n = 2 * n + (solver.holds(w[i]) ? 1 : 0);
  if (u.kind() != UnknownKind::choice) return n;
  return std::min<std::int64_t>(n, terms_.values(guard::ChoiceId(std::size_t{u.index()})) - 1);
}

Found BitCore::solve(const Question& q, const guard::ModelPtr& near,
                     std::span<const Bound> bounds) {
  constexpr std::size_t kSpareNodes = 300;  // the gates of earlier queries are propagated too
  constexpr std::uint64_t kAssignmentsOfEffort = 10'000, kAssignmentsOfGate = 20;
  if (!is_about_strings(q) || !collect_nodes(q)) return {guard::Answer::unknown, {}, {}};
  if (!blaster_ || blaster_->nodes() > 3 * nodes_.size() + kSpareNodes)
    blaster_ = std::make_unique<bits::Blaster>(terms_);
  Cdcl& solver = blaster_->circuit().solver();
  const auto spent = [&] {
    return solver.assignments() +
           kAssignmentsOfGate * static_cast<std::uint64_t>(solver.variables());
  };
  const std::uint64_t before = spent();
  const auto allowed = [&](unsigned effort) {
    return kAssignmentsOfEffort * (effort > 0 ? std::min(effort, kMostEffort) : kMostEffort);
  };
  // Any solver has to build the circuit, so that takes nothing from a turn.
  const std::uint64_t most = allowed(limits_.effort);
  for (const guard::NodeRef n : nodes_) {
    blaster_->add(n);
    if (spent() - before > most)
      return blaster_.reset(), Found{guard::Answer::unknown, {}, {}, most};
  }
  const std::vector<int> assumed = assumptions(q, bounds), decided = decisions(q, near);
  const std::uint64_t end = std::min(before + most, spent() + allowed(q.effort(limits_.effort)));
  const Cdcl::Status status =
      solver.solve(assumed, decided, [&] { return spent() > end || limits_.budget.is_over(); });
  Found found{guard::Answer::unknown, {}, {}, spent() - before + nodes_.size()};
  if (status == Cdcl::Status::unsat) found.answer = guard::Answer::unsat;
  if (status != Cdcl::Status::sat) return found;
  found.answer = guard::Answer::sat;
  for (const Unknown u : q.unknowns) found.values.push_back(value(u));
  return found;
}

}  // namespace heapsum::solver
