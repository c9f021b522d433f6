// SPDX-License-Identifier: Apache-2.0
// A congruence closure over the terms of a trace. It stands for the inputs on which some terms are equal and others are not. The
// first term of a class represents it. In a search every change is on the workspace's trail, with the levels that caused it.
//
// A closure keeps all that was derived from it, with watermarks that say how far that is still valid. A change lowers them to the
// oldest term or test that it can affect. So a step near the end of a path costs the same however long the path is.
#pragma once

#include <algorithm>
#include <cstdint>

#include "aliases/pages.hpp"

namespace heapsum::solver::aliases {

/// A set of classes, in which those whose representatives are equal modulo 64 share a bit.
using ClassMask = std::uint64_t;
inline ClassMask class_bit(TermId x) { return ClassMask{1} << x % 64; }

/// A test on numbers, in which each read is replaced by what the closure says it yields (images.hpp).
struct Image {
  std::uint32_t code = 0;
  /// The first and the last of its symbols that need a split, as Images encodes them.
  std::uint32_t oldest_open = kAbsent, newest_open = kAbsent;
  std::uint32_t next_altered = kAbsent;  // in the list of Checked::altered
  ClassMask classes = 0;                 // it stays valid until one of them changes
  guard::SymbolMask symbols = 0;

  [[nodiscard]] Formula formula() const { return Formula::from_code(code); }
  [[nodiscard]] bool is_open() const { return oldest_open != kAbsent; }
};

/// How far the images of a closure are valid. All positions are indices of tests.
struct Checked {
  static constexpr std::uint32_t kEndOfList = kAbsent - 1;

  std::uint32_t count = 0;                           // so many tests have an image
  std::uint32_t open_begin = kAbsent, open_end = 0;  // no image outside this range is open
  std::uint32_t altered = kEndOfList;  // lists the images that ever differed from their tests
  std::uint32_t is_unverified = 0;     // else the images can hold together
  // A merge can change any image, and a new difference only an open one.
  std::uint32_t merged_from = kAbsent, narrowed_from = kAbsent;
  ClassMask merged = 0, narrowed = 0;
};

/// A function that returns false has found a conflict, whose reason is in the workspace.
class Closure {
 public:
  /// The position of a read that yields what the input holds, and that of any other term whose definition is applied.
  static constexpr std::uint32_t kInitial = kAbsent - 1, kResolved = kAbsent;
  struct Node {
    TermId parent = kNullTerm;
    KindSet kinds = kNoKind;
    std::uint32_t position = 0;  // open read: the next write to pass · select: its case, or kAbsent
    std::uint32_t is_fresh = 0;
    std::uint16_t has_members = 0;  // a later term has joined its class, outside a search
    std::uint16_t is_distinct = 0;  // a field tells it from each earlier term, outside a search
    std::uint32_t depth = 0;        // if it is fresh; valid before `followed`
    // A list of the class's initial reads, one for each field.
    TermId first_read = kNullTerm, next_read = kNullTerm;
    TermId fixer = kNullTerm;  // first select on an index: the one whose case gives it a value
    MarkSet has{}, lacks{};    // the marked terms in the class, and those from which it differs
  };

  explicit Closure(Workspace& ws) : images(ws), ws_(ws), nodes_(ws) {}
  Closure(const Closure& other, const Account& account);
  Closure(const Closure& other) : Closure(other, other.nodes_.account()) {}
  Closure& operator=(const Closure&) = delete;

  // The part of the trace that it has taken in.

  [[nodiscard]] TermId size() const { return size_; }
  [[nodiscard]] bool is_current() const { return changes_ == ws_.view.changes.size(); }
  [[nodiscard]] std::uint32_t test_count() const {
    return is_current() ? static_cast<std::uint32_t>(ws_.view.tests.size())
                        : ws_.view.changes[changes_].tests_before;
  }
  /// Takes in the entries before the term `end`. Requires that no search runs.
  bool catch_up(TermId end = kAbsent);

  // Queries. Each adds its reasons to `why`.

  const Node& operator[](TermId t) const { return nodes_[t]; }
  [[nodiscard]] TermId find(TermId t) const {
    for (TermId up = nodes_[t].parent; up != t; up = nodes_[t].parent) t = up;
    return t;
  }
  TermId find(TermId t, Why& why) const {
    for (TermId up = nodes_[t].parent; up != t; up = nodes_[t].parent)
      why |= ws_.why[std::exchange(t, up)].link;
    return t;
  }
  [[nodiscard]] bool is_representative(TermId t) const { return nodes_[t].parent == t; }
  /// True if the term is known to equal no earlier one.
  [[nodiscard]] bool is_fresh(TermId t) const { return nodes_[t].is_fresh != 0; }
  [[nodiscard]] bool is_open_read(TermId t) const {
    return nodes_[t].position < kInitial && ws_.view.terms[t].form == Term::Form::read;
  }
  /// Requires two different representatives.
  bool are_apart(TermId x, TermId y, Why& why) const;
  /// The same, but it also looks at the order of their numbers and at their fields. It is much cheaper than a merge that fails.
  bool differ_in_content(TermId x, TermId y, Why& why) const;
  /// True if the lemma on back pointers tells two different representatives apart. `are_apart` must not know this: the rules
  /// would then skip tests, and a report needs those in the trace.
  [[nodiscard]] bool are_distinct(TermId x, TermId y) const {
    return nodes_[std::max(x, y)].is_distinct != 0;
  }
  /// Returns the newest write from `w` down to `last`, exclusive, that may be to the representative x; else `last`.
  WriteId next_hit(TermId x, WriteId w, WriteId last, Why& why) const;

  // Assumptions.

  bool assume(Fact f, Why why);
  bool merge(TermId a, TermId b, Why why);
  /// b must be null or marked.
  bool separate(TermId a, TermId b, Why why);
  /// Separates t from the bases of the writes from `from` down to `last`, exclusive.
  bool miss(TermId t, WriteId from, WriteId last, Why why);
  /// The same, where `hit` is in the log of `from`: no later write hides it.
  bool miss_until(TermId t, WriteId from, WriteId hit, Why why);
  bool narrow(TermId t, KindSet kinds, Why why) { return restrict(t, kinds, why) && propagate(); }
  /// Lets an open read pass the writes to other objects, and applies its definition if that decides it.
  bool advance(TermId read);
  /// The open read misses all writes after `w`.
  bool advance_to(TermId read, WriteId w, Why why);
  bool resolve(TermId read, TermId value, Why why);
  bool choose(TermId select, std::uint32_t one, Why why);
  void set_depth(TermId t, std::uint32_t depth) {
    if (nodes_[t].depth != depth) ws_.set(nodes_.edit(t).depth, depth);
  }

  TermId followed = 0;  // before this term, no definition is open and no base is too deep
  TermId bounded =
      0;  // before this term, each class meets the bounds and the restrictions of its fields
  Checked checked;
  Pages<Image> images;  // by test

 private:
  /// The last long range of writes that a term was told to miss. A read that starts there can jump over it.
  struct Missed {
    TermId term = kNullTerm;
    WriteId from = kAtEntry, hit = kAtEntry;
  };

  bool take_in(const guard::TraceView::Change& change);
  bool add_term(TermId t);
  bool propagate();
  bool unite(TermId x, TermId y, Why why);
  bool restrict(TermId t, KindSet kinds, Why why);
  bool lack(TermId t, const MarkSet& marks, Why why);
  bool make_fresh(TermId t, Why why);
  void note_merged(ClassMask classes, TermId since);
  void note_narrowed(ClassMask classes, TermId since);

  // Reads, in closure_reads.cpp.
  bool misses_all(TermId x, WriteId w, Why& why) const;
  void add_initial(TermId read);
  bool exclude(TermId earlier, TermId later, Why why);
  bool derive_freshness(TermId t);
  void derive_distinctness(TermId read);
  [[nodiscard]] TermId initial_read(TermId x, guard::FieldId field) const;

  Workspace& ws_;
  Pages<Node> nodes_;
  TermId size_ = 0;
  std::uint32_t changes_ = 0;
  Missed missed_;
};

using ClosurePtr = Counted<Closure>;

/// Returns a closure that nobody else sees.
inline Closure& own(ClosurePtr& c) {
  if (c.is_shared()) c = ClosurePtr::make(*c);
  return *c;
}

inline bool bring_up(ClosurePtr& c) { return c->is_current() || own(c).catch_up(); }

}  // namespace heapsum::solver::aliases
