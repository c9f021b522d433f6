// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "clause_writer.hpp"
#include "contract.hpp"

namespace heapsum::jml {

namespace {

/// exceptional_behavior admits it unless signals_only says otherwise.
constexpr const char* kUnchecked = "RuntimeException";
constexpr auto kAfter =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"boolean", "Boolean"},
                                                                  {"byte", "Byte"},
                                                                  {"short", "Short"},
                                                                  {"char", "Char"},
                                                                  {"int", "Int"},
                                                                  {"long", "Long"},
                                                                  {"float", "Float"},
                                                                  {"double", "Double"},
                                                                  {"void", "Nothing"}});

class Writer {
 public:
  explicit Writer(const Driver& what)
      : what_(what),
        is_constructor_(what.method.is_constructor()),
        returns_(is_constructor_ || what.method.result != "void"),
        on_(is_constructor_ ? with_clauses("result$", what.of.name) + "." : ""),
        result_(is_constructor_ ? what.of.simple + arguments_of(what.of.type_parameters)
                                : what.method.result) {}

  Made write() {
    header();
    assume();
    remember();
    call();
    after_return();
    if (returns_) add("return result$;");
    add("}");
    return std::move(made_);
  }

 private:
  void add(std::string text) { made_.push_back({Text(std::move(text)), what_.line}); }
  void add(std::string text, std::uint32_t line) { made_.push_back({Text(std::move(text)), line}); }

  void asserts(const std::string& condition, std::uint32_t line) {
    made_.push_back({assertion(condition), line});
  }

  /// The variable, as of the type in which javac finds the clauses of its class, "Outer$Inner".
  [[nodiscard]] std::string with_clauses(const std::string& variable, const std::string& of) const {
    if (!what_.in_companion) return variable;
    std::string type;
    for (const char c : of) type += c == '$' ? fmt::format("{}.", kCompanion) : std::string(1, c);
    return fmt::format("(({}{}) {})", type, kCompanion, variable);
  }
  [[nodiscard]] std::string holds(const Driver::OfParameter& of,
                                  const ClauseMethod& invariant) const {
    return fmt::format("{} == null || {}.{}()", of.parameter, with_clauses(of.parameter, of.type),
                       invariant.name);
  }

  [[nodiscard]] bool is_divided() const { return what_.contract.cases.size() > 1; }
  [[nodiscard]] std::string given() const { return what_.method.argument_list(); }

  void header() {
    const MethodOutline& m = what_.method;
    add(fmt::format("{}{} {}({}) throws Throwable {{",
                    head_of({what_.of, &m, {}, m.is_static || is_constructor_}), result_,
                    is_constructor_ ? std::string(kNewContract) : m.name + std::string(kContract),
                    m.parameter_list()));
  }

  void assume() {
    for (const ClauseMethod& i : what_.invariants)
      if (!is_constructor_ || i.is_static)
        add(fmt::format("heapsum.Jml.assume({}());", i.name), i.line);
    for (const std::string& p : what_.non_null)
      add(fmt::format("heapsum.Jml.assume({} != null);", p));
    for (const Driver::OfParameter& of : what_.of_parameters)
      for (const ClauseMethod& i : of.invariants)
        add(fmt::format("heapsum.Jml.assume({});", holds(of, i)), i.line);
    std::string any;
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) {
      if (is_divided()) add(fmt::format("boolean case{}$ = true;", c));
      for (const ClauseMethod& r : what_.contract.cases[c].requires_that)
        add(is_divided() ? fmt::format("case{0}$ = case{0}$ && {1}({2});", c, r.name, given())
                         : fmt::format("heapsum.Jml.assume({}({}));", r.name, given()),
            r.line);
      any += fmt::format("{}case{}$", c > 0 ? " || " : "", c);
    }
    if (is_divided()) add(fmt::format("heapsum.Jml.assume({});", any));
  }

  /// What looks at the heap as it was at entry.
  [[nodiscard]] bool looks_back() const {
    const auto is_fresh = [](const auto& clauses) {
      return std::ranges::any_of(clauses, &ClauseMethod::asks_fresh);
    };
    return what_.pure || std::ranges::any_of(what_.contract.cases, [&](const ContractCase& c) {
             return c.frame || is_fresh(c.ensures) || is_fresh(c.signals);
           });
  }

  void remember() {
    if (looks_back()) {
      if (!what_.method.is_static && !is_constructor_) add("heapsum.Jml.atEntry(this);");
      for (const Variable& p : what_.method.parameters)
        if (p.is_reference()) add(fmt::format("heapsum.Jml.atEntry({});", p.name));
      add("heapsum.Jml.entered();");
    }
    for (const ContractCase& c : what_.contract.cases)
      if (c.frame) targets(*c.frame);
    old_values();
  }

  /// The objects that the frame names.
  void targets(const ContractFrame& frame) {
    for (const FramePart& p : frame.parts)
      for (const std::string* name : {&p.target, &p.index})
        if (!name->empty())
          add(fmt::format("final var at${0} = {0}({1});", *name, given()), frame.line);
  }

  /// "field$1$next(elements$0(null, at$target$0), at$target$1)"
  static std::string parts(const ContractFrame& frame) {
    std::string all = "null";
    for (const FramePart& p : frame.parts) {
      all = p.target.empty() ? fmt::format("{}({}, ({}) null", p.name, all, p.type)
                             : fmt::format("{}({}, at${}", p.name, all, p.target);
      all += p.index.empty() ? ")" : fmt::format(", at${})", p.index);
    }
    return all;
  }

  /// However it ends.
  void frames() {
    for (const ClauseMethod& c : what_.constraints)
      asserts(c.at_entry ? fmt::format("at${}.test()", c.name) : c.name + "()", c.line);
    if (what_.pure) asserts("heapsum.Jml.unchanged(null)", *what_.pure);
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) {
      const auto& frame = what_.contract.cases[c].frame;
      if (!frame) continue;
      in_case(c, fmt::format("heapsum.Jml.unchanged({})", parts(*frame)), frame->line);
      for (const ClauseMethod& e : frame->conditions)
        in_case(c, fmt::format("at${}.test()", e.name), e.line);
    }
  }

  void old_values() {
    for (const ClauseMethod& c : what_.constraints)
      if (c.at_entry) add(fmt::format("final var at${0} = {0}();", c.name), c.line);
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) {
      const ContractCase& of = what_.contract.cases[c];
      old_values(c, of.ensures);
      old_values(c, of.signals);
      if (of.frame) old_values(c, of.frame->conditions);
    }
  }
  void old_values(std::size_t c, const std::vector<ClauseMethod>& clauses) {
    for (const ClauseMethod& e : clauses) {
      const std::string call = fmt::format("{}({})", e.name, given());
      if (e.at_entry)
        add(fmt::format("final var at${} = {};", e.name,
                        is_divided() ? fmt::format("case{}$ ? {} : null", c, call) : call),
            e.line);
    }
  }

  void call() {
    caught_ = exceptions_of(what_.contract);
    const std::string call =
        is_constructor_ ? fmt::format("new {}{}({})", what_.of.simple,
                                      what_.of.type_parameters.empty() ? "" : "<>", given())
                        : fmt::format("{}({})", what_.method.name, given());
    const std::string assigned = returns_ ? "result$ = " + call + ";" : call + ";";
    if (caught_.empty())
      return add(returns_ ? fmt::format("final {} {}", result_, assigned) : assigned);
    if (returns_) add(fmt::format("{} result$ = {};", result_, initial_value(result_)));
    add("Throwable thrown$ = null;");
    std::string text;
    for (std::size_t i = 0; i < caught_.size(); ++i) text += "try { ";
    text += "heapsum.Jml.mayThrow(); " + assigned;
    for (const std::string& type : caught_)
      text += fmt::format(" }} catch ({} t$) {{ thrown$ = t$; }}", type);
    add(text);
    after_exception();
  }

  /// The clause of a case, where the case applies.
  void in_case(std::size_t c, const std::string& condition, std::uint32_t line) {
    made_.push_back(
        {joined(is_divided() ? fmt::format("if (case{}$) ", c) : "", assertion(condition)), line});
  }

  void after_exception() {
    add("if (thrown$ != null) {");
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) {
      const ContractCase& of = what_.contract.cases[c];
      if (of.returns_only) in_case(c, "false", *of.returns_only);
      for (const ClauseMethod& s : of.signals) {
        const std::string thrown = fmt::format("({}) thrown$", s.exception);
        const std::string test = s.at_entry ? fmt::format("at${}.test({})", s.name, thrown)
                                            : fmt::format("{}({}{}{})", s.name, given(),
                                                          given().empty() ? "" : ", ", thrown);
        in_case(c, fmt::format("!(thrown$ instanceof {}) || {}", s.exception, test), s.line);
      }
      if (of.only_line)
        in_case(c, is_allowed(of.only), *of.only_line);
      else if (what_.others && !of.returns_only)
        in_case(c, is_allowed(named_by(of)), *what_.others);
    }
    if (!is_constructor_) invariants();
    frames();
    add(returns_ ? "return result$;" : "return;");
    add("}");
  }

  /// Where there is no signals_only.
  [[nodiscard]] std::vector<std::string> named_by(const ContractCase& of) const {
    std::vector<std::string> all = what_.contract.throws;
    for (const ClauseMethod& s : of.signals) all.push_back(s.exception);
    if (of.throws_only) all.emplace_back(kUnchecked);
    return all;
  }

  static std::string is_allowed(const std::vector<std::string>& types) {
    std::string any;
    for (const std::string& type : types)
      any += fmt::format("{}thrown$ instanceof {}", any.empty() ? "" : " || ", type);
    return any.empty() ? "false" : any;
  }

  void after_return() {
    if (what_.non_null_result) asserts("result$ != null", *what_.non_null_result);
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) {
      const ContractCase& of = what_.contract.cases[c];
      if (of.throws_only) in_case(c, "false", *of.throws_only);
      for (const ClauseMethod& e : of.ensures) {
        const bool takes_result = returns_ && !is_constructor_;
        const std::string test =
            e.at_entry ? fmt::format("at${}.test({})", e.name, returns_ ? "result$" : "")
                       : fmt::format("{}{}({}{}{})", on_, e.name, given(),
                                     takes_result && !given().empty() ? ", " : "",
                                     takes_result ? "result$" : "");
        in_case(c, test, e.line);
      }
    }
    invariants();
    for (const ClauseMethod& i : what_.of_result)
      asserts(fmt::format("result$.{}()", i.name), i.line);
    frames();
  }

  void invariants() {
    if (what_.exits == Exits::none) return;
    const bool is_apart = what_.exits == Exits::apart;
    if (is_apart) add("final int one$ = heapsum.Jml.anyInt();");
    std::size_t count = 0;
    const auto asserted = [&](const std::string& condition, std::uint32_t line) {
      asserts(is_apart ? fmt::format("one$ != {} || {}", count++, condition) : condition, line);
    };
    for (const ClauseMethod& i : what_.invariants)
      asserted(fmt::format("{}{}()", on_, i.name), i.line);
    for (const Driver::OfParameter& of : what_.of_parameters)
      for (const ClauseMethod& i : of.invariants) asserted(holds(of, i), i.line);
  }

  const Driver& what_;
  bool is_constructor_, returns_;
  std::string on_, result_;
  std::vector<std::string> caught_{};
  Made made_{};
};

}  // namespace

std::string after_type(const std::string& result) {
  const auto at =
      std::ranges::find(kAfter, result, &std::pair<std::string_view, std::string_view>::first);
  return at == kAfter.end() ? fmt::format("heapsum.Jml.After<{}>", result)
                            : fmt::format("heapsum.Jml.After{}", at->second);
}

std::string initial_value(std::string_view type) {
  if (type == "boolean") return "false";
  return Variable{std::string(type), {}, {}}.is_reference() ? "null" : "0";
}

Text assertion(const Text& condition) {
  return joined("assert heapsum.Jml.asserted(", condition, ");");
}

Text unhandled(const Text& statement) {
  return joined("try { ", statement,
                " } catch (Throwable t$) { heapsum.Jml.passOn(t$); assert false; }");
}

std::vector<std::string> exceptions_of(const Contract& contract) {
  std::vector<std::string> all;
  const auto take = [&](const std::string& type) {
    if (std::ranges::find(all, type) == all.end()) all.push_back(type);
  };
  bool may_throw = contract.cases.empty();
  for (const ContractCase& c : contract.cases) {
    for (const ClauseMethod& s : c.signals) take(s.exception);
    for (const std::string& type : c.only) take(type);
    if (c.throws_only && !c.only_line) take(kUnchecked);
    may_throw = may_throw || !c.returns_only;
  }
  if (may_throw)
    for (const std::string& type : contract.throws) take(type);
  return all;
}

Made driver(const Driver& what) { return Writer(what).write(); }

}  // namespace heapsum::jml
