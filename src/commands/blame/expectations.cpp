// SPDX-License-Identifier: Apache-2.0
#include "expectations.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "own_values.hpp"

namespace heapsum::blame {

using classfile::ClassFile;
using classfile::Instruction;
using classfile::Method;
using classfile::Opcode;

namespace {

bool assigns(const ClassFile& c, const Method& m, std::string_view field) {
  return m.code && std::ranges::any_of(m.code->instructions, [&](const Instruction& i) {
           return i.opcode == Opcode::putfield && field_of(c, i).name == field;
         });
}

bool is_left_to_setter(const ClassFile& c, const classfile::FieldRef& field) {
  const auto is_setter = [&](const Method& m) {
    return m.flags.is_public() && m.name != "<init>" &&
           std::ranges::count(m.type->parameters, field.type) > 0 && assigns(c, m, field.name);
  };
  const auto omits_it = [&](const Method& m) {
    return m.name == "<init>" && std::ranges::count(m.type->parameters, field.type) == 0;
  };
  return std::ranges::any_of(c.methods, is_setter) && std::ranges::any_of(c.methods, omits_it);
}

/// A class that compares a field with null knows that it may be null.
bool is_tested(const ClassFile& c, std::string_view field) {
  return std::ranges::any_of(c.methods, [&](const Method& m) {
    if (!m.code) return false;
    const analysis::DataFlow flow(c, m);
    return std::ranges::any_of(m.code->instructions, [&](const Instruction& i) {
      if (i.opcode != Opcode::ifnull && i.opcode != Opcode::ifnonnull) return false;
      const Instruction* read = flow.operand(i, 0).producer;
      return read != nullptr && read->opcode == Opcode::getfield &&
             field_of(c, *read).name == field;
    });
  });
}

bool is_left_to_initialiser(const ClassFile& c, std::string_view field) {
  const auto calls_own_code = [&](const Instruction& i) {
    return classfile::is_call(i.opcode) && called(c, i).owner.name == c.name;
  };
  const auto omits_it = [&](const Method& m) {
    return m.name == "<init>" && m.code && !assigns(c, m, field) &&
           std::ranges::none_of(m.code->instructions, calls_own_code);
  };
  const auto initialises = [&](const Method& m) {
    return m.name != "<init>" && assigns(c, m, field);
  };
  return std::ranges::any_of(c.methods, omits_it) && std::ranges::any_of(c.methods, initialises) &&
         !is_tested(c, field);
}

bool expects_earlier_call(const ClassFile& c, const classfile::FieldRef& field) {
  return field.type.is_reference() && field.owner.name == c.name &&
         (is_left_to_setter(c, field) || is_left_to_initialiser(c, field.name));
}

/// What a method does with its array parameters.
struct ArrayUses {
  analysis::Parameters on_line{}, measured{};
  analysis::Parameters relied_on{};  // written, or accessed more than once
  analysis::Parameters counted{};    // on the line, by a counter from a constant up to a parameter
  bool has_other_on_line = false;    // an array that is not a parameter
};

bool is_counter(const analysis::ValueOrigin& index) {
  return index.from.any() && index.producer != nullptr &&
         is_within(index.producer->opcode, Opcode::iconst_0, Opcode::iconst_5);
}

ArrayUses array_uses(const CodeLine& at) {
  const classfile::Code& code = *at.method->code;
  const analysis::DataFlow flow(*at.file, *at.method);
  ArrayUses uses;
  analysis::Parameters accessed;
  for (const Instruction& i : code.instructions) {
    const bool is_store = is_within(i.opcode, Opcode::iastore, Opcode::sastore);
    const bool is_length = i.opcode == Opcode::arraylength;
    if (!is_store && !is_length && !is_within(i.opcode, Opcode::iaload, Opcode::saload)) continue;
    const std::size_t depth = stack_effect(*at.file, i).takes - 1;
    const auto array = flow.operand(i, depth).parameter;
    const bool is_on_line = code.line_of(i.pc).value_or(0) == at.line;
    uses.has_other_on_line |= is_on_line && !array;
    if (!array) continue;
    if (is_length) uses.measured.set(*array);
    if (is_store || accessed[*array]) uses.relied_on.set(*array);
    if (is_on_line) uses.on_line.set(*array);
    if (is_on_line && !is_length && is_counter(flow.operand(i, depth - 1)))
      uses.counted.set(*array);
    accessed.set(*array);
  }
  return uses;
}

bool all_take_arrays(const std::vector<CodeLine>& stack) {
  return !stack.empty() && std::ranges::all_of(stack, [](const CodeLine& at) {
    return std::ranges::any_of(at.method->type->parameters, &classfile::FieldType::is_array);
  });
}

/// The parameters with at least so many dimensions.
analysis::Parameters arrays_of(const Method& m, unsigned dimensions) {
  analysis::Parameters all;
  for (std::size_t n = 0; n < std::min(m.type->parameters.size(), all.size()); ++n)
    all[n] = m.type->parameters[n].dimensions >= dimensions;
  return all;
}

/// The method gets a matrix, and neither measures it nor allocates another.
bool takes_matrix_unseen(const CodeLine& at) {
  const analysis::Parameters matrices = arrays_of(*at.method, 2);
  const analysis::DataFlow flow(*at.file, *at.method);
  return matrices.any() &&
         std::ranges::none_of(at.method->code->instructions, [&](const Instruction& i) {
           return i.opcode == Opcode::multianewarray ||
                  (i.opcode == Opcode::arraylength &&
                   (flow.operand(i, 0).containers() & matrices).any());
         });
}

bool may_reject(classfile::ClassPath& classes, const classfile::MethodRef& call) {
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  const auto callee = analysis::direct_target(hierarchy, call);
  return call.owner.name == "java/util/Objects" ||
         (callee && std::ranges::count(callee->method->code->instructions, Opcode::athrow,
                                       &Instruction::opcode) > 0);
}

/// The method has an array parameter that it does not measure. It does not throw, call a check or test a parameter's sign.
bool trusts_arguments(classfile::ClassPath& classes, const CodeLine& at) {
  const analysis::DataFlow flow(*at.file, *at.method);
  const auto is_check = [&](const Instruction& i) {
    if (classfile::is_call(i.opcode)) return may_reject(classes, called(*at.file, i));
    if (i.opcode != Opcode::iflt && i.opcode != Opcode::ifge) return i.opcode == Opcode::athrow;
    const analysis::ValueOrigin number = flow.operand(i, 0);
    return number.parameter && !number.is_scaled;
  };
  return (arrays_of(*at.method, 1) & ~array_uses(at).measured).any() &&
         std::ranges::none_of(at.method->code->instructions, is_check);
}

/// The failing instruction may have dereferenced what it read from a field that expects no such call.
bool may_fail_on_other(const CodeLine& at) {
  const analysis::DataFlow flow(*at.file, *at.method);
  return at.callee.empty() && std::ranges::any_of(suspects_in(at), [&](const Instruction* i) {
           if (!dereferences(i->opcode)) return false;
           const Instruction* read =
               flow.operand(*i, stack_effect(*at.file, *i).takes - 1).producer;
           return read != nullptr && read->opcode == Opcode::getfield &&
                  !expects_earlier_call(*at.file, field_of(*at.file, *read));
         });
}

}  // namespace

bool lacks_earlier_call(classfile::ClassPath& classes, const CodeLine& at,
                        const std::optional<std::vector<std::string>>& filled) {
  const ClassFile& c = *at.file;
  const classfile::Code& code = *at.method->code;
  bool is_lacking = false;
  for (const Instruction& i : code.instructions) {
    if (i.opcode != Opcode::getfield || code.line_of(i.pc).value_or(0) != at.line) continue;
    const classfile::FieldRef& field = field_of(c, i);
    if (!expects_earlier_call(c, field)) continue;
    if (!filled && may_clear(classes, c, field)) return false;
    is_lacking |=
        !filled || std::ranges::count(*filled, fmt::format("{}.{}", c.name, field.name)) == 0;
  }
  return is_lacking && (filled || !may_fail_on_other(at));
}

bool expects_array_length(const std::vector<CodeLine>& stack) {
  if (!all_take_arrays(stack)) return false;
  const ArrayUses uses = array_uses(stack.front());
  return (uses.on_line & uses.relied_on & ~uses.measured).any();
}

bool expects_matrix_size(const std::vector<CodeLine>& stack) {
  return !stack.empty() && std::ranges::all_of(stack, takes_matrix_unseen) &&
         (array_uses(stack.front()).on_line & arrays_of(*stack.front().method, 2)).any();
}

bool expects_fitting_arguments(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                               const ArgumentFlow& index) {
  const auto trusts = [&](const CodeLine& at) { return trusts_arguments(classes, at); };
  if (stack.empty() || !std::ranges::all_of(stack, trusts)) return false;
  const auto& parameters = stack.back().method->type->parameters;
  auto parts = std::ranges::count_if(parameters, &classfile::FieldType::is_array);
  if (parts > 1 || index.from_number != ArgumentFlow::Kind::none)
    parts += std::ranges::count(parameters, classfile::FieldType{});
  // Drivers pass the length that a counter needs, so its overrun is the method's fault.
  const ArrayUses uses = array_uses(stack.front());
  return parts > 2 && !uses.has_other_on_line &&
         (uses.on_line & ~uses.measured & ~uses.counted).any();
}

bool reads_line(const CodeLine& at) {
  const classfile::Code& code = *at.method->code;
  return std::ranges::any_of(code.instructions, [&](const Instruction& i) {
    return classfile::is_call(i.opcode) && called(*at.file, i).name == "readLine" &&
           code.line_of(i.pc) == at.line;
  });
}

bool reads_standard_input(const CodeLine& at) {
  return std::ranges::any_of(at.file->methods, [&](const Method& m) {
    return m.code && (&m == at.method || m.name.starts_with('<')) &&
           std::ranges::any_of(m.code->instructions, [&](const Instruction& i) {
             return i.opcode == Opcode::getstatic && field_of(*at.file, i).name == "in" &&
                    field_of(*at.file, i).owner.name == "java/lang/System";
           });
  });
}

bool indexes_unmeasured_parameter(const CodeLine& at) {
  const ArrayUses uses = array_uses(at);
  return (uses.on_line & ~uses.measured).any() && !uses.has_other_on_line;
}

}  // namespace heapsum::blame
