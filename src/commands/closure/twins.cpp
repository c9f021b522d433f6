// SPDX-License-Identifier: Apache-2.0
// The part of a surface that only a pair has: which member of the new version stands for one of the old.
#include <algorithm>
#include <array>
#include <span>

#include <fmt/ranges.h>

#include <heapsum/drivers/sequence_driver.hpp>
#include <heapsum/lower/origin.hpp>

#include "same_code.hpp"
#include "surface.hpp"

namespace heapsum::closure {

using classfile::is_of_the_runtime;
using classfile::Klass;

/// A reference that is returned may have another type, since it is compared by what it does.
std::string Member::signature() const {
  const auto arguments = std::span(callable.operands).subspan(callable.has_receiver() ? 1 : 0);
  const std::string& type = callable.name.descriptor;
  return without_twins(fmt::format("{} {} {} {}", callable.name.name,
                                   type.substr(0, type.find(')') + 1), fmt::join(arguments, ""),
                                   callable.result.size() > 1 ? "" : callable.result));
}

/// A caller who names the class gets this static member, which may be inherited.
bool Surface::is_reached_through(const std::string& name, const Member& m) const {
  const classfile::MemberName& own = m.callable.name;
  if (own.name == "<init>" || api_.find(name) == nullptr) return own.owner == name;
  classfile::Hierarchy& classes = api_.hierarchy();
  if (m.method == nullptr) {
    const auto field = classes.field(name, own.name, own.descriptor);
    return field && field->owner->name == own.owner;
  }
  const auto method = classes.method(name, own.name, own.descriptor);
  return method && method->method == m.method;
}

const Member* Surface::twin_of(const Member& m, const std::string& receiver) const {
  const std::string wanted = m.signature();
  const std::string named = twin_name(
      receiver.empty() && is_reached_through(owner(), m) ? owner() : m.callable.name.owner);
  const auto at = std::ranges::find_if(members_, [&](const Member& other) {
    return other.receiver == receiver && other.callable.name.name == m.callable.name.name &&
           other.invariant.empty() && (!receiver.empty() || is_reached_through(named, other)) &&
           other.signature() == wanted;
  });
  return at == members_.end() ? nullptr : &*at;
}

bool Surface::behave_alike(const std::string& was, const std::string& now) const {
  const auto supertypes = [&](const std::string& name) {
    std::set<std::string> all;
    for (const Klass* k : api_.hierarchy().above_of(name)) all.insert(without_twins(k->name));
    return all;
  };
  const auto [at, is_new] = alike_.try_emplace({was, now});
  if (is_new)
    at->second = supertypes(was) == supertypes(now) &&
                 runs_only_unchanged_code(api_.hierarchy(), was, *request_.other) &&
                 runs_only_unchanged_code(api_.hierarchy(), now, *request_.other);
  return at->second;
}

/// No row of a static method shows that the owner has another supertype, and so another method of that name.
bool Surface::is_inherited_anew(const Member& m) const {
  if (!is_pair() || is_owner(m.callable.name.owner)) return false;
  const auto supertypes = [&](const std::string& name) {
    std::vector<std::string> all;
    for (const Klass* k : api_.hierarchy().above_of(name)) all.push_back(without_twins(k->name));
    return all;
  };
  const std::string twin = twin_name(owner());
  return supertypes(owner()) != supertypes(twin) &&
         (is_reached_through(owner(), m) || is_reached_through(twin, m));
}

/// A model is a class of another name, and so of another file. What it only inherits from Object says nothing of its subject.
bool Surface::is_beyond_model(const Member& m) const {
  if (!is_pair() || m.owner == nullptr || m.owner->name != classfile::kObject ||
      is_twin(m.receiver))
    return false;
  const classfile::ClassFile *model = api_.find(owner()), *other = api_.find(twin_name(owner()));
  return other != nullptr && model->source_file && other->source_file &&
         model->source_file != other->source_file;
}

/// Callers lose the methods that an interface of the JDK has by default, or get those of another one.
void Surface::compare_interfaces(const std::string& name) {
  const std::string twin = twin_name(name);
  if (is_twin(name) || api_.find(twin) == nullptr ||
      !(is_owner(name) || is_nameable(*api_.find(name))))
    return;
  classfile::Hierarchy& classes = api_.hierarchy();
  for (const Klass* k : classes.above_of(name)) {
    if (!is_of_the_runtime(k->name) || !k->is_interface() || k->file == nullptr ||
        k->file->methods.empty())
      continue;
    if (!classes.is_below(twin, k->name)) {
      obstacles_.push_back({Rule::every_writer_runs,
                            fmt::format("the interface {} of {}", drivers::short_name(k->name),
                                        drivers::short_name(name)),
                            "is only in the old version"});
      continue;
    }
    for (const classfile::Method& m : k->file->methods) {
      const auto was = behind_bridge(classes, name, m), now = behind_bridge(classes, twin, m);
      if (!m.flags.is_static() && was && now && was->method != now->method &&
          is_of_the_runtime(was->owner->name) && was->owner->is_interface() &&
          is_of_the_runtime(now->owner->name) && now->owner->is_interface())
        other_defaults_.insert(fmt::format("{}.{}", drivers::short_name(name), m.name));
    }
  }
}

bool Surface::takes_generator() const {
  return std::ranges::any_of(members_, [&](const Member& m) {
    return std::ranges::any_of(m.callable.operands, [&](const std::string& type) {
      const std::string name = class_in(type);
      return !name.empty() && api_.hierarchy().is_below(name, "java/util/Random");
    });
  });
}

bool Surface::has_changed(const std::string& of, std::string_view lowered) const {
  if (!is_pair()) return false;
  const classfile::ClassFile* c = api_.find(of);
  if (c == nullptr) return true;
  bool is_known = false;
  for (const classfile::Method& m : c->methods) {
    if (!lower::may_be_lowered_as(m.name, lowered)) continue;
    if (!request_.other->is_unchanged(without_twins(of), m)) return true;
    is_known = true;
  }
  return !is_known;
}

bool Surface::is_declared_inside(const classfile::Method& m) const {
  const auto declares = [&](const std::string& name) {
    return std::ranges::any_of(api_.hierarchy().above_of(name), [&](const Klass* k) {
      return k->file != nullptr &&
             !(is_of_the_runtime(k->name) &&
               (k->is_interface() || k->name == classfile::kObject)) &&
             std::ranges::count(k->file->methods, m.name, &classfile::Method::name) > 0;
    });
  };
  return std::ranges::any_of(held_, declares);
}

}  // namespace heapsum::closure
