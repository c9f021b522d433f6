// SPDX-License-Identifier: Apache-2.0
// A copy of a checked target, to which typed expressions can be added. The expressions of the original keep their numbers.
#pragma once

#include <utility>
#include <vector>

#include <heapsum/programs/target.hpp>

namespace heapsum::check {

struct Variant {
  explicit Variant(programs::Target original) : target(std::move(original)) {}

  syntax::ExprId add(syntax::Node node, syntax::Type type) {
    syntax::Program& program = target.program;
    const Span where = program[program[program.entry].body].where;
    program.exprs.push_back({std::move(node), where, type});
    return syntax::ExprId(program.exprs.size() - 1);
  }
  syntax::ExprId test(syntax::Node node) {
    return add(std::move(node), {syntax::Type::Kind::boolean});
  }
  syntax::ExprId variable(syntax::LocalSlot slot, syntax::Type type) {
    return add(syntax::Variable{"this", slot}, type);
  }
  syntax::ExprId variable(syntax::LocalSlot slot, syntax::ClassId of) {
    return variable(slot, {syntax::Type::Kind::object, of});
  }
  /// A static method has no receiver.
  syntax::ExprId call(syntax::MethodId m, std::optional<syntax::ExprId> receiver,
                      std::vector<syntax::ExprId> arguments) {
    const syntax::Method& called = target.program[m];
    const syntax::ExprId on =
        receiver ? *receiver : add(syntax::Variable{target.program[called.owner].name}, {});
    return add(syntax::Invoke{on, called.name, std::move(arguments), m, {}, !receiver},
               called.result.resolved);
  }
  /// Makes the expression run this one first, and returns where its own code is now.
  syntax::ExprId prepend(syntax::ExprId first, syntax::ExprId to) {
    std::vector<syntax::Expr>& exprs = target.program.exprs;
    const syntax::ExprId moved(exprs.size());
    exprs.push_back(exprs[to.index()]);
    exprs[to.index()].node = syntax::Begin{{first, moved}};
    return moved;
  }

  programs::Target target;
};

}  // namespace heapsum::check
