// SPDX-License-Identifier: Apache-2.0
// The search of one thread: the loop of both explore()s.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/explore/workers.hpp>

namespace heapsum::explore {

/// Are the positions of states kept? They cost something, and one thread alone does not need them.
enum class Track : std::uint8_t { nothing, positions };

class Search;

/// What a search asks and tells on its way.
struct SearchHooks {
  std::function<void(const Position&, const semantics::Config&)> on_path;
  std::function<bool(Search&)> go_on;  // asked now and then; the search stops where it says no
  Keep keep;                           // unset: all
  std::optional<std::uint64_t> most_steps{};  // go_on is asked then, if not before
  /// Called when each state that is left waits, and has not been stepped since the fork at which it turned.
  std::function<void(Search&)> between_paths{};
};

class Search {
 public:
  Search(semantics::Machine& machine, Frontier& frontier, Track track, SearchHooks hooks)
      : machine_(machine),
        frontier_(frontier),
        joins_(frontier.joins()),
        track_(track),
        hooks_(std::move(hooks)) {}

  /// The initial states, to be explored in their order.
  void begin(std::vector<semantics::Config> start);
  /// True where nothing is left.
  bool run();
  /// Takes the state that would be explored last.
  std::optional<Waiting> give_away();
  /// Explores until more than one state waits, or none. False where it was stopped. Requires: at most one waits, or `begin` came last.
  bool run_to_fork();
  /// Takes all waiting states, in their order. Requires: positions are kept, and no episode is under way.
  std::vector<Waiting> take_all();
  /// The states are next, in their order.
  void add(std::vector<Waiting> states);
  /// Walks a way again from the deepest of the states that is on it. Nothing where it was stopped. Requires: no state waits.
  /// `trail` has states at the turns of the last way that was walked, and is updated.
  std::optional<Waiting> replay(std::vector<Waiting> from, const Way& way,
                                std::vector<Waiting>& trail);
  /// Follows the last waiting state to the end of its path, that many times or until it does not fork. Returns false if it was stopped.
  /// Requires: one state waits, and the frontier joins none.
  bool unroll(std::size_t links);

  [[nodiscard]] const Result& result() const { return result_; }
  /// Counting begins again.
  Result take_result() {
    next_look_ = 0;
    return std::exchange(result_, {});
  }
  [[nodiscard]] std::size_t waiting() const { return frontier_.size(); }

 private:
  /// From a fork whose sides may be joined until all of them have ended or can be joined no more. For positions that is one fork,
  /// whose successors are the paths that end in it, then the states that are left.
  struct Episode {
    Position at;
    std::size_t below = 0;  // states that waited before
    std::uint32_t successors = 0;
    Position next() { return at.turned(++successors); }
  };
  enum class Until : std::uint8_t { end, fork };

  Waiting take();
  bool follow_next(Until until);
  bool end_episode();
  bool follow(Waiting& w, Until until);
  bool advance(semantics::Config& c);
  [[nodiscard]] std::uint64_t most_steps() const;
  bool fork(Waiting& here);
  bool keeps(semantics::Config& c);
  void finish(Waiting& w);

  semantics::Machine& machine_;
  Frontier& frontier_;
  bool joins_;
  Track track_;
  SearchHooks hooks_;
  std::uint64_t next_look_ = 0;           // so many steps
  std::size_t shared_depth_ = 0;          // joins_: of the continuations after the last step
  std::vector<semantics::Config> forks_;  // of the last step
  std::vector<Waiting> others_;           // the same, with their positions
  std::optional<Episode> episode_;
  Result result_;
};

}  // namespace heapsum::explore
