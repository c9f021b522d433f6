// SPDX-License-Identifier: Apache-2.0
// Which method is the invariant.
#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/apps/enumerate/enumerate.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/projects/omitted_fields.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::enumerate {

namespace {

using programs::Target;
using syntax::Method;
using syntax::Program;

bool is_invariant(const Method& m) {
  return m.kind == Method::Kind::instance && m.parameters.empty() &&
         m.result.resolved.kind == syntax::Type::Kind::boolean;
}

/// "there are Tree.is-ordered, Tree.rep-ok", of a program that has all its methods.
std::string hint(const Program& program) {
  const std::string rule =
      "an invariant is an instance method without parameters that returns a boolean";
  std::vector<std::string> all;
  for (const Method& m : program.methods)
    if (is_invariant(m)) all.push_back(fmt::format("{}.{}", program[m.owner].name, m.name));
  if (program.is_from_class_files() || all.empty()) return rule;
  return fmt::format("{}: {}", rule, fmt::join(all, ", "));
}

/// Ready to print; empty: it is one.
std::string complaint(const Program& program) {
  const Method& m = program[program.entry];
  if (is_invariant(m)) return {};
  const std::string what = fmt::format("{} is not an invariant", syntax::entry_name(program));
  if (!program.is_from_class_files()) return render({m.where, what, hint(program)}, program.source);
  return fmt::format("heapsum: error: --assume-method: {}\n  hint: {}\n", what, hint(program));
}

/// The program again, to start in the invariant; "m" is a method of the class of its entry, if that has one.
Result<Target, std::string> turned_to(const Target& target, const std::string& invariant) {
  const Program& read = target.program;
  auto turned = syntax::load(read.source, read.entry_class + "." + invariant);
  if (!turned) turned = syntax::load(read.source, invariant);
  if (turned) return Target{.file = target.file, .program = std::move(turned).value()};
  std::string wrong;
  for (const Diagnostic& d : turned.error()) wrong += render(d, read.source);
  return Failure{std::move(wrong)};
}

Result<programs::Targets, std::string> read_target(programs::Wanted wanted,
                                                   double timeout_seconds) {
  const std::string invariant = wanted.assumed.at(0);
  wanted.assumed.clear();
  // A Racket module may have no entry of its own.
  if (programs::is_java(wanted.program) || has_extension(wanted.program, ".rkt")) {
    wanted.entry = invariant;
    return programs::read_with_classes(wanted, timeout_seconds);
  }
  const auto target = programs::read(wanted, timeout_seconds);
  auto turned = target ? turned_to(target.value(), invariant) : target;
  if (!turned) return Failure{turned.error()};
  programs::Targets one{.file = wanted.program};
  one.methods.push_back(std::move(turned).value());
  return one;
}

}  // namespace

Result<programs::Targets, std::string> invariant_of(const programs::Wanted& wanted,
                                                    double timeout_seconds) {
  auto target = read_target(wanted, timeout_seconds);
  if (!target) return target;
  if (std::string why = complaint(target.value().methods[0].program); !why.empty())
    return Failure{std::move(why)};
  return target;
}

Result<programs::Targets, std::string> invariant_to_test(const programs::Wanted& wanted,
                                                         double timeout_seconds) {
  programs::Wanted what = wanted;
  what.entry = wanted.assumed.at(0);
  what.assumed.clear();
  auto targets = programs::targets_of(what, "", timeout_seconds);
  if (!targets) return targets;
  if (targets.value().methods.empty())
    return Failure{fmt::format("heapsum: error: {}\n", targets.value().left_out[0].why)};
  if (std::string why = complaint(targets.value().methods[0].program); !why.empty())
    return Failure{std::move(why)};
  return targets;
}

std::set<std::string> omitted_from_structures(const programs::Targets& targets) {
  const Program& program = targets.methods[0].program;
  programs::OmittedFields omitted = programs::omitted_fields(targets);
  std::set<std::string> all;
  std::set<syntax::ClassId> seen{program.entry_owner};
  for (std::vector<syntax::ClassId> waiting{program.entry_owner}; !waiting.empty();) {
    const syntax::Class& c = program[waiting.back()];
    waiting.pop_back();
    all.insert(omitted.of_objects[c.name].begin(), omitted.of_objects[c.name].end());
    for (const syntax::Field& f : c.fields) {
      if (f.is_ghost || !f.type.resolved.is_reference()) continue;
      for (const syntax::ClassId next : program[f.type.resolved.of].concrete)
        if (seen.insert(next).second) waiting.push_back(next);
    }
  }
  return all;
}

}  // namespace heapsum::enumerate
