// SPDX-License-Identifier: Apache-2.0
#include "aliases/larger_input.hpp"

#include <array>

#include "aliases/excess_terms.hpp"

namespace heapsum::solver::aliases {
namespace {

/// Takes k and the scopes out of the signature until the end of a block.
class LiftedBounds {
 public:
  explicit LiftedBounds(guard::Signature& signature)
      : signature_(signature),
        k_(std::exchange(signature.k, kAbsent)),
        scopes_(std::exchange(signature.scopes, {})) {}
  LiftedBounds(const LiftedBounds&) = delete;
  LiftedBounds& operator=(const LiftedBounds&) = delete;
  ~LiftedBounds() {
    signature_.k = k_;
    signature_.scopes = std::move(scopes_);
  }

  [[nodiscard]] std::uint32_t k() const { return k_; }

 private:
  guard::Signature& signature_;
  std::uint32_t k_;
  std::vector<guard::Signature::Scope> scopes_;
};

}  // namespace

void restate_forced_tests(guard::TraceView& view, guard::Trace& trace) {
  // Before the first term that a bound may restrict, a forced test follows from the earlier ones alone.
  bool may_be_bounded = !view.signature.scopes.empty();
  TermId terms = 0;
  for (std::size_t i = 0, end = view.links.size(); i < end; ++i) {
    const guard::Entry& entry = view.links[i]->entry;
    if (std::holds_alternative<Term>(entry) && view.of_term[terms++].deepest > view.signature.k)
      may_be_bounded = true;
    const auto* literal = std::get_if<guard::Literal>(&entry);
    if (may_be_bounded && literal != nullptr && literal->role == guard::Literal::Role::forced &&
        !view.fact_of(literal->formula))
      view.append(trace, guard::Literal{literal->formula});
  }
}

Outcome larger_input(Workspace& ws, ModelSearch& search, Closure& root, const Excess& wanted) {
  // A search that never backtracks makes about one split for each term.
  constexpr std::uint64_t kSpareSplits = 48, kAnyWork = std::uint64_t{1} << 60U;
  const LiftedBounds lifted(ws.view.signature);
  ws.indices.advise(nullptr);  // the number of splits must not depend on earlier queries
  Advice advice{.splits_left = kSpareSplits + root.size()};
  Outcome all{Outcome::Form::nothing};
  for (const TermId t : wanted.candidates) {
    const std::array facts{Fact{Fact::Form::is, t, t},
                           Fact{Fact::Form::among, t, fresh_kinds(ws, root, t, wanted.scope)}};
    const Goal goal{.facts = facts,
                    .beyond = wanted.scope ? Goal::Beyond::scope : Goal::Beyond::k,
                    .term = t,
                    .k = lifted.k(),
                    .scope = wanted.scope.value_or(guard::Signature::Scope{})};
    Outcome found = search.run(root, goal, kAnyWork, &advice);
    if (found.form == Outcome::Form::model || !found.is_decided()) return found;
    if (found.model) all = std::move(found);
  }
  return all;
}

}  // namespace heapsum::solver::aliases
