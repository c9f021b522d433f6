// SPDX-License-Identifier: Apache-2.0
// The ways into the program beside its non-private methods on objects of their own class.
#include <heapsum/classfile/overriding.hpp>

#include "parts.hpp"

namespace heapsum::assumptions {

namespace {

/// The instruction may tell an object of class `sub` from one of its superclass `of`.
bool tells_apart(OwnCode& code, const At& at, const std::string& sub, const std::string& of) {
  using classfile::Opcode;
  Hierarchy& hierarchy = code.hierarchy();
  if (at.op() == Opcode:: instanceof) {
    const std::string type(
        classfile::constant_of<classfile::ClassConstant>(at.in->file(), at.instruction()).name);
    return hierarchy.is_below(sub, type) && !hierarchy.is_below(of, type);
  }
  if (at.op() != Opcode::invokevirtual && at.op() != Opcode::invokeinterface) return false;
  const classfile::MethodRef& ref = at.called();
  const std::string owner(ref.owner.name);
  if (ref.name == "getClass") return at.is_on_this();
  const auto resolved = hierarchy.is_below(of, owner)
                            ? hierarchy.method(owner, ref.name, ref.descriptor)
                            : std::nullopt;
  const auto usual = resolved ? selected_method(hierarchy, of, *resolved) : std::nullopt;
  const auto other = usual ? selected_method(hierarchy, sub, *resolved) : std::nullopt;
  // An abstract method gets a stub, and the verdict says so.
  return other && usual->method->code && other->method != usual->method;
}

/// A caller who cannot name the method's class can still call it.
bool is_called_through_supertype(OwnCode& code, const classfile::Method& declared) {
  const OwnMethod* m = code.method(&declared);
  if (m == nullptr || declared.flags.is_synthetic() || declared.flags.is_private() ||
      declared.name.starts_with('<'))
    return false;
  const auto is_bridge = [](const At& call) {
    return call.in->is_root && call.in->place.method->flags.is_bridge();
  };
  return m->is_overriding || std::ranges::any_of(code.calls(*m), is_bridge);
}

}  // namespace

std::vector<std::string> Facts::other_receivers(const std::string& of,
                                                const classfile::Method& method) {
  OwnCode& code = parts_->code;
  const OwnMethod* entry = code.method(&method);
  std::vector<std::string> all;
  if (entry == nullptr || code.hierarchy().is_below(of, std::string(classfile::kEnum))) return all;
  for (const Klass* sub : code.subtypes(of)) {
    const auto selected = selected_method(code.hierarchy(), sub->name, entry->place);
    const bool inherits =
        selected && (selected->method == &method ||
                     is_visibility_bridge(*selected->owner->file, *selected->method));
    if (sub->name == of || sub->is_abstract() || !inherits) continue;
    const auto differs = [&](const OwnMethod* m) {
      for (std::size_t n = 0; n < m->code().size(); ++n)
        if (tells_apart(code, {m, n}, sub->name, of)) return true;
      return false;
    };
    if (std::ranges::any_of(code.reached_from({entry}), differs)) all.push_back(sub->name);
  }
  return all;
}

std::vector<HiddenEntry> Facts::hidden_entries() {
  OwnCode& code = parts_->code;
  std::map<std::size_t, HiddenEntry> found;
  const auto add = [&](const OwnMethod* m, bool has_captures) {
    found.try_emplace(m->id, HiddenEntry{m->place.owner->name, m->place.method, has_captures});
  };
  for (SiteId id = 0; id < parts_->escape.size(); ++id) {
    if (!parts_->escape.is_own(id) || !parts_->escape.is_returned(id)) continue;
    if (const OwnLambda* lambda = parts_->lambda(id)) {
      const std::size_t receivers = lambda->call == classfile::Opcode::invokestatic ? 0 : 1;
      for (const OwnMethod* body : code.callees(*lambda->target, lambda->call).own)
        if (!body->is_root) add(body, lambda->at.operands().size() > receivers);
      continue;
    }
    for (const Klass* k : code.hierarchy().above_of(parts_->escape.site(id).type)) {
      if (!code.is_own(k->name) || code.is_nameable(*k)) continue;
      const bool has_captures = std::ranges::any_of(
          k->file->fields, [](const auto& f) { return f.name.starts_with("val$"); });
      for (const classfile::Method& declared : k->file->methods)
        if (is_called_through_supertype(code, declared)) add(code.method(&declared), has_captures);
    }
  }
  std::vector<HiddenEntry> all;
  all.reserve(found.size());
  for (auto& [id, entry] : found) all.push_back(std::move(entry));
  return all;
}

std::set<std::string> Facts::assigned_from_outside(const std::string& of) {
  OwnCode& code = parts_->code;
  const auto is_inside = [&](const At& at) {
    return at.op() != classfile::Opcode::invokedynamic && at.in->place.owner->name == of &&
           !at.operands().empty() && at.is_on_this();
  };
  std::set<const OwnMethod*> outside;
  for (std::optional<std::size_t> known; known != outside.size();) {
    known = outside.size();
    for (const OwnMethod& m : code.methods())
      if (m.place.owner->name == of && m.place.method->flags.is_private() &&
          m.place.method->name != "<init>" && std::ranges::any_of(code.calls(m), [&](const At& at) {
            return !is_inside(at) || outside.contains(at.in);
          }))
        outside.insert(&m);
  }
  std::set<std::string> all;
  for (const classfile::Field& f : code.hierarchy().find(of).file->fields)
    if (!code.is_own(of) || std::ranges::any_of(code.stores(&f), [&](const At& at) {
          return !is_inside(at) || outside.contains(at.in);
        }))
      all.emplace(f.name);
  return all;
}

}  // namespace heapsum::assumptions
