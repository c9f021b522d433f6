// SPDX-License-Identifier: Apache-2.0
// Concrete inputs of a Java method, on which a JVM gives a second opinion.
//
// Random paths supply the shapes, and then their numbers and strings are varied. The concrete machine drops each input that the
// task's assumptions or bounds exclude. The choices are seeded and the work is counted, so a task always gets the same samples.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <heapsum/java/scenario.hpp>
#include <heapsum/java/view.hpp>
#include <heapsum/report/gap.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

/// The reason that is added to a proof which a JVM refutes.
using report::kRefutedProof;

struct Sample {
  semantics::InputHeap input;
  /// The end of the concrete machine's run; none if that met unsupported code or chose a result of Math.
  std::optional<semantics::Outcome> outcome{};
  /// The input has only numbers, strings, boxes and arrays. Any other is valid only as far as the machine has read it.
  bool is_whole = false;
};

enum class Claim : std::uint8_t { proved, within_bounds, open };

struct SampleWish {
  Claim claim;
  BoundKinds accepted{};
  const syntax::Program* other =
      nullptr;  // a version with the same classes, which has to admit the inputs too
};

/// The simplest inputs come first.
std::vector<Sample> samples_of(const Task& task, const SampleWish& wish);

/// Returns the call on the input, with the real functions of Math.
java::Scenario scenario_of(const java::JavaView& view, const Sample& sample);

}  // namespace heapsum::task
