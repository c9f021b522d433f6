// SPDX-License-Identifier: Apache-2.0
// Adds the declarations of a library to a program, each when its name is first looked up.
#pragma once

#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include <heapsum/syntax/linker.hpp>

#include "check/complaints.hpp"
#include "classes/symbols.hpp"
#include "growth.hpp"

namespace heapsum::syntax {

/// Its look-ups are const because loading changes no answer.
class Loader final : public Symbols {
 public:
  /// Adds Object, the class of the static fields, and the exceptions that the machine raises.
  Loader(Program& program, Library& library);

  [[nodiscard]] std::optional<ClassId> find_class(std::string_view name) const override;
  [[nodiscard]] std::optional<FieldSlot> find_field(ClassId in,
                                                    std::string_view name) const override;
  [[nodiscard]] std::optional<MethodId> find_method(ClassId in,
                                                    std::string_view name) const override;
  [[nodiscard]] std::optional<FieldSlot> find_static(ClassId in,
                                                     std::string_view name) const override;
  [[nodiscard]] std::vector<std::string_view> class_names() const override { return {}; }

  /// The method's body is expression 0 until it is linked.
  MethodId declare(Library::Declaration declaration) const;
  [[nodiscard]] Library::Key key_of(MethodId id) const { return keys_[id.index()]; }
  /// Gives the class its fields, so that it can have objects. Until then the types of its fields are not loaded.
  void lay_out(ClassId id) const;
  /// Lays out the classes that an input of this type leads to.
  void lay_out_input(Type type) const;

 private:
  using Member = std::pair<ClassId, std::string>;

  ClassId add_class(Class c) const;
  ClassId add_array(std::string_view name) const;
  [[nodiscard]] Class& at(ClassId id) const { return program_.classes[id.index()]; }

  Program& program_;
  Library& library_;
  mutable Growth<Class> classes_;
  mutable Growth<Method> methods_;
  mutable std::unordered_map<std::string, std::optional<ClassId>> by_name_{};
  mutable std::map<Member, MethodId> called_{};
  mutable std::map<Member, FieldSlot> statics_{};
  mutable std::unordered_map<Library::Key, MethodId> by_key_{};
  mutable std::vector<Library::Key> keys_{};  // by MethodId
  mutable std::vector<ClassId> arrays_{};     // of references
  mutable std::set<ClassId> laid_out_{}, inputs_{};
  mutable Complaints complaints_{};  // a library's declarations give rise to none
};

}  // namespace heapsum::syntax
