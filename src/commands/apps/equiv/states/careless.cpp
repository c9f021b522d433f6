// SPDX-License-Identifier: Apache-2.0
#include "careless.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/callers/judge.hpp>
#include <heapsum/calls/walks.hpp>

#include "java/walked.hpp"

namespace heapsum::equiv {
namespace {

using jvm::Liberty;

constexpr task::Work kWorkOfCarelessWalks = 200'000;

struct Excuse {
  std::string_view caller, fact;
};

Excuse excuse_for(Liberty liberty) {
  switch (liberty) {
    case Liberty::callbacks: return {"whose callback calls back", "the fact lawful-callbacks"};
    case Liberty::iteration:
      return {"who calls set or put during an iteration", "the fact careful-iteration"};
    case Liberty::ties: return {"whose comparator has ties", "the bound on comparators"};
    case Liberty::aliases:
      return {"who keeps an argument or passes it twice", "the bound on new arguments"};
    case Liberty::null:
    case Liberty::none: break;
  }
  return {"who passes null", "the fact non-null-arguments"};
}

void add_walks(jvm::WalkWish wish, const PassedPair& pair, VersionPools& pools,
               const cage::Patience& patience, CarelessWalks& all) {
  callers::Api& api = pools.before->api;
  wish.work = kWorkOfCarelessWalks;
  pools.before->pool.turn_to(pair.of);
  for (; wish.work > 0; wish.aim = jvm::WalkWish::Aim::as_before) {
    const jvm::Fuzzed found = pools.before->pool.walk(wish, patience);
    all.have_run = found.end == jvm::Fuzzed::End::done && found.is_built;
    // Shortening a difference does not take the work of the other liberties.
    wish.work -= std::min({wish.work, found.work, kWorkOfCarelessWalks / 4});
    for (const jvm::Walk& walk : found.walks) {
      calls::Sequence sequence = calls::sequence_of(walk);
      sequence.entry.owner = pair.of;
      callers::Caller caller{.structure = pair.of};
      if (walk.liberty != Liberty::none) caller.rules = {callers::Rule::nodes};
      if (pair.known.contains(walk.liberty) || callers::breach(api, sequence.calls, caller))
        continue;
      if (auto shown = confirmed_walk(sequence, *pools.before, *pools.after, patience))
        all.differences.try_emplace(walk.liberty, *std::move(shown));
    }
    if (found.walks.empty() || !all.have_run || all.differences.contains(Liberty::none)) break;
  }
}

/// The first walks begin at the rows of methods, and a class whose versions cannot be merged has none.
bool has_had_walks(const PassedPair& pair) {
  return std::ranges::any_of(pair.versions.subjects, [&](const Subject& s) {
    return s.method && classfile::top_level(s.method->owner) == classfile::top_level(pair.of);
  });
}

}  // namespace

CarelessWalks walk_carelessly(const PassedPair& pair, VersionPools& pools,
                              const cage::Patience& patience) {
  CarelessWalks all;
  if (!pools.open(pair.versions, pair.settings.trust)) return all;
  Settings careful = pair.settings;
  careful.has_built_inputs = true;
  jvm::WalkWish wish = aimed_walks(pair.versions, careful, pools.before->api, pair.of);
  if (!has_had_walks(pair)) add_walks(wish, pair, pools, patience, all);
  wish.is_careless = true;
  if (all.differences.empty()) add_walks(wish, pair, pools, patience, all);
  all.have_run &= !patience.is_expired();
  return all;
}

std::string note_on(Liberty liberty, const report::VersionDifference& difference) {
  const Excuse excuse = excuse_for(liberty);
  return fmt::format(
      "The versions differ for a caller {}: {}. The old one {}, and the new one {}. The verdict "
      "excludes that caller by {}.",
      excuse.caller, difference.call, difference.before.outcome, difference.after.outcome,
      excuse.fact);
}

}  // namespace heapsum::equiv
