// SPDX-License-Identifier: Apache-2.0
// A case for the extracted Coq model, as the words that extraction/driver.ml reads:
//
//   case     work (k | none) unwind program [heap]                            [x] is a count and so many x
//   program  classes [expression] entry entry-class [field]
//   field    number (bool | int | classes [class])
//   heap     [location] [location field location] [location field number]     objects; references; scalars
//   location roots | class number
//
// An expression is its keyword followed by its parts, in the order of the constructor in model/Syntax.v.
// The static fields are fields of the roots, and follow the arguments.
#pragma once

#include <cstddef>
#include <cstdint>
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
#include <heapsum/syntax/operators.hpp>

namespace heapsum::testing::coq_tie_test {

struct NotInProvedLanguage : std::invalid_argument {
  NotInProvedLanguage() : std::invalid_argument("the program is not in the proved language") {}
};

inline void require(bool is_proved) {
  if (!is_proved) throw NotInProvedLanguage();
}

inline void require_type(syntax::Type type) {
  require(!type.is_number() || type.kind == syntax::Type::Kind::integer);
}

inline std::string list_text(const std::vector<std::string>& all) {
  return fmt::format("{} {}", all.size(), fmt::join(all, " "));
}

inline std::string classes_text(const std::vector<syntax::ClassId>& classes) {
  std::string words = std::to_string(classes.size());
  for (const syntax::ClassId c : classes) words += fmt::format(" {}", c.index());
  return words;
}

inline std::string field_text(const syntax::Program& program, std::size_t number,
                              syntax::Type type) {
  require_type(type);
  if (type.is_reference())
    return fmt::format("{} classes {}", number, classes_text(program[type.of].concrete));
  return fmt::format("{} {}", number, type.is_number() ? "int" : "bool");
}

inline std::size_t first_field(const syntax::Program& program, syntax::ClassId owner) {
  return owner == program.statics ? program[program.entry].parameters.size() : 0;
}

/// Writes the body of one method.
class BodyText {
 public:
  BodyText(const syntax::Program& program, const syntax::Method& method) : program_(&program) {
    class_of_[0] = method.owner;
    for (std::size_t i = 0; i < method.parameters.size(); ++i)
      class_of_[i + 1] = method.parameters[i].type.resolved.of;
  }

  std::string text(syntax::ExprId at) {
    require_type((*program_)[at].type);
    return std::visit([this](const auto& node) { return this->of(node); }, (*program_)[at].node);
  }

 private:
  std::string field(syntax::ClassId owner, syntax::FieldSlot f) const {
    return field_text(*program_, first_field(*program_, owner) + f.index(),
                      (*program_)[owner].fields[f.index()].type.resolved);
  }
  std::string static_field(syntax::FieldSlot f) const {
    return field(program_->statics.value_or(syntax::ClassId{}), f);
  }
  std::string callee(syntax::MethodId declared) const {
    const syntax::Method& method = (*program_)[declared];
    if (!method.overridden) return fmt::format("direct {}", declared.index());
    std::map<std::size_t, std::vector<syntax::ClassId>> table;
    for (const syntax::ClassId c : (*program_)[method.owner].concrete)
      table[syntax::implementation(*program_, c, declared).index()].push_back(c);
    std::string words = fmt::format("virtual {}", table.size());
    for (const auto& [m, classes] : table) words += fmt::format(" {} {}", m, classes_text(classes));
    return words;
  }
  std::string list(const std::vector<syntax::ExprId>& all) {
    std::string words = std::to_string(all.size());
    for (const syntax::ExprId e : all) words += " " + text(e);
    return words;
  }

  static std::string of(const syntax::Variable& e) { return fmt::format("var {}", e.slot.index()); }
  static std::string of(const syntax::Null&) { return "null"; }
  static std::string of(const syntax::Boolean& e) { return e.value ? "scalar 1" : "scalar 0"; }
  static std::string of(const syntax::Integer& e) { return fmt::format("scalar {}", e.value); }
  static std::string of(const syntax::New& e) { return fmt::format("new {}", e.of.index()); }
  std::string of(const syntax::ReadField& e) {
    if (e.of_class) return "read-static " + static_field(e.slot);
    return fmt::format("read {} {}", text(e.object), field((*program_)[e.object].type.of, e.slot));
  }
  std::string of(const syntax::WriteField& e) {
    if (e.of_class) return fmt::format("write-static {} {}", static_field(e.slot), text(e.value));
    const std::string f = field(class_of_.at(e.object.index()), e.slot);
    return fmt::format("write {} {} {}", e.object.index(), f, text(e.value));
  }
  std::string of(const syntax::Assign& e) {
    return fmt::format("assign {} {}", e.slot.index(), text(e.value));
  }
  std::string of(const syntax::Equal& e) {
    return fmt::format("binary = {} {}", text(e.left), text(e.right));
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
    if (e.of_class)
      return fmt::format("invoke null static {} {}", e.target.index(), list(e.arguments));
    return fmt::format("invoke {} {} {}", text(e.object), callee(e.target), list(e.arguments));
  }
  std::string of(const syntax::Begin& e) { return "begin " + list(e.body); }
  std::string of(const syntax::Arithmetic& e) {
    return fmt::format("binary {} {} {}", syntax::written(e.op), text(e.left), text(e.right));
  }
  std::string of(const syntax::Compare& e) {
    return fmt::format("binary {} {} {}", syntax::written(e.op), text(e.left), text(e.right));
  }
  std::string of(const syntax::Unary& e) {
    return fmt::format("unary {} {}", syntax::written(e.op), text(e.operand));
  }
  std::string of(const syntax::Not& e) { return fmt::format("unary not {}", text(e.operand)); }
  std::string of(const syntax::And& e) {
    return fmt::format("and {} {}", text(e.left), text(e.right));
  }
  std::string of(const syntax::Or& e) {
    return fmt::format("or {} {}", text(e.left), text(e.right));
  }
  std::string of(const syntax::While& e) {
    return fmt::format("while {} {}", text(e.condition), text(e.body));
  }
  std::string of(const syntax::Assert& e) {
    require(e.duty == syntax::Duty::assertion);
    return fmt::format("assert {}", text(e.condition));
  }
  std::string of(const syntax::Assume& e) { return fmt::format("assume {}", text(e.condition)); }
  std::string of(const syntax::InstanceOf& e) {
    return fmt::format("instanceof {} {}", text(e.object),
                       classes_text((*program_)[e.of].concrete));
  }
  std::string of(const syntax::Cast& e) {
    return fmt::format("cast {} {}", text(e.object), classes_text((*program_)[e.of].concrete));
  }
  template <typename Extension>
  static std::string of(const Extension&) {
    throw NotInProvedLanguage();
  }

  const syntax::Program* program_;
  std::map<std::size_t, syntax::ClassId> class_of_;  // by slot
};

/// The model has no built-in classes, arrays, contracts or attributes.
inline void require_declarations(const syntax::Program& program) {
  require(!program.throwable && !program.string && !program.object && !program.stack &&
          program.regions.empty() && program.independent_iterations == 0);
  for (const syntax::Class& c : program.classes) {
    require(c.kind != syntax::Class::Kind::array && c.invariants.empty() && c.never_as.empty() &&
            !c.is_stream);
    for (const syntax::Field& f : c.fields) {
      require_type(f.type.resolved);
      require(!f.is_part && !f.is_sole && !f.is_ghost);
    }
  }
  for (const syntax::Method& m : program.methods)
    require(m.contract.empty() && !m.is_intrinsic && m.role == syntax::Method::Role::ordinary);
}

inline std::string program_text(const syntax::Program& program) {
  require_declarations(program);
  std::string words = fmt::format("{} {}\n", program.classes.size(), program.methods.size());
  for (const syntax::Method& method : program.methods)
    words += method.kind == syntax::Method::Kind::abstract
                 ? "null\n"
                 : BodyText(program, method).text(method.body) + "\n";
  const auto& parameters = program[program.entry].parameters;
  words += fmt::format("{} {} {}\n", program.entry.index(),
                       program.has_this() ? program.entry_owner.index() : program.classes.size(),
                       parameters.size());
  for (std::size_t i = 0; i < parameters.size(); ++i)
    words += field_text(program, i, parameters[i].type.resolved) + "\n";
  return words;
}

inline bool is_in_proved_language(const syntax::Program& program) {
  try {
    program_text(program);
    return true;
  } catch (const NotInProvedLanguage&) {
    return false;
  }
}

inline std::string heap_text(const syntax::Program& program, const semantics::InputHeap& heap) {
  std::vector<std::string> objects;
  std::vector<std::string> references;
  std::vector<std::string> scalars;
  const auto object = [&](std::size_t i) {
    return heap.objects[i].of == program.statics
               ? "roots"
               : fmt::format("{} {}", heap.objects[i].of.index(), i);
  };
  const auto add = [&](const std::string& holder, std::size_t first, const auto& declared,
                       const auto& values) {
    for (std::size_t f = 0; f < values.size(); ++f) {
      if (declared[f].name.empty()) continue;
      const std::string place =
          holder + " " + field_text(program, first + f, declared[f].type.resolved);
      if (const auto* target = std::get_if<semantics::ObjectIndex>(&values[f]))
        references.push_back(place + " " + object(target->index()));
      if (const auto* n = std::get_if<std::int64_t>(&values[f]))
        scalars.push_back(fmt::format("{} {}", place, *n));
      if (values[f] == semantics::InputValue(true)) scalars.push_back(place + " 1");
    }
  };
  add("roots", 0, program[program.entry].parameters, heap.arguments);
  for (std::size_t i = 0; i < heap.objects.size(); ++i) {
    const syntax::ClassId of = heap.objects[i].of;
    add(objects.emplace_back(object(i)), first_field(program, of), program[of].fields,
        heap.objects[i].fields);
  }
  return fmt::format("{} {} {}\n", list_text(objects), list_text(references), list_text(scalars));
}

inline std::string case_text(const syntax::Program& program, const semantics::Bounds& bounds,
                             const std::vector<semantics::InputHeap>& heaps, std::uint64_t work) {
  const std::string k = bounds.k == semantics::kUnbounded ? "none" : std::to_string(bounds.k);
  std::string words =
      fmt::format("{} {} {}\n{}{}\n", work, k, bounds.unwind, program_text(program), heaps.size());
  for (const semantics::InputHeap& heap : heaps) words += heap_text(program, heap);
  return words;
}

}  // namespace heapsum::testing::coq_tie_test
