// SPDX-License-Identifier: Apache-2.0
#include <heapsum/models/models.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/classfile/constant_table.hpp>
#include <heapsum/classfile/read.hpp>

#include "abstract_models.hpp"
#include "embedded.hpp"
#include "overlay.hpp"

namespace heapsum::models {

namespace {

using classfile::ClassFile;
using SharedClass = std::shared_ptr<const ClassFile>;

/// Returns p/C$Inner for p/C_Topic$Inner. An anonymous class keeps its name: the library may have one of that number.
std::string target_of(std::string_view model) {
  const std::size_t topic = model.find('_'), inner = std::min(model.find('$'), model.size());
  const bool is_anonymous = model.find_first_of("123456789", inner) == model.rfind('$') + 1;
  std::string name(model);
  return topic > inner || is_anonymous ? name : name.erase(topic, inner - topic);
}

struct Catalog {
  std::multimap<std::string, const EmbeddedClass*, std::less<>> by_target{};
  std::map<std::string, std::string> targets_of_overlays{};
};

const Catalog& catalog() {
  static const Catalog all = [] {
    Catalog c;
    for (const EmbeddedClass& model : embedded_classes()) {
      const std::string target = target_of(model.name);
      c.by_target.emplace(target, &model);
      if (target != model.name) c.targets_of_overlays.emplace(model.name, target);
    }
    return c;
  }();
  return all;
}

ClassFile read_model(const EmbeddedClass& model) {
  const std::string renamed =
      classfile::with_class_names(model.bytes, catalog().targets_of_overlays);
  const std::vector<std::uint8_t> bytes(renamed.begin(), renamed.end());
  auto read = classfile::read_class(bytes, std::string(model.name) + ".class");
  HS_CHECK(read);
  return std::move(read).value();
}

/// A model is read once and kept, since it owns the names of the classes that it is merged into.
const ClassFile& file_of(const EmbeddedClass& model) {
  static std::mutex mutex;
  static std::map<const EmbeddedClass*, ClassFile> files;
  const std::lock_guard lock(mutex);
  const auto at = files.find(&model);
  return at != files.end() ? at->second : files.emplace(&model, read_model(model)).first->second;
}

std::vector<const EmbeddedClass*> models_of(std::string_view name, Selection selection) {
  std::vector<const EmbeddedClass*> all;
  for (auto [at, end] = catalog().by_target.equal_range(name); at != end; ++at)
    if (selection == Selection::all || at->second->is_required) all.push_back(at->second);
  // A faster model replaces a required one of the same method.
  std::ranges::stable_partition(all, &EmbeddedClass::is_required);
  return all;
}

template <Selection selection>
SharedClass with_models(std::string_view name, const SharedClass& library) {
  const std::string_view outermost = name.substr(0, name.find('$'));
  const auto own = models_of(name, selection);
  auto readers = models_of(outermost, selection);
  std::erase_if(readers, [&](const EmbeddedClass* model) {
    return !library || model->bytes.find(kReader) == std::string_view::npos;
  });
  if (own.empty() && readers.empty()) return library;
  const auto merged = std::make_shared<classfile::MadeClass>();
  if (library) merged->file = *library;
  for (const EmbeddedClass* model : own)
    if (model->name == name || (!library && name != outermost))
      mark_members(merged->file = file_of(*model));
    else if (library)
      apply_overlay(*merged, *library, file_of(*model));
  for (const EmbeddedClass* model : readers) redirect_reads(merged->file, file_of(*model));
  return merged->file.name.empty() ? library : SharedClass(merged, &merged->file);
}

SharedClass with_abstract_models(std::string_view name, const SharedClass& library) {
  return abstract_model(name, with_models<Selection::required>(name, library));
}

}  // namespace

classfile::ClassPath& applied_to(classfile::ClassPath& path, Selection selection) {
  if (selection == Selection::abstract) return path.rewritten(with_abstract_models);
  return path.rewritten(selection == Selection::all ? with_models<Selection::all>
                                                    : with_models<Selection::required>);
}

}  // namespace heapsum::models
