// SPDX-License-Identifier: Apache-2.0
#include "contracts/frames.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "contracts/by_contract.hpp"

namespace heapsum::lower {

namespace {

constexpr std::string_view kPart = "heapsum/Jml$Part";

bool makes_part(const classfile::MethodRef& ref) {
  return ref.owner.name != "heapsum/Jml" && ref.type->returns &&
         ref.type->returns->class_name == kPart;
}

syntax::HeapPart part_named(std::string_view method) {
  if (method.starts_with("field$")) return syntax::HeapPart::field;
  if (method.starts_with("fields$") || method.starts_with("objects$"))
    return syntax::HeapPart::fields;
  return method.starts_with("element$") ? syntax::HeapPart::element : syntax::HeapPart::elements;
}

std::string variable_of(const Value& v) { return std::get<syntax::Variable>(v.node).name; }

/// Adds to the claim that no call by contract has assigned all objects of a class, but for the exempt ones.
syntax::ExprId with_none_marked(const HoleSite& at, const std::vector<std::string>& exempt) {
  syntax::ExprId claim = at.operands[0];
  for (const std::string& marked : marked_classes(at.world)) {
    const auto covers = [&](const std::string& of) {
      return at.world.hierarchy.is_below(marked, of);
    };
    if (std::ranges::any_of(exempt, covers)) continue;
    const std::string unmarked = fmt::format("(not {})", is_marked(at.world, marked));
    claim = at.add(syntax::And{code_of(unmarked)(at), claim});
  }
  return claim;
}

}  // namespace

bool Frames::instruction(const classfile::Instruction& i, const classfile::MethodRef& ref) {
  if (ref.owner.name == "heapsum/Jml" && ref.name == "asserted") return asserted(), true;
  if (ref.owner.name == "heapsum/Jml" && ref.name == "passOn")
    return stack_.drop(stack_.pop()), true;
  const bool asks = ref.owner.name == "heapsum/Jml" && ref.name == "unchanged";
  if (!asks && !makes_part(ref)) return false;
  if (!asks) return part(ref, i.opcode != classfile::Opcode::invokestatic), true;
  stack_.drop(stack_.pop());
  const Value claim =
      expr_.made(kBoolean, Value::How::effect, syntax::Unchanged{std::exchange(parts_, {})}, {});
  const auto resolve = [exempt = std::exchange(classes_, {})](World&) -> Filler {
    return [exempt](const HoleSite& at) { return with_none_marked(at, exempt); };
  };
  stack_.push(expr_.through(
      method_.symbols.hole(fmt::format("frame {} {}", i.pc, expr_.is_last_pass()), resolve),
      claim));
  return true;
}

/// javac's own assertion behind it cannot fail any more.
void Frames::asserted() {
  const syntax::ExprId condition = expr_.fitted(stack_.pop(), {Type::Kind::boolean});
  stack_.emit(expr_.add(syntax::Assert{condition}));
  stack_.push(expr_.constant({Type::Kind::boolean}, syntax::Boolean{true}));
}

/// "field$4$next" of the parts before it and the object.
void Frames::part(const classfile::MethodRef& ref, bool on_object) {
  syntax::Exempt made{
      .part = part_named(ref.name), .object = {}, .field = {}, .index = {}, .where = {}};
  if (made.part == syntax::HeapPart::element) made.index = variable_of(stack_.copied(stack_.pop()));
  const Type of = type_of(ref.type->parameters[1]);
  if (made.part == syntax::HeapPart::field) {
    const std::string_view behind = std::string_view(ref.name).substr(6);
    name_field(made, of.of, behind.substr(behind.find('$') + 1));
  }
  if (ref.name.starts_with("objects$")) {
    made.object = method_.symbols.type_name(of);
    made.of_class = true;
    classes_.push_back(of.of);
  }
  Value object = expr_.coerced(stack_.pop(), of);
  object.type = of;
  if (!made.of_class) made.object = variable_of(stack_.copied(object));
  stack_.drop(stack_.pop());
  if (on_object) stack_.pop();
  parts_.push_back(std::move(made));
  stack_.push(expr_.constant({Type::Kind::null}, syntax::Null{}));
}

/// As Java finds it: the nearest of that name.
void Frames::name_field(syntax::Exempt& part, const std::string& in, std::string_view name) {
  for (const Klass* k = &method_.hierarchy.find(in); k->file != nullptr;
       k = &method_.hierarchy.find(k->super))
    for (const classfile::Field& f : k->file->fields) {
      if (f.name != name) continue;
      const Member member = method_.symbols.field({k, &f});
      part.field = member.name;
      part.of_class = f.flags.is_static();
      if (part.of_class) part.object = member.owner;
      return;
    }
}

}  // namespace heapsum::lower
