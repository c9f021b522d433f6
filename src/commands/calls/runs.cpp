// SPDX-License-Identifier: Apache-2.0
// Runs the sequences of a pool with their observers, and finds what does not depend on chance, the order or the machine.
#include <algorithm>
#include <map>
#include <numeric>
#include <random>

#include <heapsum/calls/pool.hpp>
#include <heapsum/calls/readings.hpp>
#include <heapsum/java/literal.hpp>
#include <heapsum/jvm/orders.hpp>

namespace heapsum::calls {

namespace {

using jvm::Seen;

// A result with two equally likely values passes so many further runs once in a thousand times.
constexpr int kFurtherRuns = 10;

bool is_object(const Seen& seen) {
  return seen.kind == Seen::kObject || seen.kind == Seen::kText || seen.kind == Seen::kString ||
         seen.kind == Seen::kArray;
}

Seen common_part(const Seen& a, const Seen& b) {
  if (a == b) return a;
  return {is_object(a) && is_object(b) ? Seen::kObject : Seen::kNothing};
}

/// A test skips a value that varies. It cannot skip a step of an iterator, so the readings end there.
std::vector<jvm::Reading> common_readings(const jvm::TestRun& run, const jvm::TestRun& other) {
  std::vector<jvm::Reading> all;
  for (const auto& [a, b] : paired_readings(run, other)) {
    if (a->seen != b->seen && (prepares(*a) || prepares(*b))) break;
    all.emplace_back(*a).seen = a->seen == b->seen ? a->seen : Seen{};
  }
  const auto unread = unread_in(other);
  for (const jvm::Reading& r : run.readings)
    if (r.seen.kind == jvm::Reading::kCut && unread.contains(r.result) &&
        unread.at(r.result) == r.seen.value.bits)
      all.push_back(r);
  std::ranges::stable_sort(all, {}, &jvm::Reading::result);
  return all;
}

std::optional<jvm::TestRun> in_common(jvm::TestRun run, const std::optional<jvm::TestRun>& other) {
  if (!other || other->exception != run.exception || other->seen.size() != run.seen.size())
    return {};
  std::erase_if(run.goals, [&](const std::string& goal) { return !other->goals.contains(goal); });
  for (std::size_t n = 0; n < run.seen.size(); ++n) {
    const bool throws =
        run.seen[n].kind == jvm::Reading::kThrown || other->seen[n].kind == jvm::Reading::kThrown;
    if (throws && run.seen[n] != other->seen[n]) return {};
    run.seen[n] = common_part(run.seen[n], other->seen[n]);
  }
  run.readings = common_readings(run, *other);
  return run;
}

std::optional<jvm::TestRun> repeated(jvm::Fuzzer& java, const Sequence& sequence,
                                     const cage::Patience& patience) {
  if (sequence.walk) return java.repeat_walk(sequence.walk->code, patience);
  return java.repeat(sequence.driver.classes, goal_of(sequence.entry), patience);
}

}  // namespace

std::optional<std::string> literal_of(const Seen& seen) {
  if (seen.kind == Seen::kNothing || seen.kind == Seen::kObject) return {};
  if (seen.kind == Seen::kNull) return "null";
  if (is_object(seen)) return java::literal(seen.value.units, java::Style::test);
  const auto type = classfile::parse_field_descriptor({&seen.kind, 1});
  if (!type) return {};
  return java::literal(java::Primitive{type->kind, seen.value.bits}, java::Style::test);
}

std::size_t statements_run(const Sequence& sequence, const jvm::TestRun& run) {
  std::size_t n = 0;
  for (std::size_t results = 0; n < sequence.statements.size() && results <= run.seen.size(); ++n)
    if (sequence.statements[n].role != drivers::Role::setup) ++results;
  return n;
}

callers::Calls calls_in(const Sequence& sequence, std::size_t statements, const jvm::TestRun& run) {
  callers::Calls all = sequence.calls;
  std::erase_if(all, [&](const callers::Call& call) { return call.statement >= statements; });
  std::size_t result = 0;
  for (std::size_t n = 0; n < statements && result < run.seen.size(); ++n) {
    if (sequence.statements[n].role == drivers::Role::setup) continue;
    const Seen& seen = run.seen[result++];
    // The last call of a statement gives its value.
    const auto own = std::ranges::equal_range(all, n, {}, &callers::Call::statement);
    if (!own.empty() && seen.kind == 'Z' && seen.value.bits != 0)
      own.back().outcome = callers::Call::Outcome::returns_true;
  }
  return all;
}

Runs Pool::run(const std::vector<Sequence>& all, const cage::Patience& patience) {
  fuzzer_.reset(place_.class_path, class_);
  Runs runs(all.size());
  for (std::size_t n = 0; n < all.size() && !patience.is_expired(); ++n)
    runs[n] = repeated(fuzzer_, all[n], patience);
  return runs;
}

Runs Pool::brief_runs(std::size_t first, const cage::Patience& patience) {
  if (first == 0) other_.reset(place_.class_path, class_);
  other_.use_order(1);
  Runs runs(sequences_.size() - first);
  for (std::size_t n = 0; n < runs.size() && !patience.is_expired(); ++n) {
    const Sequence& one = sequences_[first + n];
    if (const auto run = repeated(fuzzer_, one, patience))
      runs[n] = in_common(*run, repeated(other_, one, patience));
  }
  return runs;
}

std::optional<jvm::TestRun> Pool::varied_run(const Sequence& sequence,
                                             const cage::Patience& patience) {
  std::optional<jvm::TestRun> run;
  for (int pass = 0; pass <= kFurtherRuns && (run || pass == 0); ++pass) {
    other_.reset(place_.class_path);
    other_.use_order(pass);
    const auto again = repeated(other_, sequence, patience);
    run = run ? in_common(*run, again) : again;
  }
  return run;
}

Runs Pool::stable_runs(const std::vector<Sequence>& all, const cage::Patience& patience) {
  Runs runs = run(all, patience);
  std::vector<std::size_t> order(all.size());
  std::iota(order.rbegin(), order.rend(), 0);
  std::vector<jvm::IteratedTables> iterated(all.size());
  std::mt19937 random(static_cast<std::uint32_t>(all.size()));
  for (int pass = 0; pass < kFurtherRuns; ++pass) {
    // A class initializer may keep the order that it has seen.
    if (pass + 1 < jvm::kOrders) other_.reset(place_.class_path, class_);
    other_.use_order(pass + 1);
    for (const std::size_t n : order) {
      std::optional<jvm::TestRun>& run = runs[n];
      if (!run) continue;
      const auto again = patience.is_expired() ? std::nullopt : repeated(other_, all[n], patience);
      // When the time is short, two runs have to do.
      if (pass > 0 && !again && patience.extended(-std::chrono::seconds(1)).is_expired())
        return in_all_orders(all, std::move(runs), iterated, patience);
      if (again) iterated[n].add(again->goals);
      run = in_common(*std::move(run), again);
    }
    for (std::size_t n = 1; n < order.size(); ++n) std::swap(order[n], order[random() % (n + 1)]);
  }
  return in_all_orders(all, std::move(runs), iterated, patience);
}

Runs Pool::in_all_orders(const std::vector<Sequence>& all, Runs runs,
                         const std::vector<jvm::IteratedTables>& iterated,
                         const cage::Patience& patience) {
  std::map<std::int64_t, std::vector<std::size_t>> by_order;
  for (std::size_t n = 0; n < all.size(); ++n) {
    const auto orders = runs[n] ? jvm::orders_of(iterated[n]) : std::nullopt;
    if (!orders)
      runs[n].reset();
    else
      for (const std::int64_t order : *orders) by_order[order].push_back(n);
  }
  for (const auto& [order, numbers] : by_order) {
    other_.reset(place_.class_path, class_);
    other_.use_order(order);
    for (const std::size_t n : numbers)
      if (auto run = std::exchange(runs[n], {}); run && !patience.is_expired())
        runs[n] = in_common(*std::move(run), repeated(other_, all[n], patience));
  }
  return runs;
}

}  // namespace heapsum::calls
