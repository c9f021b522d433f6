// SPDX-License-Identifier: Apache-2.0
// A lowered body that belongs to no program, and how it is linked into one (symbols.hpp).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "symbols.hpp"

namespace heapsum::lower {

struct RelocatableBody {
  std::vector<Resolver> symbols{};
  std::vector<syntax::Expr> exprs{};  // each after its parts
  /// A hole is written as a `begin` of its operands.
  std::map<syntax::ExprId, SymbolId> holes{};
  std::vector<syntax::ExprId> decisions{};                // the branches of the bytecode
  std::vector<classfile::Pc> instructions{};              // by expression
  std::map<classfile::Pc, std::string> further_bounds{};  // the casts to one, and its class
  std::vector<std::string> parameters{};
  syntax::ExprId root{};
};

/// Resolves the symbols in their order, which makes all that the body names part of the program.
std::vector<Binding> resolve_symbols(const RelocatableBody& body, World& world, const Job& job);
/// Makes a copy of the body that of the job's method.
void link_body(const RelocatableBody& body, const std::vector<Binding>& bindings, World& world,
               const Job& job);

}  // namespace heapsum::lower
