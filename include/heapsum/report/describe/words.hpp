// SPDX-License-Identifier: Apache-2.0
// The names that a Naming has given so far. Paths with deferred sets share those of their common lines.
#pragma once

#include <cstdint>
#include <string>

#include <heapsum/guard/walk.hpp>
#include <heapsum/report/findings.hpp>

#include <heapsum/report/describe/journal.hpp>
#include <heapsum/report/describe/value_names.hpp>

namespace heapsum::report {

struct Words {
  Journal journal;
  JournaledMap<const semantics::AccessPath*, AccessText> paths{journal};
  JournaledVector<std::string> library_fields{journal};
  JournaledMap<std::string, std::size_t> last_numbers{journal};  // of short names, by stem
  JournaledMap<guard::NodeRef, std::string, guard::NodeHash> named_nodes{journal};
  JournaledVector<Equation> definitions{journal}, late_reads{journal};
  JournaledVector<std::uint32_t> shown_writes{journal};  // of the log, in order
  Journaled<bool> has_late_names{journal};
};

}  // namespace heapsum::report
