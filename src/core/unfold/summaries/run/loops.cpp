// SPDX-License-Identifier: Apache-2.0
// A loop has one predicate, which holds at the start of each iteration. The path shows it, forgets what an
// iteration may change, assumes it, and runs one iteration. That ends the path, or it leaves the loop.
//
// A loop that only searches leaves the heap as it is, and its variables are loose. Any other takes the whole tree, as a zipper at
// its cursor. Each iteration must lower a rank: the nodes below the variables or, if it follows parents, the depth of the cursor.
#include <algorithm>

#include "summaries/run/activation.hpp"

namespace heapsum::unfold::trees {

bool Activation::is_assigned(RecursionId id, std::size_t parameter) const {
  const Recursion& r = recursions_[id];
  return r.loop ? r.loop->assigned.contains(r.parameters[parameter].slot)
                : parameter > 0 || subject_.is_node(r.parameters[0].type);
}

/// Returns the variables that the loop does not assign. For a search, it adds the first values of its trees.
Places Activation::fixed_places(RecursionId id, const Exprs& arguments) {
  const Signature& s = signature_of(id);
  Places places;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (s.roles[i] == Role::holder) continue;
    if (is_assigned(id, i)) {
      Taken read{Taken::For::reading};
      if (s.roles[i] == Role::tree && !s.cursor)
        places.push_back(
            top_place("first " + name_of(id, i), forest_.top(arguments[i], read, name_of(id, i))));
    } else if (!subject_.is_node(recursions_[id].parameters[i].type)) {
      places.push_back(scalar_place(id, i, arguments[i]));
    } else {
      const Cell* cell = forest_.cell_at(arguments[i]);
      places.push_back(
          {Place::Kind::node, name_of(id, i),
           cell != nullptr && cell->kind != Cell::Kind::lost ? cell->fields : m_.of_null});
    }
  }
  add_sought_places(places);
  return places;
}

std::pair<Places, Expr> Activation::at_head(RecursionId id, const Exprs& arguments, Taken& taken) {
  const Signature& s = signature_of(id);
  Places places;
  Expr rank = logic_.number(0);
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (!is_assigned(id, i)) continue;
    Taken one{taken.purpose};
    if (i == s.cursor) {
      const Zipper zipper = whole_->zipper_at(arguments[i], one);
      places.push_back(cursor_place(name_of(id, i), zipper));
      rank = s.reads_parent ? zipper.context.depth : count_of(zipper.top);
    } else if (s.cursor || s.roles[i] <= Role::value) {
      places.push_back(scalar_place(id, i, arguments[i]));
    } else if (s.roles[i] == Role::node) {
      places.push_back({Place::Kind::node, name_of(id, i), forest_.fields(arguments[i], one)});
    } else {
      raise(arguments[i], Role::tree);
      const Top top = forest_.top(arguments[i], one, name_of(id, i));
      places.push_back(top_place(name_of(id, i), top));
      rank = rank + count_of(top);
    }
    taken.cells.merge(one.cells);
  }
  add_own_places(s, places, "");
  return {places, rank};
}

std::pair<Places, Expr> Activation::at_any_head(RecursionId id, Exprs& arguments,
                                                const std::set<std::size_t>& apart) {
  const Signature& s = signature_of(id);
  Places places;
  Expr rank = logic_.number(0);
  Exprs others;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (!is_assigned(id, i)) continue;
    const syntax::Type type = recursions_[id].parameters[i].type;
    if (i == s.cursor) {
      const Zipper& zipper = unopened_.emplace(whole_->become_unknown());
      places.push_back(cursor_place(name_of(id, i), zipper));
      arguments[i] = zipper.top.fields[kSelf];
      rank = s.reads_parent ? zipper.context.depth : count_of(zipper.top);
    } else if (s.cursor || s.roles[i] <= Role::value) {
      places.push_back(scalar_place(id, i, arguments[i] = forest_.unknown(type)));
      if (subject_.is_node(type)) others.push_back(arguments[i]);
    } else {
      const Top top =
          s.roles[i] == Role::node ? Top{forest_.unknown_node()} : forest_.unknown_top();
      places.push_back(top_place(name_of(id, i), top));
      if (s.roles[i] == Role::node) places.back().kind = Place::Kind::node;
      arguments[i] = s.roles[i] == Role::node ? forest_.add({Cell::Kind::loose, top.fields})
                                              : forest_.add_top(top);
      forest_.loosen(arguments[i], apart, id);
      if (s.roles[i] == Role::tree) rank = rank + count_of(top);
    }
    if (subject_.is_node(type)) parameters_.insert_or_assign(arguments[i], std::pair(id, i));
  }
  if (s.cursor) whole_->add_neighbours(others, *unopened_);
  has_written_ |= !s.code.writes.empty();
  forget_own(s.code);
  add_own_places(s, places, "");
  return {places, rank};
}

/// A flag such as `found` may end the loop in place of a step.
Expr Activation::with_flags(const Iteration& iteration, const Expr& rank,
                            const Exprs& arguments) const {
  Expr sum = logic_.number(0);
  int weight = 1;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const Expr& first = iteration.first_values[i];
    if (!is_assigned(iteration.id, i) || !(first.is_true() || first.is_false())) continue;
    sum = sum + logic_.choose(logic_.same(arguments[i], first), logic_.number(1), logic_.number(0));
    ++weight;
  }
  return weight * rank + sum;
}

Exprs Activation::values_at_head(RecursionId id, Exprs arguments) {
  const Signature& s = signature_of(id);
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const syntax::Type type = recursions_[id].parameters[i].type;
    const bool is_entered =
        is_assigned(id, i) && (s.cursor ? i == s.cursor : s.roles[i] >= Role::node);
    if (s.roles[i] == Role::holder && !recursions_[id].loop) require_holder(arguments[i], type);
    if (s.roles[i] != Role::holder)
      arguments[i] = is_entered ? entered(arguments[i]) : stored(arguments[i], type);
  }
  return arguments;
}

// UNFOLD trees/loop                                          ours
//   from   (F  H)                             a loop is entered with the values x…
//   to     (F ∧ I(y…)  H′)                     one iteration on unknown y…; H′ is a zipper, or H
//   also   the clause F ⇒ I(x…); a path that comes back must show I, and a lower rank
Exprs Activation::enter_loop(RecursionId id, const Exprs& arguments) {
  const auto running = std::ranges::find(iterations_, id, &Iteration::id);
  if (running != iterations_.end()) repeat_loop(*running, values_at_head(id, arguments));
  const Signature& s = signature_of(id);
  if (s.reads_parent) give_cursor(id);
  if (s.cursor && !whole_)
    refuse("a loop that changes the tree also runs within a recursion", path_.at);
  Exprs values = values_at_head(id, arguments);
  Iteration iteration{id, fixed_places(id, values), values, logic_.no, {}, 0};
  const auto use = [&](Places places) {
    places.insert(places.begin(), iteration.fixed.begin(), iteration.fixed.end());
    return use_of(id, Predicate::Kind::before, places);
  };
  Taken taken{s.cursor ? Taken::For::writing : Taken::For::reading};
  path_.show(use(at_head(id, values, taken).first));
  iteration.apart = forest_.apart_from(taken);
  if (s.cursor) {
    forest_.lose(taken);
    forest_.lose_loose_cells();
  }
  iteration.frame = forest_.cells();
  const auto [places, rank] = at_any_head(id, values, iteration.apart);
  path_.assume(use(places));
  if (s.cursor) whole_->open(*unopened_);
  iteration.rank = with_flags(iteration, rank, values);
  iteration.version = forest_.version();
  iterations_.push_back(std::move(iteration));
  Exprs results = evaluated(logic_, hooks_, id, values);
  iterations_.pop_back();
  if (!recursions_[id].loop) results[0] = forest_.unknown(recursions_[id].results[0]);
  return results;
}

void Activation::repeat_loop(const Iteration& iteration, const Exprs& arguments) {
  const Signature& s = signature_of(iteration.id);
  if (!s.cursor && forest_.version() != iteration.version) {
    give_cursor(iteration.id);
    path_.fail_if(logic_.yes,
                  "a loop within a recursion, or one without a cursor, changes the tree");
  }
  Taken taken{s.cursor ? Taken::For::writing : Taken::For::reading};
  auto [places, rank] = at_head(iteration.id, arguments, taken);
  // The next iteration starts with the frame as it was, and its loose cells are apart from the same owned ones.
  bool keeps_frame = s.cursor || std::ranges::includes(forest_.apart_from(taken), iteration.apart);
  for (std::size_t i = 0; s.cursor && i < iteration.frame.size(); ++i) {
    const Cell &then = iteration.frame[i], &now = forest_.cells()[i];
    keeps_frame &=
        then.kind != Cell::Kind::owned ||
        (now.kind == then.kind && now.writes == then.writes && !taken.cells.contains(i) &&
         then.children.has_value() == now.children.has_value());
  }
  path_.require(logic_.truth(keeps_frame),
                "a loop may move to a node, or change one, that it was not given");
  path_.require(with_flags(iteration, rank, arguments) < iteration.rank, "the loop may not end");
  places.insert(places.begin(), iteration.fixed.begin(), iteration.fixed.end());
  path_.show(use_of(iteration.id, Predicate::Kind::before, places));
  Path::end();
}

}  // namespace heapsum::unfold::trees
