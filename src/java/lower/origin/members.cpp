// SPDX-License-Identifier: Apache-2.0
// The origins of classes and fields.
#include <heapsum/lower/origin.hpp>

#include <algorithm>
#include <array>

#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

namespace {

constexpr auto kBookkeeping = std::to_array<std::string_view>(
    {"asked!",      "bytes!",      "coder!",           "count!",     "isScratch!",
     "bad-extent!", "cache-slot!", "counted!",         "entries!",   "isScanned!",
     "isValue!",    "numbering!",  "computing!",       "is-stale!",  "keys!",
     "looked-at!",  "made!",       "made-by-program!", "made-here!", "next-interned!",
     "number!",     "owner!",      "places!",          "shared!",    "without-null!"});

/// Empty if Java has no such type.
std::string array_name(const syntax::Program& program, const JavaNames& names,
                       syntax::Type element) {
  using Kind = syntax::Type::Kind;
  switch (element.kind) {
    case Kind::boolean: return "[Z";
    case Kind::integer: return "[I";
    case Kind::long_integer: return "[J";
    case Kind::byte: return "[B";
    case Kind::short_integer: return "[S";
    case Kind::character: return "[C";
    case Kind::float_number: return "[F";
    case Kind::double_number: return "[D";
    case Kind::null:
    case Kind::never: return {};
    case Kind::object: break;
  }
  const auto [role, name] = origin_of(program, names, element.of);
  if (name.empty()) return {};
  return role == ClassOrigin::Role::array ? "[" + name : "[L" + name + ";";
}

std::optional<FieldOrigin> recorded_origin(const JavaNames& names,
                                           const std::pair<std::string, std::string>& key) {
  using Role = FieldOrigin::Role;
  if (const auto at = names.stands_for.find(key); at != names.stands_for.end()) {
    if (at->second.name.empty()) return FieldOrigin{Role::pooled};
    return FieldOrigin{Role::stands_for, at->second.owner, at->second.name};
  }
  const auto at = names.fields.find(key);
  if (at == names.fields.end()) return {};
  return FieldOrigin{
      names.left_by_earlier_calls.contains(key) ? Role::initial_value : Role::declared,
      at->second.owner, at->second.name};
}

FieldOrigin static_origin(const JavaNames& names, const std::string& qualified) {
  using Role = FieldOrigin::Role;
  const std::size_t dot = qualified.find('.');
  const std::string name = qualified.substr(dot + 1);
  if (const auto known = recorded_origin(names, {qualified.substr(0, dot), name})) return *known;
  if (name == "oldest") return {Role::output};
  return {name == "plain!" ? Role::hash_order : Role::model};
}

}  // namespace

ClassOrigin origin_of(const syntax::Program& program, const JavaNames& names, syntax::ClassId of) {
  using Role = ClassOrigin::Role;
  if (syntax::is_array(program, of))
    return {Role::array, array_name(program, names, syntax::element_type(program, of))};
  const auto at = names.classes.find(program[of].name);
  if (at == names.classes.end()) return {program[of].is_stream ? Role::results : Role::generated};
  const std::string& name = at->second;
  for (const JavaNames::Stub& stub : names.stubs) {
    if (stub.name == name) return {Role::stub, name};
    if (name.starts_with(stub.name + "-")) return {Role::generated, name};
  }
  if (program[of].is_stream) return {Role::results, name};
  return {host_of_lambda(name).empty() ? Role::declared : Role::lambda, name};
}

FieldOrigin origin_of(const syntax::Program& program, const JavaNames& names, syntax::ClassId of,
                      syntax::FieldSlot slot) {
  using Role = FieldOrigin::Role;
  const std::string& name = program[of].fields[slot.index()].name;
  if (program[of].kind == syntax::Class::Kind::statics) return static_origin(names, name);
  for (const syntax::Class* c = &program[of];; c = &program[c->extends->resolved]) {
    if (const auto known = recorded_origin(names, {c->name, name})) return *known;
    if (!c->extends) break;
  }
  if (name == "identity-hash") return {Role::identity_hash};
  if (name.starts_with("has-read-")) return {Role::bookkeeping};
  return {std::ranges::count(kBookkeeping, name) > 0 ? Role::bookkeeping : Role::model};
}

}  // namespace heapsum::lower
