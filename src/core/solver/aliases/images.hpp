// SPDX-License-Identifier: Apache-2.0
// The images of the tests on numbers and booleans under a closure. In an image, a read that meets a write is the written value,
// all other reads of one cell are one symbol, and an atom that the closure decides is a constant. So an image mentions no
// reference. A read or atom that the closure leaves open stays a free symbol, and needs a split.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/guard/trace/substitution.hpp>

#include "aliases/splits.hpp"

namespace heapsum::solver::aliases {

class Images {
 public:
  Images(Workspace& ws, guard::Terms& terms);

  /// Makes the images that are missing or stale, and lists those that have changed. Returns false if one is `false`.
  bool renew(Closure& c, std::vector<std::uint32_t>& changed);
  // These require that no image is stale.
  Split oldest_split(Closure& c);
  Split newest_split(Closure& c);
  /// Requires a closure that needs no split.
  guard::TraceOracle::Numbers substituted(const Closure& c);

 private:
  /// What the image of a node rests on.
  struct Basis {
    static constexpr std::uint64_t kNoSymbol = ~std::uint64_t{0};
    Why why = 0;
    ClassMask classes = 0;
    /// Of its open symbols: the term that each is about in the high half, and its code in the low one.
    std::uint64_t oldest = kNoSymbol, newest = 0;
    std::uint64_t round = 0;

    void add(const Basis& other);
  };
  /// What the closure says of a symbol.
  struct Reading {
    guard::Substitution::Image image;
    Why why = 0;
    ClassMask classes = 0;
    bool is_open = false;
    WriteId hit = kAtEntry;  // of an open read: the newest write that it may meet
  };
  /// One side of a comparison, in the round of its basis.
  struct Leaf {
    std::optional<guard::NumberTerm> image{};
    Basis basis{};
  };

  void start(const Closure& c);
  bool renew_stale(Closure& c, std::vector<std::uint32_t>& changed);
  bool renew_one(Closure& c, std::uint32_t test, std::vector<std::uint32_t>& changed);
  Formula image_of(Formula f, Basis& rests_on);
  std::optional<guard::NumberTerm> image_of_leaf(guard::NumberTerm t, Basis& rests_on);
  [[nodiscard]] Leaf read_leaf(guard::NumberTerm t) const;
  static Basis basis_of(const Reading& reading, const guard::Symbol& symbol, std::uint32_t code);
  [[nodiscard]] Formula condition(std::uint32_t test) const;
  [[nodiscard]] Split split_of(std::uint32_t code) const;

  guard::Substitution::Image replace(guard::NodeRef n);
  void note_basis(guard::NodeRef n);
  Basis& basis(guard::NodeRef n);
  [[nodiscard]] Reading read(const guard::Symbol& symbol) const;
  [[nodiscard]] Reading read_field(const guard::Symbol& read) const;
  [[nodiscard]] Reading read_atom(const guard::Symbol& atom) const;

  Workspace& ws_;
  const guard::Terms& terms_;
  guard::Substitution substitute_;
  const Closure* c_ = nullptr;
  std::uint64_t round_ = 0;
  std::array<std::vector<Basis>, 2> bases_;  // by node, of formulas and of numbers
  std::vector<Leaf> leaves_;                 // by node of a number
};

}  // namespace heapsum::solver::aliases
