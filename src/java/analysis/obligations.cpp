// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/obligations.hpp>

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>

#include "objects.hpp"
#include "open_members.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// Adds what a caller gets from the method: its result, and what it puts into the caller's objects or passes to them.
void add_outputs(Code& code, const MethodPlace& m, ObjectTrace& trace) {
  trace.add_result(m);
  std::size_t slot = m.method->flags.is_static() ? 0 : 1;
  for (const classfile::FieldType& type : m.method->type->parameters) {
    const Def given = parameter(std::exchange(slot, slot + type.slots()));
    if (is_inert(type)) continue;
    trace.add_contents(m, given);
    for (const auto [index, word] : code.flow(m).uses(given)) {
      const Point call{m, index};
      if (word != 0 || call.op() != Opcode::invokeinterface) continue;
      const classfile::MethodRef& ref = call.called();
      if (code.is_jdks(ref.owner.name) ? is_among(ref.name, "accept apply* test")
                                       : code.bodies(ref, call.op()).empty())
        for (std::size_t n = 1; n < code.operands(call).size(); ++n) trace.add_operand(call, n);
    }
  }
}

void add_open_members(Code& code, const Klass& k, ObjectTrace& trace) {
  for (const classfile::Field& f : k.file->fields)
    if (is_open(f.flags)) trace.add_field(f);
  for (const classfile::Method& m : k.file->methods)
    if (m.code && is_open(m.flags)) add_outputs(code, {&k, &m}, trace);
}

}  // namespace

bool is_open(classfile::AccessFlags member) {
  return !member.is_private() && !member.is_synthetic();
}

std::vector<MethodPlace> callable_on(Code& code, const Klass& of) {
  Hierarchy& hierarchy = code.hierarchy();
  std::vector<const Klass*> hidden, named;
  for (const Klass* k : hierarchy.above_of(of.name))
    (code.is_own(k->name) && k->file != nullptr && !code.is_nameable(*k) ? hidden : named)
        .push_back(k);
  std::vector<MethodPlace> all;
  for (const Klass* k : hidden)
    for (const classfile::Method& m : k->file->methods) {
      const auto declares = [&](const Klass* type) {
        return hierarchy.method(type->name, m.name, m.descriptor).has_value();
      };
      if (!m.code || m.flags.is_static() || m.flags.is_private() || m.name.starts_with('<') ||
          std::ranges::none_of(named, declares))
        continue;
      std::optional<MethodPlace> runs = MethodPlace{k, &m};
      for (const Point& at : points_of(*runs))
        if (m.flags.is_bridge() && is_call(at.op())) runs = direct_target(hierarchy, at.called());
      if (runs) all.push_back(*runs);
    }
  return all;
}

std::vector<HandedOut> handed_out(Code& code) {
  std::vector<HandedOut> all;
  const auto is_nameable = [&](const Klass* k) { return code.is_nameable(*k); };
  if (code.functions().empty() && std::ranges::all_of(code.classes(), is_nameable)) return all;
  ObjectTrace trace(code);
  for (const Klass* k : code.classes())
    if (is_nameable(k)) add_open_members(code, *k, trace);
  std::set<std::pair<const Klass*, const Function*>> seen;
  for (auto objects = trace.run(); !objects.empty(); objects = trace.run())
    for (const auto& [of, function, is_allocated, as] : objects) {
      // The trace ends at a value whose declared class has no subclass.
      const bool is_evident =
          is_allocated || (as.empty() && code.subtypes(of->name).size() == 1 && !of->is_abstract());
      if (!is_evident || (of != nullptr && is_nameable(of)) || !seen.emplace(of, function).second)
        continue;
      all.push_back({of, function,
                     of != nullptr ? callable_on(code, *of)
                                   : code.bodies(*function->target, function->call)});
      for (const MethodPlace& m : all.back().methods)
        if (of != nullptr)
          add_outputs(code, m, trace);
        else
          trace.add_result(m);
    }
  return all;
}

std::vector<MethodPlace> inherited_from_hidden(Code& code) {
  std::vector<MethodPlace> all;
  for (const Klass* heir : code.classes()) {
    if (!is_nameable_outside(*heir->file)) continue;
    for (const Klass* k : code.hierarchy().above_of(heir->name)) {
      if (k->file == nullptr || !code.is_own(k->name) || is_nameable_outside(*k->file)) continue;
      for (const classfile::Method& m : k->file->methods) {
        if (!m.code || !is_open(m.flags) || m.name.starts_with('<') ||
            (m.flags.is_static() ? k->is_interface() : heir->is_abstract()))
          continue;
        // javac gives the heir a bridge to a public method.
        const auto runs = code.hierarchy().method(heir->name, m.name, m.descriptor);
        if (runs && (runs->method == &m || runs->method->flags.is_bridge())) all.push_back({k, &m});
      }
    }
  }
  return all;
}

std::set<std::string> stored_classes(Code& code, const classfile::Field& field) {
  ObjectTrace trace(code);
  trace.add_field(field);
  std::set<std::string> all;
  for (const TracedObject& object : trace.run())
    if (object.of != nullptr && (object.as.empty() || field.type.is_array()))
      all.insert(object.of->name);
  return all;
}

std::vector<MethodPlace> open_writers(CallGraph& code,
                                      const std::set<const classfile::Field*>& fields) {
  std::vector<MethodPlace> all;
  for (const auto& [at, place] : own_effects(code, code.methods()).writes) {
    const bool constructs = at.in.method->name == "<init>" && at.op() == Opcode::putfield &&
                            code.operands(at)[0].is(parameter(0));
    if (fields.contains(place.field) && !constructs) all.push_back(at.in);
  }
  all = code.reaching(std::move(all), kEvidentCalls);
  std::erase_if(all, [&](const MethodPlace& m) {
    const bool can_be_made =
        m.owner->is_interface() ||
        std::ranges::any_of(m.owner->file->methods, [](const classfile::Method& other) {
          return other.name == "<init>" && is_open(other.flags);
        });
    return !is_open(m.method->flags) || m.method->name == "<clinit>" ||
           !is_nameable_outside(*m.owner->file) || !(m.method->flags.is_static() || can_be_made);
  });
  return all;
}

std::optional<MethodPlace> reflective_reader(CallGraph& code) {
  const auto reached =
      code.reached(code.methods(), {{Edge::direct, Edge::lambda, Edge::initializer}});
  for (const auto& [at, ref] : own_effects(code, reached.found).foreign_calls)
    if (is_among(ref->name, "getDeclaredField* findGetter findVarHandle")) return at.in;
  return {};
}

}  // namespace heapsum::analysis
