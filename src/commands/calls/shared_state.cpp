// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/shared_state.hpp>

#include <algorithm>
#include <map>
#include <set>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::calls {

namespace {

using classfile::ClassFile;
using classfile::Field;
using classfile::MethodPlace;

constexpr std::size_t kMostReachedMethods = 2000, kMostDisturbers = 24;

class SharedState {
 public:
  SharedState(callers::Api& api, const std::string& of_class) : api_(api), class_(of_class) {
    std::vector<MethodPlace> methods;
    for (const ClassFile* c : api.nest(of_class))
      for (const auto& [owner, m] : api.methods(*c)) methods.push_back(api.place(*owner, *m));
    methods = api.calls().reached(methods, {analysis::kEvidentCalls, kMostReachedMethods}).found;
    for (const MethodPlace& m : methods) add_state_of_enum(*m.owner->file);
    const analysis::Effects all = own_effects(api.calls(), methods);
    for (const auto* accesses : {&all.reads, &all.writes})
      for (const auto& [at, place] : *accesses) {
        if (classfile::is_of_the_runtime(place.owner->name)) continue;
        add_state_of_enum(*place.owner->file);
        if (!is_shared_state(*place.owner->file, *place.field)) continue;
        fields_.insert(place.field);
        holders_.insert(place.field->type.class_name);
      }
  }

  std::vector<programs::Entry> disturbers(std::vector<std::string> classes) && {
    if (fields_.empty()) return {};
    std::erase_if(classes,
                  [&](const std::string& name) { return classfile::top_level(name) == class_; });
    analysis::CallGraph others(api_.hierarchy(), std::move(classes));
    for (const MethodPlace& m : others.methods()) index(m);
    writers_.insert(writers_.end(), users_.begin(), users_.end());
    std::vector<programs::Entry> all;
    for (const MethodPlace& one : others.reaching(writers_, analysis::kEvidentCalls)) {
      const auto [k, m] = as_called(one);
      const programs::Entry entry{k->name, std::string(m->name).append(m->descriptor)};
      if (all.size() < kMostDisturbers && std::ranges::count(all, entry) == 0 &&
          api_.is_open(*k->file, *m, callers::package_of(k->name)))
        all.push_back(entry);
    }
    return all;
  }

 private:
  /// Callers name the method of an enum, and not that in the body of its constant.
  MethodPlace as_called(const MethodPlace& at) {
    if (!at.owner->file->flags.is_enum()) return at;
    const auto place =
        api_.hierarchy().method(at.owner->super, at.method->name, at.method->descriptor);
    return place && !classfile::is_of_the_runtime(place->owner->name) ? *place : at;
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
  void index(const MethodPlace& at) {
    const auto [k, m] = at;
    if (m->name == "<clinit>") return;
    const bool is_of_holder =
        !m->flags.is_static() && m->name != "<init>" && holders_.contains(k->name);
    const analysis::Effects own = own_effects(api_.calls(), {at});
    const auto changes = [&](const analysis::FieldAccess& write) {
      return fields_.contains(write.place.field) ||
             (is_of_holder && !write.place.field->flags.is_static());
    };
    const auto gets_object = [&](const analysis::FieldAccess& read) {
      return fields_.contains(read.place.field) && read.place.field->type.is_reference();
    };
    if (std::ranges::any_of(own.writes, changes))
      writers_.push_back(at);
    else if (is_of_holder || std::ranges::any_of(own.reads, gets_object))
      users_.push_back(at);
  }

  callers::Api& api_;
  const std::string& class_;
  std::set<const Field*> fields_{};               // that the class may read, and that may change
  std::set<std::string_view> holders_{};          // their types
  std::vector<MethodPlace> writers_{}, users_{};  // a user may change the object in a field
  std::set<const ClassFile*> enums_{};
};

}  // namespace

bool is_shared_state(const ClassFile& owner, const Field& f) {
  return (f.flags.is_static() || owner.flags.is_enum()) && !f.flags.is_synthetic() &&
         !f.flags.is_enum() &&
         (!f.flags.is_final() || (f.type.is_reference() && f.descriptor != "Ljava/lang/String;"));
}

std::vector<programs::Entry> disturbers_of(callers::Api& api, const std::string& of_class,
                                           const std::vector<std::string>& classes) {
  return SharedState(api, of_class).disturbers(classes);
}

}  // namespace heapsum::calls
