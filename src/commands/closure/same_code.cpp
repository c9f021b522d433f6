// SPDX-License-Identifier: Apache-2.0
#include "same_code.hpp"

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/callers/structures.hpp>
#include <heapsum/closure/twins.hpp>

namespace heapsum::closure {
namespace {

using classfile::FieldPlace;
using classfile::Klass;
using classfile::MethodPlace;

/// An object whose methods reach more classes counts as changed.
constexpr std::size_t kMostReachedClasses = 40;

bool is_program_class(const Klass& k) { return !classfile::is_of_the_runtime(k.name); }

/// Its initializer alone decides what the static field holds. The compiler's tables for `switch` are such fields too.
bool is_fixed_by_initializer(const FieldPlace& place) {
  const classfile::Field& f = *place.field;
  const auto is_fixed_part = [](const classfile::Field& part) {
    return part.flags.is_static() || (part.flags.is_final() && !callers::holds_state(part));
  };
  return f.flags.is_final() &&
         (!callers::holds_state(f) || f.flags.is_synthetic() ||
          (f.flags.is_enum() && std::ranges::all_of(place.owner->file->fields, is_fixed_part)));
}

/// The code that an object may run. The call graph follows only the classes that it is given, so their set grows to a fixpoint.
class ReachedCode {
 public:
  ReachedCode(classfile::Hierarchy& classes, const OtherVersion& other)
      : classes_(classes), other_(other) {}

  bool is_unchanged(const std::string& name) && {
    add_receiver(name);
    for (std::size_t known = 0; known != names_.size() + roots_.size();) {
      known = names_.size() + roots_.size();
      if (has_missing_class_ || names_.size() > kMostReachedClasses || !follow()) return false;
    }
    return !has_missing_class_;
  }

 private:
  void add_class(const Klass& k) {
    has_missing_class_ |= k.file == nullptr;
    names_.insert(k.name);
  }

  void add_receiver(const std::string& name) {
    for (const Klass* k : classes_.above_of(name)) {
      if (!is_program_class(*k)) continue;
      add_class(*k);
      if (k->file == nullptr) continue;
      for (const classfile::Method& m : k->file->methods)
        if (!m.flags.is_static() && m.name != "<init>") roots_.emplace(&m, k);
    }
  }

  /// Returns false if the field is static state of the program.
  bool add_field(const FieldPlace& place) {
    if (!place.field->flags.is_static() || !is_program_class(*place.owner)) return true;
    add_class(*place.owner);
    for (const classfile::Method& m : place.owner->file->methods)
      if (m.name == "<clinit>") roots_.emplace(&m, place.owner);
    return is_fixed_by_initializer(place);
  }

  /// Returns false at the first change, or the first use of static state.
  bool follow() {
    analysis::CallGraph graph(classes_, {names_.begin(), names_.end()});
    std::vector<MethodPlace> methods;
    methods.reserve(roots_.size());
    for (const auto& [method, owner] : roots_) methods.push_back({owner, method});
    methods = graph.reached(methods).found;
    std::erase_if(methods, [](const MethodPlace& m) { return !is_program_class(*m.owner); });
    for (const auto& [owner, method] : methods) {
      if (!other_.is_unchanged(without_twins(owner->name), *method)) return false;
      add_class(*owner);
    }
    std::erase_if(methods, [](const MethodPlace& m) { return !m.method->code; });
    const analysis::Effects effects = analysis::own_effects(graph, methods);
    for (const std::string& name : effects.allocated) add_receiver(name);
    const auto is_fixed = [&](const analysis::FieldAccess& use) { return add_field(use.place); };
    return !effects.has_missing_field && std::ranges::all_of(effects.reads, is_fixed) &&
           std::ranges::all_of(effects.writes, is_fixed);
  }

  classfile::Hierarchy& classes_;
  const OtherVersion& other_;
  std::set<std::string> names_{};
  std::map<const classfile::Method*, const Klass*> roots_{};
  bool has_missing_class_ = false;
};

}  // namespace

bool runs_only_unchanged_code(classfile::Hierarchy& classes, const std::string& name,
                              const OtherVersion& other) {
  return ReachedCode(classes, other).is_unchanged(name);
}

}  // namespace heapsum::closure
