// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/pool.hpp>

#include <algorithm>
#include <tuple>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/callers/entries.hpp>

#include <heapsum/calls/solved.hpp>

namespace heapsum::calls {

using drivers::DriverWish;
using drivers::Values;
using programs::Entry;

namespace {

/// Returns the supertypes that are not public, and have a method that runs on the class without a bridge in it. Such a call
/// would meet no goal.
std::set<std::string> hidden_supertypes(callers::Api& api, const std::string& of_class) {
  std::set<std::string> all;
  const classfile::ClassFile* c = api.find(of_class);
  if (c == nullptr) return all;
  for (const callers::Entry& entry : callers::entries_of(api, *c))
    if (entry.role == callers::Entry::Role::inherited && entry.method->code &&
        entry.method->flags.is_public() && !callers::is_public(*entry.owner) &&
        callers::declared_method(*c, entry.signature()) == nullptr)
      all.emplace(entry.owner->name);
  return all;
}

}  // namespace

std::string goal_of(const Entry& entry) { return entry.owner + "." + entry.method; }

std::vector<Entry> entries_of(callers::Api& api, const std::string& of_class) {
  std::vector<Entry> all;
  for (const classfile::ClassFile* c : api.nest(of_class))
    for (const callers::Entry& entry : callers::entries_of(api, *c))
      if (entry.role != callers::Entry::Role::helper && entry.method->code)
        all.push_back({std::string(c->name), entry.signature()});
  return all;
}

Sequence sequence_of(Entry entry, DriverWish wish, const drivers::Driver& driver) {
  return {.entry = std::move(entry),
          .wish = std::move(wish),
          .driver = driver,
          .statements = driver.statements(driver.given),
          .calls = driver.calls(driver.given)};
}

Pool::Pool(callers::Api& api, const programs::JavaPlace& place, jvm::Trust trust)
    : api_(api),
      place_(place),
      folder_(cage::temporary_folder()),
      drivers_(api, place, {}, folder_.path()),
      fuzzer_(place.home, trust),
      other_(place.home, trust, jvm::Fuzzer::Surroundings::varied) {}

void Pool::turn_to(const std::string& of_class) {
  class_ = of_class;
  branches_ = Branches(api_, class_);
  methods_.clear();
  sequences_.clear();
  alternatives_.clear();
  goals_.clear();
  const std::set<std::string> hidden = hidden_supertypes(api_, class_);
  fuzzer_.measure_also(hidden);
  other_.measure_also(hidden);
  fuzzer_.reset(place_.class_path, class_);
}

bool Pool::is_open(const Entry& entry) const {
  const auto at = methods_.find(entry);
  if (at == methods_.end()) return true;
  Goals roots = at->second.goals;
  roots.insert(goal_of(entry));
  const bool is_inherited =
      callers::declared_method(*api_.find(entry.owner), entry.method) == nullptr;
  return (!is_inherited && !goals_.contains("called returns " + goal_of(entry))) ||
         !branches_.are_all_met(roots, goals_);
}

Divergence Pool::divergence(const Entry& entry) const {
  const auto at = methods_.find(entry);
  return at == methods_.end() ? Divergence{} : at->second.divergence;
}

task::Work Pool::extend(const Entry& entry, const Round& round, const Sampling& sampling,
                        const cage::Patience& patience) {
  const Samples& m = methods_[entry].samples;
  if (m.numbers == Numbers::none || !trouble_.empty()) return 0;
  switch (round.input) {
    case Input::concrete: return draw(entry, round, sampling, patience);
    case Input::built:
      return solve({.owner = entry.owner,
                    .method = entry.method,
                    .calls = round.calls,
                    .is_repeated = round.is_repeated,
                    .is_test = true},
                   round.work, patience);
    case Input::prefixed: return m.prefix ? solve(*m.prefix, round.work, patience) : 0;
    case Input::symbolic: break;
  }
  return 0;
}

task::Work Pool::draw(const Entry& entry, const Round& round, const Sampling& sampling,
                      const cage::Patience& patience) {
  using End = jvm::Fuzzed::End;
  constexpr std::size_t kStringsOfSearch = 60, kMostSamples = 1500;
  Samples& m = methods_[entry].samples;
  DriverWish wish = m.next(entry, round);
  wish.is_test = true;
  wish.has_null = round.has_null && sampling.has_null;
  const auto driver = drivers_.make(wish);
  if (!driver) return 0;
  jvm::Campaign campaign{.method = goal_of(entry),
                         .seed = wish.seed,
                         .work = round.work,
                         .is_tame = m.numbers == Numbers::small,
                         .strings = strings_.newest(kStringsOfSearch),
                         .spare = sampling.spare,
                         .has_alternatives = sampling.has_alternatives,
                         .samples = sampling.rival != nullptr ? kMostSamples : 0,
                         .numbers = sampling.hints.numbers};
  std::ranges::copy(sampling.hints.strings, std::back_inserter(campaign.strings));
  const jvm::Fuzzed fuzzed = fuzzer_.search(driver.value().classes, campaign, patience);
  if (fuzzed.end == End::unavailable || fuzzed.end == End::no_sandbox) trouble_ = fuzzed.why;
  m.numbers = numbers_after(m.numbers, fuzzed.end);
  strings_.add(fuzzed.strings);
  add(wish, fuzzed);
  if (!fuzzed.samples.empty())
    add_differing(
        wish, fuzzed.samples,
        sampling.rival->fuzzer_.resample(driver.value().classes, fuzzed.samples, patience));
  if (driver.value().has_prefix(fuzzed.witness) && !round.is_repeated)
    m.prefix = after_prefix(wish, fuzzed);
  return round.work;
}

task::Work Pool::solve(DriverWish wish, task::Work work, const cage::Patience& patience) {
  const auto symbolic = drivers_.make(wish);
  wish.values = Values::drawn;
  wish.given.clear();
  const auto drawn = drivers_.make(wish);
  if (!symbolic || !drawn) return 0;
  const Solved found =
      solved(drivers_, symbolic.value(),
             {std::string(api_.find(class_)->source_file.value_or("")), work, patience});
  for (const jvm::Draws& draws : found.inputs)
    add(wish,
        fuzzer_.offer(drawn.value().classes, goal_of({wish.owner, wish.method}), draws, patience));
  return found.work;
}

std::optional<Sequence> Pool::sequence_of(const DriverWish& wish) const {
  const auto driver = drivers_.make(wish);
  if (!driver) return {};
  return calls::sequence_of({wish.owner, wish.method}, wish, driver.value());
}

/// Each pair of outcomes gets a few sequences, so that a frequent difference hides no other. So do the runs that only leave other
/// objects, which their observers may show.
void Pool::add_differing(DriverWish wish, const std::vector<jvm::TestRun>& own,
                         const std::vector<jvm::TestRun>& others) {
  constexpr int kMostAlike = 3;
  enum class In : std::uint8_t { results, state, earlier_state };
  std::map<std::tuple<std::string, std::string, In>, int> added;
  Divergence& so_far = methods_[{wish.owner, wish.method}].divergence;
  wish.values = Values::given;
  for (std::size_t n = 0; n < std::min(own.size(), others.size()); ++n) {
    const jvm::TestRun &a = own[n], &b = others[n];
    const bool starts_alike = a.state_before == b.state_before;
    const bool returns_alike = a.exception == b.exception && a.seen == b.seen;
    so_far.has_equal_start |= starts_alike;
    if (returns_alike && a.state_after == b.state_after) continue;
    so_far.is_own |= starts_alike;
    so_far.is_in_state |= returns_alike;
    const In state = starts_alike ? In::state : In::earlier_state;
    if (++added[{a.exception, b.exception, returns_alike ? state : In::results}] > kMostAlike)
      continue;
    wish.given = own[n].draws;
    if (auto sequence = sequence_of(wish)) sequences_.push_back(*std::move(sequence));
  }
}

void Pool::add(DriverWish wish, const jvm::Fuzzed& fuzzed) {
  const Entry entry{wish.owner, wish.method};
  wish.values = Values::given;
  for (const jvm::TestRun& run : fuzzed.tests) {
    wish.given = run.draws;
    if (!run.goals.empty() && std::ranges::all_of(run.goals, [&](const std::string& goal) {
          return goals_.contains(goal) || is_write(goal);
        })) {
      alternatives_.emplace_back(wish, run.goals);
      continue;
    }
    auto sequence = sequence_of(wish);
    if (!sequence) continue;
    sequences_.push_back(*std::move(sequence));
    goals_.insert(run.goals.begin(), run.goals.end());
    methods_[entry].goals.insert(run.goals.begin(), run.goals.end());
  }
}

}  // namespace heapsum::calls
