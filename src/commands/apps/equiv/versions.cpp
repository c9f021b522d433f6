// SPDX-License-Identifier: Apache-2.0
#include "versions.hpp"

#include <algorithm>

#include <heapsum/syntax/each_child.hpp>

namespace heapsum::equiv {

namespace {

/// Makes each write read the input's value first. The other version may leave that value in place, and then it must have a
/// name. Static fields that the wrapper of the entry assigns are no input.
void read_before_writes(syntax::Program& program) {
  program.watches_writes = true;
  const syntax::Method& entry = program[program.entry];
  const auto* steps = std::get_if<syntax::Begin>(&program[entry.body].node);
  if (entry.role != syntax::Method::Role::wrapper || steps == nullptr) return;
  for (const syntax::ExprId step : steps->body)
    if (const auto* write = std::get_if<syntax::WriteField>(&program[step].node);
        write != nullptr && write->of_class)
      program.unwatched_statics.insert(write->slot);
}

}  // namespace

bool names_class(const std::string& given, std::string name) {
  std::ranges::replace(name, '/', '.');
  const auto fits = [&] { return name == given || name.ends_with("." + given); };
  if (fits()) return true;
  std::ranges::replace(name, '$', '.');
  return fits();
}

bool names_field(const std::string& given, const FieldName& field) {
  const std::size_t dot = given.rfind('.');
  if (dot == std::string::npos) return given == field.second;
  return given.substr(dot + 1) == field.second && names_class(given.substr(0, dot), field.first);
}

bool is_among(const std::vector<std::string>& given, const FieldName& field) {
  return std::ranges::any_of(given,
                             [&](const std::string& one) { return names_field(one, field); });
}

std::vector<syntax::ExprId> expressions_in(const syntax::Program& program, syntax::ExprId whole) {
  std::vector<syntax::ExprId> all{whole};
  for (std::size_t done = 0; done < all.size();)
    syntax::each_child(program[all[done++]].node,
                       [&](syntax::ExprId part) { all.push_back(part); });
  return all;
}

Pair split(programs::Target both, const std::vector<syntax::ExprId>& switches) {
  read_before_writes(both.program);
  syntax::Program after = both.program;
  for (const syntax::ExprId at : switches) {
    both.program.exprs[at.index()].node = syntax::Boolean{false};
    after.exprs[at.index()].node = syntax::Boolean{true};
  }
  return {std::move(both), std::move(after)};
}

}  // namespace heapsum::equiv
