// SPDX-License-Identifier: Apache-2.0
// What a walk knows at an instruction: the variables and the stack, and the fields of the objects that it has looked into.
// A change to an object is published to the nest before any other code can see it.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <vector>

#include "nest.hpp"

namespace heapsum::assumptions::held {

struct Activation {
  MethodPlace place;
  std::size_t base;    // its first variable, among the words
  std::size_t at = 0;  // its instruction
};

/// A collection that nothing but a field has.
struct Owned {
  const classfile::Field* by = nullptr;  // null: it is new and empty
  bool is_of_entries =
      false;  // not the map itself: its entry set, an iterator of this, or an entry
  /// A new LinkedList, or the iterator of the field's. That is a ListIterator, which can add and set.
  bool is_linked = false;
  std::set<const classfile::Field*> or_by{};  // it may be the iterator of these fields instead
  bool operator==(const Owned&) const = default;
};

class State {
 public:
  explicit State(Nest& nest) : nest_(&nest) {}

  Values values{};
  std::vector<Id> words{};  // of each activation its variables, and then its stack
  std::vector<Activation> calls{};
  std::map<Id, Owned> owned{};

  void push(Id id) { words.push_back(id); }
  /// Any value of the type.
  void push(const classfile::FieldType& type);
  Id pop();
  /// So many words, in their order.
  std::vector<Id> pop(std::size_t count);
  /// Other code may have the value from now on.
  void escape(Id id);

  /// A constructor or an initialiser begins; kZero is the object of static fields.
  void begin(Id object, Group& group);
  /// A constructor that is walked by itself does the rest.
  void hand_over(Id object, Group& group);
  [[nodiscard]] bool is_hidden(Id object) const;
  /// The values of its fields. The state is empty where there is no such object.
  std::vector<Id> fields(Id object, Group& group);
  void assign(Id object, Group& group, std::size_t field, Id value);

  /// Other code may look now: there may be an exception.
  void publish();
  /// Other code runs.
  void forget();
  /// The walk ends.
  void leave();

  /// Afterwards it is true of `other`, which is at the same instruction, too. False: it was so before.
  bool join(State other, const Thresholds* thresholds);

 private:
  struct Open {
    Id object;
    Group* group;
    std::vector<Id> fields{};
    bool is_changed = false;  // since it was published
    bool is_hidden = false;   // no other code has it, and no other id
    bool operator==(const Open&) const = default;
  };
  class Pairs;

  Open* find(Id object, const Group& group);
  void publish(Open& open);
  /// Code that no walk follows may change the collection.
  void lose(const Owned& collection);
  std::vector<Open> open_in_both(State& other, Pairs& pairs);
  std::map<Id, Owned> owned_in_both(const State& other, const Pairs& pairs);

  Nest* nest_;
  std::vector<Open> open_{};
};

}  // namespace heapsum::assumptions::held
