// SPDX-License-Identifier: Apache-2.0
// What the private and the final fields hold of a top-level class and the classes in it, whenever other code runs. No other code
// assigns these fields. It is found by abstract interpretation: each method is walked from what is known so far, and adds what
// it leaves, until none adds anything [logozzo]. docs/decisions/0017 says what is taken for granted. Read walk.cpp next.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/assumptions/facts.hpp>

#include "code/own_code.hpp"
#include "values.hpp"

namespace heapsum::assumptions::held {

/// The fields that a class declares for an object, or its static ones.
struct Group {
  std::vector<const classfile::Field*> fields{};
  std::optional<Values> values{};  // field i is id i + 1; none: no object is made yet

  [[nodiscard]] std::optional<std::size_t> index_of(const classfile::Field* field) const;
  /// Returns the invariants of one field or two that are worth assuming, without a subject. Requires `values`.
  [[nodiscard]] std::vector<Fact> facts() const;
};

/// Parts of a collection, as bits. The keys of a map are its elements.
inline constexpr unsigned kElements = 1, kMapValues = 2, kAllParts = kElements | kMapValues;

class Nest {
 public:
  /// Walks all its code. `top`: an internal name.
  Nest(OwnCode& code, const std::string& top);

  /// Nothing is known: a class is missing, code is native or ill typed, or there is too much of it.
  [[nodiscard]] bool is_lost() const { return is_lost_; }
  /// Null: the class is not of this nest.
  [[nodiscard]] Group* group(const Klass& k, bool is_static);
  /// The parts without null of the collection that the field alone has.
  [[nodiscard]] unsigned without_null(const classfile::Field* field) const;

  // For walks.

  [[nodiscard]] Hierarchy& hierarchy() { return hierarchy_; }
  /// Returns the nest's method with code that a call names.
  std::optional<MethodPlace> own_method(const classfile::MethodRef& ref);
  [[nodiscard]] bool is_overridden(const MethodPlace& place);
  /// Other code may find the fields so.
  void publish(Group& group, const Values& values);
  void may_hold_null(const classfile::Field* field, unsigned parts);
  /// The field gets a LinkedList.
  void may_be_linked(const classfile::Field* field) { is_changed_ |= linked_.insert(field).second; }
  [[nodiscard]] bool is_linked(const classfile::Field* field) const {
    return linked_.contains(field);
  }
  /// The method is walked by itself, with any arguments.
  void may_begin_in(const MethodPlace& place);
  /// A field may be bounded by these numbers.
  void note_limits(Range range);
  void spend(std::size_t work);
  void give_up() { is_lost_ = true; }

 private:
  /// Publishes what the method may leave in fields, whatever its arguments are.
  void walk(MethodPlace place);
  void add_fields(const Klass& k);
  void add_methods(const std::vector<const Klass*>& classes);
  bool is_readable(const Klass& k, const std::string& top);

  Hierarchy& hierarchy_;
  OwnCode& code_;
  std::map<std::pair<const Klass*, bool>, Group> groups_{};
  std::map<const classfile::Field*, unsigned> without_null_{};
  std::set<const classfile::Field*> linked_{};
  std::vector<MethodPlace> begins_{};
  Thresholds limits_{};
  std::size_t round_ = 0, work_ = 0;
  bool is_changed_ = true, is_lost_ = false;
};

}  // namespace heapsum::assumptions::held
