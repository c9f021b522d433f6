// SPDX-License-Identifier: Apache-2.0
#include "other_numbers.hpp"

#include <bit>
#include <cmath>
#include <random>

#include <heapsum/guard/formula.hpp>
#include <heapsum/projects/targets.hpp>

#include "failures.hpp"

namespace heapsum::check {

namespace {

/// Changes the numbers of an input. Each is kept, moved a little, or drawn anew with few digits.
class NumberVariation {
 public:
  explicit NumberVariation(const syntax::Program& program) : program_(program) {}

  semantics::InputHeap of(semantics::InputHeap input) {
    for (std::size_t i = 0; i < input.arguments.size(); ++i)
      vary(input.arguments[i], program_[program_.entry].parameters[i].type.resolved);
    for (semantics::InputHeap::Object& object : input.objects) {
      const bool is_array = syntax::is_array(program_, object.of);
      for (std::size_t i = is_array ? 1 : 0; i < object.fields.size(); ++i)
        if (is_array)
          vary(object.fields[i], syntax::element_type(program_, object.of));
        else if (const syntax::Field& field = program_[object.of].fields[i]; !field.is_ghost)
          vary(object.fields[i], field.type.resolved);
    }
    return input;
  }

 private:
  void vary(semantics::InputValue& value, syntax::Type type) {
    using Kind = syntax::Type::Kind;
    auto* bits = std::get_if<std::int64_t>(&value);
    // Integers are often sizes, which have to stay as they are.
    if (bits == nullptr || below(type.is_floating() ? 4 : 2) == 0) return;
    if (type.kind == Kind::double_number)
      *bits = guard::bits_of(near(std::bit_cast<double>(*bits)));
    else if (type.kind == Kind::float_number)
      *bits = guard::bits_of(static_cast<float>(
          near(double{std::bit_cast<float>(static_cast<std::uint32_t>(*bits))})));
    else if (type.kind == Kind::integer || type.kind == Kind::long_integer)
      *bits = std::llround(near(static_cast<double>(*bits)));
  }

  double near(double old) {
    constexpr int kSteps = 32, kScales = 20, kLeastScale = -9, kUsualScale = -2;
    constexpr double kLargest = 1e9;
    const int scale = below(2) == 0 ? kUsualScale : kLeastScale + below(kScales);
    const double step = std::ldexp(below(2 * kSteps + 1) - kSteps, scale);
    return std::abs(old) < kLargest && below(2) == 0 ? old + step : step;
  }

  int below(int limit) { return static_cast<int>(random_() % static_cast<unsigned>(limit)); }

  const syntax::Program& program_;
  std::mt19937 random_{};  // NOLINT(cert-msc32-c,cert-msc51-cpp): each run has the same result
};

/// Cuts off the lists of the results that the path assumed.
semantics::InputHeap without_results(const programs::Target& target, semantics::InputHeap input) {
  const auto functions = inexact_functions(target);
  for (semantics::InputHeap::Object& object : input.objects)
    for (semantics::InputValue& value : object.fields)
      if (const auto* held = std::get_if<semantics::ObjectIndex>(&value)) {
        const auto name =
            java_of(target)->classes.find(target.program[input.objects[held->index()].of].name);
        if (name != java_of(target)->classes.end() && functions.contains(name->second))
          value = semantics::NullValue{};
      }
  return input;
}

}  // namespace

std::optional<semantics::InputHeap> with_other_numbers(const programs::Target& target,
                                                       const semantics::InputHeap& input,
                                                       const Site& site, std::uint64_t steps) {
  constexpr std::uint64_t kAllSteps = 20'000'000, kForFunctions = 100'000;
  const std::uint64_t each = 10 * steps + kForFunctions;
  const syntax::Program& program = target.program;
  const semantics::InputHeap start = without_results(target, input);
  NumberVariation variation(program);
  for (std::uint64_t tries = kAllSteps / each; tries > 0; --tries)
    if (semantics::InputHeap other = variation.of(start);
        other != start && contradiction(program, other, site, each).empty())
      return other;
  return {};
}

}  // namespace heapsum::check
