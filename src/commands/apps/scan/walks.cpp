// SPDX-License-Identifier: Apache-2.0
#include "walks.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/blame/failed_runs.hpp>
#include <heapsum/callers/arguments.hpp>
#include <heapsum/callers/writers.hpp>
#include <heapsum/calls/walks.hpp>

namespace heapsum::scan {
namespace {

/// The names of a failing walk are the members that throw the same exception in place of its last call.
void add_refusing_writer(const jvm::Walk& walk, const ConcreteContext& context,
                         report::Defect& to) {
  const report::Cause& cause = to.cause.value();
  for (const classfile::MethodPlace& writer :
       context.drivers.refusing_writers(walk.as_data, cause.stack.back().owner, cause.thrown)) {
    const std::string member = fmt::format(".{}{}", writer.method->name, writer.method->descriptor);
    if (std::ranges::any_of(walk.names, [&](const auto& name) { return name.ends_with(member); }))
      return callers::add_refusal_of_writer(writer, to.scenario.calls);
  }
}

Failed failure_of(const jvm::Walk& walk, const ConcreteContext& context,
                  const check::Attempt& attempt) {
  Failed failed{.traits = drivers::InputTraits{}, .subject = walk.failure->subject};
  report::Defect& d = failed.defect;
  if (walk.failure->exception == drivers::kBrokenLaw) {
    d.label = report::Label::broken_law;
    d.values = {walk.failure->message};
  } else {
    d = blame::defect_of(*walk.failure, context.collection.labeller(), attempt.is_library);
    d.cause->filled_fields.emplace();  // nothing shows that the calls have set a field
  }
  d.is_on_jvm = true;
  d.replayed_on = "a Java virtual machine";
  for (const jvm::Walk::Call& call : walk.calls)
    d.scenario.statements.push_back(call.statement + ";");
  d.scenario.calls = walk.as_data;
  if (d.cause && !d.cause->stack.empty()) add_refusing_writer(walk, context, d);
  return failed;
}

}  // namespace

bool is_of_program(const jvm::FailedRun& run) {
  const bool may_end =
      run.exception.empty() && !run.stack.empty() &&
      std::ranges::count(run.stack, run.stack[0].method, &jvm::FailedRun::Frame::method) > 1;
  return !may_end && !is_of_environment(run);
}

std::optional<jvm::WalkWish> walks_for(const Group& group, const std::string& of_class,
                                       const drivers::LawCase* law) {
  using Aim = jvm::WalkWish::Aim;
  callers::Api& api = *group.api;
  // Only the machine knows which clause of a contract a line belongs to.
  if (!group.clauses.empty() ||
      std::ranges::count(calls::walked_classes(api, of_class), of_class) == 0)
    return {};
  jvm::WalkWish wish = calls::walks_of(api, of_class, law != nullptr ? Aim::law : Aim::failures, 0);
  callers::Members usable{std::move(wish.members), std::move(wish.producers)};
  callers::keep_new_objects(api, of_class, usable);
  if (usable.producers[of_class].empty()) return {};
  wish.names = callers::moving_members(api, of_class, usable);
  wish.members = std::move(usable.of_types);
  wish.producers = std::move(usable.producers);
  wish.iterators = callers::iterator_table(api, wish.members, callers::Iteration::plain);
  return wish;
}

Found run_walks(const ConcreteContext& context, const Search& search,
                const check::Attempt& attempt) {
  Found found;
  const jvm::Fuzzed fuzzed =
      context.fuzzer.walk(*search.walks, attempt.how.budget.until(attempt.deadline));
  if (is_last(fuzzed, found) && fuzzed.walks.empty()) return found;
  for (const Goal& goal : search.goals) found.goals.push_back({goal});
  for (const jvm::Walk& walk : fuzzed.walks) {
    if (fuzzed.is_refused || !walk.failure || !is_of_program(*walk.failure) ||
        context.drivers.breach(walk.as_data, {attempt.rules}))
      continue;
    auto last = found.goals.begin();
    for (const jvm::Walk::Call& call : walk.calls)
      if (const programs::Entry entry = calls::entry_of(call);
          !search.goals[0].wish.law && entry.owner == search.walks->of)
        last = std::ranges::find(found.goals, entry.method,
                                 [](const Reached& one) { return one.goal.wish.method; });
    if (last != found.goals.end()) last->failures.push_back(failure_of(walk, context, attempt));
  }
  return found;
}

}  // namespace heapsum::scan
