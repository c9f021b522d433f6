// SPDX-License-Identifier: Apache-2.0
// The names in one expression of a lowered program, as its source has them.
#pragma once

#include <string>

#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/java_view.hpp>

#include <heapsum/report/describe/nodes.hpp>

namespace heapsum::report {

/// Remembers whether any of the names was generated. Without a view it goes by their spelling.
class SourceNames {
 public:
  SourceNames(const syntax::Program& program, const JavaView* java)
      : program_(program), java_(java) {}

  [[nodiscard]] bool saw_internal() const { return saw_internal_; }
  void note_internal() { saw_internal_ = true; }

  [[nodiscard]] std::string type(const std::string& name) const {
    return java_ != nullptr ? java_->type(name) : lower::source_type(name);
  }

  /// A variable, or the class of a static member.
  std::string variable(const std::string& name) {
    if (!name.empty() && name[0] >= 'A' && name[0] <= 'Z') return type(name);
    std::string written = lower::source_variable(name);
    saw_internal_ |= written.ends_with('$');  // of the code that checks contracts
    return written;
  }

  std::string field(const std::string& name) {
    std::string written =
        java_ != nullptr ? java_->field_named(name) : lower::source_member(program_, name);
    saw_internal_ |= written.empty() || written.starts_with('$');
    return written.empty() ? std::string(lower::stem_of_name(name)) : written;
  }

  std::string method(const syntax::Invoke& call) {
    std::string written = lower::source_member(program_, call.method);
    if (java_ != nullptr)
      saw_internal_ |= java_->internal_name(program_[call.target].owner).starts_with("heapsum/Jml");
    if (!is_generated(call)) return written;
    saw_internal_ = true;
    return written.substr(0, written.find('$'));
  }

  /// True for a generated method that assumes something of its first argument, and returns it.
  [[nodiscard]] bool passes_argument_on(const syntax::Invoke& call) const {
    return call.of_class && !call.arguments.empty() && is_generated(call) &&
           program_[call.target].result.resolved.is_reference();
  }

  [[nodiscard]] bool is_lambda(syntax::ExprId object) const {
    const syntax::Type& type = program_[object].type;
    return type.kind == syntax::Type::Kind::object &&
           lower::source_type(program_[type.of].name) == "lambda";
  }

  [[nodiscard]] bool is_of_call_site(const syntax::Invoke& call) const {
    return lower::is_class_of_call_site(program_[program_[call.target].owner].name);
  }

 private:
  [[nodiscard]] bool is_generated(const syntax::Invoke& call) const {
    const syntax::Method& callee = program_[call.target];
    return callee.kind != syntax::Method::Kind::abstract &&
           lower::is_in_model(program_, callee.body) &&
           lower::source_member(program_, call.method).contains('$');
  }

  const syntax::Program& program_;
  const JavaView* java_;
  bool saw_internal_ = false;
};

}  // namespace heapsum::report
