// SPDX-License-Identifier: Apache-2.0
// The two rewrites that make an untyped program a typed one, and what they share.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "check/complaints.hpp"
#include "inference.hpp"

namespace heapsum::syntax {

/// Rewrites each call and field access whose object's class does not have the member, so that it
/// casts to the subclasses that do.
void cast_to_subclasses(Program& program, const Inference& inferred, Complaints& warnings);

/// Gives each declaration its inferred type, and converts the values that are of another sort.
/// Requires that cast_to_subclasses ran before the inference.
void retype(Program& program, const Inference& inferred, Complaints& warnings);

/// Generates the expressions that replace one of the text. Reports show them as that one.
class Replacement {
 public:
  Replacement(Program& program, ExprId of, std::string text)
      : program_(program), of_(of), where_(program[of].where), text_(std::move(text)) {}

  ExprId add(Node node);
  ExprId variable(const std::string& name) { return add(Variable{name}); }
  ExprId cast(const std::string& to, ExprId object) { return add(Cast{to, object, {}, where_}); }
  ExprId let(const std::string& type, const std::string& name, ExprId value, ExprId body) {
    return add(Let{{type, where_}, name, value, body});
  }
  /// A path that gets here ends: as a null dereference unless `object` is an object, else as a class
  /// cast failure. `unreached` are kept so that they are checked.
  ExprId stuck(ExprId object, const std::vector<ExprId>& unreached);
  /// Moves the replaced expression to a new number, to be a part of its replacement.
  ExprId original() { return add(Node(program_[of_].node)); }
  /// Requires that `whole` was added last.
  void finish(ExprId whole);

 private:
  Program& program_;
  ExprId of_;
  Span where_;
  std::string text_;
};

/// The expression as a report shows it.
std::string reported_text(const Program& program, ExprId id);

}  // namespace heapsum::syntax
