// SPDX-License-Identifier: Apache-2.0
#include "made.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>

#include <heapsum/apps/check/attempt.hpp>
#include <heapsum/blame/labels.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/drivers/kept_invariants.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/verdict/findings.hpp>

#include "java/origins.hpp"
#include "keeping/refusals.hpp"

namespace heapsum::check {

namespace {

using report::Defect;
using report::Label;
using task::Clock;

constexpr task::Work kAtMost = 5'000'000;  // for the calls that may lead into a method
constexpr task::Work kAtMostUnasked = 1'000'000;
constexpr std::size_t kCallsOfKeeps = 3;  // before one that breaks an invariant, without --calls
constexpr std::chrono::seconds kForLateReplays{2};  // beyond --timeout

class Makers {
 public:
  Makers(const programs::Targets& targets, const Settings& settings, Clock::time_point begin,
         jvm::Machine* java)
      : targets_(targets),
        settings_(settings),
        levels_(settings.calls.value_or(kCallsOfKeeps) + 1) {
    attempt_.deadline = task::deadline_of(settings.how.budget.timeout_seconds, begin);
    attempt_.java = java;
    attempt_.patience = settings.how.budget.until(attempt_.deadline).extended(kForLateReplays);
    attempt_.is_library = [all = library_classes(targets)](const std::string& name) {
      return all.contains(name);
    };
  }

  void tell(report::CheckFindings& findings) {
    std::vector<std::vector<Defect*>> wanted;
    std::vector<drivers::DriverWish> wishes;
    for (const programs::Target& t : targets_.methods) {
      const auto add = [&](std::vector<Defect*> defects,
                           const std::vector<java::KeptInvariant>& kept) {
        wanted.push_back(std::move(defects));
        for (std::size_t n = 0; n < levels_; ++n)
          wishes.push_back({.owner = java_of(t)->entry_owner,
                            .method = java_of(t)->entry_method + java_of(t)->entry_descriptor,
                            .calls = n,
                            .kept = kept});
      };
      std::vector<Defect*> others;
      for (Defect* d : defects_of(t, findings))
        if (!d->kept.breakage && d->made_by.empty() &&
            (settings_.calls || d->kept.needs_inner_fields))
          others.push_back(d);
        else if (d->kept.breakage && d->made_by.empty() && d->kept.implied.empty() &&
                 is_about_receiver(d->scenario.kept.front()))
          add({d}, {d->scenario.kept.front()});
      if (!others.empty()) add(std::move(others), {});
    }
    if (wishes.empty()) return;
    std::vector<std::string> own = targets_.java->beside();
    callers::Api api(targets_.java->classes(), std::move(own), callers::Access::package);
    const cage::Scratch folder = cage::temporary_folder();
    const drivers::Drivers drivers(api, targets_.java->place(), targets_.java->clauses(),
                                   folder.path());
    // A JVM that runs already gets one copy of the folder.
    for (const drivers::DriverWish& wish : wishes)
      if (const auto& made = made_.emplace_back(drivers.make(wish))) drivers.install(made.value());
    if (attempt_.java != nullptr) attempt_.java->use(drivers.class_path());
    for (std::size_t i = 0; i < wanted.size(); ++i) {
      // A JVM lets no driver call a private invariant.
      const auto& kept = wishes[i * levels_].kept;
      jvm::Machine* const java = attempt_.java;
      if (!kept.empty() && drivers::invariant_of(api, kept.front()).flags.is_private())
        attempt_.java = nullptr;
      const std::string why = search(drivers, i * levels_, wanted[i]);
      attempt_.java = java;
      for (Defect* d : wanted[i]) conclude(*d, why);
    }
  }

 private:
  static bool is_about_receiver(const java::KeptInvariant& kept) {
    return !kept.is_static &&
           (kept.operands[0] == 0 || kept.operands[0] == java::KeptInvariant::kOuter);
  }

  /// The driver of a broken invariant fails in its own assertion, or inside the invariant.
  static bool is_reached_by(const Defect& d, const Defect& by_calls) {
    if (!d.kept.breakage) return verdict::is_same_failure(d, by_calls);
    return by_calls.cause && (by_calls.cause->stack.empty() ||
                              lower::may_be_lowered_as(d.scenario.kept.front().name,
                                                       by_calls.cause->stack.back().method));
  }

  static std::vector<Defect*> defects_of(const programs::Target& t,
                                         report::CheckFindings& findings) {
    std::vector<Defect*> all;
    const std::string entry = report::NamedPlaces(t.program, java_of(t)).entry();
    const bool has_object = !java_of(t)->entry_is_static || java_of(t)->entry_method == "<init>";
    for (Defect& d : findings.defects)
      if (d.entry == entry && (has_object || d.label == Label::unreached_state)) all.push_back(&d);
    return all;
  }

  static void conclude(Defect& d, const std::string& why_not) {
    d.not_made = d.made_by.empty() ? why_not : "";
    if (!d.label || d.label == Label::rejected_argument || d.kept.breakage) return;
    d.label_reason.clear();
    if (!d.made_by.empty()) verdict::label_by_calls(d, {d});
  }

  /// Tries the fewest calls first. Returns what to say of the defects that it does not reach.
  std::string search(const drivers::Drivers& drivers, std::size_t first,
                     const std::vector<Defect*>& wanted) {
    if (!made_[first]) return made_[first].error();
    task::Budget& left = attempt_.how.budget = settings_.how.budget;
    const task::Work most = settings_.calls ? kAtMost : kAtMostUnasked;
    left.max_work = std::min(left.max_work.value_or(most), most);
    attempt_.is_wanted = [&](const Defect& by_calls) {
      return std::ranges::any_of(wanted, [&](const Defect* d) {
        return d->made_by.empty() && is_reached_by(*d, by_calls);
      });
    };
    const auto is_open = [](const Defect* d) { return d->made_by.empty(); };
    bool is_whole = true;
    for (std::size_t n = first; n < first + levels_ && std::ranges::any_of(wanted, is_open); ++n) {
      if (!made_[n]) continue;
      is_whole &= left.work() != 0 && !left.until(attempt_.deadline).is_late();
      if (!is_whole) break;
      const Attempted found = attempt_driver(drivers, made_[n].value(), attempt_);
      left.spend(found.work);
      is_whole &= !found.is_stopped;
      for (Defect* d : wanted) take_calls(*d, found.defects);
    }
    return fmt::format("not reached by a constructor followed by up to {} calls{}", levels_ - 1,
                       is_whole ? "" : ", as far as the limits on work and time allowed");
  }

  static void take_calls(Defect& d, const std::vector<Defect>& found) {
    for (const Defect& by_calls : found) {
      if (!d.made_by.empty() || !is_reached_by(d, by_calls)) continue;
      // The assertion at the end of the calls needs a name for its object.
      d.made_by = d.kept.breakage ? by_calls.scenario.statements : by_calls.made_by;
      for (std::string& call : d.made_by)
        if (call.ends_with(';')) call.pop_back();
    }
  }

  const programs::Targets& targets_;
  const Settings& settings_;
  const std::size_t levels_;  // drivers of a method: with no call, with one, and so on
  std::vector<Result<drivers::Driver, std::string>> made_{};
  Attempt attempt_{};
};

/// A throw inside a library refuses the call only if the labeller agrees. A documented throw always does.
void judge_refusal(const blame::Labeller& labeller, Defect& d) {
  if (d.label == Label::null_argument && d.kept.refusal == kNullArgument) return;
  if (d.label != Label::rejected_argument)
    d.kept.refusal.clear();
  else if (d.kept.refusal.empty() && d.cause->is_by_throw && labeller.is_documented(*d.cause))
    d.kept.refusal = "it is documented";
}

}  // namespace

/// A caller can write down numbers, strings, arrays and the JDK's collections, so such an input needs no search.
void label_all(const programs::Targets& targets, const programs::Project* project,
               report::CheckFindings& findings) {
  classfile::ClassPath& classes = targets.java->classes();
  std::map<std::string, report::SourceFile> files;
  if (project == nullptr) files = source_files(targets, findings);
  const auto source = [&](const std::string& owner) -> std::string {
    if (project != nullptr)
      return std::filesystem::path(project->root()) / project->source_of(owner);
    const auto found = classes.find(owner);
    if (!found || found.value() == nullptr) return {};
    const auto at = files.find(std::string(found.value()->source_file.value_or("")));
    return at == files.end() ? "" : at->second.path;
  };
  const blame::Labeller labeller(classes, source, targets.methods.front().encoding);
  for (Defect& d : findings.defects) {
    if (d.label == Label::bug && !d.made_by.empty()) continue;
    if (d.kept.breakage) {
      d.label = Label::bug;
      d.label_reason = "the input is valid";
      continue;
    }
    labeller.label(d);
    if (!targets.methods.front().program.keeping.invariants.empty()) judge_refusal(labeller, d);
    if (d.label != Label::unreached_state) continue;
    const auto* entry =
        d.cause->stack.empty() ? nullptr : labeller.method_of(d.cause->stack.back());
    if (d.cause->is_plain && entry != nullptr && !entry->flags.is_private())
      d.label = Label::bug;
    else
      d.label_reason = "no calls were found that build it";
  }
}

void tell_what_makes(const programs::Targets& targets, const Settings& settings,
                     Clock::time_point begin, jvm::Machine* java, report::CheckFindings& findings,
                     const programs::Project* project) {
  if (!targets.java || targets.methods.empty() || findings.defects.empty()) return;
  label_all(targets, project, findings);
  if (settings.calls || !targets.methods.front().program.keeping.invariants.empty())
    Makers(targets, settings, begin, java).tell(findings);
}

}  // namespace heapsum::check
