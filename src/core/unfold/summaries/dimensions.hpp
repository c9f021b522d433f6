// SPDX-License-Identifier: Apache-2.0
// The variables, fields and results whose values meet in the code have one *dimension*. Only numbers of one dimension are
// compared in a guess, so a mistake here can cost a proof, but cannot make a false one.
#pragma once

#include <map>
#include <string>

#include "summaries/subject.hpp"

namespace heapsum::unfold::trees {

/// A variable, a field or a result. Empty: none.
using Slot = std::string;

Slot slot_of(syntax::MethodId m, syntax::LocalSlot local);
Slot slot_of_field(const syntax::FieldOf& f);
Slot slot_of_result(syntax::MethodId m);
/// The first result of a loop is its exit, which has no slot.
Slot slot_of_result(const Recursion& recursion, std::size_t number);

class Dimensions {
 public:
  explicit Dimensions(const Subject& subject);

  [[nodiscard]] Slot of(const Slot& slot) const;
  /// Arithmetic yields some value of the dimension.
  [[nodiscard]] bool is_computed(const Slot& slot) const;

 private:
  Slot joined(const Slot& a, const Slot& b);
  Slot source_of(syntax::ExprId e, syntax::MethodId in);
  Slot source_of_call(const syntax::Invoke& call, const std::vector<Slot>& operands);

  const Subject& subject_;
  std::map<Slot, Slot> parents_;
  std::vector<Slot> computed_;
};

}  // namespace heapsum::unfold::trees
