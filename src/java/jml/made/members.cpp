// SPDX-License-Identifier: Apache-2.0
#include "members.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "bodies/body.hpp"
#include "callee.hpp"
#include "frame.hpp"
#include "precondition.hpp"
#include "resolve/obligations.hpp"
#include "type_clauses.hpp"

namespace heapsum::jml {

namespace {

template <typename T>
void append(std::vector<T>& all, std::vector<T> more) {
  std::ranges::move(more, std::back_inserter(all));
}

/// A written clause says something about how the method ends.
bool makes_promises(const MethodOutline& m) {
  const auto is_promise = [](const Said& s) { return s.kind != ClauseKind::requires_that; };
  return !m.contract.not_checked.empty() ||
         std::ranges::any_of(m.contract.cases, [&](const Case& c) {
           return c.returns_only || c.throws_only || std::ranges::any_of(c.clauses, is_promise);
         });
}

/// A static method of the class can call its constructors.
bool can_be_driven(const TypeOutline& type) {
  return type.is_static && type.kind != TypeOutline::Kind::enumeration && !type.is_abstract;
}

/// Each `return` gives one variable, whose only assignment is an allocation.
bool returns_allocated(const Tokens& all, Stretch code) {
  std::set<std::string_view> returned;
  for (std::size_t i = code.begin; i + 2 < code.end; ++i)
    if (all[i].is("return")) returned.insert(all[i + 2].is(";") ? all[i + 1].text : "");
  std::vector<Stretch> assigned = assigned_in(all, code);
  std::erase_if(assigned, [&](Stretch left) {
    return left.end != left.begin + 1 || !returned.contains(all[left.begin].text);
  });
  if (returned.size() != 1 || assigned.size() != 1) return false;
  const Token& before = all[assigned[0].begin - 1];
  const bool is_declared = (before.is_word() && !before.is("else")) || before.is(">");
  return is_declared && all[assigned[0].end + 1].is("new");
}

class Maker {
 public:
  Maker(const Types& types, Exits exits, Ledger& ledger)
      : types_(types),
        exits_(exits),
        ledger_(ledger),
        writer_(types, ledger),
        called_(called_names(types)),
        made_(types.files().size()) {}

  std::vector<Members> make() {
    for_each_type([&](const TypeOutline& type) { clauses(type); });
    ledger_.report_ghost_writes();
    for_each_type([&](const TypeOutline& type) {
      for (const Obligation& o : obligations_of(type, types_)) discharge(type, o);
      Made& lines = lines_[&type];
      if (lines.empty()) return;
      if (!type.has_semicolon)
        lines.insert(lines.begin(), {";", ledger_.line({type.close, type.close})});
      made_[type.file].inserted.push_back({type.close, std::move(lines)});
    });
    return std::move(made_);
  }

 private:
  void for_each_type(const auto& visit) {
    for (const Outline& outline : types_.files())
      for (const TypeOutline& type : outline.types) {
        ledger_.turn_to(type.file);
        if (type.kind != TypeOutline::Kind::annotation) visit(type);
      }
  }

  // ---- clauses become methods ---------------------------------------------------------------------
  void clauses(const TypeOutline& type) {
    of_types_[&type] = type_clauses(type, types_, writer_, ledger_, lines_[&type]);
    if (of_types_[&type].has_written_invariant)
      made_[type.file].with_invariants.push_back(type.name);
    for (const MethodOutline& m : type.methods) {
      ledger_.report(m.contract, {&type, &m});
      for (const Case& c : m.contract.cases) cases_[&m].push_back(contract_case(type, m, c));
      append(made_[type.file].inserted, woven_body({&type, &m}, types_, writer_, ledger_));
    }
  }

  ContractCase contract_case(const TypeOutline& type, const MethodOutline& m, const Case& c) {
    Made& into = lines_[&type];
    const bool is_static_at_entry = m.is_static || m.is_constructor();
    ContractCase made;
    if (c.returns_only) made.returns_only = ledger_.add(*c.returns_only, "normal_behavior");
    if (c.throws_only) made.throws_only = ledger_.add(*c.throws_only, "exceptional_behavior");
    for (const Said& s : c.clauses) {
      const Shape shape{type, &m, std::string(word_of(s.kind)),
                        s.kind == ClauseKind::ensures ? m.is_static : is_static_at_entry};
      if (s.kind == ClauseKind::signals_only)
        signals_only(made, s);
      else if (s.kind != ClauseKind::assignable)
        append(s.kind == ClauseKind::ensures   ? made.ensures
               : s.kind == ClauseKind::signals ? made.signals
                                               : made.requires_that,
               writer_.methods(s, shape, into));
    }
    made.frame =
        frame_of(c, {type, &m, "assignable", is_static_at_entry}, types_, writer_, ledger_, into);
    return made;
  }

  void signals_only(ContractCase& made, const Said& s) {
    for (const Stretch& one : split_at_top(s.words, {0, s.words.size()}, ","))
      if (std::string type = written(s.words, one.begin, one.end); type != "\\nothing")
        made.only.push_back(std::move(type));
    made.only_line = ledger_.add(s.where, writer_.text(s, {0, s.words.size()}));
  }

  // ---- each obligation gets a method that assumes, calls and asserts ------------------------------
  enum class Which : std::uint8_t { of_objects, of_classes };

  std::vector<ClauseMethod> inherited(const TypeOutline& type,
                                      std::vector<ClauseMethod> TypeClauses::*clauses,
                                      Which which) {
    std::vector<ClauseMethod> all;
    for (const Ancestor& a : types_.lineage(type)) {
      const bool has_statics = a.type == &type || a.type->kind != TypeOutline::Kind::interface;
      for (const ClauseMethod& c : of_types_[a.type].*clauses)
        if (c.is_static ? which == Which::of_classes && has_statics : which == Which::of_objects)
          all.push_back(c);
    }
    return all;
  }

  void add_clauses_of_types(Driver& what) {
    const MethodOutline& m = what.method;
    if (m.is_helper) return;
    for (const TypeOutline* in = &what.of; in != nullptr; in = types_.outer(*in))
      for (ClauseMethod& c : inherited(*in, &TypeClauses::invariants, Which::of_classes))
        if (std::ranges::count(what.invariants, c.name, &ClauseMethod::name) == 0)
          what.invariants.push_back(std::move(c));
    if (!m.is_constructor())
      what.constraints = inherited(what.of, &TypeClauses::constraints, Which::of_classes);
    for (const Variable& p : m.parameters)
      if (const TypeOutline* of = types_.named(p.type, what.of)) add_object(p.name, *of, what);
    if (m.is_static) return;
    append(what.invariants, inherited(what.of, &TypeClauses::invariants, Which::of_objects));
    if (m.is_constructor())
      return append(what.invariants,
                    inherited(what.of, &TypeClauses::initially, Which::of_objects));
    append(what.constraints, inherited(what.of, &TypeClauses::constraints, Which::of_objects));
    for (const TypeOutline* in = &what.of; !in->is_static && types_.outer(*in) != nullptr;) {
      in = types_.outer(*in);
      add_object(in->simple + ".this", *in, what);
    }
  }

  void add_result(Driver& what) {
    const MethodOutline& m = what.method;
    const TypeOutline* of = m.result.ends_with("]") ? nullptr : types_.named(m.result, what.of);
    if (of == nullptr || m.is_helper || m.is_private || exits_ != Exits::in_turn ||
        ledger_.is_specification() ||
        !returns_allocated(types_.files()[what.of.file].tokens, m.code))
      return;
    what.of_result = inherited(*of, &TypeClauses::invariants, Which::of_objects);
  }

  void add_object(const std::string& name, const TypeOutline& type, Driver& what) {
    if (auto all = inherited(type, &TypeClauses::invariants, Which::of_objects); !all.empty())
      what.of_parameters.push_back({name, type.name, std::move(all)});
  }

  Contract contract_of(const TypeOutline& type, const Obligation& o) {
    Contract all{{}, o.method.throws};
    for (const MethodOutline* m : o.specified_by) {
      append(all.cases, cases_[m]);
      if (o.is_inherited || m != o.specified_by.back()) ledger_.inherit(*m, {&type, &o.method});
    }
    if (exits_ == Exits::apart) all.throws = {"Throwable"};
    if (exits_ == Exits::none && all.cases.empty()) all.throws.clear();
    return all;
  }

  /// What is promised beside clauses.
  void add_promises(Driver& what) {
    const MethodOutline& m = what.method;
    for (const Variable& p : m.parameters)
      if (p.is_reference() && p.nullness == Nullness::non_null) what.non_null.push_back(p.name);
    if (m.nullness == Nullness::non_null)
      what.non_null_result = ledger_.add(m.where, "non_null \\result");
    const auto& cases = what.contract.cases;
    const bool has_exceptions = std::ranges::any_of(cases, [](const ContractCase& c) {
      return c.only_line || c.throws_only || !c.signals.empty();
    });
    if (cases.size() > 1 && has_exceptions)
      what.others =
          ledger_.add(m.where, fmt::format("signals_only what a case of {} names", m.name));
    if (m.is_pure) what.pure = ledger_.add(m.where, "pure");
  }

  bool has_written_invariant(const TypeOutline& type) {
    return std::ranges::any_of(types_.lineage(type), [&](const Ancestor& a) {
      return of_types_[a.type].has_written_invariant;
    });
  }

  Declared row_of(const Obligation& o, const Driver& what) {
    const MethodOutline& m = o.method;
    Declared row{what.of.name, m.name, m.parameters.size(), m.is_pure};
    row.is_inherited = o.is_inherited;
    row.assumes_non_null = o.assumes_non_null;
    row.promises =
        std::ranges::any_of(o.specified_by, [](const auto* one) { return makes_promises(*one); }) ||
        (m.is_pure && o.specified_by.size() > 1) ||
        (!m.is_private && has_written_invariant(what.of));
    const auto& cases = what.contract.cases;
    const auto is_open = [](const ContractCase& c) { return !c.returns_only && !c.only_line; };
    for (const std::string& type : m.throws)
      if ((type == "Exception" || type == "Throwable" || type == "RuntimeException") &&
          exits_ == Exits::in_turn && (cases.empty() || std::ranges::any_of(cases, is_open)))
        row.admits.push_back(type);
    return row;
  }

  void discharge(const TypeOutline& type, const Obligation& o) {
    const MethodOutline& m = o.method;
    if (m.is_implicit && ledger_.is_specification()) return;
    const Contract contract = contract_of(type, o);
    Driver what{type, m,  contract, {},
                {},   {}, {},       ledger_.line(m.where),
                {},   {}, exits_,   ledger_.is_specification()};
    add_clauses_of_types(what);
    add_promises(what);
    if (!o.is_inherited && !m.is_constructor()) add_result(what);
    Members& file = made_[type.file];
    Made& lines = lines_[&type];
    const bool has_gaps = ledger_.has_gaps(*o.specified_by.back());
    const bool has_obligation = !contract.cases.empty() || !what.invariants.empty() ||
                                !what.of_parameters.empty() || !what.non_null.empty() ||
                                !what.constraints.empty() || what.non_null_result || what.pure ||
                                !what.of_result.empty() || o.is_inherited || has_gaps;
    file.methods.push_back(row_of(o, what));
    if (!has_obligation) file.methods.back().admits.clear();
    if (m.is_abstract) {
      if (exits_ == Exits::in_turn)
        append(lines, mock(what, preconditions(what, ledger_, writer_, lines)));
      return;
    }
    if (m.is_constructor() && m.is_helper && has_written_invariant(type))
      ledger_.not_checked(
          {m.where, "the invariants of an object from a helper constructor", Lost::check},
          {&type, &m});
    const bool has_code =
        o.is_inherited || m.is_implicit || m.has_body != ledger_.is_specification();
    if (!has_obligation || !has_code) return;
    if (!o.is_inherited) guard_calls(what);
    if (m.is_constructor() && !can_be_driven(type)) return in_constructor(what, has_gaps);
    if (m.is_constructor() && m.is_private && type.is_private && has_written_invariant(type))
      assert_in_place(what);
    if (!m.is_constructor() && !o.is_inherited) file.callees.push_back(callee(what));
    append(lines, driver(what));
  }

  /// A method asserts its precondition where it begins, so that each call is held to it.
  void guard_calls(const Driver& what) {
    const MethodOutline& m = what.method;
    if (m.is_implicit ||
        (ledger_.is_specification() ? m.is_constructor() : !called_.contains(m.name)))
      return;
    // The clauses of an inner class's constructor would be static members of it.
    if (m.is_constructor() && !what.of.is_static) return;
    Made asserted = preconditions(what, ledger_, writer_, lines_[&what.of]);
    std::vector<Insertion>& all = made_[what.of.file].inserted;
    if (!asserted.empty())
      all.insert(all.begin(),
                 {start_of_body(m, types_.files()[what.of.file].tokens), std::move(asserted)});
  }

  /// The constructor of an enum or inner class asserts the invariants itself. Those of an abstract class are asserted
  /// by the constructors of its subclasses.
  void in_constructor(const Driver& what, bool has_gaps) {
    const TypeOutline& type = what.of;
    const MethodOutline& m = what.method;
    if (has_gaps || std::ranges::any_of(what.contract.cases, [&](const ContractCase& c) {
          return !c.ensures.empty() || !c.signals.empty() || c.frame || !type.is_static;
        }))
      ledger_.not_checked(
          {m.where,
           "the contract of a constructor of an inner class, an abstract class or an enum"},
          {&type, nullptr});
    assert_in_place(what);
  }

  /// A constructor that is not an entry asserts the invariants at its end.
  void assert_in_place(const Driver& what) {
    const TypeOutline& type = what.of;
    const MethodOutline& m = what.method;
    std::vector<ClauseMethod> own = what.invariants;
    std::erase_if(own, [](const ClauseMethod& c) { return c.is_static; });
    if (type.is_abstract || own.empty() || exits_ != Exits::in_turn) return;
    const Tokens& all = types_.files()[type.file].tokens;
    const Tokens code = part_of(all, m.code);
    const bool is_closed = type.is_static || type.is_private || m.is_private || m.is_implicit;
    const bool returns = std::ranges::count(code, "return", &Token::text) > 0;
    if (returns || (!is_closed && of_types_[&type].has_written_invariant))
      ledger_.not_checked(
          {m.where, "that each call of this constructor establishes the invariants"},
          {&type, nullptr});
    Made asserted = asserted_in_place(own);
    if (m.is_implicit) {
      lines_[&type].push_back({"{", what.line});
      append(lines_[&type], std::move(asserted));
      lines_[&type].push_back({"}", what.line});
    } else if (!ledger_.is_specification()) {
      // The body may end with a throw, behind which javac admits no statement.
      asserted.insert(asserted.begin(), {"}", what.line});
      std::vector<Insertion>& inserted = made_[type.file].inserted;
      inserted.insert(inserted.begin(), {start_of_body(m, all), {{"if (true) {", what.line}}});
      inserted.push_back({m.end - 1, std::move(asserted)});
    }
  }

  const Types& types_;
  Exits exits_;
  Ledger& ledger_;
  ClauseWriter writer_;
  std::set<std::string> called_;
  std::vector<Members> made_;  // by file
  std::map<const TypeOutline*, TypeClauses> of_types_{};
  std::map<const TypeOutline*, Made> lines_{};
  std::map<const MethodOutline*, std::vector<ContractCase>> cases_{};
};

}  // namespace

std::vector<Members> members(const Types& types, Exits exits, Ledger& ledger) {
  return Maker(types, exits, ledger).make();
}

}  // namespace heapsum::jml
