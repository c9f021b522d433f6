// SPDX-License-Identifier: Apache-2.0
// Is there an input that takes a path so far and satisfies an invariant? [lissa]
//
// The invariant runs from the input as the path knows it, by the same policy: what the path has not looked at is decided where the
// invariant reads it, numbers stay formulas beside those of the path. Depth first, until one way says yes. So a path whose shape
// and numbers do not fit together is found out too.
//
// A query with the answer no costs a walk through all inputs that the path admits. So that search takes turns with a walk through
// the invariant's execution tree, which all queries share (src/core/explore/completions/shape_tree.hpp). Where the input has an array of
// references, such as the buckets of a hash table, that tree is too large, and a graph of the array's elements gets turns too
// (src/core/explore/completions/segment_graph.hpp). If the invariant checks several structures, the later ones are also searched without
// the earlier ones (src/core/explore/completions/later_structures.hpp).
//
//   differs: LISSA decides numbers too, one candidate after the other, and forgets the path's own constraints on them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include <heapsum/explore/engine.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::explore {

class InputSearch;
class LaterStructures;

/// What was asked, for people.
struct Searches {
  std::uint64_t questions = 0;
  std::uint64_t remembered = 0;  // of these, answered by an input that was found for another state
  std::uint64_t refused = 0;     // of these, without such an input
  std::uint64_t by_element = 0;  // of those refused, by what the elements of arrays may be
  std::uint64_t candidates = 0;  // ways through the invariant that were followed to their end
  std::uint64_t by_later_structure = 0;  // of those refused, without the first structures
};

class Completions {
 public:
  /// Before so many candidates no list of shapes is begun.
  static constexpr std::uint64_t kFirstList = 10'000;

  /// The machine's program assumes the invariant and ends (syntax::assumptions_alone). It and the budget outlive this.
  Completions(semantics::Machine& machine, const syntax::Program& program,
              const guard::Terms& terms, const Budget& budget,
              std::uint64_t first_list = kFirstList);
  ~Completions();
  Completions(const Completions&) = delete;
  Completions& operator=(const Completions&) = delete;

  /// Is there such an input? Marks c unsure where that rests on an `unknown`.
  bool has_one(semantics::Config& c, Result& note);

  /// The state after the invariant, which knows of the input what c knows and more; none where there is no such input within the
  /// bounds. Then what the bounds and what is not supported kept out is noted; and errors of the invariant always.
  std::optional<semantics::Config> completed(const semantics::Config& c, Result& note);

  [[nodiscard]] Searches searches() const;
  /// Returns the steps of the searches for later structures, which have a machine of their own.
  [[nodiscard]] std::uint64_t further_steps() const;

 private:
  std::unique_ptr<InputSearch> whole_;
  std::unique_ptr<LaterStructures> later_;
  std::uint64_t questions_ = 0, refused_ = 0;
};

}  // namespace heapsum::explore
