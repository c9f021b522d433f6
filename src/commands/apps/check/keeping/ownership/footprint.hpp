// SPDX-License-Identifier: Apache-2.0
// What the invariants of one class read, which says what its objects own.
//
// The *parts* of an object are those that it reaches along fields behind which an invariant may read something that can change.
// A part is *open* if callers could write that: an array, a collection, an object with a mutator in another file, or a further
// object of the class. An object of the JDK owns all that it refers to, except for its elements.
#pragma once

#include <functional>
#include <optional>

#include "value_flow.hpp"

namespace heapsum::check {

/// Says whether all methods that a selection leaves out keep the rule of ownership for the objects of a class. It is empty if there
/// is no selection.
using OthersKeepRule = std::function<bool(syntax::ClassId)>;

class Footprint {
 public:
  /// The target and the roles must outlive it. The invariants count as reading each field of `held` in their nodes, or its cells if
  /// it holds an array.
  Footprint(const programs::Target& target, const syntax::Roles& of_target, syntax::ClassId checked,
            std::vector<syntax::MethodId> methods, const std::set<syntax::FieldOf>& held,
            OthersKeepRule others_keep_rule);

  /// An object of which the entry asserts them: an operand, or the outer object that these fields lead to from it.
  struct Operand {
    syntax::LocalSlot slot;
    std::vector<syntax::FieldOf> path{};
    bool operator==(const Operand&) const = default;
  };

  [[nodiscard]] Depths of_object() const { return behind_user_field(syntax::kElements); }
  /// An object has a part beside itself.
  [[nodiscard]] bool has_parts() const;
  /// Returns the depths of what a field holds. Those of the holder matter only in arrays and in the JDK's objects.
  [[nodiscard]] Depths behind(Depths holder, const syntax::FieldOf& f) const;
  [[nodiscard]] bool is_of_library(const syntax::FieldOf& f) const;
  /// The field leads to the state of an object of the JDK, and not to an element.
  [[nodiscard]] bool is_inside(const syntax::FieldOf& f) const {
    return is_of_library(f) && layers_of(f) <= 0;
  }
  /// An invariant reads the field, and somebody can write it.
  [[nodiscard]] bool is_changing(const syntax::FieldOf& f) const { return changing_.contains(f); }
  /// No part that has the field ever leaves, so a caller's object that has it is nobody's part. This rests on all methods of the class.
  [[nodiscard]] bool is_confined(const syntax::FieldOf& f) const;
  /// An implied invariant asserts that this field of the sentinel keeps its value.
  [[nodiscard]] bool is_asserted_of_sentinel(const syntax::FieldOf& f) const {
    return of_sentinel_.contains(f);
  }

  /// The invariants read the field only in the object of one static field.
  [[nodiscard]] bool is_of_one_static(const syntax::FieldOf& f) const {
    return of_one_static_.contains(f);
  }

  /// Some field of `held` can change, and the invariants themselves do not read it.
  [[nodiscard]] bool is_widened() const { return is_widened_; }

  // These take an exact class.
  [[nodiscard]] bool is_checked(syntax::ClassId c) const { return is_subclass(program, c, of); }
  [[nodiscard]] bool is_container(syntax::ClassId c) const;
  [[nodiscard]] bool is_fixed(syntax::ClassId c) const;
  [[nodiscard]] bool is_open(syntax::ClassId c) const;
  /// The invariants read such an object in a static field, and a link may hold it.
  [[nodiscard]] bool is_sentinel(syntax::ClassId c) const;

  const syntax::Program& program;
  const syntax::Roles& roles;
  const syntax::ClassId of;
  const std::vector<syntax::MethodId> invariants;
  std::vector<Operand> operands{};
  bool asserts_result = false;
  std::vector<syntax::ClassId> sentinels{};    // the types of those static fields
  std::optional<syntax::FieldOf> inherited{};  // callers can write it by a method of a superclass
  std::optional<syntax::FieldOf> exposed{};    // callers can read it, and it holds an open part
  std::optional<syntax::ExprId> unread{};      // a call that was not analysed, so all else is void
  std::set<syntax::ExprId> missing{};          // its body, if that is not lowered yet

 private:
  class Reader;
  /// The last field of the user's code that leads to an object, and the layers behind it. `kElements` stands for the object itself.
  using Site = std::pair<syntax::FieldOf, std::int8_t>;
  using Reads = std::set<std::pair<Site, syntax::FieldOf>>;

  [[nodiscard]] Depths behind_user_field(const syntax::FieldOf& f) const;
  [[nodiscard]] std::int8_t layers_of(const syntax::FieldOf& of_library) const;
  [[nodiscard]] bool matters(const syntax::FieldOf& f) const;
  [[nodiscard]] bool has_any(syntax::ClassId c, const std::set<syntax::ClassId>& declaring) const;
  [[nodiscard]] bool can_change(const syntax::FieldOf& f) const;
  void add_held(const syntax::FieldOf& held, Reads& reads);
  void add_changing(const Reads& reads);
  void add_open(const Reads& reads);
  bool add_compared(const std::set<syntax::FieldOf>& read);
  void add_operands(syntax::ExprId assertion);

  std::map<syntax::FieldOf, Depths> depths_;
  std::set<syntax::FieldOf> changing_, of_sentinel_, of_one_static_;
  std::set<syntax::ClassId> unfixed_, open_;  // the user's classes that declare such a field
  bool is_widened_ = false;
  OthersKeepRule others_keep_rule_;
};

/// The method, or an initializer or method that it runs, may make an object of the class.
bool may_make(const syntax::Program& program, syntax::MethodId method, syntax::ClassId of);

/// Returns one for each class that an invariant of --keeps is about.
std::vector<Footprint> footprints_of(const programs::Target& target, const syntax::Roles& roles,
                                     const std::set<syntax::FieldOf>& held,
                                     const OthersKeepRule& others_keep_rule);

}  // namespace heapsum::check
