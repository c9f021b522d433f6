// SPDX-License-Identifier: Apache-2.0
// The formulas of one evaluation, with the columns of a program's fields and arrays. It records the effects that loops ask for.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <vector>

#include "paths.hpp"

namespace heapsum::prover {

struct Effects {
  struct Written {
    ColumnId column;
    Value object;
    Kinds values;
    Term index = kNoTerm;  // if it is one cell
    Term when = kFalse;    // kFalse if other entries stand for this write, as for that of a summary
  };
  struct Birth {
    Value objects;  // without a term: the born objects of the loop of this time
    Term when;
    Time time;
  };
  /// The lengths of the three lists.
  struct Mark {
    std::size_t written, births, compared;
  };

  std::vector<Written> written{};
  std::vector<Birth> births{};
  std::vector<Term> compared{};  // numbers, from which bounds are guessed

  [[nodiscard]] Mark mark() const { return {written.size(), births.size(), compared.size()}; }
  void undo(const Mark& m);
};

/// A field, by the class that declares it.
struct FieldId {
  syntax::ClassId of;
  syntax::FieldSlot slot;
  auto operator<=>(const FieldId&) const = default;
};

class Memory {
 public:
  enum class Access : std::uint8_t { read, write };

  Memory(const syntax::Program& of, Meter& meter, const std::set<syntax::ClassId>& initialised);
  Memory(const Memory&) = delete;
  Memory& operator=(const Memory&) = delete;

  const syntax::Program& program;
  Terms t;
  Objects objects;
  Heap heap;
  Paths paths{t, objects, heap};
  Effects effects;
  std::function<void(FieldId, Column&)> on_new_field{};
  std::function<void(Access, ColumnId, Value object)> on_access{};

  [[nodiscard]] Time now() const { return clock_; }
  Time tick() { return ++clock_; }

  [[nodiscard]] FieldId field(syntax::ClassId of, syntax::FieldSlot slot) const;
  ColumnId column(FieldId field);
  ColumnId elements(syntax::Type element);
  [[nodiscard]] std::optional<FieldId> field_of(ColumnId column) const;

  /// Returns any value of the type that exists at this time.
  Value any(syntax::Type type, Kinds kinds, Time time);
  Value allocate(const State& s, syntax::ClassId of);
  Value allocate_array(const State& s, syntax::ClassId of, Term length);
  /// A length never changes, so it is a function of the array.
  Term length_of(Term array);

  Value load(const State& s, const Cell& cell);
  void store(State& s, const Cell& cell, Value value);
  void fill(State& s, const Effects::Written& where, Heap::Content content);

 private:
  [[nodiscard]] static Column column_of(syntax::Type type);

  Meter& meter_;
  Time clock_ = 1;
  const Symbol length_ = t.declare({false, kSizes});
  std::map<FieldId, ColumnId> fields_;
  std::map<syntax::Type::Kind, ColumnId> elements_;
  std::unordered_map<Term, Term> lengths_;
};

}  // namespace heapsum::prover
