// SPDX-License-Identifier: Apache-2.0
#include "type_clauses.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "resolve/obligations.hpp"

namespace heapsum::jml {

namespace {

class TypeWriter {
 public:
  TypeWriter(const TypeOutline& type, const Types& types, ClauseWriter& writer, Ledger& ledger,
             Made& into)
      : type_(type), types_(types), writer_(writer), ledger_(ledger), into_(into) {}

  TypeClauses write() {
    ledger_.report(type_.clauses, {&type_, nullptr});
    for (const Case& c : type_.clauses.cases)
      for (const Said& s : c.clauses)
        ledger_.not_checked({s.where, fmt::format("{} precedes no method", word_of(s.kind))},
                            {&type_, nullptr});
    for (const Variable& f : type_.fields) field(f);
    for (const ModelMethod& m : type_.model_methods) model_method(m);
    for (const Said& s : type_.clauses.of_type) clause(s);
    static_initializer();
    return std::move(made_);
  }

 private:
  [[nodiscard]] std::string head(bool is_static) const {
    return head_of({type_, nullptr, {}, is_static});
  }

  void field(const Variable& f) {
    if (f.kind == Variable::Kind::ghost) ghost_field(f);
    if (f.kind == Variable::Kind::model) return model_field(f);
    if (nullness_of(f, type_.defaults) != Nullness::non_null) return;
    if (f.is_static && (f.is_final || ledger_.is_specification())) return;
    ClauseMethod one{.name = writer_.name(std::string(kNonNullField)),
                     .line = ledger_.add(f.where, "non_null " + f.name),
                     .is_static = f.is_static};
    into_.push_back({Text(fmt::format("{}boolean {}() {{ return {} != null; }}", head(f.is_static),
                                      one.name, types_.java_name(f))),
                     one.line});
    made_.invariants.push_back(std::move(one));
  }

  void ghost_field(const Variable& f) {
    const std::string name = types_.java_name(f), modifier = f.is_static ? "static " : "";
    Text text = fmt::format("public {}{} {}", modifier, java_type(f.type), name);
    const Said said{ClauseKind::ghost, f.where, f.initial};
    if (!f.initial.empty())
      if (const auto t = writer_.java(said, f.initial, {types_, type_, nullptr, said.kind})) {
        const Text value = joined(" = ", stored(t->value, f.type));
        const bool cannot_throw = f.initial.size() == 1 || f.initial[0].is("{");
        text.add(cannot_throw
                     ? value
                     : joined("; " + modifier + "{ ", unhandled(joined(name, value, ";")), " }"));
        ledger_.ghost_gets(f.name, f.initial);
      }
    into_.push_back({joined(text, ";"), ledger_.add(f.where, "ghost " + f.name)});
  }

  /// Subtypes with a represents clause override it.
  void model_field(const Variable& f) {
    const auto defines_it = [&](const Said& s) { return represented_by(s).first == f.name; };
    if (!types_.is_represented(f) || std::ranges::any_of(type_.clauses.of_type, defines_it)) return;
    into_.push_back({Text(fmt::format("{}{} {}{}() {{ throw heapsum.Jml.unrepresented(); }}",
                                      head(f.is_static), java_type(f.type), f.name, kModel)),
                     ledger_.add(f.where, "model " + f.name)});
  }

  /// "T name(…) { return value; }"
  void definition(const Said& s, const Tokens& value, const MethodOutline& m, std::uint32_t line) {
    MethodOutline heading = m;
    for (Variable& p : heading.parameters) p.type = java_type(p.type);
    const auto t = writer_.java(s, value, {types_, type_, &m, s.kind});
    const Text body = !t ? Text("throw heapsum.Jml.unrepresented();")
                      : t->may_throw
                          ? joined("try { return ", stored(t->value, m.result),
                                   "; } catch (Throwable t$) { throw heapsum.Jml.sneaky(t$); }")
                          : joined("return ", stored(t->value, m.result), ";");
    into_.push_back({joined(fmt::format("{}{} {}({}) {{ ", head_of({type_, &m, {}, m.is_static}),
                                        java_type(m.result), m.name, heading.parameter_list()),
                            body, " }"),
                     line});
  }

  void model_method(const ModelMethod& m) {
    if (types_.is_without_value(m.head)) return;
    MethodOutline heading = m.head;
    heading.defaults = type_.defaults;
    heading.name += types_.ghost_suffix(m.head.name + "(");
    definition({ClauseKind::represents, m.head.where, m.value}, m.value, heading,
               ledger_.add(m.head.where, "model " + m.head.name));
  }

  void represents(const Said& s) {
    const auto [name, value] = represented_by(s);
    const FoundField found = types_.field(type_, name);
    if (found.field == nullptr || found.field->kind != Variable::Kind::model ||
        !types_.is_represented(*found.field))
      return ledger_.not_checked(
          {s.where, "represents, other than of a model field of a Java type by an equation"},
          {&type_, nullptr});
    MethodOutline m;
    m.name = std::string(name) + kModel;
    m.result = found.type;
    m.is_static = found.field->is_static;
    m.defaults = type_.defaults;
    definition(s, part_of(s.words, {value, s.words.size()}), m,
               writer_.line(s, {0, s.words.size()}));
  }

  void clause(const Said& s) {
    if (s.kind == ClauseKind::represents) return represents(s);
    const bool is_invariant = s.kind == ClauseKind::invariant;
    made_.has_written_invariant = made_.has_written_invariant || is_invariant;
    const Shape shape{type_, nullptr, fmt::format("{}$", word_of(s.kind)), s.is_static};
    std::ranges::move(writer_.methods(s, shape, into_),
                      std::back_inserter(is_invariant                      ? made_.invariants
                                         : s.kind == ClauseKind::initially ? made_.initially
                                                                           : made_.constraints));
  }

  /// The initializer of the class establishes its static invariants.
  void static_initializer() {
    std::vector<ClauseMethod> all;
    std::ranges::copy_if(made_.invariants, std::back_inserter(all), &ClauseMethod::is_static);
    if (all.empty()) return;
    if (type_.kind == TypeOutline::Kind::interface || ledger_.is_specification())
      return ledger_.not_checked(
          {type_.where, "that the static initializer establishes the static invariants"},
          {&type_, nullptr});
    const std::uint32_t line = ledger_.line(type_.where);
    into_.push_back({"static {", line});
    std::ranges::move(asserted_in_place(all), std::back_inserter(into_));
    into_.push_back({"}", line});
  }

  const TypeOutline& type_;
  const Types& types_;
  ClauseWriter& writer_;
  Ledger& ledger_;
  Made& into_;
  TypeClauses made_{};
};

}  // namespace

TypeClauses type_clauses(const TypeOutline& type, const Types& types, ClauseWriter& writer,
                         Ledger& ledger, Made& into) {
  return TypeWriter(type, types, writer, ledger, into).write();
}

Made asserted_in_place(const std::vector<ClauseMethod>& clauses) {
  Made all;
  for (const ClauseMethod& c : clauses)
    all.push_back({assertion(fmt::format("heapsum.Jml.isTrue(() -> {}())", c.name)), c.line});
  return all;
}

}  // namespace heapsum::jml
