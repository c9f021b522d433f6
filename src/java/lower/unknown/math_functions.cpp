// SPDX-License-Identifier: Apache-2.0
#include "math_functions.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include <fmt/format.h>

namespace heapsum::lower {

namespace {

struct MathFunction {
  std::string_view name;
  int ulps_from_series;  // the error that Math's documentation allows
  int ulps_from_strict;  // 1 where a JVM has code of its own
};

constexpr auto kMathFunctions = std::to_array<MathFunction>({{"sin", 1, 1},
                                                             {"cos", 1, 1},
                                                             {"tan", 1, 1},
                                                             {"asin", 1, 0},
                                                             {"acos", 1, 0},
                                                             {"atan", 1, 0},
                                                             {"atan2", 2, 0},
                                                             {"log", 1, 1},
                                                             {"log10", 1, 1},
                                                             {"log1p", 1, 0},
                                                             {"expm1", 1, 0},
                                                             {"sinh", 3, 0},
                                                             {"cosh", 3, 0},
                                                             {"tanh", 3, 1},
                                                             {"exp", 1, 1},
                                                             {"cbrt", 1, 1},
                                                             {"pow", 1, 1}});

constexpr std::string_view kStrictMath = "java/lang/StrictMath",
                           kMathResult = "java/lang/MathResult";

std::string static_call(std::string_view owner, std::string_view method,
                        std::string_view arguments) {
  return fmt::format("({{{0}}} @ {{call {0} {1}}} {2})", owner, method, arguments);
}

std::string on_result(std::string_view method, std::string_view arguments = "") {
  return fmt::format("(r @ {{call {} {}}} {})", kMathResult, method, arguments);
}

std::string_view math_arguments(const classfile::Method& m) {
  return m.type->parameters.size() == 1 ? "p0" : "p0 p1";
}

std::string unless_exact(std::string_view inexact) {
  return fmt::format("(if {} {} else {})", on_result("isExact ()Z"), on_result("value ()D"),
                     inexact);
}

std::string with_special_cases(const classfile::Method& m, std::string_view otherwise) {
  const std::string range =
      fmt::format("{} ({})L{};", m.name, std::string(m.type->parameters.size(), 'D'), kMathResult);
  return fmt::format("(var {{{}}} r := {} in {})", kMathResult,
                     static_call(kMathResult, range, math_arguments(m)), unless_exact(otherwise));
}

std::string narrowed_if_known(const classfile::Method& m, const std::string& computed, int ulps) {
  const std::string are_known = fmt::format(
      "(and {} {})", static_call(kMathResult, "isKnown (D)Z", "p0"),
      static_call(kMathResult, "isKnown (D)Z", m.type->parameters.size() == 1 ? "p0" : "p1"));
  const std::string given = fmt::format("{} {} p0", computed, ulps);
  if (m.name != "pow")
    return fmt::format("(and {} {})", are_known, on_result("narrow (DID)V", given));
  return fmt::format("(p0 := {}) (p1 := {}) (and {} {})",
                     static_call(kMathResult, "pinnedBase (DD)D", "p0 p1"),
                     static_call(kMathResult, "pinned (DD)D", "p1 p0"), are_known,
                     on_result("narrowPower (DIDD)V", given + " p1"));
}

}  // namespace

std::optional<std::string> math_model(Hierarchy& hierarchy, const MethodPlace& place,
                                      Purpose purpose) {
  const classfile::Method& m = *place.method;
  const bool is_strict = place.owner->name == kStrictMath;
  if (!is_strict && place.owner->name != "java/lang/Math") return {};
  const auto* const function = std::ranges::find(kMathFunctions, m.name, &MathFunction::name);
  if (function == kMathFunctions.end()) return {};
  const auto strict = hierarchy.method(std::string(kStrictMath), m.name, m.descriptor);
  const bool is_native = !strict || !strict->method->code;
  const std::string computed =
      static_call(is_native ? "java/lang/MathSeries" : kStrictMath,
                  fmt::format("{} {}", m.name, m.descriptor), math_arguments(m));
  if (is_native && purpose == Purpose::concrete_run)
    return with_special_cases(
        m, !is_strict
               ? computed
               : R"((unsupported "the last bit of a function of StrictMath before Java 21"))");
  // Math calls StrictMath, so one of them has the model. Code of StrictMath stays exact.
  if (is_strict != is_native) return {};
  if (!is_native && purpose != Purpose::verdict && purpose != Purpose::bug_hunt) return {};
  const int ulps = is_native ? function->ulps_from_series : function->ulps_from_strict;
  return with_special_cases(
      m, fmt::format("(begin {} {})",
                     narrowed_if_known(m, computed, purpose == Purpose::bug_hunt ? 0 : ulps),
                     unless_exact(on_result("choose (D)D", "(answer)"))));
}

}  // namespace heapsum::lower
