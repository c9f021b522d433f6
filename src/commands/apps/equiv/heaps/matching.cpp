// SPDX-License-Identifier: Apache-2.0
#include "matching.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "values.hpp"

namespace heapsum::equiv {

namespace {

using Kind = Mismatch::Kind;

bool is_new(Location l) { return l.is_object() && !l.is_input(); }

/// An input object, or two partners. Node 0 holds the roots.
struct Partners {
  Location before{}, after{};
  std::string place{};
  bool is_opaque = false;
  bool is_of_set = false;  // a map whose values mean nothing
  std::string private_to{};
};

/// A field or element of a node.
struct At {
  std::size_t node;
  Formula guard;  // under which the node has it
  std::string step{};
  bool is_opaque = false;
  bool is_of_set = false;
  std::string private_to{};
};

/// The input objects that belong to objects of the JDK.
struct Belongings {
  LocationSet parts{};
  std::set<Location> opaque{};          // arrays
  std::map<Location, Location> sets{};  // by their maps
};

class Matching {
 public:
  Matching(Schema& schema, const Ends& ends, Collections collections)
      : schema_(schema),
        ends_(ends),
        terms_(ends.input.terms()),
        by_contents_(collections == Collections::by_contents),
        start_(ends.input, ends.input.state().heap),
        before_(ends.input, ends.before.heap),
        after_(ends.input, ends.after.heap),
        equality_(schema, before_, after_) {}

  std::vector<Mismatch> all() && {
    if (ends_.before.outcome().kind == semantics::OutcomeKind::returned)
      compare({0, guard::yes(), "result"}, held_of(ends_.before.outcome().value),
              held_of(ends_.after.outcome().value));
    if (ends_.before.outcome().kind == semantics::OutcomeKind::exception)
      add_exception(ends_.before.outcome().of);
    schema_.compared() == Compared::all ? add_inputs() : add_hashes();
    find_driven();
    for (std::size_t n = 1; n < nodes_.size(); ++n) expand(n);
    const std::vector<Formula> reach = reachable(terms_, nodes_.size(), edges_);
    std::vector<Mismatch> found;
    for (auto& [node, mismatch] : local_) {
      mismatch.when = terms_.both(reach[node], mismatch.when);
      if (!mismatch.when.is_false()) found.push_back(std::move(mismatch));
    }
    add_sharing(reach, &Partners::before, found);
    add_sharing(reach, &Partners::after, found);
    return found;
  }

 private:
  [[nodiscard]] std::string text(Side side, const Held& value) const {
    return ends_.namer ? ends_.namer(side, value) : std::string();
  }
  [[nodiscard]] std::string place(const At& at) const {
    return ends_.namer ? nodes_[at.node].place + at.step : std::string();
  }
  [[nodiscard]] bool is_opaque(const At& at) const {
    return at.is_opaque || nodes_[at.node].is_opaque;
  }
  [[nodiscard]] std::string private_to(const At& at) const {
    return at.private_to.empty() ? nodes_[at.node].private_to : at.private_to;
  }
  Mismatch* note(const At& at, Formula differs) {
    const Formula when = terms_.both(at.guard, differs);
    if (when.is_false()) return nullptr;
    local_.emplace_back(at.node,
                        Mismatch{when, is_opaque(at) ? Kind::opaque : Kind::certain, place(at)});
    local_.back().second.private_to = private_to(at);
    return &local_.back().second;
  }
  void doubt(const At& at, Formula when, const std::string& why) {
    if (Mismatch* m = note(at, when)) *m = {m->when, Kind::doubt, why};
  }

  /// Compares the fields that the program declares in an exception. An outcome has its class, but not the object.
  void add_exception(ClassId of) {
    if (schema_.program()[of].built_in) return;
    const Location a = before_.only_one(of), b = after_.only_one(of);
    const At root{0, guard::yes()};
    if (!schema_[of].doubt.empty()) return doubt(root, guard::yes(), schema_[of].doubt);
    for (const ComparedField& f : schema_[of].fields) {
      if (f.is_opaque) continue;
      if (!a.is_object() || !b.is_object())
        return doubt(root, guard::yes(), "an exception with fields is one of several of its class");
      compare({0, guard::yes(), "exception" + f.step}, before_.at(a, f.slot), after_.at(b, f.slot));
    }
  }

  /// A result may depend on the order in which arrays got their identity hashes.
  void add_hashes() {
    const syntax::Program& program = schema_.program();
    if (!program.statics) return;
    const Location statics = Location::input(program.has_this() ? 1 : 0);
    for (const ComparedField& f : schema_[*program.statics].fields)
      if (f.is_hash)
        compare({0, guard::yes(), f.step, true}, before_.at(statics, f.slot),
                after_.at(statics, f.slot));
  }

  /// The object of a call sequence needs no doubt: the calls compare what its fields cannot.
  void find_driven() {
    const syntax::Program& program = schema_.program();
    if (!program.statics) return;
    for (const ComparedField& f : schema_[*program.statics].fields)
      if (f.is_driven)
        driven_ = {before_.reference(Location::input(0), f.slot)[0].value,
                   after_.reference(Location::input(0), f.slot)[0].value};
  }

  /// A caller may hold any input object, also one that the call has unlinked. It cannot hold the parts of a collection.
  void add_inputs() {
    const semantics::Heap& heap = ends_.input.state().heap;
    Belongings inner;
    for (std::size_t i = 0; by_contents_ && i < heap.input_count(); ++i)
      for (const auto& [when, of] : start_.classes(Location::input(i)))
        add_belongings(
            {terms_.both(heap.input(Location::input(i)).exists, when), Location::input(i)}, of,
            inner);
    for (std::size_t i = 0; i < heap.input_count(); ++i) {
      const Location l = Location::input(i);
      const Formula is_root = terms_.both(heap.input(l).exists, !inner.parts.guard_of(l));
      if (is_root.is_false()) continue;
      const bool is_of_set = inner.sets.contains(l);
      edges_.push_back({0, nodes_.size(), is_root});
      nodes_.push_back({l, l, text(Side::before, LocationSet(is_of_set ? inner.sets.at(l) : l)),
                        inner.opaque.contains(l), is_of_set});
    }
  }

  void add_belongings(guard::Cell<Location> object, ClassId of, Belongings& all) {
    const Contents contents = contents_of(schema_, start_, object, of, ends_.may_hold);
    for (const auto& [when, part] : contents.parts)
      all.parts.add(terms_, terms_.both(object.guard, when), part);
    for (const ComparedField& f : schema_[of].fields) {
      const syntax::Field& field = syntax::field(schema_.program(), of, f.slot);
      if (!f.is_opaque || !field.type.resolved.is_reference()) continue;
      for (const auto& [when, held] : start_.reference(object.value, f.slot)) {
        if (!held.is_input()) continue;
        if (schema_[of].is_set() && field.is_sole) all.sets.emplace(held, object.value);
        if (syntax::is_array(schema_.program(), field.type.resolved.of)) all.opaque.insert(held);
      }
    }
  }

  void compare(const At& at, const Held& a, const Held& b) {
    if (at.guard.is_false()) return;
    Formula same = equality_.same(a, b);
    const auto* old_set = std::get_if<LocationSet>(&a);
    const auto* new_set = std::get_if<LocationSet>(&b);
    if (old_set != nullptr)
      for (const auto& [when, l] : *old_set)
        for (const auto& [other_when, other] : *new_set)
          if (is_new(l) && is_new(other))
            same = terms_.either(same, match(at, terms_.both(when, other_when), l, other));
    Mismatch* m = note(at, !same);
    if (m == nullptr || !ends_.namer) return;
    m->before = text(Side::before, a);
    m->after = text(Side::after, b);
    if (m->after == m->before) m->after += " (another object)";
    m->is_of_input_value = old_set != nullptr && (is_input_value(a) || is_input_value(b));
  }

  bool is_input_value(const Held& concrete) {
    const Location l = std::get<LocationSet>(concrete)[0].value;
    return l.is_input() && is_value(schema_[start_.object(l).of].shape);
  }

  /// Makes two new objects partners if their classes fit. Returns the condition under which `at` needs no other mismatch.
  Formula match(const At& at, Formula when, Location a, Location b) {
    const ClassId of = before_.object(a).of, other = after_.object(b).of;
    const Shape shape = schema_[of].shape;
    if (ends_.on_new_object) ends_.on_new_object(of);
    if (of != other && schema_[of].is_lambda && schema_[other].is_lambda) {
      lambdas({at.node, terms_.both(at.guard, when), at.step, true}, a, b);
      return when;
    }
    const bool are_lists = by_contents_ && schema_[of].is_list() && schema_[other].is_list();
    if ((of != other && !are_lists) || shape == Shape::string || shape == Shape::box)
      return guard::no();
    if (shape == Shape::constant)  // its other fields may have changed
      when = terms_.both(when, equality_.same(LocationSet(a), LocationSet(b)));
    const Formula guard = terms_.both(at.guard, when);
    if (guard.is_false()) return when;
    const auto [known, is_first] = numbers_.try_emplace({a, b}, nodes_.size());
    if (is_first) nodes_.push_back({a, b, place(at), is_opaque(at), at.is_of_set, private_to(at)});
    edges_.push_back({at.node, known->second, guard});
    return when;
  }

  /// Lambdas of two expressions are alike if they run the same method on the same captured values.
  void lambdas(const At& at, Location a, Location b) {
    const ClassSchema &was = schema_[before_.object(a).of], &now = schema_[after_.object(b).of];
    if (was.lambda == nullptr || now.lambda == nullptr || was.lambda->site != now.lambda->site ||
        !was.doubt.empty() ||
        !std::ranges::equal(was.fields, now.fields, {}, &ComparedField::step, &ComparedField::step))
      return doubt(at, guard::yes(),
                   "each version keeps a lambda of its own, and their code is not compared");
    for (std::size_t n = 0; n < was.fields.size(); ++n)
      compare(at, before_.at(a, was.fields[n].slot), after_.at(b, now.fields[n].slot));
  }

  void expand(std::size_t node) {
    const Location a = nodes_[node].before, b = nodes_[node].after;
    const bool is_driven = is_new(a) && driven_ == std::pair(a, b);
    for (const auto& [when, of] : before_.classes(a)) {
      const ClassSchema& schema = schema_[of];
      if (is_new(a) && !is_driven && !schema.doubt.empty())
        doubt({node, when}, guard::yes(), schema.doubt);
      if (syntax::is_array(schema_.program(), of)) {
        elements({node, when}, a, b);
      } else if (by_contents_ && is_container(schema.shape)) {
        container({node, when}, of, a.is_input() ? of : after_.object(b).of);
      } else if (schema.shape != Shape::string) {
        for (const ComparedField& f : schema.fields)
          // The hash of an input object is an input already.
          if (is_written(a, f.slot) && !(is_driven && f.is_hidden) &&
              (!f.is_hash || is_new(a) || of == schema_.program().statics))
            compare({node, when, f.step, f.is_opaque, false, f.private_to}, before_.at(a, f.slot),
                    after_.at(b, f.slot));
      }
    }
  }

  [[nodiscard]] bool is_written(Location l, FieldSlot f) const {
    return is_new(l) || !before_.is_unwritten(l, f) || !after_.is_unwritten(l, f);
  }

  void elements(const At& at, Location a, Location b) {
    const NumberTerm length = before_.number(a, syntax::kLength);
    compare({at.node, at.guard, ".length"}, length, after_.number(b, syntax::kLength));
    const std::size_t slots =
        std::min(before_.object(a).fields.size(), after_.object(b).fields.size());
    for (std::size_t i = 0; i + 1 < slots; ++i)
      if (const FieldSlot f = syntax::element_slot(i); is_written(a, f))
        compare(item(at, i, length), before_.at(a, f), after_.at(b, f));
  }

  At item(const At& of, std::size_t i, NumberTerm size) {
    const NumberTerm index = NumberTerm::literal(static_cast<std::int64_t>(i));
    return {of.node, terms_.both(of.guard, terms_.less(index, size)),
            fmt::format("{}[{}]", of.step, i), of.is_opaque};
  }

  void container(const At& at, ClassId of, ClassId other) {
    const Location a = nodes_[at.node].before, b = nodes_[at.node].after;
    const Shape shape = schema_[of].shape;
    if (shape == Shape::builder) {
      note({at.node, at.guard, "", true}, !equality_.same_characters(a, b, of));
      return;
    }
    const java::Layout& layout = *schema_[of].layout;
    const std::string_view map = schema_[of].is_set() ? layout.content : "";
    for (const auto& [name, step] :
         {std::pair(map, ""), std::pair(layout.comparator, ".comparator()"),
          std::pair(layout.access_order, ".accessOrder")})
      if (const auto slot = schema_.slot(of, name); slot && is_written(a, *slot))
        compare({at.node, at.guard, step, false, schema_[of].is_set()}, before_.at(a, *slot),
                after_.at(b, *slot));
    const Formula exists = a.is_input() ? ends_.input.state().heap.input(a).exists : guard::yes();
    const Formula is = terms_.both(exists, at.guard);
    const Contents was = contents_of(schema_, before_, {is, a}, of, ends_.may_hold);
    const Contents now = contents_of(schema_, after_, {is, b}, other, ends_.may_hold);
    compare({at.node, at.guard, ".size()"}, was.size, now.size);
    doubt(at, terms_.either(was.hidden, now.hidden), "a linked collection was read only in part");
    entries(at, was.entries, now.entries);
    if (was.items.empty() || now.items.empty()) return;
    // Two priority queues may keep the same elements in different orders.
    const At list{at.node, terms_.both(at.guard, terms_.equal(was.size, now.size)),
                  layout.kind == java::Layout::Kind::map ? ".keySet()" : "", !layout.has_order};
    for (std::size_t i = 0; i < std::max(was.items.size(), now.items.size()); ++i)
      compare(item(list, i, was.size), was.items[std::min(i, was.items.size() - 1)],
              now.items[std::min(i, now.items.size() - 1)]);
  }

  /// Entries are matched by their keys, in any order.
  void entries(const At& at, const std::vector<MapEntry>& was, const std::vector<MapEntry>& now) {
    std::vector<Formula> kept(now.size(), guard::no());
    for (const MapEntry& e : was) {
      Formula stays = guard::no();
      for (std::size_t j = 0; j < now.size(); ++j) {
        const Formula present = terms_.both(e.present, now[j].present);
        const Formula is = terms_.both(present, equality_.same(e.key, now[j].key));
        if (is.is_false()) continue;
        stays = terms_.either(stays, is);
        kept[j] = terms_.either(kept[j], is);
        if (nodes_[at.node].is_of_set) continue;
        compare({at.node, terms_.both(at.guard, is), ".get(" + text(Side::before, e.key) + ")"},
                e.value, now[j].value);
      }
      unmatched(at, Side::before, e, stays);
    }
    for (std::size_t j = 0; j < now.size(); ++j) unmatched(at, Side::after, now[j], kept[j]);
  }

  void unmatched(const At& at, Side side, const MapEntry& e, Formula is_matched) {
    const HeapView& heap = side == Side::before ? before_ : after_;
    const Formula alone = terms_.both(e.present, !is_matched);
    if (alone.is_false()) return;
    Formula has_new_key = guard::no();
    for (const auto& [when, l] : e.key)
      if (is_new(l) && !is_value(schema_[heap.object(l).of].shape))
        has_new_key = terms_.either(has_new_key, when);
    doubt(at, terms_.both(alone, has_new_key), "a map or set has a new object as a key");
    const At key{at.node, at.guard, ".contains(" + text(side, e.key) + ")"};
    if (Mismatch* m = note(key, terms_.both(alone, !has_new_key))) {
      m->before = side == Side::before ? "true" : "false";
      m->after = side == Side::before ? "false" : "true";
    }
  }

  /// An object with two partners is shared in one version only.
  void add_sharing(const std::vector<Formula>& reach, Location Partners::*side,
                   std::vector<Mismatch>& found) const {
    struct Earlier {
      Formula reach = guard::no();
      const Partners* first = nullptr;
    };
    std::map<Location, Earlier> seen;
    for (std::size_t n = 1; n < nodes_.size(); ++n) {
      const Partners& node = nodes_[n];
      if (!is_new(node.*side) || schema_[before_.object(node.before).of].is_value_based) continue;
      Earlier& earlier = seen[node.*side];
      const Formula twice = terms_.both(earlier.reach, reach[n]);
      earlier.reach = terms_.either(earlier.reach, reach[n]);
      if (earlier.first == nullptr) earlier.first = &node;
      if (twice.is_false()) continue;
      const bool is_opaque = node.is_opaque || earlier.first->is_opaque;
      Mismatch m{twice, is_opaque ? Kind::opaque : Kind::certain, node.place,
                 "the object at " + earlier.first->place, "another object"};
      if (side == &Partners::after) std::swap(m.before, m.after);
      found.push_back(std::move(m));
    }
  }

  Schema& schema_;
  const Ends& ends_;
  guard::Terms& terms_;
  bool by_contents_;
  HeapView start_, before_, after_;
  Equality equality_;
  std::pair<Location, Location> driven_{};
  std::vector<Partners> nodes_ = std::vector<Partners>(1);
  std::map<std::pair<Location, Location>, std::size_t> numbers_{};
  std::vector<GuardedEdge> edges_{};
  std::vector<std::pair<std::size_t, Mismatch>> local_{};  // under the guard of their node
};

}  // namespace

std::vector<Mismatch> mismatches(Schema& schema, const Ends& ends, Collections collections) {
  return Matching(schema, ends, collections).all();
}

}  // namespace heapsum::equiv
