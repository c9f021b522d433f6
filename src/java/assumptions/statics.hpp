// SPDX-License-Identifier: Apache-2.0
// The state that static fields reach. It is unknown, unless no code writes to it after class initialisation.
//
// An object of an own class stays in place, and each of its fields that may have changed is a cell. A changed array or
// collection is a cell as a whole. State that fits neither is a doubt, which makes the verdict inconclusive.
#pragma once

#include <heapsum/assumptions/facts.hpp>

#include "escape/escape.hpp"

namespace heapsum::assumptions {

class Statics {
 public:
  Statics(OwnCode& code, Escape& escape);

  const StaticState& state_of(const FieldPlace& root);
  /// Initialisers whose effect depends on when they ran: they run each other, or use state that changes.
  std::vector<InitialiserDoubt> doubts_of_initialiser(const Klass& k);

 private:
  class Walk;
  bool is_reassigned(const FieldPlace& root);
  void find_cycles();

  OwnCode& code_;
  Escape& escape_;
  std::map<SiteId, FieldPlace>
      names_{};  // of own objects that are allocated once, for this static field
  std::map<const classfile::Field*, StaticState> states_{};
  std::map<const Klass*, std::vector<const Klass*>> cycles_{};
};

}  // namespace heapsum::assumptions
