// SPDX-License-Identifier: Apache-2.0
// A request in the terms of the rooms that answer it, and what all answers have.
#pragma once

#include <string>

#include <heapsum/api.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/base/memory.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/report/findings.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::api {

programs::Wanted wanted(const Request& request, programs::Purpose purpose);
/// But for the limit on memory, which has to outlive the exploration.
Result<task::Settings, Error> settings(const Request& request);

/// Reads the program for an exploration, and returns what `answer` makes of the task.
template <typename Answer>
std::variant<Answer, Error> with_task(const Request& request, const auto& answer) try {
  auto how = settings(request);
  if (!how) return how.error();
  const programs::Wanted what = wanted(request, programs::Purpose::run);
  const auto target = request.text ? programs::read_text(*request.text, what)
                                   : programs::read(what, request.timeout_seconds);
  if (!target) return Error{Error::Kind::program, target.error()};
  task::Settings limited = std::move(how).value();
  const MemoryLimit memory(task::memory_of(limited.budget));
  limited.budget.of_run.memory = &memory;
  limited.shares_choices = true;
  limited.sets = request.with_listed_sets ? task::Sets::listed : task::Sets::deferred;
  const auto task = task::task_of(target.value(), limited);
  if (!task) return Error{Error::Kind::request, task.error()};
  return answer(task.value());
} catch (const WriteFailure& failure) {
  return Error{Error::Kind::program, failure.what()};
}

/// `program`: the file that it is in where it says none.
Place place(const report::PlaceInSource& where, const std::string& program);

}  // namespace heapsum::api
