// SPDX-License-Identifier: Apache-2.0
#include "forged_cycle.hpp"

#include <algorithm>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/lower/lower.hpp>

#include <heapsum/blame/cause.hpp>

namespace heapsum::check {

namespace {

using Values = std::vector<java::Value>;

bool recurses_in_users_code(const java::JavaView& view, const semantics::Config& cut) {
  std::set<syntax::MethodId> active;
  return std::ranges::any_of(blame::active_methods(view.program(), cut, cut.outcome().where),
                             [&](const explore::Active& call) {
                               return view.is_users(view.program()[call.in].body) &&
                                      !active.insert(call.in).second;
                             });
}

/// Returns what a collection, an array or another object of java.util holds, at any depth.
Values contents_of(const java::Heap& heap, const java::Object& outer) {
  Values all;
  const auto add = [&](const java::Value& v) {
    if (heap.find(v) != nullptr && std::ranges::count(all, v) == 0) all.push_back(v);
  };
  const auto open = [&](const java::Object& object) {
    if (const auto* collection = object.as<java::Collection>()) {
      std::ranges::for_each(collection->elements, add);
      std::ranges::for_each(collection->values, add);
    } else if (const auto* array = object.as<java::Array>()) {
      std::ranges::for_each(array->elements, add);
    } else if (object.of.starts_with("java/util/")) {
      for (const java::Field& field : object.fields) add(field.value);
    }
  };
  open(outer);
  for (std::size_t n = 0; n < all.size();) open(*heap.find(all[n++]));  // it grows
  return all;
}

using Classes = std::set<std::string>;

bool is_excluded(const std::string& of, const Classes& admitted) {
  return !of.empty() && !of.starts_with('[') && !classfile::is_of_the_runtime(of) &&
         !admitted.contains(of);
}

/// Returns a class test for each term that is an element, a key or a value in a field with type arguments.
std::vector<guard::Fact> tests_of_contents(const java::JavaView& view, guard::TraceView& trace) {
  const auto& declared = view.names().declared_contents;
  std::vector<guard::Fact> all;
  std::vector<const Classes*> inside(
      trace.term_count());  // by term: the classes that it may contain
  for (guard::TermId t = 0; t < trace.term_count(); ++t) {
    const guard::Term& term = trace.terms[t];
    if (term.cases) {
      std::set<const Classes*> of_cases;
      for (const auto& one : *term.cases)
        if (one.value != guard::kNullTerm) of_cases.insert(inside[one.value]);
      if (of_cases.size() == 1) inside[t] = *of_cases.begin();
    }
    if (term.form != guard::Term::Form::read) continue;
    const syntax::ClassId holder(term.place.access->owner);
    const java::JavaField field = view.field(holder, syntax::FieldSlot(term.place.access->slot));
    if (const auto at = declared.find({field.owner, field.name}); at != declared.end()) {
      inside[t] = &at->second;
      continue;
    }
    const bool is_content = syntax::is_array(view.program(), holder) ||
                            (field.owner.starts_with("java/util/") && field.name != "comparator");
    if (!is_content || inside[term.place.base] == nullptr) continue;
    inside[t] = inside[term.place.base];
    const guard::KindSet admitted =
        trace.signature.kinds.where(term.kinds, [&](const guard::Kind& kind) {
          return !kind.is_input() ||
                 !is_excluded(std::string(view.internal_name(syntax::ClassId(kind.of))),
                              *inside[t]);
        });
    if (admitted != term.kinds) all.push_back({guard::Fact::Form::among, t, admitted});
  }
  return all;
}

/// A container holds an object of the program that the type arguments of its field exclude.
bool breaks_type_arguments(const lower::JavaNames& names, const java::Heap& heap) {
  for (const java::Object& object : heap.objects)
    for (const auto& [member, type, value] : object.fields) {
      const auto admitted = names.declared_contents.find({member.owner, member.name});
      if (admitted == names.declared_contents.end() || heap.find(value) == nullptr) continue;
      for (const java::Value& part : contents_of(heap, *heap.find(value)))
        if (is_excluded(heap.find(part)->of, admitted->second)) return true;
    }
  return false;
}

bool has_forged_nesting(const java::JavaView& view, const java::Scenario& scenario) {
  const java::Heap& heap = scenario.input;
  Values nested_by_program, confined, shared;
  for (const java::Argument& argument : scenario.call.arguments) shared.push_back(argument.value);
  for (const java::Object& object : heap.objects) {
    if (object.as<java::Collection>() != nullptr)
      std::ranges::copy(contents_of(heap, object), std::back_inserter(shared));
    for (const auto& [member, type, value] : object.fields) {
      if (heap.find(value) == nullptr || member.owner.empty() ||
          classfile::is_of_the_runtime(member.owner))
        continue;
      const lower::JavaNames::Member name{member.owner, member.name};
      if (view.names().self_containing.contains(name))
        nested_by_program.push_back(value);
      else
        (view.names().confined.contains(name) ? confined : shared).push_back(value);
    }
  }
  Values cyclic, roots = shared;
  roots.insert(roots.end(), confined.begin(), confined.end());
  for (const java::Value& value : roots) {
    if (heap.find(value) == nullptr) continue;
    for (const java::Value& part : contents_of(heap, *heap.find(value))) {
      shared.push_back(part);
      if (std::ranges::count(contents_of(heap, *heap.find(part)), part) > 0) cyclic.push_back(part);
    }
  }
  const auto meet = [](const Values& a, const Values& b) {
    return std::ranges::find_first_of(a, b) != a.end();
  };
  return cyclic.empty() ? meet(confined, shared) : !meet(cyclic, nested_by_program);
}

}  // namespace

std::optional<semantics::Config> within_type_arguments(const java::JavaView& view,
                                                       guard::Oracle& solver,
                                                       semantics::Config cut) {
  if (!cut.is_deferred() || view.names().declared_contents.empty()) return cut;
  guard::TraceOracle& oracle = *solver.traces();
  oracle.view().follow(cut.trace);
  const std::vector<guard::Fact> tests = tests_of_contents(view, oracle.view());
  if (tests.empty()) return cut;
  const guard::Answer answer = oracle.admits(cut.trace, tests);
  if (answer == guard::Answer::unsat) return {};
  if (answer == guard::Answer::sat)
    for (const guard::Fact& test : tests) oracle.view().append(cut.trace, test);
  return cut;
}

bool has_forged_cycle(const java::JavaView& view, const semantics::Config& cut,
                      const semantics::InputHeap& input) {
  const bool is_own_recursion = recurses_in_users_code(view, cut);
  if (is_own_recursion && view.names().declared_contents.empty()) return false;
  const java::Scenario scenario = java::scenario_of(view, input);
  const java::Heap& heap = scenario.input;
  return breaks_type_arguments(view.names(), heap) ||
         (!is_own_recursion && has_forged_nesting(view, scenario));
}

}  // namespace heapsum::check
