// SPDX-License-Identifier: Apache-2.0
#include "state.hpp"

#include <ranges>
#include <utility>

#include <heapsum/lower/origin.hpp>
#include <heapsum/semantics/breadth_first.hpp>

#include "cells.hpp"
#include "numbers.hpp"

namespace heapsum::closure {

namespace {

using Kind = Cell::Kind;

constexpr std::size_t kMostValues = 12, kMostLandmarks = 8, kMostSymbols = 64;
constexpr std::uint64_t kStepsOfCell = 4, kSlotsOfStep = 4;

FieldOf field_at(World& world, ClassId of, std::uint32_t slot) {
  return {of, world.facts(of).is_array ? std::min(slot, 1U) : slot};
}

/// Appends the literals that the symbols are compared with, such as a size with its capacity.
std::vector<NumberTerm> with_landmarks(std::vector<NumberTerm> symbols, const Form& form) {
  std::set<NumberTerm> literals;
  for (const NumberTerm n : symbols) literals.insert(literal_like(n, 0));
  // A counter would multiply the states by its position among the literals.
  if (!symbols.empty() && std::ranges::count(form, Kind::counter, &Cell::kind) == 0)
    for (const Cell& cell : form)
      if (cell.kind == Kind::literal && literals.size() < kMostLandmarks)
        literals.insert(literal_of(cell.width, cell.value));
  symbols.insert(symbols.end(), literals.begin(), literals.end());
  return symbols;
}

/// Beside a counter, the other symbols get the literals in an order of their own. So a capacity stays at least the size.
std::vector<NumberTerm> limits_among(World& world, const std::vector<NumberTerm>& symbols,
                                     const Form& form) {
  if (!std::ranges::contains(form, Kind::counter, &Cell::kind) ||
      !keeps_finer_facts(world.surface()))
    return {};
  Form rest = form;
  std::erase_if(rest, [](const Cell& cell) { return cell.kind == Kind::counter; });
  std::vector<NumberTerm> others;
  // The number after an element is its hash code.
  for (const auto& [before, cell] : form | std::views::pairwise)
    if (cell.kind == Kind::number && before.kind != Kind::element)
      others.push_back(symbols.at(static_cast<std::size_t>(cell.value)));
  return with_landmarks(std::move(others), rest);
}

class StateWriter {
 public:
  StateWriter(World& world, const Constants& constants, Counters& counters, const Run& run)
      : world_(world), constants_(constants), counters_(counters), run_(run) {}

  State state(const Held& held, std::uint32_t bound, Hashing& hashing) && {
    state_.held.assign(held.begin(), held.begin() + kRoots);
    for (std::uint32_t n = 0; n < kRoots; ++n) add_link(n, held.at(n));
    is_in_new_version_ = true;
    for (std::uint32_t n = 0; n < kRoots && world_.surface().is_pair(); ++n)
      add_link(static_cast<std::uint32_t>(kRoots) + n, run_.pair.twin_of(held[n]));
    state_.further_held = (held[1].is_null() ? 0U : 1U) + (held[kHandle].is_null() ? 0U : 1U);
    add({Kind::statics});
    const semantics::Object& statics = run_.config.heap[kStatics];
    for (std::uint32_t f = 0; f < statics.fields.size(); ++f) {
      if (!world_.facts(FieldSlot(f)).is_state) continue;
      is_in_new_version_ = is_twin(world_.facts(FieldSlot(f)).name);
      add_field(statics, f);
    }
    std::vector<Location> reached;
    objects_.walk([&](Location l, std::size_t number) {
      is_in_new_version_ = are_new_[number];
      add_object(reached.emplace_back(l));
    });
    std::vector<std::pair<std::size_t, std::size_t>> handles;
    for (std::size_t n = 0; n < reached.size(); ++n) {
      const Location l = reached[n];
      if (std::ranges::count(held, l) == 0 || std::ranges::count(state_.held, l) > 0) continue;
      const auto twin = std::ranges::find(reached, run_.pair.twin_of(l));
      if (twin == reached.end()) continue;
      handles.emplace_back(n, twin - reached.begin());
      state_.held.push_back(l);
    }
    // A pair has the nodes that it has compared among its handles, and must not forget them.
    state_.has_handles =
        world_.surface().is_trusting() &&
        (state_.further_held > 0 || (!handles.empty() && !world_.surface().is_pair()));
    world_.count_steps(kStepsOfCell * state_.form.size() + symbols_.size() * symbols_.size());
    if (symbols_.size() > kMostSymbols) state_.flaw = "has too many unknown values";
    if (state_.size <= bound && state_.flaw.empty()) {
      state_.facts = facts(hashing.facts_of(run_, symbols_));
      state_.facts.handles = std::move(handles);
    }
    return std::move(state_);
  }

 private:
  struct Loose {
    std::uint32_t slot;
    NumberTerm value;
  };

  Facts facts(Hashing::Kept kept) {
    const auto order = [&](const std::vector<NumberTerm>& numbers) {
      return numbers.empty() ? Relations() : order_of(world_, run_, numbers, kept.conjuncts);
    };
    return {.elements = kept.elements.among(elements_),
            .numbers = order(with_landmarks(kept.ordered, state_.form)),
            .limits = order(limits_among(world_, kept.ordered, state_.form)),
            .hashes = std::move(kept.facts)};
  }

  void add(Cell cell) { state_.form.push_back(cell); }

  void add_object(Location l) {
    const semantics::Object& object = run_.config.heap[l];
    if (run_.is_opaque(l)) {
      add({.kind = Kind::element, .value = object.of.value});
      const std::size_t n = elements_.emplace_back(run_.element_at(l));
      const guard::NumberSymbol unused(run_.symbols + elements_.size());
      return add_symbol(
          0, n < run_.elements.size() ? run_.elements[n].hash : world_.terms().symbol(unused));
    }
    const ClassFacts& of = world_.facts(object.of);
    const bool is_node = !of.is_array && (!of.is_jdks || of.name.contains('$'));
    const std::uint32_t in_tables = world_.objects_in_tables(object.of);
    std::uint32_t& count = counts_[{object.of, is_in_new_version_}];
    if (is_node && ++count > state_.size + in_tables) {
      state_.size = count - in_tables;
      state_.largest = object.of;
    }
    const auto slots = static_cast<std::uint32_t>(object.fields.size());
    world_.count_steps(slots / kSlotsOfStep);
    add({.kind = Kind::object, .slot = slots, .value = object.of.value});
    if (of.is_array && world_.surface().is_trusting()) return add_cells(object);
    for (std::uint32_t f = 0; f < slots; ++f) add_field(object, f);
  }

  /// A class without links grows in its arrays.
  void add_cells(const semantics::Object& array) {
    const std::vector<Content> contents = contents_of(world_, run_, array);
    const auto length = static_cast<std::uint32_t>(contents.size() - 1);
    std::vector<Loose> loose;
    std::uint32_t count = 0;
    bool has_uncertain = false;
    for (std::uint32_t f = 0; f <= length; ++f) {
      if (contents[f] != Content::either) {
        count += contents[f] == Content::element || is_element(array.fields[f]) ? 1U : 0U;
        add_field(array, f);
        continue;
      }
      const NumberTerm n = settled(world_, run_, std::get<NumberTerm>(array.fields[f]));
      has_uncertain |= !n.is_literal();
      if (n.is_literal()) {
        add_number(array.of, f, n);
      } else if (length > kMostElements) {
        loose.push_back({f, n});
      } else {
        add_symbol(f, n);
        state_.form.back().kind = Kind::uncertain;
      }
    }
    if (!loose.empty()) add_loose(loose);
    if (has_uncertain) {
      state_.width = std::max(state_.width, length);
      count = std::max(count, 1U);
    }
    if (count <= state_.size) return;
    state_.size = count;
    state_.largest = array.of;
  }

  [[nodiscard]] bool is_element(const Value& v) const {
    const Location l = location_of(v);
    return run_.is_opaque(l) ||
           (l.is_object() && !constants_.has(l) && world_.facts(run_.config.heap[l].of).is_value);
  }

  /// The order of so many cells would take a query for each two of them, so a state keeps only a lower bound of all.
  void add_loose(const std::vector<Loose>& cells) {
    guard::Terms& terms = world_.terms();
    for (int least = 1; least >= -1 && !cells[0].value.is_float(); --least) {
      Formula is_below = guard::no();
      for (const auto& [slot, n] : cells)
        is_below = terms.either(is_below, terms.less(n, literal_like(n, least)));
      if (world_.may_hold(run_.config.path, is_below)) continue;
      add({.kind = Kind::least, .value = least});
      break;
    }
    for (const Loose& cell : cells) {
      const auto is_twin_cell = [&](const Loose& old) {
        return is_in_new_version_ && old.slot == cell.slot && !cell.value.is_float() &&
               old.value.width() == cell.value.width() &&
               !world_.may_hold(run_.config.path, !terms.equal(old.value, cell.value));
      };
      auto at = std::ranges::find(loose_, cell.value, &Loose::value);
      if (at == loose_.end()) at = std::ranges::find_if(loose_, is_twin_cell);
      if (at == loose_.end()) at = loose_.insert(at, cell);
      add({Kind::loose, cell.value.width(), cell.slot, at - loose_.begin()});
    }
  }

  void add_field(const semantics::Object& object, std::uint32_t slot) {
    const Value& v = object.fields[slot];
    if (const auto* n = std::get_if<NumberTerm>(&v)) return add_number(object.of, slot, *n);
    const auto* f = std::get_if<Formula>(&v);
    if (f == nullptr) return add_link(slot, location_of(v));
    if (world_.may_hold(run_.config.path, *f))
      add({.kind = world_.may_hold(run_.config.path, !*f) ? Kind::any_truth : Kind::truth,
           .slot = slot});
  }

  void add_link(std::uint32_t slot, Location l) {
    if (!l.is_object()) return;
    HS_CHECK(!l.is_input());
    const bool is_constant = constants_.has(l);
    add({.kind = is_constant ? Kind::constant : Kind::link,
         .slot = slot,
         .value = static_cast<std::int64_t>(is_constant ? l.index() : objects_.reach(l).number)});
    if (!is_constant && std::cmp_equal(state_.form.back().value, are_new_.size()))
      are_new_.push_back(is_in_new_version_);
  }

  void add_number(ClassId of, std::uint32_t slot, NumberTerm n) {
    const bool is_counter = counters_.has(field_at(world_, of, slot));
    // The copy of a counter, such as an iterator's, keeps its symbol.
    if (!is_counter && !is_count(world_.terms(), run_, n)) n = settled(world_, run_, n);
    if (is_counter || !n.is_literal()) {
      if (slot == 0 && world_.facts(of).is_array) state_.flaw = "has an array of unknown length";
      return add_symbol(slot, n);
    }
    if (n.value() != 0) add({Kind::literal, n.width(), slot, n.value()});
  }

  void add_symbol(std::uint32_t slot, NumberTerm n) {
    const std::int64_t index = std::ranges::find(symbols_, n) - symbols_.begin();
    if (index == std::ssize(symbols_)) symbols_.push_back(n);
    add({is_count(world_.terms(), run_, n) ? Kind::counter : Kind::number, n.width(), slot, index});
  }

  World& world_;
  const Constants& constants_;
  Counters& counters_;
  const Run& run_;
  State state_{};
  semantics::BreadthFirst<Location> objects_{};
  std::vector<bool> are_new_{};  // by the number of an object: the new version has reached it first
  bool is_in_new_version_ = false;
  std::map<std::pair<ClassId, bool>, std::uint32_t> counts_{};
  std::vector<NumberTerm> symbols_{};
  std::vector<Loose> loose_{};
  std::vector<std::size_t> elements_{};
};

class StateReader {
 public:
  StateReader(World& world, const Heap& constants) : world_(world), first_(constants.made_count()) {
    run_.config.heap = constants;
  }

  Start start(const Form& form, const Facts& facts, Hashing& hashing) && {
    for (const Cell& cell : form) read(cell);
    world_.count_steps(kStepsOfCell * form.size());
    for (const auto& [n, twin] : facts.handles) {
      held_.push_back(Location::made(first_ + n));
      if (twin != n) run_.pair.twins[held_.back()] = Location::made(first_ + twin);
    }
    run_.relations = facts.elements;
    run_.symbols_of_state = run_.symbols;
    bound_counters(world_, run_);
    assume_order(world_, run_, with_landmarks(symbols_, form), facts.numbers);
    assume_order(world_, run_, limits_among(world_, symbols_, form), facts.limits);
    hashing.assume_facts(run_, symbols_, facts.hashes);
    assume(world_, run_, has_least_values_);
    return {std::move(run_), held_};
  }

 private:
  void read(const Cell& cell) {
    const auto n = static_cast<std::size_t>(cell.value);
    switch (cell.kind) {
      case Kind::object: return add_object(ClassId(n), cell.slot);
      case Kind::element: current_ = run_.add_opaque(ClassId(n)); return;
      case Kind::statics: current_ = kStatics; return;
      case Kind::link: return put(cell, Reference(Location::made(first_ + n)));
      case Kind::constant: return put(cell, Reference(Location::made(n)));
      case Kind::literal: return put(cell, literal_of(cell.width, cell.value));
      case Kind::truth: return put(cell, guard::yes());
      case Kind::any_truth: return put(cell, run_.any_truth(world_.terms()));
      case Kind::least: least_ = cell.value; return;
      case Kind::loose: return read_loose(cell);
      case Kind::number:
      case Kind::uncertain:
      case Kind::counter: break;
    }
    if (n == symbols_.size()) {
      symbols_.push_back(run_.any_number(world_.terms(), cell.width));
      if (cell.kind == Kind::counter) run_.counters.push_back(symbols_.back());
    }
    if (cell.kind == Kind::uncertain) run_.uncertain.push_back(symbols_[n]);
    put(cell, symbols_[n]);
  }

  void read_loose(const Cell& cell) {
    guard::Terms& terms = world_.terms();
    if (std::cmp_equal(cell.value, loose_.size()))
      run_.uncertain.push_back(loose_.emplace_back(run_.any_number(terms, cell.width)));
    const NumberTerm n = loose_[static_cast<std::size_t>(cell.value)];
    if (least_)
      has_least_values_ = terms.both(has_least_values_, !terms.less(n, literal_like(n, *least_)));
    put(cell, n);
  }

  void add_object(ClassId of, std::uint32_t slots) {
    world_.count_steps(slots / kSlotsOfStep);
    least_.reset();
    semantics::Object object{of};
    for (std::size_t f = 0; f < slots; ++f)
      object.fields.push_back(
          blank_of(syntax::field(world_.program(), of, FieldSlot(f)).type.resolved));
    current_ = run_.config.heap.add_made(std::move(object));
  }

  void put(const Cell& cell, Value v) {
    if (current_.is_null() && cell.slot >= kRoots)
      run_.pair.twins[held_.at(cell.slot - kRoots)] = location_of(v);
    else if (current_.is_null())
      held_.at(cell.slot) = location_of(v);
    else if (run_.is_opaque(current_))
      run_.elements.push_back({current_, std::get<NumberTerm>(v)});
    else
      run_.config.heap.put(current_, FieldSlot(cell.slot), std::move(v));
  }

  World& world_;
  std::size_t first_;
  Run run_{world_.start()};
  Held held_ = Held(kRoots);
  Location current_{};
  std::vector<NumberTerm> symbols_{}, loose_{};
  std::optional<std::int64_t> least_{};  // of the current array
  Formula has_least_values_ = guard::yes();
};

}  // namespace

Counters::Names::key_type Counters::name_of(FieldOf field) {
  const auto [of, slot] = field;
  const ClassFacts& facts = world_.facts(of);
  if (facts.is_array) return {facts.name, slot == 0 ? "length" : "elements of arrays"};
  const std::string owner =
      lower::origin_of(world_.program(), world_.names(), of, FieldSlot(slot)).owner;
  return {facts.name + " " + owner, world_.name_of(of, FieldSlot(slot))};
}

bool Counters::has(FieldOf field) {
  if (names_.empty()) return false;
  const auto [at, is_new] = known_.try_emplace(field);
  if (is_new) at->second = names_.contains(name_of(field));
  return at->second;
}

void Counters::add(FieldOf field) {
  names_.insert(name_of(field));
  known_.clear();
}

State States::after(const Run& run, const Held& held, std::uint32_t bound) {
  return StateWriter(world_, constants_, counters_, run).state(held, bound, hashing_);
}

Start States::start_in(const Form& form, const Facts& facts) {
  return StateReader(world_, constants_.heap()).start(form, facts, hashing_);
}

bool States::find_counters(const Form& form) {
  Form shape = form;
  std::erase_if(shape, [](const Cell& cell) { return cell.kind == Kind::literal; });
  auto& seen = values_[std::move(shape)];
  // An index takes as many values as its array is long.
  std::size_t most = kMostValues;
  for (const Cell& cell : form)
    if (cell.kind == Kind::object && cell.slot <= kMostSymbols && world_.surface().is_trusting() &&
        world_.facts(ClassId(static_cast<std::size_t>(cell.value))).is_array)
      most = std::max<std::size_t>(most, cell.slot);
  ClassId of = *world_.program().statics;
  std::set<FieldOf> grown;  // one form counts once, however many objects it has
  for (const Cell& cell : form) {
    if (cell.kind == Kind::object) of = ClassId(static_cast<std::size_t>(cell.value));
    const FieldOf field = field_at(world_, of, cell.slot);
    if (cell.kind != Kind::literal || grown.contains(field) ||
        !seen[field].insert(cell.value).second)
      continue;
    grown.insert(field);
    if (seen[field].size() <= most) continue;
    counters_.add(field);
    for (const auto& [other, values] : seen)
      if (world_.surface().is_pair() && values.size() >= most) counters_.add(other);
    values_.clear();
    return true;
  }
  return false;
}

}  // namespace heapsum::closure
