// SPDX-License-Identifier: Apache-2.0
// The layouts of arrays: the cells that one or two numbers of the object delimit.
#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "layout.hpp"

namespace heapsum::prover {

namespace {

/// A field that the invariant keeps between -1 and the length of the array.
struct Marker {
  syntax::FieldOf field;
  bool may_be_negative, may_be_length;
};

struct UsedCells {
  enum class Form : std::uint8_t {
    span,          // from `start`, or 0, up to `end`; with that cell if `end` may be -1
    counted_ring,  // `end` is the number of cells
    open_ring,     // `end` is the first free cell
    closed_ring    // `end` is the last cell, and `start` is -1 if there is none
  };
  struct View {
    Value array;
    Term cells, start, length, is_within;
  };

  Container& c;
  syntax::FieldOf array;
  Form form;
  std::optional<Marker> start;
  Marker end;
  Terms& t = c.t;
  syntax::Type type = syntax::element_type(c.m.program, c.type_of(array).of);

  [[nodiscard]] View in(const Logs& heap, Value object) const {
    const Value held = c.read(heap, object, array);
    const Term cells = t.choice(t.equal(held.term, kZero), kZero, c.m.length_of(held.term));
    Term from = start ? c.read(heap, object, start->field).term : kZero;
    const Term to = c.read(heap, object, end.field).term, one = t.number(1);
    const Term distance = t.minus(to, from);
    const Term around = t.choice(t.less(to, from), t.sum(distance, cells), distance);
    Term length = to;
    if (form == Form::span) length = end.may_be_negative ? t.sum(distance, one) : distance;
    if (form == Form::open_ring) length = around;
    if (form == Form::closed_ring) {
      length = t.choice(t.less(from, kZero), kZero, t.sum(around, one));
      from = t.choice(t.less(from, kZero), kZero, from);
    }
    const Term room = form == Form::span ? t.minus(cells, from) : cells;
    return {held, cells, from, length,
            t.both(t.between(kZero, from, cells), t.between(kZero, length, room))};
  }

  [[nodiscard]] Value element(const Logs& heap, const View& view, Term index) const {
    Term cell = t.sum(view.start, index);
    if (form != Form::span)
      cell = t.choice(t.less(cell, view.cells), cell, t.minus(cell, view.cells));
    Value value = c.m.heap.read(heap, {c.m.elements(type), view.array, cell});
    if (type.is_reference())
      value.kinds = c.m.objects.common(value.kinds, c.m.objects.subtypes(type.of));
    return value;
  }

  [[nodiscard]] std::string name() const {
    const std::string of = c.name_of(array), to = c.name_of(end.field);
    const std::string from = start ? c.name_of(start->field) : "0";
    switch (form) {
      case Form::span:
        return fmt::format("{0}[{1}] to {0}[{2}{3}]", of, from, to,
                           end.may_be_negative ? "" : " - 1");
      case Form::counted_ring: return fmt::format("{} cells of the ring {} from {}", to, of, from);
      case Form::open_ring:
        return fmt::format("the cells of the ring {} from {} to the one before {}", of, from, to);
      case Form::closed_ring:
        return fmt::format("the cells of the ring {0} from {1} to {2}, or none if {1} is -1", of,
                           from, to);
    }
    std::unreachable();
  }

  // PROVE prove/array-sequence                                 ours
  //   from   a heap in which the numbers of the object delimit n cells of its array
  //   to     the edited sequence, if that has n elements and an arbitrary one of them is in its cell
  [[nodiscard]] Term mismatch(const Layout& layout, const Logs& heap, Value object,
                              const Edit& edit, Term i) const {
    const View now = in(heap, object);
    const Term has_length = t.equal(now.length, edit.length_after(t, layout.length));
    const Term has_element =
        t.implies(t.less(i, now.length), layout.is_expected(t, edit, i, element(heap, now, i)));
    return t.no(t.both(t.both(now.is_within, has_length), has_element));
  }

  [[nodiscard]] Layout layout() const {
    const View old = in({}, c.object);
    std::vector columns{c.column(array), c.column(end.field), c.m.elements(type)};
    if (start) columns.push_back(c.column(start->field));
    const Wide unused = form == Form::open_ring ? 1 : 0;
    const Layout::Capacity capacity{[*this, unused](const Logs& heap, Value object) {
                                      return t.sum(in(heap, object).cells, t.number(-unused));
                                    },
                                    c.name_of(array) + (unused > 0 ? ".length - 1" : ".length")};
    return {name(),
            type,
            columns,
            old.length,
            [*this, old](Term index) { return element({}, old, index); },
            [*this, i = c.any_index()](const Layout& of, const Logs& heap, Value object,
                                       const Edit& edit) {
              return std::vector{mismatch(of, heap, object, edit, i)};
            },
            {capacity}};
  }
};

/// A number that always equals the length, or is one less, is a capacity or a mask.
std::vector<Marker> markers_of(Container& c, Term cells) {
  Terms& t = c.t;
  std::vector<Marker> all;
  for (const syntax::FieldOf& f : c.fields(syntax::Type::Kind::integer)) {
    const Term n = c.initial(f);
    if (c.is_fixed(f) || !c.always(t.between(t.number(-1), n, cells)) ||
        c.always(t.equal(n, cells)) || c.always(t.equal(t.sum(n, t.number(1)), cells)))
      continue;
    all.push_back({f, !c.always(t.at_most(kZero, n)),
                   !c.always(t.implies(t.less(kZero, cells), t.less(n, cells)))});
  }
  return all;
}

/// The invariant puts another marker at the last cell of the ring, or just after it.
bool has_marked_end(const UsedCells& ring, const std::vector<Marker>& markers) {
  Container& c = ring.c;
  Terms& t = c.t;
  const UsedCells::View view = ring.in({}, c.object);
  const Term is_small = t.at_most(view.cells, t.number(Wide{1} << kBitsOfElements));
  return std::ranges::any_of(markers, [&](const Marker& other) {
    if (other.field == ring.start->field || other.field == ring.end.field) return false;
    const Term gap = t.minus(t.sum(view.start, view.length), c.initial(other.field));
    return std::ranges::any_of(std::array{gap, t.sum(gap, t.number(-1))}, [&](Term d) {
      const Term is_round = t.either(t.equal(d, view.cells), t.equal(t.times(d, -1), view.cells));
      return c.always(t.implies(is_small, t.either(t.equal(d, kZero), is_round)));
    });
  });
}

std::vector<UsedCells> readings_of(Container& c, syntax::FieldOf array) {
  using enum UsedCells::Form;
  const Term held = c.initial(array);
  const std::vector<Marker> markers =
      markers_of(c, c.t.choice(c.t.equal(held, kZero), kZero, c.m.length_of(held)));
  if (markers.size() == 1) return {{c, array, span, {}, markers[0]}};
  const bool has_count = std::ranges::any_of(markers, &Marker::may_be_length);
  std::vector<UsedCells> spans, rings, marked;
  for (const auto& [start, end] : std::views::cartesian_product(markers, markers)) {
    if (start.field == end.field) continue;
    if (const UsedCells cells{c, array, span, start, end};
        markers.size() == 2 && c.always(cells.in({}, c.object).is_within))
      spans.push_back(cells);
    if (has_count && !end.may_be_length) continue;
    rings.push_back({c, array,
                     has_count               ? counted_ring
                     : start.may_be_negative ? closed_ring
                                             : open_ring,
                     start, end});
    if (has_marked_end(rings.back(), markers)) marked.push_back(rings.back());
  }
  return !spans.empty() ? spans : !marked.empty() ? marked : rings;
}

}  // namespace

std::vector<Layout> layouts_of_arrays(Container& c) {
  std::vector<Layout> all;
  for (const syntax::FieldOf& array : c.fields(syntax::Type::Kind::object))
    if (syntax::is_array(c.m.program, c.type_of(array).of))
      for (const UsedCells& cells : readings_of(c, array))
        if (c.always(cells.in({}, c.object).is_within)) all.push_back(cells.layout());
  return all;
}

}  // namespace heapsum::prover
