// SPDX-License-Identifier: Apache-2.0
// What the parts of a program are in its source language. Lowering knows what it has generated and says so here, so that no
// analysis has to guess that from a name. A Javalite program has only the roles that `roles_of_javalite` gives it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <variant>

#include <heapsum/syntax/reach.hpp>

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
  /// Static methods whose result stands for their first argument. They have no effect that the source could show.
  std::set<MethodId> passing{};
  /// Static methods that test their two arguments for identity.
  std::set<MethodId> identity_tests{};
  /// Methods of the JDK that compare their operands by an order.
  std::set<MethodId> orderings{};
  /// The types to which type variables are erased.
  std::set<ClassId> element_types{};
  bool is_entry_equality = false;  // its contract wants false for null
  std::set<MethodId> initializers{};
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
  std::set<MethodId> set_sizes{};
  /// The mask of the only comparator of the input. All its bits may be taken as set, since the ranks are arbitrary.
  std::optional<FieldOf> full_mask{};

  // For the rule of ownership of --keeps.
  /// Who can write a field of an object that exists already.
  enum class Writers : std::uint8_t { nobody, checked_code, callers };
  /// Has no entry for a field that the source lacks and that has no state, such as a ghost field.
  std::map<FieldOf, Writers> writers{};
  std::set<FieldOf> visible{};  // callers can read them without a method
  std::set<FieldOf> frozen{};   // they hold only immutable collections
  std::set<ClassId> values{};   // their objects count as unchanging, with all inside them
  std::set<ClassId>
      library{};  // of the JDK; their objects own what they refer to, but for elements
  std::set<ClassId>
      read_only{};  // such classes that give no way to write the collection behind them
  std::set<ClassId> unchecked{};  // the user's classes whose methods do not assert the invariants
  std::set<ClassId> unknown{};    // their methods stand for code of the caller

  // For the throws that --keeps excuses.
  std::optional<MethodId> constructor{};  // of a new object; unset: it has the default values
  std::optional<MethodId> emptiness{};    // returns whether the structure is empty, or its size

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

/// Returns the expression without the calls of `Roles::passing` around it.
ExprId without_passing(const Program& program, const Roles& roles, ExprId e);

/// Returns the call graph of the code that the source has, which lacks initializers and `Roles::passing`. The roles must outlive it.
CallGraph written_code(const Program& program, const Roles& roles);

/// The checked code is that of the class of the entry and of those of the invariants.
Roles roles_of_javalite(const Program& program);

}  // namespace heapsum::syntax
