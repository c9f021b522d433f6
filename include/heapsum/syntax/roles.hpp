// SPDX-License-Identifier: Apache-2.0
// The parts of a lowered program that an invariant may use although they allocate or write. A Javalite program has none.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <variant>

#include <heapsum/syntax/descent.hpp>

namespace heapsum::syntax {

/// A value that an initializer leaves in a static field, or in a field of the sentinel.
struct Initial {
  struct Null {};
  struct Sentinel {};
  struct OfEnum {
    ClassId of;
    std::int64_t ordinal;
    bool operator==(const OfEnum&) const = default;
  };
  /// Earlier calls may have changed it, and this static field of the input has what they left.
  struct Earlier {
    FieldSlot slot;
  };
  std::variant<Null, bool, std::int64_t, Sentinel, OfEnum, Earlier> value;
};

struct Roles {
  /// The methods of the JDK, and generated ones.
  std::set<MethodId> foreign{};
  /// Each expression that initializes a class on its first use, with the initializer.
  std::map<ExprId, MethodId> starts{};
  /// Those that cannot fail.
  std::set<ExprId> initializations{};
  /// Static fields that initializers fill, and which are therefore not part of the input.
  std::set<FieldSlot> initialized{};
  /// Those of them that other code writes too.
  std::set<FieldSlot> changing{};
  /// Methods that follow an initializer, and store what earlier calls have left.
  std::set<MethodId> after_initializers{};
  /// Static fields that hold the standard streams, which are never null.
  std::set<FieldSlot> streams{};
  /// Methods that only print, or build a string to be printed, and cannot fail.
  std::set<MethodId> printers{};
  /// Classes whose objects those methods fill.
  std::set<ClassId> builders{};
  /// Static methods that box a number, each with the field that holds it.
  std::map<MethodId, FieldSlot> boxers{};
  /// Methods whose result is always negative (-1) or always positive (1), which a solver would find hard to see.
  std::map<MethodId, int> signs{};
  /// Static methods that assume facts of the input. Their ghost fields only say which facts were assumed already.
  std::set<MethodId> facts{};
  /// Static methods that assume that their argument fits its type arguments, and return it.
  std::set<MethodId> promises{};
  /// Static methods that return the constant for which an input stands, and the field that marks such an input, by static field.
  std::set<MethodId> resolvers{};
  std::map<FieldSlot, FieldOf> stands_for{};
  std::optional<FieldOf> ordinal{};  // of all enums
  /// The class of a set that the invariant allocates and keeps to itself, and the methods on it.
  enum class OnSet : std::uint8_t { constructs, adds, contains };
  std::set<ClassId> sets{};
  std::map<MethodId, OnSet> on_sets{};
  /// The mask of the only comparator of the input. All its bits may be taken as set, since the ranks are arbitrary.
  std::optional<FieldOf> full_mask{};

  // What a run of the initializers has shown.
  std::map<FieldSlot, Initial> constants{};  // static fields that nothing writes later
  std::map<ClassId, std::int64_t> enums{};   // with the number of their constants
  std::optional<FieldOf> end{};  // holds the sentinel: a constant, or a field of the receiver
  std::optional<ClassId> class_of_end{};  // if it is a constant
  std::map<FieldSlot, Initial> fields_of_end{};

  // What the plan has decided.
  /// Static methods whose result is their first argument, and whose code need not run.
  std::set<MethodId> identities{};
  /// Methods that are not folded. They count as returning true, or an object that nobody may use.
  std::set<MethodId> skipped{};
  /// Those of them that run only on the way to a bad result, as a logger does.
  std::set<MethodId> doomed{};
};

}  // namespace heapsum::syntax
