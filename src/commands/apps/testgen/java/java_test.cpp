// SPDX-License-Identifier: Apache-2.0
#include "java_test.hpp"

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/java/resolve.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/task/clauses.hpp>

#include "java_input.hpp"
#include "java_outcome.hpp"

namespace heapsum::testgen {

namespace {

using classfile::FieldType;

java::Scenario scenario_of(const programs::Target& target, const Test& test) {
  const syntax::Program& program = target.program;
  const java::JavaView view(program, *java_of(target));
  java::Scenario scenario = java::scenario_of(view, test.input);
  if (test.is_defect())
    scenario.outcome = {java::Outcome::Kind::throws,
                        jvm::thrown_by(test.ran.kind, program, *java_of(target), test.ran.thrown)};
  else if (test.ran.result)
    scenario.outcome.result = java::value_of(
        *test.ran.result, java::kind_of(program[program.entry].result.resolved.kind));
  scenario.outcome.heap = java::heap_of(view, test.ran.after);
  return scenario;
}

class Written {
 public:
  Written(JavaScene& scene, const programs::Target& target, const Test& test,
          const Settings& settings)
      : scene_(scene),
        target_(target),
        test_(test),
        settings_(settings),
        scenario_(scenario_of(target, test)),
        input_(scene, scenario_) {}

  std::vector<std::string> lines() {
    input_.write();
    if (!input_.wrong().empty()) return {};
    std::vector<std::string> all = input_.lines();
    JavaOutcome outcome(scene_, input_, scenario_, settings_.oracle);
    const std::string last =
        test_.sequence
            ? lead_in(*test_.sequence, all, outcome)
            : call(scenario_.call.method, scenario_.call.receiver ? input_.variable(0) : "");
    if (test_.is_defect()) {
      defect(all, last);
      if (settings_.oracle == Oracle::state) outcome.write_heap();
    } else if (settings_.oracle == Oracle::contract) {
      all.push_back(last + ";");
    } else if (last.empty()) {
      outcome.write_heap();
    } else {
      const auto& returns = method_.method->type->returns;
      outcome.write(returns && !returns->is_reference() ? typed(last, *returns) : last,
                    returns ? &*returns : nullptr);
    }
    all.insert(all.end(), outcome.lines().begin(), outcome.lines().end());
    return all;
  }
  [[nodiscard]] const std::string& wrong() const { return input_.wrong(); }

 private:
  /// Adds the statements before the call whose outcome counts, and returns that call; empty if it only builds the object.
  std::string lead_in(const java::Sequence& sequence, std::vector<std::string>& lines,
                      JavaOutcome& outcome) {
    std::string last =
        sequence.start
            ? input_.held_by({sequence.start->first, sequence.start->second}, sequence.of)
            : "";
    for (const java::Method& step : sequence.creation) last = call(step, last);
    if (test_.is_defect() && driven_object(scenario_.outcome.heap, sequence) == nullptr) {
      outcome.observe(sequence, "");
      return last;
    }
    const std::string object = input_.fresh("object");
    lines.push_back(
        fmt::format("{} {} = {};", scene_.type(sequence.of), object, std::exchange(last, {})));
    outcome.observe(sequence, object);
    for (const java::Method& next : sequence.calls) {
      if (!last.empty())
        lines.push_back(fmt::format("try {{ {}; }} catch (Throwable thrown) {{}}", last));
      last = call(next, object);
    }
    return last;
  }

  /// By reflection a number comes in a box.
  std::string typed(const std::string& call, const FieldType& type) const {
    return by_reflection_ ? fmt::format("({}) {}", scene_.view.type(type), call) : call;
  }

  void defect(std::vector<std::string>& lines, const std::string& call) {
    const std::string& thrown = scenario_.outcome.exception;
    const auto at = task::as_written(target_, report::describe(target_.program, test_.ran.where));
    lines.push_back(fmt::format("// {} at {}:{}", thrown, at.file, at.line));
    if (settings_.defects == Expected::success) return lines.push_back(call + ";");
    const FieldType& type = scene_.type_of(internal(thrown));
    if (scene_.view.can_say(type))
      return lines.push_back(
          fmt::format("assertThrows({}.class, () -> {});", scene_.view.type(type), call));
    lines.push_back(
        fmt::format("Throwable thrown = assertThrows(Throwable.class, () -> {});", call));
    lines.push_back(fmt::format("assertEquals(\"{}\", thrown.getClass().getName());", thrown));
  }

  static std::string internal(std::string name) {
    std::ranges::replace(name, '.', '/');
    return name;
  }

  /// Takes the next arguments of the scenario.
  std::string call(const java::Method& method, const std::string& receiver) {
    method_ = scene_.view.method(method.owner, method.name, method.descriptor);
    arguments_ = unused_.first(std::min(unused_.size(), method_.method->type->parameters.size()));
    unused_ = unused_.subspan(arguments_.size());
    const auto owner = scene_.view.name(method.owner);
    by_reflection_ =
        !scene_.view.can_call(method_) || !owner ||
        !std::ranges::all_of(method_.method->type->parameters,
                             [&](const FieldType& t) { return scene_.view.can_say(t); });
    if (by_reflection_) return reflective(receiver);
    if (method.name == "<init>")
      return fmt::format("new {}({})", *owner, fmt::join(arguments(), ", "));
    return fmt::format("{}.{}({})", receiver.empty() ? *owner : receiver, method.name,
                       fmt::join(arguments(), ", "));
  }

  static constexpr const char* kNoWords = "new String[0]";

  /// A main that does not look at its words: the input has none.
  [[nodiscard]] bool is_without_words() const {
    return arguments_.size() < method_.method->type->parameters.size();
  }

  std::vector<std::string> arguments() {
    if (is_without_words()) return {kNoWords};
    std::vector<std::string> all;
    const bool is_overloaded = scene_.view.is_overloaded(method_);
    const auto& types = method_.method->type->parameters;
    for (std::size_t i = 0; i < types.size(); ++i) {
      all.push_back(input_.argument(arguments_[i].value, types[i], is_overloaded));
    }
    return all;
  }

  std::string reflective(const std::string& receiver) {
    scene_.uses_reflection = true;
    std::vector<std::string> types, values;
    const auto& parameters = method_.method->type->parameters;
    for (std::size_t i = 0; i < parameters.size(); ++i) {
      types.push_back(parameters[i].is_reference() ? scene_.class_literal(descriptor(parameters[i]))
                                                   : scene_.view.type(parameters[i]) + ".class");
      const std::string value =
          is_without_words() ? kNoWords : input_.expression(arguments_[i].value, parameters[i]);
      values.push_back(parameters[i].is_reference() ? "(Object) " + value : value);
    }
    return fmt::format("{}.call({}, {}, \"{}\", new Class<?>[] {{{}}}{}{})", scene_.view.helper(),
                       receiver.empty() ? "null" : receiver,
                       scene_.class_literal(std::string(method_.in->name)), method_.method->name,
                       fmt::join(types, ", "), values.empty() ? "" : ", ", fmt::join(values, ", "));
  }

  /// As class_literal takes it.
  static std::string descriptor(const FieldType& type) {
    std::string text(type.dimensions, '[');
    if (type.kind != classfile::TypeKind::reference) return text + primitive_letter(type.kind);
    const std::string name(type.class_name);
    return text.empty() ? name : fmt::format("{}L{};", text, name);
  }
  static char primitive_letter(classfile::TypeKind kind) {
    using enum classfile::TypeKind;
    switch (kind) {
      case boolean: return 'Z';
      case char_: return 'C';
      case float_: return 'F';
      case double_: return 'D';
      case byte: return 'B';
      case short_: return 'S';
      case long_: return 'J';
      case int_:
      case reference: break;
    }
    return 'I';
  }

  JavaScene& scene_;
  const programs::Target& target_;
  const Test& test_;
  const Settings& settings_;
  java::Scenario scenario_;
  JavaInput input_;
  std::span<const java::Argument> unused_ = scenario_.call.arguments;
  JavaView::Found method_{};
  std::span<const java::Argument> arguments_{};
  bool by_reflection_ = false;
};

}  // namespace

Result<std::vector<std::string>, std::string> test_lines(JavaScene& scene,
                                                         const programs::Target& target,
                                                         const Test& test,
                                                         const Settings& settings) {
  Written written(scene, target, test, settings);
  std::vector<std::string> lines = written.lines();
  if (!written.wrong().empty()) return Failure{written.wrong()};
  return lines;
}

}  // namespace heapsum::testgen
