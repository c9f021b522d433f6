// SPDX-License-Identifier: Apache-2.0
#include "input_classes.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/lower/doubts.hpp>

namespace heapsum::lower {

bool InputClasses::reach(const std::string& name) {
  if (hierarchy_.find(name).missing) return false;
  classes_.reach(name);
  parts_.mentioned.also(name);
  return true;
}

bool InputClasses::admit(const std::set<std::string>& names) {
  if (!limit_) return true;
  const auto [most, excess] = *limit_;
  std::set<std::string> more;
  for (const std::string& name : names)
    if (!classfile::is_of_the_runtime(name) && !name.starts_with('[') && !classes_.has(name) &&
        !admitted_.contains(name))
      more.insert(name);
  std::uint64_t instructions = admitted_instructions_;
  for (const std::string& name : more)
    if (const classfile::ClassFile* file = hierarchy_.find(name).file)
      for (const classfile::Method& m : file->methods)
        instructions += m.code ? m.code->instructions.size() : 0;
  if (admitted_.size() + more.size() <= most.classes || instructions <= most.instructions) {
    admitted_.merge(more);
    admitted_instructions_ = instructions;
    return true;
  }
  has_ended_lowering_ = excess == Excess::ends_lowering;
  remarks_.doubts.insert(
      "the input may hold objects of more classes than --max-work allows, and some were left out");
  return false;
}

std::set<std::string> InputClasses::candidates() {
  std::set<std::string> all = classes_.candidates();
  const auto is_own = [](const std::string& name) { return !classfile::is_of_the_runtime(name); };
  if (!limit_ || std::cmp_less_equal(std::ranges::count_if(all, is_own), limit_->first.classes))
    return all;
  // The JDK's fields of type Object hold elements, whose types are asked for one by one.
  std::set<std::string> types = fields_.types();
  types.erase(std::string(kObject));
  types.insert(fields_.own_types().begin(), fields_.own_types().end());
  types.insert(parts_.stubs.asked_types().begin(), parts_.stubs.asked_types().end());
  types.insert(receiver_);
  if (types.contains(std::string(kObject))) return all;
  std::set<std::string> given;
  for (const std::string& type : types) {
    const std::set<std::string>& subtypes = classes_.own_subtypes(type);
    given.insert(subtypes.begin(), subtypes.end());
  }
  std::erase_if(all,
                [&](const std::string& name) { return is_own(name) && !given.contains(name); });
  return all;
}

void InputClasses::add(const assumptions::InputTypes& types) {
  if (admit(types.stored))
    for (const std::string& name : types.stored) reach(name);
  if (admit(types.declared))
    for (const std::string& type : types.declared)
      if (reach(type) && declared_.insert(type).second) parts_.stubs.may_be_given(type);
  for (const std::string& name : types.implementing) classes_.may_be_input(name);
  for (const std::string& type : types.hidden) parts_.implementations.note_hidden(type);
}

void InputClasses::add(const assumptions::InputClasses& all) {
  add(all.always);
  for (const auto& [client, types] : all.for_client) waiting_.emplace(client, &types);
}

void InputClasses::add_inherited() {
  while (classes_seen_ < classes_.order().size()) {
    const std::string name = classes_.order()[classes_seen_++];
    if (classfile::is_of_the_runtime(name) || classes_.klass(name).is_made()) continue;
    clients_.insert(classfile::top_level(name));
    add(facts_.inherited_inputs(name));
    own_classes_.push_back(name);
  }
}

void InputClasses::add_captured() {
  for (const auto& [k, lambda] : parts_.lambdas.expressions())
    for (std::size_t n = 0; n < k->file->fields.size(); ++n) {
      const classfile::Field* field = &k->file->fields[n];
      if (!fields_.reads(field) || !captured_.insert(field).second) continue;
      const assumptions::InputClasses& all = facts_.inputs_of(lambda, n);
      add(all);
      if (field->type.is_reference()) parts_.stubs.may_be_given(name_of(field->type));
      if (all.is_unmodelled)
        remarks_.doubts.insert(unmodelled_contents(fmt::format(
            "a lambda of {}.{}", classfile::java_name(lambda.file->name), lambda.method->name)));
    }
}

void InputClasses::enter(const MethodPlace& entry, const std::string& of) {
  receiver_ = of;
  if (!has_input_ || is_about_runtime_) return;
  entry_ = entry.method;
  of_entry_ = facts_.inputs_of(entry.owner->name, *entry.method);
}

void InputClasses::settle(const std::set<const classfile::Method*>& lowered) {
  if (!has_input_ || is_about_runtime_) return;
  if (added_.insert(&of_entry_).second) add(of_entry_);
  for (const assumptions::FieldName& field : parts_.kept.input_fields()) {
    if (has_ended_lowering_) return;
    if (const auto& all = facts_.inputs_of(field, lowered); added_.insert(&all).second) add(all);
  }
  add_captured();
  add_inherited();
  for (const std::string& client : clients_)
    while (const auto waiting = waiting_.extract(client)) add(*waiting.mapped());
}

void InputClasses::add_doubts(const std::set<const classfile::Method*>& lowered) {
  for (const assumptions::FieldName& field : parts_.kept.unmodelled())
    if (is_about_runtime_ || facts_.may_notice(field, lowered))
      remarks_.doubts.insert(unmodelled_contents(field.owner, field.field->name));
  for (const std::string& name : own_classes_)
    if (facts_.may_notice_inherited(name, lowered))
      remarks_.doubts.insert(unmodelled_contents(classfile::java_name(name)));
}

std::optional<Member> InputClasses::as_declared(const MethodPlace& in, classfile::Pc pc,
                                                const std::string& of) {
  const auto read = of_entry_.declared_reads.find(pc);
  if (in.method != entry_ || read == of_entry_.declared_reads.end() ||
      !hierarchy_.is_below(read->second, of) || !reach(of))
    return {};
  remarks_.trust(assumptions::Trust::type_arguments, {});
  return parts_.fitting.promised(of);
}

std::optional<Member> InputClasses::as_stored(const MethodPlace& in, classfile::Pc pc) {
  const std::set<std::string> classes = facts_.tested_values(*in.method, pc);
  if (classes.empty()) return {};
  for (const std::string& name : classes) reach(name);
  remarks_.trust(assumptions::Trust::no_reflection, classfile::java_name(in.owner->name));
  return parts_.fitting.promised_among(classes);
}

}  // namespace heapsum::lower
