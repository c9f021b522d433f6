// SPDX-License-Identifier: Apache-2.0
#include "own_values.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::blame {

using classfile::ClassFile;
using classfile::Instruction;
using classfile::Method;
using classfile::Opcode;

namespace {

const ClassFile* file_or_null(classfile::ClassPath& classes, std::string_view name) {
  if (name.starts_with('[')) return nullptr;
  const auto found = classes.find(name);
  return found ? found.value() : nullptr;
}

/// Returns whether the test holds for an instruction of the class, or of a class of its nest that it names.
bool any_in_nest(classfile::ClassPath& classes, const ClassFile& c, const auto& test) {
  const std::string top = classfile::top_level(std::string(c.name));
  std::vector nest{&c};
  if (top != c.name) nest.push_back(file_or_null(classes, top));
  for (const classfile::InnerClass& nested : c.inner_classes)
    if (nested.inner.starts_with(top + '$')) nest.push_back(file_or_null(classes, nested.inner));
  std::erase(nest, nullptr);
  for (const ClassFile* file : nest)
    for (const Method& m : file->methods)
      if (m.code && std::ranges::any_of(m.code->instructions,
                                        [&](const Instruction& i) { return test(*file, m, i); }))
        return true;
  return false;
}

bool is_store_to(const classfile::FieldRef& field, const ClassFile& in, const Instruction& i) {
  return i.opcode == Opcode::putfield && field_of(in, i).name == field.name &&
         field_of(in, i).descriptor == field.descriptor;
}

bool is_new_object(const analysis::ValueOrigin& value) {
  if (value.producer == nullptr) return false;
  const Opcode op = value.producer->opcode;
  return is_within(op, Opcode::invokedynamic, Opcode::anewarray) || op == Opcode::multianewarray ||
         op == Opcode::ldc || op == Opcode::ldc_w;
}

bool refers_to_itself(classfile::ClassPath& classes, std::string_view descriptor) {
  const ClassFile* c = descriptor.starts_with('L')
                           ? file_or_null(classes, descriptor.substr(1, descriptor.size() - 2))
                           : nullptr;
  return c != nullptr && std::ranges::any_of(c->fields, [&](const classfile::Field& f) {
           return f.descriptor == descriptor && f.signature.value_or("").starts_with('T');
         });
}

/// The field is private, and gets nothing but null and objects that are allocated for it.
bool holds_only_new_objects(classfile::ClassPath& classes, const classfile::FieldRef& field) {
  const ClassFile* owner = file_or_null(classes, field.owner.name);
  if (owner == nullptr) return false;
  const auto declared = std::ranges::find(owner->fields, field.name, &classfile::Field::name);
  if (declared == owner->fields.end() || !declared->flags.is_private()) return false;
  return !any_in_nest(
      classes, *owner, [&](const ClassFile& in, const Method& m, const Instruction& i) {
        if (!is_store_to(field, in, i)) return false;
        const analysis::ValueOrigin value = analysis::DataFlow(in, m).operand(i, 0);
        return !is_new_object(value) &&
               (value.producer == nullptr || value.producer->opcode != Opcode::aconst_null);
      });
}

}  // namespace

std::vector<const Instruction*> suspects_in(const CodeLine& at) {
  std::vector<const Instruction*> all;
  const classfile::Code& code = at.method->code.value();
  for (const Instruction& i : code.instructions) {
    if (code.line_of(i.pc).value_or(0) != at.line) continue;
    if (at.instruction == i.pc) return {&i};
    all.push_back(&i);
  }
  return all;
}

bool may_clear(classfile::ClassPath& classes, const ClassFile& c,
               const classfile::FieldRef& field) {
  return any_in_nest(classes, c, [&](const ClassFile& in, const Method& m, const Instruction& i) {
    if (m.name == "<init>" || !is_store_to(field, in, i)) return false;
    const analysis::ValueOrigin value = analysis::DataFlow(in, m).operand(i, 0);
    if (value.parameter) return m.flags.is_private();
    const bool is_wrapped_argument = value.from.any() && value.producer != nullptr &&
                                     value.producer->opcode == Opcode::invokestatic &&
                                     called(in, *value.producer).owner.name != c.name;
    return !is_new_object(value) && !is_wrapped_argument;
  });
}

OwnValues::OwnValues(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                     std::vector<const ClassFile*> types, const ArgumentFlow& flow)
    : classes_(classes), stack_(stack), types_(std::move(types)), flow_(flow) {}

/// A parameter or a type argument of the class's interface has this class, or one of the program above it.
bool OwnValues::is_accepted(std::string_view name, int depth) const {
  constexpr int kDeepest = 8;
  const ClassFile* file = file_or_null(classes_, name);
  if (file == nullptr || depth > kDeepest || (depth > 0 && classfile::is_of_the_runtime(name)))
    return false;
  const auto names_it = [&](std::string_view text) {
    return text.contains(fmt::format("L{};", name)) || text.contains(fmt::format("L{}<", name));
  };
  const auto takes_it = [&](const Method& m) {
    const std::string_view text = m.signature.value_or(m.descriptor);
    return (m.flags.is_public() || &m == stack_.back().method) &&
           names_it(text.substr(0, text.find(')')));
  };
  const auto is_above_accepted = [&](std::string_view above) {
    return is_accepted(above, depth + 1);
  };
  return std::ranges::any_of(types_,
                             [&](const ClassFile* c) {
                               return names_it(c->signature.value_or("")) ||
                                      std::ranges::any_of(c->methods, takes_it);
                             }) ||
         (file->super_name && is_above_accepted(*file->super_name)) ||
         std::ranges::any_of(file->interfaces, is_above_accepted);
}

/// A public class may also be that of an object behind an argument.
bool OwnValues::is_node(std::string_view name) const {
  const ClassFile* file = file_or_null(classes_, name);
  if (file == nullptr || is_accepted(name)) return false;
  const bool is_hidden = std::ranges::any_of(file->inner_classes, [&](const auto& nested) {
    return nested.inner == name && !nested.flags.is_public();
  });
  if (is_hidden) return true;
  if (classfile::is_of_the_runtime(name) || flow_.from_object != ArgumentFlow::Kind::none)
    return false;
  const auto allocates = [&](const ClassFile& in, const Method&, const Instruction& i) {
    return i.opcode == Opcode::new_ &&
           classfile::constant_of<classfile::ClassConstant>(in, i).name == name;
  };
  return std::ranges::any_of(types_, [&](const ClassFile* c) {
    return !classfile::is_of_the_runtime(c->name) && any_in_nest(classes_, *c, allocates);
  });
}

bool OwnValues::has_cast() const {
  const CodeLine& at = stack_.front();
  if (!at.callee.empty() || flow_.from_object == ArgumentFlow::Kind::direct || flow_.is_element)
    return false;
  std::vector<const Instruction*> casts = suspects_in(at);
  std::erase_if(casts, [](const Instruction* i) { return i->opcode != Opcode::checkcast; });
  const analysis::DataFlow flow(*at.file, *at.method);
  return !casts.empty() && std::ranges::all_of(casts, [&](const Instruction* cast) {
    const Instruction* read = flow.operand(*cast, 0).producer;
    const std::string_view name =
        classfile::constant_of<classfile::ClassConstant>(*at.file, *cast).name;
    // javac casts a link whose type is a variable, such as the `N next` of a generic node.
    const bool is_link = read != nullptr && read->opcode == Opcode::getfield &&
                         flow_.from_object == ArgumentFlow::Kind::none &&
                         refers_to_itself(classes_, field_of(*at.file, *read).descriptor);
    return is_link || is_node(name) ||
           (read != nullptr && read->opcode == Opcode::getfield &&
            holds_only_new_objects(classes_, field_of(*at.file, *read)));
  });
}

bool OwnValues::has_link() const {
  const CodeLine& at = stack_.front();
  const std::vector<const Instruction*> failing = suspects_in(at);
  if (!at.callee.empty() || flow_.from_object != ArgumentFlow::Kind::none || failing.size() != 1)
    return false;
  const Instruction& i = *failing.front();
  if (classfile::is_call(i.opcode))
    return i.opcode != Opcode::invokestatic && is_node(called(*at.file, i).owner.name);
  return is_within(i.opcode, Opcode::getfield, Opcode::putfield) &&
         is_node(field_of(*at.file, i).owner.name);
}

}  // namespace heapsum::blame
