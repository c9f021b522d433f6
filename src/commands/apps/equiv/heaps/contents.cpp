// SPDX-License-Identifier: Apache-2.0
#include "contents.hpp"

#include <algorithm>
#include <map>

namespace heapsum::equiv {

namespace {

NumberTerm index_term(std::size_t i) { return NumberTerm::literal(static_cast<std::int64_t>(i)); }

class ContentReader {
 public:
  ContentReader(Schema& schema, const HeapView& heap, guard::Cell<Location> object, ClassId of)
      : schema_(schema),
        heap_(heap),
        terms_(heap.terms()),
        exists_(object.guard),
        l_(object.value),
        of_(of),
        layout_(*schema[of].layout) {}

  Contents read(const MayHold& may_hold) && {
    using Storage = java::Layout::Storage;
    switch (layout_.storage) {
      case Storage::characters: backing(); break;
      case Storage::prefix: prefix(); break;
      case Storage::ring: ring(); break;
      case Storage::chain: chain(java::kItem, may_hold); break;
      case Storage::linked_table:
        chain(java::kKey, may_hold);
        table();
        break;
      case Storage::table: table(); break;
      case Storage::tree: entries({field(layout_.content)}, {java::kLeft, java::kRight}); break;
      case Storage::keys:
      case Storage::field: break;
    }
    return std::move(all_);
  }

 private:
  [[nodiscard]] LocationSet field(std::string_view name) const {
    return heap_.reference(l_, schema_.slot(of_, name));
  }
  [[nodiscard]] NumberTerm number(std::string_view name) const {
    return heap_.number(l_, schema_.slot(of_, name));
  }
  /// Returns a slot of the nodes that a field leads to.
  [[nodiscard]] std::optional<FieldSlot> node_slot(std::string_view from,
                                                   std::string_view name) const {
    const auto node = schema_.held(of_, from);
    return node ? schema_.slot(*node, name) : std::nullopt;
  }
  [[nodiscard]] Formula is_any(const LocationSet& set, bool (Location::*kind)() const) const {
    Formula some = guard::no();
    for (const auto& [when, l] : set)
      if ((l.*kind)()) some = terms_.either(some, when);
    return some;
  }
  [[nodiscard]] std::size_t room(const LocationSet& arrays) const {
    std::size_t most = 1;
    for (const auto& [when, l] : arrays)
      if (l.is_object()) most = std::max(most, heap_.object(l).fields.size() - 1);
    return most;
  }

  /// An input array that other references may share is compared as an array too.
  LocationSet backing() {
    LocationSet arrays = field(layout_.content);
    const auto slot = schema_.slot(of_, layout_.content);
    if (slot && syntax::field(schema_.program(), of_, *slot).is_sole)
      for (const auto& [when, l] : arrays) all_.parts.add(terms_, when, l);
    return arrays;
  }

  void prefix() {
    all_.size = number(layout_.size);
    const LocationSet arrays = backing();
    for (std::size_t i = 0, n = room(arrays); i < n; ++i) {
      if (terms_.less(index_term(i), all_.size).is_false()) return;
      all_.items.push_back(heap_.read(arrays, syntax::element_slot(i)));
    }
  }

  void ring() {
    const LocationSet arrays = backing();
    const NumberTerm head = number(layout_.first);
    NumberTerm length{};
    for (const auto& [when, l] : arrays)
      if (l.is_object())
        length = terms_.if_then_else(when, heap_.number(l, syntax::kLength), length);
    const NumberTerm used = terms_.subtract(number(layout_.last), head);
    all_.size =
        terms_.if_then_else(terms_.less(used, NumberTerm{}), terms_.add(used, length), used);
    const Formula is_read = is_any(arrays, &Location::is_object);
    const std::size_t n = room(arrays);
    for (std::size_t i = 0; i < n && !terms_.less(index_term(i), all_.size).is_false(); ++i) {
      const NumberTerm beyond = terms_.add(head, index_term(i));
      const NumberTerm at =
          terms_.if_then_else(terms_.less(beyond, length), beyond, terms_.subtract(beyond, length));
      LocationSet& item = all_.items.emplace_back();
      for (const auto& [when, l] : arrays)
        if (!l.is_object()) item.add(terms_, when, l);
      for (std::size_t j = 0; j < n; ++j) {
        const Formula is_here = terms_.both(is_read, terms_.equal(at, index_term(j)));
        if (is_here.is_false()) continue;
        for (const auto& [when, l] : heap_.read(arrays, syntax::element_slot(j)))
          item.add(terms_, terms_.both(is_here, when), l);
      }
    }
  }

  void chain(std::string_view item_field, const MayHold& may_hold) {
    all_.size = number(layout_.size);
    const auto next = node_slot(layout_.first, layout_.link),
               item = node_slot(layout_.first, item_field);
    const Formula is_end_read = is_any(field(layout_.last), &Location::is_object);
    LocationSet at = field(layout_.first);
    for (std::size_t i = 0; i <= heap_.object_count(); ++i) {
      const Formula counts = terms_.less(index_term(i), all_.size);
      const Formula is_unread = terms_.both(counts, is_any(at, &Location::is_symbolic));
      all_.hidden = terms_.either(all_.hidden, terms_.both(is_unread, is_end_read));
      all_.items.push_back(heap_.read(at, item));
      const Formula goes_on = terms_.both(counts, is_any(at, &Location::is_object));
      if (!may_hold(terms_.both(exists_, goes_on))) return;
      for (const auto& [when, l] : at) all_.parts.add(terms_, terms_.both(counts, when), l);
      at = heap_.read(at, next);
    }
    all_.hidden = terms_.either(all_.hidden, terms_.less(index_term(all_.items.size()), all_.size));
  }

  void table() {
    std::vector<LocationSet> bins;
    for (const auto& [when, array] : backing()) {
      if (!array.is_object()) {
        bins.emplace_back().add(terms_, when, array);
        continue;
      }
      const NumberTerm length = heap_.number(array, syntax::kLength);
      for (std::size_t i = 0; i + 1 < heap_.object(array).fields.size(); ++i) {
        const Formula is_bin = terms_.both(when, terms_.less(index_term(i), length));
        LocationSet& bin = bins.emplace_back();
        for (const auto& [inner, l] : heap_.reference(array, syntax::element_slot(i)))
          bin.add(terms_, terms_.both(is_bin, inner), l);
      }
    }
    entries(bins, {java::kNextInBin});
  }

  /// Adds the nodes that the links lead to from the roots.
  void entries(const std::vector<LocationSet>& roots, const std::vector<std::string_view>& links) {
    all_.size = number(layout_.size);
    std::vector<Location> nodes{Location::null()};
    std::map<Location, std::size_t> numbers;
    std::vector<GuardedEdge> edges;
    const auto link = [&](std::size_t holder, const LocationSet& targets) {
      for (const auto& [when, l] : targets) {
        if (l.is_null()) continue;
        const auto [at, is_new] = numbers.try_emplace(l, nodes.size());
        if (is_new) nodes.push_back(l);
        edges.push_back({holder, at->second, when});
      }
    };
    for (const LocationSet& root : roots) link(0, root);
    for (std::size_t n = 1; n < nodes.size(); ++n)
      for (std::string_view name : links)
        if (nodes[n].is_object())
          link(n, heap_.reference(nodes[n], node_slot(layout_.content, name)));
    const std::vector<Formula> present = reachable(terms_, nodes.size(), edges);
    for (std::size_t n = 1; n < nodes.size(); ++n) {
      const LocationSet node(nodes[n]);
      all_.entries.push_back({present[n], heap_.read(node, node_slot(layout_.content, java::kKey)),
                              heap_.read(node, node_slot(layout_.content, java::kValue))});
      all_.parts.add(terms_, present[n], nodes[n]);
    }
  }

  Schema& schema_;
  const HeapView& heap_;
  guard::Terms& terms_;
  Formula exists_;
  Location l_;
  ClassId of_;
  const java::Layout& layout_;
  Contents all_{};
};

}  // namespace

Contents contents_of(Schema& schema, const HeapView& heap, guard::Cell<Location> object, ClassId of,
                     const MayHold& may_hold) {
  if (!is_container(schema[of].shape)) return {};
  return ContentReader(schema, heap, object, of).read(may_hold);
}

}  // namespace heapsum::equiv
