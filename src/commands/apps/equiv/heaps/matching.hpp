// SPDX-License-Identifier: Apache-2.0
// The conditions under which the ends of two runs differ [S19].
//
// The roots are the result and every input object, the holder of the static fields among them. Input objects are compared
// by identity. Two new objects that one access path leads to are *partners*, under the guard of that path. The ends are
// alike if all partners have equal fields and no object has two partners. Under any model, the guards select one concrete
// isomorphism, so the same code compares symbolic and concrete states.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "contents.hpp"

namespace heapsum::equiv {

struct Mismatch {
  enum class Kind : std::uint8_t {
    certain,
    opaque,  // it is inside an object of the JDK, so only a JVM can tell whether it shows
    doubt    // the objects cannot be compared; `place` says why
  };
  Formula when;
  Kind kind = Kind::certain;
  std::string place{}, before{}, after{};  // only with a Namer
  bool is_of_input_value = false;          // a side has a string or box of the input
  std::string private_to{};                // as in ComparedField, of a field on the access path
};

/// fields: the JDK's collections are ordinary objects, which is cheaper and finds more mismatches.
enum class Collections : std::uint8_t { by_fields, by_contents };

/// Returns the text of a value in a concrete state.
using Namer = std::function<std::string(Side, const Held&)>;

struct Ends {
  SharedInput& input;
  const semantics::Config &before, &after;  // both have returned, or both have failed
  MayHold may_hold;
  Namer namer{};
  std::function<void(ClassId)> on_new_object{};  // gets the class of each one that is compared
};

/// The result comes first, and then the objects breadth first.
std::vector<Mismatch> mismatches(Schema& schema, const Ends& ends, Collections collections);

}  // namespace heapsum::equiv
