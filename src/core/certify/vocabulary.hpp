// SPDX-License-Identifier: Apache-2.0
// The program's parameters, fields and classes as terms, and the facts that their types give.
#pragma once

#include <map>
#include <span>
#include <unordered_set>

#include <heapsum/semantics/machine.hpp>

#include "term_table.hpp"

namespace heapsum::certify {

using syntax::ClassId;
using syntax::ExprId;
using syntax::FieldSlot;

/// All elements of an array are one field, with this slot.
inline constexpr FieldSlot kElements = syntax::element_slot(0);

class Vocabulary {
 public:
  Vocabulary(const syntax::Program& of, semantics::Bounds within);

  [[nodiscard]] ClassId class_named(const std::string& name) const { return by_name_.at(name); }
  [[nodiscard]] const std::map<std::string, ClassId>& classes_by_name() const { return by_name_; }
  /// Returns the classes that an object of this type may have, in order.
  const std::vector<ClassId>& classes(ClassId type);
  Term has_class(Term reference, std::span<const ClassId> among);
  Term is_instance(Term reference, ClassId type) { return has_class(reference, classes(type)); }
  Term default_value(syntax::Type type);

  /// `this`, the holder of the static fields, or a string constant, by its index among the input objects.
  Term given_object(std::size_t index);
  Term statics() { return given_object(program.has_this() ? 1 : 0); }
  Term parameter(const syntax::Parameter& p);
  /// The content at entry. An array must have exactly this class.
  Term cell(Term holder, ClassId of, FieldSlot slot) {
    return terms.verbatim(cell_node(holder, of, slot));
  }
  [[nodiscard]] Node cell_node(Term holder, ClassId of, FieldSlot slot) const;
  /// The inverse of `cell`.
  [[nodiscard]] std::pair<ClassId, FieldSlot> field_of(const Node& cell) const;
  /// Stands for every input object in a claim.
  Term any_object();

  /// Returns what holds of this term on every well-typed input.
  Term axiom(Term t);

  const syntax::Program& program;
  const semantics::Bounds bounds;
  TermTable terms;
  /// The formulas that say that the holder of a reference is at least so deep. They are most of all terms.
  std::unordered_set<Term> depths;

 private:
  Term is_of_type(Term t, syntax::Type type);
  Term axiom_of_object(Term t);

  std::map<std::string, ClassId> by_name_;
  std::vector<std::vector<ClassId>> classes_;
};

}  // namespace heapsum::certify
