// SPDX-License-Identifier: Apache-2.0
#include "invariant/planner.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/implied.hpp>

#include "invariant/recursions.hpp"
#include "invariant/skipping.hpp"

namespace heapsum::unfold {
namespace {

bool reads_bits(const Level& level) {
  Exprs open = level.results;
  for (const Level::Call& call : level.calls) open.push_back(call.guard);
  for (const Level::Failure& failure : level.failures) open.push_back(failure.guard);
  for (ExprSet seen; !open.empty();) {
    const Expr e = open.back();
    open.pop_back();
    if (e.is_bv()) return true;
    if (seen.insert(e).second) std::ranges::copy(operands_of(e), std::back_inserter(open));
  }
  return false;
}

class Planner {
 public:
  Planner(const syntax::Program& program, Plan& plan)
      : program_(program), plan_(plan), logic_(program, plan) {}

  void run() {
    find_levels();
    // A box is a further class for dispatch, which may find further code.
    for (const Field& f : logic_.fields())
      if (logic_.has_box(f)) plan_.boxed.insert(f.owner);
    if (!plan_.boxed.empty()) find_levels();
    for (const auto& [id, level] : levels_) refuse_boxed_results(id);
    if (!choose_roots(0)) throw not_descending(stuck_);
    std::vector<Recursion> all = std::move(plan_.recursions);
    plan_.recursions.clear();
    for (const auto& [id, level] : levels_) plan_.recursions.push_back(all[id]);
    for (const auto& [id, level] : levels_) add_links(all, id);
    // With the roots, calls on null and on the same root are inlined, which may meet a limit.
    Shapes shapes(logic_, plan_, roots_of_entry());
    if (logic_.has_end() && !is_sentinel_plain(shapes)) throw NoSentinel{};
    shapes.narrow_parameters();
    auto old = levels_.begin();
    for (RecursionId id = 0; id < plan_.recursions.size(); ++id, ++old) {
      calls_ = callers_.at(old->first);
      const Level level = shapes.level(id, [&](Hooks& hooks) { hooks.calls = &calls_; });
      exclude_unsupported(shapes, level, level.types(logic_, id), plan_.recursions[id].method);
      plan_.reads_bits |= reads_bits(level);
    }
    calls_.clear();
    const Level top = shapes.top([&](Hooks& hooks) { hooks.calls = &calls_; });
    exclude_unsupported(shapes, top, shapes.types_of_top(top),
                        *syntax::named_invariants(program_).begin());
    shapes.find_tree();
    if (plan_.keys)
      for (const syntax::FieldOf& key : plan_.keys->fields) logic_.field(key);
    for (const Field& f : logic_.fields()) plan_.fields.push_back({f.owner.value, f.slot.value});
    if (!plan_.roles.skipped.empty()) classify_skipped(logic_, plan_, shapes);
  }

  std::vector<Misfit> survey() {
    std::vector<Misfit> all;
    obstacles_ = &all;
    find_levels();
    for (const RecursionId id : order_) {
      Recursion& recursion = plan_.recursions[id];
      for (recursion.root = 0; recursion.root < recursion.parameters.size(); ++recursion.root)
        if (recursion.parameters[recursion.root].type.kind == syntax::Type::Kind::object &&
            descends({id}))
          break;
      if (recursion.root == recursion.parameters.size()) all.push_back(not_descending(id));
    }
    return all;
  }

 private:
  /// A call on the sentinel is inlined, which has no end if the recursion goes on there.
  static bool is_sentinel_plain(Shapes& shapes) {
    try {
      return shapes.has_plain_end();
    } catch (const Misfit&) {
      return false;
    }
  }

  [[nodiscard]] Misfit misfit_in(RecursionId id, std::string reason) const {
    const std::vector<syntax::MethodId>& calls = callers_.at(id);
    return {std::move(reason),
            start_of(program_, plan_.recursions[id]),
            plan_.recursions[id].method,
            {},
            {calls.rbegin(), calls.rend()}};
  }

  [[nodiscard]] Misfit not_descending(RecursionId id) const {
    const bool is_loop = plan_.recursions[id].loop.has_value();
    return misfit_in(
        id, fmt::format("has a {} that does not descend along the fields of one {}",
                        is_loop ? "loop" : "recursion", is_loop ? "variable" : "argument"));
  }

  /// The result of a call that waits stands for an object of the heap, which a new box is not.
  void refuse_boxed_results(RecursionId id) const {
    const Recursion& recursion = plan_.recursions[id];
    for (const syntax::Type type : recursion.results)
      for (const syntax::ClassId box : plan_.boxed)
        if (type.kind == syntax::Type::Kind::object && syntax::is_subclass(program_, box, type.of))
          throw misfit_in(id, fmt::format("has a {} whose result may be a boxed number",
                                          recursion.loop ? "loop" : "recursion"));
  }

  /// An error makes an input invalid, but unsupported code would only hide it.
  void exclude_unsupported(Shapes& shapes, const Level& level, const Expr& types,
                           syntax::MethodId pass) {
    for (const auto& [site, guard] : level.failures)
      if (site.kind == semantics::OutcomeKind::unsupported &&
          !shapes.shows(logic_.negated(guard), types))
        throw Misfit{fmt::format("may come to code that is not supported ({})",
                                 what_is_unsupported(site.where)),
                     site.where,
                     pass,
                     {},
                     {calls_.rbegin(), calls_.rend()}};
  }

  [[nodiscard]] std::string what_is_unsupported(syntax::ExprId at) const {
    const auto* code = std::get_if<syntax::Unsupported>(&program_[at].node);
    return code != nullptr ? code->what.substr(1, code->what.size() - 2)
                           : "a call on an object of another class";
  }

  Exprs roots_of_entry() {
    Exprs all{logic_.self};
    for (const syntax::Parameter& p : program_[program_.entry].parameters)
      all.push_back(logic_.fresh(p.type.resolved));
    return all;
  }

  Hooks without_roots(Level& into) {
    Hooks hooks = recording(logic_, into);
    hooks.has_roots = false;
    hooks.calls = &calls_;
    hooks.obstacles = obstacles_;
    hooks.call = [this, call = hooks.call](RecursionId id, const Exprs& arguments,
                                           const Expr& guard) {
      callers_.try_emplace(id, calls_);
      return call(id, arguments, guard);
    };
    return hooks;
  }

  /// Of the recursions that are called, which need not be all that the call graph has.
  void find_levels() {
    levels_.clear();
    order_.clear();
    calls_.clear();
    Level top{roots_of_entry()};
    assume_invariants(logic_, without_roots(top), top.arguments);
    for (std::vector<Level::Call> open = top.calls; !open.empty();) {
      const RecursionId id = open.back().recursion;
      open.pop_back();
      if (levels_.contains(id)) continue;
      Level& level = levels_.emplace(id, Level{arbitrary_arguments(logic_, id)}).first->second;
      calls_ = callers_.at(id);
      evaluated(logic_, without_roots(level), id, level.arguments);
      open.insert(open.end(), level.calls.begin(), level.calls.end());
      order_.push_back(id);
    }
  }

  bool choose_roots(std::size_t done) {
    if (done == order_.size()) return true;
    const RecursionId id = order_[done];
    Recursion& recursion = plan_.recursions[id];
    if (done >= furthest_) std::tie(furthest_, stuck_) = std::pair(done, id);
    for (recursion.root = 0; recursion.root < recursion.parameters.size(); ++recursion.root) {
      if (recursion.parameters[recursion.root].type.kind != syntax::Type::Kind::object) continue;
      constexpr unsigned kMostTries = 10'000;
      if (++tries_ > kMostTries) return false;
      if (descends({order_.begin(), order_.begin() + static_cast<std::ptrdiff_t>(done) + 1}) &&
          choose_roots(done + 1))
        return true;
    }
    return false;
  }

  /// True if each call among these recursions is on null, on its caller's root or on a chain of fields of that root, and
  /// if the calls on the same root form no cycle.
  bool descends(const std::set<RecursionId>& chosen) {
    std::set<std::pair<RecursionId, RecursionId>> stays;
    for (const RecursionId id : chosen) {
      const Level& level = levels_.at(id);
      const Expr& root = level.arguments[plan_.recursions[id].root];
      for (const Level::Call& call : level.calls) {
        if (!chosen.contains(call.recursion)) continue;
        for (const Leaf& leaf :
             logic_.leaves(call.arguments[plan_.recursions[call.recursion].root])) {
          if (is(leaf.value, root)) stays.emplace(id, call.recursion);
          if (!is(logic_.is_end(leaf.value), logic_.yes) &&
              !is(origin_of(logic_, leaf.value), root))
            return false;
        }
      }
    }
    // Without a cycle, some call always leads to a recursion that makes none.
    const auto is_last = [&](const auto& call) {
      return std::ranges::none_of(stays,
                                  [&](const auto& next) { return next.first == call.second; });
    };
    while (!stays.empty()) {
      const auto last = std::ranges::find_if(stays, is_last);
      if (last == stays.end()) return false;
      stays.erase(last);
    }
    return true;
  }

  void add_links(const std::vector<Recursion>& all, RecursionId id) {
    for (const Level::Call& call : levels_.at(id).calls)
      for (const Leaf& leaf : logic_.leaves(call.arguments[all[call.recursion].root]))
        for (Expr e = leaf.value; logic_.field_of(e) != nullptr && !logic_.is_constant(e);
             e = e.arg(0))
          plan_.links.emplace(logic_.field_of(e)->owner, logic_.field_of(e)->slot);
  }

  const syntax::Program& program_;
  Plan& plan_;
  Logic logic_;
  std::map<RecursionId, Level> levels_;
  std::vector<RecursionId> order_;
  std::vector<syntax::MethodId> calls_;
  std::map<RecursionId, std::vector<syntax::MethodId>>
      callers_;  // the calls that first lead to each
  std::vector<Misfit>* obstacles_ = nullptr;
  std::size_t furthest_ = 0;
  RecursionId stuck_ = 0;
  unsigned tries_ = 0;
};

}  // namespace

void complete_plan(const syntax::Program& program, Plan& plan) { Planner(program, plan).run(); }

std::vector<Misfit> obstacles_of(const syntax::Program& program, Plan plan) {
  return Planner(program, plan).survey();
}

}  // namespace heapsum::unfold
