// SPDX-License-Identifier: Apache-2.0
#include "world.hpp"

#include <algorithm>
#include <set>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "java/left_out.hpp"

namespace heapsum::lower {

namespace {

// In bytes: what a default stack of 1 MB leaves for frames, and the fixed part of an interpreted frame.
constexpr unsigned kStackRoom = 920'000, kFrameHeader = 88;

}  // namespace

World::World(classfile::ClassPath& path, assumptions::Facts& facts_of_code, bool makes_stubs,
             bool has_input, bool is_first, bool is_stored)
    : hierarchy(path, language_super),
      assumed(facts_of_code),
      fields(hierarchy, assumed, classes, is_first, is_stored),
      methods(hierarchy, classes, places, program, is_stored),
      part{hierarchy, assumed,   remarks,  classes,          fields,
           methods,   has_input, is_first, is_about_runtime, is_stored},
      stubs(part, shared, makes_stubs),
      makes_stubs_(makes_stubs) {}

/// Classes that may be below what is reached.
void World::reach_candidates() {
  const std::set<std::string> of_unknowns = stubs.types_without_stub();
  for (const std::string& name : inputs.candidates()) {
    if (classes.has(name)) continue;
    const Klass& k = hierarchy.find(name);
    const bool is_of_runtime = classfile::is_of_the_runtime(name);
    const auto is_known = [&](const std::string& above) {
      if (above == kObject || !classes.has(above)) return false;
      const Klass& type = hierarchy.find(above);
      return !stubs.is_stubbed(type) && !(is_of_runtime && implementations.is_open(type));
    };
    const auto is_super = [&](const std::string& type) { return hierarchy.is_below(name, type); };
    if (k.file != nullptr &&
        (is_known(k.super) || std::ranges::any_of(k.interfaces, is_known) ||
         (!is_of_runtime && std::ranges::any_of(of_unknowns, is_super))) &&
        inputs.admit({name}))
      classes.reach(name);
  }
}

std::optional<Job> World::next() {
  methods.add_texts(budget);
  while (!methods.has_job()) {
    if (is_late()) return {};
    const std::size_t before = classes.order().size();
    inputs.settle(reached_);
    reach_candidates();
    keys.settle();
    methods.settle_calls(budget);
    if (is_late()) return {};
    const bool names_more = object_methods.settle_classes(), tells_more = facts.settle();
    const bool more =
        shared.settle() || names_more || tells_more || classes.order().size() > before;
    methods.add_texts(budget);
    if (is_late()) return {};
    if (!more && !methods.has_job() && !implementations.add() && !stubs.add() &&
        !(entry.has_input() && (lambda_inputs.add() || implementations.add_others())))
      return {};
  }
  const Job job = methods.next_job();
  note(job.place);
  return job;
}

void World::note(const MethodPlace& place) {
  const classfile::Method& m = *place.method;
  elements.note(place);
  if (classfile::is_of_the_runtime(place.owner->name) && m.name != "<init>")
    remarks.trust(assumptions::Trust::jdk_models);
  if (m.code &&
      std::ranges::any_of(m.code->handlers, [](const auto& h) { return h.catch_type.has_value(); }))
    object_methods.note_catch();
  if (classfile::is_of_the_runtime(place.owner->name) || place.owner->is_made() || !m.code) return;
  reached_.insert(&m);
  if (assumed.depends_on_assertions(place.owner->name, m))
    remarks.trust(assumptions::Trust::assertions,
                  classfile::java_name(classfile::top_level(place.owner->name)));
  const unsigned pending =
      m.code->max_stack - std::min<unsigned>(m.code->max_stack, m.type->parameter_slots());
  if (makes_stubs_ && assumed.is_recursive(m))
    stack_ = std::min(stack_, kStackRoom / (kFrameHeader + 8 * (m.code->max_locals + pending)));
  if (!part.is_first_ &&
      std::ranges::count(m.code->handlers, "java/lang/ExceptionInInitializerError",
                         &classfile::ExceptionHandler::catch_type) > 0)
    remarks.doubts.insert(fmt::format(
        "{} catches the failure of an initializer, which may have failed in an earlier call",
        java_name(place)));
}

void World::finish() {
  program.stack = stack_;
  ages.add_search();
  shared.finish();
  arrays.finish();
  object_methods.add_array_like();
  object_methods.add_class_of_array();
  facts.add_methods();
  object_methods.add_copies();
  constants.add_pool();
  methods.add_texts();
  fitting.mark_made(program);
  mentioned.settle();
  implementations.settle();
  stubs.stand_for_lambdas();
  program.lengths = kept.lengths();
  program.lengths.insert(first_values.lengths().begin(), first_values.lengths().end());
  program.lengths.insert(earlier_calls.lengths().begin(), earlier_calls.lengths().end());
  classes.move_into(program);
  arrays.exclude_arrays_from_object(program);
}

JavaNames World::java_names() {
  JavaNames names;
  names.decisions = remarks.decisions();
  names.instructions = remarks.instructions;
  names.casts_to_further_bounds = remarks.casts_to_further_bounds;
  names.stubs = stubs.asked();
  names.has_costly_elements = elements.would_help();
  names.unknown = answers.asked();
  names.implementations = implementations.used();
  names.classes = classes.java_names();
  names.fields = fields.java_names();
  // Counterexamples follow the type arguments of the program's fields.
  for (auto& [lowered, member] : names.fields) {
    if (classfile::is_of_the_runtime(member.owner) || !classes.has(member.owner)) continue;
    if (const Klass& k = classes.klass(member.owner); k.file != nullptr && !k.is_made())
      for (const classfile::Field& f : k.file->fields)
        if (f.signature && f.name == member.name) member.last = &f;
  }
  names.left_by_earlier_calls = fields.all_left_by_earlier_calls();
  names.lambdas = kept.lambdas();
  names.confined = kept.confined();
  names.self_containing = kept.self_containing();
  names.declared_contents = kept.declared_contents();
  names.are_collections_built = kept.are_collections_built();
  names.lambda_classes = lambda_inputs.classes();
  names.reached = reached_;
  remarks.trust(assumptions::Trust::jvm);
  for (auto [type, all] : names.implementations) {
    std::ranges::transform(all, all.begin(), classfile::simple_name);
    remarks.trust(assumptions::Trust::jdk_classes,
                  fmt::format("{} is {}", classfile::simple_name(type), fmt::join(all, " or ")));
  }
  names.grounds = remarks.used;
  names.stands_for = shared.hidden();
  for (const std::string_view of : kPooled)
    if (fields.has_added(std::string(of), std::string(kIsShared)))
      names.stands_for.try_emplace({classes.home(std::string(of)).name, std::string(kIsShared)},
                                   JavaNames::Member{std::string(of), {}});
  inputs.add_doubts(reached_);
  if (entry.has_input()) names.assumed.assign(remarks.doubts.begin(), remarks.doubts.end());
  return names;
}

std::optional<Printing> World::printing() {
  const std::string stream = "java/io/PrintStream", string(kString);
  if (!classes.has(stream) || !fields.has_added(stream, "oldest")) return {};
  return Printing{classes.home(stream).name, classes.home(string).name,
                  fields.known(string, "value"), fields.known(string, "coder")};
}

}  // namespace heapsum::lower
