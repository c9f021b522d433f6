// SPDX-License-Identifier: Apache-2.0
#include "merging.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/append.hpp>
#include <heapsum/syntax/contract.hpp>

namespace heapsum::equiv {

namespace {

using syntax::Class;
using syntax::ExprId;
using syntax::Method;
using syntax::Program;

constexpr std::string_view kOfNew = " (new)";  // no name of a program has a space

void unmark(std::string& name) {
  if (name.ends_with(kOfNew)) name.resize(name.size() - kOfNew.size());
}

class JavaliteMerger {
 public:
  explicit JavaliteMerger(const JavalitePairing& pairing)
      : pairing_(pairing), all_(pairing.before) {}

  Result<Pair, Error> pair() && {
    add_new_version();
    for (std::size_t i = 0; i < all_.classes.size(); ++i) complete(i);
    const ExprId is_new = add_entry();
    if (syntax::has_contracts(all_)) {
      const auto checked = syntax::check_types(all_);
      if (!checked) return misfit(checked.error().front().message);
      if (const auto wrong = syntax::apply_contracts(all_, checked.value(), {}))
        return misfit(wrong->message);
    }
    if (const auto wrong = syntax::assume_all(all_, pairing_.assumed, pairing_.unfit))
      return Failure{
          Error{fmt::format("heapsum: error: --assume-method: {}\n", wrong->message), true}};
    auto checked = syntax::check_types(std::move(all_));
    if (!checked) return misfit(checked.error().front().message);
    programs::Target both{.program = std::move(checked).value()};
    finish(both);
    return split(std::move(both), {is_new});
  }

 private:
  static Failure<Error> misfit(const std::string& why) {
    return {{"the versions do not fit into one program: " + why}};
  }

  ExprId add(syntax::Node node, Span where) {
    all_.exprs.push_back({std::move(node), where});
    return ExprId(all_.exprs.size() - 1);
  }
  void add_method(Class& to, Method m) {
    to.methods.emplace_back(all_.methods.size());
    all_.methods.push_back(std::move(m));
  }
  Class& merged_class(const std::string& name) {
    return *std::ranges::find(all_.classes, name, &Class::name);
  }

  void add_new_version() {
    Program after = pairing_.after;
    syntax::forget_contracts(after);
    for (syntax::Expr& e : after.exprs)
      if (auto* call = std::get_if<syntax::Invoke>(&e.node)) call->method += kOfNew;
    const std::size_t first = syntax::append_expressions(all_, after);
    for (const Class& c : after.classes) {
      if (class_named(all_, c.name) == nullptr) all_.classes.emplace_back(c).methods.clear();
      Class& to = merged_class(c.name);
      for (const auto fields : {&Class::fields, &Class::of_class})
        for (const syntax::Field& f : c.*fields)
          if (std::ranges::count(to.*fields, f.name, &syntax::Field::name) == 0)
            (to.*fields).push_back(f);
      for (const syntax::MethodId id : c.methods) {
        Method m = after[id];
        m.name += kOfNew;
        m.body = ExprId(first + m.body.index());
        m.where = all_[m.body].where;
        add_method(to, std::move(m));
      }
    }
  }

  /// A class of one version has to implement the abstract methods of the other.
  void complete(std::size_t index) {
    const std::string name = all_.classes[index].name;
    if (all_.classes[index].kind != Class::Kind::concrete) return;
    for (const Class* above : supertypes(all_, name))
      for (const syntax::MethodId id : std::vector(above->methods)) {
        if (method_of(all_, {name, all_[id].name})->kind != Method::Kind::abstract) continue;
        Method m = all_[id];
        m.kind = Method::Kind::instance;
        m.contract = {.pure = m.contract.pure};
        m.body =
            add(syntax::Unsupported{fmt::format("\"only one version has {}\"", name)}, m.where);
        add_method(all_.classes[index], std::move(m));
      }
  }

  /// The entry chooses the version, and takes over the old version's preconditions. Returns the choice.
  ExprId add_entry() {
    const auto old_index =
        static_cast<std::size_t>(method_of(all_, pairing_.entry) - all_.methods.data());
    Method entry = all_.methods[old_index];
    all_.methods[old_index].contract.clauses.clear();
    std::erase_if(entry.contract.clauses, [](const syntax::Clause& clause) {
      return clause.kind != syntax::Clause::Kind::precondition;
    });
    entry.contract = {.clauses = std::move(entry.contract.clauses)};
    const Span where = all_[entry.body].where;
    const auto call = [&](const std::string& of, const std::string& method) {
      std::vector<ExprId> arguments;
      arguments.reserve(entry.parameters.size());
      for (const syntax::Parameter& p : entry.parameters)
        arguments.push_back(add(syntax::Variable{p.name}, where));
      const ExprId on =
          add(syntax::Variable{entry.kind == Method::Kind::of_class ? of : "this"}, where);
      return add(syntax::Invoke{on, method, std::move(arguments)}, where);
    };
    const ExprId is_new = add(syntax::Boolean{false}, where);
    const ExprId after = call(pairing_.other.of, pairing_.other.method + std::string(kOfNew));
    const ExprId before = call(pairing_.entry.of, pairing_.entry.method);
    entry.body = add(syntax::If{is_new, after, before}, where);
    entry.role = Method::Role::wrapper;
    all_.entry_class = pairing_.entry.of;
    all_.entry_called = entry.name;
    all_.entry_method = entry.name += " (both)";
    add_method(merged_class(all_.entry_class), std::move(entry));
    return is_new;
  }

  /// Contracts choose the inputs. Their checks are not behaviour.
  void finish(programs::Target& both) const {
    Program& program = both.program;
    for (Method& m : program.methods) unmark(m.name);
    for (syntax::Expr& e : program.exprs) {
      if (auto* call = std::get_if<syntax::Invoke>(&e.node)) unmark(call->method);
      const auto* check = std::get_if<syntax::Assert>(&e.node);
      if (check != nullptr && check->duty != syntax::Duty::assertion)
        e.node = syntax::Boolean{true};
    }
    for (std::size_t i = 0; i < pairing_.assumed.size(); ++i)
      if (std::ranges::count(program.unfit, i) == 0) both.assumed.push_back(pairing_.assumed[i]);
  }

  const JavalitePairing& pairing_;
  Program all_;
};

}  // namespace

const Class* class_named(const Program& program, const std::string& name) {
  const auto at = std::ranges::find(program.classes, name, &Class::name);
  return at == program.classes.end() ? nullptr : &*at;
}

std::vector<const Class*> supertypes(const Program& program, const std::string& name) {
  std::vector<const Class*> all;
  const auto add = [&](const std::string& one) {
    const Class* c = class_named(program, one);
    if (c == nullptr || std::ranges::count(all, c) > 0) return false;
    all.push_back(c);
    return true;
  };
  for (bool is_added = add(name); is_added && all.back()->extends;)
    is_added = add(all.back()->extends->name);
  // NOLINTNEXTLINE(modernize-loop-convert): the loop adds to `all`
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const syntax::Super& above : all[i]->interfaces) add(above.name);
  return all;
}

const Method* method_of(const Program& program, const JavaliteEntry& entry) {
  const Method* declared = nullptr;
  for (const Class* c : supertypes(program, entry.of))
    for (const syntax::MethodId id : c->methods) {
      if (program[id].name != entry.method) continue;
      if (program[id].kind != Method::Kind::abstract || c->kind != Class::Kind::interface)
        return &program[id];
      declared = &program[id];
    }
  return declared;
}

Result<Pair, Error> merged(const JavalitePairing& pairing) {
  return JavaliteMerger(pairing).pair();
}

}  // namespace heapsum::equiv
