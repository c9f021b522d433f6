// SPDX-License-Identifier: Apache-2.0
#include "deferred_relation.hpp"

#include "traversal.hpp"

namespace heapsum::bisim {
namespace {

using guard::Formula;
using semantics::FieldSlot;
using semantics::Location;
using semantics::Reference;
using semantics::Value;
using semantics::deferred::Expansion;

class DeferredComparison final : Traversal {
 public:
  DeferredComparison(const Wording& words,
                     std::pair<const semantics::Config&, const semantics::Config&> states,
                     const Evidence* before,
                     std::pair<Interpreter&, const semantics::Machine&> tools)
      : Traversal(words, states.first, states.second, before),
        meaning_(tools.first),
        machine_(tools.second) {}

  std::optional<Parting> run(const std::optional<Expansion>& expansion) && {
    compare_stack();
    if (!parting_) compare_heap();
    if (!parting_ && expansion) compare_expansion(*expansion);
    return std::move(parting_);
  }

 private:
  void compare(const Value& a, const Value& b, const Spot& spot) override {
    demand_equal(meaning_.of_left(a), meaning_.of_right(b), spot);
  }

  void demand_equal(const Value& a, const Value& b, const Spot& spot) {
    if (parting_ || is_copy(a, b)) return;
    Formula equal = guard::no();
    if (const auto* f = std::get_if<Formula>(&a); f != nullptr && a.index() == b.index())
      equal = machine_.terms().iff(*f, std::get<Formula>(b));
    if (const auto* n = std::get_if<guard::NumberTerm>(&a); n != nullptr && a.index() == b.index())
      equal = machine_.terms().same(*n, std::get<guard::NumberTerm>(b));
    if (meaning_.may_hold(!equal))
      parting_ = {words_.spot(left_, spot), words_.value(left_, a), words_.value(left_, b)};
  }

  /// On the way, only what the step writes is compared. A stray write shows when it is read, or at the end.
  void compare_heap() {
    if (before_ == nullptr || left_.ended()) {
      for (std::size_t i = 0; i < left_.heap.input_count(); ++i) compare_object(Location::input(i));
      for (std::size_t i = 0; i < left_.heap.made_count(); ++i) compare_object(Location::made(i));
      return;
    }
    for (const Location l : assigned_objects(words_.program(), before_->left)) compare_object(l);
    const auto& links = machine_.oracle().traces()->view().links;
    for (std::size_t i = before_->interpretation->entries; i < links.size(); ++i)
      if (const auto* write = std::get_if<guard::Write>(&links[i]->entry))
        if (const Location l = meaning_.result()->terms[write->place.base]; l.is_object())
          compare_field(l, FieldSlot(write->place.access->slot));
  }

  void compare_object(Location l) {
    if (!parting_ && !l.is_input() && left_.heap[l].of != right_.heap[l].of)
      parting_ = {words_.location(left_, l), words_.class_of(left_, l), words_.class_of(right_, l)};
    for (FieldSlot f; !parting_ && f.index() < left_.heap[l].fields.size(); ++f.value)
      compare_field(l, f);
  }

  /// An allocated array may have room for more elements than its length, and the two sides for different numbers.
  [[nodiscard]] bool have_field(Location l, FieldSlot f) const {
    return f.index() < left_.heap[l].fields.size() && words_.has_field(left_, l, f) &&
           (l.is_input() || f.index() < right_.heap[l].fields.size());
  }

  Value left_field(Location l, FieldSlot f) {
    const Value& known = left_.heap[l].fields[f.index()];
    return std::holds_alternative<semantics::Unread>(known) ? meaning_.at_entry(l, f)
                                                            : meaning_.of_left(known);
  }

  void compare_field(Location l, FieldSlot f) {
    if (have_field(l, f))
      demand_equal(left_field(l, f), meaning_.field(l, f),
                   {.kind = Spot::Kind::field, .of = l, .field = f});
  }

  void compare_expansion(const Expansion& expansion) {
    const semantics::Config& listed = expansion.state;
    meaning_.extend_to(listed.trace);
    std::vector<int> images(left_.heap.input_count());
    for (std::size_t i = 0; i < expansion.terms.size(); ++i) {
      const Location l = meaning_.result()->terms[expansion.terms[i]];
      const bool exists = may_hold(listed.heap.input(Location::input(i)).exists);
      if (exists && (!l.is_input() || std::ranges::count(listed.heap.classes(Location::input(i)),
                                                         left_.heap[l].of) == 0))
        return void(parting_ = {"a location of the expanded sets", words_.location(left_, l),
                                "another object"});
      lazy_objects_.push_back(exists ? l : Location::symbolic(0));
      if (exists) ++images[l.index()];
    }
    for (std::size_t i = 0; i < images.size(); ++i)
      if (images[i] != 1)
        return void(parting_ = {"the locations of " + words_.location(left_, Location::input(i)),
                                "1", std::to_string(images[i])});
    for (std::size_t i = 0; i < lazy_objects_.size(); ++i)
      if (lazy_objects_[i].is_input())
        compare_listed(lazy_objects_[i], listed.heap[Location::input(i)]);
    for (std::size_t i = 0; i < left_.heap.made_count(); ++i)
      compare_listed(Location::made(i), listed.heap[Location::made(i)]);
    demand_equal(meaning_.of_left(left_.outcome().value), picked(listed.outcome().value),
                 {.kind = Spot::Kind::outcome});
    if (parting_) parting_->where += ", in the expanded sets";
  }

  void compare_listed(Location l, const semantics::Object& object) {
    for (FieldSlot f; f.index() < object.fields.size(); ++f.value) {
      if (!have_field(l, f)) continue;
      const Value& value = object.fields[f.index()];
      demand_equal(left_field(l, f),
                   std::holds_alternative<semantics::Unread>(value) ? meaning_.at_entry(l, f)
                                                                    : picked(value),
                   {.kind = Spot::Kind::field, .of = l, .field = f});
    }
  }

  /// Returns the cells whose guards may hold, with the lazy locations.
  Value picked(const Value& v) {
    const auto* r = std::get_if<Reference>(&v);
    if (r == nullptr) return meaning_.of_right(v);
    semantics::LocationSet cells;
    for (const auto& [when, l] : r->set()) {
      if (!may_hold(when)) continue;
      const Location image = l.is_input() ? lazy_objects_[l.index()] : l;
      if (image.is_symbolic()) return Reference({}, nullptr);  // it does not exist
      cells.add(machine_.terms(), guard::yes(), image);
    }
    return Reference(std::move(cells), nullptr);
  }

  bool may_hold(Formula f) { return meaning_.may_hold(std::get<Formula>(meaning_.of_right(f))); }

  Interpreter& meaning_;
  const semantics::Machine& machine_;
  std::vector<Location> lazy_objects_;  // by input location of the expansion
};

Snapshot stack_of(const semantics::Config& c) { return {{}, c.path, c.env, c.kont, {}, {}, {}}; }

}  // namespace

std::optional<Expansion> DeferredRelation::expansion_of(const semantics::Config& right,
                                                        std::size_t most_terms) const {
  if (!right.ended()) return std::nullopt;
  semantics::Config copy = right;
  if (semantics::deferred::uncertain_terms(machine_, copy) > most_terms) return std::nullopt;
  return semantics::deferred::expanded(machine_, std::move(copy));
}

Relation DeferredRelation::relates(const semantics::Config& left, const semantics::Config& right,
                                   const std::optional<Expansion>& expansion,
                                   const Evidence* before) {
  if (left.heap.made_count() != right.heap.made_count())
    return {Relation::Kind::parted,
            *DeferredComparison(words_, {left, right}, nullptr, {interpreter_, machine_}).run({})};
  std::optional<Parting> parting =
      interpreter_.turn_to(left, right, before != nullptr ? before->interpretation : nullptr);
  InterpretationPtr interpretation = interpreter_.result();
  if (!parting)
    parting =
        DeferredComparison(words_, {left, right}, before, {interpreter_, machine_}).run(expansion);
  if (interpreter_.is_open()) return {Relation::Kind::open};
  if (parting) return {Relation::Kind::parted, *std::move(parting)};
  return {.evidence = std::make_shared<const Evidence>(Evidence{
              nullptr, stack_of(left), stack_of(right), {}, false, std::move(interpretation)})};
}

}  // namespace heapsum::bisim
