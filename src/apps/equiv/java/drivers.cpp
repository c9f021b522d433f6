// SPDX-License-Identifier: Apache-2.0
#include "drivers.hpp"

#include <algorithm>
#include <deque>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "bytecode/writer.hpp"
#include "versions.hpp"

namespace heapsum::equiv {

namespace {

using classfile::Opcode;

/// Returns the descriptors of the parameters.
std::vector<std::string> parameters_of(const std::string& descriptor) {
  std::vector<std::string> all;
  for (std::size_t at = 1; descriptor[at] != ')'; at += all.back().size()) {
    std::size_t end = descriptor.find_first_not_of('[', at);
    if (descriptor[end] == 'L') end = descriptor.find(';', end);
    all.push_back(descriptor.substr(at, end + 1 - at));
  }
  return all;
}

std::string class_with(const MemberName& method, const classfile::Code& code, Pool& pool) {
  WrittenClass c = plain_class(method.owner, kPublic | kAbstract);
  c.methods.push_back({kPublic | kStatic, method.name, method.descriptor, code});
  return bytes_of(c, pool).value_or("");
}

/// Ends a statement that began at `start` with a handler that drops whatever it throws.
classfile::ExceptionHandler dropping_exceptions(StraightCode& code, classfile::Pc start) {
  const classfile::Pc end = code.next_label();
  code.add(Opcode::goto_, classfile::Branch{static_cast<classfile::Pc>(end + 2)});
  code.add(Opcode::pop);
  return {start, end, static_cast<classfile::Pc>(end + 1), {}};
}

}  // namespace

std::string short_name(const std::string& internal_name) {
  std::string name = internal_name.substr(internal_name.rfind('/') + 1);
  for (std::size_t i = 1; i + 1 < name.size(); ++i)
    if (name[i] == '$' && (name[i + 1] < '0' || name[i + 1] > '9')) name[i] = '.';
  return name;
}

Driver sequence_driver(const std::vector<MemberName>& calls) {
  Pool pool;
  StraightCode code;
  std::deque<std::string> names, types;
  std::vector<std::string> shown;
  std::string result = "V";
  const std::string& of = calls.front().owner;
  const MemberName kept{of + "$$Calls", std::string(kDrivenObject), "L" + of + ";"};
  classfile::Local object{0};  // it follows the parameters
  for (const MemberName& call : calls)
    object.index = static_cast<std::uint16_t>(
        object.index + classfile::parse_method_descriptor(call.descriptor)->parameter_slots());
  std::vector<classfile::ExceptionHandler> handlers;
  code.add(Opcode::new_, pool.class_named(of));
  for (const MemberName& call : calls) {
    const bool is_constructor = &call == &calls.front(), is_last = &call == &calls.back();
    const auto type = classfile::parse_method_descriptor(call.descriptor);
    const std::size_t first = names.size();
    const classfile::Pc start = code.next_label();
    is_constructor ? code.add(Opcode::dup) : code.add(Opcode::aload, object);
    for (const std::string& parameter : parameters_of(call.descriptor)) {
      names.push_back(fmt::format("x{}", names.size() + 1));
      code.name_next(names.back(), types.emplace_back(parameter));
      code.load_next(*classfile::parse_field_descriptor(parameter));
    }
    code.add(is_constructor ? Opcode::invokespecial : Opcode::invokevirtual, pool.method(call));
    shown.push_back(fmt::format(
        "{}({})", is_constructor ? "new " + short_name(of) : call.name,
        fmt::join(names.begin() + static_cast<std::ptrdiff_t>(first), names.end(), ", ")));
    if (is_constructor) {
      code.add(Opcode::astore, object);
      code.add(Opcode::aload, object);
      code.add(Opcode::putstatic, pool.field(kept));
    }
    if (is_last) {
      code.give_back(type->returns);
      result = call.descriptor.substr(call.descriptor.rfind(')') + 1);
    } else if (!is_constructor) {
      code.drop(type->returns);
      handlers.push_back(dropping_exceptions(code, start));
    }
  }
  const MemberName entry{kept.owner, "calls", fmt::format("({}){}", fmt::join(types, ""), result)};
  classfile::Code all = code.code();
  ++all.max_locals;
  all.handlers = std::move(handlers);
  constexpr std::uint16_t kJava5 = 49;  // its branches need no stack maps
  WrittenClass c = plain_class(entry.owner, kPublic | kAbstract);
  c.head.major_version = kJava5;
  c.fields.push_back({kPrivate | kStatic, kept.name, kept.descriptor});
  c.methods.push_back({kPublic | kStatic, entry.name, entry.descriptor, std::move(all)});
  const std::string bytes = bytes_of(c, pool).value_or("");
  return {entry, bytes, bytes, fmt::format("{}", fmt::join(shown, "; "))};
}

Driver subclass_driver(const MemberName& constructor) {
  const MemberName entry{constructor.owner + "$$Subclass", constructor.name,
                         constructor.descriptor};
  Pool pool;
  WrittenClass c = plain_class(entry.owner, kPublic);
  c.head.super_name = constructor.owner;
  c.methods.push_back({kPublic, entry.name, entry.descriptor,
                       forwarding(constructor, Opcode::invokespecial, pool.method(constructor))});
  const std::string bytes = bytes_of(c, pool).value_or("");
  return {entry, bytes, bytes, "the constructor of " + short_name(constructor.owner)};
}

Driver initialising_driver(const std::string& of_class) {
  const MemberName entry{"heapsum/Initialise", "main", "([Ljava/lang/String;)V"};
  const auto main = [&](StraightCode code, Pool& pool) {
    code.add(Opcode::pop);
    code.give_back({});
    classfile::Code all = code.code();
    all.max_locals = 1;
    return class_with(entry, all, pool);
  };
  Pool for_lowering, for_jvm;
  StraightCode by_new, by_name;
  by_new.add(Opcode::new_, for_lowering.class_named(of_class));
  by_name.add(Opcode::ldc_w, for_jvm.string(classfile::java_name(of_class)));
  by_name.add(Opcode::invokestatic, for_jvm.method({"java/lang/Class", "forName",
                                                    "(Ljava/lang/String;)Ljava/lang/Class;"}));
  return {entry, main(by_new, for_lowering), main(by_name, for_jvm),
          "the initialization of " + short_name(of_class)};
}

Driver reading_driver(const std::set<MemberName>& statics, const std::set<MemberName>& of_objects) {
  const MemberName entry{"heapsum/Reading", "fields", "(Lheapsum/Reading;)Z"};
  Pool pool;
  StraightCode code;
  for (const std::set<MemberName>* fields : {&statics, &of_objects})
    for (const MemberName& field : *fields) {
      if (fields == &of_objects) code.add(Opcode::aconst_null);
      code.add(fields == &statics ? Opcode::getstatic : Opcode::getfield, pool.field(field));
      code.drop(classfile::parse_field_descriptor(field.descriptor));
    }
  code.add(Opcode::iconst_1, classfile::Immediate{1});
  code.add(Opcode::ireturn);
  classfile::Code all = code.code();
  all.max_locals = 1;
  return {entry, class_with(entry, all, pool)};
}

}  // namespace heapsum::equiv
