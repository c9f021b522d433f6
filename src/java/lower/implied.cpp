// SPDX-License-Identifier: Apache-2.0
#include "implied.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/roles.hpp>
#include <heapsum/models/elements.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>

#include "checked_file.hpp"

namespace heapsum::lower {
namespace {

using syntax::FieldOf;
using syntax::Implied;

bool is_erased_element(const classfile::FieldType& type) {
  return !type.is_array() &&
         (type.class_name == kObject || type.class_name == "java/lang/Comparable");
}

/// In a signature, a class follows `<` or `;` only as a type argument. The interfaces of a class are not read.
bool names_class_as_argument(std::string_view signature) {
  int depth = 0;
  for (std::size_t at = 1; at < signature.size(); ++at) {
    const char before = signature[at - 1];
    depth += before == '<' ? 1 : before == '>' ? -1 : 0;
    if (depth == 0 && before == ';') break;
    if (depth > 0 && (before == '<' || before == ';') &&
        (signature[at] == 'L' || signature[at] == '['))
      return true;
  }
  return false;
}

class JavaImplier {
 public:
  JavaImplier(const LoweredEntry& lowered, syntax::Implier& implier, CheckedFile& file)
      : world_(lowered.world),
        names_(lowered.names),
        entry_(lowered.entry),
        unkept_(lowered.start.keeps->unkept),
        is_selection_(lowered.start.keeps->is_selection),
        implier_(implier),
        file_(file) {}

  std::vector<std::string> of_keys() {
    if (has_type_argument()) return {};
    std::vector<FieldOf> keys;
    std::ranges::copy_if(implier_.descent().ordered, std::back_inserter(keys), [&](const auto& f) {
      const classfile::Field* declared = declaration_of(f);
      return declared != nullptr && declared->signature.value_or("").starts_with('T') &&
             is_erased_element(declared->type);
    });
    const auto element = std::ranges::find_if(names_.classes, [](const auto& lowered) {
      return lowered.second == models::kLawfulElement.name;
    });
    if (element == names_.classes.end() || has_other_keys()) {
      stores_unasserted_keys_ = may_store(keys);
      return {};
    }
    const std::string& of = element->first;
    for (const Implied kind : {Implied::keys, Implied::elements}) {
      if (unkept_.contains(syntax::implied_name(kind))) continue;
      // The methods that are not selected are not asked whether they keep it.
      if (kind == Implied::keys && is_selection_ && may_be_null(keys)) continue;
      const std::vector<std::string> added = implier_.add_keys(kind, keys, of);
      if (!added.empty()) implier_.assume_arguments(key_parameters(keys), of);
      return added;
    }
    return {};
  }

  std::vector<std::string> of_sentinel() {
    const syntax::Descent& descent = implier_.descent();
    if (!descent.end || descent.end->first != implier_.checked().statics) return {};
    const auto sentinel = names_.fields.find(implier_.name_of(*descent.end));
    if (sentinel == names_.fields.end()) return {};
    std::vector<std::string> all;
    for (const FieldOf& f : descent.reads) {
      const classfile::Field* declared = declaration_of(f);
      if (declared == nullptr ||
          unkept_.contains(syntax::sentinel_invariant(implier_.name_of(f).second)))
        continue;
      const std::string path = fmt::format("{}.{}", sentinel->second.name, declared->name);
      for (const auto& cell : names_.left_by_earlier_calls)
        if (const JavaNames::Member& java = names_.fields.at(cell);
            java.owner == sentinel->second.owner && java.name == path && java.last == declared)
          all.push_back(implier_.add_sentinel(f, cell));
    }
    return all;
  }

  [[nodiscard]] bool stores_unasserted_keys() const { return stores_unasserted_keys_; }

 private:
  /// A node that the method links may be new, or may come from anywhere, and then has any key.
  [[nodiscard]] bool may_store(const std::vector<FieldOf>& keys) const {
    const syntax::Program& program = implier_.checked();
    const syntax::Descent& descent = implier_.descent();
    const auto stores = [&](syntax::ExprId e) {
      const auto* write = std::get_if<syntax::WriteField>(&program[e].node);
      if (write == nullptr) return false;
      const FieldOf f = syntax::field_of(program, *write);
      return std::ranges::contains(keys, f) ||
             ((descent.links.contains(f) || descent.roots.contains(f)) &&
              !std::holds_alternative<syntax::Null>(program[write->value].node));
    };
    return !keys.empty() &&
           std::ranges::any_of(syntax::CallGraph(program).code(program[program.entry].body),
                               stores);
  }

  [[nodiscard]] bool may_be_null(const std::vector<FieldOf>& keys) const {
    return std::ranges::any_of(keys, [&](const FieldOf& key) {
      const Klass& node = world_.hierarchy.find(names_.fields.at(implier_.name_of(key)).owner);
      return file_.may_store_null({&node, declaration_of(key)}, implier_.descent().end.has_value());
    });
  }

  [[nodiscard]] const classfile::Field* declaration_of(const FieldOf& f) const {
    const auto java = names_.fields.find(implier_.name_of(f));
    const Klass* k =
        java != names_.fields.end() ? &world_.hierarchy.find(java->second.owner) : nullptr;
    if (k == nullptr || k->file == nullptr) return nullptr;
    const auto at = std::ranges::find(k->file->fields, java->second.name, &classfile::Field::name);
    return at == k->file->fields.end() ? nullptr : &*at;
  }

  /// The code may treat some keys apart if it tests their class, or if it has a comparable class beside the structure's own.
  [[nodiscard]] bool has_other_keys() const {
    std::set<std::string> own{names_.entry_owner};
    for (const FieldOf& link : implier_.descent().links)
      if (const auto java = names_.fields.find(implier_.name_of(link)); java != names_.fields.end())
        own.insert(java->second.owner);
    const auto is_key = [&](const auto& lowered) {
      const std::string& name = lowered.second;
      if (own.contains(name) || classfile::is_of_the_runtime(name) || models::is_lawful(name))
        return false;
      const Klass& k = world_.hierarchy.find(name);
      return k.file != nullptr && !k.is_made() && !k.is_abstract() &&
             world_.hierarchy.is_below(name, "java/lang/Comparable") &&
             !world_.hierarchy.is_below(name, "java/lang/Enum");
    };
    return world_.elements.are_told_apart() || std::ranges::any_of(names_.classes, is_key);
  }

  /// With `Node<String> root` or `extends Tree<String>`, the keys are no elements.
  [[nodiscard]] bool has_type_argument() const {
    const auto of_root = [&](const FieldOf& root) {
      const classfile::Field* declared = declaration_of(root);
      return declared == nullptr || names_class_as_argument(declared->signature.value_or(""));
    };
    const auto of_class = [](const Klass* k) {
      return k->file != nullptr && names_class_as_argument(k->file->signature.value_or("")) &&
             !classfile::is_of_the_runtime(k->name);
    };
    return std::ranges::any_of(implier_.descent().roots, of_root) ||
           std::ranges::any_of(world_.hierarchy.above_of(names_.entry_owner), of_class);
  }

  /// Those whose type is a variable that is erased like that of a key.
  std::vector<std::size_t> key_parameters(const std::vector<FieldOf>& keys) {
    const std::vector<Generic> types = world_.generics.parameters(entry_);
    std::vector<std::size_t> all;
    for (std::size_t i = 0; i < types.size(); ++i) {
      const classfile::FieldType& erased = entry_.method->type->parameters[i];
      const auto is_like = [&](const FieldOf& key) {
        return declaration_of(key)->type.class_name == erased.class_name;
      };
      if (types[i] && types[i]->is_variable && is_erased_element(erased) &&
          std::ranges::any_of(keys, is_like))
        all.push_back(i);
    }
    return all;
  }

  World& world_;
  const JavaNames& names_;
  MethodPlace entry_;
  const std::set<std::string>& unkept_;
  bool is_selection_;
  syntax::Implier& implier_;
  CheckedFile& file_;
  bool stores_unasserted_keys_ = false;
};

}  // namespace

void drop_unused_elements(JavaNames& names) {
  if (std::ranges::none_of(names.classes,
                           [](const auto& c) { return models::is_lawful(c.second); }))
    names.grounds.trusted.erase(assumptions::Trust::lawful_elements);
}

std::optional<std::string> add_implied(const LoweredEntry& lowered, syntax::Program& program,
                                       std::vector<std::string>& assumed) {
  if (assumed.empty() || (!lowered.start.keeps && !lowered.start.assumes_tree)) return {};
  auto implier = syntax::Implier::of(
      program, assumed,
      [&](const auto& type, const auto& value) {
        return lowered.world.shared.constant_or(type, value);
      },
      [&](const syntax::Program& checked, const auto& invariants) {
        return roles_of(checked, lowered.names, invariants);
      });
  if (!implier) return {};
  const auto add = [&](const std::vector<std::string>& names) {
    assumed.insert(assumed.end(), names.begin(), names.end());
    return !names.empty();
  };
  const bool has_all_code = !lowered.world.is_late() && lowered.names.reached.size() > 1;
  if (lowered.start.assumes_tree && !add(implier->add_tree()) && has_all_code)
    return fmt::format("heapsum: error: {}\n  hint: {}\n", syntax::kNoTree, syntax::kHintForNoTree);
  if (!lowered.start.keeps) return {};
  CheckedFile file(lowered.world, lowered.start, lowered.names);
  file.add_writers(lowered.names);
  JavaImplier java(lowered, *implier, file);
  add(java.of_sentinel());
  add(java.of_keys());
  lowered.names.stores_unasserted_keys = java.stores_unasserted_keys();
  return {};
}

}  // namespace heapsum::lower
