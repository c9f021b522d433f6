// SPDX-License-Identifier: Apache-2.0
// Other forms of a state with deferred sets: its guarded location sets, its names, and one of its inputs. Each depends on the
// state alone. The machine must be the one that made the state.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include <heapsum/semantics/deferred.hpp>

namespace heapsum::semantics {

/// What an access path of a deferred state says beyond its base and field.
struct Derivation {
  struct Index {  // in place of the field
    NumberTerm term;
  };
  struct Allocated {
    Location object;
  };
  struct Select {
    std::vector<guard::Cell<Location>> cases;
  };
  struct Same {  // a truth value
    Location a, b;
  };
  struct Among {  // a truth value
    Location reference;
    std::vector<std::optional<ClassId>> classes;  // none stands for null
  };
  std::variant<std::monostate, Index, Allocated, Select, Same, Among> form{};
  std::uint32_t after = 0;  // the number of an assignment; 0: at entry
};

namespace deferred {

/// The sets that the paper's rules would have listed. A location is a term that may be fresh, and a guard is a formula over
/// equations between terms. If the heap is small, no cell is dead.
struct Expansion {
  Config
      state;  // its heap, roots and result are listed; its trace defines the atoms of their guards
  std::vector<guard::TermId> terms;  // by input location
  std::vector<LocationSet> sets;     // by term of the deferred state
  std::optional<Heap> at_entry{};
  std::vector<Formula> shared{};  // long parts that many guards have
};
enum class Moment : std::uint8_t { entry, now };
/// From the entry on, it also has the heap `at_entry`.
Expansion expanded(const Machine& machine, Config c, Moment from = Moment::now);
/// Returns only what the log of writes does not say: the locations, the sets of the written terms, and the bounds on the lengths
/// of arrays. The guards of locations after the last array are `true`, and the heap is not listed. It has no location and no set
/// if the path can name neither an array nor an allocated object.
Expansion expanded_beside_log(const Machine& machine, Config c);

/// Returns how many of the state's terms are not known to equal an earlier one or an object.
std::size_t uncertain_terms(const Machine& machine, Config& c);

struct Assignment {
  AccessPathPtr place;
  Value value;
};

/// Gives each term, symbol and location of `shown` an access path, and returns the writes in order. The fields of an allocated
/// object appear where a term first could read them, or at the end. A write that the next one to its field hides is left out.
std::vector<Assignment> add_names(const Machine& machine, const Config& ended, Expansion& shown);

/// An order of targets. smallest: null, the aliases in order, a new object. unshared: a new object, null, the aliases in order.
enum class Shape : std::uint8_t { smallest, unshared };
/// Returns a state with one shape of the input, as lazy initialization has it, for explore::witness. Each reference has its first
/// possible target. Returns nothing if a query stays open.
std::optional<Config> first_shape(const Machine& machine, Config c, Shape order = Shape::smallest);

}  // namespace deferred
}  // namespace heapsum::semantics
