// SPDX-License-Identifier: Apache-2.0
// The search for an input that takes a path and satisfies an invariant. The plain search, the invariant's tree and the graph of
// segments take turns (heapsum/explore/completions.hpp). The caller gives out the turns, so that several searches can alternate.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <heapsum/explore/completions.hpp>

#include "completions/fit.hpp"

namespace heapsum::explore {

class SegmentGraph;

class InputSearch {
 public:
  /// The work of a query's first turn. Each further turn should be twice as long.
  static constexpr std::uint64_t kFirstTurn = 64;

  struct Setting {
    std::size_t given;  // objects that are there from the start
    const guard::Terms& terms;
    const Budget& budget;
    std::uint64_t first_list;
  };
  /// Takes states at the invariant's entry, and returns those from which the search starts.
  using Start = std::function<std::vector<semantics::Config>(std::vector<semantics::Config>)>;

  InputSearch(semantics::Machine& machine, const Setting& setting, Start start = std::identity{});
  ~InputSearch();
  InputSearch(const InputSearch&) = delete;
  InputSearch& operator=(const InputSearch&) = delete;

  /// Starts a query, and returns whether there is such an input if that takes no search. The state outlives the query.
  std::optional<bool> ask(const semantics::Config& c, Result& note);
  /// Searches for one turn, and returns the answer if it has one. Marks c unsure where a yes rests on an `unknown`.
  std::optional<bool> go_on(semantics::Config& c, std::uint64_t turn, Result& note);
  /// As Completions::completed.
  std::optional<semantics::Config> completed(const semantics::Config& c, Result& note);
  /// Another search has been faster than the tree.
  void shorten_turns_of_tree();

  /// The tree begins once the queries have cost much.
  [[nodiscard]] bool has_tree() const;
  /// One unit costs about as much as a candidate.
  [[nodiscard]] std::uint64_t work() const;
  /// It counts no queries and no refusals.
  [[nodiscard]] const Searches& searches() const { return searches_; }

 private:
  struct List;

  bool is_remembered(const semantics::Config& c);
  bool is_refuted_by_element(const semantics::Config& c, Result& note);
  void remember(semantics::Config completed);
  std::optional<semantics::Config> of_a_shape(const semantics::Config& c, Result& note);
  bool first_below(const semantics::Config& c, const Keep& keep, std::uint64_t most_candidates,
                   Result& search, std::optional<semantics::Config>& found);
  void go_on_with_list();
  void begin_list();
  /// Candidates without those of the list and of the segments.
  [[nodiscard]] std::uint64_t of_questions() const;
  bool run(std::vector<semantics::Config> start, const Keep& keep, std::uint64_t most_candidates,
           Result& search, const std::function<bool(const semantics::Config&)>& on_input);

  semantics::Machine& machine_;
  Start start_;
  std::size_t given_;
  const guard::Terms& terms_;
  const Budget& budget_;
  std::vector<KnownInput> found_;           // for the states before, the last first
  std::unique_ptr<SegmentGraph> segments_;  // once a path has met an array of references
  std::unique_ptr<List> list_;              // once questions have cost much
  std::uint64_t next_list_;                 // after so many candidates
  Searches searches_{};
};

}  // namespace heapsum::explore
