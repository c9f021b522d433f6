// SPDX-License-Identifier: Apache-2.0
#include <heapsum/solver/cases.hpp>

#include <algorithm>

#include "table/case_table.hpp"

namespace heapsum::solver {
namespace {

/// Nothing if the row leaves that open.
std::optional<bool> is_part_of_input(table::CaseTable& table, table::Row row,
                                     guard::ChoiceId choice, const ChoiceGuards& guards) {
  const auto [first, last] = guards.equal_range(choice);
  std::optional<bool> is_part = first == last;
  for (auto at = first; at != last; ++at) {
    const table::Truth truth = table.evaluate(at->second);
    if (truth.holds(row)) return true;
    if (truth.is_open(row)) is_part.reset();
  }
  return is_part;
}

std::optional<PathCase> case_of_row(table::CaseTable& table, table::Row row,
                                    const ChoiceGuards& guards) {
  using Kind = table::Split::Kind;
  const table::Rows& rows = table.rows();
  PathCase found;
  for (table::Row at = row; at != 0; at = rows.origin(at).parent) {
    const table::Split& split = rows.origin(at);
    const std::uint32_t value = split.least + at - split.first;
    const guard::ChoiceId choice(split.unknown.index());
    if (split.kind == Kind::comparison) {
      found.tests.push_back(table.constraints().last_literal(rows.constraint(at)));
    } else if (split.unknown.kind() == UnknownKind::boolean) {
      const guard::Formula symbol =
          table.constraints().terms().symbol(guard::BoolSymbol(split.unknown.index()));
      found.tests.push_back(value == 1 ? symbol : !symbol);
    } else if (std::ranges::count(found.picks, choice, &PickLiteral::choice) == 0) {
      const std::optional<bool> is_part = is_part_of_input(table, row, choice, guards);
      if (!is_part) return std::nullopt;
      if (*is_part)
        found.picks.push_back(split.kind == Kind::values ? PickLiteral{choice, value}
                                                         : PickLiteral{choice, 0, value == 0});
    }
  }
  std::ranges::reverse(found.picks);
  std::ranges::reverse(found.tests);
  return found;
}

}  // namespace

std::optional<PathCases> cases_of(const guard::Terms& terms, const guard::Path& path,
                                  const ChoiceGuards& guards) {
  constexpr std::size_t kMostRows = 2048, kMostCases = 128;
  table::CaseTable table(terms, {.limits = {}, .table_rows = kMostRows});
  if (!std::ranges::all_of(path.conjuncts(), [&](guard::Formula f) { return table.add(f); }) ||
      table.rows().live_count() > kMostCases)
    return std::nullopt;
  std::vector<table::Row> rows;
  table.rows().for_each([](std::uint32_t) { return ~table::Word{0}; },
                        [&](table::Row row) { rows.push_back(row); });
  std::vector<PathCase> cases;
  for (const table::Row row : rows) {
    if (table.constraints().is_refuted(table.rows().constraint(row))) continue;
    std::optional<PathCase> one = case_of_row(table, row, guards);
    if (!one) return std::nullopt;
    if (std::ranges::find(cases, *one) == cases.end()) cases.push_back(*std::move(one));
  }
  return PathCases{table.constraints().terms(), std::move(cases)};
}

}  // namespace heapsum::solver
