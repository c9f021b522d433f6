// SPDX-License-Identifier: Apache-2.0
#include "one_run.hpp"

#include <algorithm>
#include <deque>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "keeping/structure.hpp"

namespace heapsum::check {
namespace {

using semantics::Config;
using semantics::Location;
using syntax::ExprId;
using syntax::FieldOf;

/// What the method does in one run. A location in the source is that of the last step in the user's code.
class AccessLog {
 public:
  struct Write {
    ExprId at;
    Location holder;  // null for a static field
    FieldOf field;
    Location value;
  };

  AccessLog(const report::FrontEnd& source, const syntax::Roles& roles)
      : source_(source), program_(source.program()), roles_(roles) {
    for (const syntax::Method& m : program_.methods)
      if (m.role == syntax::Method::Role::wrapper)
        of_wrappers_.insert_range(syntax::subexpressions(program_, m.body));
    if (syntax::keeps_invariants(program_)) call_ = syntax::kept_call(program_);
    last = program_[program_.entry].body;
  }

  void see(const Config& c) {
    if (!entry && !call_) entry = c;
    if (initializing_ && c.kont.depth() < *initializing_) initializing_.reset();
    for (; made_ < c.heap.made_count(); ++made_)
      if (is_in_method()) allocated.emplace(Location::made(made_), last);
    if (const auto* eval = std::get_if<semantics::Eval>(&c.control)) evaluates(c, eval->expr);
    if (const auto* value = std::get_if<semantics::Return>(&c.control);
        value != nullptr && !c.kont.empty())
      returns(c, value->value);
    if (const auto* x = std::get_if<semantics::Thrown>(&c.control); x != nullptr && is_in_method())
      thrown = x->object.location();
  }

  std::optional<Config> entry;
  ExprId last{};
  std::vector<Write> writes;
  std::map<Location, ExprId> allocated;
  std::vector<Location> given_away;
  Location thrown;
  std::set<std::pair<Location, syntax::FieldSlot>> accessed;
  std::set<std::pair<Location, FieldOf>> read_by_invariant;
  std::set<Location> read_before;  // by the assumed invariants

 private:
  [[nodiscard]] bool is_in_method() const { return entry && !has_ended_ && !initializing_; }

  void evaluates(const Config& c, ExprId e) {
    if (e == call_) entry = c;
    has_ended_ |= syntax::is_kept(program_, e);
    const auto* call = c.kont.empty() ? nullptr : std::get_if<semantics::PopTo>(&c.kont.top());
    if (call != nullptr && !initializing_ &&
        (roles_.initializers.contains(call->callee) ||
         roles_.after_initializers.contains(call->callee)))
      initializing_ = c.kont.depth();
    if (!is_in_method()) return;
    if (source_.is_users(e) && !of_wrappers_.contains(e)) last = e;
    if (call != nullptr && roles_.unknown.contains(program_[call->callee].owner))
      for (std::size_t i = 1; i <= program_[call->callee].parameters.size(); ++i)
        given_away.push_back(object_in(c.env[syntax::LocalSlot(i)]));
  }

  void returns(const Config& c, const semantics::Value& value) {
    const Location object = object_in(value);
    const auto element = [](const semantics::Value& index) {
      return syntax::element_slot(
          static_cast<std::size_t>(std::get<guard::NumberTerm>(index).value()));
    };
    if (const auto* read = std::get_if<semantics::ReadOf>(&c.kont.top())) {
      const FieldOf f = *syntax::field_read_by(program_, read->at);
      accessed.emplace(object, f.second);
      if (!is_in_method() && !initializing_) read_by_invariant.emplace(object, f);
      if (!entry && !initializing_) read_before.insert(object);
    } else if (const auto* write = std::get_if<semantics::WriteOf>(&c.kont.top())) {
      const auto& e = std::get<syntax::WriteField>(program_[write->at].node);
      if (!of_wrappers_.contains(write->at))
        add({last, e.of_class ? Location() : object_in(c.env[e.object]),
             syntax::field_of(program_, e), object},
            e.slot);
    } else if (const auto* second = std::get_if<semantics::RightOf>(&c.kont.top())) {
      const syntax::Node& node = program_[second->at].node;
      if (std::holds_alternative<syntax::ReadElement>(node))
        accessed.emplace(object_in(second->left), element(value));
      if (const auto* e = std::get_if<syntax::WriteElement>(&node))
        add({last, object_in(c.env[e->array]), syntax::kElements, object}, element(second->left));
    }
  }

  void add(const Write& write, syntax::FieldSlot slot) {
    if (!is_in_method() || (write.holder.is_null() && write.field.first != program_.statics))
      return;
    writes.push_back(write);
    accessed.emplace(write.holder, slot);
  }

  const report::FrontEnd& source_;
  const syntax::Program& program_;
  const syntax::Roles& roles_;
  std::set<ExprId> of_wrappers_;
  std::optional<ExprId> call_;
  std::optional<std::size_t> initializing_;  // the depth of the continuation at the start
  std::size_t made_ = 0;
  bool has_ended_ = false;
};

class RunJudge {
 public:
  RunJudge(const report::FrontEnd& source, const Footprint& footprint, const AccessLog& log)
      : source_(source),
        program_(source.program()),
        footprint_(footprint),
        log_(log),
        entry_(*log.entry),
        before_(footprint, entry_.heap, asserted_, operands()) {}

  [[nodiscard]] bool is_input_separate() const { return !before_.breach; }

  void judge(const Config& end, OwnershipOfRun& found) {
    const Parts after = parts_at(end, found);
    const auto is_static = [&](Location l) { return before_.is_static(l) || after.is_static(l); };
    const std::set<Location> sentinels = in_static_fields(end), seen = read_from(sentinels, end);
    for (const auto& [object, f] : log_.read_by_invariant) {
      if (!is_static(object)) continue;
      found.behind_sentinels.read.insert(f);
      if (seen.contains(object)) found.sentinels.read.insert(f);
    }
    for (const AccessLog::Write& write : log_.writes) {
      if (!footprint_.is_changing(write.field)) continue;
      if (!write.holder.is_null() && is_static(write.holder) && !asserted_.empty() &&
          !footprint_.is_of_library(write.field)) {
        if (!footprint_.is_asserted_of_sentinel(write.field))
          (sentinels.contains(write.holder) ? found.sentinels : found.behind_sentinels)
              .written.emplace(write.field, of_write(end, write));
      } else if (!found.finding && !may_write(write, after)) {
        found.finding = of_write(end, write);
      } else if (!found.stale_write && is_stale(write)) {
        found.stale_write = of_write(end, write);
      }
    }
    if (!found.finding) found.finding = of_parts(end, after);
  }

 private:
  using Finding = OwnershipOfRun::Finding;

  [[nodiscard]] std::vector<Location> operands() const {
    std::vector<Location> all;
    for (std::size_t i = 0; i <= program_[program_.entry].parameters.size(); ++i)
      all.push_back(object_in(entry_.env[syntax::LocalSlot(i)]));
    return all;
  }

  [[nodiscard]] std::set<Location> asserted_at_entry() const {
    std::set<Location> all;
    for (const auto& [slot, path] : footprint_.operands) {
      Location l = object_in(entry_.env[slot]);
      for (const FieldOf& outer : path)
        if (!l.is_null()) l = object_in(entry_.heap[l].fields[outer.second.index()]);
      if (!l.is_null()) all.insert(l);
    }
    return all;
  }

  /// Returns the objects in the static fields that an invariant reads.
  [[nodiscard]] std::set<Location> in_static_fields(const Config& end) const {
    std::set<Location> all;
    if (!program_.statics) return all;
    for (const HeapEdge& edge :
         edges_of(program_, end.heap, Location::input(program_.has_this() ? 1 : 0)))
      if (!edge.to.is_null() && footprint_.roles.writers.contains(edge.field) &&
          footprint_.behind({}, edge.field).read >= 0)
        all.insert(edge.to);
    return all;
  }

  /// Adds the objects behind the links that the invariant has read. A sentinel's other links, such as a parent that an earlier
  /// deletion has left there, do not make a node a sentinel.
  [[nodiscard]] std::set<Location> read_from(std::set<Location> all, const Config& end) const {
    for (std::vector open(std::from_range, all); !open.empty();) {
      const Location holder = open.back();
      open.pop_back();
      for (const semantics::Heap* heap : {&entry_.heap, &end.heap}) {
        if (!holder.is_input() && holder.index() >= heap->made_count()) continue;
        for (const HeapEdge& edge : edges_of(program_, *heap, holder))
          if (!edge.to.is_null() &&
              (footprint_.is_of_library(edge.field) ||
               log_.read_by_invariant.contains({holder, edge.field})) &&
              all.insert(edge.to).second)
            open.push_back(edge.to);
      }
    }
    return all;
  }

  [[nodiscard]] bool is_new(Location l) const { return log_.allocated.contains(l); }

  /// Each new object of the class that callers get counts as asserted, and its parts may lead to further ones.
  Parts parts_at(const Config& end, OwnershipOfRun& found) const {
    const bool returns = end.outcome().kind == semantics::OutcomeKind::returned;
    const Location result = returns ? object_in(end.outcome().value) : log_.thrown;
    std::vector<Location> given(std::from_range, before_.outside);
    given.append_range(log_.given_away);
    given.push_back(result);
    std::set<Location> asserted = asserted_;
    if (returns && footprint_.asserts_result && (is_new(result) || before_.is_own(result)) &&
        footprint_.is_checked(end.heap[result].of))
      asserted.insert(result);
    for (;;) {
      Parts after(footprint_, end.heap, asserted, given);
      const auto further = std::ranges::find_if(after.outside, [&](Location l) {
        return is_new(l) && footprint_.is_checked(end.heap[l].of);
      });
      if (further == after.outside.end()) return after;
      asserted.insert(*further);
      found.unasserted.emplace(*further, log_.allocated.at(*further));
    }
  }

  [[nodiscard]] bool may_write(const AccessLog::Write& write, const Parts& after) const {
    if (write.holder.is_null()) return false;
    return is_new(write.holder) || before_.is_own(write.holder) ||
           (footprint_.is_confined(write.field) && !before_.parts.contains(write.holder) &&
            !after.is_static(write.holder));
  }

  [[nodiscard]] bool is_stale(const AccessLog::Write& write) const {
    return before_.is_own(write.holder) && !asserted_.contains(write.holder) &&
           !footprint_.is_of_library(write.field) && !log_.read_before.contains(write.holder);
  }

  [[nodiscard]] Finding of_write(const Config& end, const AccessLog::Write& write) const {
    const std::string field = write.field == syntax::kElements
                                  ? "an element"
                                  : source_.field_name(write.field.first, write.field.second);
    if (write.holder.is_null())
      return {write.at,
              fmt::format("it writes the static field {}, which the invariant of each object reads",
                          field)};
    const std::string holder = name_of(end, write.holder);
    return {write.at,
            fmt::format("it writes {} of {}, which may be a part of a further object",
                        footprint_.is_of_library(write.field) ? "the contents" : field, holder)};
  }

  [[nodiscard]] std::optional<Finding> of_parts(const Config& end, const Parts& after) const {
    const auto about = [&](Location l, const std::string& rest) {
      const auto store = std::ranges::find_last(log_.writes, l, &AccessLog::Write::value);
      return Finding{store.empty() ? log_.last : store.front().at, name_of(end, l) + rest};
    };
    for (const auto& [l, part] : after.parts)
      if (after.is_own(l) && !is_new(l) && !before_.is_own(l))
        return about(
            l, fmt::format(
                   " becomes a part of {}, although it is not new and callers may still have it",
                   name_of(end, part.owner)));
    if (const auto& breach = after.breach) {
      const std::string owner = name_of(end, breach->owner);
      return about(
          breach->part,
          breach->other.is_null() || !after.is_own(breach->other)
              ? fmt::format(" is a part of {} that callers could write, and it leaves that object",
                            owner)
          : breach->part == breach->owner
              ? fmt::format(" is in the hands of callers, and also a part of {}",
                            name_of(end, breach->other))
              : fmt::format(" is shared: it is a part of both {} and {}", owner,
                            name_of(end, breach->other)));
    }
    for (const Location l : after.outside)
      if (before_.is_own(l) && footprint_.is_checked(end.heap[l].of))
        return about(
            l, " leaves the object that it was a part of, and its own invariant is not asserted");
    const auto moved = std::ranges::find_if(after.parts, [&](const auto& one) {
      const auto& [l, now] = one;
      return before_.is_own(l) &&
             (before_.parts.at(l).owner != now.owner || (footprint_.is_container(end.heap[l].of) &&
                                                         before_.parts.at(l).depths != now.depths));
    });
    if (moved != after.parts.end() && has_unseen_link(end, after))
      return about(
          moved->first,
          " moves to a further object, and a link that the run has not read may still lead to it");
    return std::nullopt;
  }

  /// The input has null in a field that the path never reads, although other inputs of the path have a part there.
  [[nodiscard]] bool has_unseen_link(const Config& end, const Parts& after) const {
    return std::ranges::any_of(after.parts, [&](const auto& one) {
      const auto& [l, part] = one;
      return before_.is_own(l) &&
             std::ranges::any_of(edges_of(program_, end.heap, l), [&](const HeapEdge& edge) {
               return !footprint_.is_inside(edge.field) &&
                      !log_.accessed.contains({l, edge.slot}) &&
                      footprint_.behind(part.depths, edge.field).changing >= 0;
             });
    });
  }

  /// Returns the shortest access path at entry.
  [[nodiscard]] std::string name_of(const Config& end, Location wanted) const {
    const std::string of = source_.class_name(end.heap[wanted].of);
    if (is_new(wanted)) return "the new " + of;
    std::deque<std::pair<Location, std::string>> open;
    for (const auto [i, l] : std::views::enumerate(operands()))
      open.emplace_back(
          l, i == 0
                 ? "this"
                 : source_.variable_name(
                       program_[program_.entry].parameters[static_cast<std::size_t>(i - 1)].name));
    if (program_.statics) open.emplace_back(Location::input(program_.has_this() ? 1 : 0), "");
    for (std::set<Location> seen{Location()}; !open.empty(); open.pop_front()) {
      const auto [l, path] = open.front();
      if (l == wanted) return path.empty() ? "each object" : path;
      if (!seen.insert(l).second) continue;
      const semantics::Heap& heap = path.empty() || !l.is_input() ? end.heap : entry_.heap;
      for (const HeapEdge& edge : edges_of(program_, heap, l))
        if (const std::string field = source_.field_name(heap[l].of, edge.slot); !field.empty())
          open.emplace_back(edge.to,
                            fmt::format("{}{}{}", path,
                                        path.empty() || field.starts_with('[') ? "" : ".", field));
    }
    return "an object of the class " + of;
  }

  const report::FrontEnd& source_;
  const syntax::Program& program_;
  const Footprint& footprint_;
  const AccessLog& log_;
  const Config& entry_;
  const std::set<Location> asserted_ = asserted_at_entry();
  const Parts before_;
};

}  // namespace

OwnershipOfRun ownership_of_run(const report::FrontEnd& source, const Footprint& footprint,
                                const semantics::InputHeap& input, std::uint64_t most_steps) {
  AccessLog log(source, footprint.roles);
  std::optional<Config> last;
  explore::follow_concretely(
      source.program(), input, most_steps,
      [&](const guard::Terms&, const Config& c) { log.see(c); },
      [&](const guard::Terms&, const Config& c) { last = c; });
  OwnershipOfRun found;
  if (last) found.end = last->outcome();
  if (!log.entry) return found;
  RunJudge judge(source, footprint, log);
  found.is_input_separate = judge.is_input_separate();
  if (last && found.is_input_separate) judge.judge(*last, found);
  return found;
}

}  // namespace heapsum::check
