// SPDX-License-Identifier: Apache-2.0
#include "java_test.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/jvm/thrown.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/task/clauses.hpp>

#include "java_input.hpp"
#include "java_outcome.hpp"

namespace heapsum::testgen {

namespace {

using classfile::FieldType;

class Written {
 public:
  Written(JavaScene& scene, const programs::Target& target, const Test& test,
          const Settings& settings)
      : scene_(scene),
        target_(target),
        test_(test),
        settings_(settings),
        input_(scene, test.input) {}

  std::vector<std::string> lines() {
    input_.write();
    if (!input_.wrong().empty()) return {};
    std::vector<std::string> all = input_.lines();
    const std::string call = this->call();
    const auto& returns = method_.method->type->returns;
    if (test_.is_defect()) {
      defect(all, call);
      JavaOutcome outcome(scene_, input_, test_.input, test_.ran, settings_.oracle);
      if (settings_.oracle == Oracle::state) outcome.write_heap();
      all.insert(all.end(), outcome.lines().begin(), outcome.lines().end());
    } else if (settings_.oracle == Oracle::contract) {
      all.push_back(call + ";");
    } else {
      JavaOutcome outcome(scene_, input_, test_.input, test_.ran, settings_.oracle);
      outcome.write(returns && !returns->is_reference() ? typed(call, *returns) : call,
                    returns ? &*returns : nullptr);
      all.insert(all.end(), outcome.lines().begin(), outcome.lines().end());
    }
    return all;
  }
  [[nodiscard]] const std::string& wrong() const { return input_.wrong(); }

 private:
  /// By reflection a number comes in a box.
  std::string typed(const std::string& call, const FieldType& type) const {
    return by_reflection_ ? fmt::format("({}) {}", scene_.view.type(type), call) : call;
  }

  void defect(std::vector<std::string>& lines, const std::string& call) {
    const std::string thrown =
        jvm::thrown_by(test_.ran.kind, scene_.program, scene_.names, test_.ran.thrown);
    const auto at = task::as_written(target_, report::describe(scene_.program, test_.ran.where));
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

  std::string call() {
    const lower::JavaNames& names = scene_.names;
    method_ = scene_.view.method(names.entry_owner, names.entry_method, names.entry_descriptor);
    const std::string receiver = scene_.program.has_this() ? input_.variable(0) : "";
    const auto owner = scene_.view.name(names.entry_owner);
    by_reflection_ =
        !scene_.view.can_call(method_) || !owner ||
        !std::ranges::all_of(method_.method->type->parameters,
                             [&](const FieldType& t) { return scene_.view.can_say(t); });
    if (by_reflection_) return reflective(receiver);
    if (names.entry_method == "<init>")
      return fmt::format("new {}({})", *owner, fmt::join(arguments(), ", "));
    return fmt::format("{}.{}({})", receiver.empty() ? *owner : receiver, names.entry_method,
                       fmt::join(arguments(), ", "));
  }

  static constexpr const char* kNoWords = "new String[0]";

  /// A main that does not look at its words: the input has none.
  [[nodiscard]] bool is_without_words() const {
    return test_.input.arguments.size() < method_.method->type->parameters.size();
  }

  std::vector<std::string> arguments() {
    if (is_without_words()) return {kNoWords};
    std::vector<std::string> all;
    const bool is_overloaded = scene_.view.is_overloaded(method_);
    const auto& types = method_.method->type->parameters;
    for (std::size_t i = 0; i < types.size(); ++i) {
      all.push_back(input_.argument(test_.input.arguments[i], types[i], is_overloaded));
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
      const std::string value = is_without_words()
                                    ? kNoWords
                                    : input_.expression(test_.input.arguments[i], parameters[i]);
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
  JavaInput input_;
  JavaView::Found method_{};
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
