// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/iterator_table.hpp>

#include <algorithm>

#include <heapsum/callers/protocol.hpp>

namespace heapsum::callers {
namespace {

/// The members of this further kind are never called.
constexpr std::size_t kUnusedKind = static_cast<std::size_t>(IteratorCall::inserts) + 1;

bool is_offered(const IteratorUse& use, IteratorCall call, Iteration iteration) {
  return use.allows(call) && (iteration == Iteration::careful || is_test(call) || is_move(call) ||
                              use.continues_loop(call));
}

/// A walk does not know where an exception or an unknown method has left the iterator, so it asks again.
IteratorUse after_step(const IteratorUse& use, IteratorCall call, IteratorUse::End end) {
  if (end.throws || call == IteratorCall::other) return {IteratorUse::Element::none};
  return use.after(call, end);
}

std::vector<std::vector<int>> transitions(Iteration iteration) {
  std::vector<IteratorUse> states{IteratorUse::of_new_iterator()};
  const auto number_of = [&](const IteratorUse& use) {
    const auto n = std::ranges::find(states, use) - states.begin();
    if (n == std::ssize(states)) states.push_back(use);
    return static_cast<int>(n);
  };
  std::vector<std::vector<int>> rows;
  while (rows.size() < states.size()) {
    const IteratorUse use = states[rows.size()];
    std::vector<int>& row = rows.emplace_back();
    for (std::size_t kind = 0; kind <= kUnusedKind; ++kind)
      for (const IteratorUse::End end :
           {IteratorUse::End{.may_be_true = true}, {}, {.throws = true}}) {
        const auto call = static_cast<IteratorCall>(kind % kUnusedKind);
        row.push_back(kind < kUnusedKind && is_offered(use, call, iteration)
                          ? number_of(after_step(use, call, end))
                          : IteratorTable::kNotAllowed);
      }
  }
  return rows;
}

/// The contract of Iterator leaves open what may follow forEachRemaining.
std::size_t kind_of_member(Api& api, const std::string& type, std::string_view member) {
  member.remove_prefix(member.find('.') + 1);
  const std::string_view name = member.substr(0, member.find('('));
  if (name == "forEachRemaining") return kUnusedKind;
  return static_cast<std::size_t>(
      iterator_call(api.hierarchy(), type, name, member.substr(name.size())));
}

}  // namespace

IteratorTable iterator_table(Api& api, const std::map<std::string, std::set<std::string>>& members,
                             Iteration iteration) {
  IteratorTable table;
  for (const auto& [type, names] : members)
    if (is_iterator(api.hierarchy(), type))
      for (const std::string& member : names)
        table.kinds[member] = kind_of_member(api, type, member);
  if (table.kinds.empty()) return table;
  for (const auto& [type, names] : members)
    for (const std::string& member : names)
      if (!table.kinds.contains(member) &&
          (member.starts_with(type + ".set(") || member.starts_with(type + ".put(")))
        table.replacing.insert(member);
  for (std::size_t kind = 0; kind < kUnusedKind; ++kind)
    if (changes_structure(static_cast<IteratorCall>(kind))) table.ending.insert(kind);
  table.rows = transitions(iteration);
  return table;
}

}  // namespace heapsum::callers
