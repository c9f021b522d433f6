// SPDX-License-Identifier: Apache-2.0
#include "drivers.hpp"

#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

namespace {

using classfile::Assembler;
using classfile::Opcode;

/// Ends the class with its entry.
std::string class_with(const MemberName& entry, Assembler& code,
                       unsigned flags = kPublic | kStatic) {
  code.end_method(flags, entry.name, entry.descriptor);
  return bytes_of(code.finish()->file).value_or("");
}

class SequenceWriter {
 public:
  SequenceWriter(const std::string& of, const programs::Sequence& sequence)
      : of_(of), sequence_(sequence), code_(of + "$$Calls", kPublic | kAbstract) {
    constexpr std::uint16_t kJava5 = 49;  // its branches need no stack maps
    code_.file().major_version = kJava5;
    code_.code().max_locals = 1;
    for (const auto* steps : {&sequence.creation, &sequence.calls})
      for (const programs::Step& step : *steps)
        if (const auto type = classfile::parse_method_descriptor(step.member.descriptor))
          object_.index = static_cast<std::uint16_t>(object_.index + type->parameter_slots());
  }

  /// A factory may return an object that a static field holds, and earlier calls may have left that in another state in each
  /// version. An entry named main has no earlier calls.
  Driver driver() && {
    std::string shown = create();
    std::optional<classfile::FieldType> result;
    for (const programs::Step& call : sequence_.calls) {
      const classfile::Pc start = code_.next_pc();
      code_.op(Opcode::aload, object_);
      shown += "; " + add(call);
      result = classfile::parse_method_descriptor(call.member.descriptor)->returns;
      if (&call != &sequence_.calls.back()) drop_outcome(result, start);
    }
    code_.give_back(result);
    const MemberName entry{
        std::string(code_.file().name),
        sequence_.creation.back().opcode == Opcode::invokespecial ? "calls" : "main",
        fmt::format("({}){}", parameters_, result ? descriptor_of(*result) : "V")};
    const std::string bytes = class_with(entry, code_);
    return {entry, bytes, bytes, shown};
  }

 private:
  std::string create() {
    std::string shown;
    for (const programs::Step& step : sequence_.creation) {
      if (!shown.empty()) shown += '.';
      shown += add(step);
    }
    code_.op(Opcode::astore, object_);
    code_.op(Opcode::aload, object_);
    code_.op(Opcode::putstatic,
             code_.add_field(kPrivate | kStatic, std::string(kDrivenObject), "L" + of_ + ";"));
    return shown;
  }

  /// Returns the step as people see it.
  std::string add(const programs::Step& step) {
    const MemberName& m = step.member;
    std::string name = step.opcode == Opcode::getstatic || step.opcode == Opcode::invokestatic
                           ? short_name(m.owner) + "." + m.name
                           : m.name;
    if (step.opcode == Opcode::getstatic) {
      code_.op(step.opcode, code_.pool().field(m));
      return name;
    }
    if (step.opcode == Opcode::invokespecial) {
      name = "new " + short_name(m.owner);
      code_.op(Opcode::new_, code_.pool().class_of(m.owner));
      code_.op(Opcode::dup);
    }
    const auto type = classfile::parse_method_descriptor(m.descriptor);
    std::vector<std::string_view> arguments;
    for (const classfile::FieldType& parameter : type->parameters)
      arguments.push_back(load_parameter(parameter));
    code_.op(step.opcode,
             step.is_of_interface ? code_.pool().interface_method(m) : code_.pool().method(m));
    return fmt::format("{}({})", name, fmt::join(arguments, ", "));
  }

  /// Gives the entry a further parameter, and returns its name.
  std::string_view load_parameter(const classfile::FieldType& type) {
    std::vector<classfile::LocalVariable>& all = code_.code().local_variables;
    all.push_back({0, std::numeric_limits<std::uint16_t>::max(),
                   code_.pool().text(fmt::format("x{}", all.size() + 1)),
                   code_.pool().text(descriptor_of(type)), type, next_local_});
    parameters_ += all.back().descriptor;
    code_.load(type, next_local_);
    next_local_ = static_cast<std::uint16_t>(next_local_ + type.slots());
    return all.back().name;
  }

  /// Drops whatever the call that began at `start` returns or throws.
  void drop_outcome(const std::optional<classfile::FieldType>& result, classfile::Pc start) {
    code_.drop(result);
    const classfile::Pc end = code_.next_pc();
    const std::size_t past_handler = code_.jump(Opcode::goto_);
    code_.code().handlers.push_back({start, end, code_.next_pc(), {}});
    code_.op(Opcode::pop);
    code_.land(past_handler);
  }

  const std::string& of_;
  const programs::Sequence& sequence_;
  Assembler code_;
  classfile::Local object_{0};  // it follows the parameters
  std::string parameters_{};    // their descriptors
  std::uint16_t next_local_ = 0;
};

}  // namespace

std::string short_name(const std::string& internal_name) {
  std::string name = internal_name.substr(internal_name.rfind('/') + 1);
  for (std::size_t i = 1; i + 1 < name.size(); ++i)
    if (name[i] == '$' && (name[i + 1] < '0' || name[i + 1] > '9')) name[i] = '.';
  return name;
}

Driver sequence_driver(const std::string& of_class, const programs::Sequence& sequence) {
  return SequenceWriter(of_class, sequence).driver();
}

Driver subclass_driver(const MemberName& constructor) {
  const MemberName entry{constructor.owner + "$$Subclass", constructor.name,
                         constructor.descriptor};
  Assembler code(entry.owner, kPublic);
  code.file().super_name = constructor.owner;
  code.forward(Opcode::invokespecial, code.pool().method(constructor), entry.descriptor);
  const std::string bytes = class_with(entry, code, kPublic);
  return {entry, bytes, bytes, "the constructor of " + short_name(constructor.owner)};
}

Driver initialising_driver(const std::string& of_class) {
  const MemberName entry{"heapsum/Initialise", "main", "([Ljava/lang/String;)V"};
  const auto main = [&](Assembler& code) {
    code.op(Opcode::pop);
    code.give_back({});
    return class_with(entry, code);
  };
  Assembler by_new(entry.owner, kPublic | kAbstract), by_name(entry.owner, kPublic | kAbstract);
  by_new.op(Opcode::new_, by_new.pool().class_of(of_class));
  const std::string name = classfile::java_name(of_class);
  by_name.op(Opcode::ldc_w, by_name.pool().add(classfile::StringConstant{name}));
  by_name.call(Opcode::invokestatic, "java/lang/Class", "forName",
               "(Ljava/lang/String;)Ljava/lang/Class;");
  return {entry, main(by_new), main(by_name), "the initialization of " + short_name(of_class)};
}

Driver reading_driver(const std::set<MemberName>& statics, const std::set<MemberName>& of_objects) {
  const MemberName entry{"heapsum/Reading", "fields", "(Lheapsum/Reading;)Z"};
  Assembler code(entry.owner, kPublic | kAbstract);
  for (const std::set<MemberName>* fields : {&statics, &of_objects})
    for (const MemberName& field : *fields) {
      if (fields == &of_objects) code.op(Opcode::aconst_null);
      code.op(fields == &statics ? Opcode::getstatic : Opcode::getfield, code.pool().field(field));
      code.drop(classfile::parse_field_descriptor(field.descriptor));
    }
  code.op(Opcode::iconst_1, classfile::Immediate{1});
  code.op(Opcode::ireturn);
  return {entry, class_with(entry, code)};
}

}  // namespace heapsum::equiv
