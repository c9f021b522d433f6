// SPDX-License-Identifier: Apache-2.0
#include "defects.hpp"

#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/apps/check/replay.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/task/clauses.hpp>

#include "stack.hpp"
#include "values.hpp"

namespace heapsum::check {

namespace {

using semantics::Config;
using semantics::OutcomeKind;

constexpr std::uint64_t kMoreSteps = 1'000'000;  // than the path has
constexpr std::uint64_t kDeepSteps = 3'000'000;  // to fill the stack of Java

class Confirmer {
 public:
  Confirmer(const Explored& explored, const Java& java)
      : explored_(explored),
        task_(explored.task),
        program_(task_.program()),
        entry_(explored.places.entry()),
        desk_(explored.desk),
        java_(java) {}

  /// The first of the paths that is confirmed, else the first whose collections can be built.
  void confirm(const Site& site, const std::vector<Config>& paths) {
    std::optional<report::Defect> first;
    has_hung_ = false;
    for (const Config& path : paths) {
      has_moved_keys_ = false;
      report::Defect d = defect(site, path);
      if (d.unconfirmed.empty()) {
        all_.failing.emplace(site, d.where);
        all_.confirmed.push_back(std::move(d));
        return;
      }
      if (!first && !has_moved_keys_) first = std::move(d);
      if (has_hung_) break;  // the next would as well
    }
    if (first) return all_.unconfirmed.push_back(std::move(*first));
    all_.doubts.push_back(fmt::format("{} fails only on collections that add and put cannot build",
                                      report::shown(explored_.place_of(site.where))));
  }

  /// Of the paths on which a recursion was cut, some go on without an end.
  void overflow(const Ledger& ledger) {
    has_hung_ = false;
    for (const auto& [call, paths] : ledger.deep())
      for (const Config& path : paths)
        if (has_hung_ || overflows(path)) break;
  }

  Defects take() { return std::move(all_); }

 private:
  report::Defect defect(const Site& site, const Config& path) {
    report::Defect d = described(site, path);
    const auto input = desk_.input_of(path);
    if (!input) {
      d.unconfirmed = "the solver found no input that takes the path";
      return d;
    }
    fails_on(d, *input);
    lead(d, *input, path);
    replay(d, site, *input, path.steps + kMoreSteps);
    if (const std::string& dropped = task_.target.contracts.dropped_assumption;
        d.unconfirmed.empty() && !dropped.empty())
      d.unconfirmed = fmt::format(
          "the clause at {} is not checked, and may forbid this counterexample", dropped);
    if (d.unconfirmed.empty() && java_.machine != nullptr)
      replay_in_java(d, site, *input,
                     jvm::thrown_by(site.kind, program_, *task_.target.java, path.outcome().of));
    return d;
  }

  report::Defect described(const Site& site, const Config& path) {
    const report::PathFinding found = desk_.describe(path);
    report::Defect d{.kind = found.outcome,
                     .exception = found.exception,
                     .where = explored_.place_of(site.where),
                     .entry = entry_,
                     .call = {},
                     .condition = found.condition,
                     .input = {},
                     .heap = {},
                     .decisions = found.decisions,
                     .replayed_on = {},
                     .unconfirmed = {},
                     .values = {},
                     .refused = {}};
    // The steps inside a clause are those of the code that was generated for it.
    std::erase_if(d.decisions, [&](const report::Decision& step) {
      return task::as_written(task_.target, step.where).text != step.where.text;
    });
    d.call = fmt::format("{}({})", d.entry, fmt::join(parameters(found.heap), ", "));
    return d;
  }

  void fails_on(report::Defect& d, const semantics::InputHeap& input) {
    d.input = report::describe(explored_.places, input);
    const std::string values = report::in_one_line(*d.input);
    if (!values.empty()) d.call += " with " + values;
    d.heap = d.input->java ? d.input->java->picture : drawn(task_, input);
  }

  /// What fails in a library is shown where the user's code led there.
  void lead(report::Defect& d, const semantics::InputHeap& input, const Config& path) const {
    const report::JavaView* java = explored_.places.java();
    const auto call = java != nullptr ? report::library_call(*java, input, path) : std::nullopt;
    if (!call) return;
    d.thrown_at = d.where;
    d.where = explored_.place_of(*call);
  }

  bool overflows(const Config& path) {
    const auto input = desk_.input_of(path);
    if (!input) return false;
    for (const semantics::InputHeap& one : small_ones(program_, *input)) {
      if (has_hung_) return false;  // the next would as well
      if (task::Clock::now() >= java_.patience.latest) return false;
      const auto call = explore::beyond_stack(program_, one, task_.bounds.stack, kDeepSteps);
      if (!call) continue;
      const Site site{OutcomeKind::exception, *call};
      if (all_.failing.contains(site)) return true;
      report::Defect d = described(site, path);
      d.kind = OutcomeKind::exception;
      d.exception = "StackOverflowError";
      d.condition = {"the input is this counterexample"};
      fails_on(d, one);
      d.replayed_on = "the concrete machine";
      replay_in_java(d, site, one, "java.lang.StackOverflowError");
      if (!d.unconfirmed.empty()) continue;
      all_.overflows.insert(site);
      all_.failing.emplace(site, d.where);
      all_.confirmed.push_back(std::move(d));
      return true;
    }
    return false;
  }

  /// Of a clause in Java a method says what it is, not its parts.
  [[nodiscard]] bool has_values(const Site& site) const {
    return !task_.target.java || site.kind == semantics::OutcomeKind::frame;
  }

  /// Callees that were run by their contract run by their code then.
  void replay(report::Defect& d, const Site& site, const semantics::InputHeap& input,
              std::uint64_t most_steps) {
    d.replayed_on = "the concrete machine";
    if (!task_.target.code) {
      d.unconfirmed = contradiction(program_, input, site, most_steps);
      if (has_values(site)) d.values = values_at(explored_.places, input, site, most_steps);
      return;
    }
    const syntax::Program& code = *task_.target.code;
    const auto same = report::resolve(code, *d.input);
    d.unconfirmed =
        same ? contradiction_of_code(code, program_, same.value(), site, most_steps) : same.error();
    if (!d.unconfirmed.empty())
      d.unconfirmed =
          "the contracts of callees admit it, but their code does not: " + d.unconfirmed;
    else if (has_values(site))
      d.values = values_at({code, task_.target.java}, same.value(), site, most_steps);
  }

  void replay_in_java(report::Defect& d, const Site& site, const semantics::InputHeap& input,
                      const std::string& thrown) {
    const jvm::Ending end =
        java_.machine->run(program_, *task_.target.java, input, java_.at_most, java_.patience);
    d.refused = end.refused;
    has_moved_keys_ = end.has_moved_keys;
    has_hung_ = end.kind == jvm::Ending::Kind::timed_out;
    if (end.kind == jvm::Ending::Kind::absent || end.kind == jvm::Ending::Kind::no_cage) {
      // The concrete machine has reproduced it. A machine that cannot run a JVM must not turn that into a pass.
      const bool is_absent = end.kind == jvm::Ending::Kind::absent;
      d.why_no_jvm = (is_absent ? "no Java virtual machine: " : "no sandbox for a JVM: ") + end.why;
      if (!is_absent) d.why_no_jvm += " (--replay trusted runs it without one)";
      d.replayed_on += "; " + d.why_no_jvm;
    } else if (jvm::shows(end, thrown, program_, site.where)) {
      d.is_on_jvm = true;
      d.replayed_on += " and a Java virtual machine";
    } else {
      d.unconfirmed = "on a Java virtual machine " + jvm::worded(end) + parting(end, input);
    }
  }

  /// Where Java leaves the path, by the first line that the concrete machine does not come to. The text of the entry is
  /// where it begins.
  std::string parting(const jvm::Ending& end, const semantics::InputHeap& input) const {
    if (end.lines.empty()) return {};
    std::set<std::pair<std::string, int>> lines;
    for (const syntax::ExprId at : explore::evaluated(program_, input, kMoreSteps)) {
      const std::uint32_t begin = program_[at].where.begin;
      lines.emplace(program_.source.file_at(begin),
                    static_cast<int>(program_.source.place(begin).line));
    }
    const auto at = jvm::parting(end, [&](const jvm::SourceFrame& f) {
      return lines.contains({f.file, f.line});
    });
    if (!at || at->before.line < 1) return {};
    return fmt::format("; it leaves the path after {}:{} and goes on at {}:{}", at->before.file,
                       at->before.line, at->at.file, at->at.line);
  }

  /// The roots of a picture are the receiver and the parameters, with the source's names.
  std::vector<std::string> parameters(const report::HeapPicture& heap) const {
    std::vector<std::string> names;
    const std::size_t first = program_.has_this() ? 1 : 0;
    for (std::size_t i = 0; i < program_[program_.entry].parameters.size(); ++i)
      names.push_back(heap.roots[first + i].name);
    return names;
  }

  const Explored& explored_;
  const task::Task& task_;
  const syntax::Program& program_;
  const std::string entry_;
  task::Desk& desk_;
  const Java& java_;
  Defects all_{};
  bool has_hung_ = false, has_moved_keys_ = false;  // the last replay in Java
};

}  // namespace

report::PlaceInSource Explored::place_of(syntax::ExprId at) const {
  return task::as_written(task.target, places[at]);
}

Defects defects_of(const Explored& explored, const Java& java, Recursions recursions) {
  Confirmer confirmer(explored, java);
  for (const auto& [origin, paths] : explored.ledger.failures())
    confirmer.confirm(origin.first, paths);
  if (java.machine != nullptr && recursions == Recursions::tried)
    confirmer.overflow(explored.ledger);
  return confirmer.take();
}

}  // namespace heapsum::check
