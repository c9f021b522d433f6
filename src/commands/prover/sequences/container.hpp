// SPDX-License-Identifier: Apache-2.0
// An object of the input that satisfies its invariant, and the queries about it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <heapsum/prover/sequences.hpp>

#include "positions/context.hpp"

namespace heapsum::prover {

class Container {
 public:
  /// `valid` is the condition under which the invariant has admitted the object.
  Container(const SequenceTask& given, Positions& positions, Value holder, Term valid);

  bool refutes(Term formula);
  /// The formula holds of each admitted input. False only means that there is no proof.
  bool always(Term formula) { return refutes(t.both(admitted, t.no(formula))); }

  [[nodiscard]] ColumnId column(syntax::FieldOf f) const { return m.column({f.first, f.second}); }
  [[nodiscard]] Value read(const Logs& heap, Value holder, syntax::FieldOf f) const {
    return m.heap.read(heap, {column(f), holder});
  }
  /// Returns the field of the object in the input.
  [[nodiscard]] Term initial(syntax::FieldOf f) const { return read({}, object, f).term; }
  [[nodiscard]] syntax::Type type_of(syntax::FieldOf f) const {
    return syntax::field(m.program, f).type.resolved;
  }
  /// A field that another one hides begins with "super.".
  [[nodiscard]] std::string name_of(syntax::FieldOf f) const;
  /// No method of the class writes the field of an existing object.
  [[nodiscard]] bool is_fixed(syntax::FieldOf f) const;
  /// Returns the fields of the class that the source has, and that have a type of this kind.
  [[nodiscard]] std::vector<syntax::FieldOf> fields_of(syntax::ClassId of,
                                                       syntax::Type::Kind kind) const;
  [[nodiscard]] std::vector<syntax::FieldOf> fields(syntax::Type::Kind kind) const {
    return fields_of(m.objects[object.kinds].front().of, kind);
  }
  [[nodiscard]] Term any_index() const { return t.fresh({false, {0, kMostSteps}}, m.tick()); }

  const SequenceTask& task;
  Positions& p;
  Memory& m = p.m;
  Terms& t = p.t;
  const Value object;
  const Term admitted;

 private:
  std::map<Term, bool> refuted_;
};

}  // namespace heapsum::prover
