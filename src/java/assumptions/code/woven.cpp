// SPDX-License-Identifier: Apache-2.0
#include "woven.hpp"

namespace heapsum::assumptions {

namespace {

std::string driver_name(std::string_view method) {
  return std::string(method == "<init>" ? "new" : method) + "$contract";
}

}  // namespace

bool is_invariant(const OwnMethod& m) { return m.place.method->name.starts_with("invariant$$"); }

const OwnMethod* driver_of(OwnCode& code, const Klass& in, const OwnMethod& m) {
  const std::string name = driver_name(m.place.method->name);
  for (const classfile::Method& other : in.file->methods)
    if (other.name == name && other.type->parameters == m.place.method->type->parameters)
      return code.method(&other);
  return nullptr;
}

const OwnMethod& driven_by(OwnCode& code, const OwnMethod& driver) {
  for (At at{&driver, 0}; at.index < driver.code().size(); ++at.index)
    if (is_call(at.op()) && driver_name(at.called().name) == driver.place.method->name &&
        !code.callees(at).own.empty())
      return *code.callees(at).own[0];
  return driver;
}

}  // namespace heapsum::assumptions
