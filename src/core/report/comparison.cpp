// SPDX-License-Identifier: Apache-2.0
// What the writers of a comparison share: words, ratios, the order of answerers.
#include <heapsum/report/comparison.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>

#include <fmt/format.h>

namespace heapsum::report {

namespace {

using Status = ComparisonRow::Status;

constexpr std::string_view kBaseline = "summary";

const ComparisonRow* baseline(const Comparison& c, std::uint32_t k) {
  const auto at = std::find_if(c.rows.begin(), c.rows.end(), [&](const ComparisonRow& row) {
    return row.name() == kBaseline && row.k == k && row.status == Status::finished;
  });
  return at == c.rows.end() ? nullptr : &*at;
}

std::optional<double> over(double figure, double base) {
  return base > 0 ? std::optional<double>(figure / base) : std::nullopt;
}

/// The solver's layers from the top down (solver/chain.hpp); what is not listed comes after them.
std::size_t rank(std::string_view answerer) {
  static constexpr std::array<std::string_view, 6> kLayers{"syntactic", "model", "sat",
                                                           "orders",    "parts", "z3"};
  const auto* at = std::find(kLayers.begin(), kLayers.end(), answerer);
  return static_cast<std::size_t>(at - kLayers.begin());
}

}  // namespace

const char* word(Status status) {
  switch (status) {
    case Status::finished: return "finished";
    case Status::timeout: return "timeout";
    case Status::max_work: return "max_work";
    case Status::memory: return "memory";
    case Status::interrupted: return "interrupted";
    case Status::failed: return "failed";
    case Status::skipped: return "skipped";
  }
  return "";
}

const ComparisonColumn* column_of(const Comparison& comparison, const ComparisonRow& row) {
  const auto at = std::ranges::find(comparison.columns, row.column, &ComparisonColumn::name);
  return at == comparison.columns.end() ? nullptr : &*at;
}

std::optional<Ratio> to_summary(const Comparison& comparison, const ComparisonRow& row) {
  const ComparisonRow* base = baseline(comparison, row.k);
  if (base == nullptr || !row.figures) return std::nullopt;
  const Stats& mine = row.figures->stats;
  const Stats& its = base->figures->stats;
  return Ratio{.paths = over(static_cast<double>(mine.complete), static_cast<double>(its.complete)),
               .seconds = over(mine.seconds, its.seconds)};
}

long double PathEstimate::paths() const { return std::round(std::pow(10.0L, log10_paths)); }

const PathEstimate* estimate_of(const Comparison& comparison, const ComparisonRow& row) {
  if (!comparison.estimates) return nullptr;
  const auto found = comparison.estimates->find({row.name(), row.k});
  return found == comparison.estimates->end() || found->second.runs == 0 ? nullptr : &found->second;
}

std::optional<std::uint64_t> paths_of_summary(const Comparison& comparison, std::uint32_t k) {
  const ComparisonRow* base = baseline(comparison, k);
  return base == nullptr ? std::nullopt : std::optional(base->figures->stats.complete);
}

std::vector<std::string> answerers(const Comparison& comparison) {
  std::map<std::string, std::uint64_t> all;
  for (const ComparisonRow& row : comparison.rows)
    if (row.figures)
      all.insert(row.figures->stats.queries.begin(), row.figures->stats.queries.end());
  all.erase("total");
  std::vector<std::string> names;
  for (const auto& [name, count] : all) names.push_back(name);
  std::stable_sort(names.begin(), names.end(),
                   [](const std::string& a, const std::string& b) { return rank(a) < rank(b); });
  return names;
}

std::string k_text(std::uint32_t k) {
  return k == ComparisonRow::kNoBound ? "none" : std::to_string(k);
}

std::string scope_text(const Comparison& comparison) {
  std::string text;
  for (const auto& [name, count] : comparison.options.scope)
    text += fmt::format("{}{}={}", text.empty() ? "" : " ", name, count);
  return text;
}

std::uint64_t other_errors(const Stats& stats) {
  std::uint64_t others = stats.complete;
  for (const OutcomeKind outcome :
       {OutcomeKind::returned, OutcomeKind::null_dereference, OutcomeKind::assertion_failure})
    others -= count_of(stats.by_outcome, outcome);
  return others;
}

}  // namespace heapsum::report
