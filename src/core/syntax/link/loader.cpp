// SPDX-License-Identifier: Apache-2.0
#include "loader.hpp"

#include <algorithm>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/standard.hpp>

#include "arrays.hpp"
#include "check/expression_checker.hpp"

namespace heapsum::syntax {

namespace {

constexpr std::size_t kUsualClasses = 512, kUsualMethods = 2048;

}  // namespace

Loader::Loader(Program& program, Library& library)
    : program_(program),
      library_(library),
      classes_(program.classes, kUsualClasses),
      methods_(program.methods, kUsualMethods) {
  program.statics = add_class({"static", {}, {}, {}, Class::Kind::statics});
  const ClassId object = add_class({std::string(kObject), {}, {}, {}});
  at(object).built_in = true;
  at(object).concrete = {object};
  laid_out_.insert(object);
  by_name_[std::string(kObject)] = program.object = object;
  for (const StandardClass& standard : kStandardClasses) {
    program.standard.push_back(find_class(standard.name).value());
    lay_out(program.standard.back());
  }
  program.throwable = program.standard[0];
}

std::optional<ClassId> Loader::find_class(std::string_view name) const {
  const std::string key(name);
  if (const auto known = by_name_.find(key); known != by_name_.end()) return known->second;
  std::optional<ClassId> id;
  if (!element_of(name).empty())
    id = add_array(name);
  else if (auto found = library_.find_class(key))
    id = add_class(*std::move(found));
  return by_name_[key] = id;
}

ClassId Loader::add_class(Class c) const {
  const auto inherit = [&](Super& super) {
    super.resolved = find_class(super.name).value();
    const std::vector<ClassId>& more = at(super.resolved).is_a;
    c.is_a.insert(c.is_a.end(), more.begin(), more.end());
  };
  if (c.extends) inherit(*c.extends);
  std::ranges::for_each(c.interfaces, inherit);
  const ClassId id(program_.classes.size());
  c.is_a.push_back(id);
  if (program_.object) c.is_a.push_back(*program_.object);
  std::ranges::sort(c.is_a);
  c.is_a.erase(std::unique(c.is_a.begin(), c.is_a.end()), c.is_a.end());
  classes_.add(std::move(c));
  return id;
}

/// Arrays are covariant, so the new class may be a subtype or a supertype of an earlier one.
ClassId Loader::add_array(std::string_view name) const {
  Class array = array_class(name);
  for (Field& f : array.fields) resolve_field(f, *this, complaints_);
  const ClassId id = add_class(std::move(array));
  laid_out_.insert(id);
  at(id).concrete.push_back(id);
  const Type element = element_type(program_, id);
  if (element.kind != Type::Kind::object) return id;
  const auto relate = [&](ClassId sub, ClassId super) {
    if (!is_subclass(program_, element_type(program_, sub).of, element_type(program_, super).of))
      return;
    at(sub).is_a.insert(std::ranges::lower_bound(at(sub).is_a, super), super);
    at(super).concrete.push_back(sub);
  };
  for (const ClassId other : arrays_) {
    relate(id, other);
    relate(other, id);
  }
  arrays_.push_back(id);
  return id;
}

void Loader::lay_out(ClassId id) const {
  if (!laid_out_.insert(id).second) return;
  std::vector<Field> all;
  if (const auto super = at(id).extends) {
    lay_out(super->resolved);
    all = at(super->resolved).fields;
  }
  at(id).inherited = all.size();
  for (Field& f : library_.fields_of(at(id).name))
    resolve_field(all.emplace_back(std::move(f)), *this, complaints_);
  HS_CHECK(complaints_.empty());
  Class& c = at(id);
  c.fields = std::move(all);
  if (c.kind != Class::Kind::concrete) return;
  for (const ClassId super : c.is_a)
    if (super == id || (!c.is_stream && std::ranges::count(c.never_as, at(super).name) == 0))
      at(super).concrete.push_back(id);
}

void Loader::lay_out_input(Type type) const {
  if (type.kind != Type::Kind::object || !inputs_.insert(type.of).second) return;
  lay_out(type.of);
  for (const Field& f : at(type.of).fields)
    if (!f.is_ghost) lay_out_input(f.type.resolved);
}

std::optional<FieldSlot> Loader::find_field(ClassId in, std::string_view name) const {
  lay_out(in);
  const std::vector<Field>& all = at(in).fields;
  for (std::size_t slot = all.size(); slot-- > 0;)
    if (all[slot].name == name) return FieldSlot(slot);
  return {};
}

std::optional<FieldSlot> Loader::find_static(ClassId in, std::string_view name) const {
  const Member member(in, name);
  if (const auto known = statics_.find(member); known != statics_.end()) return known->second;
  auto found = library_.find_static(at(in).name, member.second);
  if (!found) return {};
  resolve_field(*found, *this, complaints_);
  if (!found->is_ghost) lay_out_input(found->type.resolved);
  found->name = at(in).name + "." + found->name;
  std::vector<Field>& all = at(program_.statics.value()).fields;
  all.push_back(*std::move(found));
  return statics_[member] = FieldSlot(all.size() - 1);
}

std::optional<MethodId> Loader::find_method(ClassId in, std::string_view name) const {
  const Member member(in, name);
  if (const auto known = called_.find(member); known != called_.end()) return known->second;
  auto found = library_.find_method(at(in).name, member.second);
  if (!found) return {};
  return called_[member] = declare(*std::move(found));
}

MethodId Loader::declare(Library::Declaration declaration) const {
  const MethodId id(program_.methods.size());
  if (const auto [known, is_new] = by_key_.try_emplace(declaration.key, id); !is_new)
    return known->second;
  Method& m = declaration.method;
  m.owner = find_class(declaration.owner).value();
  m.body = {};
  m.where = {};
  resolve(m.result, *this, complaints_);
  for (Parameter& parameter : m.parameters) resolve(parameter.type, *this, complaints_);
  HS_CHECK(complaints_.empty());
  at(m.owner).methods.push_back(id);
  keys_.push_back(declaration.key);
  methods_.add(std::move(m));
  return id;
}

}  // namespace heapsum::syntax
