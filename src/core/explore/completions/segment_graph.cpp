// SPDX-License-Identifier: Apache-2.0
#include "completions/segment_graph.hpp"

#include <deque>
#include <map>
#include <memory>
#include <utility>

#include "completions/forget.hpp"
#include "spent.hpp"

namespace heapsum::explore {

using semantics::Config;
using semantics::Location;
using semantics::OutcomeKind;

namespace {

// Candidates that may be spent: some for nothing, and more for each state that was like another.
constexpr std::uint64_t kFreeCandidates = 20'000, kCandidatesPerMeeting = 500;
constexpr std::size_t kMostSegments = 50'000;
constexpr std::size_t kMostWords = 16'000'000;  // of all likenesses: 128 MB

/// The states that a graph may follow: some at once, and a percentage of the other work.
struct GraphPace {
  std::uint64_t head_start, percent;
};
// Fields of one class need not be buckets, so their graph pays less often.
constexpr GraphPace kPaceOfElements{.head_start = 20'000, .percent = 400};
constexpr GraphPace kPaceOfFields{.head_start = 1000, .percent = 25};

/// Errors and other cuts count as a yes. The plain search then tells the user of those that an input really has.
bool says_no(const semantics::Outcome& outcome) {
  return outcome.kind == OutcomeKind::excluded || outcome.kind == OutcomeKind::infeasible ||
         (outcome.kind == OutcomeKind::cut && outcome.bound == semantics::Bound::inputs);
}

bool is_array_of_references(const syntax::Program& program, const Config& c, Location l) {
  return l.is_input() && syntax::is_array(program, c.heap[l].of) &&
         syntax::element_type(program, c.heap[l].of).is_reference();
}

/// The next step reads a reference of an array of the input that nobody has read.
bool is_at_new_element(const syntax::Program& program, const Config& c) {
  const auto* given = std::get_if<semantics::Return>(&c.control);
  if (given == nullptr || c.kont.empty()) return false;
  const auto* k = std::get_if<semantics::RightOf>(&c.kont.top());
  if (k == nullptr || !std::holds_alternative<syntax::ReadElement>(program[k->at].node))
    return false;
  const Location array = c.current(std::get<semantics::Reference>(k->left)).location();
  const auto index = std::get<guard::NumberTerm>(given->value);
  if (!is_array_of_references(program, c, array) || !index.is_literal() || index.value() < 0)
    return false;
  const semantics::Fields& fields = c.heap[array].fields;
  const std::size_t slot = syntax::element_slot(static_cast<std::size_t>(index.value())).index();
  return slot < fields.size() &&
         std::get<semantics::Reference>(fields[slot]).location().is_uninitialised();
}

/// The field is one of several that each begin a chain: of one linked class, which is not the holder's.
bool is_bucket(const syntax::Program& program, semantics::ClassId holder, std::size_t slot) {
  constexpr std::ptrdiff_t kFewestBuckets = 3;
  if (syntax::is_array(program, holder)) return false;
  if (!syntax::has_slot(program, holder, syntax::FieldSlot(slot))) return false;
  const syntax::Type type = program[holder].fields[slot].type.resolved;
  if (!type.is_reference() || syntax::is_subclass(program, holder, type.of)) return false;
  const auto is_of_type = [&](const syntax::Field& f) {
    return !f.is_gap() && f.type.resolved.is_reference() && f.type.resolved.of == type.of;
  };
  return std::ranges::count_if(program[holder].fields, is_of_type) >= kFewestBuckets &&
         std::ranges::any_of(program[type.of].fields, is_of_type);
}

/// The next step reads such a field of the input that nobody has read.
bool is_at_new_bucket(const syntax::Program& program, const Config& c) {
  const auto* given = std::get_if<semantics::Return>(&c.control);
  if (given == nullptr || c.kont.empty()) return false;
  const auto* k = std::get_if<semantics::ReadOf>(&c.kont.top());
  if (k == nullptr) return false;
  const Location holder = c.current(std::get<semantics::Reference>(given->value)).location();
  if (!holder.is_input()) return false;
  const std::size_t slot = std::get<syntax::ReadField>(program[k->at].node).slot.index();
  const auto* content = std::get_if<semantics::Reference>(&c.heap[holder].fields[slot]);
  return content != nullptr && content->location().is_uninitialised() &&
         is_bucket(program, c.heap[holder].of, slot);
}

}  // namespace

class SegmentGraph::Builder {
 public:
  enum class Built : std::uint8_t { partly, wholly, in_vain };

  Builder(SegmentGraph& graph, std::vector<Config> start, const Budget& budget, Buckets buckets,
          ReadFields& read)
      : graph_(graph),
        machine_(graph.machine_),
        budget_(budget),
        read_(read),
        is_at_border_(buckets == Buckets::elements ? is_at_new_element : is_at_new_bucket),
        pace_(buckets == Buckets::elements ? kPaceOfElements : kPaceOfFields) {
    for (Config& c : start) open_.push_back({std::move(c), kStart, nullptr});
  }

  Built build(std::uint64_t other_work) {
    for (; !open_.empty(); ++work_) {
      if (graph_.candidates_ > most_candidates_ || segments_ > kMostSegments || words_ > kMostWords)
        return Built::in_vain;
      if (work_ >= pace_.head_start + other_work * pace_.percent / 100 ||
          spent(budget_, 0, 0) != Stop::finished)
        return Built::partly;
      Open next = std::move(open_.back());
      open_.pop_back();
      next.state.ended() ? end(next) : follow(std::move(next));
    }
    return Built::wholly;
  }

 private:
  /// The states that come from one first look at an element: they forget what came after it.
  struct Walk {
    Mark mark;
    std::map<Likeness, std::size_t> nodes{};
  };
  struct Open {
    Config state;
    std::size_t from;            // the node at which its segment began
    std::shared_ptr<Walk> walk;  // null: no element was looked at
  };

  /// To the next fork or element, or for a while.
  void follow(Open o) {
    constexpr std::uint64_t kWhile = 1'000;  // steps
    std::vector<Config> forks;
    for (const std::uint64_t last = o.state.steps + kWhile;
         o.state.steps < last && forks.empty() && !o.state.ended();) {
      if (is_at_border_(machine_.program(), o.state)) {
        if (!o.walk) o.walk = std::make_shared<Walk>(mark_of(o.state));
        if (can_forget(machine_.program(), o.state, o.walk->mark)) return end_segment(std::move(o));
      }
      machine_.advance(o.state, forks, kWhile);
    }
    for (Config& c : forks) open_.push_back({std::move(c), o.from, o.walk});
    open_.push_back(std::move(o));
  }

  /// The state goes on unless one like it does. It waits for all others, so that states meet early where they meet at all.
  void end_segment(Open o) {
    const Config input = machine_.start_again(o.state);
    const auto [node, is_new] = o.walk->nodes.try_emplace(
        forget(machine_, o.state, input.heap, o.walk->mark), graph_.edges_.size());
    add_segment(o.from, input, node->second);
    if (!is_new) return most_candidates_ += kCandidatesPerMeeting, leave(o.state);
    graph_.edges_.emplace_back();
    words_ += node->first.size();
    std::vector<Config> sides;
    machine_.step(o.state, sides);
    sides.insert(sides.begin(), std::move(o.state));
    for (Config& c : sides) open_.push_front({std::move(c), node->second, o.walk});
  }

  void end(const Open& o) {
    ++graph_.candidates_;
    if (!says_no(o.state.outcome())) add_segment(o.from, machine_.start_again(o.state), kEnd);
    leave(o.state);
  }

  void add_segment(std::size_t from, const Config& input, std::size_t to) {
    graph_.edges_[from].push_back({Segment(machine_, input), to});
    graph_.edges_[from].back().segment.add_fields(read_);
    ++segments_;
  }

  void leave(const Config& c) {
    graph_.heaps_left_out_ |= !c.heaps_left_out.is_false();
    graph_.arrays_left_out_ |= !c.arrays_left_out.is_false();
  }

  SegmentGraph& graph_;
  semantics::Machine& machine_;
  const Budget& budget_;
  ReadFields& read_;
  bool (*is_at_border_)(const syntax::Program&, const Config&);  // between two segments
  GraphPace pace_;
  std::uint64_t work_ = 0;
  std::deque<Open> open_{};  // the last is next
  std::uint64_t most_candidates_ = kFreeCandidates;
  std::size_t segments_ = 0, words_ = 0;
};

bool SegmentGraph::is_for(const semantics::Machine& machine, const Config& c, Buckets buckets) {
  if (!machine.bounds().symbolic_alias || !machine.bounds().symbolic_null) return false;
  const auto has_buckets = [&](Location l) {
    if (buckets == Buckets::elements) return is_array_of_references(machine.program(), c, l);
    for (std::size_t slot = 0; slot < c.heap[l].fields.size(); ++slot)
      if (is_bucket(machine.program(), c.heap[l].of, slot)) return true;
    return false;
  };
  for (std::size_t i = 0; i < c.heap.input_count(); ++i)
    if (has_buckets(Location::input(i))) return true;
  return false;
}

/// An object that is forgotten is found again as a new one, and that may be further away than k admits.
SegmentGraph::SegmentGraph(semantics::Machine machine, std::vector<Config> start,
                           const Budget& budget, Buckets buckets, ReadFields& read)
    : machine_(std::move(machine)) {
  machine_.lift_k();
  machine_.remember([](const semantics::Event&) { return false; });
  builder_ = std::make_unique<Builder>(*this, std::move(start), budget, buckets, read);
}

SegmentGraph::~SegmentGraph() = default;

void SegmentGraph::keep_up_with(std::uint64_t work) {
  if (!builder_) return;
  const Builder::Built built = builder_->build(work);
  if (built == Builder::Built::in_vain) edges_.clear();
  if (built != Builder::Built::partly) builder_.reset();
}

/// Depth first, so that a way is seen after few segments where there is one.
template <typename Agrees>
bool SegmentGraph::has_way(const Agrees& agrees) const {
  std::vector<bool> is_reached(edges_.size(), false);
  std::vector<std::pair<std::size_t, std::size_t>> way{{kStart, 0}};  // nodes, with their next edge
  while (!way.empty() && !is_reached[kEnd]) {
    auto& [node, next] = way.back();
    if (next == edges_[node].size()) {
      way.pop_back();
      continue;
    }
    const Edge& edge = edges_[node][next++];
    if (is_reached[edge.to] || !agrees(edge.segment)) continue;
    is_reached[edge.to] = true;
    way.emplace_back(edge.to, 0);
  }
  return is_reached[kEnd];
}

/// By references alone first: that asks no solver.
SegmentGraph::Refuted SegmentGraph::refutes(const Config& c, Result& note) {
  if (builder_ || edges_.empty()) return Refuted::no;
  const Config input = machine_.start_again(c);
  std::map<guard::Formula, bool> admitted;
  const auto agrees_in_all = [&](const Segment& s) {
    const auto [at, is_new] = admitted.try_emplace(s.condition_on(input, machine_.terms()));
    if (is_new) at->second = machine_.oracle().ask(c.path, at->first).may_hold();
    return at->second;
  };
  const bool has_shape = has_way([&](const Segment& s) { return s.has_shape_of(input); });
  if (has_shape && has_way(agrees_in_all)) return Refuted::no;
  note.heaps_left_out |= heaps_left_out_;
  note.arrays_left_out |= arrays_left_out_;
  return has_shape ? Refuted::by_numbers : Refuted::by_shape;
}

}  // namespace heapsum::explore
