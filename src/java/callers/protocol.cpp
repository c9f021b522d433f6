// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/protocol.hpp>

#include <algorithm>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/callers/structures.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::callers {

bool is_iterator(classfile::Hierarchy& classes, const std::string& name) {
  return !name.empty() && (classes.is_below(name, "java/util/Iterator") ||
                           classes.is_below(name, "java/util/Enumeration"));
}

IteratorCall iterator_call(std::string_view name, std::string_view descriptor) {
  if (!descriptor.starts_with('(')) return IteratorCall::query;
  const IteratorCall rest =
      name.starts_with("has") || !ends_iteration(name) ? IteratorCall::query : IteratorCall::other;
  if (!descriptor.starts_with("()")) {
    if (name != "set" && name != "add") return rest;
    const auto type = classfile::parse_method_descriptor(descriptor);
    if (!type || type->parameters.size() != 1) return rest;
    return name == "set" ? IteratorCall::replaces : IteratorCall::inserts;
  }
  if (analysis::is_among(name, "nextIndex previousIndex")) return IteratorCall::query;
  if (name == "remove") return IteratorCall::removes;
  if (name == "previous") return IteratorCall::retreats;
  if (analysis::is_among(name, "next nextInt nextLong nextDouble nextElement"))
    return IteratorCall::advances;
  if (descriptor == "()Z" && analysis::is_among(name, "hasNext hasMoreElements"))
    return IteratorCall::tests_next;
  return descriptor == "()Z" && name == "hasPrevious" ? IteratorCall::tests_previous : rest;
}

/// The `next` of a PrimitiveIterator calls them, so there hasNext has to speak for them in any case.
IteratorCall iterator_call(classfile::Hierarchy& classes, const std::string& iterator,
                           std::string_view name, std::string_view descriptor) {
  const IteratorCall call = iterator_call(name, descriptor);
  if (call != IteratorCall::advances || !analysis::is_among(name, "nextInt nextLong nextDouble"))
    return call;
  const std::string type(name.substr(std::string_view("next").size()));
  const auto test = classes.method(iterator, "hasNext" + type, "()Z");
  const bool has_own_test = test && !test->method->flags.is_private() &&
                            !classes.is_below(iterator, "java/util/PrimitiveIterator$Of" + type);
  return has_own_test ? IteratorCall::other : call;
}

bool IteratorUse::continues_loop(IteratorCall call) const {
  if (call == IteratorCall::removes) return loop == Loop::at_element;
  return loop != Loop::left && (call == IteratorCall::tests_next || call == IteratorCall::advances);
}

bool IteratorUse::allows(IteratorCall call) const {
  if (is_move(call)) return call == IteratorCall::advances ? has_next : has_previous;
  return !needs_element(call) || element != Element::none;
}

IteratorUse IteratorUse::after(IteratorCall call, End end) const {
  IteratorUse next = *this;
  if (continues_loop(call) && !end.throws)
    next.loop = call == IteratorCall::advances ? Loop::at_element : Loop::before_element;
  else if (call != IteratorCall::query || end.writes)
    next.loop = Loop::left;
  switch (call) {
    case IteratorCall::query: break;
    case IteratorCall::tests_next: next.has_next = end.may_be_true; break;
    case IteratorCall::tests_previous: next.has_previous = end.may_be_true; break;
    case IteratorCall::advances: return {.loop = next.loop};
    case IteratorCall::retreats: return {.has_retreated = true};
    case IteratorCall::replaces: next.element = std::min(element, Element::replaced); break;
    case IteratorCall::removes:
      (has_retreated ? next.has_next : next.has_previous) = false;
      [[fallthrough]];
    case IteratorCall::inserts:
      if (!end.throws) next.element = Element::none;
      break;
    case IteratorCall::other:
      // It may have moved the iterator.
      if (end.writes) return {};
  }
  return next;
}

bool ends_iteration(std::string_view method) {
  return !is_listed(method, analysis::JdkMethod::reads);
}

std::string_view test_before(std::string_view move) {
  if (move == "previous") return "hasPrevious";
  return move == "nextElement" ? "hasMoreElements" : "hasNext";
}

bool is_plain_setter(const classfile::ClassFile& c, const classfile::Method& m) {
  using classfile::Opcode;
  const auto only_moves = [&](const classfile::Instruction& i) {
    const Opcode op = family(i.opcode);
    return is_within(op, Opcode::iload, Opcode::aload) || op == Opcode::return_ ||
           (op == Opcode::putfield && field_of(c, i).owner.name == c.name);
  };
  return m.code && !m.flags.is_static() && m.name != "<init>" && m.code->instructions.size() > 1 &&
         std::ranges::all_of(m.code->instructions, only_moves);
}

bool is_plain_getter(const classfile::Method& m) {
  using classfile::Opcode;
  return m.code && !m.flags.is_static() && m.type->parameters.empty() &&
         m.code->instructions.size() == 3 &&
         family(m.code->instructions[0].opcode) == Opcode::aload &&
         m.code->instructions[1].opcode == Opcode::getfield;
}

std::set<std::string> nodes_allocated_by(Api& api, const std::string& owner) {
  std::set<std::string> nodes = nodes_of(api, owner);
  if (nodes.contains(owner)) return {};
  std::vector<classfile::MethodPlace> code;
  for (const classfile::ClassFile* c : api.nest(owner))
    for (const auto& [in, m] : api.methods(*c))
      if (m->name != "main" && m->name != "<init>" && m->name != "<clinit>")
        code.push_back(api.place(*in, *m));
  const analysis::Effects all = own_effects(api.calls(), code);
  std::erase_if(nodes, [&](const std::string& node) { return !all.allocated.contains(node); });
  return nodes;
}

}  // namespace heapsum::callers
