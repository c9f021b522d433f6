// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/implied.hpp>

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/each_child.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/parse.hpp>

#include "classes/declared.hpp"
#include "invariant_calls.hpp"

namespace heapsum::syntax {
namespace {

constexpr std::string_view kMetField = "met-by-walk!";
constexpr std::string_view kClearPrefix = "clear-";

Class& class_to_extend(Program& program, const std::string& name) {
  return *std::ranges::find(program.classes, name, &Class::name);
}

}  // namespace

std::string implied_name(Implied kind) {
  constexpr auto kNames = std::to_array<std::string_view>({"tree", "keys", "elements", "sentinel"});
  return fmt::format("implied!{}", kNames[static_cast<std::size_t>(kind)]);
}

std::string sentinel_invariant(const std::string& field) {
  return fmt::format("{}-{}", implied_name(Implied::sentinel), field);
}

std::optional<Implied> implied_by(std::string_view method) {
  method = method.substr(method.rfind('.') + 1);
  for (const Implied kind : {Implied::tree, Implied::keys, Implied::elements, Implied::sentinel})
    if (method.starts_with(implied_name(kind))) return kind;
  return std::nullopt;
}

bool only_clears_marks(const Method& method) {
  return method.name.starts_with(kClearPrefix) &&
         implied_by(method.name.substr(kClearPrefix.size()));
}

std::string meaning_of(const Program& program, MethodId implied) {
  const auto meaning = program.written.find(program[implied].body);
  return meaning != program.written.end() ? meaning->second : program[implied].name;
}

std::set<MethodId> named_invariants(const Program& program) {
  std::set<MethodId> all;
  for (const ExprId assumption : program.assumptions)
    all.insert(invariant_call(program, assumption).target);
  std::erase_if(all, [&](MethodId m) { return implied_by(program[m]).has_value(); });
  return all;
}

std::vector<MethodId> implied_invariants(const Program& program) {
  std::set<MethodId> all;
  for (const ExprId assumption : program.assumptions)
    if (const MethodId m = invariant_call(program, assumption).target; implied_by(program[m]))
      all.insert(m);
  return {all.begin(), all.end()};
}

/// What holds of each node `n` below a root. A node that is met again gives `if_met`.
struct Implier::Walk {
  Implied kind;
  std::string meaning, test, if_met;
};

std::optional<Implier> Implier::of(Program& program, const Names& invariants, Resolver resolver,
                                   const RolesOf& roles) {
  auto checked = check_types(program);
  if (!checked) return std::nullopt;
  if (!resolver) resolver = [](const std::string&, const std::string& value) { return value; };
  Implier implier(program, std::move(checked).value(), std::move(resolver));
  implier.read_invariants(invariants, roles);
  return implier;
}

Implier::Implier(Program& program, Program checked, Resolver resolver)
    : program_(program), checked_(std::move(checked)), resolver_(std::move(resolver)) {}

void Implier::read_invariants(const Names& invariants, const RolesOf& roles) {
  std::set<MethodId> methods;
  for (const std::string& invariant : invariants) {
    const std::size_t dot = invariant.rfind('.');
    const auto m = declared_method(program_, invariant.substr(0, dot), invariant.substr(dot + 1));
    if (!m) continue;  // that is reported where it is assumed
    if (methods.empty()) {
      const Method& first = program_[*m];
      const bool is_static = first.kind == Method::Kind::of_class && !first.parameters.empty();
      holder_ = is_static ? first.parameters[0].type.name : invariant.substr(0, dot);
      where_ = program_[first.body].where;
    }
    methods.insert(*m);
  }
  descent_ = descent_of(checked_, methods, roles ? roles(checked_, methods) : Roles{});
}

std::pair<std::string, std::string> Implier::name_of(const FieldOf& f) const {
  const std::string& name = field(checked_, f.first, f.second).name;
  if (f.first != checked_.statics) return {checked_[f.first].name, name};
  return {name.substr(0, name.rfind('.')), name.substr(name.rfind('.') + 1)};
}

std::string Implier::listed(const std::vector<FieldOf>& fields) const {
  Names names;
  for (const FieldOf& f : fields) names.push_back(name_of(f).second);
  std::ranges::sort(names);
  if (names.size() == 1) return names[0];
  return fmt::format("{} and {}", fmt::join(names.begin(), names.end() - 1, ", "), names.back());
}

/// Returns the type of a link that the types of all others are below.
std::optional<ClassId> Implier::class_of_nodes() const {
  const auto type_of = [&](const FieldOf& f) {
    return field(checked_, f.first, f.second).type.resolved.of;
  };
  for (const FieldOf& link : descent_.links)
    if (checked_[type_of(link)].kind != Class::Kind::interface &&
        std::ranges::all_of(descent_.links, [&](const FieldOf& other) {
          return is_subclass(checked_, type_of(other), type_of(link));
        }))
      return type_of(link);
  return std::nullopt;
}

/// The variable has the type `of`. The value is null if its object lacks the field.
std::string Implier::read(const FieldOf& f, const std::string& variable, ClassId of) const {
  const auto [owner, name] = name_of(f);
  std::string value =
      fmt::format("({} $ {})", f.first == checked_.statics ? owner : variable, name);
  if (f.first != checked_.statics && !is_subclass(checked_, of, f.first))
    value = fmt::format("(if ({0} instanceof {1}) ((cast {1} {0}) $ {2}) else null)", variable,
                        owner, name);
  return resolver_(field(checked_, f.first, f.second).type.name, value);
}

ExprId Implier::parsed(const std::string& text) {
  auto part = parse(Source("implied", fmt::format("(((class C () ((bool m {})))) (C m))", text)));
  HS_CHECK(part);
  const std::size_t first = program_.exprs.size();
  for (Expr e : part.value().exprs) {
    each_child(e.node, [&](ExprId& child) { child = ExprId(first + child.index()); });
    e.where = where_;
    program_.exprs.push_back(std::move(e));
  }
  return ExprId(first + part.value().methods[0].body.index());
}

MethodId Implier::add_method(const std::string& name, std::vector<Parameter> parameters,
                             const std::string& body) {
  program_.methods.push_back({{"bool", where_}, name, where_, std::move(parameters), parsed(body)});
  return class_to_extend(program_, holder_).methods.emplace_back(program_.methods.size() - 1);
}

/// A ghost field marks the nodes that the walk has met, so it ends on any heap. A second walk clears the marks.
Implier::Names Implier::add_walks(const Walk& walk) {
  const std::optional<ClassId> node = class_of_nodes();
  const Class* holder = declared_class(checked_, holder_);
  if (!node || holder == nullptr) return {};
  const ClassId of(static_cast<std::size_t>(holder - checked_.classes.data()));
  Names roots;
  if (descent_.starts_at_receiver && is_subclass(checked_, of, *node)) roots.emplace_back("this");
  for (const FieldOf& root : descent_.roots) {
    if (!is_subclass(checked_, field(checked_, root.first, root.second).type.resolved.of, *node))
      continue;
    if (root.first == checked_.statics || is_subclass(checked_, of, root.first))
      roots.push_back(read(root, "this", of));
    else if (walk.kind != Implied::tree && !is_subclass(checked_, *node, root.first))
      return {};  // unfolding takes the keys of all that the invariants descend for granted
  }
  if (roots.empty()) return {};
  const std::string& type = checked_[*node].name;
  std::vector<Field>& fields = class_to_extend(program_, type).fields;
  if (std::ranges::count(fields, kMetField, &Field::name) == 0)
    fields.push_back({.type = {"bool", where_},
                      .name = std::string(kMetField),
                      .where = where_,
                      .is_ghost = true});
  const std::string name = implied_name(walk.kind), visit = "visit-" + name,
                    clear = std::string(kClearPrefix) + name;
  std::string is_end = "(n = null)", visits, clears, whole;
  if (descent_.end) is_end += fmt::format(" (n = {})", read(*descent_.end, "this", of));
  for (const FieldOf& link : descent_.links) {
    visits += fmt::format(" (this @ {} {})", visit, read(link, "n", *node));
    clears += fmt::format(" (this @ {} {})", clear, read(link, "n", *node));
  }
  const std::vector<Parameter> parameters{{{type, where_}, "n", where_}};
  add_method(visit, parameters,
             fmt::format("(or {0} (if (n $ {1}) {2} else (begin (n $ {1} := true) (and {3}{4}))))",
                         is_end, kMetField, walk.if_met, walk.test, visits));
  add_method(clear, parameters,
             fmt::format("(or {0} (not (n $ {1})) (begin (n $ {1} := false){2} true))", is_end,
                         kMetField, clears));
  for (const std::string& root : roots)
    whole += fmt::format(" (var bool holds := (this @ {0} {2}) in (begin (this @ {1} {2}) holds))",
                         visit, clear, root);
  const MethodId m = add_method(name, {}, fmt::format("(and true{})", whole));
  program_.written.emplace(
      program_[m].body,
      walk.meaning + (walk.kind == Implied::tree && roots.size() > 1 ? " from each root" : ""));
  return {fmt::format("{}.{}", holder_, name)};
}

Implier::Names Implier::add_tree() {
  if (descent_.links.empty()) return {};
  return add_walks({Implied::tree,
                    "a tree along " + listed({descent_.links.begin(), descent_.links.end()}),
                    "true", "false"});
}

Implier::Names Implier::add_keys(Implied kind, const std::vector<FieldOf>& keys,
                                 const std::string& of_class) {
  const std::optional<ClassId> node = class_of_nodes();
  std::vector<FieldOf> of_node;
  std::string tests;
  for (const FieldOf& key : keys) {
    if (!node || !is_subclass(checked_, *node, key.first)) continue;
    of_node.push_back(key);
    const std::string value = fmt::format("(n $ {})", name_of(key).second);
    tests += fmt::format(" (or ({0} instanceof {1}) {2})", value, of_class,
                         kind == Implied::keys ? "false" : fmt::format("({} = null)", value));
  }
  if (of_node.empty()) return {};
  return add_walks({kind,
                    fmt::format("an element{} in the {} of each node",
                                kind == Implied::keys ? "" : " or null", listed(of_node)),
                    fmt::format("(and true{})", tests), "true"});
}

std::string Implier::add_sentinel(const FieldOf& f,
                                  const std::pair<std::string, std::string>& initial) {
  const auto [owner, sentinel] = name_of(descent_.end.value());
  const std::string name = name_of(f).second;
  const std::string value = resolver_(field(checked_, f.first, f.second).type.name,
                                      fmt::format("({} $ {})", initial.first, initial.second));
  const std::size_t count = program_.exprs.size();  // the loop adds expressions
  for (std::size_t e = 0; e < count; ++e) {
    const auto* write = std::get_if<WriteField>(&program_.exprs[e].node);
    const auto* read =
        write != nullptr ? std::get_if<ReadField>(&program_[write->value].node) : nullptr;
    if (read == nullptr || read->field != initial.second || write->field != name) continue;
    const ExprId same =
        parsed(fmt::format("(assume (({} $ {}) = {}))", write->variable, name, value));
    program_.exprs[e].node = Begin{{same}};
  }
  const MethodId m = add_method(sentinel_invariant(name), {},
                                fmt::format("((({0} $ {1}) = null) or ((({0} $ {1}) $ {2}) = {3}))",
                                            owner, sentinel, name, value));
  program_.written.emplace(program_[m].body, fmt::format("the initial {}.{}", sentinel, name));
  return fmt::format("{}.{}", holder_, program_[m].name);
}

void Implier::assume_arguments(const std::vector<std::size_t>& parameters,
                               const std::string& of_class) {
  if (parameters.empty()) return;
  const Method entry =
      program_[*declared_method(program_, program_.entry_class, program_.entry_method)];
  std::vector<ExprId> steps;
  steps.reserve(parameters.size() + 1);
  where_ = program_[entry.body].where;
  for (const std::size_t i : parameters)
    steps.push_back(parsed(fmt::format("(assume (({0} = null) or ({0} instanceof {1})))",
                                       entry.parameters[i].name, of_class)));
  steps.push_back(call_of_entry(program_));
  program_.exprs.push_back({Begin{std::move(steps)}, where_});
  wrap_entry(program_, "on-elements", ExprId(program_.exprs.size() - 1));
}

}  // namespace heapsum::syntax
