// SPDX-License-Identifier: Apache-2.0
#include "abstract_models.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>
#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

constexpr std::uint16_t kMajorOfJava17 = 61;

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

std::string refusal_of_models(World& world, bool is_raw) {
  if (is_raw) return "the JDK's own code is checked";
  const classfile::ClassFile* object = world.hierarchy.object().file;
  if (object == nullptr || object->major_version != kMajorOfJava17)
    return "the abstract models describe only Java 17";
  return {};
}

}  // namespace

void note_primitive(const Job& job, AbstractModels& models) {
  if (job.place.owner->name.starts_with(models::kAbstractPackage) &&
      job.place.method->flags.is_native())
    models.primitives.emplace(job.id, job.place.method->name);
}

AbstractModels completed(AbstractModels models, World& world, bool is_raw) {
  models.refusal = refusal_of_models(world, is_raw);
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
