// SPDX-License-Identifier: Apache-2.0
// The final heaps of two runs, each completed by what both have found out about their input.
//
// A reference field that neither run has read holds a *token*: a location that stands for that field's unknown value, and
// is equal only to itself.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include <heapsum/semantics/config.hpp>

namespace heapsum::equiv {

using guard::Formula;
using guard::NumberTerm;
using semantics::Location;
using semantics::LocationSet;
using syntax::ClassId;
using syntax::FieldSlot;

/// The value of a field or a result.
using Held = std::variant<LocationSet, Formula, NumberTerm>;
Held held_of(const semantics::Value& value);

/// The input heap, as far as the runs have read it.
class SharedInput {
 public:
  /// `start` is a state in which nothing is written yet.
  SharedInput(const syntax::Program& program, guard::Terms& terms, semantics::Config start)
      : program_(program), terms_(terms), start_(std::move(start)) {}

  /// It has the symbols that `at` has added.
  [[nodiscard]] const semantics::Config& state() const { return start_; }
  [[nodiscard]] guard::Terms& terms() const { return terms_; }
  /// A number or boolean that nobody has read becomes a new symbol.
  Held at(Location l, FieldSlot f);

 private:
  const syntax::Program& program_;
  guard::Terms& terms_;
  semantics::Config start_;
  std::map<std::pair<Location, FieldSlot>, std::size_t> tokens_{};
};

class HeapView {
 public:
  /// Both outlive the view. The input knows at least as much as the heap.
  HeapView(SharedInput& input, const semantics::Heap& heap) : input_(input), heap_(heap) {}

  [[nodiscard]] guard::Terms& terms() const { return input_.terms(); }
  [[nodiscard]] std::size_t object_count() const;
  [[nodiscard]] const semantics::Object& object(Location l) const;
  /// Returns the classes that an object may have.
  [[nodiscard]] std::vector<guard::Cell<ClassId>> classes(Location l) const;
  /// Returns the only object that may have the class, or null.
  [[nodiscard]] Location only_one(ClassId of) const;
  /// The field of an input object surely has its first value.
  [[nodiscard]] bool is_unwritten(Location l, FieldSlot f) const;
  [[nodiscard]] Held at(Location l, FieldSlot f) const;
  /// A field that the program does not have is null or 0.
  [[nodiscard]] LocationSet reference(Location l, std::optional<FieldSlot> f) const;
  [[nodiscard]] NumberTerm number(Location l, std::optional<FieldSlot> f) const;
  /// Reads the field of each object. Null and tokens stay as they are.
  [[nodiscard]] LocationSet read(const LocationSet& from, std::optional<FieldSlot> f) const;

 private:
  SharedInput& input_;
  const semantics::Heap& heap_;
};

struct GuardedEdge {
  std::size_t from, to;
  Formula guard;
};
/// Returns for each node the condition under which a path of edges leads there from node 0.
std::vector<Formula> reachable(guard::Terms& terms, std::size_t nodes,
                               const std::vector<GuardedEdge>& edges);

}  // namespace heapsum::equiv
