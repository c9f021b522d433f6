// SPDX-License-Identifier: Apache-2.0
#include "audit.hpp"

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/obligations.hpp>
#include <heapsum/assumptions/ground.hpp>

namespace heapsum::equiv {
namespace {

using analysis::Edge;
using assumptions::Trust;

std::set<std::string> readers_of_removed(JavaVersion& version, const Audited& run) {
  std::set<std::string> all;
  const bool is_trusted =
      run.removed_fields.empty() || run.trusted.contains(name_of(Trust::no_reflective_reads));
  const auto reflective = is_trusted ? std::nullopt : reflective_reader(*version.calls);
  for (const auto& [owner, name] : run.removed_fields) {
    const classfile::ClassFile* file = version.file(owner);
    if (file == nullptr) continue;
    const auto f = std::ranges::find(file->fields, name, &classfile::Field::name);
    if (f == file->fields.end()) continue;
    const auto reads = own_effects(*version.calls, version.calls->accesses(*f)).reads;
    if (const auto reader = reads.empty() ? reflective : reads.front().at.in)
      all.insert(fmt::format("{} may read {}.{}, which was not compared", java_name(*reader),
                             classfile::java_name(owner), name));
  }
  return all;
}

}  // namespace

std::vector<std::string> omissions_of(const ClassFiles& files, const Audited& run) {
  std::set<std::string> all;
  // An initializer that runs an edit has a row of its own.
  const auto is_call = [&](const analysis::Target& target) {
    return target.edge != Edge::initializer && files.names.contains(target.to.owner->name);
  };
  for (const classfile::MethodPlace& m :
       files.after->calls->reached(run.without_row, {.admits = is_call}).found)
    if (run.edits.contains(name_of_method(m)))
      all.insert(fmt::format("a method that was not compared may run {}", java_name(m)));
  for (const Side side : {Side::before, Side::after}) {
    JavaVersion& version = files[side];
    all.merge(readers_of_removed(version, run));
    for (const MemberName& edit : run.edits)
      if (const auto m = version.place_of(edit);
          m && !run.trusted.contains(name_of(Trust::assertions)) &&
          assertion_effects(*version.calls, *m, {Edge::direct}).found)
        all.insert(
            fmt::format("an assertion of {} has effects, and the run without -ea was not compared",
                        java_name(*m)));
  }
  return {all.begin(), all.end()};
}

}  // namespace heapsum::equiv
