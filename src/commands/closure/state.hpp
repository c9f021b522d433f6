// SPDX-License-Identifier: Apache-2.0
// A state between two calls, without the names of its objects and symbols.
#pragma once

#include <compare>
#include <set>
#include <vector>

#include "constants.hpp"
#include "hashing.hpp"

namespace heapsum::closure {

/// The start of an object, or one of its fields that is not blank.
struct Cell {
  enum class Kind : std::uint8_t {
    object,    // of the class `value`, with `slot` fields
    element,   // an opaque object of that class. Its hash code follows
    statics,   // the static fields follow
    link,      // to the object with the number `value`
    constant,  // a link to one of the Constants
    literal,
    number,  // the symbol with the number `value`
    counter,
    uncertain,  // a number in a cell that may be blank (cells.hpp)
    loose,      // the same in a long array. It has its own numbering, and no order with others
    least,      // the loose cells of this array are at least `value`
    truth,
    any_truth
  };
  Kind kind;
  guard::NumberType width = guard::NumberType::int32;
  std::uint32_t slot = 0;
  std::int64_t value = 0;
  auto operator<=>(const Cell&) const = default;
};

/// The held objects, their twins, the static fields, and then the objects in breadth-first order.
using Form = std::vector<Cell>;

struct Facts {
  Relations elements{}, numbers{};
  Relations limits{};              // of the numbers beside counters, and the literals
  std::vector<HashFact> hashes{};  // sorted
  /// The numbers of the objects that were handed out, in ascending order, each with that of its twin.
  std::vector<std::pair<std::size_t, std::size_t>> handles{};
  callers::IteratorUse iterator{};  // of the detached handle

  /// Both belong to one form. A caller with more handles can do all that one with fewer can.
  [[nodiscard]] bool implies(const Facts& other) const {
    return elements.implies(other.elements) && numbers.implies(other.numbers) &&
           limits.implies(other.limits) && std::ranges::includes(hashes, other.hashes) &&
           std::ranges::includes(other.handles, handles) &&
           iterator.allows_no_more_than(other.iterator);
  }
};

struct State {
  Form form{};
  Facts facts{};  // empty if the size is above the bound
  std::uint32_t size =
      0;              // the most objects of one class in one version, beside those of initializers
  ClassId largest{};  // that class
  std::uint32_t width = 0;         // the length of the longest array with an uncertain cell
  std::uint32_t further_held = 0;  // objects, beside the first instance
  std::string_view flaw{};         // why no search can go on from it
  Held held{};                     // in the heap of the run
  /// With --inputs built: the caller keeps more than one instance, so the smaller bound applies.
  bool has_handles = false;
};

/// A field of a class. All elements of an array count as its first.
using FieldOf = std::pair<ClassId, std::uint32_t>;

struct Start {
  Run run;
  Held held{};
};

/// The fields of which states keep only the order. They go by their names, so that the next search knows them from its start.
class Counters {
 public:
  using Names = std::set<std::pair<std::string, std::string>>;
  Counters(World& world, Names& names) : world_(world), names_(names) {}

  bool has(FieldOf field);
  void add(FieldOf field);

 private:
  Names::key_type name_of(FieldOf field);

  World& world_;
  Names& names_;
  std::map<FieldOf, bool> known_{};
};

class States {
 public:
  States(World& world, Constants& constants, Counters::Names& counters)
      : world_(world), constants_(constants), counters_(world, counters), hashing_(world) {}

  /// Returns a state that covers the end of the run.
  State after(const Run& run, const Held& held, std::uint32_t bound);
  Start start_in(const Form& form, const Facts& facts);

  /// Returns whether a field has had so many values in one shape that it seems to grow without a bound. It is a counter from then
  /// on. In a pair, so are the fields that have grown in step with it, and they share a symbol.
  bool find_counters(const Form& form);

 private:
  World& world_;
  Constants& constants_;
  Counters counters_;
  Hashing hashing_;
  std::map<Form, std::map<FieldOf, std::set<std::int64_t>>> values_{};  // by shape
};

}  // namespace heapsum::closure
