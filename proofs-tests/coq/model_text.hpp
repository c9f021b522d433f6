// SPDX-License-Identifier: Apache-2.0
// A case for the extracted Coq model, as the words that extraction/driver.ml reads:
//
//   case     work (k | none) unwind program [heap]                            [x] is a count and so many x
//   program  classes [expression] entry entry-class [field] [class] error...
//   error    class [field (operand | length)]                                 five, if there are throwable classes
//   field    number type
//   type     bool | int | length longest | classes [class]
//   array    class type longest
//   heap     [location] [location field location] [location field number]     objects; references; scalars
//   location roots | class number
//
// An expression is its keyword followed by its parts, in the order of the constructor in model/Syntax.v.
// The static fields are fields of the roots, and follow the arguments.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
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

/// `what` names the form that the model lacks.
struct NotInProvedLanguage : std::invalid_argument {
  using std::invalid_argument::invalid_argument;
  std::optional<Span> where{};  // of the innermost expression, if it is in one
};

inline void require(bool is_proved, const char* what) {
  if (!is_proved) throw NotInProvedLanguage(what);
}

inline void require_type(syntax::Type type) {
  require(!type.is_number() || type.kind == syntax::Type::Kind::integer,
          "a number that is not an int");
}

inline std::string list_text(const std::vector<std::string>& all) {
  return fmt::format("{} {}", all.size(), fmt::join(all, " "));
}

inline std::string classes_text(const std::vector<syntax::ClassId>& classes) {
  std::string words = std::to_string(classes.size());
  for (const syntax::ClassId c : classes) words += fmt::format(" {}", c.index());
  return words;
}

inline std::string type_text(const syntax::Program& program, syntax::Type type) {
  require_type(type);
  if (type.is_reference()) return "classes " + classes_text(program[type.of].concrete);
  return type.is_number() ? "int" : "bool";
}

inline std::string parameter_text(const syntax::Program& program, std::size_t i) {
  return fmt::format("{} {}", i,
                     type_text(program, program[program.entry].parameters[i].type.resolved));
}

/// `longest` is the bound on the length of arrays.
inline std::string field_text(const syntax::Program& program, syntax::ClassId owner,
                              syntax::FieldSlot f, std::uint32_t longest) {
  if (syntax::is_array(program, owner) && f == syntax::kLength)
    return fmt::format("0 length {}", longest);
  const std::size_t first = owner == program.statics ? program[program.entry].parameters.size() : 0;
  return fmt::format("{} {}", first + f.index(),
                     type_text(program, syntax::field(program, owner, f).type.resolved));
}

/// Writes the body of one method.
class BodyText {
 public:
  BodyText(const syntax::Program& program, const syntax::Method& method, std::uint32_t longest)
      : program_(&program), longest_(longest) {
    class_of_[0] = method.owner;
    for (std::size_t i = 0; i < method.parameters.size(); ++i)
      class_of_[i + 1] = method.parameters[i].type.resolved.of;
  }

  std::string text(syntax::ExprId at) {
    try {
      require_type((*program_)[at].type);
      return std::visit([this](const auto& node) { return this->of(node); }, (*program_)[at].node);
    } catch (NotInProvedLanguage& form) {
      if (!form.where) form.where = (*program_)[at].where;
      throw;
    }
  }

 private:
  std::string field(syntax::ClassId owner, syntax::FieldSlot f) const {
    return field_text(*program_, owner, f, longest_);
  }
  std::string array(syntax::ClassId of) const {
    return fmt::format("{} {} {}", of.index(),
                       type_text(*program_, syntax::element_type(*program_, of)), longest_);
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
    require(e.duty == syntax::Duty::assertion, "a contract");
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
  std::string of(const syntax::NewArray& e) {
    return fmt::format("unary new {} {}", array(e.type.resolved.of), text(e.length));
  }
  std::string of(const syntax::ReadElement& e) {
    return fmt::format("binary read {} {} {}", array((*program_)[e.array].type.of), text(e.array),
                       text(e.index));
  }
  std::string of(const syntax::WriteElement& e) {
    return fmt::format("binary write {} {} {} {}", array(e.declared), e.array.index(),
                       text(e.index), text(e.value));
  }
  static std::string of(const syntax::BreakLoop&) { return "break"; }
  static std::string of(const syntax::ContinueLoop&) { return "continue"; }
  std::string of(const syntax::Throw& e) { return "throw " + text(e.value); }
  std::string of(const syntax::Try& e) {
    std::vector<std::string> handlers;
    for (const syntax::Catch& h : e.handlers) {
      class_of_[h.slot.index()] = h.of;
      handlers.push_back(fmt::format("{} {} {}", classes_text((*program_)[h.of].concrete),
                                     h.slot.index(), text(h.body)));
    }
    return fmt::format("try {} {} {}", text(e.body), list_text(handlers),
                       e.finally ? list({*e.finally}) : list({}));
  }
  template <typename Extension>
  static std::string of(const Extension&) {
    throw NotInProvedLanguage("this expression");
  }

  const syntax::Program* program_;
  std::uint32_t longest_;
  std::map<std::size_t, syntax::ClassId> class_of_;  // by slot
};

/// The model has no Object, strings, contracts or attributes, and no array type with a subtype.
inline void require_declarations(const syntax::Program& program) {
  require(!program.string, "a string");
  require(!program.object, "the class Object");
  require(!program.stack && program.regions.empty() && program.independent_iterations == 0 &&
              program.lengths.empty(),
          "an attribute");
  for (const syntax::Class& c : program.classes) {
    require(c.invariants.empty(), "a class invariant");
    // A built-in class is at most never an Object.
    require((c.never_as.empty() || c.built_in) && !c.is_stream, "an attribute of a class");
    require(c.kind != syntax::Class::Kind::array || c.concrete.size() == 1,
            "an array type with a subtype");
    for (const syntax::Field& f : c.fields) {
      require_type(f.type.resolved);
      require(!f.is_part && !f.is_sole && !f.is_ghost, "an attribute of a field");
    }
  }
  for (const syntax::Method& m : program.methods) {
    require(m.contract.empty() && m.role == syntax::Method::Role::ordinary, "a contract");
    require(!m.is_intrinsic, "an intrinsic method");
  }
}

inline std::string error_text(const syntax::Program& program, semantics::OutcomeKind kind) {
  using syntax::ErrorNumber;
  const syntax::ClassId of = semantics::error_class(program, kind);
  std::vector<std::string> details;
  for (std::size_t f = 0; f < program[of].fields.size(); ++f) {
    const auto number = program[of].fields[f].reports;
    const bool is_reported =
        kind == (number == ErrorNumber::size ? semantics::OutcomeKind::negative_size
                                             : semantics::OutcomeKind::index_out_of_bounds);
    if (number && is_reported)
      details.push_back(field_text(program, of, syntax::FieldSlot(f), 0) +
                        (number == ErrorNumber::length ? " length" : " operand"));
  }
  return fmt::format("{} {}\n", of.index(), list_text(details));
}

inline std::string exceptions_text(const syntax::Program& program) {
  if (!program.throwable) return "0\n";
  std::string words = classes_text(program[*program.throwable].concrete) + "\n";
  using enum semantics::OutcomeKind;
  for (const auto kind :
       {null_dereference, division_by_zero, class_cast, negative_size, index_out_of_bounds})
    words += error_text(program, kind);
  return words;
}

inline std::string program_text(const syntax::Program& program, std::uint32_t longest) {
  require_declarations(program);
  std::string words = fmt::format("{} {}\n", program.classes.size(), program.methods.size());
  for (const syntax::Method& method : program.methods)
    words += method.kind == syntax::Method::Kind::abstract
                 ? "null\n"
                 : BodyText(program, method, longest).text(method.body) + "\n";
  const auto& parameters = program[program.entry].parameters;
  words += fmt::format("{} {} {}\n", program.entry.index(),
                       program.has_this() ? program.entry_owner.index() : program.classes.size(),
                       parameters.size());
  for (std::size_t i = 0; i < parameters.size(); ++i) words += parameter_text(program, i) + "\n";
  return words + exceptions_text(program);
}

inline bool is_in_proved_language(const syntax::Program& program) {
  try {
    program_text(program, 0);
    return true;
  } catch (const NotInProvedLanguage&) {
    return false;
  }
}

inline std::string heap_text(const syntax::Program& program, const semantics::InputHeap& heap,
                             std::uint32_t longest) {
  std::vector<std::string> objects;
  std::vector<std::string> references;
  std::vector<std::string> scalars;
  const auto object = [&](std::size_t i) {
    return heap.objects[i].of == program.statics
               ? "roots"
               : fmt::format("{} {}", heap.objects[i].of.index(), i);
  };
  const auto add = [&](const std::string& place, const semantics::InputValue& v) {
    if (const auto* target = std::get_if<semantics::ObjectIndex>(&v))
      references.push_back(place + " " + object(target->index()));
    if (const auto* n = std::get_if<std::int64_t>(&v))
      scalars.push_back(fmt::format("{} {}", place, *n));
    if (v == semantics::InputValue(true)) scalars.push_back(place + " 1");
  };
  for (std::size_t i = 0; i < heap.arguments.size(); ++i)
    add("roots " + parameter_text(program, i), heap.arguments[i]);
  for (std::size_t i = 0; i < heap.objects.size(); ++i) {
    const auto& [of, values] = heap.objects[i];
    objects.push_back(object(i));
    for (std::size_t f = 0; f < values.size(); ++f)
      if (syntax::has_slot(program, of, syntax::FieldSlot(f)))
        add(object(i) + " " + field_text(program, of, syntax::FieldSlot(f), longest), values[f]);
  }
  return fmt::format("{} {} {}\n", list_text(objects), list_text(references), list_text(scalars));
}

inline std::string case_text(const syntax::Program& program, const semantics::Bounds& bounds,
                             const std::vector<semantics::InputHeap>& heaps, std::uint64_t work) {
  const std::string k = bounds.k == semantics::kUnbounded ? "none" : std::to_string(bounds.k);
  std::string words = fmt::format("{} {} {}\n{}{}\n", work, k, bounds.unwind,
                                  program_text(program, bounds.array_length), heaps.size());
  for (const semantics::InputHeap& heap : heaps)
    words += heap_text(program, heap, bounds.array_length);
  return words;
}

}  // namespace heapsum::testing::coq_tie_test
