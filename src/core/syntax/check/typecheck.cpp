// SPDX-License-Identifier: Apache-2.0
// The checks of declarations and of the entry point, and what ties the passes together.
#include <algorithm>
#include <string_view>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/syntax/asking.hpp>
#include <heapsum/syntax/contract.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/standard.hpp>

#include "arrays.hpp"
#include "classes/class_table.hpp"
#include "classes/declared.hpp"
#include "classes/hierarchy.hpp"
#include "classes/overriding.hpp"
#include "complaints.hpp"
#include "expression_checker.hpp"
#include "stages.hpp"
#include "strings.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

constexpr std::size_t kListedMethods = 8;

Program with_standard_classes(Program program) {
  add_standard_classes(program);
  return program;
}

/// The language gives int fields of these names the numbers of a run-time error.
std::optional<ErrorNumber> reported_in(const Field& field) {
  if (field.type.resolved.kind != Type::Kind::integer) return {};
  if (field.name == "bad-index") return ErrorNumber::index;
  if (field.name == "bad-length") return ErrorNumber::length;
  if (field.name == "bad-size") return ErrorNumber::size;
  return {};
}

class ProgramChecker {
 public:
  explicit ProgramChecker(Program program) : program_(with_standard_classes(std::move(program))) {}
  Result<Program, Diagnostics> run();
  std::optional<Program> declarations() {
    return declare() ? std::optional(std::move(program_)) : std::nullopt;
  }
  bool has_typed_classes() { return check_classes() && complaints_.empty(); }

 private:
  bool check_classes();
  bool declare();
  void check_standard_classes();
  void check_class(const ClassTable& table, ClassId id);
  void check_methods(const ClassTable& table, ClassId id);
  void check_parameters(const Method& method);
  void check_entry(const ClassTable& table);
  void taken(const Class& declared);
  void duplicate(std::string_view what, const std::string& name, Span where);

  Program program_;
  Complaints complaints_;
};

Result<Program, Diagnostics> ProgramChecker::run() {
  if (check_classes()) check_entry(ClassTable(program_));
  if (!complaints_.empty()) return Failure{std::move(complaints_).in_order()};
  return std::move(program_);
}

/// False where the declarations are too wrong to go on.
bool ProgramChecker::check_classes() {
  program_.loops = 0;
  number_constants(program_);
  if (!declare()) return false;
  const ClassTable table(program_);
  for (std::size_t i = 0; i < program_.classes.size(); ++i) check_class(table, ClassId(i));
  check_standard_classes();
  check_overriding(program_, complaints_);
  // An expression gets at most one more for a conversion, or two more to drop its value.
  program_.exprs.reserve(3 * program_.exprs.size());
  ExpressionChecker expressions(program_, table, complaints_);
  for (Method& method : program_.methods)
    if (!complaints_.full()) expressions.check_method(method);
  for (std::size_t i = 0; i < program_.classes.size(); ++i)
    if (!complaints_.full()) expressions.check_invariants(ClassId(i));
  return true;
}

/// Types of fields and methods, then what classes inherit. False where their supertypes are wrong.
bool ProgramChecker::declare() {
  forget_made_classes(program_);
  add_arrays(program_);
  {
    const ClassTable names(program_);
    for (std::size_t i = 0; i < program_.classes.size(); ++i) {
      Class& c = program_.classes[i];
      // What is wrong with the type of an array is said where it is written.
      Complaints unheard;
      Complaints& heard = c.kind == Class::Kind::array ? unheard : complaints_;
      for (std::size_t f = c.inherited; f < c.fields.size(); ++f)
        resolve_field(c.fields[f], names, heard);
      for (Field& field : c.of_class) resolve_field(field, names, complaints_);
      for (const MethodId id : c.methods) {
        Method& method = program_.methods[id.index()];
        method.owner = ClassId(i);
        resolve(method.result, names, complaints_);
        for (Parameter& parameter : method.parameters) resolve(parameter.type, names, complaints_);
        for (Clause& clause : method.contract.clauses)
          if (clause.kind == Clause::Kind::exceptional) resolve(clause.thrown, names, complaints_);
      }
    }
  }
  add_statics(program_);
  const ClassTable names(program_);
  return resolve_hierarchy(program_, names, complaints_);
}

/// Those that the program declares itself have objects, and are below what they are below in the language.
void ProgramChecker::check_standard_classes() {
  for (std::size_t i = 0; i < program_.standard.size(); ++i) {
    const ClassId id = program_.standard[i];
    const std::string_view above = kStandardClasses[i].super;
    const auto is_above = [&](const Class& c) { return c.name == above; };
    const auto found = std::ranges::find_if(program_.classes, is_above);
    const bool fits =
        above.empty() ||
        is_subclass(program_, id,
                    ClassId(static_cast<std::size_t>(found - program_.classes.begin())));
    if (!fits || program_[id].kind != Class::Kind::concrete)
      complaints_.add(program_[id].where,
                      fmt::format("{} is a built-in class: it must be concrete and {}",
                                  quoted(program_[id].name),
                                  above.empty() ? "a supertype of all exceptions"
                                                : fmt::format("a subtype of {}", above)));
  }
}

void ProgramChecker::check_class(const ClassTable& table, ClassId id) {
  const Class& checked = program_[id];
  if (checked.is_made()) return;
  const ClassId first = *table.find_class(checked.name);
  if (first != id && checked.built_in) taken(program_[first]);
  if (first != id && !checked.built_in) duplicate("class", checked.name, checked.where);
  for (std::size_t i = checked.inherited; i < checked.fields.size(); ++i)
    if (!checked.fields[i].is_gap() && table.find_field(id, checked.fields[i].name) != FieldSlot(i))
      duplicate("field", checked.fields[i].name, checked.fields[i].where);
  check_methods(table, id);
}

void ProgramChecker::check_methods(const ClassTable& table, ClassId id) {
  const Class& checked = program_[id];
  for (const MethodId method_id : checked.methods) {
    const Method& method = program_[method_id];
    if (table.find_method(id, method.name) != method_id)
      duplicate("method", method.name, method.where);
    check_parameters(method);
  }
}

void ProgramChecker::check_parameters(const Method& method) {
  std::unordered_map<std::string_view, const Parameter*> seen;
  for (const Parameter& parameter : method.parameters)
    if (!seen.emplace(parameter.name, &parameter).second)
      duplicate("parameter", parameter.name, parameter.where);
}

void ProgramChecker::taken(const Class& declared) {
  complaints_.add(declared.where, fmt::format("{} is a built-in class", quoted(declared.name)),
                  "a program that throws, catches or names one has them all, unless it declares "
                  "Throwable itself");
}

void ProgramChecker::duplicate(std::string_view what, const std::string& name, Span where) {
  complaints_.add(where, fmt::format("there is a {} {} already", what, quoted(name)));
}

/// "the methods are List.contains, List.add"
std::string known_methods(const Program& program) {
  std::string out;
  std::size_t listed = 0;
  for (const Class& c : program.classes)
    for (const MethodId m : c.methods) {
      if (listed++ == kListedMethods) return out + ", ...";
      out += fmt::format("{}{}.{}", out.empty() ? "the methods are " : ", ", shown(c.name),
                         shown(program[m].name));
    }
  return out;
}

void ProgramChecker::check_entry(const ClassTable& table) {
  const auto in = table.find_class(program_.entry_class);
  const auto method = in ? table.find_method(*in, program_.entry_method) : std::nullopt;
  if (method) {
    program_.entry = *method;
    program_.entry_owner = *in;
    const bool needs_object = program_[*method].kind != Method::Kind::of_class;
    if (needs_object && program_[*in].kind != Class::Kind::concrete)
      complaints_.add(
          program_.entry_at,
          fmt::format("there are no objects of {} to start with", quoted(program_.entry_class)),
          "name a subclass that is not abstract");
    return;
  }
  std::string message;
  if (program_.entry_class.empty() && program_.entry_method.empty())
    message = "there are classes and no program: choose a method with --entry C.m";
  else if (program_.entry_method.empty())
    message = "an entry point is written as class.method";
  else if (in)
    message = fmt::format("no method {} in class {}", quoted(program_.entry_method),
                          shown(program_.entry_class));
  else
    message = fmt::format("no class {} to start in", quoted(program_.entry_class));
  complaints_.add(program_.entry_at, std::move(message), known_methods(program_));
}

/// Turns each "m" into "C.m". A name that no class declares stays as it is.
std::optional<Refusal> qualify(const Program& program, std::vector<std::string>& methods) {
  for (std::string& name : methods) {
    if (name.find('.') != std::string::npos) continue;
    std::vector<std::string> all = qualified_names(program, name);
    if (all.size() == 1) name = all[0];
    if (all.size() <= 1) continue;
    const std::string message =
        fmt::format("{} classes have a method {}", all.size(), quoted(name));
    if (all.size() > kListedMethods) {
      all.resize(kListedMethods);
      all.emplace_back("...");
    }
    return Refusal{message, fmt::format("name one of them: {}", fmt::join(all, ", "))};
  }
  return {};
}

}  // namespace

std::optional<Refusal> set_entry(Program& program, const std::string& entry) {
  if (entry.empty()) return {};
  std::vector<std::string> whole{entry};
  if (auto wrong = qualify(program, whole)) return wrong;
  const std::size_t dot = whole[0].rfind('.');
  if (dot == std::string::npos)
    return Refusal{fmt::format("no class has a method {}", quoted(entry)), known_methods(program)};
  if (whole[0] != program.entry_class + "." + program.entry_method) program.entry_called.clear();
  program.entry_class = whole[0].substr(0, dot);
  program.entry_method = whole[0].substr(dot + 1);
  return {};
}

void resolve_field(Field& field, const Symbols& names, Complaints& complaints) {
  resolve(field.type, names, complaints);
  field.reports = reported_in(field);
  if ((field.is_part || field.is_sole) && !field.type.resolved.is_reference())
    complaints.add(field.where,
                   fmt::format("only a reference can be owned or unshared, but {} is of type {}",
                               quoted(field.name), field.type.name));
}

std::optional<Program> with_resolved_declarations(Program program) {
  return ProgramChecker(std::move(program)).declarations();
}

bool has_typed_classes(Program program) {
  return ProgramChecker(std::move(program)).has_typed_classes();
}

Result<Program, Diagnostics> check_types(Program program) {
  return ProgramChecker(std::move(program)).run();
}

Result<Program, Diagnostics> load(Source source, const std::string& entry,
                                  const std::vector<std::string>& assumed, Unfit unfit,
                                  const std::optional<ByContract>& contracts,
                                  const std::optional<Keeps>& keeps, bool assumes_tree) {
  auto parsed = parse(std::move(source), entry);
  if (!parsed) return parsed;
  return load_parsed(std::move(parsed).value(), entry, assumed, unfit, contracts, keeps,
                     assumes_tree);
}

Result<Program, Diagnostics> load_parsed(Program program, const std::string& entry,
                                         const std::vector<std::string>& assumed, Unfit unfit,
                                         const std::optional<ByContract>& contracts,
                                         const std::optional<Keeps>& keeps, bool assumes_tree) {
  const auto refused = [&](Refusal wrong) {
    return Failure{
        Diagnostics{{program.entry_at, std::move(wrong.message), std::move(wrong.hint)}}};
  };
  std::vector<std::string> invariants = assumed;
  ByContract by = contracts.value_or(ByContract{});
  if (auto wrong = set_entry(program, entry)) return refused(*std::move(wrong));
  if (auto wrong = qualify(program, invariants)) return refused(*std::move(wrong));
  if (auto wrong = qualify(program, by.methods)) return refused(*std::move(wrong));
  if (contracts && (has_contracts(program) || !contracts->methods.empty())) {
    const auto checked = check_types(program);
    if (!checked) return checked;
    if (auto wrong = apply_contracts(program, checked.value(), by))
      return refused(*std::move(wrong));
  }
  if (auto implier =
          assumes_tree && !invariants.empty() ? Implier::of(program, invariants) : std::nullopt) {
    const Implier::Names shape = implier->add_tree();
    if (shape.empty()) return refused({kNoTree, kHintForNoTree});
    invariants.push_back(shape[0]);
  }
  if (auto wrong = assume_all(program, invariants, unfit, keeps)) return refused(*std::move(wrong));
  return check_types(std::move(program));
}

}  // namespace heapsum::syntax
