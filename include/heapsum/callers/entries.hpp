// SPDX-License-Identifier: Apache-2.0
// The constructors and methods that can run on the objects of one class. `scan`, the seeded calls of `check`, and `testgen`
// each filter this list.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <heapsum/callers/api.hpp>

namespace heapsum::callers {

struct Entry {
  enum class Role : std::uint8_t {
    public_call,  // the class declares it, and callers in its package may use it
    helper,       // only other methods are meant to call it
    inherited     // a supertype outside the JDK declares it, and callers may use it
  };

  const classfile::ClassFile* receiver = nullptr;
  const classfile::ClassFile* owner = nullptr;  // that declares the method
  const classfile::Method* method = nullptr;
  Role role = Role::helper;

  /// Returns "m(I)V".
  [[nodiscard]] std::string signature() const {
    return std::string(method->name).append(method->descriptor);
  }
};

/// Returns each signature once. A bridge that only makes an inherited method public gives way to that method.
std::vector<Entry> entries_of(Api& api, const classfile::ClassFile& c);

/// Some code runs only if callers use the inherited methods on objects of this entry's class.
bool needs_inherited_calls(Api& api, const Entry& entry);

}  // namespace heapsum::callers
