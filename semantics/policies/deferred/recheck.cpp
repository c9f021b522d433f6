// SPDX-License-Identifier: Apache-2.0
// A call of an unfolded invariant by the method under test. It has one successor for each way in which it may end, and not one
// for each shape of the heap.
#include "ceks/control/invariants.hpp"
#include "ceks/rules.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {
namespace {

using Ending = guard::Call::Ending;

void publish_allocated(const Step& s, Config& c, Store& store) {
  for (std::size_t i = 0; i < c.heap.made_count(); ++i)
    for (const guard::FieldName field : s.traces->fields_of_invariants())
      if (syntax::is_subclass(s.program, c.heap[Location::made(i)].of, ClassId(field.owner)))
        store.publish_own(Location::made(i), FieldSlot(field.slot));
}

void end_as(const Step& s, Config& c, const Ending& ending) {
  if (ending.form != Ending::Form::error)
    return c.yields(guard::constant(ending.form == Ending::Form::holds));
  const auto kind = static_cast<OutcomeKind>(ending.kind);
  const syntax::ExprId at(ending.where);
  const syntax::Node& node = s.program[at].node;
  if (const auto* thrown = std::get_if<syntax::Throw>(&node))
    return ceks::fail(s, c, {.kind = kind, .where = at, .of = s.program[thrown->value].type.of});
  if (std::holds_alternative<syntax::Assert>(node) || std::holds_alternative<syntax::Assume>(node))
    return ceks::fail(s, c, {.kind = kind, .where = at, .clause = at});
  ceks::raise(s, c, kind, at);
}

}  // namespace

// UNFOLD unfold/recheck                                      ours
//   from   ⟨T φ η v (r @ m v … * → k)⟩     m is an assumed invariant, and k has no try
//   when   the call may end as ε on the heap of T, by unfold/reopen and unfold/match
//   to     ⟨T + (m(r v …) ends as ε)  φ η b k⟩ if ε is to return b, and else the error of ε
//   also   T gets the fields of the allocated objects that m may read, by deferred/publish
bool recheck(const Step& s, Config& c, const ArgumentOf& k, MethodId m) {
  // The finally of --keeps handles nothing: after an error of this call, the invariant is broken anyway.
  const auto is_try = [&](const Frame& frame) {
    const auto* last = std::get_if<FinallyOf>(&frame);
    return std::holds_alternative<TryOf>(frame) ||
           (last != nullptr && last->at != s.program.keeping.attempt);
  };
  if (s.traces == nullptr || c.kont.newest_where(is_try) != nullptr) return false;
  Store store(s, c);
  guard::Call call{m.value};
  for (const Value& v : k.values) call.arguments.push_back(store.content(v));
  publish_allocated(s, c, store);
  c.closed.clear();
  const std::vector<Ending> endings = s.traces->endings(c.trace, call);
  if (endings.empty()) c.ends({.kind = OutcomeKind::infeasible, .where = k.at});
  const Config before = c;
  for (std::size_t i = 0; i < endings.size(); ++i) {
    Config& side = i == 0 ? c : s.forks.emplace_back(before);
    call.ending = endings[i];
    // The only ending needs no entry, unless a completion has to find an input that has it.
    if (endings.size() > 1 || call.ending.form != Ending::Form::holds) Store(s, side).append(call);
    end_as(s, side, call.ending);
  }
  return true;
}

}  // namespace heapsum::semantics::deferred
