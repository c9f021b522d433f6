// SPDX-License-Identifier: Apache-2.0
#include "longer_arrays.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/semantics/unknown.hpp>

namespace heapsum::task {
namespace {

using guard::Answer;
using guard::Formula;
using guard::NumberTerm;
using Nodes = std::vector<std::uint32_t>;

Nodes union_of(const Nodes& a, const Nodes& b) {
  Nodes all;
  std::ranges::set_union(a, b, std::back_inserter(all));
  return all;
}

bool share_a_node(const Nodes& a, const Nodes& b) {
  return std::ranges::any_of(a, [&](std::uint32_t n) { return std::ranges::binary_search(b, n); });
}

bool is_plain_node(const guard::Terms& terms, guard::NodeRef n) {
  using enum guard::NumberKind;
  if (!n.is_number) {
    const guard::FormulaKind kind = terms.node(n.index).kind;
    return kind == guard::FormulaKind::conjunction || guard::compares(kind);
  }
  const guard::NumberKind kind = terms.number_node(n.index).kind;
  return kind == symbol || kind == add || kind == subtract;
}

}  // namespace

LongerArrays::LongerArrays(const semantics::Machine& machine)
    : machine_(machine),
      terms_(machine.terms()),
      solver_(solver::make_chain(terms_, {.limits = {solver::kBriefEffort}})) {}

Answer LongerArrays::take(const semantics::Config& ended) {
  const std::vector<InputArray> arrays =
      ended.is_deferred() ? traced_arrays(ended.trace) : listed_arrays(ended);
  if (std::ranges::any_of(arrays, [](const InputArray& one) { return one.lengths.empty(); }))
    return Answer::sat;
  std::vector<Formula> tests = arrays.empty() ? std::vector<Formula>{} : tests_of(ended);
  // The bound says this of each array, and no test repeats it.
  for (const InputArray& array : arrays)
    for (const NumberTerm length : array.lengths)
      if (const Formula f = terms_.less_equal(NumberTerm{}, length); !f.is_constant())
        tests.push_back(f);
  Answer all = Answer::unsat;
  for (auto array = arrays.begin(); array != arrays.end() && all != Answer::sat; ++array)
    if (const Answer one = may_be_longer(*array, tests); one != Answer::unsat) all = one;
  return all;
}

std::vector<LongerArrays::InputArray> LongerArrays::listed_arrays(
    const semantics::Config& c) const {
  std::vector<InputArray> all;
  for (std::size_t i = 0; i < c.heap.input_count(); ++i)
    if (const semantics::Object& object = c.heap[semantics::Location::input(i)];
        syntax::is_array(machine_.program(), object.of))
      all.push_back({object.of, {std::get<NumberTerm>(object.fields[syntax::kLength.index()])}});
  return all;
}

std::vector<LongerArrays::InputArray> LongerArrays::traced_arrays(guard::Trace trace) const {
  guard::TraceOracle& oracle = *machine_.oracle().traces();
  guard::TraceView& view = oracle.view();
  view.follow(trace);
  std::map<guard::TermId, InputArray> by_term;
  for (guard::TermId t = 1; t < view.term_count(); ++t) {
    if (view.terms[t].place.access == nullptr || view.terms[t].earlier != guard::kNullTerm ||
        oracle.representative(trace, t) != t)
      continue;
    const guard::KindSet kinds = oracle.kinds(trace, t);
    for (const guard::Kind& kind : view.signature.kinds[kinds])
      if (kind.is_input() && syntax::is_array(machine_.program(), syntax::ClassId(kind.of)))
        by_term.try_emplace(t, InputArray{syntax::ClassId(kind.of)});
  }
  for (const guard::Symbol* read : view.numbers) {
    if (read->form != guard::Symbol::Form::read ||
        read->place.access->slot != syntax::kLength.value ||
        !syntax::has_length(machine_.program(), syntax::ClassId(read->place.access->owner)))
      continue;
    if (const auto array = by_term.find(oracle.representative(trace, read->place.base));
        array != by_term.end())
      array->second.lengths.push_back(std::get<NumberTerm>(read->value));
  }
  std::vector<InputArray> all;
  all.reserve(by_term.size());
  for (auto& [t, array] : by_term) all.push_back(std::move(array));
  return all;
}

/// A new array that fits the bound only because its length is that of an input array would fit a higher bound too.
std::vector<Formula> LongerArrays::tests_of(const semantics::Config& c) const {
  std::vector<Formula> all;
  for (const semantics::Event* e : c.history.tests()) {
    const bool is_test_of_bound =
        e->forced && e->result &&
        std::holds_alternative<syntax::NewArray>(machine_.program()[e->where].node);
    if (!is_test_of_bound) all.push_back(e->implied.is_true() ? e->added : e->implied);
  }
  for (std::size_t i = 0; i < all.size();) {
    const guard::FormulaNode n = terms_.node(all[i]);
    if (all[i].negated() || n.kind != guard::FormulaKind::conjunction) {
      ++i;
      continue;
    }
    all[i] = n.left_child();
    all.push_back(n.right_child());
  }
  std::erase_if(all, [&](Formula f) { return !terms_.has_numbers(f); });
  return all;
}

Answer LongerArrays::may_be_longer(const InputArray& array, std::vector<Formula> tests) {
  const NumberTerm length = array.lengths.front();
  Formula goal = terms_.both(terms_.less_equal(NumberTerm{}, length),
                             !semantics::is_admitted_length(machine_.program(), terms_,
                                                            machine_.bounds(), array.of, length));
  for (const NumberTerm other : array.lengths)
    goal = terms_.both(goal, terms_.equal(length, other));
  if (goal.is_false()) return Answer::unsat;
  std::vector<Formula> query{goal};
  Nodes connected = support_of(goal).symbols;
  bool has_all_tests = true;
  for (std::size_t known = 0; std::exchange(known, connected.size()) < connected.size();)
    std::erase_if(tests, [&](Formula test) {
      const Support& support = support_of(test);
      if (!share_a_node(support.symbols, connected)) return false;
      has_all_tests &= support.is_plain;
      if (!support.is_plain) return true;
      query.push_back(test);
      if (!std::ranges::includes(connected, support.symbols))
        connected = union_of(connected, support.symbols);
      return true;
    });
  const auto [known, is_new] = answers_.try_emplace(query, Answer::unknown);
  if (is_new) {
    guard::Path path;
    for (const Formula test : std::span(query).subspan(1)) path = path.with(test, nullptr);
    known->second = solver_->ask(path, goal).answer;
  }
  return known->second == Answer::sat && !has_all_tests ? Answer::unknown : known->second;
}

const LongerArrays::Support& LongerArrays::support_of(Formula f) {
  const guard::NodeRef root{false, f.node()};
  if (const auto known = supports_.find(root); known != supports_.end()) return known->second;
  guard::post_order(
      terms_, root, stack_, [&](guard::NodeRef n) { return supports_.contains(n); },
      [&](guard::NodeRef n) {
        Support own{.is_plain = is_plain_node(terms_, n)};
        if (n.is_number && terms_.number_node(n.index).kind == guard::NumberKind::symbol)
          own.symbols.push_back(n.index);
        guard::for_each_child(terms_, n, [&](guard::NodeRef child) {
          const Support& below = supports_.at(child);
          own = {union_of(own.symbols, below.symbols), own.is_plain && below.is_plain};
        });
        supports_.emplace(n, std::move(own));
      });
  return supports_.at(root);
}

}  // namespace heapsum::task
