// SPDX-License-Identifier: Apache-2.0
#include "summaries/heap/holes.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold::trees {
namespace {

Exprs bounds_and_sums(const Context& c) {
  Exprs all{c.low, c.high};
  all.append_range(c.sums);
  return all;
}

}  // namespace

Exprs Context::values() const {
  Exprs all{up, low, high, nodes, depth};
  all.insert(all.end(), expected.begin(), expected.end());
  all.append_range(sums);
  return all;
}

Context Context::of(const Exprs& values, const Measures& m) {
  auto next = values.begin();
  const auto sums = values.end() - std::ssize(m.sums);
  return {*next++, *next++, *next++, *next++, *next++, {next, sums}, {sums, values.end()}};
}

Holes::Holes(const Measures& m) : m_(m), logic_(m.logic) {
  if (logic_.has_end()) refuse("a loop changes a tree that has a sentinel");
  find_tests();
  find_interface();
  prove_filling();
  if (!m.sums.empty()) add_lemmas_of_sums();
}

/// A context knows how many nodes it has, so it need not expect a number of them. Tests of such a number are left to the end.
void Holes::find_tests() {
  Subject& subject = m_.subject;
  const Scope scope(subject.facts);
  subject.facts.add(m_.is_valid(m_.own));
  Rewriter by_count(logic_);
  Exprs changing{m_.own[kCount]};
  for (std::size_t k = 0; k < m_.keys.size(); ++k) {
    if (m_.keys[k].kind != Key::Kind::result || !m_.own[k].is_int() ||
        !subject.proves(m_.own[k] == m_.own[kCount]))
      continue;
    counters_.push_back(k);
    changing.push_back(m_.own[k]);
    for (const Measure& child : m_.below) by_count.put(child[k], child[kCount]);
  }
  tests_ = by_count(m_.tests);
  for (const Subject::Own& own : subject.own)
    if (subject.is_written(*own.field)) changing.push_back(own.at_entry);
  for (const Expr& test : m_.root_tests)
    if (!mentions(logic_, test, changing) && !subject.proves(test)) root_tests_.push_back(test);
}

bool Holes::is_placing(std::size_t key) const {
  return key == m_.parent || (m_.order && (key == m_.order->least || key == m_.order->greatest));
}

bool Holes::places(const Expr& test, const Measure& formals) const {
  Exprs placing;
  for (std::size_t k = 0; k < m_.keys.size(); ++k)
    if (is_placing(k)) placing.push_back(formals[k]);
  return mentions(logic_, test, placing);
}

void Holes::find_interface() {
  const auto add = [&](const Expr& term, const Measure& formals) {
    for (const Expr& variable : variables_of(logic_, term))
      for (std::size_t k = 0; k < m_.keys.size(); ++k)
        if (is(variable, formals[k]) && !is_placing(k) && (k != kSelf || !places(term, formals)) &&
            std::ranges::count(interface_, k) == 0)
          interface_.push_back(k);
  };
  for (const Expr& test : root_tests_) add(test, m_.own);
  for (const Measure& child : m_.below)
    for (const Expr& test : tests_) add(test, child);
  for (std::size_t next = 0; next < interface_.size();) {
    const Expr& definition = m_.definitions[interface_[next++]];
    for (const Measure& child : m_.below) add(definition, child);
  }
}

Context Holes::unknown(const Fresh& fresh) const {
  const Expr number = logic_.number(0);
  Context c{fresh(logic_.null), fresh(number), fresh(number),
            fresh(number),      fresh(number), m_.of_null};
  for (const std::size_t k : interface_) c.expected[k] = fresh(m_.own[k]);
  for (const Measures::Sum& sum : m_.sums) c.sums.push_back(fresh(m_.own[sum.key]));
  return c;
}

Context Holes::empty(const Measure& expected) const {
  Context c{logic_.null,      logic_.number(0), logic_.number(0),
            logic_.number(0), logic_.number(0), expected};
  c.sums = m_.sums_of(m_.of_null);
  if (!m_.order) return c;
  const Field* in_object = logic_.field_of(m_.order->rank);
  const bool is_long =
      (in_object != nullptr ? in_object->type : m_.keys[m_.order->field].type).kind ==
      syntax::Type::Kind::long_integer;
  const guard::IntRange range =
      guard::range_of(is_long ? guard::NumberType::int64 : guard::NumberType::int32);
  c.low = logic_.number(range.least);
  c.high = logic_.number(range.greatest);
  return c;
}

Context Holes::below(const Context& outer, const Top& node, std::size_t link) const {
  Context c{node.fields[kSelf], outer.low,       outer.high,
            outer.nodes + 1,    outer.depth + 1, node.children[link]};
  c.sums = m_.added(outer.sums, m_.sums_of_root(node.fields));
  for (std::size_t other = 0; other < node.children.size(); ++other) {
    if (other == link) continue;
    c.nodes = c.nodes + node.children[other][kCount];
    c.sums = m_.added(c.sums, m_.sums_of(node.children[other]));
  }
  if (!m_.order) return c;
  const Expr rank = *m_.rank_of(node.fields[m_.order->field]);
  const int gap = m_.order->is_strict ? 1 : 0;
  if (!mentions(logic_, m_.definitions[m_.order->least], {m_.below[link][m_.order->least]}))
    c.low = rank + gap;
  if (!mentions(logic_, m_.definitions[m_.order->greatest], {m_.below[link][m_.order->greatest]}))
    c.high = rank - gap;
  return c;
}

Measure Holes::widest(const Context& c) const {
  Measure tree = c.expected;
  tree[kSelf] = logic_.printed;
  if (m_.parent) tree[*m_.parent] = c.up;
  if (!m_.order) return tree;
  tree[m_.order->least] = c.low;
  tree[m_.order->greatest] = c.high;
  return tree;
}

Expr Holes::is_typed(const Context& c) const {
  Exprs facts{c.nodes >= 0, c.depth >= 0, logic_.printed != logic_.null};
  for (const Expr& lemma : lemmas_)
    facts.push_back(replaced(logic_, lemma, formals_, bounds_and_sums(c)));
  return logic_.all(facts);
}

Expr Holes::has_interface(const Measure& tree, const Context& c) const {
  Exprs parts;
  for (const std::size_t k : interface_)
    parts.push_back(logic_.is_reference(tree[k]) && m_.keys[k].field == nullptr
                        ? logic_.same(logic_.same(tree[k], logic_.null),
                                      logic_.same(c.expected[k], logic_.null))
                        : logic_.same(tree[k], c.expected[k]));
  return logic_.all(parts);
}

Expr Holes::has_parent(const Measure& tree, const Expr& parent) const {
  return m_.parent ? logic_.either(m_.is_null(tree), logic_.same(tree[*m_.parent], parent))
                   : logic_.yes;
}

Expr Holes::fits(const Measure& tree, const Context& c) const {
  const Expr is_within =
      m_.order ? Expr(c.low <= tree[m_.order->least] && tree[m_.order->greatest] <= c.high)
               : logic_.yes;
  return logic_.all(
      {has_interface(tree, c), has_parent(tree, c.up), logic_.either(m_.is_null(tree), is_within)});
}

Expr Holes::is_empty(const Context& c) const {
  Exprs parts{logic_.same(c.up, logic_.null), logic_.same(c.nodes, logic_.number(0)),
              logic_.same(c.depth, logic_.number(0)), m_.are_same(c.sums, m_.sums_of(m_.of_null))};
  for (const Expr& test : root_tests_)
    parts.push_back(m_.at(test, places(test, m_.own) ? widest(c) : c.expected));
  return logic_.all(parts);
}

Expr Holes::is_below(const Context& inner, const Context& outer, Top node, std::size_t link) const {
  node.children[link] = inner.expected;
  const Context wide = below(outer, node, link);
  Exprs parts{
      logic_.negated(m_.is_null(node.fields)), logic_.same(inner.up, wide.up),
      logic_.same(inner.nodes, wide.nodes),    logic_.same(inner.depth, wide.depth),
      has_parent(node.fields, outer.up),       has_interface(m_.folded(node).measure, outer)};
  parts.push_back(m_.are_same(inner.sums, wide.sums));
  Rewriter as_expected = m_.at(node);
  node.children[link] = widest(inner);
  Rewriter at_widest = m_.at(node);
  for (const Expr& test : tests_)
    parts.push_back(places(test, m_.below[link]) ? at_widest(test) : as_expected(test));
  if (const auto& order = m_.order)
    parts.insert(parts.end(),
                 {outer.low <= at_widest(m_.definitions[order->least]),
                  at_widest(m_.definitions[order->greatest]) <= outer.high,
                  outer.low <= at_widest(order->rank), at_widest(order->rank) <= outer.high});
  return logic_.all(parts);
}

void Holes::prove_filling() const {
  Subject& subject = m_.subject;
  const Fresh fresh = [&](const Expr& like) { return logic_.fresh(like.get_sort()); };
  const Context inner = unknown(fresh), outer = unknown(fresh);
  const Top node = m_.level();
  const Folded whole = m_.folded(node);
  const Scope scope(subject.facts);
  subject.facts.add(
      logic_.all({is_typed(inner), is_typed(outer), m_.is_typed(m_.own, Measures::Part::root)}));
  for (const Measure& child : m_.below) subject.facts.add(m_.is_valid(child));
  bool holds = subject.proves(passes_root_tests(m_.below[0]),
                              logic_.both(is_empty(inner), fits(m_.below[0], inner)));
  for (std::size_t link = 0; holds && link < m_.below.size(); ++link)
    holds = subject.proves(
        logic_.both(logic_.all(whole.tests), fits(whole.measure, outer)),
        logic_.both(is_below(inner, outer, node, link), fits(m_.below[link], inner)));
  if (!holds)
    refuse("a loop changes the tree, and the invariant's tests cannot be split at its cursor");
}

/// By induction on the context. In a search tree, none of its ranks would fit into the hole.
void Holes::add_lemmas_of_sums() {
  const Fresh fresh = [&](const Expr& like) { return logic_.fresh(like.get_sort()); };
  const Context inner = unknown(fresh), outer = unknown(fresh);
  formals_ = bounds_and_sums(outer);
  Exprs general, ways{is_empty(inner)};
  for (const Expr& guess : m_.guesses_on_sums)
    general.push_back(replaced(logic_, guess, m_.sums_of(m_.own), outer.sums));
  for (const auto& [sum, value] : std::views::zip(m_.sums, outer.sums))
    general.push_back(logic_.implies(Measures::is_positive(value),
                                     sum.rank < outer.low || outer.high < sum.rank));
  for (std::size_t link = 0; link < m_.below.size(); ++link)
    ways.push_back(is_below(inner, outer, m_.level(), link));
  std::vector<Guess> guesses;
  for (const Expr& lemma : general)
    guesses.push_back({lemma, replaced(logic_, lemma, formals_, bounds_and_sums(inner)),
                       logic_.either(ways[0], lemma)});
  Facts& facts = m_.subject.facts;
  const Scope scope(facts);
  facts.add(
      logic_.all({is_typed(outer), m_.is_typed(m_.own, Measures::Part::root), logic_.any(ways)}));
  for (const Measure& child : m_.below) facts.add(m_.is_valid(child));
  lemmas_ = inductive(m_.subject, std::move(guesses));
}

}  // namespace heapsum::unfold::trees
