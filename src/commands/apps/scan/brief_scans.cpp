// SPDX-License-Identifier: Apache-2.0
// Brief scans in the service of `check`.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/jvm/time_limits.hpp>

#include "collection.hpp"
#include "contents_laws.hpp"
#include "hunter.hpp"
#include "walks.hpp"

namespace heapsum::scan {

namespace {

// For each method. A scan has at most kMostWorkOfScan, and one of kSharesOfCheck shares of the time and the work.
constexpr task::Work kWorkOfSample = 150'000, kWorkOfProved = 40'000, kWorkOfSuspect = 600'000,
                     kMostWorkOfScan = 4'000'000;
constexpr int kSharesOfCheck = 5;

class ScansOfList final : public check::BriefScans {
 public:
  ScansOfList(const programs::TargetList& list, Settings settings)
      : list_(list),
        settings_(std::move(settings)),
        collection_(*list.project),
        end_(task::deadline_of(settings_.budget.timeout_seconds, task::Clock::now() - list.took)) {
    settings_.jvms = std::make_shared<Jvms>(list.project->place().home, settings_.trust);
  }

  void start_ahead() override {
    Jvms& jvms = *settings_.jvms;
    if (is_sampled_ || settings_.trust != jvm::Trust::caged || list_.java->is_symbolic_main())
      return;
    const programs::JavaPlace& place = list_.project->place();
    jvms.idle.push_back(std::make_unique<jvm::Fuzzer>(place.home, settings_.trust));
    jvms.idle.back()->reset(place.class_path);
    jvms.idle.back()->start_ahead();
    jvms.of_replays.use(place.class_path);
    jvms.of_replays.start_ahead();
  }

  void sample(const std::set<programs::Entry>& proved) override {
    if (std::exchange(is_sampled_, true) || settings_.trust != jvm::Trust::caged) return;
    std::set<programs::Entry> all;
    for (std::size_t at = 0; at < list_.methods.size(); ++at)
      all.insert(check::resolved_entry(list_, at, settings_.budget.until(end_)));
    settings_.proved = proved;
    const std::size_t open = all.size() - std::min(all.size(), proved.size());
    run(all, Passes::concrete, kWorkOfSample * open + kWorkOfProved * proved.size());
  }

  /// Only the sandbox gets seeded calls.
  void search(const std::set<programs::Entry>& methods) override {
    run(methods, settings_.trust == jvm::Trust::caged ? Passes::both : Passes::symbolic,
        kWorkOfSuspect * methods.size());
  }

  std::vector<jvm::Walk> walk(const jvm::WalkWish& wish) override {
    if (settings_.trust != jvm::Trust::caged) return {};
    const programs::JavaPlace& place = list_.project->place();
    auto& idle = settings_.jvms->idle;
    if (idle.empty()) idle.push_back(std::make_unique<jvm::Fuzzer>(place.home, settings_.trust));
    idle.back()->reset(place.class_path);
    jvm::Fuzzed found = idle.back()->walk(wish, settings_.budget.until(end_));
    std::erase_if(found.walks, [&](const jvm::Walk& one) {
      return found.is_refused || (one.failure && !is_of_program(*one.failure));
    });
    return std::move(found.walks);
  }

  std::vector<check::WrongResult> test_laws(const std::vector<std::string>& classes) override {
    if (settings_.trust != jvm::Trust::caged) return {};
    Settings brief = settings_;
    brief.methods = {std::from_range, list_.methods};
    brief.budget.divide_work(kSharesOfCheck);
    const task::Deadline share =
        task::deadline_of(brief.budget.timeout_seconds / kSharesOfCheck, task::Clock::now());
    return wrong_results_of(*list_.project, classes, brief, collection_, std::min(end_, share));
  }

  [[nodiscard]] const std::vector<check::ReachedBug>& bugs() const override { return bugs_; }
  [[nodiscard]] const jvm::Machine& machine() const override { return settings_.jvms->of_replays; }

  /// Several methods may have one defect.
  void mark_known(const std::vector<report::Defect*>& defects) const override {
    const auto location = [](const report::Defect& d) {
      return Location(d.where.file, d.where.line, title(d), d.where.text);
    };
    std::map<Location, report::Defect*> first;
    for (report::Defect* d : defects) {
      d->label = d->label.value_or(report::Label::unreached_state);
      first.emplace(location(*d), d);
    }
    std::vector<report::Defect*> distinct;
    distinct.reserve(first.size());
    for (const auto& [at, d] : first) distinct.push_back(d);
    collection_.mark_known(distinct, settings_.baseline);
    for (report::Defect* d : defects) {
      d->fingerprint = first.at(location(*d))->fingerprint;
      d->is_known = first.at(location(*d))->is_known;
    }
  }

 private:
  void run(const std::set<programs::Entry>& methods, Passes passes, task::Work work) {
    const task::Clock::time_point now = task::Clock::now();
    if (methods.empty() || list_.java->is_symbolic_main()) return;
    if (end_ && now >= *end_)
      return jvm::note_cut(jvm::RunKind::seeded_calls, jvm::TimeLimit::timeout);
    Settings brief = settings_;
    brief.methods = methods;
    brief.passes = passes;
    brief.budget.divide_work(kSharesOfCheck);
    brief.budget.max_work =
        std::min({work, kMostWorkOfScan, brief.budget.work().value_or(kMostWorkOfScan)});
    brief.budget.work_share.reset();
    if (end_)
      brief.budget.timeout_seconds = std::min(brief.budget.timeout_seconds / kSharesOfCheck,
                                              std::chrono::duration<double>(*end_ - now).count());
    report::ScanFindings all = scanned(*list_.project, brief, now);
    if (all.stop == kStoppedByTimeout)
      jvm::note_cut(jvm::RunKind::seeded_calls, jvm::TimeLimit::timeout);
    if (all.stop == kStoppedByInterrupt)
      jvm::note_cut(jvm::RunKind::seeded_calls, jvm::TimeLimit::interrupt);
    for (report::ScanFinding& found : all.findings)
      if (found.defect.label == report::Label::bug) add(std::move(found));
  }

  void add(report::ScanFinding found) {
    report::Defect& d = found.defect;
    if (!d.cause || d.scenario.statements.empty()) return;
    // The last call may be one on a returned object, and may go through a bridge.
    const auto& stack = d.cause->stack;
    programs::Entry entry;
    for (auto frame = stack.rbegin(); frame != stack.rend() && entry.method.empty(); ++frame)
      if (const classfile::Method* m = collection_.labeller().method_of(*frame);
          m != nullptr && !m->flags.is_bridge())
        entry = {frame->owner, fmt::format("{}{}", m->name, m->descriptor)};
    for (const std::string& statement : d.scenario.statements)
      d.made_by.push_back(statement.substr(0, statement.size() - 1));
    d.call = d.made_by.back();
    d.condition = {"the input is this counterexample"};
    d.where.file = std::filesystem::path(d.where.file).filename();
    d.fingerprint.clear();
    d.decisions.clear();
    bugs_.push_back({std::move(entry), std::move(d)});
  }

  const programs::TargetList& list_;
  Settings settings_;
  const Collection collection_;
  const task::Deadline end_;
  std::vector<check::ReachedBug> bugs_{};
  bool is_sampled_ = false;
};

}  // namespace

std::unique_ptr<check::BriefScans> brief_scans_of(const programs::TargetList& list,
                                                  Settings settings) {
  return std::make_unique<ScansOfList>(list, std::move(settings));
}

}  // namespace heapsum::scan
