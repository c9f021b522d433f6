// SPDX-License-Identifier: Apache-2.0
// Varies the numbers, strings and arrays of a Java input: boundary values, the code's own constants, and small random values.
#pragma once

#include <random>
#include <vector>

#include <heapsum/java/view.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

class Variation {
 public:
  explicit Variation(const Task& task);  // which outlives it

  /// The objects keep their links and their aliasing.
  semantics::InputHeap of(semantics::InputHeap input);

 private:
  /// The standard fixes the engine's numbers, but not those of a distribution.
  std::int64_t below(std::size_t n) { return static_cast<std::int64_t>(random_() % n); }
  auto one_of(const auto& all) { return all[random_() % all.size()]; }

  std::int64_t integer();
  double decimal();
  std::int64_t character();
  void vary(semantics::InputValue& value, syntax::Type type);
  void vary_array(semantics::InputHeap::Object& array);
  void vary_string(std::size_t object, semantics::InputHeap& input);
  void vary_fields(semantics::InputHeap::Object& object);
  [[nodiscard]] bool is_kind(syntax::ClassId of, java::Layout::Kind kind) const;
  [[nodiscard]] bool holds_numbers(syntax::ClassId of) const;

  const Task& task_;
  const syntax::Program& program_;
  java::JavaView view_;
  std::mt19937_64 random_{};
  std::vector<std::int64_t> integers_{0, 1};
  std::vector<double> decimals_{0, 1};
};

}  // namespace heapsum::task
