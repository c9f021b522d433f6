// SPDX-License-Identifier: Apache-2.0
#include "effects.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::drivers {

namespace {

constexpr std::size_t kMostCallees = 40;

bool is_changing(const classfile::MethodRef& ref) {
  return ref.owner.name != classfile::kString && !ref.owner.name.ends_with("Iterator") &&
         is_listed(ref.name, analysis::JdkMethod::likely_changes);
}

bool looks_up_visited(const classfile::MethodRef& ref) {
  return ref.owner.name.ends_with("Set") && (ref.name == "contains" || ref.name == "add");
}

bool names_visited(std::string_view field) {
  return field.starts_with("visit") || field.starts_with("seen") || field.starts_with("marked");
}

/// Adds what the method's own code does. A method that changes a container counts as a writer of the fields that may hold it.
void add_own_use(analysis::Code& code, const classfile::MethodPlace& m, FieldUse& use) {
  const analysis::Effects own = own_effects(code, {m});
  bool changes_container = !own.element_stores.empty();
  for (const auto& [at, ref] : own.foreign_calls) {
    use.expects_cycles |= looks_up_visited(*ref);
    changes_container |= classfile::is_of_the_runtime(ref->owner.name) && is_changing(*ref);
    // The fields that a class inherits from the JDK are its state too.
    if (const auto inherited = code.is_jdks(ref->owner.name) || code.is_jdks(m.owner->name)
                                   ? std::nullopt
                                   : code.hierarchy().method(*ref))
      add_own_use(code, *inherited, use);
  }
  const bool is_constructor = m.method->name == "<init>";
  for (const auto& [at, place] : own.reads) {
    const classfile::Field& f = *place.field;
    use.reads.insert(f.name);
    use.expects_cycles |= names_visited(f.name);
    if (changes_container && !is_constructor && f.type.is_reference() &&
        f.type.class_name != classfile::kString)
      use.writes.insert(f.name);
  }
  for (const auto& [at, place] : own.writes)
    if (!is_constructor) use.writes.insert(place.field->name);
  use.changes_container |= changes_container;
  use.calls_abstract |= own.calls_abstract;
}

}  // namespace

const FieldUse& FieldUses::of(const classfile::ClassFile& c, const classfile::Method& m) {
  const auto [at, is_new] = known_.try_emplace(&m);
  FieldUse& use = at->second;
  if (!is_new) return use;
  // Reading a structure moves an iterator, and may fill the cache of a hash. That makes no method a writer.
  const auto matters = [](const analysis::Target& target) {
    return target.to.method->code &&
           (target.receiver == nullptr ||
            !analysis::is_among(target.to.method->name,
                                "*terator hasNext next hasPrevious previous hashCode toString"));
  };
  for (const classfile::MethodPlace& one :
       api_.calls()
           .reached({api_.place(c, m)}, {analysis::kEvidentCalls, kMostCallees, matters})
           .found)
    add_own_use(api_.calls(), one, use);
  return use;
}

}  // namespace heapsum::drivers
