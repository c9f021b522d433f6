// SPDX-License-Identifier: Apache-2.0
#include "methods.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/overriding.hpp>

#include "models/graft.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

void Methods::declare(syntax::Method& m, const MethodPlace& place, bool is_constructor) {
  const classfile::Method& method = *place.method;
  const auto& returns = method.type->returns;
  m.result.name = is_constructor ? classes_.reach(place.owner->name).as.name
                  : returns      ? classes_.type_name(*returns)
                                 : "bool";
  for (const classfile::FieldType& type : method.type->parameters)
    m.parameters.push_back({{classes_.type_name(type), {}}, {}, {}});
  if (is_constructor) m.role = syntax::Method::Role::constructor;
  m.is_intrinsic = place.owner->name == "java/lang/HeapsumIntrinsics";
  if (method.flags.is_static())
    m.kind = syntax::Method::Kind::of_class;
  else if (method.flags.is_abstract())
    m.kind = syntax::Method::Kind::abstract;
}

Member Methods::request(const MethodPlace& place, const Request& how) {
  const std::string owner = classes_.home(place.owner->name).name;
  const std::string written = names_.of(how.key, how.wishes);
  const syntax::MethodId id(program_.methods.size());
  if (!requested_.try_emplace({place.owner, how.key}, id).second) return {owner, written, {}};
  syntax::Method m{};
  m.name = written;
  declare(m, place, how.is_constructor);
  program_.methods.push_back(std::move(m));
  classes_.home(place.owner->name).methods.push_back(id);
  if (how.is_missing) program_.methods.back().kind = syntax::Method::Kind::instance;
  jobs_.push_back({place, id, how.is_constructor, place.method->name == "<clinit>", how.is_missing,
                   how.is_own});
  jobs_.back().is_refused = how.is_refused;
  return {owner, written, {}};
}

Member Methods::request_constructor(const MethodPlace& place, const std::string& of) {
  return request(place, {fmt::format("{}.<init>{}", of, place.method->descriptor),
                         {"init-" + classes_.home(of).name},
                         true});
}

Member Methods::request_own(const MethodPlace& place) {
  const classfile::Method& m = *place.method;
  const std::string owner = classes_.home(place.owner->name).name;
  return request(place,
                 {.key = fmt::format("super {}.{}{}", place.owner->name, m.name, m.descriptor),
                  .wishes = {member_name(m.name) + "-of-" + owner},
                  .is_own = true});
}

Methods::Request Methods::usual(const MethodPlace& place) {
  const classfile::Method& m = *place.method;
  const std::string simple = member_name(m.name);
  const std::string own = simple + "-" + classes_.home(place.owner->name).name;
  const std::string key = fmt::format("{}{}", m.name, m.descriptor);
  if (m.flags.is_static() || m.flags.is_private()) {
    if (!is_stored_) return {fmt::format("{}.{}", place.owner->name, key), {simple, own}};
    // Each gets its class and a number, so that the form of a name does not tell which came first.
    names_.take(own);
    return {fmt::format("{}.{}", place.owner->name, key), {own}};
  }
  if (const Klass* top = introducing_class(hierarchy_, place))
    return {fmt::format("{}.{}", top->name, key), {own}};
  return {key, {simple}};
}

void Methods::call_on_objects(const std::string& of, const MethodPlace& named) {
  const classfile::Method& m = *named.method;
  call_on_objects(of, m.name, m.descriptor);
  // All that are below a class with an abstract method have one with a body.
  if (!m.code) call_on_objects(named.owner->name, m.name, m.descriptor);
}

void Methods::settle_calls(const Budget& budget) {
  const auto order = classes_.order();
  for (auto& [call, settled] : calls_) {
    if (settled == order.size()) continue;
    if (budget.is_expired()) return;
    const auto& [of, called, descriptor] = call;
    std::vector<bool>& is_receiver = receivers_[of];
    for (; settled < order.size(); ++settled) {
      const std::string& c = order[settled];
      if (settled == is_receiver.size())
        is_receiver.push_back(!classes_.klass(c).is_interface() && hierarchy_.is_below(c, of));
      if (!is_receiver[settled]) continue;
      const Klass& k = classes_.klass(c);
      const auto resolved = hierarchy_.method(of, called, descriptor);
      const auto place = resolved ? selected_method(hierarchy_, c, *resolved)
                                  : hierarchy_.method(c, called, descriptor);
      if (place && !place->method->flags.is_static() && !place->method->flags.is_private())
        implement(k, resolved.value_or(*place), *place);
    }
  }
}

syntax::MethodId Methods::id_of(const MethodPlace& place, const Request& how) {
  request(place, how);
  return requested_.at({place.owner, how.key});
}

syntax::MethodId Methods::selected_in(const Klass& k, const MethodPlace& resolved) {
  MethodPlace selected = selected_method(hierarchy_, k.name, resolved).value_or(resolved);
  if (selected.method->flags.is_static() || selected.method->flags.is_private())
    selected = resolved;
  const Request call = overriding(resolved, selected);
  return id_of(call.is_missing ? MethodPlace{&k, selected.method} : selected, call);
}

Methods::Request Methods::overriding(const MethodPlace& resolved, const MethodPlace& selected) {
  Request call = usual(resolved);
  // The interface's method has the name of a package-private one here, which `selected` must not override.
  const bool is_ambiguous =
      resolved.owner->is_interface() && introducing_class(hierarchy_, selected) != nullptr;
  call.is_missing =
      is_ambiguous || selected.method->flags.is_abstract();  // a path ends at the call
  return call;
}

/// A call that resolves to `resolved` runs `selected` on objects of the class.
void Methods::implement(const Klass& k, const MethodPlace& resolved, const MethodPlace& selected) {
  Request call = overriding(resolved, selected);
  call.is_refused = classes_.is_opaque(k.name)
                        ? selected.method->name != "getClass"
                        : selected.owner != &k && excludes_subclasses(selected.owner->name);
  if (call.is_refused || (call.is_missing && !k.is_abstract()))
    request({&k, selected.method}, call);
  if (!call.is_missing) request(selected, call);
}

void Methods::add_function(std::string_view in, const std::string& written,
                           const std::vector<classfile::FieldType>& parameters,
                           const std::string& result, const std::string& body) {
  std::vector<syntax::Parameter> all;
  for (const classfile::FieldType& type : parameters)
    all.push_back({{classes_.type_name(type), {}}, fmt::format("p{}", all.size()), {}});
  syntax::Method& m = add_method(in, written, result, body);
  m.kind = syntax::Method::Kind::of_class;
  m.parameters = std::move(all);
}

std::string Methods::of_model(const std::string& key, const ModelName& m,
                              const std::function<std::string(std::string_view)>& resolved) {
  std::string written = name(key, {m.name});
  if (!models_.insert(key).second) return written;
  const auto type = classfile::parse_method_descriptor(m.descriptor).value();
  const std::string body = resolved(model(m.owner, m.name, m.descriptor).value());
  add_function(m.owner, written, type.parameters,
               type.returns ? classes_.type_name(*type.returns) : "bool", body);
  return written;
}

syntax::Method& Methods::add_method(std::string_view in, const std::string& written,
                                    const std::string& result, const std::string& body) {
  texts_.push_back({syntax::MethodId(program_.methods.size()), std::string(in), body});
  classes_.home(std::string(in)).methods.emplace_back(program_.methods.size());
  syntax::Method& m = program_.methods.emplace_back();
  m.name = written;
  m.result.name = result;
  m.where = places_.model_span(std::string(in));
  return m;
}

syntax::ExprId Methods::grafted(const std::string& text, Span where) {
  return hierarchy_.path().derived<ParsedTexts>().graft(program_, text, where);
}

void Methods::add_texts(const Budget& budget) {
  for (const auto& [id, owner, text] : take_texts()) {
    if (budget.is_expired()) return;
    const syntax::ExprId body = grafted(text, program_[id].where);
    program_.methods[id.index()].body = body;
  }
}

Job Methods::next_job() {
  const Job job = jobs_.front();
  jobs_.pop_front();
  return job;
}

}  // namespace heapsum::lower
