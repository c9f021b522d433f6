// SPDX-License-Identifier: Apache-2.0
// The trusted check of a statement against all exits of a method.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "statements.hpp"

namespace heapsum::prover {

/// Each admitted input leads to the return or to one of the throws.
struct MethodExits {
  struct Throw {
    Term when;
    Logs heap;
    std::string name;                     // of its class, as a sentence has it
    std::vector<std::string> supertypes;  // that class too
    bool is_deliberate;                   // otherwise it dereferences null
  };

  Term returns;
  Logs heap;
  std::vector<Throw> throws{};
};

struct ProvedStatement {
  std::string sentence;  // without the layout
  contents::Conventions conventions;
};

struct OpenStatement {
  int progress;  // the one that got furthest explains a failure best
  std::string reason;
};

std::expected<ProvedStatement, OpenStatement> proved(const Statement& statement,
                                                     const MethodExits& exits, const Layout& layout,
                                                     Container& c);

}  // namespace heapsum::prover
