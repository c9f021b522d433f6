// SPDX-License-Identifier: Apache-2.0
#include "contents_laws.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/split.hpp>
#include <heapsum/jvm/time_limits.hpp>
#include <heapsum/projects/selection.hpp>

#include "hunter.hpp"
#include "laws.hpp"

namespace heapsum::scan {

namespace {

/// The shape of one driver. With a seed that 4 divides, the law of collections would pass null.
struct LawSample {
  std::uint32_t seed;
  std::size_t calls;
  bool is_repeated = false;
};

constexpr auto kLawSamples =
    std::to_array<LawSample>({{1, 2}, {2, 4}, {3, 2, true}, {5, 8}, {6, 6}, {7, 4, true}});
/// So many drivers share one loading of the classes. No further ones follow a wrong result.
constexpr std::size_t kSamplesOfSearch = 2;
constexpr task::Work kWorkOfLawSample = 50'000;
/// A project shares the work of so many classes.
constexpr std::size_t kMostTestedWholly = 8;

/// Returns which parameters of "(int,Object)" are primitive. An interface has Object where a class may have its own type.
std::vector<bool> primitives_in(std::string_view parameters) {
  std::vector<bool> all;
  for (const std::string& type : ended_by(parameters.substr(1, parameters.size() - 2), ","))
    all.push_back(std::islower(static_cast<unsigned char>(type[0])) != 0);
  return all;
}

/// Returns "m(I)V" for the method of the program with this signature, or with this name if there are no parameters.
std::optional<std::string> method_with(callers::Api& api, const std::string& owner,
                                       const std::string& signature) {
  const std::string name = signature.substr(0, signature.find('(')),
                    wanted = signature.substr(name.size());
  std::optional<std::string> alike;
  for (const classfile::Method* m : api.methods(*api.find(owner)) | std::views::values) {
    if (m->name != name || m->flags.is_synthetic() || m->flags.is_private() || !m->code) continue;
    std::string method = fmt::format("{}{}", m->name, m->descriptor);
    const std::string parameters = programs::parameters_of(method);
    if (parameters == wanted) return method;
    if (!alike && (wanted.empty() || primitives_in(parameters) == primitives_in(wanted)))
      alike = std::move(method);
  }
  return alike;
}

/// The subject of the law of collections is the name of its first suspect.
std::vector<NamedSuspect> suspects_in(const Failed& failed) {
  std::vector<NamedSuspect> all = suspects_of(failed.defect);
  if (!failed.subject.empty() &&
      (all.empty() || !all[0].signature.starts_with(failed.subject + "(")))
    all.insert(all.begin(), {failed.subject, "behaves as in the JDK's collections"});
  return all;
}

check::WrongResult wrong_result_of(Failed failed, const drivers::LawCase& law, callers::Api& api) {
  check::WrongResult found{.owner = law.owner,
                           .is_of_interface = law.law == drivers::Law::collection};
  for (auto& [signature, meaning] : suspects_in(failed))
    found.suspects.push_back(
        {method_with(api, law.owner, signature).value_or(""), std::move(meaning)});
  report::Defect& d = found.defect = std::move(failed.defect);
  locate(d, law, failed.subject);
  d.where.file = api.find(law.declared_in)->source_file.value_or("");
  d.call = fmt::format("{}", fmt::join(d.scenario.statements, " "));
  return found;
}

Search search_of(const drivers::LawCase& law, std::span<const LawSample> samples) {
  Search search{.input = Input::concrete};
  for (const LawSample& sample : samples)
    // Only the interface says what a call of a collection may do, so the class gets no others.
    search.goals.push_back(
        {{.owner = law.owner,
          .method = law.method,
          .calls = law.law == drivers::Law::collection ? 0 : sample.calls,
          .is_repeated = law.law != drivers::Law::collection && sample.is_repeated,
          .seed = sample.seed,
          .values = drivers::Values::drawn,
          .law = law.law,
          .excluded = law.excluded}});
  return search;
}

class ContentsLaws {
 public:
  ContentsLaws(const programs::Project& project, std::deque<Group> groups, const Settings& settings,
               const Collection& collection, task::Deadline end)
      : groups_(std::move(groups)),
        collection_(collection),
        end_(end),
        patience_(settings.budget.until(end)),
        hunter_(project, settings, groups_, collection, {end, patience_}) {}

  std::vector<check::WrongResult> test_all(task::Work of_sample) && {
    for (std::size_t group = 0; group < groups_.size(); ++group)
      for (const drivers::LawCase& law : groups_[group].laws)
        if (!test(group, law, of_sample)) return std::move(found_);
    return std::move(found_);
  }

 private:
  /// Returns false if no further law can be tested.
  bool test(std::size_t group, const drivers::LawCase& law, task::Work of_sample) {
    for (const auto samples : std::span(kLawSamples) | std::views::chunk(kSamplesOfSearch)) {
      Search search = search_of(law, samples);
      search.group = group;
      search.work = of_sample;
      Found found = hunter_.search(search, end_);
      std::vector<Failed> failures;
      for (Reached& reached : found.goals)
        failures.append_range(reached.failures | std::views::as_rvalue);
      std::ranges::stable_sort(
          failures, {}, [](const Failed& one) { return one.defect.scenario.statements.size(); });
      for (Failed& failed : failures) {
        check::WrongResult one = wrong_result_of(std::move(failed), law, *groups_[group].api);
        if (!collection_.labeller().is_suppressed(*one.defect.cause))
          found_.push_back(std::move(one));
      }
      if (!goes_on_after(found)) return false;
      if (!failures.empty()) break;
    }
    return true;
  }

  [[nodiscard]] bool goes_on_after(const Found& found) const {
    if (patience_.is_expired())
      jvm::note_cut(jvm::RunKind::seeded_calls,
                    patience_.is_late() ? jvm::TimeLimit::timeout : jvm::TimeLimit::interrupt);
    else if (!found.law_trouble.empty())
      jvm::note_cut(found.law_trouble);
    return !patience_.is_expired() && found.law_trouble.empty() && found.trouble.empty();
  }

  std::deque<Group> groups_;
  const Collection& collection_;
  const task::Deadline end_;
  const Budget patience_;
  Hunter hunter_;
  std::vector<check::WrongResult> found_{};
};

}  // namespace

std::vector<check::WrongResult> wrong_results_of(const programs::Project& project,
                                                 const std::vector<std::string>& classes,
                                                 const Settings& settings,
                                                 const Collection& collection, task::Deadline end) {
  std::deque<Group> groups = groups_of_containers(project, classes);
  std::size_t laws = 0;
  for (const Group& group : groups) laws += group.laws.size();
  if (laws == 0) return {};
  const task::Work most = kWorkOfLawSample * kLawSamples.size() * std::min(laws, kMostTestedWholly);
  const task::Work of_sample =
      std::min(most, settings.budget.work().value_or(most)) / (laws * kLawSamples.size());
  if (of_sample == 0) return {};
  return ContentsLaws(project, std::move(groups), settings, collection, end).test_all(of_sample);
}

}  // namespace heapsum::scan
