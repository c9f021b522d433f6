// SPDX-License-Identifier: Apache-2.0
// The operations of lists, stacks, queues, sets, maps and heaps. A method's role says which statement a proof should try, and takes no
// other part in that proof.
#pragma once

#include <cstdint>
#include <string_view>

namespace heapsum::contents {

enum class Operation : std::uint8_t {
  none,
  construct,
  // The name leaves open where these insert, take and look.
  add,
  poll,
  peek,
  // These three work at one end.
  push,
  pop,
  top,
  // These two work at opposite ends.
  enqueue,
  dequeue,
  add_first,
  add_last,
  add_at,
  set_at,
  reverse,
  remove_first,
  remove_last,
  remove_at,
  get_first,
  get_last,
  get_at,
  index_of,
  last_index_of,
  remove,
  contains,
  find,  // returns the stored element that equals its argument
  put,
  insert,  // into a map; it may leave an entry that is there
  put_if_absent,
  get,
  clear,
  remove_min,
  remove_max,
  min,
  max,
  floor,
  ceiling,
  size,
  is_empty
};

struct Role {
  Operation operation = Operation::none;
  /// A letter for each parameter: E is an element or key, V a value, and I an index. A constructor has none.
  std::string_view parameters{};
  bool has_result = false;
  /// The interface of java.util that gives the role, such as "Set". It is empty if only the name suggests it.
  std::string_view interface {};
  /// How many copies of one key the class is expected to hold.
  enum class Copies : std::uint8_t { any, one, many };
  Copies copies = Copies::any;
  /// The interface wants null or false where there is no element or no room, and otherwise a throw.
  bool has_special_value = false;
};

/// Returns the words that continue "it": "removes its argument".
std::string_view meaning_of(Operation operation);
bool adds_entries(Operation operation);
bool changes_entries(Operation operation);
/// The operation can show callers that an entry is there.
bool shows_entries(Operation operation);

}  // namespace heapsum::contents
