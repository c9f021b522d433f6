// SPDX-License-Identifier: Apache-2.0
#include "surface.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

#include "observers.hpp"

namespace heapsum::closure {

using classfile::ClassFile;
using classfile::is_of_the_runtime;
using classfile::Klass;
using classfile::Opcode;

namespace {

/// The methods of the class can do only what any caller can.
bool is_mere_caller(const Klass& k) {
  return is_of_the_runtime(k.name) &&
         (k.is_interface() || k.name == classfile::kObject || k.name == classfile::kEnum);
}

/// Returns each supertype that a caller can name, paired with each class from which that has members.
std::vector<std::pair<const Klass*, const ClassFile*>> views_of(classfile::Hierarchy& classes,
                                                                const std::string& name) {
  std::vector<std::pair<const Klass*, const ClassFile*>> all;
  for (const Klass* view : classes.above_of(name)) {
    if (view->file == nullptr || !is_nameable(*view->file)) continue;
    for (const Klass* k : classes.above_of(view->name))
      if (k->file != nullptr) all.emplace_back(view, k->file);
  }
  all.emplace_back(&classes.object(), classes.object().file);
  return all;
}

}  // namespace

std::string class_in(const std::string& descriptor) {
  return descriptor.starts_with('L') ? descriptor.substr(1, descriptor.size() - 2) : "";
}

std::string Member::shown() const {
  const std::string of = drivers::short_name(
      callable.name.owner == classfile::kObject ? receiver : callable.name.owner);
  if (method == nullptr) return without_twins(of + "." + callable.name.name);
  return without_twins(method->name == "<init>"
                           ? fmt::format("new {}{}", of, parameter_list(*method))
                           : fmt::format("{}.{}{}", of, method->name, parameter_list(*method)));
}

Surface::Surface(callers::Api& api, const Request& request, const std::set<std::string>& held)
    : api_(api), request_(request), held_(held) {
  for (const std::string& name : held) {
    std::set<std::string> nodes;
    if (is_trusting() && is_owner(name)) nodes = callers::nodes_of(api, name);
    // Callers construct a class that links to itself.
    if (!nodes.contains(name)) nodes_.merge(nodes);
    // An iterator of the JDK is only used. The rest of its nest is no part of the structure.
    if (!is_foreign_iterator(name)) add_inside(name);
  }
  calls_ = std::make_unique<analysis::CallGraph>(api.hierarchy(),
                                                 std::vector(inside_.begin(), inside_.end()));
  for (const std::string& name : inside_) add_statics(*api.find(name));
  for (const std::string& name : held) {
    Uses uses = uses_of(name);
    std::ranges::move(uses.members, std::back_inserter(members_));
    for (const std::string& field : uses.writable)
      if (is_trusting())
        encapsulated_.insert(field);
      else
        obstacles_.push_back(
            {Rule::every_writer_runs, "the field " + field, "can be written by callers"});
  }
  mark_internal();
  if (is_trusting()) keep_public_calls();
  std::erase_if(members_, [&](const Member& m) { return is_beyond_model(m); });
  std::vector<Member> needed;
  for (const Member& m : members_)
    if (held.contains(m.callable.name.owner) || is_trusting() || !is_idle_constructor(m))
      needed.push_back(m);
  members_ = std::move(needed);
  const Observers observers(*this);
  for (Member& m : members_) m.is_observer = observers.has(m);
  for (const std::string& name : inside_) note_inheritable(*api.find(name), observers);
  for (Member& m : members_) add_makers(m);
  describe_members();
  add_patterns();
  for (const std::string& name : held)
    if (is_pair()) compare_interfaces(name);
  for (const std::string& name : request.invariants) add_invariant(name);
}

/// The parts of an array or a collection are opaque, so they cannot be the structure's own objects.
void Surface::add_makers(Member& m) {
  const auto is_own = [&](const std::string& type) {
    return type.starts_with('[') || is_built_inside(class_in(type)) ||
           std::ranges::any_of(held_, [&](const std::string& name) { return takes(type, name); });
  };
  const std::size_t first = m.callable.has_receiver() ? 1 : 0;
  for (std::size_t n = first; m.method != nullptr && n < m.callable.operands.size(); ++n) {
    const std::string& type = m.callable.operands[n];
    const auto all = drivers::makers_of(api_, *m.owner, *m.method, n - first);
    if (!all.empty() && !is_built_inside(class_in(type)) &&
        std::ranges::none_of(all.back().operands, is_own))
      for (const drivers::Callable& maker : all) {
        add_maker(m, n, maker);
        if (const auto other = is_pair() ? with_other_class(maker) : std::nullopt)
          add_maker(m, n, *other);
      }
    if (!is_trusting() || class_in(type) != kComparator) continue;
    // The natural order of elements is any order. So is its reverse, with which code that mixes the two goes wrong.
    add_maker(
        m, n,
        {{"java/util/Collections", "reverseOrder", "()" + type}, Opcode::invokestatic, {}, type});
    // A version may also mix up this comparator with one that it has stored.
    if (is_pair() && m.callable.has_receiver())
      add_maker(m, n,
                {{class_in(type), "naturalOrder", "()" + type}, Opcode::invokestatic, {}, type});
  }
}

void Surface::add_maker(Member& m, std::size_t operand, const drivers::Callable& maker) {
  const auto n = static_cast<std::size_t>(std::ranges::find(makers_, maker) - makers_.begin());
  if (n == makers_.size()) makers_.push_back(maker);
  m.makers[operand].push_back(n);
}

/// A caller can extend an abstract class or an interface of the nest, and so run its code, which has access to private fields.
/// No member builds such an object. The supertypes of a held class are covered by its members.
void Surface::note_inheritable(const ClassFile& c, const Observers& observers) {
  const std::string name(c.name);
  const auto is_open_constructor = [&](const classfile::Method& m) {
    return m.name == "<init>" && is_accessible(c, m.flags);
  };
  if (!c.flags.is_abstract() || !is_nameable(c) ||
      (!c.flags.is_interface() && std::ranges::none_of(c.methods, is_open_constructor)) ||
      std::ranges::any_of(held_,
                          [&](const auto& held) { return api_.hierarchy().is_below(held, name); }))
    return;
  for (const classfile::Method& m : c.methods) {
    if (!m.code || m.flags.is_static() || !is_accessible(c, m.flags)) continue;
    if (m.name == "<init>" && !has_static_state_ &&
        std::ranges::none_of(m.type->parameters, &classfile::FieldType::is_reference))
      continue;
    const Member inherited{callable_of(Opcode::invokevirtual, name, m), name, &c, &m};
    if (!observers.has(inherited))
      obstacles_.push_back(
          {Rule::every_writer_runs, inherited.shown(), "can run in a subclass of the caller's"});
  }
}

void Surface::mark_internal() {
  callers::Api outer(api_.hierarchy().path(), {inside_.begin(), inside_.end()},
                     callers::Access::outermost);
  for (Member& m : members_) {
    const ClassFile& view = *api_.find(m.callable.name.owner);
    m.is_internal =
        m.method != nullptr && (m.method->flags.is_protected() ||
                                !outer.is_open(view, *m.method, callers::package_of(view.name)));
  }
}

void Surface::add_inside(const std::string& held) {
  for (const Klass* k : api_.hierarchy().above_of(held)) {
    if (k->missing)
      obstacles_.push_back(
          {Rule::every_writer_runs, "the class " + classfile::java_name(k->name), "is missing"});
    if (k->file == nullptr || (is_of_the_runtime(k->name) && k->name != held)) continue;
    std::vector<const ClassFile*> nest = api_.nest(classfile::top_level(k->name));
    std::ranges::copy(api_.nest(k->name), std::back_inserter(nest));
    for (const ClassFile* c : nest) {
      inside_.emplace(c->name);
      for (const classfile::Field& f : c->fields)
        has_static_state_ |= f.flags.is_static() && !f.flags.is_synthetic() &&
                             (!f.flags.is_final() || (holds_state(f) && !f.flags.is_enum()));
    }
  }
}

void Surface::add_statics(const ClassFile& c) {
  const std::string name(c.name);
  const auto is_heir = [&](const std::string& other) {
    return is_nameable(*api_.find(other)) && api_.hierarchy().is_below(other, name);
  };
  if (std::ranges::none_of(inside_, is_heir)) return;
  for (const classfile::Method& m : c.methods) {
    if (!is_accessible(c, m.flags) || m.name == "<clinit>") continue;
    // Without static state, main is one more caller. The constants of an enum are members already.
    if (m.name == "main" && m.descriptor == "([Ljava/lang/String;)V" && !has_static_state_)
      continue;
    if (c.flags.is_enum() &&
        ((m.name == "values" && m.descriptor.starts_with("()")) ||
         (m.name == "valueOf" && m.descriptor.starts_with("(Ljava/lang/String;)"))))
      continue;
    if (m.flags.is_static())
      members_.push_back({callable_of(Opcode::invokestatic, name, m), {}, &c, &m});
    else if (m.name == "<init>" && is_nameable(c) && !c.flags.is_abstract() &&
             is_built_inside(name))
      members_.push_back({callable_of(Opcode::invokespecial, name, m), {}, &c, &m});
  }
  for (const classfile::Field& f : c.fields)
    if (f.flags.is_static() && is_accessible(c, f.flags) && (holds_state(f) || is_pair()))
      members_.push_back({callable_of(Opcode::getstatic, name, f)});
}

/// Of the types through which a method can be called with the same arguments, a caller would name a public one.
void Surface::add_method(Member m, Uses& to) const {
  const auto known = std::ranges::find(to.members, m.method, &Member::method);
  if (known == to.members.end()) return to.members.push_back(std::move(m));
  const std::vector<std::string>&old = known->callable.operands, &now = m.callable.operands;
  if (!callers::is_public(*api_.find(known->callable.name.owner)) &&
      std::equal(old.begin() + 1, old.end(), now.begin() + 1, now.end()))
    *known = std::move(m);
}

void Surface::add_field(const Member& read, const classfile::Field& f, Uses& to) const {
  if (!f.flags.is_final()) to.writable.insert(read.shown());
  if (is_pair() || (holds_state(f) && (f.flags.is_final() || is_trusting())))
    to.members.push_back(read);
}

bool Surface::is_foreign_iterator(const std::string& name) const {
  return is_of_the_runtime(name) && classfile::top_level(name) != classfile::top_level(owner()) &&
         callers::is_iterator(api_.hierarchy(), name);
}

bool Surface::is_returned_as(const std::string& type) const {
  const auto returns_it = [&](const classfile::Method& m) {
    return m.type->returns && m.type->returns->class_name == type && !m.flags.is_private();
  };
  return std::ranges::any_of(held_, [&](const std::string& name) {
    return std::ranges::any_of(api_.hierarchy().above_of(name), [&](const Klass* k) {
      return k->file != nullptr && std::ranges::any_of(k->file->methods, returns_it);
    });
  });
}

Surface::Uses Surface::uses_of(const std::string& name) const {
  Uses all;
  std::set<const classfile::Field*> seen;
  for (const auto& [view, c] : views_of(api_.hierarchy(), name)) {
    // No caller casts the JDK's iterator to a type that the class has not declared.
    if (is_foreign_iterator(name) && view->name != "java/util/Iterator" &&
        !is_returned_as(view->name))
      continue;
    const Opcode opcode = view->is_interface() ? Opcode::invokeinterface : Opcode::invokevirtual;
    for (const classfile::Method& m : c->methods) {
      if (!is_accessible(*c, m.flags) || m.flags.is_static() || m.name == "<init>") continue;
      auto runs = behind_bridge(api_.hierarchy(), name, m);
      // Resolution may prefer the JDK's interface to a default method that overrides it.
      if (runs && runs->owner->is_interface() && m.code)
        runs = {&api_.hierarchy().find(std::string(c->name)), &m};
      if (!runs || (is_mere_caller(*runs->owner) && !(is_pair() && is_declared_inside(m))))
        continue;
      add_method({.callable = callable_of(opcode, view->name, m),
                  .receiver = name,
                  .owner = runs->owner->file,
                  .method = runs->method,
                  .is_default = is_mere_caller(*runs->owner)},
                 all);
    }
    for (const classfile::Field& f : c->fields) {
      if (is_accessible(*c, f.flags) && !f.flags.is_static() && seen.insert(&f).second)
        add_field({callable_of(Opcode::getfield, c->name, f), name}, f, all);
    }
  }
  return all;
}

bool Surface::is_built_inside(const std::string& name) const {
  if (is_node(name)) return true;
  return inside_.contains(name) && !api_.find(name)->flags.is_abstract() &&
         !is_plain_exception(name);
}

bool Surface::is_beside(const std::string& name) const {
  if (!is_trusting() || name.empty() || is_of_the_runtime(name)) return false;
  const ClassFile* c = api_.find(name);
  if (c != nullptr && callers::is_iterator(api_.hierarchy(), name)) return true;
  return c != nullptr && c->source_file &&
         c->source_file == api_.find(request_.owner)->source_file &&
         !api_.hierarchy().is_below(name, std::string(classfile::kThrowable));
}

bool Surface::is_container(const std::string& name) const {
  const auto is = [&](const char* type) { return api_.hierarchy().is_below(name, type); };
  return !name.empty() && (is("java/lang/Iterable") || is("java/util/Map") ||
                           callers::is_iterator(api_.hierarchy(), name));
}

bool Surface::has_room_for_objects() const {
  const auto takes_object = [](const classfile::Field& f) {
    const std::string type(f.type.class_name);
    return !f.flags.is_static() && !f.flags.is_synthetic() && !type.empty() &&
           !is_plain_value(type);
  };
  return std::ranges::any_of(api_.hierarchy().above_of(owner()), [&](const Klass* k) {
    return k->file != nullptr && std::ranges::any_of(k->file->fields, takes_object);
  });
}

bool Surface::is_plain_exception(const std::string& name) const {
  if (!inside_.contains(name) ||
      !api_.hierarchy().is_below(name, std::string(classfile::kThrowable)))
    return false;
  const ClassFile& c = *api_.find(name);
  const auto reaches_out = [&](const classfile::Instruction& i) {
    if (classfile::is_call(i.opcode))
      return called(c, i).owner.name != name && !is_of_the_runtime(called(c, i).owner.name);
    return i.opcode == Opcode::getstatic || i.opcode == Opcode::putstatic ||
           (classfile::is_within(i.opcode, Opcode::getfield, Opcode::putfield) &&
            field_of(c, i).owner.name != name);
  };
  return std::ranges::none_of(c.methods, [&](const classfile::Method& m) {
    return m.code && std::ranges::any_of(m.code->instructions, reaches_out);
  });
}

bool Surface::takes(const std::string& descriptor, const std::string& name) const {
  const std::string type = class_in(descriptor);
  return !type.empty() && type != kElement && type != classfile::kObject &&
         api_.hierarchy().is_below(name, type);
}

bool Surface::is_taken(const std::string& name, const Member& by) const {
  const std::vector<std::string>& operands = by.callable.operands;
  return std::any_of(operands.begin() + (by.callable.has_receiver() ? 1 : 0), operands.end(),
                     [&](const std::string& operand) { return takes(operand, name); });
}

bool Surface::is_inert(const std::string& name) const {
  const Uses uses = uses_of(name);
  return uses.members.empty() && uses.writable.empty() &&
         std::ranges::none_of(members_, [&](const Member& m) { return is_taken(name, m); });
}

bool Surface::has_writable_fields(const std::string& name) const {
  return !uses_of(name).writable.empty();
}

/// The constructor builds plain data that never meets another class of the structure.
bool Surface::is_idle_constructor(const Member& m) const {
  const std::string& name = m.callable.name.owner;
  const auto is_constructor = [&](const Member& other) {
    return other.callable.opcode == Opcode::invokespecial && other.owner == m.owner;
  };
  const auto is_link = [&](const Member& use) {
    const std::string type = class_in(use.callable.result);
    return use.method == nullptr &&
           (type == name || type == classfile::kObject || type == kElement);
  };
  return is_constructor(m) && !has_static_state_ &&
         std::ranges::all_of(uses_of(name).members, is_link) &&
         std::ranges::none_of(inside_,
                              [&](const auto& c) { return c != name && is_taken(c, m); }) &&
         std::ranges::none_of(members_, [&](const Member& other) {
           return !is_constructor(other) && is_taken(name, other);
         });
}

bool Surface::keeps_objects_apart() const {
  const auto has_constants = [&](const std::string& name) {
    const ClassFile& c = *api_.find(name);
    return c.flags.is_enum() &&
           std::ranges::any_of(c.fields, [](const auto& f) { return !f.flags.is_static(); });
  };
  return !has_static_state_ && std::ranges::none_of(inside_, [&](const std::string& name) {
    return has_constants(name) ||
           std::ranges::any_of(members_, [&](const Member& m) { return is_taken(name, m); });
  });
}

}  // namespace heapsum::closure
