// SPDX-License-Identifier: Apache-2.0
// Evaluates formulas under up to 64 models at once. Each model has a seat, and a set of seats is one word, so a conjunction
// costs one operation for all of them. Results are remembered until the seat goes to another model.
//
// A model may be seated as a change of another one, its base. A formula that has none of the changed unknowns takes its value
// from the base, so a new model costs only the formulas that it affects.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <memory>
#include <optional>
#include <vector>

#include <heapsum/base/sparse_table.hpp>
#include <heapsum/guard/formula.hpp>
#include <heapsum/guard/model.hpp>

namespace heapsum::guard {

/// Includes at least the unknowns that were added. Of other unknowns it may say so too.
class ChangedUnknowns {
 public:
  void add(ChoiceId c, const Terms& terms) { add(terms.newest(c), bit(c, terms)); }
  void add(BoolSymbol s) { add(s.value, bit(s)); }
  void add(NumberSymbol s) { add(s.value, bit(s)); }
  /// Includes the unknowns in which two models differ.
  static ChangedUnknowns between(const Model& a, const Model& b, const Terms& terms);

 private:
  friend class ModelTable;
  /// A bit for each unknown of a formula; several unknowns share a bit.
  using Signature = std::uint64_t;
  static constexpr unsigned kChoiceBits = 32, kNumberBits = 24, kBoolBits = 8;
  static Signature bit(ChoiceId c, const Terms& terms) {
    return Signature{1} << (terms.newest(c) % kChoiceBits);
  }
  static Signature bit(NumberSymbol s) {
    return Signature{1} << (kChoiceBits + s.value % kNumberBits);
  }
  static Signature bit(BoolSymbol s) {
    return Signature{1} << (kChoiceBits + kNumberBits + s.value % kBoolBits);
  }
  void add(std::uint32_t age, Signature bits) {
    oldest_ = std::min(oldest_, age);
    signature_ |= bits;
  }
  [[nodiscard]] bool affects(std::uint32_t newest, Signature of) const {
    return (signature_ & of) != 0 && newest >= oldest_;
  }

  std::uint32_t oldest_ = std::numeric_limits<std::uint32_t>::max();  // as Terms::newest
  Signature signature_ = 0;
};

class ModelTable {
 public:
  using Seat = unsigned;
  using Seats = std::uint64_t;
  using Time = std::uint64_t;  // counts the models that were seated
  static constexpr Seat kSeats = 64;
  static constexpr Seats only(Seat s) { return Seats{1} << s; }

  explicit ModelTable(const Terms& terms) : terms_(&terms) {}

  /// Takes the seat that was used least recently.
  Seat add(ModelPtr model);
  /// The model differs from the base's only in the changed unknowns. The base keeps its seat.
  Seat add(ModelPtr model, Seat base, const ChangedUnknowns& changed);
  /// Gives the seat that was added last another model with the same base. That costs only what was evaluated since `add`.
  /// Requires: no `keep` since then.
  void amend(ModelPtr model, const ChangedUnknowns& changed);
  /// The seat that was added last will not be amended.
  void keep() { amendable_ = 0; }
  /// The seat is the next to be taken.
  void release(Seat s) { used_[s] = 0; }
  /// The seat is the last to be taken.
  void use(Seat s) { used_[s] = ++uses_; }

  [[nodiscard]] std::optional<Seat> find(const ModelPtr& model) const;
  [[nodiscard]] const ModelPtr& model(Seat s) const { return seats_[s].model; }
  [[nodiscard]] Time now() const { return now_; }
  /// The seats that have gone to another model since then.
  [[nodiscard]] Seats taken_since(Time then) const;

  /// The seats among `of` whose models satisfy the formula.
  Seats satisfying(Formula f, Seats of);
  bool holds(Formula f, Seat s) { return satisfying(f, only(s)) != 0; }
  std::int64_t value(NumberTerm t, Seat s);
  /// False only if the formula has none of the unknowns.
  bool affects(const ChangedUnknowns& changed, Formula f) {
    if (f.node() >= signatures_.size()) sign_new_nodes();
    return changed.affects(terms_->newest(f.node()), signatures_[f.node()]);
  }

 private:
  using Signature = ChangedUnknowns::Signature;
  static constexpr std::size_t kPage = 512, kRecent = 128;

  struct Occupant {
    ModelPtr model;
    Seat base = 0;
    Time base_since = 0;  // when the base was seated; 0: it has none
    ChangedUnknowns changed;
    SparseTable<std::optional<std::int64_t>> numbers;  // by node
  };
  struct Cell {
    Seats known = 0, truths = 0;
    Time at = 0;  // `known` is as of then
  };
  /// An evaluation that waits, because it was too deep for the call stack.
  struct Postponed {
    bool is_number;
    std::uint32_t node;
    Seats of;
    Seat seat;  // of a number
  };
  /// The seats whose changes are all newer than an age.
  struct Newer {
    std::uint32_t age = 0;
    std::uint64_t version = 0;
    Seats seats = 0;
  };

  Cell& cell(std::uint32_t node);
  Seats truths(Formula f, Seats of, unsigned depth);
  void compute(std::uint32_t node, Cell& c, Seats of, unsigned depth);
  Seats evaluated(std::uint32_t node, Seats of, unsigned depth);
  Seats compared(const FormulaNode& n, Seats of, unsigned depth);
  std::int64_t number(NumberTerm t, Seat s, Seats beside, unsigned depth);
  std::int64_t computed(const NumberNode& n, Seat s, Seats beside, unsigned depth);
  Seats inherited(std::uint32_t node, Cell& c, Seats of);
  [[nodiscard]] Seat source(Seat s, std::uint32_t newest, Signature signature, Seats known) const;
  Seats changed_after(std::uint32_t age);
  void store(Cell& c, Seats of, Seats found);
  void run_postponed();
  void sign_new_nodes();
  void sign_numbers(std::size_t count);
  [[nodiscard]] Signature signature(NumberTerm t) const {
    return t.is_literal() ? 0 : number_signatures_[t.node()];
  }

  const Terms* terms_;
  std::array<Occupant, kSeats> seats_{};
  std::array<Time, kSeats> since_{};
  std::array<std::uint64_t, kSeats> used_{};
  std::array<Seats, kRecent> taken_since_{};  // by time, of the recent ones
  std::array<Newer, kSeats> newer_{};         // a cache, by age
  Time now_ = 0;
  std::uint64_t uses_ = 0, version_ = 1;  // the second counts changes of occupants
  Seats amendable_ = 0;
  std::vector<Cell*> of_amendable_;                              // where it is known
  std::vector<std::unique_ptr<std::array<Cell, kPage>>> pages_;  // by node
  std::vector<Signature> signatures_, number_signatures_;
  std::vector<Postponed> postponed_;
  bool is_too_deep_ = false;  // the calls return without results, and each is postponed
};

}  // namespace heapsum::guard
