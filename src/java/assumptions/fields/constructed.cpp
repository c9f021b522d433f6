// SPDX-License-Identifier: Apache-2.0
#include "constructed.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::assumptions {

namespace {

/// The facts of a run. A parameter is replaced by the field that holds it, and conjuncts about other parameters are dropped.
class Conjunction {
 public:
  Conjunction(Escape& escape, const Klass& k, const Run& run) : klass_(k) {
    // A parameter is rather a number than the length of an array, which must be known to exist.
    for (const bool is_length : {false, true})
      for (const auto& [name, value] : run.fields)
        if ((value.type == kNewArray) == is_length) bind(name, value);
    for (const auto& [name, value] : run.fields)
      if (is_array(name, value)) add(fmt::format("({} != null)", text(name)));
    for (const std::string& condition : run.conditions) add(condition);
    for (const auto& [name, value] : run.fields)
      if (!value.text.empty() && !binding_.contains(name)) add(holds(name, value));
    const auto is_untouched = [&](SiteId id) { return escape.is_untouched(id); };
    for (const auto& [name, value] : run.fields)
      if (value.columns && field(name).flags.is_private() &&
          std::ranges::all_of(escape.held_by(&field(name)), is_untouched))
        add(rows(name, *value.columns));
  }

  std::string all{};

 private:
  [[nodiscard]] const classfile::Field& field(std::string_view name) const {
    return *std::ranges::find(klass_.file->fields, name, &classfile::Field::name);
  }
  [[nodiscard]] std::string text(std::string_view name) const {
    return field_text("p0", {&klass_, &field(name)});
  }
  [[nodiscard]] bool is_array(std::string_view name, const Term& value) const {
    return value.type == kNewArray && field(name).type.is_array();
  }

  void bind(std::string_view name, const Term& value) {
    const auto is_parameter = [](const std::string& term) {
      return term.starts_with("{parameter ");
    };
    // An int in a long field. The field's own conjunct then says that it is in range.
    constexpr std::string_view kWidened = "(long ";
    if (value.text.starts_with(kWidened))
      if (const auto of =
              value.text.substr(kWidened.size(), value.text.size() - kWidened.size() - 1);
          is_parameter(of))
        bound_.try_emplace(of, fmt::format("(int {})", text(name)));
    const bool is_length = value.type == kNewArray;
    const bool fits = is_length ? is_array(name, value)
                                : !value.is_reference() || value.type == field(name).descriptor;
    const std::string by = is_length ? fmt::format("({} $ length)", text(name)) : text(name);
    if (is_parameter(value.text) && fits && bound_.try_emplace(value.text, by).second)
      binding_.insert(name);
  }

  [[nodiscard]] std::string holds(std::string_view name, const Term& value) const {
    if (is_array(name, value)) return fmt::format("(({} $ length) = {})", text(name), value.text);
    if (field(name).descriptor == "Z" ? value.type == "Z" : value.is_number())
      return fmt::format("({} = {})", text(name), value.text);
    if (field(name).descriptor != "Z") return {};
    if (value.text == "1") return text(name);
    return value.text == "0" ? fmt::format("(not {})", text(name)) : "";
  }

  /// Each row is an array of its own, as long as the others.
  [[nodiscard]] std::string rows(std::string_view name, const std::string& columns) const {
    const std::string any =
        fmt::format("(if (({0} $ length) = 0) 0 else (if ({1} = null) 0 else ({1} $ length)))",
                    text(name), fmt::format("({} at 0)", text(name)));
    return fmt::format("({{rows {}}} {} 0 {})", field(name).descriptor, text(name),
                       with_fields(columns).empty() ? any : columns);
  }

  /// Returns an empty string if a parameter is in no field.
  [[nodiscard]] std::string with_fields(std::string term) const {
    for (const auto& [parameter, value] : bound_)
      for (auto at = term.find(parameter); at != std::string::npos; at = term.find(parameter))
        term.replace(at, parameter.size(), value);
    return !term.contains("{parameter ") ? term : "";
  }

  void add(const std::string& condition) {
    const std::string said = with_fields(condition);
    if (!said.empty() && said_.insert(said).second)
      all = all.empty() ? said : fmt::format("({} and {})", all, said);
  }

  const Klass& klass_;
  std::map<std::string, std::string> bound_{};  // by parameter
  std::set<std::string_view> binding_{};        // the fields that stand for parameters
  std::set<std::string> said_{};
};

}  // namespace

std::string constructed(OwnCode& code, Escape& escape, const FieldPlace& field) {
  std::set<std::string> disjuncts;
  for (const classfile::Method& declared : field.owner->file->methods) {
    const OwnMethod* m = code.method(&declared);
    if (m == nullptr || declared.name != "<init>" || delegates(*m)) continue;
    const auto runs = returning_runs(code, *m);
    if (!runs) return {};
    for (const Run& run : *runs) {
      const std::string said = Conjunction(escape, *field.owner, run).all;
      if (said.empty()) return {};
      disjuncts.insert(said);
    }
  }
  std::string all;
  for (const std::string& one : disjuncts)
    all = all.empty() ? one : fmt::format("({} or {})", all, one);
  return !all.contains(field_text("p0", field)) ? "" : all;
}

}  // namespace heapsum::assumptions
