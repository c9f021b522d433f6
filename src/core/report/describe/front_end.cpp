// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/front_end.hpp>

#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/print.hpp>
#include <heapsum/syntax/roles.hpp>

#include <heapsum/report/describe/value_names.hpp>

namespace heapsum::report {

syntax::Roles FrontEnd::roles() const { return syntax::roles_of_javalite(program_); }

std::string FrontEnd::entry() const { return syntax::entry_name(program_); }

std::string FrontEnd::class_name(syntax::ClassId of) const { return program_[of].name; }

std::string FrontEnd::type_name(const syntax::TypeName& type) const { return type.name; }

std::string FrontEnd::method_name(syntax::MethodId m) const { return program_[m].name; }

std::string FrontEnd::field_name(syntax::ClassId of, syntax::FieldSlot f) const {
  return syntax::field_name(program_, of, f);
}

FrontEnd::Expression FrontEnd::expression(syntax::ExprId at) const {
  const auto written = program_.written.find(at);
  return {written != program_.written.end() ? written->second : syntax::print(program_, at)};
}

std::string FrontEnd::holder(syntax::ExprId, const std::string& name) const {
  return name.empty() ? "the class" : name;
}

std::shared_ptr<const ValueNames> FrontEnd::values_of(const Naming&) const {
  return std::make_shared<const ValueNames>();
}

std::string FrontEnd::declared_name(const syntax::Class&, const syntax::Field& f) const {
  return f.name;
}

syntax::ExprId FrontEnd::asserted(syntax::ExprId assertion) const {
  return std::get<syntax::Assert>(program_[assertion].node).condition;
}

HeapLiteral FrontEnd::described(const semantics::InputHeap& input) const {
  return describe(program_, input);
}

}  // namespace heapsum::report
