// SPDX-License-Identifier: Apache-2.0
// Infers which values each declaration and operand of an untyped program can have.
//
// A field or parameter holds what is declared, because it may be part of the input, and also the
// objects that the program puts there. A variable or result holds only what the program puts there.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "classes/class_table.hpp"
#include "value_graph.hpp"

namespace heapsum::syntax {

/// The name of the type and of its one value.
inline constexpr std::string_view kUnit = "unit";

class Inference {
 public:
  /// `resolved` is the program after with_resolved_declarations; both must outlive this.
  Inference(Program& program, const Program& resolved);

  struct Declaration {
    enum class Kind : std::uint8_t { field, parameter, variable, result };
    Kind kind;
    TypeName* type;  // valid until the program grows
    std::string name;
    CellId cell;
  };
  /// An expression that has a value of its own, unlike `if`, and the cell that takes the value.
  struct Delivery {
    ExprId expr;
    CellId from, to;
    bool is_declared = false;  // its type is that of a declaration
    bool is_tested = false;    // it is the operand of a cast or instanceof
  };
  /// A call, or a read or write of a field or element.
  struct Access {
    ExprId expr;
    CellId object, result;
    std::vector<CellId> operands{};  // the arguments, or the value that is written
    std::string member{};            // empty: an element
    bool is_call = false;
    std::optional<CellId> variable{};  // of a write
  };
  struct Equality {
    ExprId expr;
    CellId left, right;
  };

  [[nodiscard]] const Program& resolved() const { return resolved_; }
  [[nodiscard]] const ClassTable& table() const { return table_; }
  [[nodiscard]] const ValueGraph& graph() const { return graph_; }
  [[nodiscard]] const std::vector<Declaration>& declarations() const { return declarations_; }
  [[nodiscard]] const std::vector<Delivery>& deliveries() const { return deliveries_; }
  [[nodiscard]] const std::vector<Access>& accesses() const { return accesses_; }
  [[nodiscard]] const std::vector<Equality>& equalities() const { return equalities_; }
  /// Each `unit` that is no variable.
  [[nodiscard]] const std::vector<ExprId>& units() const { return units_; }
  /// Each use of a variable after the end of its `var`, with its name.
  [[nodiscard]] const std::map<ExprId, std::string>& out_of_scope() const { return out_of_scope_; }

  [[nodiscard]] bool has_member(ClassId in, const Access& access) const;
  /// Returns the class itself if it has the member; else the topmost of its subclasses that do.
  const std::vector<ClassId>& holders(ClassId in, const Access& access) const;
  /// Empty if no such type is declared.
  [[nodiscard]] Values values_of(std::string_view type) const;

 private:
  struct Signature {
    CellId result;
    std::vector<CellId> parameters{};
  };
  friend class Constraints;

  CellId declare(Declaration::Kind kind, TypeName& type, const std::string& name);
  void declare_members();
  void unify_overriding();
  void unify(MethodId a, MethodId b);
  CellId field_cell(ClassId in, FieldSlot slot);
  void link(const Access& access);
  void link_call(const Access& access, MethodId method);
  void link_field(const Access& access, CellId field);

  Program& program_;
  const Program& resolved_;
  ClassTable table_;
  ValueGraph graph_;
  std::vector<Signature> signatures_;                       // by MethodId
  std::map<std::pair<ClassId, FieldSlot>, CellId> fields_;  // by the class that declares it
  std::vector<Declaration> declarations_;
  std::vector<Delivery> deliveries_;
  std::vector<Access> accesses_;
  std::vector<Equality> equalities_;
  std::vector<ExprId> units_;
  std::map<ExprId, std::string> out_of_scope_;
  mutable std::map<std::tuple<ClassId, std::string, bool, std::size_t>, std::vector<ClassId>>
      holders_;
};

/// Adds the cells and edges of all bodies and contracts.
void add_constraints(Inference& inference);

}  // namespace heapsum::syntax
