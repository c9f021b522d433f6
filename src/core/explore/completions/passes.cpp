// SPDX-License-Identifier: Apache-2.0
#include "completions/passes.hpp"

#include <algorithm>
#include <set>

#include <heapsum/base/match.hpp>
#include <heapsum/syntax/block_order.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::explore {

using semantics::Config;
using semantics::Frame;
using semantics::PopTo;
using syntax::ExprId;

namespace {

template <typename... Kinds>
bool is_one_of(const auto& variant) {
  return (std::holds_alternative<Kinds>(variant) || ...);
}

ExprId expression_of(const Frame& frame) {
  return std::visit(
      match{[](const PopTo& k) { return k.call; }, [](const auto& k) { return k.at; }}, frame);
}

bool is_allocated(const semantics::Value& v) {
  const auto* r = std::get_if<semantics::Reference>(&v);
  return r != nullptr && r->location().is_object() && !r->location().is_input();
}

/// No pass may lie within such a frame.
bool hides_passes(const Frame& frame) {
  using namespace semantics;
  if (const auto* k = std::get_if<RightOf>(&frame)) return is_allocated(k->left);
  if (const auto* k = std::get_if<ArgumentOf>(&frame))
    return std::ranges::any_of(k->values, is_allocated);
  return is_one_of<TryOf, FinallyOf, PendingIn>(frame);
}

/// Returns true if the expression ends by a jump or an exception, and so has no value.
bool always_jumps(const syntax::Program& program, ExprId root) {
  for (std::vector last{root}; !last.empty();) {
    const syntax::Node& e = program[last.back()].node;
    last.pop_back();
    if (const auto* choice = std::get_if<syntax::If>(&e))
      last.insert(last.end(), {choice->then_branch, choice->else_branch});
    else if (const auto* all = std::get_if<syntax::Begin>(&e); all != nullptr && !all->body.empty())
      last.push_back(all->body.back());
    else if (!is_one_of<syntax::Goto, syntax::Throw>(e))
      return false;
  }
  return true;
}

}  // namespace

/// In Javalite `pure` is a promise that may be false. In a Java program it is inferred from the bytecode.
bool has_read_only_assumptions(const syntax::Program& program) {
  using namespace syntax;
  if (program.linker != nullptr) return false;
  const CallGraph code(program, {.is_left_out = [&](const Invoke&, MethodId m) {
                         return program[m].contract.pure && program.is_from_class_files();
                       }});
  return std::ranges::none_of(program.assumptions, [&](ExprId assumption) {
    return std::ranges::any_of(code.code(assumption), [&](ExprId at) {
      return is_one_of<WriteField, WriteElement, Unsupported, CallByContract>(program[at].node);
    });
  });
}

const Passes::Body& Passes::body_of(syntax::MethodId method) {
  if (const auto known = bodies_.find(method); known != bodies_.end()) return known->second;
  Body body{syntax::Liveness(program_, method)};
  std::vector<ExprId> blocks = syntax::subexpressions(program_, program_[method].body);
  std::erase_if(blocks, [&](ExprId e) { return !is_one_of<syntax::Blocks>(program_[e].node); });
  if (blocks.size() == 1) add_loops(body, blocks[0]);
  return bodies_.emplace(method, std::move(body)).first->second;
}

void Passes::add_loops(Body& body, ExprId blocks) const {
  const auto& all = std::get<syntax::Blocks>(program_[blocks].node).blocks;
  const syntax::BlockOrder order(program_, blocks);
  std::map<std::uint32_t, std::set<ExprId>> by_head;
  for (std::uint32_t b = 0; b < all.size(); ++b)
    if (!order.loops_around(b).empty()) by_head[order.loops_around(b)[0]].insert(all[b].body);
  for (const auto& [head, inside] : by_head) {
    std::set<ExprId> exits;
    std::set<syntax::LocalSlot> assigned;
    bool is_pass = true;
    for (const ExprId block : inside) {
      is_pass &= always_jumps(program_, block);
      for (const ExprId at : syntax::subexpressions(program_, block)) {
        body.loop_of.emplace(at, body.loops.size());
        const syntax::Node& e = program_[at].node;
        if (const auto* store = std::get_if<syntax::Assign>(&e)) assigned.insert(store->slot);
        if (const auto* jump = std::get_if<syntax::Goto>(&e)) exits.insert(all[jump->target].body);
      }
    }
    std::erase_if(exits, [&](ExprId block) { return inside.contains(block); });
    for (const ExprId exit : exits)
      for (const syntax::LocalSlot x : assigned)
        is_pass &= !body.live.live_before(exit).contains(x);
    Loop& loop = body.loops.emplace_back();
    if (is_pass) loop.exits.assign(exits.begin(), exits.end());
  }
}

/// The oldest comes first.
std::vector<Passes::Level> Passes::levels_of(const Config& c) const {
  std::vector<Level> all;
  all.reserve(c.kont.depth());
  c.kont.each_of_oldest(c.kont.depth(), [&](const Frame& frame) { all.push_back({&frame, {}}); });
  std::ranges::reverse(all);
  syntax::MethodId method = program_.entry;
  for (Level& level : all) {
    level.method = method;
    if (const auto* call = std::get_if<PopTo>(level.frame)) method = call->callee;
  }
  return all;
}

/// Returns the loop that runs in the blocks of a level, or null.
const Passes::Loop* Passes::loop_at(const Config& c, const std::vector<Level>& levels,
                                    std::size_t i) {
  if (!is_one_of<semantics::BlocksOf>(*levels[i].frame)) return nullptr;
  const auto* next = std::get_if<semantics::Eval>(&c.control);
  const bool is_top = i + 1 == levels.size();
  if (is_top && next == nullptr) return nullptr;
  const Body& body = body_of(levels[i].method);
  const auto at = body.loop_of.find(is_top ? next->expr : expression_of(*levels[i + 1].frame));
  return at == body.loop_of.end() ? nullptr : &body.loops[at->second];
}

std::optional<Pass> Passes::around(const Config& c) {
  const std::vector<Level> levels = levels_of(c);
  std::optional<std::size_t> innermost_call;
  Pass::Id id;
  bool is_assumed = false, repeats = false;
  for (std::size_t i = 0; i < levels.size() && !repeats; ++i) {
    const Level& level = levels[i];
    repeats = is_one_of<semantics::LoopTest, semantics::LoopBody>(*level.frame);
    if (repeats || hides_passes(*level.frame)) break;
    is_assumed |= std::ranges::count(program_.assumptions, expression_of(*level.frame)) > 0;
    if (!is_assumed) continue;
    id.push_back(expression_of(*level.frame));
    if (const Loop* loop = loop_at(c, levels, i)) {
      repeats = true;
      if (loop->exits.empty()) break;
      std::vector<semantics::Control> controls;
      controls.reserve(loop->exits.size());
      for (const ExprId exit : loop->exits) controls.emplace_back(semantics::Eval{exit});
      id.insert(id.end(), loop->exits.begin(), loop->exits.end());
      return Pass{std::move(id), i + 1, std::move(controls), repeats};
    }
    const auto* call = std::get_if<PopTo>(level.frame);
    if (call == nullptr) continue;
    // The models that a pure Java method calls keep ghost state, so they run whole or not at all.
    if (program_.is_from_class_files() && !program_[call->callee].contract.pure) break;
    if (program_[call->call].type.kind == syntax::Type::Kind::boolean) innermost_call = i;
    repeats = c.activations[call->callee.index()] > 1;
  }
  if (!innermost_call) return {};
  return Pass{std::move(id),
              *innermost_call,
              {semantics::Return{guard::no()}, semantics::Return{guard::yes()}},
              repeats};
}

}  // namespace heapsum::explore
