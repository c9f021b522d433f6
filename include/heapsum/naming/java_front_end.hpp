// SPDX-License-Identifier: Apache-2.0
// A lowered program in the terms of its Java source.
#pragma once

#include <set>

#include <heapsum/naming/java_view.hpp>
#include <heapsum/report/front_end.hpp>

namespace heapsum::report {

class JavaFrontEnd : public FrontEnd {
 public:
  /// The names must outlive it too. `libraries` is as for JavaView.
  JavaFrontEnd(const syntax::Program& program, const lower::JavaNames& names,
               std::set<std::string> libraries = {})
      : FrontEnd(program), names_(names), libraries_(std::move(libraries)) {}

  const JavaView& view() const;

  std::string entry() const override;
  std::string class_name(syntax::ClassId of) const override;
  std::string type_name(const syntax::TypeName& type) const override;
  std::string method_name(syntax::MethodId m) const override;
  std::string variable_name(const std::string& name) const override;
  std::string field_name(syntax::ClassId of, syntax::FieldSlot slot) const override;
  Expression expression(syntax::ExprId at) const override;
  std::string holder(syntax::ExprId at, const std::string& name) const override;
  std::shared_ptr<const ValueNames> values_of(const Naming& state) const override;

  bool has_generated_parts() const override { return true; }
  bool is_users(syntax::ExprId at) const override;
  bool is_generated(syntax::ClassId of) const override;
  bool has_result() const override;
  syntax::ExprId asserted(syntax::ExprId assertion) const override;
  syntax::FieldSlot initial_slot(syntax::FieldSlot slot) const override;

  HeapLiteral described(const semantics::InputHeap& input) const override;
  HeapLiteral adapted(HeapLiteral given) const override;

 private:
  const lower::JavaNames& names_;
  std::set<std::string> libraries_;
  mutable std::optional<JavaView> view_;
};

}  // namespace heapsum::report
