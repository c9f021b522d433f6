// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/sequence_driver.hpp>

#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/write.hpp>

namespace heapsum::drivers {

namespace {

using classfile::MemberName;
using classfile::Opcode;

constexpr const char* kDrivenObject = "object";

class SequenceWriter {
 public:
  SequenceWriter(const std::string& of, const Sequence& sequence)
      : of_(of),
        sequence_(sequence),
        code_(of + "$$Calls", classfile::flag::kPublic | classfile::flag::kAbstract) {
    constexpr std::uint16_t kVersionWithoutFrames = 49;  // its branches need no stack maps
    code_.file().major_version = kVersionWithoutFrames;
    code_.code().max_locals = 1;
    for (const auto* part : {&sequence.creation, &sequence.calls})
      for (const Step& step : *part)
        if (const auto type = classfile::parse_method_descriptor(step.member.descriptor))
          object_.index = static_cast<std::uint16_t>(object_.index + type->parameter_slots());
  }

  /// A factory may return an object that a static field holds, and earlier calls may have left that in another state in each
  /// version. An entry named main has no earlier calls.
  DriverClass driver() && {
    std::string shown = create();
    std::optional<classfile::FieldType> result;
    for (const Step& call : sequence_.calls) {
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
    code_.end_method(classfile::flag::kPublic | classfile::flag::kStatic, entry.name,
                     entry.descriptor);
    const std::string bytes = bytes_of(code_.finish()->file).value_or("");
    return {entry, bytes, bytes, shown, steps(entry.owner)};
  }

 private:
  [[nodiscard]] java::Sequence steps(const std::string& driver) const {
    java::Sequence all{.of = of_, .holder = {driver, kDrivenObject}};
    for (const Step& step : sequence_.creation) {
      const MemberName& m = step.member;
      if (step.opcode == Opcode::getstatic)
        all.start.emplace(m.owner, m.name);
      else
        all.creation.push_back({m.owner, m.name, m.descriptor});
    }
    for (const Step& step : sequence_.calls)
      all.calls.push_back({step.member.owner, step.member.name, step.member.descriptor});
    return all;
  }

  std::string create() {
    std::string shown;
    for (const Step& step : sequence_.creation) {
      if (!shown.empty()) shown += '.';
      shown += add(step);
    }
    code_.op(Opcode::astore, object_);
    code_.op(Opcode::aload, object_);
    code_.op(Opcode::putstatic,
             code_.add_field(classfile::flag::kPrivate | classfile::flag::kStatic, kDrivenObject,
                             "L" + of_ + ";"));
    return shown;
  }

  /// Returns the step as people see it.
  std::string add(const Step& step) {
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
  const Sequence& sequence_;
  classfile::Assembler code_;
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

DriverClass sequence_driver(const std::string& of_class, const Sequence& sequence) {
  return SequenceWriter(of_class, sequence).driver();
}

}  // namespace heapsum::drivers
