// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/linker.hpp>

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/each_child.hpp>

#include "check/expression_checker.hpp"
#include "loader.hpp"

namespace heapsum::syntax {

namespace {

constexpr std::size_t kUsualExpressions = 32768;

class LibraryLinker final : public Linker {
 public:
  LibraryLinker(Program& program, Library& library, std::function<void()> on_body)
      : program_(program),
        library_(library),
        on_body_(std::move(on_body)),
        loader_(program, library),
        exprs_(program.exprs, kUsualExpressions) {
    program.linker = this;
    program.source.add_lines({{"(model)"}});
    add_unsupported("a method that is not linked", {0, 1});
    program.entry_owner = loader_.find_class(program.entry_class).value();
    program.entry = loader_.find_method(program.entry_owner, program.entry_method).value();
    link(program.entry);
    for (const Parameter& p : program[program.entry].parameters)
      loader_.lay_out_input(p.type.resolved);
  }

  MethodId implementation(ClassId of, MethodId declared) override {
    const std::pair call(of, declared);
    if (const auto known = selected_.find(call); known != selected_.end()) return known->second;
    return selected_[call] = loader_.declare(
               library_.implementation(program_[of].name, loader_.key_of(declared)));
  }

  void link(MethodId id) override {
    if (id.index() >= linked_.size()) linked_.resize(program_.methods.size());
    std::shared_ptr<const Library::Body>& linked = linked_[id.index()];
    if (linked && linked->is_final) return;
    auto body = library_.body(loader_.key_of(id));
    if (body == linked) return;
    Method checked = with_body(program_[id], *body);
    program_.methods[id.index()] = std::move(checked);
    linked = std::move(body);
    on_body_();
  }

 private:
  Method with_body(Method method, const Library::Body& body) {
    const std::size_t first = program_.exprs.size();
    method.body = append(body);
    method.where = program_[method.body].where;
    for (std::size_t i = 0; i < body.parameters.size(); ++i)
      method.parameters[i].name = body.parameters[i];
    Complaints complaints;
    ExpressionChecker(program_, loader_, complaints).check_method(method);
    if (!complaints.empty())
      method.body = add_unsupported(
          "code that is not valid Javalite: " + std::move(complaints).in_order()[0].message,
          method.where);
    for (std::size_t i = first; i < program_.exprs.size(); ++i)
      if (const Expr& e = program_.exprs[i];
          std::holds_alternative<New>(e.node) && e.type.kind == Type::Kind::object)
        loader_.lay_out(e.type.of);
    return method;
  }

  ExprId append(const Library::Body& body) {
    exprs_.reserve(3 * body.exprs.size());  // the checker adds up to two for each
    const std::size_t first = program_.exprs.size();
    const std::uint32_t first_line = program_.source.add_lines(body.lines);
    for (const Expr& stored : body.exprs) {
      Expr& e = program_.exprs.emplace_back(stored);
      each_child(e.node, [&](ExprId& child) { child = ExprId(first + child.index()); });
      e.where = {first_line + e.where.begin, first_line + e.where.end};
    }
    return ExprId(first + body.root.index());
  }

  ExprId add_unsupported(std::string what, Span where) {
    std::ranges::replace(what, '"', '\'');
    exprs_.add({Unsupported{fmt::format("\"{}\"", what)}, where, kNever});
    return ExprId(program_.exprs.size() - 1);
  }

  Program& program_;
  Library& library_;
  std::function<void()> on_body_;
  Loader loader_;
  Growth<Expr> exprs_;
  std::vector<std::shared_ptr<const Library::Body>> linked_{};  // by MethodId
  std::map<std::pair<ClassId, MethodId>, MethodId> selected_{};
};

}  // namespace

std::unique_ptr<Linker> link_entry(Program& program, Library& library,
                                   std::function<void()> on_body) {
  return std::make_unique<LibraryLinker>(program, library, std::move(on_body));
}

}  // namespace heapsum::syntax
