// SPDX-License-Identifier: Apache-2.0
#include "abstract_models.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include <heapsum/classfile/constant_table.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/models/models.hpp>

#include "embedded.hpp"
#include "overlay.hpp"

namespace heapsum::models {

namespace {

constexpr std::string_view kCompiledPackage = "heapsum/models/", kModelSuffix = "Model";
constexpr std::string_view kStringReceiver = "(Ljava/lang/String;";
constexpr std::uint16_t kNativeFlag = 0x0100, kAllButFinal = 0xffef;

/// XModel replaces java.util.X. StringModel has no objects, and stays a class of its own.
std::string loaded_name(std::string_view compiled) {
  const std::string simple(compiled.substr(kCompiledPackage.size()));
  if (simple == "StringBuilderModel") return "java/lang/StringBuilder";
  if (simple == "StringModel" || !simple.ends_with(kModelSuffix))
    return std::string(kAbstractPackage) + simple;
  return "java/util/" + simple.substr(0, simple.size() - kModelSuffix.size());
}

struct AbstractCatalog {
  std::map<std::string, std::string> loaded_names{};
  std::map<std::string, const EmbeddedClass*, std::less<>> by_loaded_name{};
};

const AbstractCatalog& abstract_catalog() {
  static const AbstractCatalog all = [] {
    AbstractCatalog c;
    for (const EmbeddedClass& model : abstract_classes()) {
      c.loaded_names.emplace(model.name, loaded_name(model.name));
      c.by_loaded_name.emplace(loaded_name(model.name), &model);
    }
    return c;
  }();
  return all;
}

/// A model is read once and kept, since String shares the names in the code of its model.
std::shared_ptr<const classfile::ClassFile> renamed_model(std::string_view name) {
  static std::mutex mutex;
  static std::map<const EmbeddedClass*, std::shared_ptr<const classfile::ClassFile>> files;
  const AbstractCatalog& all = abstract_catalog();
  const auto model = all.by_loaded_name.find(name);
  if (model == all.by_loaded_name.end()) return nullptr;
  const std::lock_guard lock(mutex);
  auto& kept = files[model->second];
  if (kept) return kept;
  const std::string renamed = classfile::with_class_names(model->second->bytes, all.loaded_names);
  const std::vector<std::uint8_t> bytes(renamed.begin(), renamed.end());
  auto read = classfile::read_class(bytes, std::string(name) + ".class");
  HS_CHECK(read);
  classfile::ClassFile file = std::move(read).value();
  mark_members(file);
  // Lowering would offer these as classes of inputs.
  file.inner_classes.clear();
  // It also decides which subclasses it admits.
  file.permitted_subclasses.clear();
  if (has_abstract_model(name) && name.starts_with("java/util/")) file.flags.bits &= kAllButFinal;
  return kept = std::make_shared<const classfile::ClassFile>(std::move(file));
}

/// The receiver of an instance method is its first local variable, as is the first parameter of the model's static method.
const classfile::Method* model_of(const classfile::Method& m, const classfile::ClassFile& model) {
  const bool is_constructor = m.name == "<init>";
  const std::string descriptor =
      m.flags.is_static() || is_constructor
          ? std::string(m.descriptor)
          : std::string(kStringReceiver) + std::string(m.descriptor.substr(1));
  const auto at = std::ranges::find_if(model.methods, [&](const classfile::Method& other) {
    return (other.flags.is_public() || is_constructor) && other.name == m.name &&
           other.descriptor == descriptor;
  });
  return at == model.methods.end() ? nullptr : &*at;
}

/// Returns the class with the code of the model's methods. A string has no other code, so that none reads its representation.
std::shared_ptr<const classfile::ClassFile> with_methods_of(
    const classfile::ClassFile& model, const std::shared_ptr<const classfile::ClassFile>& library) {
  classfile::ClassFile overlay = model;
  overlay.fields.clear();
  overlay.methods.clear();
  // The copy has views into the library's class.
  const auto both = std::make_shared<
      std::pair<classfile::MadeClass, std::shared_ptr<const classfile::ClassFile>>>();
  both->second = library;
  classfile::MadeClass& merged = both->first;
  merged.file = *library;
  const bool is_string = library->name == classfile::kString;
  for (classfile::Method& m : merged.file.methods) {
    if (m.flags.is_bridge() || !(is_string || m.flags.is_static())) continue;
    if (const classfile::Method* modelled = model_of(m, model)) {
      classfile::Code& code = overlay.methods.emplace_back(m).code.emplace(modelled->code.value());
      code.local_variables.clear();
      code.local_signatures.clear();
    } else if (is_string) {
      // The flag also keeps the Javalite models away.
      m.flags.bits |= kNativeFlag | kModelFlag;
      m.code.reset();
    }
  }
  apply_overlay(merged, *library, overlay);
  return {both, &merged.file};
}

}  // namespace

bool has_abstract_model(std::string_view internal_name) {
  return !internal_name.starts_with(kAbstractPackage) &&
         abstract_catalog().by_loaded_name.contains(internal_name);
}

std::shared_ptr<const classfile::ClassFile> abstract_model(
    std::string_view name, const std::shared_ptr<const classfile::ClassFile>& library) {
  constexpr std::string_view kLang = "java/lang/";
  if (auto whole = renamed_model(name)) return whole;
  if (!library || !name.starts_with(kLang)) return library;
  const std::string simple(name.substr(kLang.size()));
  const auto methods = renamed_model(std::string(kAbstractPackage) + simple +
                                     (name == classfile::kString ? "Model" : "Functions"));
  return methods ? with_methods_of(*methods, library) : library;
}

}  // namespace heapsum::models
