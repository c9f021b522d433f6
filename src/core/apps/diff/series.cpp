// SPDX-License-Identifier: Apache-2.0
// Differential testing on generated programs. A program that cannot be compared completely is discarded, and the next one of the
// series takes its place. Results are counted in the order of the series, so they do not depend on the number of threads.
#include <algorithm>
#include <mutex>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/check.hpp>
#include <heapsum/explore/flow.hpp>
#include <heapsum/generate/shrink.hpp>
#include <heapsum/generate/whole_language.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/syntax/print.hpp>
#include <heapsum/task/engine.hpp>
#include <heapsum/task/methods.hpp>

#include "certifying.hpp"
#include "sampling.hpp"

namespace heapsum::diff {

namespace {

constexpr task::Work kWorkOfProgram = 200'000;
constexpr std::uint32_t kLongUnwind = 6;
constexpr std::uint64_t kSampledOneIn = 8, kSamplesOfProgram = 4;
constexpr std::uint64_t kBatch = 1024;
constexpr std::uint64_t kSpareDiscards = 20;  // beyond two for each program that is wanted

/// False for the rules of a policy that is on neither side, and for those that `diff` never runs: it bounds the lengths of arrays.
bool is_rule_of(const Settings& settings, std::string_view rule) {
  constexpr std::array<std::string_view, 2> kNeverRun{"ceks/element-beyond", "ceks/element-cut"};
  if (std::ranges::count(kNeverRun, rule) > 0) return false;
  const std::string_view folder = rule.substr(0, rule.find('/'));
  const bool defers = settings.how.sets != task::Sets::listed && !settings.has_published_rule;
  if (folder == "deferred" || folder == "summary")
    return settings.right == semantics::PolicyName::summary && defers == (folder == "deferred");
  const auto policy = semantics::policy_named(folder);
  return !policy || (policy == settings.left && !settings.certifies) || policy == settings.right;
}

/// Returns the options with which `diff` repeats a comparison.
std::string flags_of(const Settings& settings, const report::DiffFindings& found) {
  const report::Options& bounds = found.options;
  std::string flags;
  if (const auto& samples = found.sampled)
    flags += fmt::format(" --sample {} --seed {} --max-work {}", samples->paths + 1, samples->seed,
                         bounds.max_work.value_or(0));
  if (settings.certifies) flags += " --certify";
  if (settings.has_published_rule) flags += " --published-rule";
  if (settings.how.sets == task::Sets::listed) flags += " --sets listed";
  if (settings.left != Settings{}.left) flags += fmt::format(" --left {}", word(settings.left));
  if (settings.right != Settings{}.right) flags += fmt::format(" --right {}", word(settings.right));
  if (!bounds.k) flags += " --k none";
  for (const auto& [flag, bound] :
       {std::pair("--k", bounds.k), std::pair("--unwind", bounds.unwind),
        std::pair("--max-array-length", bounds.max_array_length),
        std::pair("--max-string-length", bounds.max_string_length)})
    if (bound) flags += fmt::format(" {} {}", flag, *bound);
  for (const auto& [name, count] : bounds.scope)
    flags += fmt::format(" --scope '{}={}'", name, count);
  if (!bounds.symbolic_null) flags += " --no-symbolic-null";
  if (!bounds.symbolic_alias) flags += " --no-symbolic-alias";
  return flags;
}

class SeriesRun {
 public:
  SeriesRun(const Series& series, Settings settings)
      : series_(series),
        settings_(std::move(settings)),
        deadline_(task::deadline_of(settings_.how.budget.timeout_seconds, task::Clock::now())) {
    task::Settings& how = settings_.how;
    how.budget.max_work =
        how.budget.max_work.value_or(kWorkOfProgram * std::max<task::Work>(settings_.samples, 1));
    draws_bounds_ = !how.limits.k && !how.limits.unwind;
    how.limits.k = how.limits.k.value_or(3);  // a scope alone would give each program other bounds
  }

  report::RandomDiffFindings run() {
    describe_subject();
    while (found_.related < series_.count && !found_.counterexample && found_.reasons.empty())
      run_batch();
    for (std::size_t rule = 0; rule < fired_.size(); ++rule)
      if (const std::string_view id = semantics::kRules[rule].id;
          fired_[rule] > 0 || is_rule_of(settings_, id))
        found_.rules.emplace(id, fired_[rule]);
    found_.verdict =
        found_.has_only_samples ? report::kRelatedOnSamples : report::kRelatedWithinBounds;
    if (settings_.certifies) found_.verdict = report::kCertified;
    if (!found_.reasons.empty()) found_.verdict = report::kNotAllCompared;
    if (found_.counterexample) found_.verdict = report::kDisagreement;
    return std::move(found_);
  }

 private:
  struct Trial {
    Walked walk;
    report::DiffFindings findings;
  };

  static Result<programs::Target, std::string> target_of(const std::string& text) {
    programs::Wanted wanted;
    wanted.program = "random.javalite";
    return programs::read_text(text, wanted);
  }

  [[nodiscard]] programs::Target generated(std::uint64_t number) const {
    auto target =
        target_of(syntax::print(generate::program_of_whole_language(series_.seed, number)));
    HS_CHECK(target.ok());
    return std::move(target).value();
  }

  void describe_subject() {
    const programs::Target first = generated(1);
    const Sides sides = sides_of(first, settings_);
    found_.left = sides.left_name;
    found_.right = sides.right_name;
    found_.options = task::shown_options(sides.left);
    found_.options.max_array_length = settings_.how.limits.max_array_length;
    found_.has_published_rule = settings_.has_published_rule;
    found_.sets = task::sets_in_use(first.program, sides.right.settings, sides.right.bounds);
    found_.has_only_samples = settings_.samples > 0;
    if (found_.has_only_samples && draws_bounds_)
      found_.options.k = found_.options.unwind = std::nullopt;
    found_.seed = found_.sampled.seed = series_.seed;
    if (settings_.certifies) found_.certified.emplace();
    found_.wanted = series_.count;
  }

  [[nodiscard]] Trial tried(const programs::Target& target, std::uint64_t number) const {
    if (settings_.samples > 0) return tried_on_samples(target, number, settings_.samples);
    Trial whole = tried_whole(target, number);
    if (!draws_bounds_ || settings_.certifies || whole.walk.disagreement ||
        mixed(number).first % kSampledOneIn != 0)
      return whole;
    Trial deep = tried_on_samples(target, number, kSamplesOfProgram);
    if (deep.walk.disagreement || !stop_of(deep).empty()) return deep;
    whole.walk.sampled = deep.walk.sampled;
    return whole;
  }

  /// The generator's vocabularies take turns by the number, so other draws must not.
  [[nodiscard]] explore::FlowDigest mixed(std::uint64_t number) const {
    return explore::FlowDigest{}.then(series_.seed).then(number);
  }

  [[nodiscard]] Trial tried_on_samples(const programs::Target& target, std::uint64_t number,
                                       std::uint64_t paths) const {
    constexpr std::array kDeep{20U, 20U, 30U, 40U, 70U, 70U, 120U, 200U};
    Settings settings = settings_;
    if (draws_bounds_) settings.how.limits.k = kDeep.at(mixed(number).second % kDeep.size());
    Sides sides = sides_of(target, settings);
    sides.left.deadline = sides.right.deadline = deadline_;
    const Deepest found = sampled(sides, {paths, number, settings.how.budget.work()});
    return {found.walk, findings_of_samples(found, paths)};
  }

  [[nodiscard]] Trial tried_whole(const programs::Target& target, std::uint64_t number) const {
    Settings settings = settings_;
    // Two of three programs get a smaller k with a larger --unwind, so that they run along the edge of the bound.
    if (draws_bounds_ && number % 3 != 0) {
      settings.how.limits.k = static_cast<std::uint32_t>(number % 3);
      settings.how.limits.unwind = kLongUnwind;
    }
    Sides sides = sides_of(target, settings);
    sides.left.deadline = sides.right.deadline = deadline_;
    sides.left.effort = sides.right.effort = task::kBriefEffort;
    const Walked walk = settings.certifies ? certified(sides.right, settings) : walked(sides);
    return {walk, findings_of(sides, walk, {.heaps = true, .rounds = true, .arrays = true})};
  }

  /// Returns why the whole series ends with this trial, or nothing.
  [[nodiscard]] std::string stop_of(const Trial& trial) const {
    switch (trial.walk.counts.stop) {
      case explore::Stop::timeout:
        return fmt::format("--timeout {} stopped the series", settings_.how.budget.timeout_seconds);
      case explore::Stop::interrupted: return "the series was interrupted";
      case explore::Stop::memory: return "--max-memory stopped the series";
      case explore::Stop::out_of_memory: return "memory ran out, which stopped the series";
      case explore::Stop::finished:
      case explore::Stop::max_paths:
      case explore::Stop::max_steps:
      case explore::Stop::max_work: break;
    }
    return {};
  }

  void run_batch() {
    const std::uint64_t first = found_.related + found_.discarded + 1;
    std::vector<Trial> trials(std::min(kBatch, series_.count - found_.related));
    std::size_t needed = trials.size();
    std::uint64_t related = found_.related;
    std::mutex mutex;
    task::each_in_its_share(
        trials.size(), settings_.how.jobs, {}, [&](std::size_t i, task::Deadline) {
          if (const std::lock_guard lock(mutex); i >= needed) return;
          trials[i] = tried(generated(first + i), first + i);
          const std::lock_guard lock(mutex);
          if (trials[i].walk.disagreement || !stop_of(trials[i]).empty())
            needed = std::min(needed, i + 1);
          if (report::is_related(trials[i].findings.verdict)) ++related;
          tell(fmt::format("{} of {} programs are related", related, series_.count));
        });
    for (std::size_t i = 0; i < needed; ++i) count(trials[i], first + i);
    if (found_.discarded > 2 * series_.count + kSpareDiscards)
      found_.reasons.emplace_back(
          "too many programs were discarded; raise --max-work or change the bounds");
  }

  void count(const Trial& trial, std::uint64_t number) {
    found_.pairs += trial.findings.pairs;
    for (std::size_t rule = 0; rule < fired_.size(); ++rule) fired_[rule] += trial.walk.fired[rule];
    if (const auto& samples = trial.walk.sampled) {
      using Counts = report::SampledPaths;
      for (const auto counter :
           {&Counts::paths, &Counts::flows, &Counts::at_bound, &Counts::given_up, &Counts::work})
        found_.sampled.*counter += (*samples).*counter;
      found_.sampled.depth = std::max(found_.sampled.depth, samples->depth);
    }
    if (const auto& own = trial.walk.certified;
        own && found_.certified && report::is_related(trial.findings.verdict)) {
      found_.certified->paths += own->paths;
      found_.certified->witnesses += own->witnesses;
      found_.certified->refuted += own->refuted;
      found_.certified->cut += own->cut;
      found_.certified->excluded += own->excluded;
      found_.certified->unsupported += own->unsupported;
    }
    if (trial.walk.disagreement) {
      shrink(number, trial.findings);
    } else if (const std::string why = stop_of(trial); !why.empty()) {
      found_.reasons.push_back(why);
    } else {
      ++(report::is_related(trial.findings.verdict) ? found_.related : found_.discarded);
    }
  }

  void shrink(std::uint64_t number, report::DiffFindings findings) {
    const auto disagrees = [&](const std::string& text) {
      if (!found_.reasons.empty()) return false;
      const auto target = target_of(text);
      if (!target) return false;
      tell(fmt::format("shrinking program {}: {} lines", number, std::ranges::count(text, '\n')));
      const Trial trial = tried(target.value(), number);
      if (const std::string why = stop_of(trial); !why.empty())
        found_.reasons.push_back(why + " before shrinking had ended");
      if (trial.walk.disagreement) findings = trial.findings;
      return trial.walk.disagreement.has_value();
    };
    std::string text =
        generate::shrunk(generate::program_of_whole_language(series_.seed, number), disagrees);
    // The comment comes last, so that the source locations of the findings stay right.
    text += fmt::format("; To repeat the disagreement: heapsum diff FILE{}\n",
                        flags_of(settings_, findings));
    findings.file = series_.file.empty()
                        ? fmt::format("disagreement-{}-{}.javalite", series_.seed, number)
                        : series_.file;
    found_.counterexample = {number, std::move(text), std::move(findings)};
  }

  void tell(const std::string& state) const {
    if (series_.on_progress) series_.on_progress(state);
  }

  const Series& series_;
  Settings settings_;
  task::Deadline deadline_;
  bool draws_bounds_ = false;
  semantics::RuleCounts fired_{};
  report::RandomDiffFindings found_;
};

}  // namespace

report::RandomDiffFindings compared(const Series& series, const Settings& settings) {
  return SeriesRun(series, settings).run();
}

}  // namespace heapsum::diff
