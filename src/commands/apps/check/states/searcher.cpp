// SPDX-License-Identifier: Apache-2.0
#include <functional>

#include <heapsum/apps/check/states.hpp>
#include <heapsum/blame/failed_runs.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::check {
namespace {

constexpr task::Work kWorkOfTrace = 300'000;
constexpr std::uint32_t kUnwindOfTrace = closure::kMostNodes + 2;

}  // namespace

StateSearcher::StateSearcher(const programs::Project& project, const blame::Labeller& labeller,
                             callers::Access access, Attempt attempt)
    : project_(project),
      labeller_(labeller),
      api_(project.class_path(), {}, access),
      attempt_(std::move(attempt)) {
  attempt_.how.budget.max_paths.reset();
  attempt_.how.budget.max_work = attempt_.how.budget.work_share = kWorkOfTrace;
  attempt_.how.limits.unwind = kUnwindOfTrace;
  attempt_.how.limits.max_array_length = closure::kChosenLength;
}

bool states_apply_to(const programs::Project& project, const std::string& owner) {
  // A class whose only annotation is @Nullable has nothing to check.
  const auto subject = project.subject(owner);
  return java_options(project.wanted()).unknown.empty() &&
         (!subject->has_contracts() || subject->clauses().empty());
}

bool StateSearcher::applies_to(const std::string& owner) const {
  return states_apply_to(project_, owner);
}

std::string StateSearcher::structure_of(const std::string& owner) {
  return callers::built_structure_of(api_, owner);
}

closure::Evidence StateSearcher::search(closure::Request request, task::Deadline end) {
  request.budget = attempt_.how.budget.until(end);
  request.is_library = attempt_.is_library;
  if (!request.blame) request.blame = std::bind_front(&StateSearcher::blame, this);
  request.replay = std::bind_front(&StateSearcher::replayed, this, request.aim);
  const cage::Scratch folder = cage::temporary_folder();
  return closure::close(api_, drivers::Drivers(api_, project_.place(), {}, folder.path()), request);
}

closure::Blame StateSearcher::blame(const report::Cause& cause) const {
  return {label(cause),
          labeller_.parameters_behind(cause),
          labeller_.is_documented(cause),
          labeller_.is_suppressed(cause),
          labeller_.thrower_of(cause),
          labeller_.rejects_data(cause)};
}

closure::Replayed StateSearcher::example(const drivers::Driver& driver, const closure::Site& site) {
  const cage::Scratch folder = cage::temporary_folder();
  const drivers::Drivers drivers(api_, project_.place(), {}, folder.path());
  Attempt attempt = attempt_;
  attempt.java = nullptr;
  attempt.is_wanted = [&](const report::Defect& d) {
    return d.cause && closure::site_of(*d.cause) == site;
  };
  Attempted found = attempt_driver(drivers, driver, attempt);
  const auto at = std::ranges::find_if(found.defects, attempt.is_wanted);
  if (at == found.defects.end() || at->made_by.empty()) return {{}, found.work};
  return {std::move(*at), found.work};
}

report::Defect StateSearcher::defect_of(const jvm::FailedRun& run) const {
  // As in the search, the frames of the JDK are the user's only if a class of the JDK is checked.
  return blame::defect_of(run, labeller_, [&](const std::string& name) {
    return classfile::is_of_the_runtime(name) ? !classfile::is_of_the_runtime(project_.files()[0])
                                              : attempt_.is_library(name);
  });
}

report::Label StateSearcher::label(const report::Cause& cause) const {
  report::Defect d{};
  d.cause = cause;
  labeller_.label(d);
  return d.label.value_or(report::Label::unreached_state);
}

/// A running JVM copies a folder only once, so each driver gets its own.
closure::Replayed StateSearcher::replayed(closure::Aim aim, const drivers::Driver& driver,
                                          const closure::Reached& failure,
                                          const drivers::Callable& last) {
  const closure::Site& site = failure.site;
  if (folder_.empty())
    folder_ = attempt_.java != nullptr ? attempt_.java->new_folder()
                                       : scratch_.emplace(cage::temporary_folder()).path();
  const drivers::Drivers drivers(api_, project_.place(), {}, folder_);
  drivers.install(driver);
  const bool is_invariant = site.thrown == closure::kBrokenInvariant;
  const bool is_private =
      is_invariant && api_.hierarchy()
                          .method(last.name.owner, last.name.name, last.name.descriptor)
                          .value()
                          .method->flags.is_private();
  Attempt attempt = attempt_;
  if (aim == closure::Aim::any_failure)
    attempt.rules = {callers::Rule::moves, callers::Rule::iterators};
  if (is_private) attempt.java = nullptr;
  if (attempt.java != nullptr) attempt.java->use(drivers.class_path());
  attempt.is_wanted = [&](const report::Defect& d) {
    if (!d.cause) return false;
    if (is_invariant) return !d.cause->thrown.empty();
    if (site.thrown.empty())
      return d.cause->thrown.empty() && label(*d.cause) != report::Label::rejected_argument;
    return closure::site_of(*d.cause) == site &&
           (failure.is_of_plain_loop || label(*d.cause) == report::Label::unreached_state);
  };
  Attempted found = attempt_driver(drivers, driver, attempt);
  const auto at = std::ranges::find_if(found.defects, attempt.is_wanted);
  if (at == found.defects.end()) return {{}, found.work};
  at->cause->is_of_plain_loop = failure.is_of_plain_loop;
  if (is_invariant) blame_invariant(*at, site, last.name.name);
  if (is_private) at->why_no_jvm = "a JVM lets no caller run a private invariant";
  return {std::move(*at), found.work};
}

void StateSearcher::blame_invariant(report::Defect& d, const closure::Site& site,
                                    const std::string& invariant) {
  const auto& [owner, line] = site.line;
  d.kind = report::OutcomeKind::invariant;
  d.exception.clear();
  d.thrown_at.reset();
  d.where = {line, 0, invariant + "()", std::string(api_.find(owner)->source_file.value_or(""))};
  d.cause = {.stack = {{owner, invariant, line, true}}, .thrown = "java/lang/AssertionError"};
  d.scenario.outcome.exception = "java.lang.AssertionError";
}

}  // namespace heapsum::check
