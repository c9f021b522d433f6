// SPDX-License-Identifier: Apache-2.0
#include "callers.hpp"

#include <algorithm>
#include <deque>

#include <heapsum/classfile/bytecode.hpp>

#include "initializer_reach.hpp"

namespace heapsum::equiv {

namespace {

using analysis::Edge;

/// Spreads a change to the callers, in the call graphs of both versions.
class Spread {
 public:
  Spread(const std::set<MemberName>& changed, const ClassFiles& files, const Spreading& how)
      : changed_(changed), files_(files), how_(how) {}

  Affected all() && {
    for (const MemberName& m : changed_) reach(m);
    while (!pending_.empty()) {
      const MemberName m = std::move(pending_.front());
      pending_.pop_front();
      distance_ = found_.distances.at(m) + 1;
      for (const Side side : {Side::before, Side::after})
        if (const auto place = files_[side].place_of(m))
          m.name == "<clinit>" ? add_users(*files_[side].calls, *place)
                               : add_callers(files_[side], *place);
    }
    return std::move(found_);
  }

 private:
  void reach(const MemberName& m) {
    if (how_.proved.contains(m) || !found_.methods.insert(m).second) return;
    found_.distances[m] = distance_;
    pending_.push_back(m);
  }

  /// An affected initializer affects each user of its class, so it gets a closer look.
  void reach_caller(const classfile::MethodPlace& m) {
    if (!seen_.insert(m.method).second) return;
    const auto may_run_change = [&](Side side) {
      return initializer_may_run(files_[side], m.owner->name, changed_);
    };
    if (m.method->name != "<clinit>" || may_run_change(Side::before) || may_run_change(Side::after))
      reach(name_of_method(m));
  }

  void add_users(analysis::CallGraph& code, const classfile::MethodPlace& initializer) {
    for (const classfile::MethodPlace& m : code.callers(initializer, {Edge::initializer}))
      reach(name_of_method(m));
    for (const classfile::Klass* k : code.subtypes(initializer.owner->name))
      for (const classfile::Method& m : k->file->methods)
        if (m.code) reach(name_of_method({k, &m}));
  }

  void add_callers(JavaVersion& version, const classfile::MethodPlace& place) {
    const MemberName m = name_of_method(place);
    analysis::CallGraph& code = *version.calls;
    const bool is_shown = !how_.shows_by_itself || how_.shows_by_itself(m);
    for (const classfile::MethodPlace& caller :
         code.callers(place, is_shown ? analysis::kEvidentCalls : analysis::kAllEdges))
      reach_caller(caller);
    for (const analysis::Point& at : code.calls(*place.method)) {
      const analysis::Function* function = code.function(at);
      const classfile::MethodRef& ref = function != nullptr ? *function->target : at.called();
      if (code.is_jdks(ref.owner.name)) continue;
      if (&version == files_.after.get()) found_.called.insert(m);
      if (function != nullptr)
        found_.of_lambdas.insert({std::string(ref.owner.name), m.name, m.descriptor});
    }
    found_.is_called_back |= !std::ranges::includes(files_.names, overridden_in(version, m));
  }

  const std::set<MemberName>& changed_;
  const ClassFiles& files_;
  const Spreading& how_;
  std::deque<MemberName> pending_{};
  std::size_t distance_ = 0;  // of the methods that are reached now
  std::set<const classfile::Method*> seen_{};
  Affected found_{};
};

}  // namespace

Affected affected_by(const std::set<MemberName>& changed, const ClassFiles& files,
                     const Spreading& how) {
  return Spread(changed, files, how).all();
}

std::set<std::string> overridden_in(JavaVersion& version, const MemberName& method) {
  std::set<std::string> all;
  if (method.name.starts_with('<')) return all;
  // A hierarchy lists Object without its members.
  const std::string object = "java/lang/Object";
  if (version.hierarchy.method(object, method.name, method.descriptor)) all.insert(object);
  for (const classfile::Klass* above : version.hierarchy.above_of(method.owner)) {
    const classfile::Method* m = version.declared({above->name, method.name, method.descriptor});
    if (above->name != method.owner && m != nullptr && !m->flags.is_private() &&
        !m->flags.is_static())
      all.insert(above->name);
  }
  return all;
}

}  // namespace heapsum::equiv
