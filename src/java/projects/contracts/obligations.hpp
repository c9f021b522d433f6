// SPDX-License-Identifier: Apache-2.0
// Compares the table of obligations (jml::Declared) with the compiled classes: it says which methods `check` starts in, and
// which code has an obligation that no method$contract asserts.
#pragma once

#include <string>
#include <vector>

#include "contracts.hpp"

namespace heapsum::programs {

enum class EntryRole : std::uint8_t {
  none,        // generated code, or a constructor that new$contract stands for
  usual,       // as in a class without contracts
  obliged,     // an entry even if it is private, or of a private class
  undeclared,  // the specification file of its class does not have it
};

/// `source` is null for a class without contracts.
EntryRole entry_role(const Contracted* source, const classfile::ClassFile& in,
                     const classfile::Method& method, const Wanted& wanted);

/// A written clause promises something of a method of the class. `source` may be null.
bool has_obligations(const Contracted* source, const std::string& internal_class);

/// Code of the classes that overrides a method with a contract, or writes a field that an invariant reads, and is not
/// checked against that clause: lambdas, anonymous and local classes, and methods of other classes.
std::vector<jml::NotChecked> unchecked_obligations(const std::vector<Contracted>& sources,
                                                   const std::vector<std::string>& own,
                                                   classfile::ClassPath& classes);

}  // namespace heapsum::programs
