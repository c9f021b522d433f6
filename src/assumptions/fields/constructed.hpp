// SPDX-License-Identifier: Apache-2.0
// What is so of each object of a class, since a constructor has returned it: what the constructors refuse, no object has. Only
// fields say so that hold for ever what a constructor has put there.
#pragma once

#include <set>
#include <string>

#include "escape/escape.hpp"

namespace heapsum::assumptions {

struct Checked {
  std::string condition{};         // in Javalite, of the object p0; empty: nothing is seen
  std::set<std::string> fields{};  // of the class, which it is about
};

Checked constructed(OwnCode& code, Escape& escape, const Klass& k);
/// Deserialization leaves the field null or 0.
bool is_left_empty(OwnCode& code, const FieldPlace& field);
/// The constructor calls another one of its class, which does the work.
bool delegates(const OwnMethod& constructor);

}  // namespace heapsum::assumptions
