// SPDX-License-Identifier: Apache-2.0
#include "careful.hpp"

#include <heapsum/callers/judge.hpp>
#include <heapsum/callers/structures.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/projects/selection.hpp>

#include "java/entries.hpp"

namespace heapsum::equiv {

bool counts_as_built(const ShownDifference& shown, const Versions& versions,
                     const Settings& settings, callers::Api& api) {
  if (!versions.built) return true;
  const calls::Sequence& sequence = shown.sequence;
  const programs::Entry& entry = sequence.entry;
  programs::Wanted wanted{};
  java_options(wanted).exclude = settings.excluded;
  const programs::Entry end = sequence.walk ? calls::entry_of(sequence.walk->calls.back()) : entry;
  const std::string method = shown.observer.value_or(end.method);
  const programs::Selection selection(wanted);
  if (selection.excludes(end.owner, method) || selection.excludes(entry.owner, method))
    return false;
  const std::size_t cut = entry.method.find('(');
  const auto place =
      api.hierarchy().method(entry.owner, entry.method.substr(0, cut), entry.method.substr(cut));
  if (!sequence.walk && place && callers::is_stateless(api, *place->owner->file, *place->method))
    return entry.method != "main([Ljava/lang/String;)V";
  return versions.built->has(entry.owner) &&
         !callers::breach(api, shown.calls, {.structure = entry.owner});
}

}  // namespace heapsum::equiv
