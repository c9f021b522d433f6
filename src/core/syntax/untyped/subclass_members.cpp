// SPDX-License-Identifier: Apache-2.0
// Members that a class leaves to its subclasses. With subclasses C and D of S that have the member:
//
//   (e @ m a)      ((cast S-with-m e) @ m a), where C and D implement the generated S-with-m
//   (e $ f)        (var S x := e in (if (x instanceof C) ((cast C x) $ f) else ((cast D x) $ f)))
//   (x $ f := e)   likewise, after e
#include <algorithm>
#include <functional>
#include <set>

#include <fmt/format.h>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/standard.hpp>

#include "rewriting.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

/// Each nests the test of the next one deeper.
constexpr std::size_t kMostFieldHolders = 100;

class SubclassMembers {
 public:
  SubclassMembers(Program& program, const Inference& inferred, Complaints& warnings)
      : program_(program),
        inferred_(inferred),
        resolved_(inferred.resolved()),
        warnings_(warnings) {
    for (const Class& c : program.classes)
      for (const Field& f : c.fields) declared_.emplace(f.name, false);
    for (const Method& m : program.methods) declared_.emplace(m.name, true);
    for (const Class& c : resolved_.classes) class_names_.insert(c.name);
  }

  void run() {
    std::vector<std::pair<const Access*, std::string>> all;
    for (const Access& access : inferred_.accesses())
      if (needs_cast(access)) all.emplace_back(&access, reported_text(program_, access.expr));
    // The holders are found before the program gets more classes.
    std::vector<std::vector<ClassId>> holders;
    for (const auto& [access, text] : all) {
      const auto in = class_of(*access);
      holders.push_back(in ? inferred_.holders(*in, *access) : std::vector<ClassId>{});
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
      const Access& access = *all[i].first;
      if (!access.is_call && holders[i].size() > kMostFieldHolders) continue;
      warn(access, holders[i]);
      Replacement made(program_, access.expr, std::move(all[i].second));
      made.finish(holders[i].empty() ? stuck(made, access) : dispatched(made, access, holders[i]));
    }
  }

 private:
  using Access = Inference::Access;
  using Holders = std::vector<ClassId>;

  [[nodiscard]] std::optional<ClassId> class_of(const Access& access) const {
    return inferred_.graph()[access.object].values.of;
  }

  /// A member that no class declares is left for check_types to report.
  [[nodiscard]] bool needs_cast(const Access& access) const {
    if (!declared_.contains({access.member, access.is_call})) return false;
    const auto in = class_of(access);
    return !in || !inferred_.has_member(*in, access) ||
           (access.variable && inferred_.graph().sort_of(*access.variable) != Sort::reference);
  }

  void warn(const Access& access, const Holders& holders) {
    const auto in = class_of(access);
    if (!in || inferred_.has_member(*in, access)) return;
    const Span where = program_[access.expr].where;
    const std::string member =
        fmt::format("{} {}", access.is_call ? "method" : "field", quoted(access.member));
    const std::string name = shown(resolved_[*in].name);
    if (holders.empty())
      warnings_.add(where,
                    fmt::format("neither class {} nor a subclass has a {}{}", name, member,
                                access.is_call ? " with that many parameters" : ""),
                    "a path that gets here ends as a failure");
    else if (warned_.insert(*in).second)
      warnings_.add(where, fmt::format("class {} leaves the {} to its subclasses", name, member),
                    "a path on which the object lacks a member ends as a class cast failure");
  }

  ExprId stuck(Replacement& made, const Access& access) {
    const Node node = program_[access.expr].node;
    if (const auto* write = std::get_if<WriteField>(&node))
      return made.add(Begin{{write->value, made.stuck(made.variable(write->variable), {})}});
    const std::vector<ExprId> parts = children(node);
    return made.stuck(parts[0], {parts.begin() + 1, parts.end()});
  }

  ExprId dispatched(Replacement& made, const Access& access, const Holders& holders) {
    Node node = program_[access.expr].node;
    if (auto* call = std::get_if<Invoke>(&node)) {
      call->object = made.cast(common_type(access, holders), call->object);
      return made.add(std::move(node));
    }
    if (const auto* read = std::get_if<ReadField>(&node)) return read_field(made, *read, holders);
    return write_field(made, std::get<WriteField>(node), holders);
  }

  ExprId read_field(Replacement& made, const ReadField& read, const Holders& holders) {
    const auto from = [&](ExprId object) {
      return made.add(ReadField{object, read.field, {}, read.field_at});
    };
    if (holders.size() == 1) return from(made.cast(resolved_[holders[0]].name, read.object));
    const std::string name = "object!";
    return made.let(std::string(kObject), name, read.object, by_class(made, name, holders, from));
  }

  ExprId write_field(Replacement& made, const WriteField& write, const Holders& holders) {
    const std::string value = write.variable + "-value!";
    const auto into = [&](ExprId object) {
      WriteField typed = write;
      typed.variable += "!";
      typed.value = made.variable(value);
      return made.let(std::string(kObject), typed.variable, object, made.add(typed));
    };
    return made.let(std::string(kObject), value, write.value,
                    by_class(made, write.variable, holders, into));
  }

  /// The last holder is not tested, so that its cast is what fails.
  ExprId by_class(Replacement& made, const std::string& variable, const Holders& holders,
                  const std::function<ExprId(ExprId)>& use) {
    const auto as = [&](ClassId c) {
      return use(made.cast(resolved_[c].name, made.variable(variable)));
    };
    ExprId rest = as(holders.back());
    for (std::size_t i = holders.size() - 1; i-- > 0;) {
      const ExprId test = made.add(InstanceOf{made.variable(variable), resolved_[holders[i]].name});
      rest = made.add(If{test, as(holders[i]), rest});
    }
    return rest;
  }

  /// Returns the name of a type that exactly the holders have, with the method.
  std::string common_type(const Access& access, const Holders& holders) {
    const auto method = inferred_.table().find_method(holders[0], access.member);
    const auto in = class_of(access);
    if (holders.size() == 1 || !method || !in) return resolved_[holders[0]].name;
    const auto [at, is_new] = interfaces_.try_emplace({holders, access.member});
    if (!is_new) return at->second;
    std::string name = fmt::format("{}-with-{}", resolved_[*in].name, access.member);
    while (!class_names_.insert(name).second) name += '!';
    Method abstract = program_[*method];
    abstract.kind = Method::Kind::abstract;
    abstract.contract = {};
    abstract.body = ExprId(program_.exprs.size());
    program_.exprs.push_back({Null{}, abstract.where});
    program_.classes.push_back(
        {name, {}, {}, {MethodId(program_.methods.size())}, Class::Kind::interface});
    program_.methods.push_back(std::move(abstract));
    for (const ClassId c : holders) program_.classes[c.index()].interfaces.push_back({name, {}});
    return at->second = name;
  }

  Program& program_;
  const Inference& inferred_;
  const Program& resolved_;
  Complaints& warnings_;
  std::set<std::pair<std::string, bool>> declared_;  // each member, and whether it is a method
  std::set<std::string> class_names_;
  std::set<ClassId> warned_;
  std::map<std::pair<Holders, std::string>, std::string> interfaces_;
};

}  // namespace

void cast_to_subclasses(Program& program, const Inference& inferred, Complaints& warnings) {
  SubclassMembers(program, inferred, warnings).run();
}

}  // namespace heapsum::syntax
