// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/relays.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/assembler.hpp>
#include <heapsum/classfile/write.hpp>

#include "value_type.hpp"

namespace heapsum::drivers {
namespace {

/// A class of Java 5 may branch without a stack map.
constexpr std::uint16_t kVersionOfGuardedRelay = 49;

struct RelayedUse {
  classfile::MemberName name;
  std::string parameters{};  // their descriptors, with the type arguments in place of variables
};

/// Returns the type that has the method `comparator`, if a collection of the given type may keep a comparator.
std::string ordered_type(const ValueType& type) {
  if (type.dimensions > 0) return {};
  const auto is = [&](std::string_view names) {
    return analysis::is_in(type.name, "java/util/", names);
  };
  if (is("TreeSet NavigableSet SortedSet Set")) return "java/util/SortedSet";
  if (is("TreeMap NavigableMap SortedMap Map")) return "java/util/SortedMap";
  return is("PriorityQueue Queue") ? "java/util/PriorityQueue" : "";
}

/// A collection gives its comparator any two elements or keys, and hands it out. The relay fails if the collection has none.
void add_comparator(classfile::Assembler& to, const std::string& ordered) {
  using classfile::Opcode;
  const classfile::MemberName name{ordered, "comparator", "()Ljava/util/Comparator;"};
  to.op(Opcode::checkcast, to.pool().class_of(ordered));
  if (ordered.ends_with("Queue"))
    to.op(Opcode::invokevirtual, to.pool().method(name));
  else
    to.op(Opcode::invokeinterface, to.pool().interface_method(name));
}

/// All other methods of a function call its abstract one, and `toArray` runs each stage of a stream on each element.
std::optional<RelayedUse> relayed_use(Api& api, const ValueType& type) {
  const bool is_stream =
      analysis::is_in(type.name, "java/util/stream/", "Stream IntStream LongStream DoubleStream");
  if (type.dimensions > 0 ||
      (!is_stream && !analysis::is_in(type.name, "java/util/", "Comparator function/*")))
    return {};
  for (const classfile::Klass* k : api.hierarchy().above_of(type.name)) {
    if (k->file == nullptr) continue;
    for (const classfile::Method& m : k->file->methods) {
      if (is_stream ? m.name != "toArray" || !m.type->parameters.empty()
                    : !m.flags.is_abstract() || m.name == "equals")
        continue;
      RelayedUse use{{k->name, std::string(m.name), std::string(m.descriptor)}};
      for (const ValueType& p : parameter_types(*k->file, m, bindings_in(api, type, *k->file)))
        use.parameters += p.descriptor();
      return use;
    }
  }
  return {};
}

/// Returns the descriptors of the operands.
std::string add_producer(classfile::Assembler& to, const Producer& p) {
  using classfile::Opcode;
  const std::string owner(p.owner->name);
  if (p.method == nullptr) {
    to.op(Opcode::getstatic,
          to.pool().field(owner, std::string(p.field->name), std::string(p.field->descriptor)));
    return {};
  }
  const std::string descriptor(p.method->descriptor);
  std::string operands = descriptor.substr(1, descriptor.find(')') - 1);
  if (p.needs_receiver()) operands.insert(0, fmt::format("L{};", owner));
  const std::string all = fmt::format("({})V", operands);
  const classfile::MethodDescriptor type = classfile::parse_method_descriptor(all).value();
  if (p.needs_receiver()) {
    to.file().major_version = kVersionOfGuardedRelay;
    to.load(type.parameters[0], 0);
    const std::size_t has_receiver = to.jump(Opcode::ifnonnull);
    to.give_back({});
    to.land(has_receiver);
  }
  to.load_all(type, 0);
  const classfile::MemberName name{owner, std::string(p.method->name), descriptor};
  const bool is_interface = p.owner->flags.is_interface();
  const Opcode on_object = is_interface ? Opcode::invokeinterface : Opcode::invokevirtual;
  to.op(p.needs_receiver() ? on_object : Opcode::invokestatic,
        is_interface ? to.pool().interface_method(name) : to.pool().method(name));
  return operands;
}

}  // namespace

std::optional<std::string> relay_class(Api& api, const Producer& producer,
                                       const std::string& name) {
  const ValueType type = producer.method != nullptr
                             ? result_type(*producer.owner, *producer.method, {})
                             : field_type(*producer.owner, *producer.field);
  const std::string ordered = ordered_type(type);
  const auto use = relayed_use(api, ordered.empty() ? type
                                                    : ValueType{.name = "java/util/Comparator",
                                                                .arguments = {type.argument(0)}});
  if (!use) return {};
  classfile::Assembler to(name, classfile::flag::kFinal);
  const std::string first = add_producer(to, producer);
  if (!ordered.empty()) add_comparator(to, ordered);
  const std::string before = fmt::format("({})V", first),
                    rest = fmt::format("({})V", use->parameters);
  to.load_all(classfile::parse_method_descriptor(rest).value(),
              static_cast<std::uint16_t>(
                  classfile::parse_method_descriptor(before).value().parameter_slots()));
  to.op(classfile::Opcode::invokeinterface, to.pool().interface_method(use->name));
  to.drop(classfile::parse_method_descriptor(use->name.descriptor).value().returns);
  to.give_back({});
  to.end_method(classfile::flag::kStatic, "relay", fmt::format("({}{})V", first, use->parameters));
  return classfile::bytes_of(to.finish()->file);
}

}  // namespace heapsum::drivers
