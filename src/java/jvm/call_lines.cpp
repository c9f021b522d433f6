// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/replay.hpp>

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <heapsum/java/empty_constant.hpp>

#include <heapsum/java/jdk_strings.hpp>

#include "stub_classes.hpp"

namespace heapsum::jvm {

namespace {

using lower::JavaNames;

class Writer {
 public:
  Writer(const java::Scenario& scenario, const JavaNames& names)
      : scenario_(scenario), names_(names) {}

  Result<std::string, std::string> all() {
    const java::Heap input = java::with_jdk_strings(scenario_.input);
    for (const JavaNames::Stub& s : names_.stubs) stub(s);
    for (std::size_t i = 0; i < input.objects.size(); ++i) {
      if (i == input.statics)
        fields("static", input.objects[i]);
      else if (input.objects[i].as<java::CallResult>() == nullptr)
        object(i, input.objects[i]);
    }
    for (const JavaNames::Lambda& l : names_.lambdas)
      line("lambda {} {} {} {} {} {}", l.field.owner, l.field.name, l.method.owner, l.method.name,
           l.descriptor, l.has_object);
    if (names_.are_collections_built) line("built");
    for (const java::GivenResults& given : scenario_.given) answers(given);
    for (const java::Argument& a : scenario_.call.arguments) line("argument {}", text(a.value));
    invariants("assumed", scenario_.assumed);
    invariants("kept", scenario_.kept);
    const java::Method& method = scenario_.call.method;
    line("run {} {} {} {}", method.owner, method.name, method.descriptor,
         names_.entry_is_static ? "static" : "virtual");
    if (!wrong_.empty()) return Failure{wrong_};
    lines_.pop_back();  // run_ adds how long
    return lines_;
  }

 private:
  template <typename... Words>
  void line(fmt::format_string<Words...> format, Words&&... words) {
    lines_ += fmt::format(format, std::forward<Words>(words)...) + '\n';
  }

  void invariants(std::string_view word, std::span<const java::KeptInvariant> all) {
    for (const java::KeptInvariant& one : all)
      line("{} {} {} {} {} {} {}", word, one.owner, one.name, one.is_static ? "static" : "virtual",
           one.file.empty() ? "-" : one.file, one.line, fmt::join(one.operands, " "));
  }

  void stub(const JavaNames::Stub& s) {
    for (const auto& [name, bytes] : stub_classes(s))
      line("class {} {:02x}", name,
           fmt::join(std::vector<std::uint8_t>(bytes.begin(), bytes.end()), ""));
  }

  static std::string text(const java::Value& v) {
    if (const auto* primitive = std::get_if<java::Primitive>(&v))
      return std::to_string(primitive->bits);
    const auto* reference = std::get_if<java::Reference>(&v);
    return reference != nullptr ? fmt::format("#{}", reference->object) : "null";
  }

  void object(std::size_t i, const java::Object& o) {
    if (o.of.empty()) {
      wrong_ = "it has an object of a generated class";
    } else if (const auto* array = o.as<java::Array>()) {
      line("object {} {} {}", i, o.of, array->elements.size());
      for (std::size_t e = 0; e < array->elements.size(); ++e)
        if (!is_default(array->elements[e])) line("field {} {}", e, text(array->elements[e]));
    } else {
      if (const auto l = names_.lambda_classes.find(o.of); l != names_.lambda_classes.end())
        line("function {} {} {} {} {}", i, l->second.site, l->second.method.owner,
             l->second.method.name, l->second.descriptor);
      else
        line("object {} {}", i, o.of);
      if (o.held_in) return line("is {} {}", o.held_in->owner, o.held_in->name);
      if (const auto constant = java::empty_constant(o)) return line("is {} {}", o.of, *constant);
      fields("field", o);
      if (o.identity == java::Object::Identity::pooled) line("is {} -", o.of);
    }
  }

  /// A line for the method, with what its calls answer.
  void answers(const java::GivenResults& given) {
    const java::Method& of = given.method;
    if (of.owner.starts_with("java/lang/ref/")) return;  // no replay clears one
    // The JVM has results of its own, on which the defect may show too.
    if (of.owner == "java/time/Clock" ||
        (of.owner == "java/lang/System" && of.name == "getProperty"))
      return;
    std::string all;
    for (const java::Value& v : given.values) all += " " + text(v);
    if (classfile::is_of_the_runtime(of.owner) && !all.empty())
      wrong_ =
          fmt::format("{} belongs to the JDK class library, whose methods a replay cannot replace",
                      classfile::java_name(of.owner));
    line("unknown {} {} {}{}", of.owner, of.name, of.descriptor, all);
  }

  void fields(std::string_view word, const java::Object& o) {
    for (const auto& [member, type, value] : o.fields)
      if (!member.name.empty() &&
          (!is_default(value) || member.role == java::JavaField::Role::initial_value))
        line("{} {} {} {}", word, member.owner, member.name, text(value));
  }

  const java::Scenario& scenario_;
  const JavaNames& names_;
  std::string lines_{}, wrong_{};
};

}  // namespace

Result<std::string, std::string> call_lines(const java::Scenario& scenario,
                                            const JavaNames& names) {
  return Writer(scenario, names).all();
}

}  // namespace heapsum::jvm
