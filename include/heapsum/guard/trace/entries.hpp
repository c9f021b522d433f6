// SPDX-License-Identifier: Apache-2.0
// The entries of a trace (docs/reference/semantics.md).
//
// A term names a reference as a function of the input. Terms are numbered in the order in which the path made them. A term is
// *fresh* on an input if it equals no earlier term; lazy initialization discovers the object at that read. So the depth of a fresh
// read is that of its base plus one, and the bounds are a constraint on the fresh terms [design S11].
#pragma once

#include <cstdint>
#include <memory>
#include <variant>
#include <vector>

#include <heapsum/guard/formula.hpp>
#include <heapsum/guard/guarded_set.hpp>
#include <heapsum/guard/trace.hpp>
#include <heapsum/guard/trace/kinds.hpp>

namespace heapsum::guard {

using TermId = std::uint32_t;
using WriteId = std::uint32_t;  // from 1
using FieldId = std::uint32_t;
inline constexpr TermId kNullTerm = 0;
inline constexpr WriteId kAtEntry = 0;
inline constexpr std::uint32_t kAbsent = 0xFFFFFFFFU;

/// The content of a field.
using Content = std::variant<TermId, Formula, NumberTerm>;

/// Returns false or 0.
inline Content default_like(const Content& primitive) {
  const auto* number = std::get_if<NumberTerm>(&primitive);
  return number != nullptr ? Content(literal_like(*number, 0)) : no();
}

/// A field or parameter, and what the input may hold in it.
struct Access {
  /// The targets depend on the class of an array and on the region of the holder.
  struct Targets {
    KindSet holders = kNoKind;
    KindSet admitted = kNoKind;  // null, aliases and new objects
    KindSet fresh = kNoKind;     // new objects
  };
  FieldId field = kAbsent;            // none for a parameter
  std::uint32_t owner = 0, slot = 0;  // a class that has the field, and its slot there
  Targets all{};
  std::vector<Targets> by_holder{};
  std::uint32_t step = 1;     // what it adds to the depth
  bool is_exclusive = false;  // it holds no alias
  bool is_ghost = false;
  bool may_be_known = false;  // the holder may be an allocated object or a constant
};

/// The field of `base` after a write to that field.
struct Place {
  const Access* access = nullptr;
  TermId base = kNullTerm;
  WriteId after = kAtEntry;
};

struct Term {
  /// object: null, an object that every input has, or an allocated one. select: the case whose guard holds. A read whose base
  /// is null is null, so a select as the base makes a read or write conditional.
  enum class Form : std::uint8_t { object, parameter, read, select };
  Form form = Form::object;
  KindSet kinds = kOnlyNull;
  Place place{};  // parameter, read
  TermId earlier =
      kNullTerm;  // read: the last read of the same field of the same object, if one is known
  std::uint32_t label = 0;  // object: its location, as the machine numbers it
  std::shared_ptr<const std::vector<Cell<TermId>>> cases{};
};

struct Write {
  /// published: the content that a known object had when a term first could read it. element: a part of an `Element`.
  enum class Cause : std::uint8_t { program, published, element };
  Place place;  // `after` is the write that it may hide
  Content value;
  Cause cause = Cause::program;
  KindSet kinds = kNoKind;       // of this and all earlier values of the field
  TermId published = kNullTerm;  // known objects up to this term have the field in the log
};

struct Fact {
  /// among: a is of the kinds b. is: a equals b, and b is fresh or an object.
  enum class Form : std::uint8_t { same, apart, among, is };
  Form form = Form::same;
  TermId a = kNullTerm;
  std::uint32_t b = kNullTerm;
};

/// A set of symbols in which those whose numbers are equal modulo 64 share a bit.
using SymbolMask = std::uint64_t;

/// Defines the next boolean or numeric symbol of the formulas.
struct Symbol {
  enum class Form : std::uint8_t { parameter, read, atom };
  Form form = Form::parameter;
  Content value;  // the symbol itself
  Place place{};
  Fact fact{};
};

/// A conjunct of the path condition.
struct Literal {
  /// forced: the earlier conjuncts imply it within the bounds. bound: it holds of all inputs within the bounds.
  enum class Role : std::uint8_t { test, forced, bound };
  Formula formula;
  Role role = Role::test;
};

/// An access to an array at a symbolic index. The entries before it say the same for each index; reports show this one.
struct Element {
  Place place;
  NumberTerm index;
  Content value;
  bool is_write = false;
};

/// A field, by the class that declares it.
struct FieldName {
  std::uint32_t owner = 0, slot = 0;
};

/// A call of an unfolded invariant on the heap as it is at this entry, and how it ends. Only the oracle that unfolds the
/// invariant knows what that says of the input.
struct Call {
  struct Ending {
    enum class Form : std::uint8_t { holds, fails, error };
    Form form = Form::holds;
    std::uint8_t kind = 0;    // error: the outcome, as the machine numbers it
    std::uint32_t where = 0;  // error: the expression
  };
  std::uint32_t method = 0;
  std::vector<Content> arguments{};  // the receiver first
  Ending ending{};
};

using Entry = std::variant<Term, Write, Symbol, Literal, Fact, Element, Call>;

struct TraceLink {
  Entry entry;
  std::uint32_t size;
  std::shared_ptr<TraceLink> before;

  TraceLink(Entry e, std::shared_ptr<TraceLink> b)
      : entry(std::move(e)), size(b ? b->size + 1 : 1), before(std::move(b)) {}
  TraceLink(const TraceLink&) = delete;
  TraceLink& operator=(const TraceLink&) = delete;
  ~TraceLink();  // a loop, so that a trace of any length is freed without recursion
};

}  // namespace heapsum::guard
