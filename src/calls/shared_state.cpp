// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/shared_state.hpp>

#include <algorithm>
#include <map>
#include <set>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::calls {

namespace {

using classfile::ClassFile;
using classfile::Field;
using classfile::Method;
using classfile::Opcode;

constexpr std::size_t kMostReachedMethods = 2000, kMostDisturbers = 24;

struct MethodInClass {
  const ClassFile* owner;
  const Method* method;
};

/// Keeps the order in which methods are added.
class MethodQueue {
 public:
  void add(const MethodInClass& one) {
    if (one.method->code && all_.size() < kMostReachedMethods && seen_.insert(one.method).second)
      all_.push_back(one);
  }
  std::optional<MethodInClass> next() {
    return at_ < all_.size() ? std::optional(all_[at_++]) : std::nullopt;
  }

 private:
  std::vector<MethodInClass> all_{};
  std::set<const Method*> seen_{};
  std::size_t at_ = 0;
};

class SharedState {
 public:
  SharedState(programs::Api& api, const std::string& of_class) : api_(api), class_(of_class) {
    MethodQueue reached;
    for (const ClassFile* c : api.nest(of_class))
      for (const auto& [owner, m] : api.methods(*c)) reached.add({owner, m});
    while (const auto at = reached.next())
      for (const classfile::Instruction& i : at->method->code->instructions) {
        if (const auto callee = callee_at(*at->owner, i)) {
          reached.add(*callee);
          add_state_of_enum(*callee->owner);
        }
        const auto place = field_at(*at->owner, i);
        if (!place) continue;
        add_state_of_enum(*place->owner->file);
        if (is_shared_state(*place->owner->file, *place->field)) {
          fields_.insert(place->field);
          holders_.insert(place->field->type.class_name);
        }
      }
  }

  std::vector<programs::Entry> disturbers(const std::vector<std::string>& classes) && {
    if (fields_.empty()) return {};
    for (const std::string& name : classes)
      if (const ClassFile* c = api_.find(name);
          c != nullptr && classfile::top_level(name) != class_)
        for (const Method& m : c->methods) index({c, &m});
    MethodQueue queue;
    for (const auto* users : {&writers_, &users_})
      for (const MethodInClass& one : *users) queue.add(one);
    std::vector<programs::Entry> all;
    for (auto at = queue.next(); at && all.size() < kMostDisturbers; at = queue.next()) {
      const auto [c, m] = as_called(*at);
      if (api_.is_open(*c, *m, programs::package_of(c->name)))
        all.push_back({std::string(c->name), std::string(m->name).append(m->descriptor)});
      for (const MethodInClass& caller : callers_[m]) queue.add(caller);
    }
    return all;
  }

 private:
  /// Callers name the method of an enum, and not that in the body of its constant.
  MethodInClass as_called(const MethodInClass& at) {
    const auto& super = at.owner->super_name;
    if (!at.owner->flags.is_enum() || !super) return at;
    const auto place =
        api_.hierarchy().method(std::string(*super), at.method->name, at.method->descriptor);
    if (!place || classfile::is_of_the_runtime(place->owner->name)) return at;
    return {place->owner->file, place->method};
  }

  std::optional<MethodInClass> callee_at(const ClassFile& c, const classfile::Instruction& i) {
    if (!is_call(i.opcode) || called(c, i).owner.type.is_array() ||
        classfile::is_of_the_runtime(called(c, i).owner.name))
      return {};
    const auto place = api_.hierarchy().method(called(c, i));
    if (!place || classfile::is_of_the_runtime(place->owner->name)) return {};
    return MethodInClass{place->owner->file, place->method};
  }

  std::optional<classfile::FieldPlace> field_at(const ClassFile& c,
                                                const classfile::Instruction& i) {
    if (!is_within(i.opcode, Opcode::getstatic, Opcode::putfield) ||
        classfile::is_of_the_runtime(field_of(c, i).owner.name))
      return {};
    return api_.hierarchy().field(field_of(c, i));
  }

  /// The constants of an enum are shared however the class gets them, and one with a body has a class of its own.
  void add_state_of_enum(const ClassFile& type) {
    if (!type.flags.is_enum() || !enums_.insert(&type).second) return;
    for (const ClassFile* c : api_.nest(classfile::top_level(std::string(type.name))))
      if (c == &type || c->super_name == type.name)
        for (const Field& f : c->fields)
          if (!f.flags.is_static() && is_shared_state(*c, f)) {
            fields_.insert(&f);
            holders_.insert({c->name, f.type.class_name});
          }
  }

  /// A method may change the object in a static field without naming the field, as the setter of a singleton does.
  void index(const MethodInClass& at) {
    const auto [c, m] = at;
    if (!m->code || m->name == "<clinit>") return;
    const bool is_of_holder =
        !m->flags.is_static() && m->name != "<init>" && holders_.contains(c->name);
    for (const classfile::Instruction& i : m->code->instructions) {
      if (const auto callee = callee_at(*c, i)) callers_[callee->method].push_back(at);
      const auto place = field_at(*c, i);
      const Field* f = place ? place->field : nullptr;
      if ((fields_.contains(f) && i.opcode == Opcode::putstatic) ||
          (i.opcode == Opcode::putfield && (is_of_holder || fields_.contains(f))))
        writers_.push_back(at);
      else if ((fields_.contains(f) && f->type.is_reference()) || is_of_holder)
        users_.push_back(at);
    }
  }

  programs::Api& api_;
  const std::string& class_;
  std::set<const Field*> fields_{};                 // that the class may read, and that may change
  std::set<std::string_view> holders_{};            // their types
  std::vector<MethodInClass> writers_{}, users_{};  // a user may change the object in a field
  std::set<const ClassFile*> enums_{};
  std::map<const Method*, std::vector<MethodInClass>> callers_{};
};

}  // namespace

bool is_shared_state(const ClassFile& owner, const Field& f) {
  return (f.flags.is_static() || owner.flags.is_enum()) && !f.flags.is_synthetic() &&
         !f.flags.is_enum() &&
         (!f.flags.is_final() || (f.type.is_reference() && f.descriptor != "Ljava/lang/String;"));
}

std::vector<programs::Entry> disturbers_of(programs::Api& api, const std::string& of_class,
                                           const std::vector<std::string>& classes) {
  return SharedState(api, of_class).disturbers(classes);
}

}  // namespace heapsum::calls
