// SPDX-License-Identifier: Apache-2.0
// Plans the calls that the protocol of an iterator asks for (callers/protocol.hpp).
#include <heapsum/callers/protocol.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "planner.hpp"

namespace heapsum::drivers {

std::vector<const classfile::Method*> Planner::moves_of(const std::string& iterator) {
  std::vector<const classfile::Method*> all;
  for (const classfile::Klass* k : api_.hierarchy().above_of(iterator))
    if (k->file != nullptr)
      for (const classfile::Method& m : k->file->methods)
        if (callers::iterator_call(api_.hierarchy(), iterator, m.name, m.descriptor) ==
                callers::IteratorCall::advances &&
            m.flags.is_public() && !m.flags.is_static() && !m.flags.is_synthetic())
          all.push_back(&m);
  return all;
}

/// An iterator may fail in any way once it is exhausted. A test records how.
void Planner::require_element(const Object& iterator, const classfile::Method& m) {
  if (wish_.is_test || m.flags.is_static()) return;
  const callers::IteratorCall call =
      callers::iterator_call(api_.hierarchy(), iterator.type, m.name, m.descriptor);
  if (is_move(call)) {
    const classfile::MemberName test{iterator.type, std::string(callers::test_before(m.name)),
                                     "()Z"};
    if (const auto place = api_.hierarchy().method(test.owner, test.name, test.descriptor);
        place && !place->method->flags.is_private())
      builder_.add(Statement::Kind::condition, invocation(test, iterator.value, {}), 0,
                   wish_.is_careful ? Role::tested : Role::setup);
  } else if (wish_.is_careful && needs_element(call) &&
             callers::is_iterator(api_.hierarchy(), iterator.type)) {
    const std::vector<const classfile::Method*> moves = moves_of(iterator.type);
    if (moves.empty()) return;
    require_element(iterator, *moves[0]);
    builder_.add(Statement::Kind::action, invocation({iterator.type, std::string(moves[0]->name),
                                                      std::string(moves[0]->descriptor)},
                                                     iterator.value, {}));
  }
}

bool Planner::is_repeatable_step(const Object& object, const classfile::Method& m) {
  return !wish_.is_careful || !callers::is_iterator(api_.hierarchy(), object.type) ||
         callers::IteratorUse::of_new_iterator().allows(
             callers::iterator_call(api_.hierarchy(), object.type, m.name, m.descriptor));
}

}  // namespace heapsum::drivers
