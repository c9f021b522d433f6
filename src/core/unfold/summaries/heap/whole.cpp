// SPDX-License-Identifier: Apache-2.0
#include "summaries/heap/whole.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {

Whole::Whole(const Measures& m, const std::optional<Holes>& holes, Path& path, Forest& forest)
    : m_(m),
      logic_(m.logic),
      holes_(holes),
      path_(path),
      forest_(forest),
      first_(forest.unknown_tree()),
      root_(forest.add_folded(first_)),
      highest_(root_),
      expected_at_root_(first_) {
  path.assume(m.at(logic_.all(m.root_tests), first_));
}

void Whole::set_root(const Expr& node) {
  if (context_)
    path_.fail_if(logic_.yes, "the root may be replaced while a loop has left the cursor below it");
  context_.reset();
  root_ = node;
}

Expr Whole::named(Expr node) const {
  for (auto at = names_.find(node); at != names_.end(); at = names_.find(node)) node = at->second;
  return node;
}

bool Whole::is_above(const Expr& node) const {
  return context_ && (is(node, context_->up) || is(node, root_));
}

Expr Whole::opened(const Expr& node) {
  if (is_among(others_, node) && !names_.contains(node))
    for (const Expr& candidate : candidates_)
      if (path_.decide(logic_.same(node, candidate))) {
        names_.emplace(node, candidate);
        break;
      }
  const Expr known = named(node);
  if (context_ && is(known, context_->up)) open_parent();
  return known;
}

Expr Whole::entered(const Expr& node) {
  const Expr known = opened(node);
  if (context_ && is(known, root_)) close();
  return known;
}

void Whole::put_under(const Context& context, const Expr& node) {
  highest_ = node;
  if (!path_.decide(logic_.same(context.up, logic_.null))) {
    context_ = context;
    forest_.cell_at(node)->parent = context.up;
    return;
  }
  path_.assume(logic_.both(holes_->is_empty(context), root_ == node));
  names_.insert_or_assign(root_, node);
  names_.insert_or_assign(context.up, logic_.null);
  forest_.cell_at(node)->parent = logic_.null;
  context_.reset();
  root_ = node;
  expected_at_root_ = context.expected;
}

// UNFOLD trees/context                                       ours
//   from   (F  H + context c above t)         the parent of t is read or written
//   to     (F ∧ below(c, c′)  H + open parent + folded siblings + context c′), for each link
//   also   at the end, what is open must be valid and must fit its context
void Whole::open_parent() {
  const Holes& holes = *holes_;
  const Context inner = *context_;
  std::size_t link = 0;
  while (link + 1 < m_.below.size() && !path_.decide(path_.fresh(logic_.yes))) ++link;
  const Context outer = holes.unknown(forest_.fresh());
  Top node{forest_.unknown_node()};
  Exprs children;
  for (std::size_t side = 0; side < m_.below.size(); ++side) {
    node.children.push_back(side == link ? inner.expected : forest_.unknown_tree());
    children.push_back(side == link ? highest_ : forest_.add_folded(node.children.back()));
    if (side != link) forest_.cell_at(children.back())->parent = inner.up;
  }
  path_.assume(logic_.both(holes.is_typed(outer), holes.is_below(inner, outer, node, link)));
  node.fields[kSelf] = inner.up;
  forest_.add({.kind = Cell::Kind::owned,
               .fields = node.fields,
               .children = children,
               .opened = {{node.fields, children, node.children}}});
  put_under(outer, inner.up);
}

/// What is open must fit its context. Then the whole is some valid tree.
void Whole::close() {
  const Holes& holes = *holes_;
  Taken taken{Taken::For::writing};
  const Forest::Tree open = forest_.fold(highest_, taken);
  path_.require(logic_.both(open.is_valid, holes.fits(open.measure, *context_)),
                "a subtree may not fit the nodes above it");
  forest_.lose(taken);
  forest_.forget(m_.subject.code.writes);
  Measure all = forest_.unknown_tree();
  path_.assume(logic_.all(
      {all[kSelf] == root_, holes.passes_root_tests(all),
       all[kCount] == context_->nodes + open.measure[kCount],
       m_.are_same(m_.sums_of(all), m_.added(context_->sums, m_.sums_of(open.measure)))}));
  all[kSelf] = root_;
  path_.define(logic_.negated(m_.is_null(all)));
  forest_.add_folded(all);
  expected_at_root_ = all;
  context_.reset();
}

Forest::Tree Whole::folded() {
  if (context_) close();
  Taken taken{Taken::For::writing};
  return forest_.fold(named(root_), taken);
}

/// Returns the nodes above the goal, each with its link, from the goal upwards.
std::optional<std::vector<std::pair<Expr, std::size_t>>> Whole::way_to(const Expr& from,
                                                                       const Expr& goal,
                                                                       Exprs passed) {
  if (is(from, goal)) return std::vector<std::pair<Expr, std::size_t>>{};
  if (!forest_.is_owned(from) || is_among(passed, from)) return std::nullopt;
  passed.push_back(from);
  const Exprs children = forest_.cell_at(from)->children.value_or(Exprs{});
  for (std::size_t link = 0; link < children.size(); ++link)
    if (auto way = way_to(children[link], goal, passed)) {
      way->emplace_back(from, link);
      return way;
    }
  return std::nullopt;
}

/// Any expectation is sound, since an obligation checks it. A node that is as it was keeps its old one.
Context Whole::step_down(const Context& outer, const Expr& node, std::size_t link, Taken& taken) {
  const Cell& cell = *forest_.cell_at(node);
  forest_.take(node, taken);
  bool is_as_before = cell.opened && std::ranges::equal(cell.fields, cell.opened->fields, is);
  Top level{cell.fields, std::vector(m_.below.size(), m_.of_null)};
  Exprs parts;
  for (std::size_t side = 0; side < m_.below.size(); ++side) {
    if (side == link) continue;
    Forest::Tree other = forest_.fold((*cell.children)[side], taken);
    is_as_before = is_as_before && other.is_unchanged &&
                   is((*cell.children)[side], cell.opened->children[side]);
    parts.push_back(other.is_valid);
    level.children[side] = std::move(other.measure);
  }
  Taken again{Taken::For::writing};
  level.children[link] = is_as_before ? cell.opened->measures[link]
                                      : forest_.fold((*cell.children)[link], again).measure;
  const Context inner = holes_->below(outer, level, link);
  parts.push_back(holes_->is_below(inner, outer, level, link));
  path_.require(logic_.all(parts), "a node above the cursor of a loop may be invalid");
  return inner;
}

Zipper Whole::zipper_at(const Expr& cursor, Taken& taken) {
  const Holes& holes = *holes_;
  const Expr highest = context_ ? highest_ : named(root_);
  auto way = is(cursor, logic_.null) ? std::nullopt : way_to(highest, cursor, {});
  if (!way) {  // then it stands for the empty tree
    forest_.take(cursor, taken);
    path_.require(logic_.all({logic_.truth(!context_), logic_.same(highest, logic_.null),
                              logic_.same(cursor, logic_.null)}),
                  "the cursor of a loop may not be in the tree");
  }
  Context context = context_.value_or(holes.empty(expected_at_root_));
  if (!context_) path_.require(holes.is_empty(context), "the root may be invalid");
  for (; way && !way->empty(); way->pop_back())
    context = step_down(context, way->back().first, way->back().second, taken);
  const Top top = forest_.top(way ? cursor : highest, taken, "the cursor of a loop");
  Exprs parents{holes.has_parent(top.fields, context.up)};
  for (const Measure& child : top.children)
    parents.push_back(holes.has_parent(child, top.fields[kSelf]));
  path_.require(logic_.all(parents), "a parent at the cursor of a loop may be wrong");
  return {top, context};
}

Zipper Whole::become_unknown() {
  const Holes& holes = *holes_;
  Zipper zipper{forest_.unknown_top(), holes.unknown(forest_.fresh())};
  const Context& context = zipper.context;
  Exprs facts{holes.is_typed(context), holes.has_parent(zipper.top.fields, context.up),
              m_.is_within_bound(context.nodes + m_.folded(zipper.top).measure[kCount])};
  for (const Measure& child : zipper.top.children)
    facts.push_back(holes.has_parent(child, zipper.top.fields[kSelf]));
  path_.assume(logic_.all(facts));
  root_ = path_.fresh(logic_.null);
  return zipper;
}

void Whole::add_neighbours(Exprs others, const Zipper& zipper) {
  others_ = std::move(others);
  candidates_ = {zipper.context.up, zipper.top.fields[kSelf]};
}

Expr Whole::open(const Zipper& zipper) {
  const Expr cursor = forest_.add_top(zipper.top);
  forest_.adopt_children(cursor);
  put_under(zipper.context, cursor);
  if (context_) path_.assume(logic_.negated(logic_.same(root_, logic_.null)));
  return cursor;
}

}  // namespace heapsum::unfold::trees
