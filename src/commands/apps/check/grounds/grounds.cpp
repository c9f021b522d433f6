// SPDX-License-Identifier: Apache-2.0
#include "grounds.hpp"

#include <algorithm>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/jml/weave.hpp>

namespace heapsum::check {

namespace {

/// The run has checked the method, and all its overloads are safe.
bool is_proved(const std::string& entry, const std::vector<report::MethodCheck>& methods) {
  const auto is_safe = [&](const report::MethodCheck& m) {
    return m.entry == entry && m.verdict == report::Verdict::safe;
  };
  const auto count = std::ranges::count(methods, entry, &report::MethodCheck::entry);
  return count > 0 && std::ranges::count_if(methods, is_safe) == count;
}

}  // namespace

void include_subclasses(const programs::Targets& targets, std::vector<verdict::Table>& methods) {
  if (!targets.java) return;
  std::map<std::string, std::size_t> declared;
  const auto key = [](const std::string& of, const lower::JavaNames& java) {
    return of + "." + java.entry_method.substr(0, java.entry_method.find(jml::kContract)) +
           java.entry_descriptor;
  };
  for (std::size_t n = 0; n < targets.methods.size(); ++n)
    if (const auto& java = java_of(targets.methods[n]))
      declared.emplace(key(java->entry_owner, *java), n);
  for (std::size_t n = 0; n < targets.methods.size(); ++n) {
    if (!java_of(targets.methods[n])) continue;
    const lower::JavaNames& java = *java_of(targets.methods[n]);
    const auto base = java.entry_declared_in == java.entry_owner
                          ? declared.end()
                          : declared.find(key(java.entry_declared_in, java));
    if (base == declared.end()) continue;
    methods[base->second].add(verdict::Premise{
        methods[n].verdict(), methods[n].gate(),
        "it is not proved for objects of a subclass: see " + methods[n].row().entry});
  }
}

void add_grounds_of_keeps(const programs::TargetList& targets, const Settings& settings,
                          report::CheckFindings& found) {
  if (std::ranges::none_of(found.methods,
                           [](const report::MethodCheck& m) { return m.options.keeps_invariants; }))
    return;
  if (settings.is_selection ||
      (settings.accepted.sharing &&
       std::ranges::any_of(found.methods, &report::MethodCheck::breaks_separation)))
    found.grounds.trusted.insert(
        {"separate-objects", "no invariant of a further object reads what a method writes"});
  if (settings.is_selection) return;
  std::set<std::string> helpers(std::from_range, targets.helpers);
  if (targets.java) {
    std::set<std::string> files;
    for (const programs::Entry& m : targets.methods) files.emplace(classfile::top_level(m.owner));
    for (const std::string& file : files)
      helpers.merge(targets.project->subject(file)->helpers_of_invariants());
  }
  for (const std::string& helper : helpers)
    found.grounds.unchecked.insert({helper, "only the invariant calls it"});
}

report::Grounds grounds_of(const programs::Targets& targets, const programs::Project* project,
                           const std::vector<report::MethodCheck>& methods) {
  report::Grounds grounds;
  if (!targets.java) return grounds;
  grounds.is_java = true;
  std::map<assumptions::Trust, std::set<std::string>> trusted;
  std::set<const classfile::Method*> reached;
  for (std::size_t n = 0; n < targets.methods.size(); ++n) {
    if (!java_of(targets.methods[n])) continue;
    const lower::JavaNames& java = *java_of(targets.methods[n]);
    reached.insert(java.reached.begin(), java.reached.end());
    for (const assumptions::Used::Proved& fact : java.grounds.proved)
      grounds.proved.insert({fact.of, fact.predicate, fact.condition});
    // A counterexample that was replayed rests on nothing.
    if (methods[n].gate() == report::Verdict::violation) continue;
    for (const programs::TrustedByContract& fact : targets.methods[n].contracts.trusted)
      if (!is_proved(fact.proved_by, methods)) grounds.trusted.insert({fact.name, fact.sentence});
    for (const auto& [what, subjects] : java.grounds.trusted)
      trusted[what].insert(subjects.begin(), subjects.end());
  }
  for (const auto& [what, subjects] : trusted)
    grounds.trusted.insert({name_of(what), sentence_of(what, subjects)});
  for (const std::string& method : project != nullptr ? project->methods_beyond(reached)
                                                      : targets.java->methods_beyond(reached))
    grounds.unchecked.insert({method, "no checked method calls it"});
  return grounds;
}

}  // namespace heapsum::check
