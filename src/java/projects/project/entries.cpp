// SPDX-License-Identifier: Apache-2.0
#include "entries.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include <heapsum/assumptions/facts.hpp>

#include "contracts/contracts.hpp"

namespace heapsum::programs {

std::string Entry::shown() const {
  std::string name = method.substr(0, method.find('('));
  if (name.contains('.')) return name;
  return fmt::format("{}.{}", classfile::java_name(owner), name);
}

void add_declared(JavaSubject& java, Entries& into) {
  const bool has_objects = java.has_objects();
  for (const JavaSubject::Method& m : java.methods()) {
    Entry entry{java.name(), m.entry};
    if (!m.missing_in.empty())
      into.left_out.push_back({entry.shown(), m.missing_in + " does not declare it"});
    else if (has_objects || !m.needs_object)
      into.methods.push_back(std::move(entry));
    else
      into.left_out.push_back({entry.shown(), fmt::format("there is no object of {} to call it on",
                                                          classfile::java_name(java.name()))});
  }
}

void add_declared_of_file(JavaSubject& java, Entries& into) {
  if (java.is_symbolic_main()) return add_declared(java, into);
  const std::vector<std::string> classes = java.classes_of_file();
  for (const std::string& name : classes) {
    java.turn_to_class(name);
    add_declared(java, into);
  }
  java.turn_to_class(classes.front());
}

void add_constructors_of_heir(JavaSubject& java, Entries& into) {
  const classfile::ClassFile& c = *file_of(java.classes(), java.name());
  if (c.flags.is_abstract() ||
      classfile::is_of_the_runtime(c.super_name.value_or(classfile::kObject)))
    return;
  for (const classfile::Method& m : c.methods)
    if (m.name == "<init>" && !m.flags.is_private() && !m.flags.is_synthetic())
      into.methods.push_back({java.name(), fmt::format("{}{}", m.name, m.descriptor)});
}

void add_hidden(const std::vector<JavaSubject::Hidden>& methods, Entries& into) {
  for (const JavaSubject::Hidden& m : methods)
    if (m.has_captures)
      into.left_out.push_back(
          {Entry{m.owner, m.entry}.shown(),
           "callers can reach it, but the local variables that its object captures are not known"});
    else if (std::ranges::count(into.methods, Entry{m.owner, m.entry}) == 0)
      into.methods.push_back({m.owner, m.entry});
}

void add_returned(JavaSubject& java, const std::vector<JavaSubject::Hidden>& methods,
                  Entries& into) {
  const bool limits_inputs = std::ranges::any_of(java.clauses(), [](const ClausePlace& c) {
    return duty_of(c.text) == syntax::Duty::invariant ||
           duty_of(c.text) == syntax::Duty::precondition;
  });
  for (const JavaSubject::Hidden& m : methods) {
    if (m.is_speculative && std::ranges::count(into.methods, Entry{m.owner, m.entry}) == 0)
      into.speculative.insert({m.owner, m.entry});
    const std::string whole = fmt::format("{}.{}", classfile::java_name(m.owner), m.entry);
    if (limits_inputs && with_contract(whole, java.classes()) == whole)
      into.left_out.push_back(
          {Entry{m.owner, m.entry}.shown(),
           "callers can reach it, but the JML that it may assume is not known"});
    else
      add_hidden({m}, into);
  }
}

void add_inherited(JavaSubject& java, Entries& into) {
  std::set<std::string> indexed;
  std::map<Entry, const classfile::Method*> on_objects;
  for (std::size_t n = 0; n < into.methods.size(); ++n) {
    const Entry entry = into.methods[n];
    if (indexed.insert(entry.owner).second)
      for (const classfile::Method& m : file_of(java.classes(), entry.owner)->methods)
        if (!m.flags.is_static() && m.name != "<init>")
          on_objects.emplace(Entry{entry.owner, fmt::format("{}{}", m.name, m.descriptor)}, &m);
    const auto at = on_objects.find(entry);
    if (at == on_objects.end() || java.facts().other_receivers(entry.owner, *at->second).empty())
      continue;
    lower::JavaNames names;
    names.entry_owner = entry.owner;
    names.entry_method = at->second->name;
    names.entry_descriptor = at->second->descriptor;
    add_hidden(java.inheriting(names), into);
  }
}

}  // namespace heapsum::programs
