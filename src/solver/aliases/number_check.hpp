// SPDX-License-Identifier: Apache-2.0
// The tests on numbers and booleans under a closure. The closure says which reads yield the same value or a written one. With that
// substituted, the tests mention no reference, and the solver chain decides them. Keeping two classes apart never hurts them.
//
// The tests are known to be satisfiable if each read is a value of its own, so only those that the closure changes are asked.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/guard/trace/substitution.hpp>

#include "aliases/conjunctions.hpp"
#include "aliases/debts.hpp"

namespace heapsum::solver::aliases {

class NumberCheck {
 public:
  NumberCheck(Workspace& ws, guard::Terms& terms, guard::Oracle& chain);

  /// Returns false on a conflict. A read or atom that the closure leaves open counts as a free value, and is a debt.
  bool holds(Closure& c);
  /// Returns the substituted tests, and the guards of the selects' cases. Requires a closure without debts.
  guard::TraceOracle::Numbers substituted(Closure& c);

  // The further results of the last call.
  Debt oldest_debt, newest_debt;
  bool is_in_doubt = false;  // the chain answered `unknown`

 private:
  using Symbols = guard::SymbolMask;
  using Image = guard::Substitution::Image;
  struct Test {
    Formula formula;
    Symbols symbols, original_symbols;
    Why why;
    bool is_changed, is_new;
  };
  struct Cell {
    const guard::Symbol* read;
    guard::FieldId field;
    WriteId position;
    std::uint32_t next;  // of the same holder, from 1
    TermId holder;
  };

  void start(Closure& c);
  bool list_tests(Symbols changed);
  bool holds_on_parts();
  bool holds_on(Symbols part);
  bool fail(Symbols involved, Why why);
  bool add_test(const Test& test);
  /// Returns null if the symbol stays.
  const guard::Content* replacement(const guard::Symbol& symbol);
  const guard::Content* replacement_of_read(const guard::Symbol& read, Why& why);
  const guard::Content* replacement_of_atom(const guard::Symbol& atom, Why& why);
  void owe(const Debt& debt);

  Workspace& ws_;
  Conjunctions conjunctions_;
  guard::Substitution substitute_;
  Closure* c_ = nullptr;
  std::vector<Test> tests_;
  std::vector<Cell> cells_;
  std::vector<std::uint32_t> first_cell_;  // by holder
  Symbols replaced_ = 0;                   // the valid entries of the next two arrays
  std::array<Why, 64> reasons_{};
  std::array<Symbols, 64> replaced_by_{};
  std::vector<std::uint32_t> listed_at_;  // by node: its index in tests_, if it is there
  guard::Content constant_;
};

}  // namespace heapsum::solver::aliases
