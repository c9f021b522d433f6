// SPDX-License-Identifier: Apache-2.0
// Arrays with deferred sets. Each element is a field, and a symbolic index has a case for each element that it may name. A read of a
// reference may discover an object, so in each case the base is a select that is null unless the index names that element.
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {
namespace {

class ArrayAccess {
 public:
  ArrayAccess(const Step& s, Config& c, Location array, NumberTerm index)
      : s_(s),
        c_(c),
        store_(s, c),
        view_(s.traces->view()),
        array_(array),
        index_(index),
        slots_(named_slots()) {}

  [[nodiscard]] bool names_nothing() const { return slots_.empty(); }

  Value read(syntax::Type type) {
    Value value =
        type.is_reference() ? Value(Reference(read_reference(type.of))) : read_primitive();
    if (!c_.ended()) note(value, false);
    return value;
  }

  void write(const Value& v) {
    using enum guard::Write::Cause;
    if (slots_.size() == 1) return store_.write(array_, slots_[0].value, v, program);
    // The writes of one access follow each other, and all are in the log if one is.
    if (!is_private())
      for (const auto& slot : slots_) store_.publish_own(array_, slot.value);
    for (const auto& [when, f] : slots_) {
      const auto* r = std::get_if<Reference>(&v);
      if (r == nullptr) {
        store_.write(array_, f, if_then_else(s_.terms, when, v, store_.read(array_, f)), element);
      } else if (const auto old = store_.known(array_, f)) {
        store_.write(
            array_, f,
            Reference(store_.either(when, r->location(), std::get<Reference>(*old).location())),
            element);
      } else {
        store_.write(store_.either(when, array_, Location::null()), f, v, element);
      }
    }
    note(v, true);
  }

 private:
  std::vector<guard::Cell<FieldSlot>> named_slots() {
    const auto [least, greatest] = s_.terms.range(index_);
    const std::int64_t end = std::min<std::int64_t>(greatest + 1, store_.room(array_));
    std::vector<Formula> guards;
    const std::int64_t first = std::max<std::int64_t>(least, 0);
    for (std::int64_t j = first; j < end; ++j)
      guards.push_back(s_.terms.equal(index_, NumberTerm::literal(j)));
    const std::vector<bool> refuted =
        guards.size() > 1 ? s_.oracle.refutes(c_.path, guards) : std::vector<bool>(1);
    std::vector<guard::Cell<FieldSlot>> slots;
    for (std::size_t j = 0; j < guards.size(); ++j)
      if (!refuted[j] && !guards[j].is_false())
        slots.push_back({guards[j], syntax::element_slot(static_cast<std::size_t>(first) + j)});
    if (slots.size() == 1) slots[0].guard = guard::yes();
    return slots;
  }

  Location read_reference(ClassId declared) {
    LocationSet cases;
    for (const auto& [when, f] : slots_) {
      std::optional<Value> v = store_.known(array_, f);
      if (!v) v = store_.read(store_.either(when, array_, Location::null()), f);
      if (c_.ended()) return Location::null();
      cases.add(s_.terms, when, std::get<Reference>(*v).location());
    }
    const Location l = store_.select(cases);
    // All arrays of references share their logs, which may hold objects of any class.
    const KindSet all = store_.kinds(l),
                  typed = view_.signature.kinds.where(all, [&](const guard::Kind&kind) {
                    return kind.is_null() ||
                           syntax::is_subclass(s_.program, ClassId(kind.of), declared);
                  });
    if (typed != all) store_.append(Fact{Fact::Form::among, store_.term(l), typed});
    return l;
  }

  Value read_primitive() {
    std::vector<Value> cases;
    cases.reserve(slots_.size());
    for (const auto& slot : slots_) cases.push_back(store_.read(array_, slot.value));
    if (const auto number = search_in_table(cases)) return *number;
    Value value = cases.back();
    for (std::size_t i = cases.size() - 1; i-- > 0;)
      value = if_then_else(s_.terms, slots_[i].guard, cases[i], value);
    return value;
  }

  /// An array with many known numbers is a table, even if an alias may have changed some others.
  std::optional<NumberTerm> search_in_table(const std::vector<Value>& cases) {
    const auto is_literal = [](const Value& v) {
      const auto* number = std::get_if<NumberTerm>(&v);
      return number != nullptr && number->is_literal();
    };
    if (std::ranges::count_if(cases, is_literal) < kShortestTable) return std::nullopt;
    std::vector<Run> runs;
    for (std::size_t i = 0; i < cases.size(); ++i) {
      const NumberTerm number = std::get<NumberTerm>(cases[i]);
      const auto j = slots_[i].value.index() - syntax::element_slot(0).index();
      if (runs.empty() || runs.back().number != number)
        runs.push_back({static_cast<std::uint32_t>(j), number});
    }
    return searched(s_, runs, index_);
  }

  bool is_private() {
    return std::ranges::all_of(slots_, [&](const auto& slot) {
      return store_.private_holder(array_, slot.value).has_value();
    });
  }

  void note(const Value& v, bool is_write) {
    if (slots_.size() == 1) return;
    guard::Place last;
    for (const auto& slot : slots_) {
      if (store_.private_holder(array_, slot.value)) return;
      if (const guard::Place at = store_.place(array_, slot.value); at.after >= last.after)
        last = at;
    }
    store_.append(guard::Element{last, index_, store_.content(v), is_write});
  }

  const Step& s_;
  Config& c_;
  Store store_;
  guard::TraceView& view_;
  Location array_;
  NumberTerm index_;
  std::vector<guard::Cell<FieldSlot>> slots_;
};

/// True if the ordinary heap has the current value of each element.
bool has_private_elements(const Step& s, Config& c, Location array) {
  if (array.is_symbolic()) return false;
  Store store(s, c);
  for (std::uint32_t j = 0; store.has_term(array) && j < most_elements(c.heap[array]); ++j)
    if (!store.private_holder(array, syntax::element_slot(j))) return false;
  return true;
}

}  // namespace

std::uint32_t Store::room(Location array) {
  if (!array.is_symbolic()) return most_elements(c_.heap[array]);
  std::uint32_t most = 0;
  for (const guard::Kind& kind : view_.signature.kinds[kinds(array)])
    if (kind.is_input()) most = s_.bounds.room_in(s_.program, ClassId(kind.of));
  for (const TermId t : view_.objects)
    if (t != guard::kNullTerm && !oracle_.are_apart(c_.trace, t, term(array)))
      most = std::max(most, most_elements(c_.heap[location_of(view_, t)]));
  return most;
}

// RULE   deferred/read-element                               ours
//   from   ⟨T φ η i (t at * → k)⟩
//   when   vj is (if i=j then t else null).j by deferred/read, for each element j that i may name
//   to     ⟨T′ φ′ η (if i=0 then v0 else if i=1 then v1 …) k⟩
//   also   numbers and bools discover nothing, so their vj is t.j
void read_element(const Step& s, Config& c, const Reference& r, NumberTerm t, syntax::ExprId at) {
  if (!t.is_literal() && has_private_elements(s, c, r.location()))
    if (const auto number = looked_up(s, c, r, t)) {
      c.yields(*number);
      return s.fired(RuleId::deferred_read_element, c);
    }
  ArrayAccess access(s, c, r.location(), t);
  if (access.names_nothing()) return contradicts(c, at);
  Value value = access.read(s.program[at].type);
  if (c.ended()) return;
  c.yields(std::move(value));
  s.fired(RuleId::deferred_read_element, c);
}

// RULE   deferred/write-element                              ours
//   from   ⟨T φ η v (x at i := * → k)⟩     t = η(x)
//   to     ⟨T + ((if i=j then t else null).j := v, for each element j that i may name) φ η v k⟩
//   also   t.j := (if i=j then v else t.j), if reading t.j discovers nothing
void write_element(const Step& s, Config& c, const Reference& r, NumberTerm t, syntax::ExprId at,
                   const Value& v) {
  ArrayAccess access(s, c, r.location(), t);
  if (access.names_nothing()) return contradicts(c, at);
  if (s.program.watches_writes)
    access.read(syntax::element_type(s.program, s.node<syntax::WriteElement>(at).declared));
  if (c.ended()) return;
  access.write(v);
  c.yields(v);
  s.fired(RuleId::deferred_write_element, c);
}

}  // namespace heapsum::semantics::deferred
