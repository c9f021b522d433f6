// SPDX-License-Identifier: Apache-2.0
#include <heapsum/contents/operation.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace heapsum::contents {

std::string_view meaning_of(Operation operation) {
  using enum Operation;
  switch (operation) {
    case none: return "";
    case construct: return "makes an empty object";
    case add: return "adds its argument";
    case poll: return "removes the next element";
    case peek: return "returns the next element";
    case push: return "pushes its argument";
    case pop: return "pops an element";
    case top: return "returns the top element";
    case enqueue: return "enqueues its argument";
    case dequeue: return "dequeues an element";
    case add_first: return "inserts its argument at the front";
    case add_last: return "appends its argument";
    case add_at: return "inserts an element at an index";
    case set_at: return "replaces the element at an index";
    case reverse: return "reverses the elements";
    case remove_first: return "removes the first element";
    case remove_last: return "removes the last element";
    case remove_at: return "removes the element at an index";
    case get_first: return "returns the first element";
    case get_last: return "returns the last element";
    case get_at: return "returns the element at an index";
    case index_of: return "returns the first index of its argument";
    case last_index_of: return "returns the last index of its argument";
    case remove: return "removes its argument";
    case contains: return "tells whether its argument is there";
    case find: return "returns the element that equals its argument";
    case put: return "maps its key to its value";
    case insert: return "inserts its key with its value";
    case put_if_absent: return "maps its key to its value unless the key is there";
    case get: return "returns the value of its key";
    case clear: return "removes all entries";
    case remove_min: return "removes the least key";
    case remove_max: return "removes the greatest key";
    case min: return "returns the least key";
    case max: return "returns the greatest key";
    case floor: return "returns the floor of its key";
    case ceiling: return "returns the ceiling of its key";
    case size: return "counts the entries";
    case is_empty: return "tells whether it is empty";
  }
  std::unreachable();
}

bool adds_entries(Operation operation) {
  using enum Operation;
  constexpr std::array kAdding{add,    push, enqueue, add_first,    add_last,
                               add_at, put,  insert,  put_if_absent};
  return std::ranges::contains(kAdding, operation);
}

bool changes_entries(Operation operation) {
  using enum Operation;
  constexpr std::array kOthers{set_at,      reverse,   poll,   pop,        dequeue,    remove_first,
                               remove_last, remove_at, remove, remove_min, remove_max, clear};
  return adds_entries(operation) || std::ranges::contains(kOthers, operation);
}

bool shows_entries(Operation operation) {
  using enum Operation;
  constexpr std::array kShowing{contains,  find,       get,       get_at,       index_of,
                                poll,      pop,        dequeue,   remove_first, remove_last,
                                remove_at, remove_min, remove_max};
  return std::ranges::contains(kShowing, operation);
}

}  // namespace heapsum::contents
