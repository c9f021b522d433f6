// SPDX-License-Identifier: Apache-2.0
// Data → declarations: program, classes, fields, methods, parameters.
#include <heapsum/syntax/parse.hpp>

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/racket.hpp>

#include "attribute_parser.hpp"
#include "check/complaints.hpp"
#include "contract_parser.hpp"
#include "expression_parser.hpp"
#include "mistakes/brackets.hpp"
#include "mistakes/java_habits.hpp"
#include "notations.hpp"
#include "racket/selection.hpp"
#include "reader.hpp"
#include "untyped/elaborate.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

class ProgramParser {
 public:
  using Items = ExpressionParser::Items;

  ProgramParser(Source source, const DatumTree& tree)
      : program_{std::move(source), {}, {}, {}, {}, {}, {}}, tree_(tree) {}
  /// The root of the tree is a program.
  Result<Program, Diagnostics> run();
  /// The root of the tree is a list of classes.
  Result<Program, Diagnostics> run_without_entry();

 private:
  Result<Program, Diagnostics> finish();
  void class_list(DatumId at);
  void class_declaration(DatumId at);
  bool word(const Items& items, std::size_t& next, std::string_view wanted);
  bool is_pure(const Items& items, std::size_t next, bool has_body);
  void supers(const Items& items, std::size_t& next, Class& declared);
  void members(DatumId at, const Items& items, std::size_t next, Class& declared);
  void field(DatumId at, Class& owner);
  void method(DatumId at, Class& owner);
  Parameter parameter(DatumId at);
  [[nodiscard]] bool declares_several(const Items& items) const;
  void entry(DatumId at);
  Items list_of(DatumId at, std::string_view shape);
  void wrong(DatumId at, std::string message, std::string_view shape);

  Program program_;
  const DatumTree& tree_;
  Complaints complaints_;
  Notations notations_;
  ExpressionParser expressions_{tree_, program_, complaints_};
  ContractParser contracts_{tree_, expressions_, complaints_};
  AttributeParser attributes_{tree_, expressions_, complaints_};
};

Result<Program, Diagnostics> ProgramParser::run() {
  const DatumId root{};
  const Items parts = tree_.items(root);
  if (parts.size() == 2) {
    class_list(parts[0]);
    entry(parts[1]);
  } else {
    wrong(root, "a program has two parts: a list of classes, and an entry point", kProgramShape);
  }
  return finish();
}

Result<Program, Diagnostics> ProgramParser::run_without_entry() {
  class_list(DatumId{});
  program_.entry_at = expressions_.where(DatumId{});
  return finish();
}

Result<Program, Diagnostics> ProgramParser::finish() {
  attributes_.check_named_classes(program_);
  if (!complaints_.empty()) return Failure{std::move(complaints_).in_order()};
  if (notations_.has_thesis()) elaborate(program_);
  return std::move(program_);
}

void ProgramParser::class_list(DatumId at) {
  if (!expressions_.is_list(at))
    return wrong(at, "expected the list of classes", "((CL ...) (C m))");
  const Items classes = tree_.items(at);
  if (!classes.empty() && expressions_.is_word(classes[0], "class"))
    return wrong(at, "the classes go into a list of their own", "((CL ...) (C m))");
  notations_ = Notations(program_.source, tree_, classes);
  for (const DatumId one : classes) class_declaration(one);
}

void ProgramParser::class_declaration(DatumId at) {
  if (complaints_.full()) return;
  const std::string_view shape = "(class C ([T f] ...) (M ...))";
  const Items items = list_of(at, shape);
  if (items.empty()) return;
  std::size_t next = 0;
  Class declared{};
  if (word(items, next, "abstract")) declared.kind = Class::Kind::abstract;
  const bool is_class = word(items, next, "class");
  if (!is_class && next == 0 && word(items, next, "interface"))
    declared.kind = Class::Kind::interface;
  if ((!is_class && declared.kind != Class::Kind::interface) || next >= items.size())
    return wrong(at, "this is not a class declaration", shape);
  declared.where = expressions_.where(items[next]);
  declared.name = expressions_.name(items[next++], "a class");
  supers(items, next, declared);
  members(at, items, attributes_.read(items, next, declared), declared);
  program_.classes.push_back(std::move(declared));
}

/// Takes the word if it is next.
bool ProgramParser::word(const Items& items, std::size_t& next, std::string_view wanted) {
  if (next >= items.size() || !expressions_.is_word(items[next], wanted)) return false;
  ++next;
  return true;
}

/// The word `pure` comes before the type and the name; it may be the type itself.
bool ProgramParser::is_pure(const Items& items, std::size_t next, bool has_body) {
  return items.size() - next > (has_body ? 3 : 2) && expressions_.is_word(items[next], "pure") &&
         !expressions_.is_list(items[next + 2]) && !attributes_.is_attribute(items[next + 2]);
}

/// extends D implements I J; an interface extends several.
void ProgramParser::supers(const Items& items, std::size_t& next, Class& declared) {
  const bool is_interface = declared.kind == Class::Kind::interface;
  const auto one = [&] {
    const DatumId at = items[next++];
    return Super{expressions_.name(at, "a class"), expressions_.where(at), {}};
  };
  const auto list = [&] {
    while (next < items.size() && !expressions_.is_list(items[next]) &&
           !expressions_.is_word(items[next], "implements") &&
           !attributes_.is_attribute(items[next]))
      declared.interfaces.push_back(one());
  };
  if (word(items, next, "extends")) {
    if (is_interface)
      list();
    else if (next < items.size())
      declared.extends = one();
  }
  if (!is_interface && word(items, next, "implements")) list();
}

void ProgramParser::members(DatumId at, const Items& items, std::size_t next, Class& declared) {
  const bool is_interface = declared.kind == Class::Kind::interface;
  const bool has_supers = declared.extends || !declared.interfaces.empty();
  const std::string_view shape = is_interface ? "(interface I extends J ... (M ...))"
                                 : has_supers
                                     ? "(class C extends D implements I ... ([T f] ...) (M ...))"
                                     : "(class C ([T f] ...) (M ...))";
  if (items.size() - next != (is_interface ? 1 : 2))
    return wrong(
        at,
        is_interface ? "this is not an interface declaration" : "this is not a class declaration",
        shape);
  if (!is_interface) {
    if (!expressions_.is_list(items[next])) wrong(items[next], "expected a list of fields", shape);
    for (const DatumId item : tree_.items(items[next++])) field(item, declared);
  }
  if (!expressions_.is_list(items[next])) wrong(items[next], "expected a list of methods", shape);
  if (const Items all = tree_.items(items[next]);
      all.size() >= 3 && !expressions_.is_list(all[0]) && !expressions_.is_list(all[1]))
    return complaints_.add(expressions_.where(items[next]),
                           "this is a method, where a list of methods is expected",
                           "put brackets around all methods of the class: ((T m [T x] ... e) ...)");
  for (const DatumId item : tree_.items(items[next])) {
    expressions_.use(notations_.of(program_.source, expressions_.where(item)));
    if (!contracts_.invariant(item, declared)) method(item, declared);
  }
}

void ProgramParser::field(DatumId at, Class& owner) {
  const Items items = list_of(at, "[T f]");
  if (items.empty()) return;
  std::size_t next = 0;
  const bool of_class = word(items, next, "static");
  Field declared{};
  if (attributes_.read(items, next + 2, declared) != items.size())
    return wrong(at, "this is not a field declaration", of_class ? "[static T f]" : "[T f]");
  declared.type = expressions_.type(items[next]);
  declared.name = expressions_.member(items[next + 1], "a field");
  declared.where = expressions_.where(items[next + 1]);
  (of_class ? owner.of_class : owner.fields).push_back(std::move(declared));
}

void ProgramParser::method(DatumId at, Class& owner) {
  if (complaints_.full()) return;
  const Items items = list_of(at, "(T m [T x] ... e)");
  if (items.empty()) return;
  std::size_t next = 0;
  Method declared;
  if (word(items, next, "static")) declared.kind = Method::Kind::of_class;
  if (next == 0 && word(items, next, "abstract")) declared.kind = Method::Kind::abstract;
  const bool has_body = declared.kind != Method::Kind::abstract;
  declared.contract.pure = is_pure(items, next, has_body);
  if (declared.contract.pure) ++next;
  const std::string_view shape = !has_body ? "(abstract T m [T x] ...)"
                                 : declared.kind == Method::Kind::of_class
                                     ? "(static T m [T x] ... e)"
                                     : "(T m [T x] ... e)";
  if (items.size() - next < (has_body ? 3 : 2))
    return wrong(at, "this is not a method declaration", shape);
  declared.result = expressions_.type(items[next]);
  declared.name = expressions_.member(items[next + 1], "a method");
  declared.where = expressions_.where(items[next + 1]);
  const std::size_t end = has_body ? items.size() - 1 : items.size();
  next = attributes_.read(items, next + 2, declared);
  if (next > end) return wrong(at, "this method has no body", shape);
  const bool has_list = next < end && is_parameter_list(tree_, items[next]);
  if (auto mixed = notations_.misfit(program_.source, declared.where,
                                     has_list ? Notation::thesis : Notation::paper))
    return complaints_.add(mixed->where, std::move(mixed->message), std::move(mixed->hint));
  if (has_list)
    for (const DatumId one : tree_.items(items[next++]))
      declared.parameters.push_back(parameter(one));
  for (; next < end; ++next) {
    if (contracts_.clause(items[next], declared.contract)) continue;
    if (has_list)
      return wrong(items[next], "a method has one expression as its body",
                   "(T m ([T x] ...) e); a longer body goes into (begin e ...)");
    declared.parameters.push_back(parameter(items[next]));
  }
  declared.body = has_body ? expressions_.expression(items.back())
                           : expressions_.nothing(expressions_.where(at));
  owner.methods.emplace_back(program_.methods.size());
  program_.methods.push_back(std::move(declared));
}

Parameter ProgramParser::parameter(DatumId at) {
  const Items items = list_of(at, "[T x]");
  if (items.empty()) return {};
  if (items.size() != 2)
    return wrong(at, "this is not a parameter declaration",
                 declares_several(items)
                     ? "[T x]; each parameter has its own brackets and no comma: [int a] [int b]"
                     : "[T x]; a longer body goes into (begin e ...)"),
           Parameter{};
  TypeName type = expressions_.type(items[0]);
  return {std::move(type), expressions_.name(items[1], "a parameter"),
          expressions_.where(items[1])};
}

/// Recognizes `[int a, int b]` and `[int a int b]`. Any other list may be an expression of the body.
bool ProgramParser::declares_several(const Items& items) const {
  const auto has_comma = [&](DatumId at) {
    const std::string_view text = expressions_.word_at(at);
    return !text.starts_with('"') && text.find(',') != std::string_view::npos;
  };
  if (std::ranges::any_of(items, has_comma)) return true;
  const auto is_type = [&](DatumId at) {
    if (!expressions_.is_list(at)) {
      const std::string_view text = expressions_.word_at(at);
      return text == "bool" || text == "int" || is_identifier(text);
    }
    const Items parts = tree_.items(at);
    return !parts.empty() && expressions_.is_word(parts[0], "array");
  };
  if (items.size() % 2 != 0) return false;
  for (std::size_t i = 0; i < items.size(); i += 2)
    if (!is_type(items[i]) || !is_identifier(expressions_.word_at(items[i + 1]))) return false;
  return true;
}

void ProgramParser::entry(DatumId at) {
  const Items items = list_of(at, "(C m)");
  if (items.empty()) return;
  if (attributes_.read(items, 2, program_) != items.size())
    return wrong(at, "this is not an entry point", "(C m)");
  program_.entry_class = expressions_.name(items[0], "a class");
  program_.entry_method = expressions_.name(items[1], "a method");
  program_.entry_at = expressions_.where(at);
}

/// The items of a list that must not be empty; none if that was complained about.
ProgramParser::Items ProgramParser::list_of(DatumId at, std::string_view shape) {
  Items items = tree_.items(at);
  if (items.empty()) wrong(at, fmt::format("{} is expected here", shape), shape);
  return items;
}

void ProgramParser::wrong(DatumId at, std::string message, std::string_view shape) {
  std::string hint(shape);
  if (!hint.starts_with("a program")) hint.insert(0, "its form is ");
  if (expressions_.is_word(at, "return")) hint = java_hint("return");
  complaints_.add(expressions_.where(at), std::move(message), std::move(hint));
}

/// Up to version 0.3, `heapsum lower` marked intrinsics only by their class, as library methods.
Program with_stored_intrinsics(Program program) {
  if (program.independent_iterations == 0 ||
      std::ranges::any_of(program.methods, &Method::is_intrinsic))
    return program;
  for (const Class& c : program.classes)
    if (c.name == "HeapsumIntrinsics")
      for (const MethodId m : c.methods)
        program.methods[m.index()].is_intrinsic = program[m].is_library;
  return program;
}

Result<Program, Diagnostics> parse_javalite(Source source) {
  const auto tree = read(source);
  if (!tree) return Failure{Diagnostics{tree.error()}};
  auto parsed = ProgramParser(std::move(source), tree.value()).run();
  if (!parsed) return parsed;
  return with_stored_intrinsics(std::move(parsed).value());
}

/// Finds a mistake that the parser notices only by its consequences.
std::optional<Diagnostic> cause_of_errors(const Source& source) {
  if (auto comment = java_comment(source)) return comment;
  return wrong_bracket(source, [](const Source& repaired) -> std::optional<std::uint32_t> {
    const auto parsed = parse_javalite(repaired);
    if (parsed) return std::nullopt;
    return repaired.place(parsed.error().front().where.begin).line;
  });
}

}  // namespace

Result<Program, Diagnostics> parse(Source source, std::string_view entry) {
  if (!is_racket(source)) {
    constexpr std::size_t kLongestHandwritten = std::size_t{1} << 20U;
    if (source.text().size() > kLongestHandwritten) return parse_javalite(std::move(source));
    auto parsed = parse_javalite(source);
    if (parsed) return parsed;
    if (const auto cause = cause_of_errors(source)) return Failure{Diagnostics{*cause}};
    return parsed;
  }
  const auto selected = select_program(source, entry);
  if (!selected) return Failure{Diagnostics{selected.error()}};
  ProgramParser parser(std::move(source), selected.value().tree);
  auto parsed = selected.value().has_entry ? parser.run() : parser.run_without_entry();
  if (!parsed || !selected.value().warning) return parsed;
  Program program = std::move(parsed).value();
  program.warnings.insert(program.warnings.begin(), *selected.value().warning);
  return program;
}

}  // namespace heapsum::syntax
