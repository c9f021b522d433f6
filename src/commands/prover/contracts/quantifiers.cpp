// SPDX-License-Identifier: Apache-2.0
#include "quantifiers.hpp"

namespace heapsum::prover {

namespace {

constexpr int kGenerations = 2;
constexpr std::size_t kMostInstances = 2000, kMostPairsOfSums = 64;

}  // namespace

void Quantifiers::note_index(const State& s, Term index) {
  indices_.push_back({index, m_.paths.reached(s), generation_});
}

void Quantifiers::undo(const Mark& m) {
  all_.resize(m.quantifiers);
  indices_.resize(m.indices);
}

std::vector<Term> Quantifiers::instances(const Houdini::Model& is_true) {
  std::vector<std::size_t> universals, sums;
  for (std::size_t i = 0; i < all_.size(); ++i)
    if (is_true(m_.paths.reached(all_[i].state)))
      (t_[all_[i].value].sort.is_bool ? universals : sums).push_back(i);
  for (generation_ = 1; generation_ <= kGenerations && facts_.empty(); ++generation_)
    instantiate(universals, is_true);
  generation_ = 1;
  for (const std::size_t a : sums)
    for (const std::size_t b : sums)
      if (a != b && related_.size() < kMostPairsOfSums && related_.emplace(a, b).second)
        relate_sums(all_[a], all_[b]);
  return std::exchange(facts_, {});
}

void Quantifiers::instantiate(const std::vector<std::size_t>& passed,
                              const Houdini::Model& is_true) {
  if (passed.empty()) return;
  std::set<Term> used;
  for (const Index& index : indices_)
    if (index.generation < generation_ && !used.contains(index.term) && is_true(index.when))
      used.insert(index.term);
  for (const std::size_t i : passed)
    for (const Term index : used)
      if (instantiated_.size() < kMostInstances &&
          is_true(t_.between(all_[i].first, index, all_[i].last)) &&
          instantiated_.emplace(i, index).second)
        add_instance(all_[i], index, all_[i].value);
}

void Quantifiers::add_instance(const Quantifier& q, Term index, Term value) {
  const Term applies = t_.both(m_.paths.reached(q.state), t_.between(q.first, index, q.last));
  facts_.push_back(t_.implies(applies, returns_(q, index, value)));
}

Term Quantifiers::summand(const Quantifier& q, Term index) {
  const Term value = t_.fresh({false, kLongs}, m_.now());
  add_instance(q, index, value);
  return value;
}

/// Says what b is if it has the summands of a, and at most one more. `index` is one at which they differ, if there is one.
void Quantifiers::relate_sums(const Quantifier& a, const Quantifier& b) {
  const Term index = t_.fresh({false, kInts}, m_.now()), one = t_.number(1);
  const Term of_a = summand(a, index), is_same = t_.equal(of_a, summand(b, index));
  Term agree = t_.implies(t_.between(a.first, index, a.last), is_same);
  agree = t_.both(agree, t_.both(m_.paths.reached(a.state), m_.paths.reached(b.state)));
  agree = t_.both(agree, t_.at_most(b.first, b.last));
  const auto relate = [&](Term first, Term last, Term added) {
    const Term begins = t_.equal(b.first, first), fits = t_.both(begins, t_.equal(b.last, last));
    if (fits == kFalse) return;
    const Term sum = t_.sum(a.value, added == kNoTerm ? kZero : summand(b, added));
    const Term is_sum = t_.equal(b.value, t_.wrapped(sum, kLongs));
    facts_.push_back(t_.implies(t_.both(agree, fits), is_sum));
  };
  relate(a.first, a.last, kNoTerm);
  relate(a.first, t_.sum(a.last, one), b.last);
  relate(t_.minus(a.first, one), a.last, b.first);
}

}  // namespace heapsum::prover
