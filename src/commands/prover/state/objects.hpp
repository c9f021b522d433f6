// SPDX-License-Identifier: Apache-2.0
// References and their classes.
//
// An object is an integer. Null is 0, an input is positive, and the object that is allocated at time t is -t * kGap. The gap
// from that number of a loop's time upwards stands for what its earlier iterations allocated: the *born* objects. Those between -kGap and 0
// are immutable, and count as older than all allocations. A formula has fewer terms than a gap has numbers, so no gap is too small.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include <heapsum/syntax/ast.hpp>

#include "formulas/terms.hpp"

namespace heapsum::prover {

inline constexpr Wide kGap = Wide{1} << 24, kLastInput = Wide{1} << 30;

inline Sort any_reference(Time time) { return reference_in({-time * kGap, kLastInput}); }

/// `stored` only marks a class that is there as `input` too: the program knew the object's type when it stored it.
enum class Source : std::uint8_t { input, allocated, stored };

struct Kind {
  syntax::ClassId of;
  Source source;
  auto operator<=>(const Kind&) const = default;
};

/// An interned set of kinds. The default is the empty one.
using Kinds = Id<struct KindsTag>;

struct Value {
  Term term = kNoTerm;
  Kinds kinds{};  // on the paths that compute it, a reference is null or has one of these
  bool operator==(const Value&) const = default;
};

class Objects {
 public:
  /// The static fields of the classes `initialised` get their values from the program, and not from the input.
  Objects(const syntax::Program& program, Terms& terms,
          const std::set<syntax::ClassId>& initialised);

  Kinds kinds(std::vector<Kind> all);
  [[nodiscard]] const std::vector<Kind>& operator[](Kinds set) const { return *sets_[set.index()]; }
  Kinds joined(Kinds a, Kinds b) { return combined(Combination::joined, a, b); }
  Kinds common(Kinds a, Kinds b) { return combined(Combination::common, a, b); }
  Kinds without(Kinds a, Kinds b) { return combined(Combination::without, a, b); }
  Kinds only(Kinds set, Source source);
  /// Returns the members of the set that have this source, with another one.
  Kinds recast(Kinds set, Source from, Source to);
  /// Returns all kinds of the class and of its subtypes.
  Kinds subtypes(syntax::ClassId of);
  Kinds every_kind();
  /// Takes classes that a lawful element stands for. Those that the input has only in an array of a subtype become such elements.
  void leave_out_covariant(const std::set<syntax::ClassId>& values);
  /// Returns what an input of the type may be.
  Kinds inputs(syntax::Type type);

  /// Returns the one object with this number.
  Value constant(Wide number, Kind kind, Time time = 0);
  /// Returns an object of no class of the program. It is the content of the cells that no model reads.
  Value blank();
  /// Returns the sort of references that exist at this time.
  Sort references(Kinds kinds, Time time);
  /// Adds the fact that the term is null or has one of the kinds, where the condition holds.
  Value typed(Term term, Kinds kinds, Term condition = kTrue);

  Term is_null(Value v);
  /// Is false for null.
  Term is_among(Term object, Kinds kinds);
  Term is_among(Value v, Kinds kinds);
  /// Requires that one of the two is not null.
  Term same_object(Value a, Value b);
  Term is_born(Term object, Time loop);
  Term is_older(Term object, Time loop);

  /// Returns the object and the kinds of a term that is_among has made.
  [[nodiscard]] std::optional<Value> class_test(Term test) const;

 private:
  enum class Combination : std::uint8_t { joined, common, without };

  Kinds combined(Combination how, Kinds a, Kinds b);
  Term has_class_among(Term object, Kinds kinds);

  const syntax::Program& program_;
  Terms& t_;
  std::set<syntax::ClassId> of_input_, left_out_;
  const Symbol class_of_;
  std::map<std::vector<Kind>, Kinds> index_;
  std::vector<const std::vector<Kind>*> sets_;
  std::map<std::tuple<Combination, Kinds, Kinds>, Kinds> combinations_;
  std::map<std::tuple<Kinds, Source, Source>, Kinds> recasts_;
  std::unordered_map<syntax::ClassId, Kinds> subtypes_, inputs_;
  std::unordered_map<Term, Kind> constants_;
  std::unordered_map<Kinds, Symbol> testers_;
  std::unordered_map<Term, Value> tests_;
};

}  // namespace heapsum::prover
