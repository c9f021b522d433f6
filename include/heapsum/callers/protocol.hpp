// SPDX-License-Identifier: Apache-2.0
// The rules that a careful caller keeps. They are trusted facts of `check --inputs built`.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include <heapsum/callers/api.hpp>

namespace heapsum::callers {

/// The part that a method has in the protocol of an iterator.
enum class IteratorCall : std::uint8_t {
  other,
  query,
  tests_next,
  tests_previous,
  advances,  // it follows a true tests_next
  retreats,  // it follows a true tests_previous
  replaces,  // it needs an element, which the last move has yielded
  removes,   // it needs that element, and gives it up
  inserts    // it gives up that element
};

inline bool is_move(IteratorCall call) {
  return call == IteratorCall::advances || call == IteratorCall::retreats;
}
inline bool is_test(IteratorCall call) {
  return call == IteratorCall::tests_next || call == IteratorCall::tests_previous;
}
inline bool needs_element(IteratorCall call) {
  return call == IteratorCall::replaces || call == IteratorCall::removes;
}
inline bool changes_structure(IteratorCall call) {
  return call != IteratorCall::query && !is_test(call) && !is_move(call);
}

/// The state machine of one iterator: what a careful caller has learned from its calls so far.
struct IteratorUse {
  /// An iterator may refuse to change an element that it has replaced.
  enum class Element : std::uint8_t { none, replaced, yielded };
  /// A plain loop calls hasNext, next and perhaps remove, in turn. Nothing else has changed the structure.
  enum class Loop : std::uint8_t { left, before_element, at_element };
  struct End {
    bool throws = false, writes = false, may_be_true = false;
  };

  Element element = Element::yielded;
  bool has_next = false, has_previous = false;
  bool has_retreated = false;  // so the element is the next one
  Loop loop = Loop::left;

  /// A method of a structure has returned it.
  static IteratorUse of_new_iterator() {
    return {.element = Element::none, .loop = Loop::before_element};
  }
  bool operator==(const IteratorUse&) const = default;
  /// The call is the next one of a plain loop, so an exception is the iterator's fault.
  [[nodiscard]] bool continues_loop(IteratorCall call) const;
  /// The caller knows that it may make the call now. A move is also allowed wherever its test would be true.
  [[nodiscard]] bool allows(IteratorCall call) const;
  [[nodiscard]] IteratorUse after(IteratorCall call, End end) const;
  [[nodiscard]] bool allows_no_more_than(const IteratorUse& other) const {
    return element <= other.element && loop <= other.loop && (other.has_next || !has_next) &&
           (other.has_previous || !has_previous) &&
           (element == Element::none || has_retreated == other.has_retreated);
  }
};

/// A write by this method of another object ends the use of an iterator. One in a query does not, since callers expect none.
bool ends_iteration(std::string_view method);

/// The class is an Iterator or an Enumeration.
bool is_iterator(classfile::Hierarchy& classes, const std::string& name);
/// The method is one of such a class. Its name alone does not tell whether it is a move.
IteratorCall iterator_call(std::string_view name, std::string_view descriptor);
inline IteratorCall iterator_call(const classfile::Method& m) {
  return iterator_call(m.name, m.descriptor);
}
/// The same for an iterator of this class. It may have a test of its own for nextInt and its like, which are then not moves.
IteratorCall iterator_call(classfile::Hierarchy& classes, const std::string& iterator,
                           std::string_view name, std::string_view descriptor);
/// Returns "hasNext" for "next". The method with this name moves the iterator.
std::string_view test_before(std::string_view move);

/// The method only stores its parameters in fields.
bool is_plain_setter(const classfile::ClassFile& c, const classfile::Method& m);
/// The method only returns a field of its receiver.
bool is_plain_getter(const classfile::Method& m);
/// Returns the nodes that the structure allocates itself, so that its callers need not.
std::set<std::string> nodes_allocated_by(Api& api, const std::string& owner);

}  // namespace heapsum::callers
