// SPDX-License-Identifier: Apache-2.0
#include "overlay.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/models/models.hpp>

namespace heapsum::models {

namespace {

using namespace classfile;

constexpr std::string_view kOriginal = "original$";
constexpr std::uint16_t kWithoutCode = 0x0500;  // native, abstract

auto* find_member(auto& members, std::string_view name, std::string_view descriptor) {
  const auto at = std::ranges::find_if(
      members, [&](const auto& m) { return m.name == name && m.descriptor == descriptor; });
  return at == members.end() ? nullptr : &*at;
}

AccessFlags with_code(AccessFlags flags) {
  return {static_cast<std::uint16_t>((flags.bits & ~kWithoutCode) | kModelFlag)};
}

std::vector<Constant> constants_of(const ClassFile& file, std::size_t room) {
  std::vector<Constant> all;
  all.reserve(file.pool.size() + room);
  for (std::size_t i = 0; i < file.pool.size(); ++i) all.push_back(file.pool[PoolIndex(i)]);
  return all;
}

/// The overlay's constants and bootstrap methods go behind those of the class.
class Merger {
 public:
  explicit Merger(MadeClass& into)
      : into_(into),
        constants_(into.file.pool.size()),
        bootstraps_(static_cast<std::uint16_t>(into.file.bootstrap_methods.size())) {}

  void add_constants(const ClassFile& overlay) {
    std::vector<Constant> all = constants_of(into_.file, overlay.pool.size());
    for (std::size_t i = 0; i < overlay.pool.size(); ++i)
      std::visit(match{[&](MethodHandle& c) { shift(c.reference); },
                       [&](Dynamic& c) { c.bootstrap_method += bootstraps_; },
                       [&](InvokeDynamic& c) { c.bootstrap_method += bootstraps_; },
                       [&](MethodRef& c) { c.name = unique(c.name); }, [](auto&) {}},
                 all.emplace_back(overlay.pool[PoolIndex(i)]));
    into_.file.pool = ConstantPool(std::move(all), nullptr);
    for (BootstrapMethod bootstrap : overlay.bootstrap_methods) {
      shift(bootstrap.method);
      for (PoolIndex& argument : bootstrap.arguments) shift(argument);
      into_.file.bootstrap_methods.push_back(std::move(bootstrap));
    }
  }

  void add_field(Field field) {
    if (Field* known = find_member(into_.file.fields, field.name, field.descriptor)) {
      if (!known->flags.is_static()) known->flags.bits |= kModelFlag;
      return;
    }
    std::erase_if(into_.file.fields, [&](const Field& f) { return f.name == field.name; });
    if (field.constant_value) shift(*field.constant_value);
    field.flags.bits |= kModelFlag;
    into_.file.fields.push_back(field);
  }

  void add_body(Method method) {
    method.name = unique(method.name);
    for (Instruction& i : method.code->instructions) {
      if (auto* operand = std::get_if<PoolOperand>(&i.operand)) shift(operand->constant);
      if (auto* array = std::get_if<MultiNewArray>(&i.operand)) shift(array->type);
    }
    Method* known = find_member(into_.file.methods, method.name, method.descriptor);
    if (known == nullptr) known = &into_.file.methods.emplace_back(method);
    HS_CHECK(known->flags.is_static() == method.flags.is_static());
    known->flags = with_code(known->flags);
    known->code = std::move(method.code);
  }

  void add_native(Method method, const ClassFile& library) {
    if (find_member(into_.file.methods, method.name, method.descriptor) != nullptr) return;
    const Method* original =
        method.name.starts_with(kOriginal)
            ? find_member(library.methods, method.name.substr(kOriginal.size()), method.descriptor)
            : nullptr;
    if (original != nullptr && original->code) {
      method.flags = with_code(method.flags);
      method.code = original->code;
    }
    into_.file.methods.push_back(std::move(method));
  }

 private:
  void shift(PoolIndex& i) const { i = PoolIndex(i.index() + constants_); }

  /// javac numbers the bodies of lambdas from 0 in each class.
  std::string_view unique(std::string_view method) {
    if (!method.starts_with("lambda$")) return method;
    return *into_.texts.emplace_back(
        std::make_unique<std::string>(fmt::format("{}${}", method, constants_)));
  }

  MadeClass& into_;
  std::size_t constants_;
  std::uint16_t bootstraps_;
};

}  // namespace

void apply_overlay(MadeClass& into, const ClassFile& library, const ClassFile& overlay) {
  Merger merger(into);
  merger.add_constants(overlay);
  for (const Field& field : overlay.fields) merger.add_field(field);
  for (const Method& method : overlay.methods)
    if (method.flags.is_native())
      merger.add_native(method, library);
    else if (method.code && (method.name != "<init>" || method.flags.is_public()))
      merger.add_body(method);
}

void redirect_reads(ClassFile& into, const ClassFile& overlay) {
  std::vector<Constant> constants = constants_of(into, 0);
  for (Method& method : into.methods) {
    if (!method.code || is_model(method.flags)) continue;
    for (Instruction& i : method.code->instructions) {
      if (i.opcode != Opcode::getfield) continue;
      const auto& field = into.pool.get<FieldRef>(std::get<PoolOperand>(i.operand).constant);
      const Method* reader = find_member(overlay.methods, fmt::format("{}{}", kReader, field.name),
                                         fmt::format("(){}", field.descriptor));
      if (reader == nullptr || field.owner.name != overlay.name) continue;
      i = {i.pc, Opcode::invokevirtual, PoolOperand{PoolIndex(constants.size())}};
      constants.emplace_back(
          MethodRef{field.owner, reader->name, reader->descriptor, reader->type, false});
    }
  }
  into.pool = ConstantPool(std::move(constants), nullptr);
}

void mark_members(ClassFile& model) {
  for (Field& field : model.fields) field.flags.bits |= kModelFlag;
  for (Method& method : model.methods)
    if (!method.flags.is_native()) method.flags.bits |= kModelFlag;
}

}  // namespace heapsum::models
