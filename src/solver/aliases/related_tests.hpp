// SPDX-License-Identifier: Apache-2.0
// Finds the images that share symbols with some others, directly or through each other, without a pass over all tests of a long
// path. An index by symbol serves the images that are their tests, and a closure lists the rest.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include <heapsum/base/sparse_table.hpp>

#include "aliases/closure.hpp"
#include "support.hpp"

namespace heapsum::solver::aliases {

class RelatedTests {
 public:
  RelatedTests(Workspace& ws, const guard::Terms& terms) : ws_(ws), supports_(terms) {}

  /// Returns the seeds and their relatives in ascending order, or nothing where the index does not pay.
  std::span<const std::uint32_t> of(const Closure& c, std::span<const std::uint32_t> seeds);

 private:
  struct Indexed {
    std::uint64_t serial;
    Supports::SetId symbols;
  };

  void follow_view();
  static std::uint32_t key(Unknown u) { return 2 * u.index() + (u.is_number() ? 1 : 0); }
  void add(const Closure& c, std::uint32_t test);
  void add_unaltered(const Closure& c);
  void add_altered(const Closure& c);

  Workspace& ws_;
  Supports supports_;
  std::vector<Indexed> indexed_;                   // by test
  std::vector<std::vector<std::uint32_t>> users_;  // by symbol: the tests that have it
  std::uint32_t unindexed_ = 0;                    // tests with too many symbols

  SparseTable<std::uint8_t> is_found_, is_reached_;  // by test, and by symbol
  std::vector<std::uint32_t> found_, waiting_;       // tests, and symbols
  bool is_too_wide_ = false;
};

}  // namespace heapsum::solver::aliases
