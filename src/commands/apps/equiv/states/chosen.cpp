// SPDX-License-Identifier: Apache-2.0
#include "chosen.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "ledger/ledger.hpp"
#include "searches.hpp"

namespace heapsum::equiv {
namespace {

using report::EquivVerdict;
using RowsOfClasses = std::map<std::string, std::set<std::string>>;

/// Returns the edited containers with an open row, unless a limit or unsupported code keeps one open.
RowsOfClasses worth_searching(Versions& versions, const std::vector<Row>& rows) {
  std::vector<Row> settled = rows;
  settle(versions, settled);
  const auto has = [&](EquivVerdict verdict) {
    return std::ranges::any_of(settled,
                               [&](const Row& r) { return r.method.verdict() == verdict; });
  };
  if (has(EquivVerdict::different) || !has(EquivVerdict::inconclusive)) return {};
  RowsOfClasses all = versions.edited_containers();
  std::erase_if(all, [&](const auto& of_class) {
    bool has_open_row = false;
    for (std::size_t n = 0; n < rows.size(); ++n) {
      const Table& row = rows[n].method;
      if (!of_class.second.contains(row.entry)) continue;
      if (row.differences.empty() && (!row.is_compared || row.gap == Gap::open)) return true;
      has_open_row |= settled[n].method.verdict() == EquivVerdict::inconclusive;
    }
    return !has_open_row;
  });
  return all;
}

/// No walk tries what a caller can do by writing a field.
bool trusts_encapsulation(const BuiltRows& built) {
  return std::ranges::count(built.grounds.trusted, "encapsulated", &report::TrustedFact::name) > 0;
}

std::string note_on_closed(const Table& pair, const Settings& settings, const BuiltRows& built) {
  std::string why;
  if (!built.hold_without_facts)
    why =
        " That does not decide its rows, since walks without the facts of that option did not "
        "confirm it.";
  else if (built.has_helpers)
    why = " That does not decide its rows, since it calls no helper of the public methods.";
  else if (trusts_encapsulation(built))
    why = " That does not decide its rows, since callers can reach its fields or nodes.";
  else if (!settings.are_calls_accepted)
    why = " With --accept calls, that decides its rows.";
  return fmt::format("The pair of {} closes as with --inputs built. {}{}", pair.entry,
                     pair.states.value().sentence, why);
}

}  // namespace

void add_chosen_pairs(Versions& versions, const Pooled& pooled, const Settings& settings,
                      Rows& all) {
  if (!settings.needs_calls || settings.has_built_inputs || !pooled.are_all_counted ||
      std::ranges::any_of(all.rows, [](const Row& row) { return row.error.has_value(); }))
    return;
  const RowsOfClasses chosen = worth_searching(versions, all.rows);
  std::vector<std::string> classes;
  for (const auto& [name, rows] : chosen) classes.push_back(name);
  if (classes.empty() || !versions.choose_built(classes)) return;
  auto changed = versions.changed;
  VersionPools pools;
  BuiltRows built = compare_built(versions, {.has_run = true}, settings, pools);
  const auto is_closed = [](const Row& row) {
    return row.method.verdict() == EquivVerdict::within_bounds;
  };
  const bool are_all_closed = std::ranges::all_of(built.rows, is_closed);
  const bool stand_in = are_all_closed && built.hold_without_facts && !built.has_helpers &&
                        !trusts_encapsulation(built) && settings.are_calls_accepted;
  if (std::ranges::any_of(built.rows, is_closed))
    std::ranges::move(built.notes, std::back_inserter(versions.notes));
  if (are_all_closed) versions.suits_built_inputs = false;
  std::ranges::move(built.tests, std::back_inserter(all.tests_by_calls));
  if (stand_in) {
    for (const auto& of_class : chosen)
      std::erase_if(all.rows,
                    [&](const Row& r) { return of_class.second.contains(r.method.entry); });
    all.grounds = std::move(built.grounds);
  } else {
    versions.changed = std::move(changed);
  }
  for (Row& row : built.rows)
    if (stand_in || row.method.verdict() == EquivVerdict::different)
      all.rows.push_back(std::move(row));
    else if (is_closed(row))
      versions.notes.push_back(note_on_closed(row.method, settings, built));
}

}  // namespace heapsum::equiv
