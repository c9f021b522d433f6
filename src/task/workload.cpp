// SPDX-License-Identifier: Apache-2.0
#include "workload.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/standard.hpp>

namespace heapsum::task {

namespace {

/// What the methods outside libraries do.
struct Accesses {
  bool has_elements = false;
  std::set<std::pair<syntax::ClassId, syntax::ClassId>>
      links;  // a holder and the type of a field that is read
};

Accesses own_accesses(const syntax::Program& program) {
  Accesses all;
  std::vector<syntax::ExprId> pending;
  for (const syntax::Method& m : program.methods)
    if (!m.is_library && m.kind != syntax::Method::Kind::abstract) pending.push_back(m.body);
  while (!pending.empty()) {
    const syntax::Expr& e = program[pending.back()];
    pending.pop_back();
    all.has_elements |= std::holds_alternative<syntax::ReadElement>(e.node) ||
                        std::holds_alternative<syntax::WriteElement>(e.node);
    if (const auto* read = std::get_if<syntax::ReadField>(&e.node);
        read != nullptr && !read->of_class) {
      syntax::Type type = e.type;
      while (type.is_reference() && syntax::is_array(program, type.of))
        type = syntax::element_type(program, type.of);
      if (type.is_reference() && program[type.of].name != syntax::kObject &&
          program[read->object].type.is_reference())
        all.links.emplace(program[read->object].type.of, type.of);
    }
    for (const syntax::ExprId part : syntax::children(e.node)) pending.push_back(part);
  }
  return all;
}

/// Removes the links that no other one continues. What remains leads into a cycle.
bool has_cycle(const syntax::Program& program, Accesses accesses) {
  const auto is_last = [&](const auto& link) {
    return std::ranges::none_of(accesses.links, [&](const auto& next) {
      return syntax::is_subclass(program, link.second, next.first) ||
             syntax::is_subclass(program, next.first, link.second);
    });
  };
  while (std::erase_if(accesses.links, is_last) > 0) {
  }
  return !accesses.links.empty();
}

bool has_string_operations(const syntax::Program& program) {
  const auto is_array = [&](const syntax::Parameter& p) {
    return p.type.resolved.is_reference() && syntax::is_array(program, p.type.resolved.of);
  };
  return std::ranges::any_of(program.methods, [&](const syntax::Method& m) {
    return m.is_intrinsic && std::ranges::any_of(m.parameters, is_array);
  });
}

}  // namespace

bool mostly_computes(const syntax::Program& program) {
  const Accesses accesses = own_accesses(program);
  return (accesses.has_elements || has_string_operations(program)) && !has_cycle(program, accesses);
}

}  // namespace heapsum::task
