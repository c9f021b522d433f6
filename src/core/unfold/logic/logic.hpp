// SPDX-License-Identifier: Apache-2.0
// The input heap as terms of Z3. A reference is an element of an uninterpreted sort, a field is a function of its holder, and a
// number is an integer within the range of its type.
//
// The constructors fold constants, so that the evaluation of an invariant can skip a branch that is dead.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include <z3++.h>

#include <heapsum/guard/trace/kinds.hpp>
#include <heapsum/solver/z3_context.hpp>
#include <heapsum/unfold/plan.hpp>

namespace heapsum::unfold {

/// A term. It always assigns by copying, because the move assignment of Z3 4.8.12 leaks the old term.
class Expr : public z3::expr {
 public:
  Expr(const z3::expr& e) : z3::expr(e) {}
  Expr(const Expr&) = default;
  Expr& operator=(const Expr&) = default;
  ~Expr() = default;
};
using Exprs = std::vector<Expr>;

/// Z3 interns its terms, so equal terms have one address.
inline bool is(const z3::expr& a, const z3::expr& b) {
  return static_cast<Z3_ast>(a) == static_cast<Z3_ast>(b);
}

/// No hash may depend on an address. A table frees its terms in its own order, Z3 gives their numbers to new terms, and the
/// numbers steer its search, and so the counted work.
struct ByIdentity {
  std::size_t operator()(const Expr& e) const { return Z3_get_ast_id(e.ctx(), e); }
  bool operator()(const Expr& a, const Expr& b) const { return is(a, b); }
};
template <typename T>
using ExprMap = std::unordered_map<Expr, T, ByIdentity, ByIdentity>;
using ExprSet = std::unordered_set<Expr, ByIdentity, ByIdentity>;

inline Z3_decl_kind kind_of(const z3::expr& e) { return e.decl().decl_kind(); }
Exprs operands_of(const Expr& e);

struct Field {
  z3::func_decl content;
  syntax::ClassId owner;  // the class that declares it
  syntax::FieldSlot slot;
  syntax::Type type;
  std::size_t number;  // in the order of first use
  bool is_link;        // a recursion descends along it
  bool is_ghost;
  syntax::Type
      declared{};  // `type` is narrower for a key, which the method may still overwrite with anything
  bool is_required = false;  // a key that is not null in any node of the structure
};

/// One case of a term that is a tree of `if`.
struct Leaf {
  Expr when, value;
};

class Logic {
 public:
  /// The tokens are distinct constants. So many are free for any use; the others are the tags of classes.
  static constexpr std::size_t kFreeTokens = 64;

  Logic(const syntax::Program& of, const Plan& by);

  [[nodiscard]] z3::context& context() const { return context_; }
  /// Holds of every input.
  [[nodiscard]] Expr axioms();

  // Formulas.

  [[nodiscard]] Expr truth(bool value) const { return value ? yes : no; }
  [[nodiscard]] Expr negated(const Expr& a) const;
  [[nodiscard]] Expr both(const Expr& a, const Expr& b) const { return all({a, b}); }
  [[nodiscard]] Expr either(const Expr& a, const Expr& b) const { return any({a, b}); }
  [[nodiscard]] Expr implies(const Expr& a, const Expr& b) const { return any({negated(a), b}); }
  [[nodiscard]] Expr all(const Exprs& parts) const { return joined(parts, yes); }
  [[nodiscard]] Expr any(const Exprs& parts) const { return joined(parts, no); }
  [[nodiscard]] Expr choose(const Expr& condition, const Expr& a, const Expr& b) const;
  [[nodiscard]] Expr same(const Expr& a, const Expr& b) const;
  [[nodiscard]] Expr at_most(const Expr& a, const Expr& b) const;
  [[nodiscard]] Expr less(const Expr& a, const Expr& b) const { return negated(at_most(b, a)); }
  /// Returns the number, whose comparisons with 0 are folded from now on. Requires: it always has this sign.
  Expr with_sign(const Expr& number, int sign) { return signs_.emplace(number, sign).first->first; }
  [[nodiscard]] std::vector<Leaf> leaves(const Expr& e) const;

  // Values.

  [[nodiscard]] Expr number(std::int64_t value) const { return context_.int_val(value); }
  [[nodiscard]] Expr default_of(syntax::Type type) const;
  [[nodiscard]] z3::sort sort_of(syntax::Type type) const;
  [[nodiscard]] bool is_reference(const Expr& e) const { return z3::eq(e.get_sort(), reference_); }
  Expr fresh(const z3::sort& sort);
  Expr fresh(syntax::Type type) { return fresh(sort_of(type)); }
  z3::func_decl fresh_function(const std::vector<z3::sort>& domain, const z3::sort& range);

  // Constants.
  /// Returns the value of a static field that nothing writes after its initializer.
  std::optional<Expr> constant(syntax::FieldSlot slot);
  /// True for the sentinel and for a constant of an enum. They are the same in every heap.
  [[nodiscard]] bool is_constant(const Expr& e) const { return constants_.contains(e); }
  [[nodiscard]] bool has_end() const { return !is(end, null); }
  /// States that the reference is null or the sentinel.
  [[nodiscard]] Expr is_end(const Expr& e) const { return either(same(e, null), same(e, end)); }
  /// Returns the reads that a witness needs for the constants.
  std::vector<std::pair<const Field*, Expr>> reads_of_constants();
  /// Returns the number of constants if the type is an enum that the plan knows.
  [[nodiscard]] std::optional<std::int64_t> size_of_enum(syntax::Type type) const;
  const Field& ordinal() { return field(*plan.roles.ordinal); }

  // Objects.

  /// True for an array of references. All these share their fields, whose `type` is then that of only one of them.
  [[nodiscard]] bool is_covariant(syntax::ClassId of) const;
  const Field& field(syntax::ClassId of, syntax::FieldSlot slot);
  const Field& field(const syntax::FieldOf& f) { return field(f.first, f.second); }
  [[nodiscard]] const std::deque<Field>& fields() const { return fields_; }
  /// Returns null unless the term is the content of a field.
  [[nodiscard]] const Field* field_of(const Expr& e) const;
  /// Requires: the holder is not an `if`.
  [[nodiscard]] Expr content(const Field& f, const Expr& holder) const;
  /// States that the input may hold the value in a field or parameter of the type.
  Expr is_input(const Expr& value, syntax::Type type);
  /// From now on, one predicate stands for the many classes that an input of the type Object may have. Returns its axioms. A model
  /// may then give an object no class, so this suits only proofs.
  Expr name_classes_of_any_object();
  /// The same as `is_input` for the content of a field. The class of an array decides the type of its elements.
  Expr holds_input(const Field& f, const Expr& holder);
  /// States that a required key is not null. The sentinel has none.
  [[nodiscard]] Expr has_key(const Field& f, const Expr& holder) const;
  /// States what the implied invariant says of the keys of a node. That holds only of the nodes of the structure.
  Expr has_keys(const Expr& node);
  /// The same as `is_input` for a value that the method may have stored.
  Expr has_type(const Expr& value, syntax::Type type);
  /// States that the value has no class for which `is_usual` is false. That holds of all values in a call on the input.
  Expr has_usual_class(const Expr& value, syntax::Type type);
  /// False for a class of a library that no input has. A call on such an object is not supported, so its code need not fit.
  [[nodiscard]] bool is_usual(syntax::ClassId of, syntax::ClassId declared) const;
  /// The tag of an object is a token that says its class and its origin.
  [[nodiscard]] Expr tag_of(const Expr& object) const;
  [[nodiscard]] bool is_tag(const Expr& e) const { return z3::eq(e.decl(), tag_); }
  [[nodiscard]] Expr has_tag(const Expr& object, syntax::ClassId of,
                             guard::Kind::Origin origin) const;
  /// Returns the classes that an object of the type may have.
  const std::vector<syntax::ClassId>& subclasses(syntax::ClassId of);
  Expr is_of(const Expr& object, const std::vector<syntax::ClassId>& classes);
  [[nodiscard]] const Expr& token(std::size_t i) const { return tokens_[i]; }

  /// An object that the invariant allocates to hold a number. Its identity is never tested, so it is a function of the number.
  Expr box(const Field& holding, const Expr& number);
  [[nodiscard]] bool has_box(const Field& holding) const { return boxes_.contains(holding.number); }
  /// Returns the field that holds the number, or null if the term is not a box.
  [[nodiscard]] const Field* boxed_in(const Expr& e) const;

  const syntax::Program& program;
  const Plan& plan;

 private:
  [[nodiscard]] const Expr& tag(syntax::ClassId of, guard::Kind::Origin origin) const;
  /// True if the term is a literal, has a known sign, or is a choice that has such a term.
  [[nodiscard]] bool is_like_literal(const Expr& e) const;
  void find_classes_of_input();
  Expr find_constants();
  Expr value_of(const syntax::Initial& initial, const Expr& sentinel);
  Expr axioms_of_constants();
  Exprs tags_of_input(syntax::ClassId declared);
  Expr is_known_object(const Expr& value, syntax::Type type);
  [[nodiscard]] Expr flattened(const Expr& choice) const;
  [[nodiscard]] bool may_be_input(syntax::ClassId of, syntax::ClassId declared) const;
  [[nodiscard]] Expr joined(const Exprs& parts, const Expr& neutral) const;

  solver::Context owned_;
  z3::context& context_ = *owned_;
  z3::sort reference_, token_;
  int names_ = 0;
  z3::func_decl tag_;
  Exprs tokens_;
  std::optional<z3::func_decl> is_of_input_;
  ExprMap<int> signs_;
  std::set<syntax::ClassId> of_input_;  // the classes that some new object of the input may have
  std::deque<Field> fields_;
  std::map<std::pair<syntax::ClassId, syntax::FieldSlot>, const Field*> by_slot_;
  std::unordered_map<Z3_func_decl, const Field*> by_function_, boxed_;
  std::map<syntax::ClassId, std::vector<syntax::ClassId>> subclasses_;
  std::map<std::size_t, z3::func_decl> boxes_;  // by the number of the field
  ExprMap<std::int64_t> constants_;             // with the ordinal of an enum's
  std::map<std::size_t, Expr> in_end_;          // by the number of the field

 public:
  const Expr yes, no, null;
  /// The entry's receiver, the holder of the static fields, and what a printer returns.
  const Expr self, statics, printed;
  /// An object that the invariant may pass on but not use, and its set of visited nodes.
  const Expr opaque, visited;
  /// What stands for an empty subtree: the sentinel, or null.
  const Expr end;
  /// A cache of `is_valid`.
  std::map<RecursionId, Expr> results_of_null;
  /// A cache of rule unfold/bound.
  using Parameters = std::set<std::pair<RecursionId, std::size_t>>;
  std::optional<Parameters> node_parameters;
};

}  // namespace heapsum::unfold
