// SPDX-License-Identifier: Apache-2.0
#include "abstract_models.hpp"

#include <algorithm>
#include <array>
#include <string>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>
#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

/// The class file versions of Java 17, 21 and 25, with which the tests compare the models.
constexpr std::array<std::uint16_t, 3> kModelledVersions{61, 65, 69};

/// A stub stands for classes that may have any methods.
bool has_only_identity(Hierarchy& hierarchy, const Klass& k) {
  const auto is_of_object = [&](std::string_view name, std::string_view descriptor) {
    const auto place = hierarchy.method(k.name, name, descriptor);
    return place && place->owner->name == kObject;
  };
  return !k.is_made() && !hierarchy.is_below(k.name, "java/lang/Comparable") &&
         is_of_object("equals", "(Ljava/lang/Object;)Z") && is_of_object("hashCode", "()I");
}

/// A model calls other methods of `this` than the JDK does, which a subclass would notice.
bool overrides_model(Hierarchy& hierarchy, const Klass& k) {
  if (models::has_abstract_model(k.name)) return false;
  const Klass* model = &hierarchy.find(k.super);
  while (model->file != nullptr && !models::has_abstract_model(model->name))
    model = &hierarchy.find(model->super);
  if (model->file == nullptr) return false;
  const auto overrides = [&](const classfile::Method& m) {
    // No model has the one hook that the JDK calls on its own.
    return !m.flags.is_static() && !m.flags.is_private() && m.name != "<init>" &&
           (m.name == "removeEldestEntry" || hierarchy.method(model->name, m.name, m.descriptor));
  };
  // An interface of the user may override a default method.
  return std::ranges::any_of(k.file->methods, overrides) ||
         !std::ranges::all_of(k.interfaces, classfile::is_of_the_runtime);
}

/// The models have the supertypes of Java 17. They lack the sequenced ones of Java 21, and the views that `reversed` returns.
bool uses_sequenced_collections(const MethodPlace& place) {
  const auto is_sequenced = [](std::string_view type) {
    return type.contains("java/util/Sequenced");
  };
  const auto names_one = [&](const classfile::Instruction& i) {
    const auto* operand = std::get_if<classfile::PoolOperand>(&i.operand);
    if (operand == nullptr) return false;
    const classfile::Constant& named = place.owner->file->pool[operand->constant];
    if (const auto* m = std::get_if<classfile::MethodRef>(&named))
      return is_sequenced(m->owner.name) || is_sequenced(m->descriptor) ||
             (m->name == "reversed" && !m->descriptor.ends_with("/Comparator;"));
    if (const auto* f = std::get_if<classfile::FieldRef>(&named))
      return is_sequenced(f->descriptor);
    const auto* c = std::get_if<classfile::ClassConstant>(&named);
    return c != nullptr && is_sequenced(c->name);
  };
  // The constants of an inherited method are not in the file of its owner.
  const bool is_declared = place.owner->file != nullptr &&
                           std::ranges::contains(place.owner->file->methods, place.method,
                                                 [](const classfile::Method& m) { return &m; });
  return is_sequenced(place.method->descriptor) ||
         (is_declared && place.method->code &&
          std::ranges::any_of(place.method->code->instructions, names_one));
}

std::string refusal_of_models(World& world, bool is_raw) {
  if (is_raw) return "the JDK's own code is checked";
  const classfile::ClassFile* object = world.hierarchy.object().file;
  if (object == nullptr || !std::ranges::contains(kModelledVersions, object->major_version))
    return "the abstract models describe only Java 17, 21 and 25";
  return {};
}

}  // namespace

void note_primitive(const Job& job, AbstractModels& models) {
  if (job.place.owner->name.starts_with(models::kAbstractPackage) &&
      job.place.method->flags.is_native())
    models.primitives.emplace(job.id, job.place.method->name);
  if (!classfile::is_of_the_runtime(job.place.owner->name) && uses_sequenced_collections(job.place))
    models.refusal = "the abstract models have no sequenced views";
}

AbstractModels completed(AbstractModels models, World& world, bool is_raw) {
  if (models.refusal.empty()) models.refusal = refusal_of_models(world, is_raw);
  models.of_identity.emplace(syntax::kObject);
  for (const std::string& name : world.classes.order())
    if (has_only_identity(world.hierarchy, world.classes.klass(name)))
      models.of_identity.insert(world.classes.home(name).name);
  for (const std::string& name : std::vector(world.classes.order()))
    if (overrides_model(world.hierarchy, world.classes.klass(name)))
      world.fields.added(name, "overrides-model!", "Z", false);
  const auto lowered_name = [&](const std::string& of) {
    return world.classes.has(of) && of != kObject ? world.classes.home(of).name : std::string();
  };
  for (const auto& [keys, values] : world.keys.types())
    models.declared.emplace_back(lowered_name(keys), lowered_name(values));
  return models;
}

}  // namespace heapsum::lower
