// SPDX-License-Identifier: Apache-2.0
#include "completions/forget.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/base/match.hpp>
#include <heapsum/semantics/breadth_first.hpp>
#include <heapsum/semantics/unknown.hpp>

namespace heapsum::explore {

using semantics::Config;
using semantics::Location;
using semantics::Reference;
using semantics::Value;

namespace {

/// Writes a likeness. Each list begins with its length and each alternative with its index, so that two states never read alike.
class Portrait {
 public:
  Portrait(const Config& c, const guard::Terms& terms) : c_(c), terms_(terms) {}

  /// The object is a part of it, whether anything leads there or not.
  void keep(Location l) { add(Reference(l)); }
  Likeness whole() {
    add(c_.control);
    add(c_.env);
    word(c_.kont.depth());
    c_.kont.each_of_oldest(c_.kont.depth(), [&](const semantics::Frame& f) { add(f); });
    met_.walk([&](Location l, std::size_t) { describe(l); });
    return std::move(words_);
  }
  /// After `whole`, once an object.
  bool lacks(Location l) { return met_.reach(l).is_new; }
  /// After `whole`: no value speaks of a symbol with this number, or a greater one.
  [[nodiscard]] std::size_t symbols() const { return symbols_; }
  void word(auto n) { words_.push_back(static_cast<std::uint64_t>(n)); }

 private:
  void describe(Location l) {
    word(l.is_symbolic() ? 0 : l.is_input() ? 1 : 2);
    if (l.is_symbolic()) {
      const semantics::SymbolicReference& open = c_.inputs.symbolic[l.index()];
      return word(open.of.index()), word(open.known);
    }
    word(c_.heap[l].of.index());
    add(c_.heap[l].fields.contents());
  }

  template <typename... Kinds>
  void add(const std::variant<Kinds...>& one) {
    word(one.index());
    std::visit([&](const auto& kind) { add(kind); }, one);
  }
  template <typename Element>
  void add(const std::vector<Element>& all) {
    word(all.size());
    for (const Element& one : all) add(one);
  }
  void add(const Reference& r) {
    const Location l = c_.current(r).location();
    word(l.is_null() ? 0 : l.is_uninitialised() ? 1 : 2 + met_.reach(l).number);
  }
  void add(const semantics::Environment& env) {
    word(env.size());
    for (std::size_t i = 0; i < env.size(); ++i) add(env[syntax::LocalSlot(i)]);
  }
  void add(semantics::Unread) {}
  void add(std::uint32_t n) { word(n); }
  void add(syntax::ExprId at) { word(at.index()); }
  void add(guard::Formula f) {
    word(f.code());
    if (!f.is_constant()) symbols_ = std::max<std::size_t>(symbols_, terms_.newest(f.node()) + 1);
  }
  void add(guard::NumberTerm t) {
    word(t.is_literal()), word(t.width()), word(t.value());
    if (!t.is_literal())
      symbols_ = std::max<std::size_t>(symbols_, terms_.newest_of_number(t.node()) + 1);
  }
  void add(const semantics::Eval& e) { add(e.expr); }
  void add(const semantics::Return& r) { add(r.value); }
  void add(const semantics::Outcome& o) { word(o.kind); }
  void add(const semantics::Thrown& t) { word(t.kind), add(t.at), add(t.object); }
  void add(const semantics::RightOf& k) { add(k.at), add(k.left); }
  void add(const semantics::ArgumentOf& k) { add(k.at), add(k.values); }
  void add(const semantics::NextIn& k) { add(k.at), add(k.next); }
  void add(const semantics::LoopTest& k) { add(k.at), add(k.iterations); }
  void add(const semantics::LoopBody& k) { add(k.at), add(k.iterations); }
  void add(const semantics::PopTo& k) { add(k.call), word(k.callee.index()), add(k.caller); }
  void add(const semantics::BlocksOf& k) { add(k.at), add(k.back_edges); }
  void add(const semantics::TryOf& k) { add(k.at), word(k.next); }
  void add(const semantics::PendingIn& k) { add(k.at), add(*k.pending); }
  template <typename Plain>
  void add(const Plain& k) {
    static_assert(sizeof(Plain) == sizeof(k.at),
                  "a frame with more than its place needs a line above");
    add(k.at);
  }

  const Config& c_;
  const guard::Terms& terms_;
  std::size_t symbols_ = 0;
  semantics::BreadthFirst<Location> met_{};
  Likeness words_{};
};

bool is_unchanged(const Config& c, const Value& now, const Value& then) {
  return std::visit(match{[&](const Reference& a, const Reference& b) {
                            return c.current(a).location() == c.current(b).location();
                          },
                          [](guard::Formula a, guard::Formula b) { return a == b; },
                          [](guard::NumberTerm a, guard::NumberTerm b) { return a == b; },
                          [](const auto&, const auto&) { return false; }},
                    now, then);
}

/// These unknowns, from the first on, belong to no field any more; their fields are blank, unless something else was written there.
void unread(Config& c, const semantics::Heap& input, auto& unknowns, std::size_t first,
            const Value& blank) {
  for (std::size_t i = first; i < unknowns.size(); ++i) {
    if (unknowns[i].holder.is_null()) continue;
    const Location l = std::exchange(unknowns.update(i).holder, Location::null());
    const syntax::FieldSlot f = unknowns[i].field;
    if (is_unchanged(c, c.heap[l].fields[f.index()], input[l].fields[f.index()]))
      c.heap.put(l, f, blank);
  }
}

/// A new object of its class would do instead of it, wherever a reference may point to it.
bool is_as_new(const syntax::Program& program, const semantics::Object& object) {
  if (!program[object.of].never_as.empty() || program[object.of].is_stream) return false;
  for (std::size_t f = 0; f < object.fields.size(); ++f) {
    const auto is_book = [&] { return program[object.of].fields[f].is_ghost; };
    const bool is_blank = std::visit(
        match{[](semantics::Unread) { return true; },
              [&](const Reference& r) {
                return r.location().is_uninitialised() || (r.location().is_null() && is_book());
              },
              [&](guard::Formula b) { return b.is_false() && is_book(); },
              [&](guard::NumberTerm n) { return n.is_literal() && n.value() == 0 && is_book(); }},
        object.fields[f]);
    if (!is_blank) return false;
  }
  return true;
}

/// Objects that are as new, and that nothing leads to, exist no more. Where no value speaks of the symbols since the mark, they are
/// used again: the next element then asks the solver what the last one asked.
Likeness without_garbage(const semantics::Machine& machine, Config& c, const Mark& mark) {
  std::vector<Location> kept, as_new;
  for (std::size_t i = 0; i < c.heap.input_count(); ++i) {
    const Location l = Location::input(i);
    if (c.heap.input(l).exists.is_false()) continue;
    (i >= mark.objects && is_as_new(machine.program(), c.heap[l]) ? as_new : kept).push_back(l);
  }
  Portrait portrait(c, machine.terms());
  portrait.word(kept.size());
  for (const Location l : kept) portrait.keep(l);
  for (std::size_t i = 0; i < mark.inputs.symbolic.size(); ++i)
    portrait.keep(Location::symbolic(i));
  Likeness likeness = portrait.whole();
  for (const Location l : as_new)
    if (portrait.lacks(l)) c.heap.put_exists(l, guard::no());
  if (portrait.symbols() <= mark.inputs.ints.size()) c.inputs.ints = mark.inputs.ints;
  return likeness;
}

}  // namespace

Mark mark_of(const Config& c) { return {c.inputs, c.heap.input_count(), c.path.size()}; }

bool can_forget(const syntax::Program& program, const Config& c, const Mark& mark) {
  for (std::size_t i = mark.objects; i < c.heap.input_count(); ++i)
    if (syntax::has_length(program, c.heap[Location::input(i)].of)) return false;
  return c.inputs.calls.size() == 0;
}

Likeness forget(const semantics::Machine& machine, Config& c, const semantics::Heap& input,
                const Mark& mark) {
  const Reference uninitialised(Location::uninitialised());
  // The lazier policies may decide after the mark what they read before it.
  if (c.inputs.symbolic.size() == 0)
    unread(c, input, c.inputs.references, mark.inputs.references.size(), uninitialised);
  unread(c, input, c.inputs.symbolic, mark.inputs.symbolic.size(), uninitialised);
  unread(c, input, c.inputs.bools, mark.inputs.bools.size(), semantics::Unread{});
  unread(c, input, c.inputs.ints, mark.inputs.ints.size(), semantics::Unread{});
  c.path = c.path.first(mark.conjuncts).with_model(c.path.model());
  return without_garbage(machine, c, mark);
}

}  // namespace heapsum::explore
