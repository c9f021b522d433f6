// SPDX-License-Identifier: Apache-2.0
// The heap. A *column* is one field of all objects, or the elements of all arrays of one type. Each column has a log of changes,
// and a read walks that log back to an uninterpreted function of the input. So any two inputs may be one object.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <tuple>
#include <variant>
#include <vector>

#include "formulas/meter.hpp"
#include "objects.hpp"

namespace heapsum::prover {

using ColumnId = Id<struct ColumnTag>;
/// The newest change of a log. The default is the empty log.
using Log = Id<struct LogTag>;
/// The log of each column that has changed.
using Logs = std::map<ColumnId, Log>;

struct Column {
  /// It selects the guesses about a number.
  enum class Use : std::uint8_t { data, counter, bookkeeping };

  Sort sort{};  // of references only is_nonzero counts, and only for the input
  bool is_reference = false, is_indexed = false, is_ghost = false;
  Use use = Use::data;
  Sort index{false, kInts};
  Value first{};  // in a new object; in an input too, if the column is a ghost
  std::function<Kinds(Kinds holders)> inputs{};             // what a reference of the input may be
  std::function<void(Term holder, Term value)> on_input{};  // adds facts about a value of the input
};

/// The index of a column without indices is kZero.
struct Cell {
  /// Where the premise holds, a fact says that the object's cells had only these kinds in the input. The reader's path implies it.
  struct Declared {
    Term premise = kTrue;
    std::optional<Kinds> kinds{};
    auto operator<=>(const Declared&) const = default;
  };

  ColumnId column;
  Value object;
  Term index = kZero;
  Declared declared{};
};

/// How the value at the head of a loop may relate to the value before the loop.
enum class Relation : std::uint8_t {
  same,
  rises,
  falls,
  stays_object,  // it is null only if it was
  old_or_newer,  // it is unchanged, null, or was allocated in the loop
  is_true,
  is_false,
  is_object
};

/// Objects whose cells of one column a loop may write.
struct Region {
  enum class Extent : std::uint8_t { one, older, born };
  struct Guess {
    Relation relation;  // of each cell of the region
    Term active;
  };

  Extent extent;
  Value objects;    // it has a term only for the extent `one`
  Kinds written{};  // of the values
  std::vector<Guess> guesses{};
  Term index = kNoTerm;  // if it has only this element of one array
};

class Heap {
 public:
  /// Returns whether a bulk write covers an index, and its value there.
  using Content = std::function<std::pair<Term, Value>(Term index)>;

  /// The same for a change of many objects.
  using Cover = std::function<std::pair<Term, Value>(const Cell&)>;

  /// The changes of one column on the way to a state.
  struct Changes {
    std::vector<Cell> cells{};  // of the single writes, each once
    std::vector<Value> values{};
    std::size_t most_on_path = 0;  // of those writes
    bool has_bulk = false;
  };

  Heap(Terms& terms, Objects& objects, Meter& meter)
      : t_(terms), objects_(objects), meter_(meter), changes_(1) {}

  ColumnId add(Column column);
  [[nodiscard]] const Column& operator[](ColumnId c) const { return columns_[c.index()]; }

  [[nodiscard]] std::size_t columns() const { return columns_.size(); }
  /// Returns the column if the node is a read of the input.
  [[nodiscard]] std::optional<ColumnId> column_read_by(const Node& node) const;
  /// Requires: `now` has come from `before`.
  [[nodiscard]] Changes changes(ColumnId column, const Logs& before, const Logs& now) const;

  /// The object must not be null.
  Value read(const Logs& logs, const Cell& cell);
  void write(Logs& logs, const Cell& cell, Value value);
  void fill(Logs& logs, ColumnId column, Value object, Content content);
  void cover(Logs& logs, ColumnId column, Cover content);
  /// `logs` is taken where the condition holds.
  void join(Logs& logs, Term condition, const Logs& other);
  /// Gives the cells of the regions any values for which the active guesses hold, wherever `is_inside` does.
  void forget(Logs& logs, ColumnId column, std::vector<Region> regions, Time loop, Term is_inside);

  /// Both the assumption and the check of a guess use these two.
  Term covers(const Region& region, Value object, Time loop);
  Term holds(Relation relation, Term before, Term now, Time loop);

  Value choice(Term condition, Value a, Value b);

 private:
  struct Write {
    Value object;
    Term index;
    Value value;
  };
  struct Join {
    Term condition;
    Log other;
  };
  struct Forgotten {
    std::vector<Region> regions;
    Time loop;
    Term is_inside;
    Symbol now;
  };
  struct Change {
    Log before;
    std::variant<Write, Cover, Join, Forgotten> what;
  };
  using Read = std::tuple<Log, ColumnId, Term, Kinds, Term, Cell::Declared>;

  void append(Logs& logs, ColumnId column, decltype(Change::what) what);
  Value read(Log log, const Cell& cell);
  Value read_each_case(Log log, const Cell& cell);
  Value read_through_writes(Log log, const Cell& cell);
  Value read_change(Log log, const Cell& cell);
  Value read_input(const Cell& cell);
  Value read_in_loop(const Forgotten& forgotten, const Cell& cell, Value before);

  Terms& t_;
  Objects& objects_;
  Meter& meter_;
  std::vector<Column> columns_;
  std::vector<Symbol> inputs_;  // by column
  std::vector<Change> changes_;
  std::map<Read, Value> reads_;
};

inline Log log_of(const Logs& logs, ColumnId column) {
  const auto at = logs.find(column);
  return at == logs.end() ? Log{} : at->second;
}

}  // namespace heapsum::prover
