// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/view/view.hpp>

#include <optional>
#include <set>
#include <string>
#include <utility>

#include <heapsum/base/text_file.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/report/deferred.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/task/clauses.hpp>
#include <heapsum/task/description_work.hpp>
#include <heapsum/task/desk.hpp>

#include "cut_paths.hpp"
#include "lines.hpp"

namespace heapsum::view {

namespace {

using report::BesidePath;
using semantics::Config;
using semantics::OutcomeKind;

constexpr std::uint64_t kMoreSteps = 10'000;  // of a run on an input, than its path has

class Beside {
 public:
  explicit Beside(const task::Task& task)
      : task_(task), lines_(task.program()), places_(task.target.front_end()) {}

  void look_at(const Config& ended, task::Desk& desk) {
    if (ended.is_deferred()) {
      auto [path, start] = desk.describe_with_start(ended, report::Formulas::shortened);
      next_ = {.start = std::move(start)};
      task_.settings.budget.of_run.charge(task::work_of_description(path));
      with_same_names_ = std::move(path);
    } else {
      next_ = {.start = at_start(ended, desk)};
    }
    task_.settings.budget.of_run.charge(task::work_of_description(next_.start));
    witness_.reset();
    const auto input = desk.input_of(ended);
    if (input) witness_ = report::describe(places_, *input);
    if (!input || ended.outcome().kind == OutcomeKind::cut) {
      next_.lines = lines_.of(input ? cut_paths_.evaluated(ended, *input) : decided(ended));
    } else {
      next_.lines =
          lines_.of(explore::evaluated(task_.program(), *input, ended.steps + kMoreSteps));
    }
  }

  void put_to(report::PathFinding& path, report::PathsOnPage& page) {
    if (path.log) {
      path.log = std::move(with_same_names_.log);
      path.heap = std::move(with_same_names_.heap);
      path.value = std::move(with_same_names_.value);
    }
    if (!path.answer || path.answer->is_open()) path.witness = std::move(witness_);
    // A clause is shown as it was written, without the steps of the code that was generated for it.
    if (path.where) path.where = task::as_written(task_.target, *path.where);
    std::erase_if(path.decisions, [&](const report::Decision& step) {
      return task::as_written(task_.target, step.where).text != step.where.text;
    });
    page.beside(std::move(next_));
  }

 private:
  report::HeapPicture at_start(const Config& ended, task::Desk& desk) const {
    Config start =
        task_.input ? std::move(desk.start().front()) : desk.machine().start_again(ended);
    start.ends({.kind = OutcomeKind::cut, .bound = semantics::Bound::inputs});
    return desk.describe(start).heap;
  }

  static std::set<syntax::ExprId> decided(const Config& ended) {
    std::set<syntax::ExprId> all;
    for (const semantics::Event& e : ended.history.events())
      if (!semantics::is_of_input(e)) all.insert(e.where);
    if (ended.outcome().bound != semantics::Bound::inputs) all.insert(ended.outcome().where);
    return all;
  }

  const task::Task& task_;
  CutPaths cut_paths_{task_};
  Lines lines_;
  report::DescribedPlaces places_;
  BesidePath next_{};
  report::PathFinding with_same_names_{};  // as the heap at the start
  std::optional<report::HeapLiteral> witness_{};
};

/// Of a class in a file, the source of that name in the same folder.
std::string beside(const std::string& program, const std::string& file) {
  const std::size_t slash = program.find_last_of('/');
  return slash == std::string::npos ? file : program.substr(0, slash + 1) + file;
}

}  // namespace

std::vector<report::PageSource> sources(const programs::Target& target) {
  const syntax::Program& program = target.program;
  const std::uint32_t begin = program[program[program.entry].body].where.begin;
  const std::string at = program.source.file_at(begin);
  if (!program.is_from_class_files()) {
    const Span home = program.source.files()[program.source.file_index(begin)].where;
    return {{at.empty() ? target.file : at, at, std::string(program.source.text_of(home))}};
  }
  if (at.empty()) return {{target.file, "", ""}};
  for (const std::string& file : {target.file, beside(target.file, at)})
    if (is_java_file(file, at))
      if (auto text = read_text_file(file, TextKind::java, target.encoding))
        return {{file, at, std::move(text).value()}};
  return {};
}

report::Tail explored(const task::Task& task, const task::Wish& wish, const task::Hooks& hooks,
                      report::PathsOnPage& paths) {
  WorkAccount account;
  task::Task counted = task;
  if (task.settings.budget.max_work) counted.settings.budget.of_run.account = &account;
  Beside beside(counted);
  task::Hooks with = hooks;
  std::function<void()> look_at_path;  // only a path that is described gets onto the page
  with.on_path = [&](const Config& ended, task::Desk& desk) {
    if (hooks.on_path) hooks.on_path(ended, desk);
    look_at_path = [&] { beside.look_at(ended, desk); };
  };
  with.on_described = [&](report::PathFinding& path) {
    look_at_path();
    if (hooks.on_described) hooks.on_described(path);
    beside.put_to(path, paths);
  };
  return task::explored(counted, wish, with, &paths);
}

}  // namespace heapsum::view
