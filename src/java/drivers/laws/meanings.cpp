// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/meanings.hpp>

#include <array>

namespace heapsum::drivers {

namespace {

using enum Effect;
using ContainerOperation = contents::Operation;

constexpr auto kOfListOrSet = std::to_array<Meaning>({
    {"add",
     "add insert put addElement addItem addValue addNode insertElement insertItem "
     "insertValue insertNode insertKey",
     "E", '*', inserts, ContainerOperation::add},
    {"add", "push", "E", '*', inserts, ContainerOperation::push},
    {"offer", "offer enqueue", "E", '*', inserts, ContainerOperation::enqueue},
    {"addFirst",
     "addFirst addFront addHead addToFront addToHead addToStart addAtHead addAtFront "
     "addAtStart addAtBeginning insertFirst insertFront insertHead insertAtHead "
     "insertAtFront insertAtFirst insertAtStart insertAtBeginning offerFirst pushFront "
     "pushFirst pushHead pushLeft prepend",
     "E", '*', inserts, ContainerOperation::add_first},
    {"addLast",
     "addLast addBack addRear addTail addEnd addToBack addToRear addToTail addToEnd "
     "addAtTail addAtEnd insertLast insertBack insertRear insertTail insertEnd "
     "insertAtTail insertAtBack insertAtLast insertAtEnd offerLast pushBack pushLast "
     "pushTail pushRight append",
     "E", '*', inserts, ContainerOperation::add_last},
    {"addAt",
     "add insert addAt insertAt addAtIndex insertAtIndex addAtPosition insertAtPosition "
     "insertNth insertElementAt",
     "IE", '*', inserts, ContainerOperation::add_at},
    {"addAt",
     "add insert addAt insertAt addAtIndex insertAtIndex addAtPosition insertAtPosition "
     "insertNth insertElementAt",
     "EI", '*', inserts, ContainerOperation::add_at},
    {"setAt", "set setAt replace update setElementAt", "IE", '*', reorders,
     ContainerOperation::set_at},
    {"reverse", "reverse", "", '-', reorders, ContainerOperation::reverse},
    {"poll", "remove delete extract", "", '*', removes, ContainerOperation::poll},
    {"poll", "pop", "", '*', removes, ContainerOperation::pop},
    {"poll", "poll dequeue", "", '*', removes, ContainerOperation::dequeue},
    {"removeFirst",
     "removeFirst removeFront removeHead removeFromFront removeFromHead deleteFirst "
     "deleteFront deleteHead deleteAtHead pollFirst popFirst popFront popHead popLeft pullFirst "
     "takeFirst",
     "", '*', removes, ContainerOperation::remove_first},
    {"removeLast",
     "removeLast removeBack removeRear removeTail removeEnd removeFromBack "
     "removeFromTail removeFromEnd deleteLast deleteBack deleteRear deleteTail "
     "deleteEnd deleteAtTail deleteAtEnd pollLast popLast popBack popTail popRight pullLast "
     "takeLast",
     "", '*', removes, ContainerOperation::remove_last},
    {"removeAt",
     "remove delete removeAt deleteAt removeIndex removeAtIndex deleteAtIndex "
     "removeByIndex deleteByIndex removeAtPosition deleteAtPosition deleteNth "
     "removeElementAt",
     "I", '*', removes, ContainerOperation::remove_at},
    {"remove",
     "remove delete erase removeElement removeItem removeValue removeByValue removeKey "
     "deleteElement deleteItem deleteValue deleteByValue deleteKey",
     "E", '*', removes, ContainerOperation::remove},
    {"peek", "peek element", "", 'E', shows_elements, ContainerOperation::peek},
    {"peek", "top", "", 'E', shows_elements, ContainerOperation::top},
    {"getFirst", "getFirst getFront first front peekFirst peekFront firstElement", "", 'E',
     shows_elements, ContainerOperation::get_first},
    {"getLast", "getLast getBack getRear last back rear peekLast peekBack peekRear lastElement", "",
     'E', shows_elements, ContainerOperation::get_last},
    {"getAt", "get getAt elementAt getElement getNth", "I", 'E', shows_elements,
     ContainerOperation::get_at},
    {"contains", "contains has exists includes member isMember search find lookup", "E", 'Z',
     shows_elements, ContainerOperation::contains},
    {"find", "find search lookup get", "E", 'E', shows_elements, ContainerOperation::find},
    {"indexOf", "indexOf", "E", 'N', shows_elements, ContainerOperation::index_of},
    {"lastIndexOf", "lastIndexOf", "E", 'N', shows_elements, ContainerOperation::last_index_of},
    {"toArray", "iterator toArray toList inOrder inOrderTraversal", "", 'C', shows_elements,
     ContainerOperation::none},
});

constexpr auto kOfMap = std::to_array<Meaning>({
    {"put", "put set", "EV", '*', inserts, ContainerOperation::put},
    {"put", "insert add", "EV", '*', inserts, ContainerOperation::insert},
    {"removeKey", "remove delete erase removeKey deleteKey", "E", '*', removes,
     ContainerOperation::remove},
    {"get", "get getValue find search lookup", "E", 'V', shows_elements, ContainerOperation::get},
    {"contains", "containsKey hasKey contains has exists", "E", 'Z', shows_elements,
     ContainerOperation::contains},
    {"containsValue", "containsValue hasValue", "V", 'Z', shows_elements, ContainerOperation::none},
    {"toArray", "keys keySet getKeys", "", 'C', shows_elements, ContainerOperation::none},
    {"values", "values getValues", "", 'C', shows_elements, ContainerOperation::none},
});

constexpr auto kOfBoth = std::to_array<Meaning>({
    {"clear", "clear makeEmpty removeAll", "", '*', removes, ContainerOperation::clear},
    {"removeMin", "removeMin deleteMin delMin extractMin pollMin popMin", "", '*', removes,
     ContainerOperation::remove_min},
    {"removeMax", "removeMax deleteMax delMax extractMax pollMax popMax", "", '*', removes,
     ContainerOperation::remove_max},
    {"min", "min minimum findMin getMin peekMin minKey firstKey", "", 'E', shows_elements,
     ContainerOperation::min},
    {"max", "max maximum findMax getMax peekMax maxKey lastKey", "", 'E', shows_elements,
     ContainerOperation::max},
    {"floor", "floor floorKey", "E", 'E', shows_elements, ContainerOperation::floor},
    {"ceiling", "ceiling ceilingKey", "E", 'E', shows_elements, ContainerOperation::ceiling},
    {"size", "size getSize length getLength count getCount", "", 'N', counts,
     ContainerOperation::size},
    {"isEmpty", "isEmpty empty", "", 'Z', counts, ContainerOperation::is_empty},
    {"isFull", "isFull full", "", 'Z', counts, ContainerOperation::none},
});

}  // namespace

std::span<const Meaning> meanings_of_list_or_set() { return kOfListOrSet; }
std::span<const Meaning> meanings_of_map() { return kOfMap; }
std::span<const Meaning> meanings_of_both() { return kOfBoth; }

bool is_name_of(const Meaning& row, std::string_view method) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  return any_word(row.names, [&](std::string_view name) {
    return std::ranges::equal(name, method, {}, lower, lower);
  });
}

}  // namespace heapsum::drivers
