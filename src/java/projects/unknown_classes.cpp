// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/doubts.hpp>
#include <heapsum/models/models.hpp>
#include <heapsum/projects/proof_gaps.hpp>
#include <heapsum/projects/targets.hpp>

#include "input_types.hpp"

namespace heapsum::programs {

namespace {

/// The program has objects of the type beside those of its stub.
bool has_others(const syntax::Program& program, const lower::JavaNames& names,
                const std::string& type) {
  return std::ranges::any_of(program.classes, [&](const syntax::Class& c) {
    const auto name = names.classes.find(c.name);
    return name != names.classes.end() && name->second == type && c.concrete.size() > 1;
  });
}

/// The part of an abstract model keeps the elements of its collection in cells, which are not fields, and may hold any object.
bool has_cells(const lower::JavaNames& names, const syntax::Class& c) {
  const auto name = names.classes.find(c.name);
  return name != names.classes.end() && name->second.starts_with(models::kAbstractPackage);
}

enum class Cells : std::uint8_t { followed, skipped };

/// The classes that types lead to from the arguments, the program's own static fields, and answers of unknown methods.
std::set<const syntax::Class*> classes_of_input(const syntax::Program& program,
                                                const lower::JavaNames& names, Cells cells) {
  std::set<const syntax::Class*> all;
  std::vector<const syntax::Class*> waiting;
  const auto add_below = [&](const syntax::Class& of) {
    if (all.insert(&of).second) waiting.push_back(&of);
    for (const syntax::ClassId c : of.concrete)
      if (all.insert(&program[c]).second) waiting.push_back(&program[c]);
  };
  const auto add = [&](const syntax::TypeName& type) {
    if (type.resolved.kind == syntax::Type::Kind::object) add_below(program[type.resolved.of]);
  };
  for (const syntax::Parameter& p : program[program.entry].parameters) add(p.type);
  for (const syntax::Class& c : program.classes) {
    const bool is_receiver = program.has_this() && c.name == program.entry_class;
    if (is_receiver || !program.by_contract.empty() || c.is_stream) add_below(c);
    for (const syntax::Field& f : c.of_class)
      if (const auto member = names.fields.find({c.name, f.name});
          member != names.fields.end() && !classfile::is_of_the_runtime(member->second.owner) &&
          !names.grounds.proved.contains(
              {classfile::java_name(member->second.owner), "immutable", member->second.name}))
        add(f.type);
  }
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    for (const syntax::Field& f : waiting[i]->fields)
      if (!f.is_ghost) add(f.type);
    if (cells == Cells::followed && program.object && has_cells(names, *waiting[i]))
      add_below(program[*program.object]);
  }
  return all;
}

std::set<const syntax::Class*> with_superclasses(const syntax::Program& program,
                                                 const std::set<const syntax::Class*>& classes) {
  std::set<const syntax::Class*> all = classes;
  for (const syntax::Class* c : classes)
    for (const syntax::ClassId super : c->is_a) all.insert(&program[super]);
  return all;
}

/// Types with a stub that the program calls.
struct CalledStubs {
  std::set<std::string> alone{}, beside_others{}, by_contract{};
};

/// Cells lead to each stub, also to the comparator of a TreeMap that no input is. The prover refuses the calls of such stubs instead.
CalledStubs called_stubs(const syntax::Program& program, const lower::JavaNames& names) {
  CalledStubs types;
  for (const syntax::Class* of : classes_of_input(program, names, Cells::skipped)) {
    const syntax::Class& c = *of;
    const auto name = names.classes.find(c.name);
    if (c.methods.empty() || name == names.classes.end()) continue;
    for (const auto& stub : names.stubs)
      if (stub.name == name->second && !stub.is_opaque && stub.bytes.empty())
        (std::ranges::any_of(stub.answers, [](const auto& a) { return !a.mock.empty(); })
             ? types.by_contract
         : has_others(program, names, stub.of) ? types.beside_others
                                               : types.alone)
            .insert(classfile::java_name(stub.of));
  }
  return types;
}

std::vector<std::string> doubts_about_classes(const syntax::Program& program,
                                              const lower::JavaNames& names,
                                              const CalledStubs& stubs) {
  std::set<std::string> types;
  const auto look = [&](syntax::Type type) {
    if (type.kind != syntax::Type::Kind::object) return;
    const syntax::Class& of = program[type.of];
    const bool has_objects = !of.concrete.empty() || syntax::is_array(program, type.of);
    const auto name = names.classes.find(of.name);
    if (!has_objects && name != names.classes.end())
      types.insert(classfile::java_name(name->second));
  };
  for (const syntax::Parameter& p : program[program.entry].parameters) look(p.type.resolved);
  const std::set<const syntax::Class*> inputs =
      with_superclasses(program, classes_of_input(program, names, Cells::followed));
  std::set<std::string> void_doubts;  // about fields that no input has
  for (const syntax::Class& c : program.classes)
    for (const syntax::Field& f : c.fields) {
      const auto member = names.fields.find({c.name, f.name});
      if (member == names.fields.end() || classfile::is_of_the_runtime(member->second.owner))
        continue;
      if (inputs.contains(&c))
        look(f.type.resolved);
      else
        void_doubts.insert(lower::unmodelled_contents(member->second.owner, member->second.name));
    }
  std::vector<std::string> list;
  if (!types.empty())
    list.push_back(fmt::format("no subtype of {} is known: references of that type were null",
                               fmt::join(types, ", ")));
  if (!stubs.alone.empty())
    list.push_back(
        fmt::format("no subtype of {} is known: its methods returned any value, changed nothing "
                    "and threw nothing",
                    fmt::join(stubs.alone, ", ")));
  if (!stubs.by_contract.empty())
    list.push_back(
        fmt::format("no subtype of {} is known: its methods returned what their contracts admit, "
                    "changed no other object and threw nothing",
                    fmt::join(stubs.by_contract, ", ")));
  if (!stubs.beside_others.empty())
    list.push_back(
        fmt::format("{} is abstract: the object was of a class below it whose methods returned any "
                    "value, changed nothing and threw nothing",
                    fmt::join(stubs.beside_others, ", ")));
  for (const std::string& doubt : names.assumed)
    if (!void_doubts.contains(doubt)) list.push_back(doubt);
  return list;
}

}  // namespace

std::vector<const syntax::Class*> input_types(const syntax::Program& program,
                                              const lower::JavaNames& names) {
  return {std::from_range, classes_of_input(program, names, Cells::followed)};
}

std::vector<std::string> unknown_classes(const Target& target) {
  if (!java_of(target)) return {};
  return doubts_about_classes(target.program, *java_of(target),
                              called_stubs(target.program, *java_of(target)));
}

std::vector<std::string> gaps_beside_stubs(const Target& target) {
  std::vector<std::string> all = target.not_checked;
  if (java_of(target))
    std::ranges::move(doubts_about_classes(target.program, *java_of(target), {}),
                      std::back_inserter(all));
  return all;
}

}  // namespace heapsum::programs
