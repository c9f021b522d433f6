// SPDX-License-Identifier: Apache-2.0
// Edits ignore types and scopes, because the caller's test rejects an ill-typed program. Only an edit that shortens the text is
// kept, so shrinking ends.
#include <heapsum/generate/shrink.hpp>

#include <algorithm>
#include <utility>
#include <vector>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/print.hpp>

namespace heapsum::generate {

namespace {

std::ptrdiff_t length_without_layout(const std::string& text) {
  return std::ranges::count_if(text, [](char c) { return c != ' ' && c != '\n'; });
}

class Shrinker {
 public:
  Shrinker(syntax::Program program, const Fails& fails)
      : program_(std::move(program)), fails_(fails), text_(syntax::print(program_)) {}

  std::string run() {
    for (std::string before; before != text_;) {
      before = text_;
      drop_from(program_.classes);
      for (syntax::Class& declared : program_.classes) shrink(declared);
    }
    return text_;
  }

 private:
  /// Replaces a part of the program, if the result is shorter and still fails.
  template <typename T>
  bool replace(T& part, T other) {
    std::swap(part, other);
    std::string text = syntax::print(program_);
    if (length_without_layout(text) < length_without_layout(text_) && fails_(text)) {
      text_ = std::move(text);
      return true;
    }
    std::swap(part, other);
    return false;
  }

  template <typename T>
  void drop_from(std::vector<T>& list) {
    for (std::ptrdiff_t i = std::ssize(list); i-- > 0;) {
      std::vector<T> rest = list;
      rest.erase(rest.begin() + i);
      replace(list, std::move(rest));
    }
  }

  void shrink(syntax::Class& declared) {
    drop_from(declared.methods);
    for (const syntax::MethodId id : declared.methods) shrink(program_.methods[id.index()]);
    for (std::vector<syntax::Field>* fields : {&declared.fields, &declared.of_class}) {
      drop_from(*fields);
      for (syntax::Field& field : *fields) replace(field, {field.type, field.name, field.where});
    }
    drop_from(declared.invariants);
    drop_from(declared.interfaces);
    drop_from(declared.never_as);
    replace(declared.extends, {});
    replace(declared.is_stream, false);
  }

  void shrink(syntax::Method& method) {
    if (method.kind == syntax::Method::Kind::abstract) return;
    for (std::vector<syntax::ExprId> pending{method.body}; !pending.empty();) {
      syntax::Node& node = program_.exprs[pending.back().index()].node;
      pending.pop_back();
      shrink(node);
      for (const syntax::ExprId child : syntax::children(node)) pending.push_back(child);
    }
    replace(method.contract, {});
    drop_from(method.contract.clauses);
    if (method.contract.modifies) drop_from(*method.contract.modifies);
    drop_from(method.parameters);
    replace(method.role, syntax::Method::Role::ordinary);
    replace(method.is_library, false);
  }

  void shrink(syntax::Node& node) {
    for (syntax::Node& other : replacements(node))
      if (replace(node, std::move(other))) break;
    if (auto* sequence = std::get_if<syntax::Begin>(&node)) drop_from(sequence->body);
    if (auto* attempt = std::get_if<syntax::Try>(&node)) drop_from(attempt->handlers);
  }

  /// Returns leaves, the node's children and grandchildren, and a sequence of its children.
  [[nodiscard]] std::vector<syntax::Node> replacements(const syntax::Node& node) const {
    std::vector<syntax::Node> all{syntax::Null{}, syntax::Variable{"this"}, syntax::Boolean{true},
                                  syntax::Boolean{false}, syntax::Integer{0}};
    const std::vector<syntax::ExprId> children = syntax::children(node);
    for (const syntax::ExprId child : children) {
      all.push_back(program_[child].node);
      for (const syntax::ExprId grandchild : syntax::children(program_[child].node))
        all.push_back(program_[grandchild].node);
    }
    all.emplace_back(syntax::Begin{children});
    return all;
  }

  syntax::Program program_;
  const Fails& fails_;
  std::string text_;  // of program_
};

}  // namespace

std::string shrunk(syntax::Program program, const Fails& fails) {
  return Shrinker(std::move(program), fails).run();
}

}  // namespace heapsum::generate
