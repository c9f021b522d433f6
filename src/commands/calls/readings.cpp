// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/readings.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/java/literal.hpp>

namespace heapsum::calls {

using jvm::Reading;

std::span<const Reading> readings_of(const jvm::TestRun& run, std::size_t result) {
  const auto all = std::ranges::equal_range(run.readings, result, {}, &Reading::result);
  const bool is_cut = !all.empty() && all.back().seen.kind == Reading::kCut;
  return {all.begin(), all.end() - (is_cut ? 1 : 0)};
}

std::map<std::size_t, std::int64_t> unread_in(const jvm::TestRun& run) {
  std::map<std::size_t, std::int64_t> all;
  for (const Reading& r : run.readings)
    if (r.seen.kind == Reading::kCut) all.emplace(r.result, r.seen.value.bits);
  return all;
}

std::string text_of(const jvm::Seen& seen) {
  return java::escaped(seen.value.units, java::Style::test);
}

std::string in_java(std::string expression, const Sequence& sequence) {
  std::size_t n = 0;
  for (const drivers::JavaStatement& s : sequence.statements) {
    if (s.role == drivers::Role::setup) continue;
    const std::string mark = fmt::format("@{}@", n++);
    if (const std::size_t at = expression.find(mark); at != std::string::npos)
      return expression.replace(at, mark.size(), s.expression);
  }
  return expression;
}

bool prepares(const Reading& reading) {
  const char kind = reading.seen.kind;
  if (kind == Reading::kEntered || kind == Reading::kOrdered || kind == Reading::kUnordered)
    return false;
  return kind == Reading::kDeclared || reading.uses_iterator;
}

std::vector<ReadingPair> paired_readings(const jvm::TestRun& first, const jvm::TestRun& second) {
  const auto is_of_sharing = [](const Reading& r) {
    return r.seen.kind == Reading::kSame || r.seen.kind == Reading::kApart;
  };
  std::vector<ReadingPair> all;
  bool have_parted = false;
  for (std::size_t result = 0; result < first.seen.size(); ++result) {
    const auto a = readings_of(first, result), b = readings_of(second, result);
    std::size_t n = 0;
    for (; n < std::min(a.size(), b.size()) && a[n].expression == b[n].expression; ++n) {
      if (have_parted && (is_of_sharing(a[n]) || is_of_sharing(b[n]))) break;
      all.push_back({&a[n], &b[n]});
    }
    have_parted |= n < std::max(a.size(), b.size());
  }
  return all;
}

}  // namespace heapsum::calls
