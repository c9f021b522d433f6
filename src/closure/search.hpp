// SPDX-License-Identifier: Apache-2.0
// One search on one surface. search.cpp has the fixpoint, bounds.cpp the steps that widen it, moves.cpp the successors of a state,
// call_ends.cpp the exceptions of its calls, covered.cpp what holds although the class is open, and differences.cpp what a pair adds.
#pragma once

#include "failures.hpp"
#include "guards.hpp"
#include "operands.hpp"
#include "results.hpp"

namespace heapsum::closure {

/// What the searches for one request share.
struct Shared {
  const Request& request;
  Failures failures;
  std::set<std::string> held;                        // classes
  task::Work work = 0;                               // of the earlier searches
  bool has_one_bin = false;                          // as in OpaqueSteps
  std::set<std::string> held_by_old{request.owner};  // those classes that are not only of twins
  Covered covered{};                                 // the best so far
  Counters::Names counters{};
  std::set<std::string> costly{};     // as in Evidence
  bool has_difference = false;        // a JVM has confirmed it
  std::size_t replays_with_null = 0;  // of differences
};

class Search {
 public:
  Search(Shared& shared, const Surface& surface, std::shared_ptr<const programs::Target> menu)
      : shared_(shared), surface_(surface), world_(surface, std::move(menu), request_.budget) {}

  /// The evidence is void if the held classes have grown, or if tables are to have one bin.
  Evidence evidence() &&;

 private:
  /// The two bounds on size.
  struct Sizes {
    std::uint32_t nodes = 0, with_handles = 0;
    auto operator<=>(const Sizes&) const = default;
  };
  struct Step {
    enum Kind : std::uint8_t { size, handles, careless } kind;
    enum class Aim : std::uint8_t {
      coverage,   // some code has not run, or no call has seen a write
      claim,      // the smaller bound catches up
      spare_work  // the search has been cheap
    } aim;
  };
  /// The work of the steps so far.
  struct Widening {
    task::Work of_size = 0, of_handles = 0, of_careless = 0;
    task::Work last_of_size = 0;
    task::Work in_vain = 0;                 // on the sizes above the next
    std::uint32_t useful_size = kNodes;     // the largest at which code has run for the first time
    bool has_grown_for_spare_work = false;  // the smaller bound then follows
  };
  /// A claim for a smaller size would hardly be one for a state that holds an element.
  static constexpr std::uint32_t kLeastClaimed = 2;

  // search.cpp
  Evidence explore();
  /// Returns false if the search was stopped, has to start again, or has reached that work.
  bool drain(Frontier::Scope scope, std::optional<task::Work> until = {});
  void limit_to_seen_writes(Evidence& to) const;
  [[nodiscard]] Evidence so_far();
  void add_grounds(Evidence& to) const;
  [[nodiscard]] std::string bound_of_containers() const;
  [[nodiscard]] bool has_unreached_lines() const;
  [[nodiscard]] bool needs_careless_states() const;
  [[nodiscard]] bool has_obstacle() const;
  [[nodiscard]] bool is_void() const {
    return must_restart_ || shared_.held.size() > classes_ || paths_.opaque().needs_one_bin();
  }
  [[nodiscard]] task::Work work() const {
    return shared_.work + shared_.failures.work() + world_.work();
  }
  /// Once there is a reason, it stays.
  std::string_view reason_to_stop();
  void note(const Member& m, Obstacle obstacle);
  void note(Obstacle obstacle);
  [[nodiscard]] bool is_driven(const Member& m) const;
  [[nodiscard]] bool has_never_run(const Member& m) const;
  /// Returns the obstacles that only the end of a search shows: exceptions that are refusals only if a member never returns.
  [[nodiscard]] std::vector<Obstacle> obstacles_of_throws() const;

  // bounds.cpp
  /// Returns the evidence of the widest bounds at which the search has ended without an obstacle.
  Evidence widened(Evidence ended);
  [[nodiscard]] std::optional<Step> next_step(const Widening& done) const;
  /// Returns whether the step has ended.
  bool take(Step step, Frontier::Scope scope, Widening& done);
  void keep_failing_states(Evidence& ended) const;

  // covered.cpp
  void note_covered(const std::set<const Member*>& called, Sizes sizes);
  void note_stored(const Move& move, const Form& after);
  void add_needed_members(Evidence& to) const;
  void note_plain_progress();
  [[nodiscard]] Frontier::HeadStart head_start() const;
  void note_lost_state(const Move& by, Obstacle obstacle);

  // moves.cpp
  void enter(std::size_t state);
  void expand(Frontier::Turn turn);
  bool keeps_invariants(std::size_t state);
  bool is_due(const Member& m);
  bool may_wait(const Move& move);
  bool is_in_turn(const Move& move, Frontier::Turn turn);
  void call(Move move);
  void make(const Move& move);
  std::vector<Run> ends_of(const Move& move, const Start& start);
  /// Returns the paths without an obstacle.
  std::vector<Run> paths_of(const Move& move);
  void note_obstacle(const Run& run, const Move& move);
  bool has_new_constants(Run& run);
  void go_on(Run& run, Move move);
  /// Returns the object that the caller keeps after the call, or null.
  Location kept_result(const Run& run, const Move& move);
  /// Returns whether the caller can keep the object and use it.
  bool hand_out(const Run& run, const Move& move, Location object);
  bool is_only_read(const Run& run, Location handle, Reach reach);
  /// Adds the state with these roots, and those in which the caller also keeps a handle that they do not reach.
  void keep(const Run& run, const Move& move, const Held& roots, Location result = {});
  /// Returns the objects that the state holds.
  Held add(const Run& run, const Move& move, const Held& roots, Location result);
  Held add_state(const Run& run, Move move, State state, Location result);
  /// The state has an array of that length with uncertain cells.
  bool admits_width(const Run& run, const Move& move, std::uint32_t width);
  void follow_iterators(const Run& run, const Held& held, Location result, Move& move,
                        Facts& facts);
  [[nodiscard]] callers::IteratorUse use_after(const Move& move, Location handle,
                                               Location result) const;

  // call_ends.cpp
  /// The failures of the move count.
  [[nodiscard]] bool is_judged(const Run& run, const Move& move) const;
  [[nodiscard]] bool continues_plain_loop(const Move& move) const;
  void note_end(const Run& run, const Move& move);
  void note_throw(const Run& run, const Move& move);
  /// An iterator documents that it throws this, and a writer of its structure throws it too in the state of the run.
  bool is_refused_like_writers(const Run& run, const Move& move, const report::Cause& cause);
  /// Each path of a call of the writer throws, and some throw this.
  bool refuses(const Member& writer, const Start& start, const std::string& thrown);
  /// Adds the failures of the members that needed a query, and have none.
  void add_unguarded();
  bool stores_element(const Failures::Moves& moves);

  // differences.cpp
  /// Returns false if the search does not go on from this end of a call.
  bool compare_versions(Run& run, Move& move);
  bool is_confirmed(const Move& last, OtherVersion::Caller caller);
  /// Repeats the moves without forgetting anything. Returns the first run whose last call differs, with that on its path.
  std::optional<Run> repeated(const Start& start, std::span<const Move* const> moves,
                              task::Work most);
  void add_pair_evidence(Evidence& to) const;

  Shared& shared_;
  const Request& request_ = shared_.request;
  const Surface& surface_;
  const std::size_t classes_ = shared_.held.size();
  const bool are_apart_ = surface_.keeps_objects_apart();
  const bool has_room_for_objects_ = surface_.has_room_for_objects();
  World world_;
  Constants constants_{world_};
  States states_{world_, constants_, shared_.counters};
  Paths paths_{world_};
  Operands operands_{world_, paths_};
  Frontier frontier_{};
  Start start_{{world_.start()}};  // of the state that is being expanded
  std::uint32_t bound_ = kNodes;
  Sizes sizes_{};            // up to which every state has had its turn
  std::uint32_t width_ = 0;  // the bound on State::width, once a state has exceeded kNodes
  bool has_cut_width_ = false;
  task::Work work_alone_ = 0;         // on the states without handles
  std::set<std::size_t> at_bound_{};  // the states with a successor beyond it
  task::Work most_work_ = request_.most_work;
  std::optional<task::Work> work_at_bug_{};
  std::map<const Member*, task::Work> in_vain_{};
  std::map<const Member*, std::string>
      only_throwing_{};  // what a callee throws; empty once the member has returned
  /// Exceptions by which a member may only say that it is never supported.
  std::map<const Member*, std::string> unless_returning_{};
  /// The `remove` of an iterator with the member that has returned it, where it returns in a plain loop, and where it is unsupported.
  std::set<std::pair<const Member*, const Member*>> removing_{}, not_removing_{};
  std::set<const Member*> writing_tests_{};  // of iterators
  Guards guards_{};
  /// The exceptions that are bugs by their label unless a query guards the call, by Member::shown.
  std::multimap<std::string, std::pair<report::Cause, Move>> unguarded_{};
  std::set<std::string> inert_{}, bounded_{}, attached_{};  // classes
  std::set<const Member*> called_{}, called_plainly_{};
  std::set<const Member*> building_{}, storing_{};  // an instance, an element
  Sizes plain_sizes_{};  // up to these, the plain members have run in all their states
  bool has_lost_state_ = false, has_lost_plain_state_ = false;
  std::map<const Member*, std::pair<std::size_t, std::size_t>>
      differing_{};  // the number of states in which it may differ, and the last of them
  std::set<std::string> orders_{}, containers_{};  // that were made as arguments
  bool must_restart_ = false;
  bool has_nulls_ = false, has_iterators_ = false;  // the careful caller has left something out
  bool has_left_null_ = false;                      // a call with null waits for a later turn
  std::string_view stop_{};
  Evidence found_{request_.owner};
};

}  // namespace heapsum::closure
