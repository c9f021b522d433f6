// SPDX-License-Identifier: Apache-2.0
#include "careful.hpp"

#include <heapsum/callers/protocol.hpp>
#include <heapsum/callers/structures.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/programs/selection.hpp>

#include "java/entries.hpp"

namespace heapsum::equiv {

bool is_careful(const calls::Sequence& sequence, const std::string& last, const Versions& versions,
                const Settings& settings, callers::Api& api) {
  if (!versions.built) return true;
  const programs::Entry& entry = sequence.entry;
  programs::Wanted wanted{};
  wanted.exclude = settings.excluded;
  const programs::Entry end = sequence.walk ? calls::entry_of(sequence.walk->calls.back()) : entry;
  const std::string& method = last.empty() ? end.method : last;
  const programs::Selection selection(wanted);
  if (selection.excludes(end.owner, method) || selection.excludes(entry.owner, method))
    return false;
  const std::size_t cut = entry.method.find('(');
  const auto place =
      api.hierarchy().method(entry.owner, entry.method.substr(0, cut), entry.method.substr(cut));
  if (!sequence.walk && place && callers::is_stateless(api, *place->owner->file, *place->method))
    return entry.method != "main([Ljava/lang/String;)V";
  if (!versions.built->has(entry.owner)) return false;
  // Only walks keep the rules for iterators, and both kinds of calls may construct a node.
  for (const std::string& node : callers::nodes_allocated_by(api, entry.owner))
    if (sequence.walk ? sequence.walk->code.find(node + ".<init>") != std::string::npos
                      : entry.method.find("L" + node + ";") < entry.method.find(')'))
      return false;
  return sequence.walk ||
         std::ranges::none_of(sequence.statements, [&](const drivers::JavaStatement& s) {
           return s.role != drivers::Role::observer && s.descriptor.starts_with('L') &&
                  callers::is_iterator(api.hierarchy(),
                                       s.descriptor.substr(1, s.descriptor.size() - 2));
         });
}

}  // namespace heapsum::equiv
