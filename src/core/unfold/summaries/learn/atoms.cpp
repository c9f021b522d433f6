// SPDX-License-Identifier: Apache-2.0
#include "summaries/learn/atoms.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::unfold::trees {

AtomFinder::AtomFinder(const Measures& m, const Dimensions& dimensions,
                       const std::optional<Holes>& holes)
    : m_(m), dimensions_(dimensions), holes_(holes) {
  Subject& subject = m.subject;
  const Scope scope(subject.facts);
  subject.facts.add(m.is_valid(m.own));
  for (std::size_t k = kCount + 1; k < m.keys.size(); ++k) {
    const Expr& n = m.own[k];
    if (!n.is_int() || m.keys[k].is_carried) continue;
    if (subject.proves(n == m.own[kCount])) counters_.insert(k);
    if (subject.proves(-1 <= n && n <= 2)) cases_[k] = {n <= -1, n <= 0, n <= 1};
    if (cases_.contains(k) || m.keys[k].field == nullptr || dimensions.is_computed(m.keys[k].slot))
      continue;
    // A colour may be a number that the invariant only compares with literals.
    Exprs tests;
    for (const Expr& atom : atoms_of(m.logic.all(m.tests)))
      for (std::size_t side = 0;
           side <= m.below.size() && kind_of(atom) == Z3_OP_EQ && atom.arg(1).is_numeral(); ++side)
        if (is(atom.arg(0), (side == 0 ? m.own : m.below[side - 1])[*m.find({}, m.keys[k].field)]))
          tests.emplace_back(n == atom.arg(1));
    if (!tests.empty()) cases_[k] = tests;
  }
}

class AtomFinder::Collection {
 public:
  Collection(const AtomFinder& finder, Language language)
      : finder_(finder), m_(finder.m_), logic_(m_.logic), language_(language) {}

  Atoms of(const Predicate& predicate) && {
    for (const Place& place : predicate.places) add(place);
    add_sums();
    for (const Exprs* some : {&flags_, &tests_})
      for (const Expr& atom : *some) keep(atom);
    add_references();
    add_differences();
    return std::move(atoms_);
  }

 private:
  struct Number {
    Expr value;
    Slot dimension;
    bool is_of_child;
  };
  enum class Where : std::uint8_t { root, child };

  void keep(const Expr& atom) {
    if (!is(atom, logic_.yes) && !is(atom, logic_.no) && seen_.insert(atom).second)
      atoms_.all.push_back(atom);
  }
  Expr named(const Expr& term, std::string name) {
    if (!variables_of(logic_, term).empty()) atoms_.names.emplace(term, std::move(name));
    return term;
  }
  void add_number(const Expr& value, const Slot& slot, Where where) {
    numbers_.push_back({value, finder_.dimensions_.of(slot), where == Where::child});
  }
  [[nodiscard]] bool is_rank(const Slot& slot) const {
    return m_.order &&
           finder_.dimensions_.of(slot) == finder_.dimensions_.of(m_.keys[m_.order->field].slot);
  }

  [[nodiscard]] std::string name_of(const Key& key, std::string tree) const {
    if (key.kind == Key::Kind::holds) return fmt::format("holds({}, given {})", tree, key.name);
    if (key.kind != Key::Kind::path) return fmt::format("{}({})", key.name, tree);
    for (const std::size_t link : key.links)
      tree += "." + m_.subject.shown_name(*m_.subject.links[link]);
    return key.field != nullptr ? tree + "." + m_.subject.shown_name(*key.field) : tree;
  }

  void add_scalar(const Expr& value, const Slot& slot) {
    if (value.is_bool()) return flags_.push_back(value);
    if (logic_.is_reference(value)) flags_.push_back(logic_.same(value, logic_.null));
    if (logic_.is_reference(value) && slot.empty() && logic_.has_end())
      flags_.push_back(logic_.same(value, logic_.end));
    if (logic_.is_reference(value) && slot.empty()) return loose_references_.push_back(value);
    const std::optional<Expr> rank =
        value.is_int() || is_rank(slot) ? m_.rank_of(value) : std::nullopt;
    if (!rank) return;
    add_number(*rank, slot, Where::root);
    if (!is_rank(slot)) tests_.insert(tests_.end(), {*rank <= -1, *rank <= 0});
    if (finder_.dimensions_.is_computed(slot)) tests_.push_back(m_.is_within_bound(*rank));
  }

  void add_key(std::size_t k, const Measure& tree, const std::string& name, Where where) {
    const Key& key = m_.keys[k];
    if (key.is_carried) return;
    const Expr value = named(tree[k], name_of(key, name));
    const bool is_ranked = is_rank(key.slot) || key.kind == Key::Kind::holds;
    if (k == kCount || key.kind == Key::Kind::passes || (where == Where::child && is_ranked) ||
        (where == Where::root && !key.links.empty()))
      return;
    if (value.is_bool()) return flags_.push_back(value);
    if (logic_.is_reference(value) && (key.field == nullptr || where == Where::root))
      flags_.push_back(logic_.same(value, key.field == nullptr ? logic_.end : logic_.null));
    if (const auto size = logic_.size_of_enum(key.type)) {
      constexpr std::int64_t kMostConstants = 4;
      for (std::int64_t n = 0; n < std::min(*size, kMostConstants); ++n)
        flags_.push_back(
            logic_.both(logic_.negated(logic_.same(value, logic_.null)),
                        logic_.same(logic_.content(logic_.ordinal(), value), logic_.number(n))));
    } else if (const auto cases = finder_.cases_.find(k); cases != finder_.cases_.end()) {
      for (const Expr& test : cases->second)
        flags_.push_back(replaced(logic_, test, {m_.own[k]}, {value}));
    } else if (value.is_int() || is_ranked) {
      const std::optional<Expr> rank = m_.rank_of(value);
      if (rank && (where == Where::root || language_.with_children))
        add_number(*rank, key.slot, where);
    } else if (where == Where::root && m_.subject.is_node(key.type)) {
      (k == kSelf ? nodes_ : parents_).push_back(value);
    }
  }

  void add_top(const Top& top, const Place& place) {
    const Folded folded = m_.folded(top);
    flags_.push_back(named(logic_.all(folded.tests), fmt::format("valid({})", place.name)));
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      add_key(k, folded.measure, place.name, Where::root);
    for (std::size_t link = 0; link < top.children.size(); ++link)
      for (std::size_t k = 0; k < m_.keys.size(); ++k)
        add_key(k, top.children[link],
                place.name + "." + m_.subject.shown_name(*m_.subject.links[link]), Where::child);
    tests_.insert(tests_.end(), folded.tests.begin(), folded.tests.end());
    for (const Expr& test : m_.at(top)(m_.other_tests))
      tests_.push_back(logic_.either(m_.is_null(top.fields), test));
    if (!place.is_result) given_.emplace_back(place.name, folded.measure);
    has_result_ |= place.is_result;
  }

  void add_context(const Context& c, const Top& top, const std::string& name) {
    const Holes& holes = *finder_.holes_;
    const Folded folded = m_.folded(top);
    tests_.push_back(named(logic_.both(logic_.all(folded.tests), holes.fits(folded.measure, c)),
                           fmt::format("fits({})", name)));
    flags_.push_back(logic_.same(named(c.up, fmt::format("above({})", name)), logic_.null));
    parents_.push_back(c.up);
    for (const std::size_t k : holes.interface())
      add_key(k, c.expected, fmt::format("expected({})", name), Where::root);
    for (const std::size_t k : holes.counters())
      add_number(named(c.nodes + folded.measure[kCount], "nodes(root)"), m_.keys[k].slot,
                 Where::root);
    if (!m_.order) return;
    add_number(named(c.low, fmt::format("low({})", name)), m_.keys[m_.order->field].slot,
               Where::root);
    add_number(named(c.high, fmt::format("high({})", name)), m_.keys[m_.order->field].slot,
               Where::root);
  }

  void add(const Place& place) {
    if (place.kind == Place::Kind::scalar)
      return add_scalar(named(place.values[0], place.name), place.slot);
    const Top top = top_of(place, m_);
    if (place.kind == Place::Kind::node) {
      for (std::size_t k = 0; k < m_.keys.size(); ++k)
        if (m_.keys[k].is_of_root()) add_key(k, top.fields, place.name, Where::root);
      return;
    }
    add_top(top, place);
    if (place.kind == Place::Kind::cursor) add_context(context_of(place, m_), top, place.name);
  }

  /// A method that joins two trees returns the nodes of both.
  void add_sums() {
    if (given_.size() != 2 || !has_result_) return;
    for (const std::size_t k : finder_.counters_)
      add_number(given_[0].second[k] + given_[1].second[k], m_.keys[k].slot, Where::root);
  }

  void add_references() {
    for (const Expr& reference : loose_references_)
      for (const Exprs* others : {&parents_, &nodes_})
        for (const Expr& other : *others) keep(reference == other);
    for (std::size_t i = 0; i < parents_.size(); ++i)
      for (std::size_t j = 0; j < i; ++j) keep(parents_[i] == parents_[j]);
  }

  void compare(const Number& a, const Number& b) {
    keep(a.value <= b.value);
    keep(logic_.at_most(b.value, a.value));
    if (!finder_.dimensions_.is_computed(a.dimension)) {
      if (!m_.sought.empty()) keep(a.value == b.value);
      return;
    }
    for (int gap = 1; gap <= (language_.with_children ? 2 : 1); ++gap) {
      keep(a.value <= b.value + gap);
      keep(b.value <= a.value + gap);
    }
  }

  void add_differences() {
    for (int children = 0; children <= 2; ++children)
      for (std::size_t i = 0; i < numbers_.size(); ++i)
        for (std::size_t j = i + 1; j < numbers_.size(); ++j) {
          const Number &a = numbers_[i], &b = numbers_[j];
          if (a.dimension == b.dimension &&
              (a.is_of_child ? 1 : 0) + (b.is_of_child ? 1 : 0) == children)
            compare(a, b);
        }
  }

  const AtomFinder& finder_;
  const Measures& m_;
  Logic& logic_;
  Language language_;
  Atoms atoms_;
  ExprSet seen_;
  Exprs flags_, tests_, nodes_, parents_, loose_references_;
  std::vector<Number> numbers_;
  std::vector<std::pair<std::string, Measure>> given_;
  bool has_result_ = false;
};

Atoms AtomFinder::of(const Predicate& predicate, Language language) const {
  return Collection(*this, language).of(predicate);
}

}  // namespace heapsum::unfold::trees
