// SPDX-License-Identifier: Apache-2.0
// The layouts of linked lists: one field of the distinct nodes that a link reaches from a field of the object.
#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "layout.hpp"

namespace heapsum::prover {

namespace {

struct LinkedNodes {
  using Nodes = std::function<Term(Term position)>;

  Container& c;
  const Walk& walk;
  syntax::FieldOf root, link, key;
  bool starts_after_root = false;
  Wide offset = 0;             // the position of its first node in the walk
  Wide before = 0, after = 0;  // the sentinels at each end
  Terms& t = c.t;
  Kinds kinds = c.m.objects.common(c.m.objects.subtypes(link.first), c.m.objects.every_kind());

  [[nodiscard]] Term next(const Logs& heap, Term node) const {
    return c.read(heap, {node, kinds}, link).term;
  }
  [[nodiscard]] Term first(const Logs& heap, Value object) const {
    const Term node = c.read(heap, object, root).term;
    return starts_after_root ? t.choice(t.equal(node, kZero), kZero, next(heap, node)) : node;
  }
  [[nodiscard]] Term at(Term position) const { return walk.at(t.sum(position, t.number(offset))); }
  [[nodiscard]] Term count() const {
    return t.choice(t.equal(c.initial(root), kZero), kZero, walk.length);
  }

  /// Guesses the nodes after the edit. `edit.at` is a position of a node.
  [[nodiscard]] Nodes guessed(const Logs& heap, Term head, const Edit& edit, Term length) const {
    const Term skipped = t.number(before);
    if (edit.kind == Edit::Kind::clear)
      return [this, head, second = next(heap, head)](Term i) {
        return t.choice(t.equal(i, kZero), head, second);
      };
    if (edit.kind == Edit::Kind::reverse)
      return [=, this](Term i) {
        const Term index = t.minus(i, skipped);
        const Term is_element = t.both(t.at_most(kZero, index), t.less(index, length));
        return at(t.choice(is_element, t.sum(edit.source_of(t, index, length), skipped), i));
      };
    Nodes old = [=, this](Term i) { return at(edit.source_of(t, i, length)); };
    if (edit.kind != Edit::Kind::insert) return old;
    const Term added = c.p.named(
        t.choice(t.equal(edit.at, kZero), head, next(heap, at(t.sum(edit.at, t.number(-1))))));
    return [=, this](Term i) { return t.choice(t.equal(i, edit.at), added, old(i)); };
  }

  // PROVE prove/linked-sequence                                ours
  //   from   a guess N(i) of n nodes in a heap
  //   to     the distinct nodes that the link reaches there, in their order
  //   also   N(0) is the first, each links to the next, only one is N(n - 1), and that links to null, to N(0) or to itself
  [[nodiscard]] Term are_linked(const Logs& heap, Term head, const Nodes& node, Term n,
                                Term i) const {
    const Term final_position = t.sum(n, t.number(-1));
    const Term last = c.p.named(node(final_position)), here = c.p.named(node(i));
    const Term beyond = next(heap, last);
    const Term ends =
        t.either(t.equal(beyond, kZero), t.either(t.equal(beyond, head), t.equal(beyond, last)));
    const Term goes_on =
        t.both(t.equal(next(heap, here), node(t.sum(i, t.number(1)))), t.no(t.equal(here, last)));
    const Term has_node =
        t.both(t.no(t.equal(here, kZero)), t.implies(t.less(i, final_position), goes_on));
    const Term has_all =
        t.both(t.both(t.equal(head, node(kZero)), ends), t.implies(t.less(i, n), has_node));
    return t.choice(t.equal(n, kZero), t.equal(head, kZero), has_all);
  }

  [[nodiscard]] std::vector<Term> mismatches(const Layout& layout, const Logs& heap, Value object,
                                             const Edit& edit, Term i) const {
    const Term length = edit.length_after(t, layout.length), head = first(heap, object);
    const Term index = t.sum(i, t.number(-before));
    const Term is_element = t.both(t.at_most(kZero, index), t.less(index, length));
    std::vector<Term> positions{t.sum(edit.at, t.number(before))};
    // The first node may become the sentinel, or the sentinel the first node.
    if (before > 0 && edit.at == kZero &&
        (edit.kind == Edit::Kind::insert || edit.kind == Edit::Kind::erase))
      positions.push_back(kZero);
    std::vector<Term> all;
    for (const Term position : positions) {
      const Nodes node = guessed(heap, head, {edit.kind, position}, layout.length);
      const Value stored = c.read(heap, {c.p.named(node(i)), kinds}, key);
      all.push_back(
          t.no(t.both(are_linked(heap, head, node, t.sum(length, t.number(before + after)), i),
                      t.implies(is_element, layout.is_expected(t, edit, index, stored)))));
    }
    return all;
  }

  [[nodiscard]] Layout layout() const {
    const std::string start =
        c.name_of(root) + (starts_after_root ? "." + c.name_of(link) : std::string());
    const char* sentinels = before + after == 2 ? ", without the first and the last node"
                            : before > 0        ? ", without the first node"
                            : after > 0         ? ", without the last node"
                                                : "";
    return {fmt::format("the field {} along {} from {}{}", c.task.question.entries.shown,
                        c.name_of(link), start, sentinels),
            c.type_of(key),
            {c.column(root), c.column(link), c.column(key)},
            t.sum(count(), t.number(-before - after)),
            [*this](Term index) {
              return c.read({}, {at(t.sum(index, t.number(before))), kinds}, key);
            },
            [*this, i = c.any_index()](const Layout& of, const Logs& heap, Value object,
                                       const Edit& edit) {
              return mismatches(of, heap, object, edit, i);
            }};
  }

  /// Returns the other fields of the object that have this node wherever the list has any.
  [[nodiscard]] std::vector<syntax::FieldOf> fields_with(Term position) const {
    std::vector<syntax::FieldOf> all = c.fields(syntax::Type::Kind::object);
    std::erase_if(all, [&](syntax::FieldOf f) {
      return f == root || c.type_of(f) != c.type_of(root) ||
             !c.always(t.implies(t.less(kZero, count()), t.equal(c.initial(f), at(position))));
    });
    return all;
  }
};

/// A list that is never without nodes has sentinels. A ring without any may be held by its last node.
std::vector<LinkedNodes> readings_of(LinkedNodes list) {
  Container& c = list.c;
  Terms& t = c.t;
  const Term count = list.count(), last = t.sum(count, t.number(-1));
  if (c.always(t.less(kZero, count))) {
    const auto is_fixed = std::bind_front(&Container::is_fixed, &c);
    const bool has_two = c.always(t.less(t.number(1), count));
    const bool is_at_end =
        !has_two && !is_fixed(list.root) && std::ranges::any_of(list.fields_with(last), is_fixed);
    list.before = is_at_end ? 0 : 1;
    list.after = has_two || is_at_end ? 1 : 0;
    return {list};
  }
  const bool is_ring = c.always(t.equal(list.at(count), list.at(kZero)));
  const auto links = std::ranges::count(c.fields_of(list.link.first, syntax::Type::Kind::object),
                                        c.type_of(list.link), [&](auto f) { return c.type_of(f); });
  if (list.starts_after_root || !is_ring || !list.fields_with(last).empty()) return {list};
  LinkedNodes by_last = list;
  by_last.starts_after_root = true;
  by_last.offset = 1;
  if (!list.fields_with(t.number(1)).empty()) return {by_last};
  if (links > 1) return {list};
  return {by_last, list};
}

/// Returns the list that the walk describes, if it starts at a field of the object or one link after it.
std::optional<LinkedNodes> list_of(Container& c, const Walk& walk, syntax::FieldOf key) {
  const std::optional<FieldId> field = c.m.field_of(walk.link.column);
  if (!field) return {};
  const syntax::FieldOf link{field->of, field->slot};
  const auto holds_nodes = [&](syntax::FieldOf f) {
    const syntax::Type type = c.type_of(f);
    return type.kind == syntax::Type::Kind::object &&
           syntax::is_subclass(c.m.program, type.of, link.first) &&
           syntax::is_subclass(c.m.program, type.of, key.first);
  };
  if (!holds_nodes(link)) return {};
  for (const syntax::FieldOf& root : c.fields(syntax::Type::Kind::object)) {
    if (!holds_nodes(root)) continue;
    LinkedNodes list{c, walk, root, link, key};
    list.starts_after_root = walk.root.term == list.next({}, c.initial(root));
    if (!list.starts_after_root && walk.root.term != c.initial(root)) continue;
    const LinkedNodes::Nodes nodes = std::bind_front(&LinkedNodes::at, &list);
    // A walk through a getter need not follow the field.
    if (!walk.link.getter ||
        c.always(list.are_linked({}, list.first({}, c.object), nodes, list.count(), c.any_index())))
      return list;
  }
  return {};
}

}  // namespace

std::vector<Layout> layouts_of_lists(Container& c, std::size_t walks, syntax::FieldOf key) {
  std::vector<Layout> all;
  for (const Walk& walk : c.p.walks | std::views::take(walks))
    if (const std::optional<LinkedNodes> list = list_of(c, walk, key))
      for (const LinkedNodes& reading : readings_of(*list)) all.push_back(reading.layout());
  return all;
}

}  // namespace heapsum::prover
