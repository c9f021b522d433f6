// SPDX-License-Identifier: Apache-2.0
#include "completions/segment.hpp"

#include <algorithm>
#include <set>
#include <unordered_map>

#include <heapsum/guard/rewriting.hpp>
#include <heapsum/guard/walk.hpp>
#include <heapsum/semantics/breadth_first.hpp>

namespace heapsum::explore {

using guard::Formula;
using guard::NumberTerm;
using semantics::Config;
using semantics::Location;
using semantics::Reference;
using semantics::Value;

namespace {

bool is_some_object(const Config& c, Location l) {
  using Known = semantics::SymbolicReference::Known;
  return l.is_object() ||
         (l.is_symbolic() && c.inputs.symbolic[l.index()].known == Known::not_null);
}

/// Symbols that stand for others, and the formulas that speak of no more than these.
class Translation {
 public:
  explicit Translation(guard::Terms& terms) : terms_(terms), rewriting_(terms, terms) {}

  void add(std::size_t symbol, const Value& theirs) {
    if (const auto* b = std::get_if<Formula>(&theirs)) {
      rewriting_.rename(guard::BoolSymbol(symbol), guard::BoolSymbol(terms_.node(*b).a));
      bools_.insert(symbol);
    } else {
      rewriting_.rename(guard::NumberSymbol(symbol),
                        guard::NumberSymbol(terms_.node(std::get<NumberTerm>(theirs)).symbol));
      numbers_.insert(symbol);
    }
  }

  /// True, where it speaks of another symbol.
  Formula operator()(Formula f) {
    guard::post_order(
        terms_, {false, f.node()}, stack_, [&](guard::NodeRef n) { return is_known_.contains(n); },
        [&](guard::NodeRef n) { is_known_.emplace(n, is_known(n)); });
    return is_known_.at({false, f.node()}) ? rewriting_(f) : guard::yes();
  }

 private:
  /// After its operands.
  bool is_known(guard::NodeRef n) const {
    if (n.is_number && terms_.number_node(n.index).kind == guard::NumberKind::symbol)
      return numbers_.contains(terms_.number_node(n.index).symbol);
    if (!n.is_number && terms_.node(n.index).kind == guard::FormulaKind::symbol)
      return bools_.contains(terms_.node(n.index).a);
    bool all = true;
    guard::for_each_child(terms_, n, [&](guard::NodeRef operand) { all &= is_known_.at(operand); });
    return all;
  }

  const guard::Terms& terms_;
  guard::Rewriting rewriting_;
  std::set<std::size_t> bools_{}, numbers_{};
  std::unordered_map<guard::NodeRef, bool, guard::NodeHash> is_known_{};
  std::vector<guard::NodeRef> stack_{};
};

}  // namespace

Segment::Segment(const semantics::Machine& machine, const Config& input)
    : given_(semantics::given_inputs(machine.program())) {
  using Kind = Seen::Kind;
  const guard::Terms& terms = machine.terms();
  semantics::BreadthFirst<Location> objects;
  const auto see = [&](std::size_t holder, std::size_t slot, const Value& v) {
    if (const auto* b = std::get_if<Formula>(&v); b && !b->is_constant())
      seen_.push_back({holder, slot, Kind::boolean, terms.node(*b).a});
    if (const auto* n = std::get_if<NumberTerm>(&v); n && !n->is_literal())
      seen_.push_back({holder, slot, Kind::number, terms.node(*n).symbol});
    if (!std::holds_alternative<Reference>(v)) return;
    const Location l = input.current(std::get<Reference>(v)).location();
    if (l.is_object())
      return seen_.push_back({holder, slot, Kind::object, objects.reach(l).number});
    if (l.is_null()) seen_.push_back({holder, slot, Kind::null});
    if (is_some_object(input, l)) seen_.push_back({holder, slot, Kind::not_null});
  };
  for (std::size_t i = 0; i < given_; ++i) objects.reach(Location::input(i));
  for (std::size_t i = 0; i < input.env.size(); ++i)
    see(kParameters, i, input.env[syntax::LocalSlot(i)]);
  objects.walk([&](Location l, std::size_t number) {
    const semantics::Object& object = input.heap[l];
    classes_.push_back(object.of);
    for (std::size_t f = 0; f < object.fields.size(); ++f) see(number, f, object.fields[f]);
  });
  // The lazy policies say what a reference picks in conjuncts of their own.
  for (const Formula f : input.path.conjuncts())
    if (!f.is_constant() && terms.node(f).kind != guard::FormulaKind::pick) conjuncts_.push_back(f);
}

template <typename OnSymbol>
bool Segment::matches(const Config& other, const OnSymbol& on_symbol) const {
  std::vector<Location> theirs(classes_.size());  // null: the other has not met it
  for (std::size_t i = 0; i < given_; ++i) theirs[i] = Location::input(i);
  const auto pairs = [&](std::size_t mine, Location l) {
    if (!theirs[mine].is_null()) return theirs[mine] == l;
    if (other.heap[l].of != classes_[mine] || std::ranges::count(theirs, l) > 0) return false;
    return theirs[mine] = l, true;
  };
  return std::ranges::all_of(seen_, [&](const Seen& seen) {
    const bool is_parameter = seen.holder == kParameters;
    if (!is_parameter && theirs[seen.holder].is_null()) return true;
    const Value& v = is_parameter ? other.env[syntax::LocalSlot(seen.slot)]
                                  : other.heap[theirs[seen.holder]].fields[seen.slot];
    if (std::holds_alternative<semantics::Unread>(v)) return true;
    if (!std::holds_alternative<Reference>(v)) return on_symbol(seen, v), true;
    const Location l = other.current(std::get<Reference>(v)).location();
    if (seen.kind == Seen::Kind::null) return !is_some_object(other, l);
    return seen.kind == Seen::Kind::object && l.is_object() ? pairs(seen.what, l) : !l.is_null();
  });
}

void Segment::add_fields(ReadFields& read) const {
  for (const Seen& seen : seen_)
    if (seen.holder != kParameters)
      read.add(classes_[seen.holder], static_cast<std::uint32_t>(seen.slot));
}

bool Segment::has_shape_of(const Config& other) const {
  return matches(other, [](const Seen&, const Value&) {});
}

Formula Segment::condition_on(const Config& other, guard::Terms& terms) const {
  Translation translated(terms);
  if (!matches(other, [&](const Seen& seen, const Value& v) { translated.add(seen.what, v); }))
    return guard::no();
  Formula all = guard::yes();
  for (const Formula f : conjuncts_) all = terms.both(all, translated(f));
  return all;
}

}  // namespace heapsum::explore
