// SPDX-License-Identifier: Apache-2.0
#include "unfolding.hpp"

#include <map>

#include <fmt/format.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/unfold/unfolder.hpp>

#include "lazy_levels.hpp"
#include "lock_step.hpp"

namespace heapsum::diff {
namespace {

using semantics::Config;

class FlowComparison {
 public:
  FlowComparison(const task::Task& task, const Settings& settings)
      : task_(task), settings_(settings), desk_(task), lazy_(task) {}

  Walked run() && {
    const explore::Result unfolded = unfolded_paths();
    bisim::Result& counts = walked_.counts;
    counts.cuts = unfolded.cuts;
    counts.heaps_left_out = unfolded.heaps_left_out;
    counts.arrays_left_out = unfolded.arrays_left_out;
    explore::Result last = unfolded;
    if (unfolded.stop == explore::Stop::finished)
      last = lazy_.explore(
          [this](const Config& c, explore::FlowDigest flow) { return has_its_path(c, flow); });
    counts.stop = last.stop;
    counts.unexplored = last.unexplored;
    counts.open += lazy_.endless();
    if (last.stop == explore::Stop::finished && !walked_.disagreement && lazy_.endless() == 0)
      look_for_spare_paths();
    return std::move(walked_);
  }

 private:
  struct Path {
    Config end;
    std::uint64_t number;
    bool has_flow = false;  // of a lazy path with the same outcome
  };

  explore::Result unfolded_paths() {
    explore::Hooks hooks;
    hooks.keep = desk_.keep();
    hooks.on_path = [&](std::uint64_t number, const Config& c) {
      explore::FlowDigest flow;
      for (const semantics::Event& e : c.history.events()) flow = flow.then(e);
      paths_[flow].push_back({c, number});
      ++walked_.counts.right_ended;
    };
    return desk_.search(desk_.budget(), hooks, {});
  }

  bool has_its_path(const Config& lazy, explore::FlowDigest flow) {
    constexpr std::uint64_t kMoreSteps = 10'000;
    ++walked_.counts.left_ended;
    const semantics::Outcome& outcome = lazy.outcome();
    std::vector<Path*> alike;
    for (Path& path : paths_[flow])
      if (path.end.outcome().kind == outcome.kind && path.end.outcome().where == outcome.where)
        alike.push_back(&path);
    for (Path* path : alike) path->has_flow = true;
    const auto input = lazy.is_unsure() ? std::nullopt : lazy_.desk().any_input_of(lazy);
    if (!input) return ++walked_.counts.open, true;
    semantics::Value returned;
    if (outcome.kind == semantics::OutcomeKind::returned)
      explore::run_concretely(task_.program(), *input, lazy.steps + kMoreSteps,
                              [&](const Config& end) { returned = end.outcome().value; });
    std::size_t takers = 0;
    for (const Path* path : alike) {
      const guard::Answer answer = desk_.unfolder()->takes(path->end, *input, returned);
      if (answer == guard::Answer::unknown) return ++walked_.counts.open, true;
      takers += answer == guard::Answer::sat ? 1 : 0;
    }
    if (takers == 1 && settings_.on_progress) settings_.on_progress(walked_.counts.pairs);
    if (takers == 1) return ++walked_.counts.pairs, true;
    disagree(alike.empty() ? "the unfolding has no path with the flow and outcome of a valid input"
             : takers == 0
                 ? "a valid input does not take the path of its flow, or has another result"
                 : "a valid input takes several paths",
             lazy, input);
    return false;
  }

  void look_for_spare_paths() {
    const Path* first = nullptr;
    for (const auto& [flow, paths] : paths_)
      for (const Path& path : paths) {
        if (path.has_flow) continue;
        if (path.end.is_unsure()) ++walked_.counts.open;
        if (!path.end.is_unsure() && (first == nullptr || path.number < first->number))
          first = &path;
      }
    if (first != nullptr)
      disagree(fmt::format("no valid input takes path {} of the unfolding", first->number),
               first->end, std::nullopt);
  }

  void disagree(std::string what, const Config& end,
                const std::optional<semantics::InputHeap>& input) {
    const auto source = task_.target.front_end();
    auto& d = walked_.disagreement.emplace(report::DiffFindings::Disagreement{});
    d.what = std::move(what);
    d.parting.where = word(end.outcome().kind);
    if (end.outcome().kind != semantics::OutcomeKind::returned)
      d.parting.where += " at " + report::shown(report::describe(*source, end.outcome().where));
    if (input) d.heap = source->described(*input);
  }

  const task::Task& task_;
  const Settings& settings_;
  task::Desk desk_;
  LazyLevels lazy_;
  std::map<explore::FlowDigest, std::vector<Path>> paths_;
  Walked walked_;
};

}  // namespace

report::DiffFindings compared_with_unfolding(const task::Task& unfolded, const Settings& settings) {
  report::DiffFindings found =
      findings_of({unfolded, unfolded, "lazy", "summary"}, FlowComparison(unfolded, settings).run(),
                  settings.accepted);
  found.compares_ends = true;
  return found;
}

}  // namespace heapsum::diff
