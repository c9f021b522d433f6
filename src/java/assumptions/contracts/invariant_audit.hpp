// SPDX-License-Identifier: Apache-2.0
// Finds the writes after which a JML invariant is not asserted, in woven classes (jml/weave.hpp).
//
// A method may assume an invariant only if all methods preserve it for all objects. A driver, m$contract, asserts it of a few
// objects. So each write to a location that the invariant reads is open, unless it can affect only those objects.
#pragma once

#include "accesses.hpp"
#include "escape/escape.hpp"

namespace heapsum::assumptions {

/// The audit of the static invariants of one class, or of its other invariants.
class InvariantAudit {
 public:
  InvariantAudit(OwnCode& code, Escape& escape, std::vector<const OwnMethod*> clauses);

  /// Returns a sentence for each open write that the entry reaches.
  std::set<std::string> open_writes(const OwnMethod& entry);

 private:
  void find_shared_links(const OwnMethod& method);
  [[nodiscard]] bool is_clause(const At& call) const;
  [[nodiscard]] bool asserts(const OwnMethod* driver) const;
  bool preserves(const OwnMethod& method);
  Origins asserted_by(const OwnMethod& entry, const OwnMethod& body, const Accesses& accesses);
  bool may_break(const Access& write, const Access& read, const Origins& asserted);

  OwnCode& code_;
  Escape& escape_;
  std::vector<const OwnMethod*> clauses_;
  Holder holder_;
  bool is_static_;
  std::vector<Access> reads_{};
};

std::vector<InvariantAudit> invariant_audits(OwnCode& code, Escape& escape);

}  // namespace heapsum::assumptions
