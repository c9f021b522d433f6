// SPDX-License-Identifier: Apache-2.0
#include "completions/input_search.hpp"

#include <algorithm>
#include <limits>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include <heapsum/semantics/unbound.hpp>

#include "completions/segment_graph.hpp"
#include "completions/shape_tree.hpp"
#include "search.hpp"
#include "spent.hpp"

namespace heapsum::explore {

using semantics::Config;
using semantics::OutcomeKind;
using semantics::PolicyName;

namespace {

/// The work of a query's first look at the tree.
constexpr std::uint64_t kFirstLook = 8;
/// The tree's turn lasts so many quarters of the plain search's, depending on which of them has answered lately.
constexpr std::uint64_t kLeastShare = 1, kEvenShare = 4, kGreatestShare = 128;
constexpr std::size_t kMostAnswerBytes = 64'000'000, kBytesOfAnswer = 300;
constexpr std::uint64_t kNoList = std::numeric_limits<std::uint64_t>::max();

/// Of an answer no, what others than the invariant had a part in.
void note_reservations(const Result& search, Result& note) {
  for (const OutcomeKind kind : {OutcomeKind::cut, OutcomeKind::unsupported})
    if (const std::uint64_t paths = search.count(kind); paths > 0) note.ended[kind] += paths;
  for (const auto& [cut, paths] : search.cuts) note.cuts[cut] += paths;
  note.heaps_left_out |= search.heaps_left_out;
  note.arrays_left_out |= search.arrays_left_out;
}

/// Of a policy whose states are of one shape each.
bool decides_shapes(PolicyName policy) {
  return policy == PolicyName::lazy || policy == PolicyName::lazier ||
         policy == PolicyName::lazier_sharp;
}

/// The tree measures chains in the invariant's order, not in the path's. So it begins early only if --k is not the tighter bound.
std::uint64_t first_tree(const semantics::Machine& machine, std::uint64_t first_list) {
  constexpr std::uint64_t kEarly = 256;
  if (first_list == kNoList || !decides_shapes(machine.policy_name())) return kNoList;
  std::uint32_t most_objects = 0;
  for (const std::uint32_t n : machine.bounds().scope)
    if (n != semantics::kUnbounded) most_objects = std::max(most_objects, n);
  const bool is_by_scope = most_objects > 0 && machine.bounds().k > most_objects;
  return is_by_scope ? std::min(first_list, kEarly) : first_list;
}

}  // namespace

/// The shapes that satisfy the invariant, as far as queries have needed them, and the current query.
struct InputSearch::List {
  using Stand = ShapeTree::Walk::Stand;
  /// A leaf that has completed a shape, or the reservations if none agrees with it.
  using Answer = std::variant<ShapeTree::NodeId, Result>;
  enum class Wanted : std::uint8_t { verdict, state };

  struct Query {
    Query(const semantics::Machine& machine, ShapeTree& tree, const Config& c, Wanted what)
        : shape(machine, c), walk(tree, shape), wanted(what) {}
    Shape shape;
    ShapeTree::Walk walk;
    Wanted wanted;
    Stand stand = Stand::paused;
    std::uint64_t most_work = 0;  // of the tree, at the end of this turn
    bool has_met_leaf = false;
    std::optional<bool> verdict{};
    Result reservations{};
  };

  ReadFields read{};
  std::optional<ShapeTree> tree{};
  std::optional<Query> query{};
  std::unordered_map<std::u32string, Answer> answers{};  // by Shape::key
  std::size_t bytes = 0;
  std::uint64_t share = kGreatestShare;

  /// Starts a query, which may get its verdict from an earlier one.
  void ask(const semantics::Machine& machine, const Config& c, Wanted wanted) {
    query.reset();
    if (!tree || !c.path.model()) return;
    query.emplace(machine, *tree, c, wanted);
    query->most_work = tree->work() + kFirstLook;
    const auto at = answers.find(query->shape.key(read));
    if (wanted == Wanted::state || at == answers.end()) return;
    if (const auto* reservations = std::get_if<Result>(&at->second)) {
      query->reservations = *reservations;
      query->verdict = false;
    } else if (tree->completes(std::get<ShapeTree::NodeId>(at->second), query->shape)) {
      query->verdict = true;
    }
  }

  void store(Answer answer) {
    if (!query) return;
    std::u32string key = query->shape.key(read);
    if (bytes > kMostAnswerBytes) {
      answers.clear();
      bytes = 0;
    }
    const std::size_t size = kBytesOfAnswer + key.capacity() * sizeof(char32_t);
    if (answers.insert_or_assign(std::move(key), std::move(answer)).second) bytes += size;
  }

  /// Returns the tree's verdict, if it has one, and notes the reservations.
  std::optional<bool> verdict(Result& note) const {
    if (!query || !query->verdict) return std::nullopt;
    note.invariant_in_error += query->walk.reservations().invariant_in_error;
    if (!*query->verdict) note_reservations(query->reservations, note);
    return query->verdict;
  }

  struct Found {
    bool exists = false;
    std::optional<Config> state{};
  };

  void halve_share() { share = std::max(share / 2, kLeastShare); }

  /// The tree, the plain search and the segments get one turn each, until one of them has the answer.
  std::optional<Found> in_turns(InputSearch& all, const Config& c, Wanted wanted,
                                std::uint64_t turn, Result& note) {
    if (query) {
      // The plain search prunes by the path's numbers, and the tree does not.
      if (tree->has_conditions()) share = std::min(share, 2 * kEvenShare);
      query->most_work = tree->work() + turn * share / kEvenShare;
      std::optional<Config> state = all.of_a_shape(c, query->reservations);
      if (const auto exists = verdict(note)) {
        share = std::min(2 * share, kGreatestShare);
        return Found{*exists, std::move(state)};
      }
    }
    Result search;
    std::optional<Config> state;
    const std::uint64_t most = tree ? all.of_questions() + turn : all.next_list_;
    if (all.first_below(c, {}, most, search, state) || spent(all.budget_, 0, 0) != Stop::finished) {
      if (query) halve_share();
      note.invariant_in_error += search.invariant_in_error;
      if (!state) note_reservations(search, note);
      return Found{state.has_value(), std::move(state)};
    }
    if (!tree) {
      all.begin_list();
      ask(all.machine_, c, wanted);
    }
    if (wanted == Wanted::verdict && all.is_refuted_by_element(c, note)) return Found{};
    return std::nullopt;
  }
};

InputSearch::InputSearch(semantics::Machine& machine, const Setting& setting, Start start)
    : machine_(machine),
      start_(std::move(start)),
      given_(setting.given),
      terms_(setting.terms),
      budget_(setting.budget),
      list_(std::make_unique<List>()),
      next_list_(first_tree(machine, setting.first_list)) {}

InputSearch::~InputSearch() = default;

std::optional<bool> InputSearch::ask(const Config& c, Result& note) {
  list_->ask(machine_, c, List::Wanted::verdict);
  go_on_with_list();
  if (const auto exists = list_->verdict(note)) {
    if (*exists) ++searches_.remembered;
    return exists;
  }
  if (is_remembered(c)) return ++searches_.remembered, true;
  if (is_refuted_by_element(c, note)) return false;
  return std::nullopt;
}

std::optional<bool> InputSearch::go_on(Config& c, std::uint64_t turn, Result& note) {
  auto answer = list_->in_turns(*this, c, List::Wanted::verdict, turn, note);
  if (!answer) return std::nullopt;
  auto& [exists, found] = *answer;
  if (!found) return exists;
  if (found->is_unsure()) c.unsure = guard::yes();
  if (!found->is_unsure() && found->path.model()) remember(*std::move(found));
  return true;
}

void InputSearch::shorten_turns_of_tree() { list_->halve_share(); }

bool InputSearch::has_tree() const { return list_->tree.has_value(); }

std::uint64_t InputSearch::work() const {
  return of_questions() + (list_->tree ? list_->tree->work() : 0);
}

bool InputSearch::is_remembered(const Config& c) {
  const auto at = std::ranges::find_if(found_, [&](const KnownInput& known) {
    return known.fits(c, terms_, machine_.bounds(), given_);
  });
  if (at == found_.end()) return false;
  std::rotate(found_.begin(), at, at + 1);
  return true;
}

bool InputSearch::is_refuted_by_element(const Config& c, Result& note) {
  if (!decides_shapes(machine_.policy_name())) return false;
  if (!segments_) {
    // Fields of one class need not be buckets, so they get a graph only once the plain search has cost much.
    using enum SegmentGraph::Buckets;
    const bool has_elements = SegmentGraph::is_for(machine_, c, elements);
    if (!has_elements && !(list_->tree && SegmentGraph::is_for(machine_, c, fields))) return false;
    segments_ =
        std::make_unique<SegmentGraph>(machine_, start_(semantics::start_on_demand(machine_)),
                                       budget_, has_elements ? elements : fields, list_->read);
  }
  const std::uint64_t before = segments_->candidates();
  segments_->keep_up_with(work());
  searches_.candidates += segments_->candidates() - before;
  Result reservations;
  const SegmentGraph::Refuted refuted = segments_->refutes(c, reservations);
  if (refuted == SegmentGraph::Refuted::no) return false;
  ++searches_.by_element;
  note_reservations(reservations, note);
  if (refuted == SegmentGraph::Refuted::by_shape) list_->store(std::move(reservations));
  return true;
}

void InputSearch::remember(Config completed) {
  constexpr std::size_t kRemembered = 32;
  if (found_.size() == kRemembered) found_.pop_back();
  found_.insert(found_.begin(), KnownInput(std::move(completed)));
}

std::optional<Config> InputSearch::completed(const Config& c, Result& note) {
  list_->ask(machine_, c, List::Wanted::state);
  for (std::uint64_t turn = kFirstTurn;; turn *= 2)
    if (auto answer = list_->in_turns(*this, c, List::Wanted::state, turn, note))
      return std::move(answer->state);
}

/// The tree's turn. Where a leaf does not settle the query, the invariant runs on c's input with the decisions of that leaf.
std::optional<Config> InputSearch::of_a_shape(const Config& c, Result& note) {
  List::Query& query = *list_->query;
  const Keep has_shape = [&](Config& side, Result& search) {
    search.heaps_left_out |= !side.heaps_left_out.is_false();
    return !side.path.model() || list_->tree->match(query.walk.leaf(), Shape(machine_, side));
  };
  for (go_on_with_list(); !query.verdict && query.stand == List::Stand::at_leaf;
       go_on_with_list()) {
    Result search;
    std::optional<Config> found;
    if (!first_below(c, has_shape, kNoList, search, found)) break;
    if (found) {
      query.verdict = true;
      return found;
    }
    note_reservations(search, note);
    constexpr std::uint64_t kStepsOfUnit = 64;  // dear, since no other query gains from this run
    query.most_work -= std::min(query.most_work, 1 + search.steps / kStepsOfUnit);
    query.stand = List::Stand::paused;
  }
  return std::nullopt;
}

/// Depth first, until the invariant is true. False where neither that nor the end came before so many candidates in all.
bool InputSearch::first_below(const Config& c, const Keep& keep, std::uint64_t most_candidates,
                              Result& search, std::optional<Config>& found) {
  std::vector<Config> start;
  start.push_back(machine_.start_again(c));
  const auto on_input = [&](const Config& ended) {
    found = ended;
    return false;
  };
  return run(start_(std::move(start)), keep, most_candidates, search, on_input) || found;
}

/// Walks on to the next leaf, within the turn.
void InputSearch::go_on_with_list() {
  if (!list_->query || list_->query->verdict || list_->query->stand != List::Stand::paused) return;
  List::Query& query = *list_->query;
  const ShapeTree& tree = *list_->tree;
  const std::uint64_t before = tree.candidates();
  query.stand = query.walk.go_on(query.most_work);
  searches_.candidates += tree.candidates() - before;
  if (query.stand == List::Stand::at_end) {
    query.verdict = false;
    note_reservations(query.walk.reservations(), query.reservations);
    if (!query.has_met_leaf) list_->store(query.reservations);
  } else if (query.stand == List::Stand::at_leaf) {
    query.has_met_leaf = true;
    if (query.wanted == List::Wanted::state || !tree.completes(query.walk.leaf(), query.shape))
      return;
    query.verdict = true;
    list_->store(query.walk.leaf());
  }
}

void InputSearch::begin_list() {
  searches_.candidates +=
      list_->tree
          .emplace(machine_, start_(semantics::start_on_demand(machine_)), budget_, list_->read)
          .candidates();
}

std::uint64_t InputSearch::of_questions() const {
  return searches_.candidates - (list_->tree ? list_->tree->candidates() : 0) -
         (segments_ ? segments_->candidates() : 0);
}

/// True where the search came to its end. `on_input` is told each input that satisfies the invariant, and says whether to go on.
bool InputSearch::run(std::vector<Config> start, const Keep& keep, std::uint64_t most_candidates,
                      Result& search, const std::function<bool(const Config&)>& on_input) {
  bool goes_on = true;
  std::uint64_t in_error = 0;
  const auto on_path = [&](const Position&, const Config& ended) {
    ++searches_.candidates;
    goes_on &= of_questions() < most_candidates;
    if (semantics::is_error(ended.outcome().kind)) ++in_error;
    if (ended.outcome().kind == OutcomeKind::returned) goes_on &= on_input(ended);
  };
  const auto go_on = [&](const Search&) {
    return goes_on && spent(budget_, 0, 0) == Stop::finished;
  };
  const auto frontier = depth_first();
  Search all(machine_, *frontier, Track::nothing, {on_path, go_on, keep});
  all.begin(std::move(start));
  const bool is_whole = all.run();
  search = all.result();
  search.invariant_in_error = in_error;
  return is_whole;
}

}  // namespace heapsum::explore
