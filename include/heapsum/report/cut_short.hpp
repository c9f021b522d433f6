// SPDX-License-Identifier: Apache-2.0
// A stream manipulator for the reports of a run that a signal, a crash or a kill has ended. Only the command knows of such an
// end, and the findings do not. SARIF then says that the execution failed, so that no reader takes a missing result for a fixed one.
#pragma once

#include <ostream>

namespace heapsum::report {

inline int index_of_cut_short() {
  static const int index = std::ios_base::xalloc();
  return index;
}

inline std::ostream& cut_short(std::ostream& out) {
  out.iword(index_of_cut_short()) = 1;
  return out;
}

inline bool is_cut_short(std::ostream& out) { return out.iword(index_of_cut_short()) != 0; }

}  // namespace heapsum::report
