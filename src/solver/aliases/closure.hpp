// SPDX-License-Identifier: Apache-2.0
// A congruence closure over the terms of a trace. It stands for a set of inputs: those on which some terms are equal, and others
// are not. The first term of a class represents it. In a search every change is on a trail, and has the levels that caused it.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include <heapsum/base/counted.hpp>
#include <heapsum/guard/trace/view.hpp>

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

/// Levels of a search, one bit each. The last bit stands for all deeper levels. Outside a search it is 0.
using Why = std::uint64_t;

/// The scratch space that the closures of one solver share.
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
    std::size_t narrow, wide;
    bool was_trailed;
  };

  explicit Workspace(const guard::Terms& terms) : view(terms), kinds(view.signature.kinds) {}

  Checkpoint checkpoint() {
    return {narrow_.size(), wide_.size(), std::exchange(is_trailed_, true)};
  }
  void undo(const Checkpoint& to);
  void set(std::uint32_t& place, std::uint32_t value) {
    if (is_trailed_ && place != value) narrow_.emplace_back(&place, place);
    place = value;
  }
  void add(std::uint64_t& place, std::uint64_t bits) {
    if (is_trailed_ && (bits & ~place) != 0) wide_.emplace_back(&place, place);
    place |= bits;
  }
  bool fail(Why reason) {
    conflict = reason;
    pending.clear();
    return false;
  }

  guard::TraceView view;
  guard::KindTable& kinds;
  std::vector<Reasons> why;  // by term
  std::vector<Equation> pending;
  Why conflict = 0;
  std::uint64_t work = 0;
  Counted<std::size_t> closures = Counted<std::size_t>::make();  // how many exist

 private:
  std::vector<std::pair<std::uint32_t*, std::uint32_t>> narrow_;
  std::vector<std::pair<std::uint64_t*, std::uint64_t>> wide_;
  bool is_trailed_ = false;
};

/// A function that returns false has found a conflict, whose reason is in the workspace.
class Closure {
 public:
  /// The position of a read that yields what the input holds, and that of any other term whose definition is applied.
  static constexpr std::uint32_t kInitial = kAbsent - 1, kResolved = kAbsent;
  enum Flag : std::uint32_t { kFresh = 1, kHoldsNumbers = 2 };
  struct Node {
    TermId parent;
    KindSet kinds;
    std::uint32_t position;  // open read: the next write to pass · select: its case, or kAbsent
    std::uint32_t flags = 0;
    std::uint32_t depth = 0;  // if it is fresh; valid before `followed`
    TermId first_read = kNullTerm,
           next_read = kNullTerm;  // a list of the class's initial reads, one for each field
  };

  explicit Closure(Workspace& ws) : ws_(ws), count_(ws.closures) { ++*count_; }
  Closure(const Closure& other);
  Closure& operator=(const Closure&) = delete;
  ~Closure() { --*count_; }

  [[nodiscard]] bool is_current() const { return changes_ == ws_.view.changes.size(); }
  /// Takes in the new entries of the trace. Requires that no search runs.
  bool catch_up();
  [[nodiscard]] std::size_t bytes() const {
    return sizeof(Closure) + nodes.size() * sizeof(Node) + bits_.size() * sizeof(Why);
  }

  [[nodiscard]] TermId find(TermId t) const {
    while (nodes[t].parent != t) t = nodes[t].parent;
    return t;
  }
  TermId find(TermId t, Why& why) const {
    for (; nodes[t].parent != t; t = nodes[t].parent) why |= ws_.why[t].link;
    return t;
  }
  [[nodiscard]] bool is_representative(TermId t) const { return nodes[t].parent == t; }
  /// True if the term is known to equal no earlier one.
  [[nodiscard]] bool is_fresh(TermId t) const { return (nodes[t].flags & kFresh) != 0; }
  [[nodiscard]] bool is_open_read(TermId t) const {
    return nodes[t].position < kInitial && ws_.view.terms[t].form == Term::Form::read;
  }
  /// Requires two different representatives.
  bool are_apart(TermId x, TermId y, Why& why) const;
  /// Returns the newest write from `w` down to `last`, exclusive, that may be to the representative x; else `last`.
  WriteId next_hit(TermId x, WriteId w, WriteId last, Why& why) const;

  bool assume(Fact f, Why why);
  bool merge(TermId a, TermId b, Why why);
  /// b must be null or marked.
  bool separate(TermId a, TermId b, Why why);
  bool narrow(TermId t, KindSet kinds, Why why) { return restrict(t, kinds, why) && propagate(); }
  /// Lets an open read pass the writes to other objects, and applies its definition if that decides it.
  bool advance(TermId read);
  bool resolve(TermId read, TermId value, Why why);
  bool choose(TermId select, std::uint32_t one, Why why);

  std::vector<Node> nodes;
  TermId followed = 0;  // before this term, no definition is open and no base is too deep
  TermId bounded = 0;   // before this term, each representative may be a fresh object
  std::uint32_t checked =
      0;  // so many tests on numbers can hold together; kAbsent: that is not known of any
  std::uint32_t settled = 0;  // so many tests are true whatever the numbers

 private:
  [[nodiscard]] std::size_t has(TermId t) const { return 2 * words_ * t; }
  [[nodiscard]] std::size_t lacks(TermId t) const { return has(t) + words_; }
  void make_room();
  bool add_term(TermId t);
  bool propagate();
  bool unite(TermId x, TermId y, Why why);
  bool restrict(TermId t, KindSet kinds, Why why);
  bool exclude(TermId earlier, TermId later, Why why);
  bool make_fresh(TermId t, Why why);
  void add_initial(TermId read);

  Workspace& ws_;
  Counted<std::size_t> count_;
  std::vector<std::uint64_t>
      bits_;  // for each class: the marked terms that it has, and those that it differs from
  std::size_t words_ = 0, changes_ = 0;
};

using ClosurePtr = Counted<Closure>;

/// Returns a closure that nobody else sees.
inline Closure& own(ClosurePtr& c) {
  if (c.is_shared()) c = ClosurePtr::make(*c);
  return *c;
}

inline bool bring_up(ClosurePtr& c) { return c->is_current() || own(c).catch_up(); }

}  // namespace heapsum::solver::aliases
