// SPDX-License-Identifier: Apache-2.0
#include "whole_input.hpp"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/parse.hpp>

#include "models/graft.hpp"

namespace heapsum::lower {

namespace {

/// Generates a method for each class whose objects have facts or lead to some. Other references stay unread, so that they can
/// be counted without being enumerated.
class InputWalk {
 public:
  InputWalk(syntax::Program& program, const syntax::Program& checked, const FactReaders& readers)
      : program_(program),
        checked_(checked),
        readers_(readers),
        home_(readers.begin()->first.first),
        where_(std::ranges::find(checked.methods, readers.begin()->second, &syntax::Method::name)
                   ->where) {}

  std::optional<syntax::ExprId> add() {
    find_classes();
    std::vector<syntax::Parameter> roots = roots_of_entry();
    std::string body;
    for (const syntax::Parameter& p : roots) body += visit(p.type.resolved, p.name);
    if (body.empty()) return {};
    for (const syntax::ClassId c : walked_) add_visitor(c);
    add_function("facts-of-input", std::move(roots), body);
    const auto refusal = syntax::assume_before_entry(program_, home_ + ".facts-of-input");
    HS_CHECK(!refusal);
    return program_.assumptions.back();
  }

 private:
  /// assume_before_entry matches parameters by name, and calls the receiver `self`. An argument of that name is matched last.
  [[nodiscard]] std::vector<syntax::Parameter> roots_of_entry() const {
    std::vector<syntax::Parameter> all;
    for (const syntax::Parameter& p : checked_[checked_.entry].parameters)
      if (p.type.resolved.is_reference()) all.push_back({p.type, p.name, {}});
    for (syntax::Parameter& p :
         std::ranges::stable_partition(all, [](const auto& one) { return one.name != "self"; }))
      p.name = "self-argument";
    if (checked_.has_this()) all.insert(all.begin(), parameter(checked_.entry_owner, "self"));
    return all;
  }

  [[nodiscard]] syntax::Parameter parameter(syntax::ClassId c, std::string name) const {
    return {{checked_[c].name, {}, {syntax::Type::Kind::object, c}}, std::move(name), {}};
  }

  void find_classes() {
    for (bool has_grown = true; std::exchange(has_grown, false);)
      for (std::size_t i = 0; i < checked_.classes.size(); ++i)
        if (const syntax::ClassId c(i); !walked_.contains(c) && !visit_contents(c).empty())
          has_grown = walked_.insert(c).second;
  }

  /// This and the next three return Javalite statements, which are empty if there is nothing to assume.
  [[nodiscard]] std::string visit(syntax::Type type, const std::string& value) const {
    std::string all;
    if (!type.is_reference()) return all;
    for (const syntax::ClassId c : checked_[type.of].concrete)
      if (walked_.contains(c))
        all += fmt::format("(({0} instanceof {1}) and ({2} @ facts-of-{3} (cast {1} {0}))) ", value,
                           checked_[c].name, home_, c.index());
    return all;
  }

  [[nodiscard]] std::string visit_contents(syntax::ClassId c) const {
    if (syntax::is_array(checked_, c)) return visit_elements(c);
    const syntax::Class& of = checked_[c];
    return of.kind == syntax::Class::Kind::concrete && !of.built_in ? visit_fields(of) : "";
  }

  [[nodiscard]] std::string visit_elements(syntax::ClassId array) const {
    const std::string each = visit(syntax::element_type(checked_, array), "(it at i)");
    if (each.empty()) return {};
    return fmt::format("(var int i := 0 in (while (i < (it $ length)) (begin {}(i := (i + 1))))) ",
                       each);
  }

  /// An object's own facts come first, because they rule out shapes.
  [[nodiscard]] std::string visit_fields(const syntax::Class& of) const {
    std::string own, further;
    for (const syntax::Field& f : of.fields) {
      if (f.is_gap() || f.is_ghost) continue;
      const std::string value = fmt::format("(it $ {})", f.name);
      for (const syntax::ClassId owner : of.is_a)
        if (const auto at = readers_.find({checked_[owner].name, f.name}); at != readers_.end())
          own += fmt::format("({} @ {} {} it) ", checked_[owner].name, at->second, value);
      further += visit(f.type.resolved, value);
    }
    return own + further;
  }

  void add_visitor(syntax::ClassId c) {
    std::string body = visit_contents(c);
    if (!syntax::is_array(checked_, c)) {
      const std::string mark = fmt::format("has-facts-of-{}!", c.index());
      declared(checked_[c].name)
          .fields.push_back({.type = {"bool", {}}, .name = mark, .where = {}, .is_ghost = true});
      body = fmt::format("((it $ {0}) or (begin (it $ {0} := true) {1}true)) ", mark, body);
    }
    add_function(fmt::format("facts-of-{}", c.index()), {parameter(c, "it")}, body);
  }

  void add_function(std::string name, std::vector<syntax::Parameter> parameters,
                    const std::string& statements) {
    const syntax::ExprId body = graft(program_, fmt::format("(begin {}true)", statements), where_);
    declared(home_).methods.emplace_back(program_.methods.size());
    program_.methods.push_back({{"bool", {}},
                                std::move(name),
                                where_,
                                std::move(parameters),
                                body,
                                syntax::Method::Kind::of_class});
  }

  syntax::Class& declared(const std::string& name) {
    const auto at = std::ranges::find(program_.classes, name, &syntax::Class::name);
    HS_CHECK(at != program_.classes.end());
    return *at;
  }

  syntax::Program& program_;
  const syntax::Program& checked_;
  const FactReaders& readers_;
  std::string home_;
  Span where_;
  std::set<syntax::ClassId> walked_{};
};

}  // namespace

std::optional<syntax::ExprId> assume_facts_of_whole_input(syntax::Program& program,
                                                          const FactReaders& readers) {
  if (readers.empty()) return {};
  const auto checked = syntax::check_types(program);
  if (!checked) return {};  // the caller's own check reports it
  return InputWalk(program, checked.value(), readers).add();
}

}  // namespace heapsum::lower
