// SPDX-License-Identifier: Apache-2.0
// A graph of cells that hold values: variables, fields, results and operands. The sorts and classes
// of the values flow forward along its edges, and the ways in which they are used flow backward.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// Values of different sorts have no common type.
enum class Sort : std::uint8_t { reference, boolean, number, unit };

struct Values {
  std::uint8_t sorts = 0;       // a bit for each; none: no value ever arrives
  std::optional<ClassId> of{};  // a supertype of all objects; nothing: each reference is null

  static Values only(Sort sort, std::optional<ClassId> of = {}) { return {bit(sort), of}; }
  static std::uint8_t bit(Sort sort) {
    return static_cast<std::uint8_t>(1U << static_cast<unsigned>(sort));
  }
  [[nodiscard]] bool has(Sort sort) const { return (sorts & bit(sort)) != 0; }
  bool operator==(const Values&) const = default;
};

struct Uses {
  bool as_condition = false;  // only `true` differs from the other values
  bool as_object = false;     // the model is stuck on anything but an object
  bool as_value = false;      // any two values may differ
  bool operator==(const Uses&) const = default;
};

using CellId = Id<struct CellTag>;

struct Cell {
  Values values{};
  Uses uses{};
  std::optional<Sort> fixed{};  // values of other sorts do not get in
  Values declared{};
  std::optional<CellId> stands_for{};  // a cell with the same representation
};

class ValueGraph {
 public:
  /// The program must have its hierarchy resolved.
  explicit ValueGraph(const Program& program) : program_(program) {}

  CellId add(Cell cell);
  void flow(CellId from, CellId to);
  /// Gives two declarations the same values, uses and type.
  void unify(CellId a, CellId b);
  void let_stand_for(CellId cell, CellId other) { nodes_[cell.index()].cell.stands_for = other; }

  /// Computes the least solution. `on_values` is told of each cell that has got more values, and
  /// may add edges.
  void solve(const std::function<void(CellId)>& on_values);

  [[nodiscard]] const Cell& operator[](CellId id) const { return nodes_[id.index()].cell; }
  /// The cell that decides how the values of this one are represented.
  [[nodiscard]] const Cell& representative(CellId id) const { return (*this)[leader(id)]; }
  /// The one sort that the typed program keeps in the cell.
  [[nodiscard]] Sort sort_of(CellId id) const;

 private:
  struct Node {
    Cell cell;
    std::vector<CellId> to{}, from{};
  };

  [[nodiscard]] CellId leader(CellId id) const;
  void put(CellId id, Values values);
  [[nodiscard]] ClassId common_class(ClassId a, ClassId b, std::optional<ClassId> declared) const;
  void spread_uses();

  const Program& program_;
  std::vector<Node> nodes_;
  std::vector<CellId> changed_;
};

}  // namespace heapsum::syntax
