// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/value.hpp>

#include <heapsum/lower/origin.hpp>

namespace heapsum::java {

bool is_default(const Value& value) {
  const auto* primitive = std::get_if<Primitive>(&value);
  return primitive != nullptr ? primitive->bits == 0 : std::holds_alternative<Null>(value);
}

const Field* Object::field(std::string_view name, std::string_view owner) const {
  for (const Field& one : fields)
    if (one.member.name == name && (owner.empty() || one.member.owner == owner)) return &one;
  return nullptr;
}

const Object* Heap::find(const Value& value) const {
  const auto* reference = std::get_if<Reference>(&value);
  return reference == nullptr ? nullptr : &objects[reference->object];
}

std::vector<const Field*> Heap::results(const Value& list) const {
  std::vector<const Field*> all;
  for (const Object* call = find(list); call != nullptr && all.size() < objects.size();) {
    const Field* value = call->field(lower::kResultValue);
    if (value == nullptr) break;
    all.push_back(value);
    const Field* next = call->field(lower::kListNext);
    call = next == nullptr ? nullptr : find(next->value);
  }
  return all;
}

}  // namespace heapsum::java
