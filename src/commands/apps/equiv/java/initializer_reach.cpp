// SPDX-License-Identifier: Apache-2.0
#include "initializer_reach.hpp"

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>

namespace heapsum::equiv {
namespace {

/// The code may get an object that it has not allocated.
bool gets_other_objects(classfile::Hierarchy& hierarchy, const analysis::Effects& all,
                        const std::string& of) {
  using analysis::JdkClass;
  // The initializer of a supertype may have set a field that is not final.
  const auto is_own = [&](const analysis::FieldAccess& read) {
    const auto& [owner, f] = read.place;
    return !f->flags.is_static() || analysis::is_inert(f->type) ||
           is_listed(owner->name, JdkClass::closed) || (owner->name == of && f->flags.is_final());
  };
  const auto is_closed = [&](const auto& call) {
    const auto callee = hierarchy.method(*call.second);
    return callee && (is_listed(call.second->owner.name, JdkClass::closed) ||
                      is_listed(callee->owner->name, JdkClass::root) ||
                      analysis::only_looks_at_arguments(*call.second));
  };
  return all.has_missing_field || !std::ranges::all_of(all.reads, is_own) ||
         !std::ranges::all_of(all.foreign_calls, is_closed);
}

}  // namespace

bool initializer_may_run(JavaVersion& version, const std::string& of,
                         const std::set<MemberName>& methods) {
  constexpr std::size_t kMostMethods = 300;
  const auto initializer = version.place_of({of, "<clinit>", "()V"});
  if (!initializer) return false;
  const auto is_pending = [&](const analysis::Target& target) {
    return target.edge != analysis::Edge::initializer || target.to.owner->is_interface() ||
           !version.hierarchy.is_below(of, target.to.owner->name);
  };
  const analysis::Reach how{
      .most = kMostMethods, .admits = is_pending, .has_only_new_receivers = true};
  return !version.calls->reached({*initializer}, how).surely_not([&](const auto& run) {
    const analysis::Effects all = own_effects(*version.calls, run);
    return all.creates_function || gets_other_objects(version.hierarchy, all, of) ||
           std::ranges::any_of(run, [&](const classfile::MethodPlace& m) {
             return methods.contains(name_of_method(m));
           });
  });
}

}  // namespace heapsum::equiv
