// SPDX-License-Identifier: Apache-2.0
// Tests by calls for a program that may not run: the solver chooses all values, and the concrete machine gives the results.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/calls/shared_state.hpp>
#include <heapsum/calls/solved.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/report/describe.hpp>

#include "call_tests.hpp"
#include "recorded_results.hpp"

namespace heapsum::testgen {

namespace {

struct InterpretedRound {
  std::size_t calls;
  std::uint32_t seed;
};

/// Returns the symbolic drivers of a pool's schedule, and one sample: only that goes on with a returned object.
std::vector<InterpretedRound> interpreted_rounds() {
  std::vector<InterpretedRound> all;
  for (const calls::Round& round : calls::kRounds)
    if (round.input == calls::Input::built && round.takes == calls::Takes::unsettled)
      all.push_back({.calls = round.calls, .seed = 0});
  all.push_back({.calls = 1, .seed = 1});
  return all;
}

constexpr task::Work kWorkOfInterpreted = 100'000;

bool is_object_type(const classfile::FieldType& type) {
  return !type.class_name.empty() && type.class_name != classfile::kString;
}

/// The tests of paths pass numbers, strings and arrays just as well.
bool gains_by_calls(callers::Api& api, const programs::Entry& entry, InterpretedRound round) {
  const classfile::Method* m = callers::declared_method(*api.find(entry.owner), entry.method);
  if (m == nullptr) return false;
  if (m->type->returns && is_object_type(*m->type->returns)) return true;
  return round.seed == 0 &&
         (!m->flags.is_static() || std::ranges::any_of(m->type->parameters, is_object_type));
}

/// One run cannot show which results vary, so the program must have nothing that could make them.
bool is_deterministic(callers::Api& api, const lower::JavaNames& names) {
  return names.unknown.empty() && std::ranges::none_of(names.classes, [&](const auto& one) {
           const classfile::ClassFile* c =
               classfile::is_of_the_runtime(one.second) ? nullptr : api.find(one.second);
           return c != nullptr && std::ranges::any_of(c->fields, [&](const classfile::Field& f) {
                    return calls::is_shared_state(*c, f);
                  });
         });
}

/// Returns nothing unless the recording driver builds its input and returns.
std::optional<jvm::TestRun> interpreted(const programs::Target& driver,
                                        const calls::Sequence& sequence, const std::string& file,
                                        callers::Api& api) {
  const syntax::Program& program = driver.program;

  // The first run links the conditions.
  if (!run(program, semantics::default_input_heap(program), {}, kWorkOfInterpreted)) return {};
  Conditions own = all_conditions(program);
  std::erase_if(own, [&](syntax::ExprId at) {
    return program.source.file_at(program[at].where.begin) != file;
  });
  const auto ran = run(program, semantics::default_input_heap(program), own, kWorkOfInterpreted);
  if (!ran || !ran->result) return {};
  const java::Heap heap = java::heap_of(java::JavaView(program, *java_of(driver)), ran->after);
  const java::Object* record =
      heap.find(java::value_of(*ran->result, classfile::TypeKind::reference));
  if (record == nullptr) return {};
  jvm::TestRun all = results_in(*record, heap, sequence, api);
  const auto source = driver.front_end();
  for (const Branch& branch : ran->branches) all.goals.insert(goal_at(*source, branch));
  return all;
}

std::optional<CallTest> recorded_test(callers::Api& api, const drivers::Drivers& drivers,
                                      const drivers::DriverWish& wish, const std::string& file) {
  const auto driver = drivers.make(wish);
  if (!driver) return {};
  const auto target = drivers.target(driver.value());
  const calls::Sequence sequence =
      calls::sequence_of({wish.owner, wish.method}, wish, driver.value());
  const auto run = interpreted(*target, sequence, file, api);
  if (!run || !is_deterministic(api, *java_of(*target))) return {};
  CallTest test{sequence.entry, calls::asserting(sequence, *run, api, calls::Thrown::is_expected),
                run->goals};
  const std::string method = calls::goal_of(sequence.entry);
  test.goals.insert({method, test.source.name});
  for (const std::string& branch : run->goals) test.goals.insert(method + branch);
  return test;
}

}  // namespace

std::string goal_at(const report::FrontEnd& source, const Branch& branch) {
  const report::PlaceInSource where = report::describe(source, branch.where);
  return fmt::format("{} {} {}", report::shown(where), where.text, branch.taken);
}

void add_interpreted(callers::Api& api, const programs::JavaSubject& subject, task::Budget budget,
                     task::Deadline end, CallTests& into) {
  const cage::Scratch folder = cage::temporary_folder();
  const drivers::Drivers drivers(api, subject.place(), {}, folder.path());
  const std::string file(api.find(subject.name())->source_file.value_or(""));
  const Budget patience = budget.until(end);
  into.is_measured = false;
  for (const InterpretedRound round : interpreted_rounds())
    for (const programs::Entry& entry : into.entries) {
      if (patience.is_expired() || budget.work() == 0 || !gains_by_calls(api, entry, round))
        continue;
      drivers::DriverWish wish{.owner = entry.owner,
                               .method = entry.method,
                               .calls = round.calls,
                               .seed = round.seed,
                               .is_test = true};
      const auto driver = drivers.make(wish);
      if (!driver) continue;
      const calls::Solved found = calls::solved(
          drivers, driver.value(),
          {file, std::min(kWorkOfInterpreted, budget.work().value_or(kWorkOfInterpreted)),
           patience});
      budget.spend(found.work);
      into.work += found.work;
      wish.values = drivers::Values::recorded;
      for (const jvm::Draws& draws : found.inputs) {
        wish.given = draws;
        if (auto test =
                patience.is_expired() ? std::nullopt : recorded_test(api, drivers, wish, file))
          into.tests.push_back(*std::move(test));
      }
    }
  std::ranges::stable_sort(into.tests, {}, [&](const CallTest& test) {
    return std::ranges::find(into.entries, test.entry);
  });
}

}  // namespace heapsum::testgen
