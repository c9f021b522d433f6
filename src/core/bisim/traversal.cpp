// SPDX-License-Identifier: Apache-2.0
#include "traversal.hpp"

#include <heapsum/base/match.hpp>

namespace heapsum::bisim {

using semantics::Environment;
using semantics::Eval;
using semantics::Frame;
using semantics::Outcome;
using semantics::Return;
using semantics::Value;

void Traversal::compare_stack() {
  if (left_.heap.made_count() != right_.heap.made_count())
    parting_ = {"the number of allocated objects", std::to_string(left_.heap.made_count()),
                std::to_string(right_.heap.made_count())};
  if (!parting_) compare_control();
  if (!parting_) compare_variables();
  if (!parting_) compare_continuation();
}

void Traversal::compare_control() {
  const auto differs = [&] { part_control(); };
  if (left_.control.index() != right_.control.index()) return differs();
  std::visit(match{
                 [&](const Eval& a) {
                   if (a.expr != std::get<Eval>(right_.control).expr) differs();
                 },
                 [&](const Return& a) {
                   compare(a.value, std::get<Return>(right_.control).value,
                           {.kind = Spot::Kind::control});
                 },
                 [&](const Outcome& a) {
                   const Outcome& b = right_.outcome();
                   if (a.kind != b.kind || a.bound != b.bound || a.where != b.where || a.of != b.of)
                     return differs();
                   compare(a.value, b.value, {.kind = Spot::Kind::outcome});
                 },
                 [&](const semantics::Jump& a) {
                   if (a.at != std::get<semantics::Jump>(right_.control).at) differs();
                 },
                 [&](const semantics::Thrown& a) {
                   const auto& b = std::get<semantics::Thrown>(right_.control);
                   if (!compare_thrown(a, b, {.kind = Spot::Kind::control})) differs();
                 },
             },
             left_.control);
}

bool Traversal::compare_thrown(const semantics::Thrown& a, const semantics::Thrown& b,
                               const Spot& spot) {
  if (a.kind != b.kind || a.at != b.at) return false;
  compare(a.object, b.object, spot);
  return true;
}

bool Traversal::compare_completion(const semantics::Completion& a, const semantics::Completion& b,
                                   const Spot& spot) {
  if (a.index() != b.index()) return false;
  if (const auto* jump = std::get_if<semantics::Jump>(&a))
    return jump->at == std::get<semantics::Jump>(b).at;
  if (const auto* thrown = std::get_if<semantics::Thrown>(&a))
    return compare_thrown(*thrown, std::get<semantics::Thrown>(b), spot);
  compare(std::get<Value>(a), std::get<Value>(b), spot);
  return true;
}

void Traversal::compare_environment(const Environment& a, const Environment& b,
                                    std::size_t activation) {
  if (a.size() != b.size()) return part_control();
  for (std::size_t i = 0; i < a.size(); ++i) {
    const semantics::LocalSlot x(i);
    compare(a[x], b[x], {.kind = Spot::Kind::variable, .index = i, .activation = activation});
  }
}

void Traversal::compare_variables() {
  const Environment &a = left_.env, &b = right_.env;
  if (before_ == nullptr || a.size() != b.size() || a.size() != before_->left.env.size())
    return compare_environment(a, b, 0);
  const Environment &old_a = before_->left.env, &old_b = before_->right.env;
  if (is_copy(a, old_a) && is_copy(b, old_b)) return;
  for (std::size_t i = 0; i < a.size(); ++i)
    if (const semantics::LocalSlot x(i); !is_copy(a[x], old_a[x]) || !is_copy(b[x], old_b[x]))
      compare(a[x], b[x], {.kind = Spot::Kind::variable, .index = i});
}

void Traversal::compare_continuation() {
  semantics::Continuation a = left_.kont;
  semantics::Continuation b = right_.kont;
  if (a.depth() != b.depth()) return part_control();
  semantics::Continuation old_a, old_b;
  if (before_ != nullptr) old_a = before_->left.kont, old_b = before_->right.kont;
  std::size_t activation = 0;
  for (std::size_t depth = 0; !a.empty() && !parting_; ++depth) {
    while (old_a.depth() > a.depth()) old_a.pop(), old_b.pop();
    if (a.same_as(old_a) && b.same_as(old_b)) return;
    if (!compare_frame(a.top(), b.top(), depth, activation)) return part_control();
    a.pop();
    b.pop();
  }
}

bool Traversal::compare_frame(const Frame& a, const Frame& b, std::size_t depth,
                              std::size_t& activation) {
  using namespace semantics;
  if (a.index() != b.index()) return false;
  const Spot spot{.kind = Spot::Kind::operand, .index = depth};
  return std::visit(
      match{
          [&](const RightOf& k) {
            const auto& other = std::get<RightOf>(b);
            compare(k.left, other.left, spot);
            return k.at == other.at;
          },
          [&](const ArgumentOf& k) {
            const auto& other = std::get<ArgumentOf>(b);
            if (k.at != other.at || k.values.size() != other.values.size()) return false;
            for (std::size_t i = 0; i < k.values.size(); ++i)
              compare(k.values[i], other.values[i], spot);
            return true;
          },
          [&](const PopTo& k) {
            const auto& other = std::get<PopTo>(b);
            compare_environment(k.caller, other.caller, ++activation);
            return k.callee == other.callee;
          },
          [&](const NextIn& k) {
            const auto& other = std::get<NextIn>(b);
            return k.at == other.at && k.next == other.next;
          },
          [&](const LoopTest& k) {
            const auto& other = std::get<LoopTest>(b);
            return k.at == other.at && k.iterations == other.iterations;
          },
          [&](const LoopBody& k) {
            const auto& other = std::get<LoopBody>(b);
            return k.at == other.at && k.iterations == other.iterations;
          },
          [&](const BlocksOf& k) {
            const auto& other = std::get<BlocksOf>(b);
            return k.at == other.at && k.back_edges == other.back_edges;
          },
          [&](const TryOf& k) {
            const auto& other = std::get<TryOf>(b);
            return k.at == other.at && k.next == other.next;
          },
          [&](const PendingIn& k) {
            const auto& other = std::get<PendingIn>(b);
            return k.at == other.at && compare_completion(*k.pending, *other.pending, spot);
          },
          [&]<typename Plain>(const Plain& k) { return k.at == std::get<Plain>(b).at; },
      },
      a);
}

void Traversal::part_control() {
  if (!parting_) parting_ = Parting{"the next step", words_.control(left_), words_.control(right_)};
}

}  // namespace heapsum::bisim
