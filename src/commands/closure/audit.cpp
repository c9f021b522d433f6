// SPDX-License-Identifier: Apache-2.0
#include "audit.hpp"

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/obligations.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {

std::optional<std::string> with_effects_in_assertion(const Surface& surface) {
  for (const classfile::MethodPlace& m : surface.calls().methods())
    if (assertion_effects(surface.calls(), m, {analysis::Edge::direct}).found) return java_name(m);
  return {};
}

std::vector<Obstacle> omissions(const Surface& surface, const Evidence& found,
                                const std::set<std::string>& bounded) {
  analysis::CallGraph& code = surface.calls();
  std::vector<classfile::MethodPlace> searched;
  for (const Member& m : surface.members())
    if (m.method != nullptr && m.invariant.empty() &&
        (!m.is_observer || found.called.contains(m.method)))
      searched.push_back(surface.api().place(*m.owner, *m.method));
  const analysis::Effects of_calls = own_effects(
      code,
      code.reached(searched, {analysis::kAllEdges.without({analysis::Edge::initializer})}).found);
  std::set<const classfile::Field*> state;
  for (const auto& [at, read] : of_calls.reads) state.insert(read.field);
  const bool has_statics = std::ranges::any_of(state, [](const classfile::Field* f) {
    return f->flags.is_static() && !f->flags.is_final();
  });

  std::vector<Obstacle> all;
  for (const classfile::MethodPlace& m : open_writers(code, state)) {
    // The verdict excludes further subclasses of a held class's supertypes, and a `main` has only objects of its own.
    const auto is_heir = [&](const std::string& held) {
      return held != m.owner->name && code.hierarchy().is_below(held, m.owner->name);
    };
    const bool is_excluded = m.method->flags.is_static()
                                 ? m.method->name == "main" && !has_statics
                                 : std::ranges::any_of(surface.held(), is_heir);
    // The report names these. A method of a node runs once a caller gets that node.
    const std::string shown =
        Member{{{m.owner->name, {}, {}}, {}}, {}, m.owner->file, m.method}.shown();
    const bool is_named =
        surface.helpers().contains(shown) ||
        surface.excludes(m.owner->name, m.method->name, m.method->descriptor) ||
        surface.encapsulated().contains(shown) ||
        (surface.is_node(m.owner->name) && !m.method->flags.is_static() &&
         !surface.held().contains(m.owner->name)) ||
        (surface.is_trusting() && is_stateless(surface.api(), *m.owner->file, *m.method));
    if (!is_excluded && !is_named &&
        std::ranges::count(searched, m.method, &classfile::MethodPlace::method) == 0)
      all.push_back({Rule::every_writer_runs, java_name(m),
                     "may store to the state, and the search left it out"});
  }
  for (const std::string& name : bounded)
    if (code.is_own(name) && !of_calls.allocated.contains(name) &&
        std::ranges::none_of(searched, [&](const classfile::MethodPlace& m) {
          return m.owner->name == name && m.method->name == "<init>";
        }))
      all.push_back({Rule::only_size_cuts, "some states",
                     "were left out for their " + drivers::short_name(name) +
                         " objects, which no call allocates"});
  return all;
}

}  // namespace heapsum::closure
