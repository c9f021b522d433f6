// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/aliases.hpp"

#include <algorithm>

namespace heapsum::report {
namespace {

/// A test of the read itself is the likeliest to decide an alias, so other tests may use only a part of the queries.
constexpr std::uint32_t kMostAliasQueries = 24, kMostQueriesOfOtherTests = 8;

/// An equation that only a bound forces would read as if the path needed it.
bool may_force_alias(const guard::TraceView& view) {
  return view.of_term.back().deepest > view.signature.k || !view.signature.scopes.empty();
}

}  // namespace

void OpenAliases::add(const guard::Place& read) {
  constexpr std::size_t kMostWrites = 3, kMostPairs = kMostAliasQueries / 2;
  const guard::TraceView& view = oracle_.view();
  if (*queries_ >= kMostAliasQueries || view.terms[read.base].cases) return;
  guard::WriteId w = read.after;
  for (std::size_t i = 0; i < kMostWrites && w != guard::kAtEntry; ++i, w = view.before(w)) {
    const Pair pair{read.base, view.base_of(w)};
    if (pair.written == pair.read) return;
    if (!view.terms[pair.written].cases && std::ranges::count(*open_, pair) == 0 &&
        std::ranges::count(*open_, Pair{pair.written, pair.read}) == 0)
      open_.edit().push_back(pair);
    if (open_->size() > kMostPairs) close(open_->front());
  }
}

std::vector<OpenAliases::Pair> OpenAliases::wanted(Test test) const {
  const std::uint32_t most = test == Test::other ? kMostQueriesOfOtherTests : kMostAliasQueries;
  if (*queries_ >= most) return {};
  const auto count = std::min<std::ptrdiff_t>(std::ssize(*open_), (most - *queries_) / 2);
  return {open_->rbegin(), open_->rbegin() + count};
}

void OpenAliases::close(Pair pair) { std::erase(open_.edit(), pair); }

std::optional<bool> OpenAliases::decide(Pair pair, std::shared_ptr<guard::TraceLink> newest) {
  using guard::Fact;
  guard::Trace& trace = asked_.edit();
  trace.newest = std::move(newest);
  std::optional<bool> is_same;
  oracle_.set_reporting(true);
  for (const Fact::Form form : {Fact::Form::same, Fact::Form::apart}) {
    if (form == Fact::Form::apart && may_force_alias(oracle_.view())) break;
    if (is_same || queries_.edit()++ >= kMostAliasQueries) break;
    const guard::Answer answer =
        oracle_.admits(trace, std::array{Fact{form, pair.read, pair.written}});
    if (answer == guard::Answer::unsat) is_same = form == Fact::Form::apart;
    if (answer == guard::Answer::unknown) queries_.edit() = kMostAliasQueries;
  }
  oracle_.set_reporting(false);
  return is_same;
}

}  // namespace heapsum::report
