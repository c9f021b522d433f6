// SPDX-License-Identifier: Apache-2.0
// A case for the extracted Coq model, as the words that extraction/driver.ml reads:
//
//   case     k unwind [expression] entry entry-class [field] [heap]      [x] is a count and so many x
//   field    number (class | bool)
//   heap     [location] [location field location] [location field]       objects; references; booleans that are true
//   location null | arguments | class number
//
// An expression is its keyword followed by its parts, in the order of the constructor in model/Syntax.v.
#pragma once

#include <cstddef>
#include <map>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::testing::coq_tie_test {

inline std::string field_text(std::size_t number, syntax::Type type) {
  return type.is_reference() ? fmt::format("{} {}", number, type.of.index())
                             : fmt::format("{} bool", number);
}

/// Writes the body of one method of a core program.
class BodyText {
 public:
  BodyText(const syntax::Program& program, const syntax::Method& method) : program_(&program) {
    class_of_[0] = method.owner;
    for (std::size_t i = 0; i < method.parameters.size(); ++i)
      class_of_[i + 1] = method.parameters[i].type.resolved.of;
  }

  std::string text(syntax::ExprId at) {
    return std::visit([this](const auto& node) { return this->of(node); }, (*program_)[at].node);
  }

 private:
  std::string field(syntax::ClassId owner, syntax::FieldSlot f) const {
    return field_text(f.index(), (*program_)[owner].fields[f.index()].type.resolved);
  }
  std::string list(const std::vector<syntax::ExprId>& all) {
    std::string words = std::to_string(all.size());
    for (const syntax::ExprId e : all) words += " " + text(e);
    return words;
  }

  static std::string of(const syntax::Variable& e) { return fmt::format("var {}", e.slot.index()); }
  static std::string of(const syntax::Null&) { return "null"; }
  static std::string of(const syntax::Boolean& e) { return e.value ? "true" : "false"; }
  static std::string of(const syntax::New& e) { return fmt::format("new {}", e.of.index()); }
  std::string of(const syntax::ReadField& e) {
    return fmt::format("read {} {}", text(e.object), field((*program_)[e.object].type.of, e.slot));
  }
  std::string of(const syntax::WriteField& e) {
    const std::string f = field(class_of_.at(e.object.index()), e.slot);
    return fmt::format("write {} {} {}", e.object.index(), f, text(e.value));
  }
  std::string of(const syntax::Assign& e) {
    return fmt::format("assign {} {}", e.slot.index(), text(e.value));
  }
  std::string of(const syntax::Equal& e) {
    return fmt::format("equal {} {}", text(e.left), text(e.right));
  }
  std::string of(const syntax::If& e) {
    return fmt::format("if {} {} {}", text(e.condition), text(e.then_branch), text(e.else_branch));
  }
  std::string of(const syntax::Let& e) {
    const std::string value = text(e.value);
    class_of_[e.slot.index()] = e.type.resolved.of;
    return fmt::format("let {} {} {}", e.slot.index(), value, text(e.body));
  }
  std::string of(const syntax::Invoke& e) {
    return fmt::format("invoke {} {} {}", text(e.object), e.target.index(), list(e.arguments));
  }
  std::string of(const syntax::Begin& e) { return "begin " + list(e.body); }
  template <typename Extension>
  static std::string of(const Extension&) {
    throw std::invalid_argument("the program is not in core Javalite");
  }

  const syntax::Program* program_;
  std::map<std::size_t, syntax::ClassId> class_of_;  // by slot
};

inline std::string heap_text(const syntax::Program& program, const semantics::InputHeap& heap) {
  std::vector<std::string> objects;
  std::vector<std::string> references;
  std::vector<std::string> booleans;
  const auto object = [&](std::size_t i) {
    return fmt::format("{} {}", heap.objects[i].of.index(), i);
  };
  const auto add = [&](const std::string& holder, const auto& declared, const auto& values) {
    for (std::size_t f = 0; f < values.size(); ++f) {
      const std::string place = holder + " " + field_text(f, declared[f].type.resolved);
      if (const auto* target = std::get_if<semantics::ObjectIndex>(&values[f]))
        references.push_back(place + " " + object(target->index()));
      if (values[f] == semantics::InputValue(true)) booleans.push_back(place);
    }
  };
  add("arguments", program[program.entry].parameters, heap.arguments);
  for (std::size_t i = 0; i < heap.objects.size(); ++i)
    add(objects.emplace_back(object(i)), program[heap.objects[i].of].fields,
        heap.objects[i].fields);
  return fmt::format("{} {} {} {} {} {}\n", objects.size(), fmt::join(objects, " "),
                     references.size(), fmt::join(references, " "), booleans.size(),
                     fmt::join(booleans, " "));
}

inline std::string case_text(const syntax::Program& program, const semantics::Bounds& bounds,
                             const std::vector<semantics::InputHeap>& heaps) {
  std::string words = fmt::format("{} {} {}\n", bounds.k, bounds.unwind, program.methods.size());
  for (const syntax::Method& method : program.methods)
    words += BodyText(program, method).text(method.body) + "\n";
  const auto& parameters = program[program.entry].parameters;
  words += fmt::format("{} {} {}\n", program.entry.index(), program.entry_owner.index(),
                       parameters.size());
  for (std::size_t i = 0; i < parameters.size(); ++i)
    words += field_text(i, parameters[i].type.resolved) + "\n";
  words += fmt::format("{}\n", heaps.size());
  for (const semantics::InputHeap& heap : heaps) words += heap_text(program, heap);
  return words;
}

}  // namespace heapsum::testing::coq_tie_test
