// SPDX-License-Identifier: Apache-2.0
// The workspace holds what the closures of one solver share: the view of the trace, the trail of a search, and the reasons for
// the changes on that trail. docs/decisions/0022-deciding-aliases.md explains the whole procedure.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include <heapsum/base/counted.hpp>
#include <heapsum/guard/trace/view.hpp>

#include "aliases/indices.hpp"
#include "aliases/mark_set.hpp"
#include "aliases/trace_orders.hpp"

namespace heapsum::solver::aliases {

using guard::Fact;
using guard::Formula;
using guard::kAbsent;
using guard::kAtEntry;
using guard::KindSet;
using guard::kNoKind;
using guard::kNullTerm;
using guard::kOnlyNull;
using guard::Term;
using guard::TermId;
using guard::WriteId;

/// The decision levels on which a fact depends, one bit each. The last bit stands for all deeper levels. Outside a search it is 0.
using Why = std::uint64_t;

/// So many units of Workspace::work are one of Stats::counted_work.
inline constexpr std::uint64_t kWorkOfUnit = 100;

class Workspace {
 public:
  struct Reasons {
    Why link = 0, kinds = 0, apart = 0, fresh = 0, position = 0;
  };
  struct Equation {
    TermId a, b;
    Why why;
  };
  struct Checkpoint {
    std::size_t narrow, wide, sets;
    bool was_trailed;
  };

  explicit Workspace(const guard::Terms& terms)
      : formulas(terms),
        view(terms),
        kinds(view.signature.kinds),
        orders(terms, view),
        indices(terms, view) {}

  /// Sizes the reasons for the view, and for one more test. The trail points into them, so they stay as they are in a search.
  void make_room() {
    if (is_trailed_) return;
    if (why.size() < view.terms.size()) why.resize(view.terms.size());
    if (why_of_test.size() <= view.tests.size()) why_of_test.resize(view.tests.size() + 1);
  }

  /// Starts to record changes. Until the matching `undo`, nothing that is set may move or be freed.
  Checkpoint checkpoint() {
    make_room();
    return {narrow_.size(), wide_.size(), sets_.size(), std::exchange(is_trailed_, true)};
  }
  void undo(const Checkpoint& to);
  [[nodiscard]] bool is_trailed() const { return is_trailed_; }

  [[gnu::always_inline]] void set(std::uint32_t& place, std::uint32_t value) {
    if (place != value && is_trailed_) narrow_.push(place);
    place = value;
  }
  [[gnu::always_inline]] void set(std::uint64_t& place, std::uint64_t value) {
    if (place != value && is_trailed_) wide_.push(place);
    place = value;
  }
  [[gnu::always_inline]] void lower(std::uint32_t& place, std::uint32_t value) {
    if (value < place) set(place, value);
  }
  [[gnu::always_inline]] void add(std::uint64_t& place, std::uint64_t bits) {
    set(place, place | bits);
  }
  void add(MarkSet& place, const MarkSet& marks) {
    MarkSet before = std::exchange(place, place.with(marks));
    if (is_trailed_) sets_.emplace_back(&place, std::move(before));
  }

  bool fail(Why reason) {
    conflict = reason;
    pending.clear();
    return false;
  }

  /// Returns the marks of the bases of a write and of those before it in its log. All closures share this set.
  const MarkSet& bases(WriteId w) { return of_write(w).marks; }
  /// True if no write from `from` down to `last`, exclusive, has the base of an earlier one. `last` is in the log of `from`.
  bool has_new_bases(WriteId from, WriteId last) {
    const std::uint32_t repeats = of_write(from).repeats;
    return repeats == of_write(last).repeats;
  }

  const guard::Terms& formulas;
  guard::TraceView view;
  guard::KindTable& kinds;
  TraceOrders orders;
  Indices indices;
  std::vector<Reasons> why;      // by term
  std::vector<Why> why_of_test;  // by test: the reasons for its image
  std::vector<Equation> pending;
  Why conflict = 0;
  std::uint64_t work = 0;
  Counted<std::size_t> bytes_of_cases = Counted<std::size_t>::make();

 private:
  /// The old values of some places. Most changes record nothing, so that part of `set` stays out of line.
  template <typename T>
  struct Trail : std::vector<std::pair<T*, T>> {
    [[gnu::noinline]] void push(T& place) { this->emplace_back(&place, place); }
  };
  struct Bases {
    std::uint64_t serial = 0;  // of the write
    MarkSet marks;
    std::uint32_t repeats = 0;  // writes whose base was among the marks already
  };

  [[nodiscard]] bool has_bases(WriteId w) const {
    return w <= bases_.size() && bases_[w - 1].serial == view.of_write[w - 1].serial;
  }
  const Bases& of_write(WriteId w) { return has_bases(w) ? bases_[w - 1] : collect_bases(w); }
  const Bases& collect_bases(WriteId w);

  Trail<std::uint32_t> narrow_;
  Trail<std::uint64_t> wide_;
  std::vector<std::pair<MarkSet*, MarkSet>> sets_;
  bool is_trailed_ = false;
  std::vector<Bases> bases_;  // by write, from 0
  std::vector<WriteId> missing_;
};

}  // namespace heapsum::solver::aliases
