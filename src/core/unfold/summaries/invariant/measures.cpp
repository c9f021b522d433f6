// SPDX-License-Identifier: Apache-2.0
#include "summaries/invariant/measures.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold::trees {

Measures::Measures(Subject& of) : subject(of), logic(of.logic), below(of.links.size()) {
  path({}, nullptr);
  add({.kind = Key::Kind::count, .name = "nodes"}, logic.number(0));
  Expr count = logic.number(1);
  for (const Measure& child : below) count = count + child[kCount];
  definitions[kCount] = count;
}

std::size_t Measures::add(Key key, const Expr& value_of_null) {
  keys.push_back(std::move(key));
  of_null.push_back(value_of_null);
  own.push_back(logic.fresh(value_of_null.get_sort()));
  definitions.push_back(own.back());
  for (Measure& child : below) child.push_back(logic.fresh(value_of_null.get_sort()));
  return keys.size() - 1;
}

std::optional<std::size_t> Measures::find(const std::vector<std::size_t>& links,
                                          const Field* field) const {
  for (std::size_t k = 0; k < keys.size(); ++k)
    if (keys[k].kind == Key::Kind::path && keys[k].links == links && keys[k].field == field)
      return k;
  return std::nullopt;
}

std::size_t Measures::path(const std::vector<std::size_t>& links, const Field* field) {
  if (const auto known = find(links, field)) return *known;
  if (field != nullptr) path(links, nullptr);
  const std::size_t inner = links.empty() ? 0 : path({links.begin() + 1, links.end()}, field);
  const syntax::Type type = field != nullptr ? field->type : subject.links[0]->type;
  const std::size_t k = add({Key::Kind::path, links, field, "",
                             field != nullptr ? slot_of_field(id_of(*field)) : Slot(), type},
                            field != nullptr ? logic.content(*field, logic.end) : logic.end);
  if (!links.empty()) definitions[k] = below[links[0]][inner];
  return k;
}

std::optional<Expr> Measures::lifted(const Expr& formula, Paths paths) {
  Exprs from, to;
  const Exprs variables = variables_of(logic, formula);
  for (std::size_t link = 0; link < below.size(); ++link)
    for (std::size_t k = 0, known = keys.size(); k < known; ++k) {
      if (!is_among(variables, below[link][k])) continue;
      std::vector<std::size_t> links{link};
      links.insert(links.end(), keys[k].links.begin(), keys[k].links.end());
      if (keys[k].kind != Key::Kind::path || (paths == Paths::known && !find(links, keys[k].field)))
        return std::nullopt;
      const std::size_t outer = path(links, keys[k].field);
      from.push_back(below[link][k]);
      to.push_back(own[outer]);
    }
  return replaced(logic, formula, from, to);
}

Expr Measures::at(const Expr& formula, const Measure& m) const {
  return replaced(logic, formula, own, m);
}

Rewriter Measures::at(const Top& top) const {
  Rewriter rewrite(logic);
  for (std::size_t k = 0; k < keys.size(); ++k)
    if (keys[k].is_of_root()) rewrite.put(own[k], top.fields[k]);
  for (std::size_t link = 0; link < below.size(); ++link)
    rewrite.put(below[link], top.children[link]);
  return rewrite;
}

Folded Measures::folded(const Top& top) const {
  Rewriter rewrite = at(top);
  const Expr is_empty = is_null(top.fields);
  Folded result{top.fields};
  for (std::size_t k = 0; k < keys.size(); ++k)
    if (!keys[k].is_of_root())
      result.measure[k] = logic.choose(is_empty, of_null[k], rewrite(definitions[k]));
  for (const Expr& test : tests) result.tests.push_back(logic.either(is_empty, rewrite(test)));
  return result;
}

Expr Measures::is_typed(const Measure& m, Part part) const {
  // With a sentinel, the invariant has been shown to reject null.
  const auto is_link = [&](const Expr& e) {
    return logic.has_end() ? logic.negated(logic.same(e, logic.null)) : logic.yes;
  };
  Exprs facts, of_empty;
  for (std::size_t k = kSelf + 1; k < keys.size(); ++k) {
    const Key& key = keys[k];
    if (part == Part::root && !key.is_of_root()) continue;
    const Expr is_default = logic.same(m[k], of_null[k]);
    of_empty.push_back(is_default);
    if (key.kind == Key::Kind::path && key.field == nullptr) facts.push_back(is_link(m[k]));
    if (key.field == nullptr) continue;
    const Expr is_empty = logic.same(m[*find(key.links, nullptr)], logic.end);
    facts.push_back(subject.is_typed(m[k], key.type));
    if (!key.links.empty()) facts.push_back(logic.implies(is_empty, is_default));
    if (key.field->is_required) facts.push_back(logic.either(is_empty, m[k] != logic.null));
  }
  facts.push_back(is_link(m[kSelf]));
  // The rank of an object is one of its fields.
  if (const Field* f = order ? logic.field_of(order->rank) : nullptr)
    facts.push_back(logic.is_input(*rank_of(m[order->field]), f->type));
  facts.push_back(logic.implies(is_null(m), logic.all(of_empty)));
  return logic.all(facts);
}

Expr Measures::is_within_bound(const Expr& nodes) const {
  return is_bounded ? logic.at_most(nodes, logic.number(std::int64_t{1} << kBitsOfNodes))
                    : logic.yes;
}

Expr Measures::is_valid(const Measure& m) const {
  return logic.all({is_typed(m, Part::all), logic.either(is_null(m), at(logic.all(lemmas), m)),
                    is_within_bound(m[kCount])});
}

Measure Measures::unknown(const Fresh& fresh, Part part) const {
  Measure m = of_null;
  for (std::size_t k = 0; k < keys.size(); ++k)
    if (keys[k].is_of_root() || (part == Part::all && keys[k].kind != Key::Kind::passes))
      m[k] = fresh(own[k]);
  return m;
}

// UNFOLD contents/sum                                        ours
//   from   a term s of the fields of one node
//   to     a measure S, with S(null) = 0 and S(t) = s(t) + the S of each child
//   also   a context has the S of its nodes and of their other subtrees, and the whole tree has that and the S of the hole
void Measures::add_sum(const Expr& of_node, const Expr& rank) {
  const std::size_t k = add({.kind = Key::Kind::sum, .is_carried = true},
                            of_node.is_bool() ? logic.no : logic.number(0));
  sums.push_back({k, of_node, rank});
  definitions[k] = of_node;
  for (const Measure& child : below) definitions[k] = added({definitions[k]}, {child[k]})[0];
}

Exprs Measures::sums_of(const Measure& tree) const {
  Exprs all;
  for (const Sum& sum : sums) all.push_back(tree[sum.key]);
  return all;
}

Exprs Measures::sums_of_root(const Measure& fields) const {
  Exprs all;
  for (const Sum& sum : sums)
    all.push_back(logic.choose(is_null(fields), of_null[sum.key], at(sum.of_node, fields)));
  return all;
}

Exprs Measures::added(const Exprs& a, const Exprs& b) const {
  Exprs all;
  for (const auto& [x, y] : std::views::zip(a, b))
    all.push_back(x.is_bool() ? logic.either(x, y) : Expr(x + y));
  return all;
}

Expr Measures::are_same(const Exprs& a, const Exprs& b) const {
  Exprs all;
  for (const auto& [x, y] : std::views::zip(a, b)) all.push_back(logic.same(x, y));
  return logic.all(all);
}

std::optional<Expr> Measures::rank_of(const Expr& value) const {
  if (value.is_int()) return value;
  if (!order || !logic.is_reference(value) || own[order->field].is_int()) return std::nullopt;
  return replaced(logic, order->rank, {own[order->field]}, {value});
}

}  // namespace heapsum::unfold::trees
