// SPDX-License-Identifier: Apache-2.0
#include "typed_input.hpp"

#include <map>
#include <vector>

#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/classfile/signatures.hpp>
#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/lower/lower.hpp>

namespace heapsum::check {

namespace {

using classfile::GenericType;

/// Follows the declared types of fields and parameters along the reads of a trace.
class TypedTerms {
 public:
  TypedTerms(const java::JavaView& view, guard::TraceView& trace) : view_(view), trace_(trace) {
    const lower::JavaNames& names = view.names();
    for (const auto& [lowered, field] : names.fields)
      if (field.last != nullptr)
        if (auto type = classfile::Signatures(field.last->signature.value_or("")).whole())
          fields_[{field.owner, field.name}] = *std::move(type);
    for (const classfile::Method* m : names.reached)
      if (m->name == names.entry_method && m->descriptor == names.entry_descriptor)
        add_parameters(*m);
  }

  /// Returns a class test for each element, key and value that may contradict its type.
  std::vector<guard::Fact> tests() && {
    for (guard::TermId t = 0; t < trace_.term_count(); ++t) types_.push_back(type_of(t));
    return std::move(tests_);
  }

 private:
  void add_parameters(const classfile::Method& entry) {
    classfile::Signatures text(entry.signature.value_or(""));
    text.variables();
    if (!text.skip('(')) return;
    std::uint32_t slot = 0;
    while (auto type = text.skip(')') ? std::nullopt : text.next())
      parameters_[++slot] = *std::move(type);
  }

  /// The nodes and arrays inside a collection have the type of the collection. Returns null if nothing is known.
  const GenericType* type_of(guard::TermId t) {
    const guard::Term& term = trace_.terms[t];
    if (term.cases)
      for (const auto& one : *term.cases)
        if (types_[one.value] != nullptr) return types_[one.value];
    if (term.form == guard::Term::Form::parameter) {
      const auto at = parameters_.find(term.place.access->slot);
      return at == parameters_.end() ? nullptr : &at->second;
    }
    return term.form == guard::Term::Form::read ? type_of_read(t, term.place) : nullptr;
  }

  const GenericType* type_of_read(guard::TermId t, const guard::Place& place) {
    const syntax::Program& program = view_.program();
    const syntax::ClassId holder(place.access->owner);
    const syntax::FieldSlot slot(place.access->slot);
    const java::JavaField field = view_.field(holder, slot);
    if (const auto at = fields_.find({field.owner, field.name}); at != fields_.end())
      return &at->second;
    const GenericType* outer = types_[place.base];
    const bool is_array = syntax::is_array(program, holder);
    if (outer == nullptr || outer->arguments.empty() || !outer->name.starts_with("java/util/") ||
        (!is_array && !field.owner.starts_with("java/util/")))
      return nullptr;
    if (syntax::field(program, holder, slot).type.resolved.of != program.object) return outer;
    const bool is_of_entry = field.name.starts_with("val") && field.owner.contains('$');
    const std::size_t argument = is_of_entry ? 1 : 0;
    if (argument >= outer->arguments.size()) return nullptr;  // the map in a set
    add_test(t, outer->arguments[argument]);
    return &outer->arguments[argument];
  }

  void add_test(guard::TermId t, const GenericType& type) {
    if (type.is_variable || type.is_open || type.dimensions > 0) return;
    const guard::KindSet kinds = trace_.terms[t].kinds;
    // The program lacks a class that its code never asks for. A plain object then stands for one.
    for (const bool admits_plain : {false, true}) {
      const guard::KindSet admitted =
          trace_.signature.kinds.where(kinds, [&](const guard::Kind& kind) {
            const syntax::ClassId of(kind.of);
            return !kind.is_input() || view_.extends(of, type.name) ||
                   (admits_plain && of == view_.program().object);
          });
      if (admitted != kinds) tests_.push_back({guard::Fact::Form::among, t, admitted});
    }
  }

  const java::JavaView& view_;
  guard::TraceView& trace_;
  std::map<lower::JavaNames::Member, GenericType> fields_{};
  std::map<std::uint32_t, GenericType> parameters_{};  // by slot
  std::vector<const GenericType*> types_{};            // by term
  std::vector<guard::Fact> tests_{};
};

}  // namespace

semantics::Config with_typed_contents(const java::JavaView& view, guard::Oracle& solver,
                                      semantics::Config path) {
  if (!path.is_deferred()) return path;
  guard::TraceOracle& oracle = *solver.traces();
  oracle.view().follow(path.trace);
  const auto impose = [&](const std::vector<guard::Fact>& tests) {
    if (oracle.admits(path.trace, tests) != guard::Answer::sat) return false;
    for (const guard::Fact& test : tests) oracle.view().append(path.trace, test);
    return true;
  };
  const std::vector<guard::Fact> all = TypedTerms(view, oracle.view()).tests();
  if (!all.empty() && !impose(all))
    for (const guard::Fact& test : all) impose({test});
  return path;
}

}  // namespace heapsum::check
