// SPDX-License-Identifier: Apache-2.0
#include "numbers.hpp"

#include <map>
#include <ranges>
#include <unordered_set>

#include <heapsum/guard/walk.hpp>

namespace heapsum::closure {

namespace {

constexpr std::array kSigns{kLess, kLevel, kGreater};
constexpr std::int64_t kLargestCount = 1 << 30, kLargestStart = 1 << 20, kLargestStep = 8;

bool is_plain(const guard::Terms& terms, NumberTerm n) {
  return !n.is_float() && (n.is_literal() || terms.node(n).kind == guard::NumberKind::symbol);
}

bool are_comparable(NumberTerm a, NumberTerm b) { return a.width() == b.width() && !a.is_float(); }

Formula has_sign(guard::Terms& terms, NumberTerm a, NumberTerm b, Relation sign) {
  if (sign == kLevel) return terms.equal(a, b);
  return sign == kLess ? terms.less(a, b) : terms.less(b, a);
}

/// Reads the comparisons of symbols and literals off a path. Only the numbers in other conjuncts need the solver.
class PathOrder {
 public:
  PathOrder(const guard::Terms& terms, const guard::Path& path, const std::set<Formula>& kept)
      : terms_(terms) {
    for (const Formula conjunct : path.conjuncts())
      if (!kept.contains(conjunct)) add(conjunct);
  }

  std::size_t index_of(NumberTerm n) {
    const auto at = std::ranges::find(numbers_, n);
    if (at != numbers_.end()) return static_cast<std::size_t>(at - numbers_.begin());
    const std::size_t added = order_.add();
    for (std::size_t i = 0; i < added && n.is_literal(); ++i)
      if (numbers_[i].is_literal() && are_comparable(n, numbers_[i]))
        order_.narrow(added, i, n.value() < numbers_[i].value() ? kLess : kGreater);
    if (!n.is_literal() && !is_plain(terms_, n)) tangle({true, n.node()});
    numbers_.push_back(n);
    return added;
  }

  /// No integer lies between two successive literals, so 1 < x implies 2 <= x.
  void close_gaps() {
    std::map<NumberTerm, std::size_t> literals;
    for (std::size_t i = 0; i < numbers_.size(); ++i)
      if (numbers_[i].is_literal() && !numbers_[i].is_float()) literals.emplace(numbers_[i], i);
    for (const auto& [low, high] : literals | std::views::pairwise)
      if (are_comparable(low.first, high.first) && low.first.value() + 1 == high.first.value())
        close_gap(low.second, high.second);
  }

  [[nodiscard]] bool is_tangled(NumberTerm n) const {
    return !n.is_literal() && tangled_.contains({true, n.node()});
  }
  [[nodiscard]] const Relations& order() const { return order_; }

 private:
  void close_gap(std::size_t low, std::size_t high) {
    for (std::size_t x = 0; x < numbers_.size(); ++x) {
      if ((order_.between(x, low) & other_than(kGreater)) == 0)
        order_.narrow(x, high, other_than(kLess));
      if ((order_.between(x, high) & other_than(kLess)) == 0)
        order_.narrow(x, low, other_than(kGreater));
    }
  }

  void add(Formula f) {
    if (f.is_constant()) return;
    const guard::FormulaNode node = terms_.node(f);
    if (!compares(node.kind) || !is_plain(terms_, node.left) || !is_plain(terms_, node.right))
      return tangle({false, f.node()});
    const Relation holds = node.kind == guard::FormulaKind::less ? kLess : kLevel;
    const std::size_t left = index_of(node.left), right = index_of(node.right);
    order_.narrow(left, right, f.negated() ? other_than(holds) : holds);
  }

  void tangle(guard::NodeRef root) {
    std::vector<guard::NodeRef> stack;
    guard::post_order(
        terms_, root, stack, [&](guard::NodeRef n) { return tangled_.contains(n); },
        [&](guard::NodeRef n) { tangled_.insert(n); });
  }

  const guard::Terms& terms_;
  std::vector<NumberTerm> numbers_{};
  Relations order_{};
  std::unordered_set<guard::NodeRef, guard::NodeHash> tangled_{};
};

}  // namespace

bool keeps_finer_facts(const Surface& surface) {
  return surface.is_trusting() && !surface.is_pair() &&
         std::ranges::any_of(surface.members(),
                             [](const Member& m) { return !m.invariant.empty(); });
}

void assume(World& world, Run& run, Formula fact) {
  if (fact.is_true() || run.obstacle) return;
  const guard::Verdict found = world.machine().oracle().ask(run.config.path, fact);
  if (found.answer != guard::Answer::sat)
    return run.give_up(Rule::only_size_cuts, "the solver found no numbers for a state");
  run.config.path = run.config.path.with(fact, found.model);
}

NumberTerm settled(World& world, const Run& run, NumberTerm n) {
  guard::Terms& terms = world.terms();
  const guard::Path& path = run.config.path;
  if (n.is_literal() || n.is_float() || path.size() == 0 || !path.model()) return n;
  if (is_plain(terms, n) && terms.node(n).symbol < run.symbols_of_state) return n;
  const NumberTerm value = literal_like(n, guard::Evaluator(terms).value(n, path.model()));
  return world.may_hold(path, !terms.equal(n, value)) ? n : value;
}

Relations order_of(World& world, const Run& run, const std::vector<NumberTerm>& numbers,
                   const std::set<Formula>& kept) {
  guard::Terms& terms = world.terms();
  const guard::Path& path = run.config.path;
  PathOrder known(terms, path, kept);
  std::vector<std::size_t> indices;
  indices.reserve(numbers.size());
  for (const NumberTerm n : numbers) indices.push_back(known.index_of(n));
  if (keeps_finer_facts(world.surface())) known.close_gaps();
  Relations order = known.order().among(indices);
  const auto needs_solver = [&](NumberTerm a, NumberTerm b) {
    // The path lacks what follows for integers, as 1 < y does from 0 < x < y.
    if (b.is_literal() && b.value() != 0 && std::ranges::count(run.counters, a) > 0) return true;
    return known.is_tangled(a) && (b.is_literal() || known.is_tangled(b) || !is_plain(terms, a));
  };
  for (std::size_t i = 0; i < numbers.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      const NumberTerm a = numbers[i], b = numbers[j];
      if (!are_comparable(a, b) || !(needs_solver(a, b) || needs_solver(b, a))) continue;
      for (const Relation sign : kSigns)
        if ((order.between(i, j) & sign) != 0 && !world.may_hold(path, has_sign(terms, a, b, sign)))
          order.narrow(i, j, other_than(sign));
    }
  return order;
}

void bound_counters(World& world, Run& run) {
  guard::Terms& terms = world.terms();
  for (const NumberTerm n : run.counters) {
    assume(world, run, terms.less(n, literal_like(n, kLargestCount)));
    assume(world, run, terms.less(literal_like(n, -kLargestCount), n));
  }
}

void assume_order(World& world, Run& run, const std::vector<NumberTerm>& numbers,
                  const Relations& order) {
  guard::Terms& terms = world.terms();
  for (std::size_t i = 0; i < numbers.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      const Relation known = order.between(i, j);
      if (known == kAnyRelation || !are_comparable(numbers[i], numbers[j])) continue;
      const auto is_all = [&](Relation sign) { return (known & sign) == known; };
      const bool is_exact = std::ranges::any_of(kSigns, is_all);
      for (const Relation sign : kSigns)
        if (is_all(sign))
          assume(world, run, has_sign(terms, numbers[i], numbers[j], sign));
        else if (!is_exact && (known & sign) == 0)
          assume(world, run, !has_sign(terms, numbers[i], numbers[j], sign));
    }
}

bool depends_on_counter(const guard::Terms& terms, const Run& run, NumberTerm n) {
  if (n.is_literal()) return false;
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> stack;
  guard::post_order(
      terms, {true, n.node()}, stack, [&](guard::NodeRef at) { return seen.contains(at); },
      [&](guard::NodeRef at) { seen.insert(at); });
  return std::ranges::any_of(run.counters, [&](NumberTerm counter) {
    return !counter.is_literal() && seen.contains({true, counter.node()});
  });
}

bool is_count(const guard::Terms& terms, const Run& run, NumberTerm n) {
  const auto is_within = [](NumberTerm t, std::int64_t most) {
    return t.is_literal() && !t.is_float() && t.value() >= -most && t.value() <= most;
  };
  if (n.is_literal()) return is_within(n, kLargestStart);
  for (int steps = 0; steps < kLargestStep && !n.is_literal(); ++steps) {
    if (std::ranges::count(run.counters, n) > 0) return true;
    const guard::NumberNode& node = terms.node(n);
    const bool is_sum = node.kind == guard::NumberKind::add;
    if ((is_sum || node.kind == guard::NumberKind::subtract) && is_within(node.right, kLargestStep))
      n = node.left;
    else if (is_sum && is_within(node.left, kLargestStep))
      n = node.right;
    else
      break;
  }
  return false;
}

}  // namespace heapsum::closure
