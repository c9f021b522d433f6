// SPDX-License-Identifier: Apache-2.0
// The signatures of the recursions and loops, and the places of their predicates.
#include <algorithm>
#include <numeric>
#include <ranges>

#include <heapsum/syntax/reach.hpp>

#include "summaries/run/activation.hpp"
#include "summaries/run/tail_calls.hpp"

namespace heapsum::unfold::trees {

Signature& Activation::signature_of(RecursionId id) {
  if (const auto known = shared_.outline.signatures.find(id);
      known != shared_.outline.signatures.end())
    return known->second;
  const Recursion& r = recursions_[id];
  const syntax::Program& program = subject_.program;
  Signature s{subject_.code_of(r.loop ? r.loop->bodies : std::vector{program[r.method].body})};
  for (const Variable& v : r.parameters) {
    const bool is_receiver = v.slot.index() == 0 && !subject_.is_node(v.type);
    s.roles.push_back(is_receiver ? Role::holder : Role::value);
  }
  for (std::size_t i = 0; i < subject_.own.size(); ++i)
    if (const syntax::FieldOf f = id_of(*subject_.own[i].field);
        s.code.reads.contains(f) || s.code.writes.contains(f))
      s.own.push_back(i);
  const auto is_written = [&](const Field* f) {
    return f != nullptr && s.code.writes.contains(id_of(*f));
  };
  s.changes_tree = is_written(subject_.root) || std::ranges::any_of(subject_.links, is_written) ||
                   std::ranges::any_of(m_.keys, is_written, &Key::field);
  s.reads_parent = m_.parent && s.code.reads.contains(id_of(*m_.keys[*m_.parent].field));
  s.is_loop = r.loop || ((s.reads_parent || is_written(subject_.root)) &&
                         has_only_tail_calls(program, r.method, s.code));
  for (const syntax::ExprId e : s.code.parts) {
    const auto* made = std::get_if<syntax::New>(&program[e].node);
    s.changes_tree |= made != nullptr && made->of == subject_.node;
    s.may_throw |= subject_.task.refusals.contains(e);
  }
  return shared_.outline.signatures.emplace(id, std::move(s)).first->second;
}

void Activation::raise(const Expr& node, Role role) {
  const auto parameter = parameters_.find(node);
  if (parameter == parameters_.end()) return;
  Signature& s = signature_of(parameter->second.first);
  Role& now = s.roles[parameter->second.second];
  if (s.cursor || now >= role) return;
  now = role;
  throw Restart{};
}

/// The cursor is the variable whose links a run has followed, or else the first through which the
/// loop reads.
void Activation::give_cursor(RecursionId loop) {
  Signature& s = signature_of(loop);
  if (!whole_ || s.cursor) return;
  const Recursion& r = recursions_[loop];
  std::set<syntax::LocalSlot> holders;
  for (const syntax::ExprId e :
       syntax::subexpressions(subject_.program, subject_.program[r.method].body))
    if (const auto* read = std::get_if<syntax::ReadField>(&subject_.program[e].node);
        read != nullptr && s.code.parts.contains(e))
      if (const auto* variable =
              std::get_if<syntax::Variable>(&subject_.program[read->object].node))
        holders.insert(variable->slot);
  const auto merit = [&](std::size_t i) {
    return std::pair(s.roles[i], holders.contains(r.parameters[i].slot));
  };
  for (std::size_t i = 0; i < r.parameters.size(); ++i)
    if (subject_.is_node(r.parameters[i].type) && is_assigned(loop, i) &&
        (!s.cursor || merit(i) > merit(*s.cursor)))
      s.cursor = i;
  if (!s.cursor) return;
  // The predicate must relate the counters of the holder to the new tree, also if the loop ignores them.
  s.own.resize(subject_.own.size());
  std::iota(s.own.begin(), s.own.end(), 0);
  throw Restart{};
}

Use Activation::use_of(RecursionId id, Predicate::Kind kind, const Places& places) {
  Predicates& all = shared_.outline.predicates;
  const auto known =
      std::ranges::find_if(all, [&](const Predicate& p) { return p.of == id && p.kind == kind; });
  const Use use{static_cast<std::size_t>(known - all.begin()), values_of(places)};
  if (known == all.end())
    for (Place& place : all.emplace_back(Predicate{id, kind, places}).places)
      for (Expr& value : place.values) value = logic_.fresh(value.get_sort());
  HS_CHECK(values_of(all[use.predicate].places).size() == use.arguments.size());
  return use;
}

std::string Activation::name_of(RecursionId id, std::size_t parameter) const {
  const Recursion& r = recursions_[id];
  return subject_.task.names.variable(
      subject_.program[r.method].local_names[r.parameters[parameter].slot.index()]);
}

Place Activation::scalar_place(RecursionId id, std::size_t parameter, const Expr& value) const {
  const Variable& v = recursions_[id].parameters[parameter];
  return {Place::Kind::scalar,
          name_of(id, parameter),
          {value},
          subject_.is_node(v.type) ? Slot() : slot_of(recursions_[id].method, v.slot)};
}

Place Activation::top_place(std::string name, const Top& top) {
  Place place{Place::Kind::top, std::move(name), top.fields};
  for (const Measure& child : top.children)
    place.values.insert(place.values.end(), child.begin(), child.end());
  return place;
}

Place Activation::cursor_place(std::string name, const Zipper& zipper) {
  Place place = top_place(std::move(name), zipper.top);
  place.kind = Place::Kind::cursor;
  std::ranges::copy(zipper.context.values(), std::back_inserter(place.values));
  return place;
}

Top top_of(const Place& place, const Measures& m) {
  const auto measures = place.values | std::views::chunk(std::ssize(m.keys));
  Top top{Measure(std::from_range, measures[0])};
  for (std::ptrdiff_t link = 0; place.kind != Place::Kind::node && link < std::ssize(m.below);
       ++link)
    top.children.emplace_back(std::from_range, measures[link + 1]);
  return top;
}

Context context_of(const Place& place, const Measures& m) {
  const std::ptrdiff_t of_top = std::ssize(m.keys) * (std::ssize(m.below) + 1);
  return Context::of({place.values.begin() + of_top, place.values.end()}, m);
}

void Activation::add_own_places(const Signature& signature, Places& places,
                                const std::string& mark) const {
  for (const std::size_t i : signature.own) {
    const Field& f = *subject_.own[i].field;
    if (mark.empty() || signature.code.writes.contains(id_of(f)))
      places.push_back(
          {Place::Kind::scalar,
           (f.owner == subject_.program.statics ? "" : "this.") + subject_.shown_name(f) + mark,
           {own_[i]},
           slot_of_field(id_of(f))});
  }
}

void Activation::add_sought_places(Places& places) const {
  auto rank = m_.sought.begin();
  for (const Key& key : m_.keys)
    if (key.kind == Key::Kind::holds)
      places.push_back(
          {Place::Kind::scalar, "given " + key.name, {*rank++}, m_.keys[m_.order->field].slot});
}

void Activation::forget_own(const Code& writer) {
  for (std::size_t i = 0; i < own_.size(); ++i)
    if (writer.writes.contains(id_of(*subject_.own[i].field)))
      own_[i] = forest_.unknown(subject_.own[i].field->type);
}

void Activation::require_holder(const Expr& argument, syntax::Type type) {
  if (type.kind == syntax::Type::Kind::object && !is(path_.chosen(argument), logic_.self))
    refuse("a recursion or a loop runs on an object that is neither a node nor the receiver",
           path_.at);
}

}  // namespace heapsum::unfold::trees
