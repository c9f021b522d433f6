// SPDX-License-Identifier: Apache-2.0
#include "contracts/model_state.hpp"

#include <fmt/format.h>

#include "models/graft.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

void count_writes(syntax::Program& program, const std::string& field, const std::string& counter) {
  for (std::size_t n = 0, end = program.exprs.size(); n < end; ++n) {
    const auto* found = std::get_if<syntax::WriteField>(&program.exprs[n].node);
    if (found == nullptr || found->field != field) continue;
    const syntax::Expr write = program.exprs[n];
    const syntax::ExprId count =
        graft(program, fmt::format("({0} $ {1} := (({0} $ {1}) + 1))", found->variable, counter),
              write.where);
    program.exprs.push_back(write);
    program.exprs[n].node = syntax::Begin{{count, syntax::ExprId(program.exprs.size() - 1)}};
  }
}

}  // namespace

void show_state_to_frames(const JavaNames& names, syntax::Program& program) {
  for (syntax::Class& c : program.classes) {
    const auto of = names.classes.find(c.name);
    if (of == names.classes.end()) continue;
    for (std::vector<syntax::Field>* fields : {&c.fields, &c.of_class})
      for (std::size_t n = 0, end = fields->size(); n < end; ++n) {
        syntax::Field& field = (*fields)[n];
        const auto java = names.fields.find({c.name, field.name});
        const std::string name = java == names.fields.end() ? field.name : java->second.name;
        if (model(of->second, "cache", name)) field.is_ghost = true;
        if (!model(of->second, "state", name)) continue;
        fields->push_back({{"int", {}}, "writes-of-" + name.substr(0, name.size() - 1), {}});
        count_writes(program, name, fields->back().name);
      }
  }
}

}  // namespace heapsum::lower
