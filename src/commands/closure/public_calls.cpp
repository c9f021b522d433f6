// SPDX-License-Identifier: Apache-2.0
// The part of a surface that differs for --inputs built: it has only the public calls, and the invariants.
#include <algorithm>

#include "surface.hpp"

namespace heapsum::closure {

using classfile::Opcode;

void Surface::keep_public_calls() {
  const auto is_new = [](const Member& m) {
    return is_twin(m.receiver) || is_twin(m.callable.name.owner);
  };
  std::erase_if(members_, [&](const Member& m) { return !is_new(m) && is_left_to_trust(m); });
  // Callers still use a member that the new version also calls itself.
  std::set<std::string> used;
  for (const Member& m : members_)
    if (!is_new(m)) used.insert(m.shown());
  std::erase_if(members_, [&](const Member& m) {
    return is_new(m) && !used.contains(m.shown()) && is_left_to_trust(m);
  });
  add_equals();
  add_protocol();
  for (const std::string& node : nodes_)
    if (!inside_.contains(node) &&
        std::ranges::any_of(members_, [&](const Member& m) { return is_taken(node, m); }))
      encapsulated_.insert("new " + drivers::short_name(node));
  for (const std::string& name : inside_)
    for (const classfile::Field& f : api_.find(name)->fields)
      if (f.flags.is_static() && !f.flags.is_final() && is_accessible(*api_.find(name), f.flags))
        encapsulated_.insert(fmt::format("{}.{}", drivers::short_name(name), f.name));
}

bool Surface::is_left_to_trust(const Member& m) {
  const auto left = [&](std::set<std::string>& list) {
    list.insert(m.shown());
    return true;
  };
  const classfile::MemberName& name = m.callable.name;
  if (m.method == nullptr) {
    const classfile::Field& f =
        *api_.hierarchy().field(name.owner, name.name, name.descriptor).value().field;
    const std::string type(f.type.class_name);
    // A caller can only write to an array of values. One of objects hands them out.
    const bool has_only_values =
        f.type.is_array() && (type.empty() || is_plain_value(type)) && !is_pair();
    // The constants of a class are arguments of its methods, unless they are sentinels.
    const bool is_constant =
        f.flags.is_static() && f.flags.is_final() && !f.type.is_array() && !is_node(type);
    return (has_only_values || (!f.flags.is_public() && !is_constant)) && left(encapsulated_);
  }
  if (name.name == "<init>" && is_node(name.owner))
    return is_idle_constructor(m) || left(encapsulated_);
  // Such a method neither builds nor gets a state, and is checked on its own.
  const std::string result(m.method->type->returns.value_or(classfile::FieldType{}).class_name);
  const auto is_inside = [&](const std::string& of) { return is_taken(of, m); };
  if (is_stateless(api_, *m.owner, *m.method) && !has_static_state_ && !is_inherited_anew(m) &&
      (result.empty() || is_plain_value(result)) && std::ranges::none_of(inside_, is_inside))
    return true;
  if (api_.access() == callers::Access::public_only &&
      !(m.method->flags.is_public() && callers::is_public(*api_.find(name.owner))))
    return left(helpers_);
  if (is_node(m.receiver) && !m.method->flags.is_public() &&
      callers::is_plain_setter(*m.owner, *m.method))
    return left(encapsulated_);
  return m.is_internal &&
         (m.receiver.empty() || is_owner(m.receiver) || m.method->flags.is_protected()) &&
         left(helpers_);
}

void Surface::add_protocol() {
  for (const std::string& name : held_)
    if (callers::is_iterator(api_.hierarchy(), name)) iterators_.insert(name);
  for (Member& m : members_)
    if (m.method != nullptr && is_iterator(m.receiver))
      m.protocol = callers::iterator_call(api_.hierarchy(), m.receiver, m.method->name,
                                          m.method->descriptor);
}

void Surface::describe_members() {
  const auto is_simple = [](const std::string& type) {
    const std::string name = class_in(type);
    return type.size() == 1 || name == kElement || is_plain_value(name);
  };
  const auto is_handle = [&](const std::string& name) {
    return !name.empty() && !classfile::is_of_the_runtime(name) && !is_owner(name) &&
           !is_container(name);
  };
  const bool has_default_constructor = std::ranges::any_of(members_, [&](const Member& m) {
    const classfile::MemberName& name = m.callable.name;
    return name.owner == owner() && name.name == "<init>" && name.descriptor == "()V";
  });
  for (Member& m : members_) {
    const drivers::Callable& c = m.callable;
    const std::string& name = c.name.name;
    const std::string result = class_in(c.result);
    const std::string_view type = m.method != nullptr ? m.method->descriptor : "";
    m.is_excluded = excludes(c.name.owner, name, type) ||
                    (!m.receiver.empty() && excludes(m.receiver, name, type)) ||
                    (m.owner != nullptr && excludes(std::string(m.owner->name), name, type));
    m.returns_no_handle = c.result.size() == 1 || is_plain_value(result);
    m.is_plain =
        !m.is_excluded && !m.is_internal && !analysis::is_among(name, "clone hashCode toString") &&
        (name != "<init>" || c.operands.empty() || !has_default_constructor) &&
        std::all_of(c.operands.begin() + (c.has_receiver() ? 1 : 0), c.operands.end(), is_simple) &&
        (m.returns_no_handle || result == classfile::kObject || result == kElement ||
         (c.has_receiver() ? analysis::is_among(name, "iterator keySet") || is_handle(result)
                           : is_owner(result)));
  }
}

const Member* Surface::test_before(const Member& m) const {
  if (!callers::is_move(m.protocol)) return nullptr;
  const auto test = std::ranges::find_if(members_, [&](const Member& other) {
    return other.receiver == m.receiver && other.callable.name.descriptor == "()Z" &&
           other.callable.name.name == callers::test_before(m.method->name) &&
           other.invariant.empty();
  });
  return test == members_.end() ? nullptr : &*test;
}

/// The argument of `equals` is no element, but an instance or a stranger.
void Surface::add_equals() {
  const std::string object = "Ljava/lang/Object;";
  std::vector<Member> with_instance;
  for (Member& m : members_) {
    if (m.callable.name.name != "equals" || m.callable.name.descriptor != "(" + object + ")Z")
      continue;
    with_instance.emplace_back(m).callable.operands.back() = fmt::format("L{};", m.receiver);
    m.callable.operands.back() = object;
    add_maker(m, 1, {{class_in(object), "<init>", "()V"}, Opcode::invokespecial, {}, object});
  }
  members_.insert(members_.end(), with_instance.begin(), with_instance.end());
}

/// The name is "m" or "C.m". The method has no parameter, or is static and takes the object.
void Surface::add_invariant(const std::string& name) {
  const std::size_t dot = name.rfind('.');
  const auto dotted = [](std::string text) {
    std::ranges::replace_if(
        text, [](char c) { return c == '/' || c == '$'; }, '.');
    return "." + text;
  };
  std::string given = name.substr(0, dot == std::string::npos ? 0 : dot);
  std::ranges::replace(given, '.', '/');
  const auto is_given = [&](const classfile::Klass* k) {
    return given.empty() || dotted(k->name).ends_with(dotted(given));
  };
  const auto add = [&](Opcode opcode, const classfile::ClassFile& c, const classfile::Method& m,
                       const std::string& receiver) {
    members_.push_back({.callable = callable_of(opcode, c.name, m),
                        .receiver = receiver,
                        .owner = &c,
                        .method = &m,
                        .invariant = name});
  };
  const std::string method = name.substr(dot + 1);
  for (const std::string& of : held_)
    if (const auto place = api_.hierarchy().method(of, method, "()Z");
        place && !place->method->flags.is_static() &&
        std::ranges::any_of(api_.hierarchy().above_of(of), is_given))
      add(place->owner->is_interface() ? Opcode::invokeinterface : Opcode::invokevirtual,
          *place->owner->file, *place->method, of);
  if (const classfile::ClassFile* c =
          api_.find(is_given(&api_.hierarchy().find(request_.owner)) ? request_.owner : given))
    for (const classfile::Method& m : c->methods)
      if (m.name == method && m.flags.is_static() && m.type->parameters.size() == 1 &&
          m.descriptor.ends_with(";)Z"))
        add(Opcode::invokestatic, *c, m, {});
}

}  // namespace heapsum::closure
