// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/view.hpp>

#include <algorithm>
#include <cctype>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/java/literal.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::java {

using syntax::ClassId;
using syntax::ExprId;
using syntax::FieldSlot;

classfile::TypeKind kind_of(syntax::Type::Kind kind) {
  using classfile::TypeKind;
  switch (kind) {
    case syntax::Type::Kind::boolean: return TypeKind::boolean;
    case syntax::Type::Kind::integer: return TypeKind::int_;
    case syntax::Type::Kind::long_integer: return TypeKind::long_;
    case syntax::Type::Kind::byte: return TypeKind::byte;
    case syntax::Type::Kind::short_integer: return TypeKind::short_;
    case syntax::Type::Kind::character: return TypeKind::char_;
    case syntax::Type::Kind::float_number: return TypeKind::float_;
    case syntax::Type::Kind::double_number: return TypeKind::double_;
    case syntax::Type::Kind::null:
    case syntax::Type::Kind::object:
    case syntax::Type::Kind::never: break;
  }
  return TypeKind::reference;
}

std::string primitive_name(syntax::Type::Kind kind) {
  return classfile::java_name(classfile::FieldType{kind_of(kind), 0, "Object"});
}

JavaView::JavaView(const syntax::Program& program, const lower::JavaNames& names,
                   std::set<std::string> libraries)
    : program_(program), names_(names), libraries_(std::move(libraries)) {
  for (const auto& [lowered, name] : names.classes) lowered_classes_.emplace(name, lowered);
  for (const auto& [lowered, member] : names.fields)
    field_names_.emplace(lowered.second, member.name);
}

std::string JavaView::entry() const {
  return type(program_.entry_owner) + "." +
         (program_.entry_called.empty() ? names_.entry_method : program_.entry_called);
}

bool JavaView::is_entry_void() const {
  return names_.entry_descriptor.ends_with(")V") && names_.entry_method != "<init>";
}

bool JavaView::is_about_jdk() const { return classfile::is_of_the_runtime(names_.entry_owner); }

std::string_view JavaView::internal_name(ClassId of) const {
  const auto at = names_.classes.find(program_[of].name);
  return at == names_.classes.end() ? std::string_view() : at->second;
}

bool JavaView::extends(ClassId of, std::string_view name) const {
  return internal_name(of) == name || std::ranges::any_of(program_[of].is_a, [&](ClassId super) {
           return internal_name(super) == name;
         });
}

const Layout* JavaView::layout(ClassId of) const {
  if (const Layout* own = layout_of(internal_name(of))) return own;
  return extends(of, kEnum) ? layout_of(kEnum) : nullptr;
}

/// A class has as much of its qualified name as lowering needed to tell it from the others.
std::string JavaView::class_text(const std::string& name) const {
  if (!lower::host_of_lambda(name).empty()) return "lambda";
  const std::size_t package = name.rfind('/') + 1;
  std::string text = name;
  std::size_t simple = package;
  for (std::size_t at = package + 1; at + 1 < name.size(); ++at) {
    if (name[at] != '$') continue;
    const auto next = static_cast<unsigned char>(name[at + 1]);
    const bool is_nested =
        std::isupper(next) != 0 ||
        (std::isdigit(next) == 0 && lowered_classes_.contains(name.substr(0, at)));
    if (!is_nested) continue;
    text[at] = '.';
    simple = at + 1;
  }
  std::ranges::replace(text, '/', '.');
  const auto lowered = lowered_classes_.find(name);
  if (lowered == lowered_classes_.end() || names_.are_shared) return text.substr(simple);
  const std::size_t kept = lower::kept_characters(lowered->second);
  if (kept <= name.size() - simple) return text.substr(simple);
  return kept <= name.size() - package ? text.substr(package) : text;
}

std::string JavaView::type(syntax::Type of) const {
  return of.kind == syntax::Type::Kind::object ? type(of.of) : primitive_name(of.kind);
}

std::string JavaView::type(ClassId of) const {
  if (syntax::is_array(program_, of)) return type(syntax::element_type(program_, of)) + "[]";
  const std::string name(internal_name(of));
  return name.empty() ? "Object" : class_text(name);
}

std::string JavaView::type(const std::string& lowered) const {
  const auto at = names_.classes.find(lowered);
  return at == names_.classes.end() ? lower::source_type(lowered) : class_text(at->second);
}

JavaField JavaView::by_origin(ClassId of, FieldSlot slot) const {
  using Role = JavaField::Role;
  using Origin = lower::FieldOrigin::Role;
  const auto [role, owner, name] = lower::origin_of(program_, names_, of, slot);
  switch (role) {
    case Origin::declared: return {Role::declared, owner, name, name};
    case Origin::initial_value: return {Role::initial_value, owner, name, name};
    case Origin::stands_for:
      return {.role = Role::stands_for, .text = class_text(owner) + "." + name};
    case Origin::pooled: return {Role::pooled};
    case Origin::output:
    case Origin::identity_hash:
    case Origin::hash_order:
    case Origin::bookkeeping:
    case Origin::model: break;
  }
  return {};
}

JavaField JavaView::results_field(syntax::Type of) const {
  const std::string_view list =
      of.kind == syntax::Type::Kind::object ? internal_name(of.of) : std::string_view();
  if (list.empty()) return {};
  for (const lower::JavaNames::Unknown& unknown : names_.unknown)
    if (unknown.list == list)
      return {.role = JavaField::Role::results,
              .text = class_text(unknown.owner) + "." + unknown.method};
  for (const lower::JavaNames::Stub& stub : names_.stubs)
    for (const lower::JavaNames::Answer& answer : stub.answers)
      if (answer.list == list) return {.role = JavaField::Role::results, .text = answer.method};
  return {};
}

bool JavaView::is_result_list(ClassId of) const {
  return results_field({syntax::Type::Kind::object, of}).role == JavaField::Role::results;
}

JavaField JavaView::look_up(ClassId of, FieldSlot slot) const {
  const syntax::Class& holder = program_[of];
  const syntax::Field& declared = holder.fields[slot.index()];
  if (declared.is_gap()) return {};
  if (JavaField results = results_field(declared.type.resolved);
      results.role == JavaField::Role::results && !is_result_list(of))
    return results;
  if (holder.kind == syntax::Class::Kind::statics) {
    JavaField found = by_origin(of, slot);
    if (!found.name.empty()) found.text = class_text(found.owner) + "." + found.name;
    return found;
  }
  if (holder.kind == syntax::Class::Kind::family) {
    for (std::size_t i = 0; i < program_.classes.size(); ++i)
      if (const ClassId member(i);
          member != of && program_[member].family == of && syntax::has_slot(program_, member, slot))
        return field(member, slot);
    return {};
  }
  return by_origin(of, slot);
}

const std::vector<JavaField>& JavaView::fields(ClassId of) const {
  if (const auto known = fields_.find(of); known != fields_.end()) return known->second;
  std::vector<JavaField> all;
  all.reserve(program_[of].fields.size());
  for (std::size_t i = 0; i < program_[of].fields.size(); ++i)
    all.push_back(look_up(of, FieldSlot(i)));
  if (!program_[of].is_made()) {
    // A subclass may declare a field with the name of an inherited one.
    std::set<std::string> taken;
    for (std::size_t i = all.size(); i-- > 0;) {
      JavaField& one = all[i];
      if (one.role == JavaField::Role::declared && !taken.insert(one.name).second)
        one.text += " (" + class_text(one.owner) + ")";
    }
  }
  return fields_.emplace(of, std::move(all)).first->second;
}

JavaField JavaView::field(ClassId of, FieldSlot slot) const {
  if (syntax::is_array(program_, of))
    return {.role = JavaField::Role::declared, .text = syntax::field_name(program_, of, slot)};
  const std::vector<JavaField>& all = fields(of);
  return slot.index() < all.size() ? all[slot.index()] : JavaField{};
}

std::optional<FieldSlot> JavaView::slot(ClassId of, std::string_view name) const {
  if (name.empty() || syntax::is_array(program_, of)) return {};
  const std::vector<JavaField>& all = fields(of);
  const auto at = std::ranges::find(all, name, &JavaField::name);
  if (at == all.end()) return {};
  return FieldSlot(static_cast<std::size_t>(at - all.begin()));
}

std::string JavaView::field_named(const std::string& lowered) const {
  if (const auto at = field_names_.find(lowered); at != field_names_.end()) return at->second;
  return lowered == "length" ? lowered : std::string();
}

/// A constant with a body has a subclass of its enum.
std::optional<ClassId> JavaView::enum_of(ClassId of) const {
  if (program_[of].kind == syntax::Class::Kind::family) {
    const auto member = std::ranges::find_if(program_.classes, [&](const syntax::Class& c) {
      return c.family == of && c.kind == syntax::Class::Kind::concrete;
    });
    if (member == program_.classes.end()) return {};
    of = ClassId(static_cast<std::size_t>(member - program_.classes.begin()));
  }
  while (const auto& super = program_[of].extends) {
    if (internal_name(super->resolved) == kEnum) return of;
    of = super->resolved;
  }
  return {};
}

std::string JavaView::constant(ClassId of, std::int64_t ordinal) const {
  const std::optional<ClassId> type_of_constant = enum_of(of);
  if (!type_of_constant) return {};
  if (!constants_) {
    constants_.emplace();
    for (const lower::NamedOrdinal& made : lower::constructor_calls_with_ordinals(program_))
      if (const std::optional<ClassId> in = enum_of(made.of))
        constants_->emplace(std::pair(*in, made.ordinal),
                            type(*in) + "." + escaped(made.name, Style::report));
  }
  const auto at = constants_->find({*type_of_constant, ordinal});
  return at == constants_->end() ? std::string() : at->second;
}

bool JavaView::is_users(std::string_view name) const {
  if (name.empty() || name.starts_with("heapsum/")) return false;
  return classfile::is_of_the_runtime(name) ? is_about_jdk()
                                            : !libraries_.contains(std::string(name));
}

/// Two kinds of array have the size of a collection, so there the bound limits the input: the result of toArray, and the array of
/// nodes that the model of a hash table allocates for just that purpose.
bool JavaView::is_capacity(ExprId at) const {
  const auto* array = std::get_if<syntax::NewArray>(&program_[at].node);
  if (array == nullptr || is_users(at)) return false;
  for (const syntax::Method& m : program_.methods) {
    if (!m.name.starts_with("toArray") && m.name != "class-new-array") continue;
    for (std::vector<ExprId> pending{m.body}; !pending.empty();) {
      const ExprId next = pending.back();
      if (next == at) return false;
      pending.pop_back();
      for (const ExprId part : syntax::children(program_[next].node)) pending.push_back(part);
    }
  }
  const syntax::Type element = syntax::element_type(program_, array->type.resolved.of);
  const std::string_view of =
      element.kind == syntax::Type::Kind::object ? internal_name(element.of) : "";
  return !(lower::is_in_model(program_, at) && of.starts_with("java/util/") &&
           (of.ends_with("$Node") || of.ends_with("$Entry")));
}

bool JavaView::is_users(ExprId at) const {
  if (users_.empty()) {
    users_.resize(program_.exprs.size());
    std::vector<ExprId> pending;
    for (const syntax::Method& method : program_.methods)
      if (method.kind != syntax::Method::Kind::abstract && is_users(internal_name(method.owner)) &&
          !lower::is_in_model(program_, method.body))
        pending.push_back(method.body);
    while (!pending.empty()) {
      const ExprId next = pending.back();
      pending.pop_back();
      users_[next.index()] = true;
      for (const ExprId part : syntax::children(program_[next].node)) pending.push_back(part);
    }
  }
  return at.index() < users_.size() && users_[at.index()];
}

}  // namespace heapsum::java
