// SPDX-License-Identifier: Apache-2.0
// The code of a file that its named methods do not cover: methods behind returned objects, and methods that nothing reaches.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/projects/java_subject.hpp>

#include "contracts/contracts.hpp"

#include "subject.hpp"

namespace heapsum::programs {

namespace {

using classfile::Opcode;

/// `new ArrayList<>()`, `new int[4]` and stores into `this` cannot fail.
bool cannot_throw(const classfile::ClassFile& c, const classfile::Code& code, std::size_t at) {
  const classfile::Instruction& i = code.instructions[at];
  const Opcode op = family(i.opcode);
  if (op == Opcode::newarray || op == Opcode::anewarray) {
    const auto* length =
        at == 0 ? nullptr : std::get_if<classfile::Immediate>(&code.instructions[at - 1].operand);
    return length != nullptr && length->value >= 0;
  }
  if (op == Opcode::new_)
    return classfile::is_of_the_runtime(
        classfile::constant_of<classfile::ClassConstant>(c, i).name);
  if (op == Opcode::invokespecial) {
    const classfile::MethodRef& ref = called(c, i);
    return ref.descriptor == "()V" &&
           (ref.owner.name.starts_with("java/lang/") || ref.owner.name.starts_with("java/util/")) &&
           ref.name == "<init>" &&
           (ref.owner.name != c.super_name || ref.owner.name.ends_with("Object") ||
            ref.owner.name.ends_with("Record"));
  }
  if (op == Opcode::putfield)
    return field_of(c, i).owner.name == c.name &&
           std::ranges::none_of(code.instructions, [](const auto& other) {
             return other.opcode == Opcode::aconst_null || family(other.opcode) == Opcode::astore;
           });
  return op < Opcode::iaload || (is_within(op, Opcode::istore, Opcode::return_) &&
                                 !is_within(op, Opcode::iastore, Opcode::sastore) &&
                                 !is_within(op, Opcode::idiv, Opcode::lrem));
}

/// Storing constants and new, empty objects in the class's own static fields cannot fail.
bool may_fail_to_initialise(const classfile::ClassFile& c) {
  if (!has_initialiser(c)) return false;
  const auto& code = *std::ranges::find(c.methods, "<clinit>", &classfile::Method::name)->code;
  for (std::size_t at = 0; at < code.instructions.size(); ++at) {
    const classfile::Instruction& i = code.instructions[at];
    const bool is_own = is_within(i.opcode, Opcode::getstatic, Opcode::putstatic) &&
                        field_of(c, i).owner.name == c.name;
    const bool asks_for_assertions =
        i.opcode == Opcode::invokevirtual && called(c, i).name == "desiredAssertionStatus";
    if (!is_own && !asks_for_assertions && !cannot_throw(c, code, at)) return true;
  }
  return false;
}

/// A caller's `new` may be what initialises the class, and its interfaces with it.
bool may_initialise(const classfile::ClassFile& c, const classfile::Method& m) {
  return m.name == "<init>" && !m.flags.is_private() && !c.flags.is_abstract() &&
         is_nameable_outside(c);
}

bool is_generated(const classfile::ClassFile& c, const classfile::Method& m) {
  if (m.flags.is_synthetic()) return !m.name.starts_with("lambda$");
  return c.flags.is_enum() && m.flags.is_static() && (m.name == "values" || m.name == "valueOf");
}

/// An initialiser without effect, or a constructor that only stores its arguments.
bool is_idle(const classfile::ClassFile& c, const classfile::Method& m) {
  if (m.name == "<clinit>") return !has_initialiser(c);
  return m.name == "<init>" &&
         std::ranges::all_of(m.code->instructions, [&](const classfile::Instruction& i) {
           return family(i.opcode) < Opcode::iaload || i.opcode == Opcode::putfield ||
                  i.opcode == Opcode::return_ ||
                  (i.opcode == Opcode::invokespecial &&
                   classfile::is_of_the_runtime(called(c, i).owner.name));
         });
}

/// The method stands for JML, and the user's source does not have it. `source` may be null.
bool is_woven_in(const Contracted* source, const classfile::Method& m) {
  if (source == nullptr) return false;
  if (std::ranges::count(m.name, '$') > (m.name.starts_with("lambda$") ? 2 : 0)) return true;
  return std::ranges::all_of(m.code->line_numbers, [&](const classfile::LineNumber& n) {
    return source->woven.clause(n.line) != nullptr;
  });
}

/// A woven class has a contract method for each method that it inherits, with its type arguments in the descriptor.
std::string inherited_entry(const classfile::ClassFile& heir, const classfile::Method& m) {
  const std::string name = fmt::format("{}{}", m.name, jml::kContract);
  std::vector<std::string> namesakes;
  for (const classfile::Method& other : heir.methods) {
    if (other.name != name || other.flags.is_synthetic() ||
        other.type->parameters.size() != m.type->parameters.size())
      continue;
    namesakes.push_back(name + std::string(other.descriptor));
    if (other.descriptor == m.descriptor) return namesakes.back();
  }
  return m.signature && namesakes.size() == 1 ? namesakes[0]
                                              : fmt::format("{}{}", m.name, m.descriptor);
}

}  // namespace

bool can_fail(const classfile::ClassFile& c, const classfile::Method& m) {
  if (may_initialise(c, m) && may_fail_to_initialise(c)) return true;
  const bool has_only_this = m.name == "<init>" && m.type->parameters.empty();
  for (std::size_t at = 0; at < m.code->instructions.size(); ++at)
    if (!cannot_throw(c, *m.code, at) ||
        (!has_only_this && m.code->instructions[at].opcode == Opcode::putfield))
      return true;
  return false;
}

assumptions::Facts& JavaSubject::facts() {
  if (!facts_) {
    std::vector<std::string> seeds{name_};
    seeds.insert(seeds.end(), beside_.begin(), beside_.end());
    facts_ = std::make_shared<assumptions::Facts>(classes_, seeds, "", wanted_.budget.until(end_));
    has_given_up_ |= facts_->has_given_up();
  }
  return *facts_;
}

bool JavaSubject::is_of_file(const std::string& name) {
  const auto own = classes_.find(name_), other = classes_.find(name);
  if (!own || !other || own.value() == nullptr || other.value() == nullptr ||
      classfile::is_of_the_runtime(name))
    return false;
  const bool is_beside = std::ranges::count(beside_, name) > 0 && other.value()->source_file &&
                         other.value()->source_file == own.value()->source_file;
  return (is_beside && !is_named_alone(wanted_, name_)) || name == name_ ||
         name.starts_with(name_ + "$");
}

std::vector<JavaSubject::Hidden> JavaSubject::hidden_methods() {
  std::vector<Hidden> all;
  for (const assumptions::HiddenEntry& entry : facts().hidden_entries())
    if (is_of_file(entry.owner) && !is_woven_in(contracts_of(entry.owner), *entry.method) &&
        can_fail(*classes_.find(entry.owner).value(), *entry.method))
      all.push_back({entry.owner, fmt::format("{}{}", entry.method->name, entry.method->descriptor),
                     entry.has_captures, entry.is_speculative});
  return all;
}

std::vector<JavaSubject::Hidden> JavaSubject::inheriting(const lower::JavaNames& entry) {
  std::vector<Hidden> all;
  const auto file = classes_.find(entry.entry_owner);
  if (!java_options(wanted_).all_classes || entry.entry_is_static || !file ||
      file.value() == nullptr)
    return all;
  const std::string name = shown_method(entry.entry_method, entry.entry_owner);
  for (const classfile::Method& m : file.value()->methods) {
    if (m.name != name || m.descriptor != entry.entry_descriptor) continue;
    for (const std::string& sub : facts().other_receivers(entry.entry_owner, m)) {
      const auto is_captured = [](const classfile::Field& f) { return f.name.starts_with("val$"); };
      const classfile::ClassFile& heir = *classes_.find(sub).value();
      all.push_back({sub, inherited_entry(heir, m), std::ranges::any_of(heir.fields, is_captured)});
    }
  }
  return all;
}

std::vector<std::string> JavaSubject::methods_beyond(
    const std::set<const classfile::Method*>& reached) {
  std::vector<std::string> all;
  if (!wanted_.entry.empty() || !java_options(wanted_).all_classes) return all;
  classfile::Hierarchy hierarchy(classes_,
                                 [](std::string_view) { return std::optional<std::string>(); });
  const auto may_fail = [](const classfile::Klass* k) {
    return k->file != nullptr && !classfile::is_of_the_runtime(k->name) &&
           may_fail_to_initialise(*k->file);
  };
  std::set<std::string> names(beside_.begin(), beside_.end());
  names.insert(name_);
  for (const std::string& name : names) {
    if (!is_of_file(name)) continue;
    const classfile::ClassFile& file = *classes_.find(name).value();
    for (const classfile::Method& m : file.methods) {
      if (!m.code || reached.contains(&m) || is_generated(file, m) ||
          is_woven_in(contracts_of(name), m))
        continue;
      if ((!is_idle(file, m) && can_fail(file, m)) ||
          (may_initialise(file, m) && std::ranges::any_of(hierarchy.above_of(name), may_fail)))
        all.push_back(fmt::format("{}.{}", classfile::java_name(name), m.name));
    }
  }
  return all;
}

}  // namespace heapsum::programs
