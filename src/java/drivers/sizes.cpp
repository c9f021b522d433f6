// SPDX-License-Identifier: Apache-2.0
#include "sizes.hpp"

#include <algorithm>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

using classfile::Opcode;

analysis::Parameters SizeParameters::of(const classfile::ClassFile& c, const classfile::Method& m,
                                        unsigned calls) {
  const auto [at, is_new] = known_.try_emplace({&m, calls});
  if (!is_new || !m.code) return at->second;
  const analysis::DataFlow flow(c, m);
  for (const classfile::Instruction& i : m.code->instructions) {
    std::vector<analysis::ValueOrigin> sizes = flow.sizes(i);
    if (i.opcode == Opcode::putfield && fields_of(c).contains(field_of(c, i).name))
      sizes = {flow.operand(i, 0)};
    if (classfile::is_call(i.opcode) && calls > 0)
      sizes = passed_sizes(called(c, i), flow.arguments(i), calls - 1);
    for (const analysis::ValueOrigin& size : sizes)
      if (size.parameter) at->second.set(*size.parameter);
  }
  return at->second;
}

std::vector<analysis::ValueOrigin> SizeParameters::passed_sizes(
    const classfile::MethodRef& callee, const std::vector<analysis::ValueOrigin>& arguments,
    unsigned calls) {
  std::vector<analysis::ValueOrigin> all;
  for (std::size_t n = 0; n < std::min(arguments.size(), analysis::Parameters().size()); ++n) {
    if (!arguments[n].parameter || callee.type->parameters[n] != classfile::FieldType{} ||
        callee.owner.type.is_array())
      continue;
    const auto place = api_.calls().typical_body(callee);
    if (place && of(*place->owner->file, *place->method, calls)[n]) all.push_back(arguments[n]);
  }
  return all;
}

const std::set<std::string_view>& SizeParameters::fields_of(const classfile::ClassFile& c) {
  const auto [at, is_new] = fields_.try_emplace(&c);
  if (!is_new) return at->second;
  for (const classfile::Method& m : c.methods) {
    if (!m.code) continue;
    const analysis::DataFlow flow(c, m);
    for (const classfile::Instruction& i : m.code->instructions)
      for (const analysis::ValueOrigin& size : flow.sizes(i))
        if (size.producer != nullptr && size.producer->opcode == Opcode::getfield)
          at->second.insert(field_of(c, *size.producer).name);
  }
  return at->second;
}

}  // namespace heapsum::drivers
