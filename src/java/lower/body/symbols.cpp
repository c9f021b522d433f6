// SPDX-License-Identifier: Apache-2.0
#include "symbols.hpp"

#include <charconv>
#include <utility>

#include <fmt/format.h>

namespace heapsum::lower {

namespace {

// The name of a symbol is one of these and its number. No name of Javalite begins with them.
constexpr char kOwnerOfSymbol = '\1', kNameOfSymbol = '\2';

}  // namespace

syntax::ExprId HoleSite::add(syntax::Node node) const {
  world.program.exprs.push_back({std::move(node), where});
  return syntax::ExprId(world.program.exprs.size() - 1);
}

syntax::ExprId HoleSite::call(const Member& method,
                              std::span<const syntax::ExprId> arguments) const {
  const syntax::ExprId owner = add(syntax::Variable{method.owner});
  return add(syntax::Invoke{owner, method.name, {arguments.begin(), arguments.end()}});
}

Filler call_of(std::optional<Member> method) {
  if (!method) return {};
  return [called = *std::move(method)](const HoleSite& at) { return at.call(called, at.operands); };
}

Filler code_of(std::string javalite) {
  if (javalite.empty()) return {};
  return [text = std::move(javalite)](const HoleSite& at) {
    return at.world.methods.grafted(text, at.where);
  };
}

Member model_in(World& world, const ModelName& name) {
  std::string method = world.models.called(name.owner, name.name, name.descriptor);
  return {world.classes.home(name.owner).name, std::move(method)};
}

void bind_name(std::string& name, const std::vector<Binding>& bindings) {
  if (!name.starts_with(kOwnerOfSymbol) && !name.starts_with(kNameOfSymbol)) return;
  std::size_t number = 0;
  std::from_chars(name.data() + 1, name.data() + name.size(), number);
  const auto& member = std::get<Member>(bindings[number]);
  HS_CHECK(member.wrong.empty());
  name = name[0] == kOwnerOfSymbol ? member.owner : member.name;
}

Span bound_span(Span where, const std::vector<Binding>& bindings) {
  return where.end == 0 ? where : std::get<Span>(bindings[where.begin]);
}

SymbolId Symbols::add_new(const std::string& key, Resolver resolver) {
  const SymbolId id(resolvers_.size());
  by_key_.emplace(key, id);
  bindings_.push_back(resolver(world_, method_));
  resolvers_.push_back(std::move(resolver));
  return id;
}

Member Symbols::member_of(SymbolId symbol) const {
  const auto& bound = std::get<Member>(bindings_[symbol.index()]);
  const std::string number = std::to_string(symbol.index());
  return {kOwnerOfSymbol + number, kNameOfSymbol + number, bound.wrong, bound.takes_receiver};
}

std::string Symbols::type_name(const Type& type) {
  if (type.kind != Type::Kind::object) return world_.classes.type_name(type);
  const auto resolve = [type](World& w) { return Member{w.classes.type_name(type)}; };
  return member("type " + type.of, resolve).owner;
}

std::string Symbols::class_of_objects() {
  return member("objects", [](World& w) { return Member{w.classes.class_of_objects()}; }).owner;
}

Span Symbols::line(std::uint32_t number) {
  const SymbolId symbol = add(std::to_string(number), [number](World& w, const MethodPlace& in) {
    return w.places.span(*in.owner, number);
  });
  const auto begin = static_cast<std::uint32_t>(symbol.index());
  return {begin, begin + 1};
}

Member Symbols::field(const FieldPlace& place) {
  const MemberName name(place);
  return member(name.key("field"), [name](World& w) { return w.fields.field(name.field_in(w)); });
}

Member Symbols::call(const classfile::MethodRef& ref, CallKind kind) {
  const MemberName name(ref);
  return member(name.key("call" + std::to_string(static_cast<int>(kind))),
                [name, kind](World& w) { return w.calls.call(name.method(), kind); });
}

Member Symbols::constructor(const classfile::MethodRef& ref) {
  const MemberName name(ref);
  return member(name.key("new"), [name](World& w) { return w.calls.constructor(name.method()); });
}

Member Symbols::model(const ModelName& name) {
  return member(fmt::format("model {}.{}{}", name.owner, name.name, name.descriptor),
                [name](World& w) { return model_in(w, name); });
}

void Symbols::may_be_given(const std::string& type) {
  note("given " + type, [type](World& w) { w.stubs.may_be_given(type); });
}

std::string MemberName::key(std::string_view kind) const {
  std::string all;
  all.reserve(kind.size() + owner.size() + name.size() + descriptor.size() + 3);
  all.append(kind).append(" ").append(owner).append(".").append(name).append(";").append(
      descriptor);
  return all;
}

FieldPlace MemberName::field_in(World& world) const {
  return world.hierarchy.field(owner, name, descriptor).value();
}

classfile::MethodRef MemberName::method() const {
  return {{owner, classfile::parse_class_constant(owner).value()}, name, descriptor, {}, false};
}

}  // namespace heapsum::lower
