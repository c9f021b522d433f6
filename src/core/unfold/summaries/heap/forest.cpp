// SPDX-License-Identifier: Apache-2.0
#include "summaries/heap/forest.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::unfold::trees {

using Part = Measures::Part;

Forest::Forest(const Measures& m, Path& path, Needs needs)
    : m_(m),
      subject_(m.subject),
      logic_(m.logic),
      path_(path),
      needs_(std::move(needs)),
      fresh_([&path](const Expr& like) { return path.fresh(like); }) {}

Expr Forest::unknown(syntax::Type type) {
  const Expr value = path_.fresh(logic_.default_of(type));
  path_.define(subject_.is_typed(value, type));
  return value;
}

Measure Forest::unknown_node() {
  const Measure fields = m_.unknown(fresh_, Part::root);
  path_.define(m_.is_typed(fields, Part::root));
  return fields;
}

Measure Forest::unknown_tree() {
  const Measure tree = m_.unknown(fresh_, Part::all);
  path_.define(m_.is_valid(tree));
  return tree;
}

Top Forest::unknown_top() {
  Top top{unknown_node()};
  for (std::size_t link = 0; link < m_.below.size(); ++link)
    path_.define(logic_.implies(m_.is_null(top.fields),
                                m_.is_null(top.children.emplace_back(unknown_tree()))));
  path_.define(m_.is_within_bound(m_.at(top)(m_.definitions[kCount])));
  return top;
}

Expr Forest::add(Cell cell) {
  numbers_.insert_or_assign(cell.fields[kSelf], cells_.size());
  return cells_.emplace_back(std::move(cell)).fields[kSelf];
}

Expr Forest::add_top(const Top& top) {
  Exprs children;
  for (const Measure& child : top.children) children.push_back(add_folded(child));
  return add({.kind = Cell::Kind::owned,
              .fields = top.fields,
              .children = children,
              .opened = {{top.fields, children, top.children}}});
}

void Forest::replace(const Expr& node, const Top& top) {
  Top same = top;
  same.fields[kSelf] = node;
  if (!top.children.empty()) {
    add_top(same);
    return;
  }
  Cell& cell = *cell_at(node);
  if (cell.has_links()) unfolded(cell);
  cell.fields = same.fields;
  cell.measure.reset();
  cell.parent.reset();
  ++cell.writes;
}

Expr Forest::allocate() {
  Measure fields = m_.of_null;
  for (std::size_t k = kSelf + 1; k < m_.keys.size(); ++k)
    if (m_.keys[k].is_of_root()) fields[k] = logic_.default_of(m_.keys[k].type);
  fields[kSelf] = path_.fresh(logic_.null);
  path_.define(logic_.negated(m_.is_null(fields)));
  if (logic_.has_end()) path_.define(logic_.negated(logic_.same(fields[kSelf], logic_.null)));
  for (Cell& cell : cells_)
    if (cell.kind == Cell::Kind::loose) cell.apart.insert(cells_.size());
  ++version_;
  return add({Cell::Kind::owned, fields, Exprs(m_.below.size(), logic_.null)});
}

void Forest::loosen(const Expr& node, const std::set<std::size_t>& apart,
                    std::optional<RecursionId> loop) {
  Cell& cell = *cell_at(node);
  cell.kind = Cell::Kind::loose;
  cell.apart = apart;
  cell.loop = loop;
  for (const Expr& child : cell.children.value_or(Exprs{})) loosen(child, apart, loop);
}

void Forest::adopt_children(const Expr& node) {
  for (const Expr& child : *cell_at(node)->children) cell_at(child)->parent = node;
}

Cell* Forest::cell_at(const Expr& node) {
  const auto at = numbers_.find(node);
  return at == numbers_.end() ? nullptr : &cells_[at->second];
}

bool Forest::is_owned(const Expr& node) {
  const Cell* cell = cell_at(node);
  return cell != nullptr && cell->kind == Cell::Kind::owned;
}

// UNFOLD trees/own                                           ours
//   from   (F  H + folded t)                  a link of t is read, or a field of t is written
//   to     (F ∧ (t ≠ null ⇒ T ∧ M(t) = M(fields, children))  H + open t + folded children)
//   also   a written node must be owned, and a fold must meet each node once
Cell& Forest::unfolded(Cell& cell) {
  if (cell.children) return cell;
  Top level{*cell.measure};
  Exprs children, of_null, of_node;
  for (std::size_t link = 0; link < m_.below.size(); ++link) {
    children.push_back(add_folded(level.children.emplace_back(unknown_tree())));
    of_null.push_back(m_.is_null(level.children.back()));
    if (cell.kind == Cell::Kind::loose) loosen(children.back(), cell.apart, cell.loop);
  }
  Rewriter rewrite = m_.at(level);
  for (std::size_t k = 0; k < m_.keys.size(); ++k)
    if (!m_.keys[k].is_of_root())
      of_node.push_back(logic_.same(level.fields[k], rewrite(m_.definitions[k])));
  of_node.push_back(rewrite(logic_.all(m_.tests)));
  path_.define(logic_.choose(path_.known(m_.is_null(cell.fields)), logic_.all(of_null),
                             logic_.all(of_node)));
  cell.children = children;
  cell.opened = {cell.fields, children, level.children};
  adopt_children(cell.fields[kSelf]);
  return cell;
}

Expr Forest::read(const Field& f, const Expr& node) {
  // A cell that may be the sentinel has only its measured fields, and neither its links nor its parent.
  if (logic_.has_end() && (is(node, logic_.end) || ((subject_.link_number(f) ||
                                                     (m_.parent && m_.find({}, &f) == m_.parent)) &&
                                                    path_.decide(logic_.same(node, logic_.end)))))
    return m_.find({}, &f) ? logic_.content(f, logic_.end) : unknown(f.type);
  Cell* cell = cell_at(node);
  const bool is_known = cell != nullptr && cell->kind != Cell::Kind::lost;
  if (const auto link = subject_.link_number(f)) {
    if (is_known && cell->has_links()) return (*unfolded(*cell).children)[*link];
    needs_.links(node);
  } else if (const auto key = m_.find({}, &f)) {
    if (is_known) return key == m_.parent && cell->parent ? *cell->parent : cell->fields[*key];
    needs_.fields(node);
  }
  return unknown(f.type);
}

// UNFOLD trees/claim                                         ours
//   from   (F  H + loose n)                   a field of n is written, and ranks are distinct
//   to     (F  H + open n, with unknown links)
//   also   the rank of n must lie outside of each owned node and folded subtree
void Forest::claim(Cell& cell) {
  const std::string what =
      "a node that a search has found is written, and may still lie in the tree";
  if (cell.loop) needs_.cursor(*cell.loop);
  if (!m_.order || !m_.order->is_strict) return path_.fail_if(logic_.yes, what);
  const auto rank_of = [&](const Cell& c) { return *m_.rank_of(c.fields[m_.order->field]); };
  for (std::size_t i = 0; i < cells_.size(); ++i) {
    const Cell& other = cells_[i];
    if (other.kind != Cell::Kind::owned) continue;
    const bool is_folded = !other.children && other.measure;
    if (!is_folded && cell.apart.contains(i)) continue;
    const Expr low = is_folded ? (*other.measure)[m_.order->least] : rank_of(other);
    const Expr high = is_folded ? (*other.measure)[m_.order->greatest] : rank_of(other);
    path_.fail_if(logic_.all({logic_.negated(m_.is_null(other.fields)), low <= rank_of(cell),
                              rank_of(cell) <= high}),
                  what);
  }
  cell = {Cell::Kind::owned, cell.fields, Exprs{}};
  for (const Field* link : subject_.links) cell.children->push_back(unknown(link->type));
}

void Forest::write(const Field& f, const Expr& node, const Expr& value) {
  const auto link = subject_.link_number(f);
  const auto key = link ? std::nullopt : m_.find({}, &f);
  // A field that the invariant reads only in the sentinel has no measure.
  if (logic_.has_end() && (link || key || subject_.of_invariant.reads.contains(id_of(f))))
    path_.fail_if(logic_.same(node, logic_.end), "the sentinel may be written");
  if (!link && !key) return;  // each read of it yields some value
  ++version_;
  if (f.is_required) path_.fail_if(logic_.same(value, logic_.null), "a key may be null");
  Cell* cell = cell_at(node);
  if (cell != nullptr && cell->kind == Cell::Kind::loose) claim(*cell);
  if (!is_owned(node) || (link && !cell->has_links())) {
    (link ? needs_.links : needs_.fields)(node);
    return path_.fail_if(logic_.yes,
                         fmt::format("{} may be written in a node that lies anywhere in the tree",
                                     subject_.shown_name(f)));
  }
  if (cell->has_links()) unfolded(*cell);
  cell->measure.reset();
  ++cell->writes;
  if (link) (*cell->children)[*link] = value;
  if (key) cell->fields[*key] = value;
  if (key && key == m_.parent) cell->parent.reset();
  for (Cell& loose : cells_)
    if (loose.kind == Cell::Kind::loose && !loose.apart.contains(numbers_.at(node)))
      forget(loose, key.value_or(kSelf));
}

void Forest::forget(Cell& loose, std::size_t key) {
  loose.children.reset();
  loose.measure.reset();
  loose.parent.reset();
  if (key == kSelf) return;
  const Expr value = unknown(m_.keys[key].type);
  if (m_.keys[key].field->is_required) path_.define(value != logic_.null);
  loose.fields[key] = logic_.choose(m_.is_null(loose.fields), m_.of_null[key], value);
}

void Forest::forget(const std::set<syntax::FieldOf>& written) {
  ++version_;
  for (Cell& loose : cells_) {
    if (loose.kind != Cell::Kind::loose) continue;
    loose.loop.reset();
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      if (k == kSelf || (m_.keys[k].is_of_root() && written.contains(id_of(*m_.keys[k].field))))
        forget(loose, k);
  }
}

Cell* Forest::take(const Expr& node, Taken& taken) {
  Cell* cell = cell_at(node);
  const bool is_loose = cell != nullptr && cell->kind == Cell::Kind::loose;
  if (is_loose && taken.purpose == Taken::For::writing && cell->loop) needs_.cursor(*cell->loop);
  if ((is_owned(node) || (is_loose && taken.purpose == Taken::For::reading)) &&
      taken.cells.insert(numbers_.at(node)).second) {
    for (std::size_t k = kSelf + 1; k < m_.keys.size(); ++k)
      if (m_.keys[k].is_of_root() && m_.keys[k].field->is_required &&
          is(cell->fields[k], logic_.null))
        path_.require(m_.is_null(cell->fields), "a new node may have no key");
    return cell;
  }
  needs_.fields(node);
  path_.require(logic_.same(node, logic_.end),
                "a node may be shared, or may lie anywhere in the tree");
  return nullptr;
}

Forest::Tree Forest::fold(const Expr& node, Taken& taken) {
  const Cell* cell = take(node, taken);
  if (cell != nullptr && !cell->has_links()) {
    needs_.links(node);
    path_.require(m_.is_null(cell->fields),
                  "the children of a node that a search has found are unknown");
  }
  if (cell == nullptr || !cell->has_links()) return {m_.of_null, logic_.yes};
  Top level{cell->fields};
  Exprs valid;
  bool is_unchanged = cell->measure.has_value();
  for (const Expr& child : cell->children.value_or(Exprs{})) {
    Tree below = fold(child, taken);
    is_unchanged &= below.is_unchanged;
    valid.push_back(below.is_valid);
    level.children.push_back(std::move(below.measure));
  }
  if (is_unchanged) return {*cell->measure, logic_.yes, true};
  Folded folded = m_.folded(level);
  valid.insert(valid.end(), folded.tests.begin(), folded.tests.end());
  return {std::move(folded.measure), logic_.all(valid)};
}

Top Forest::top(const Expr& node, Taken& taken, const std::string& name) {
  Cell* cell = cell_at(node);
  if (cell == nullptr || !cell->has_links()) {
    fold(node, taken);
    return m_.null_top();
  }
  if (take(node, taken) == nullptr) return m_.null_top();
  Top top{cell->fields};
  const Exprs children = *unfolded(*cell).children;
  for (std::size_t link = 0; link < children.size(); ++link) {
    Tree below = fold(children[link], taken);
    path_.require(below.is_valid, fmt::format("the subtree {} of {} may be invalid",
                                              subject_.shown_name(*subject_.links[link]), name));
    top.children.push_back(std::move(below.measure));
  }
  return top;
}

Measure Forest::fields(const Expr& node, Taken& taken) {
  const Cell* cell = take(node, taken);
  return cell != nullptr ? cell->fields : m_.of_null;
}

std::set<std::size_t> Forest::apart_from(const Taken& read) const {
  std::set<std::size_t> apart;
  for (std::size_t i = 0; i < cells_.size(); ++i) {
    const auto may_be_it = [&](std::size_t one) {
      return one == i || (cells_[one].kind == Cell::Kind::loose && !cells_[one].apart.contains(i));
    };
    if (cells_[i].kind == Cell::Kind::owned && std::ranges::none_of(read.cells, may_be_it))
      apart.insert(i);
  }
  return apart;
}

void Forest::lose(const Taken& taken) {
  for (const std::size_t i : taken.cells) cells_[i].kind = Cell::Kind::lost;
  ++version_;
}

void Forest::lose_loose_cells() {
  for (Cell& cell : cells_)
    if (cell.kind == Cell::Kind::loose) cell.kind = Cell::Kind::lost;
}

}  // namespace heapsum::unfold::trees
