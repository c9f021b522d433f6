// SPDX-License-Identifier: Apache-2.0
// Makes all of Z3's solvers; `./dev check` refuses one that is made elsewhere.
//
// Promise: these solvers leave SIGINT to the program. By default Z3 installs its own handler during a query, which turns the
// signal into the answer *unknown*, and which stays installed if two threads ask at the same time.
#pragma once

#include <z3++.h>

namespace heapsum::solver {

class Z3Solvers {
 public:
  /// Returns the plain SMT core, which keeps what it has learned from one query to the next.
  static z3::solver incremental(z3::context& context) {
    return without_handler({context, z3::solver::simple()});
  }
  /// `logic` is a name of SMT-LIB, such as "QF_BV".
  static z3::solver for_logic(z3::context& context, const char* logic) {
    return without_handler({context, logic});
  }
  static z3::solver from(const z3::tactic& tactic) { return without_handler(tactic.mk_solver()); }

 private:
  static z3::solver without_handler(z3::solver solver) {
    solver.set("ctrl_c", false);
    return solver;
  }
};

}  // namespace heapsum::solver
