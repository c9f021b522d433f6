// SPDX-License-Identifier: Apache-2.0
#include "fitting.hpp"

#include <fmt/format.h>

namespace heapsum::lower {

namespace {

/// What the compareTo(Object) that javac made casts to; empty: there is none.
std::string compared_with(const classfile::ClassFile& file) {
  for (const classfile::Method& m : file.methods)
    if (m.name == "compareTo" && m.descriptor == "(Ljava/lang/Object;)I" && m.flags.is_bridge() &&
        m.code)
      for (const classfile::Instruction& i : m.code->instructions)
        if (i.opcode == classfile::Opcode::checkcast)
          return std::string(classfile::constant_of<classfile::ClassConstant>(file, i).name);
  return {};
}

}  // namespace

std::string Fitting::made_by_program() {
  is_marked_ = true;
  return fields_.added(std::string(kObjectMethods), "made-by-program!", "Z", false);
}

Member Fitting::promised(const std::string& of) {
  const std::string type = classes_.type_name(object(of));
  return assuming(member_name(type), fmt::format("(p0 instanceof {})", type));
}

Member Fitting::promised_among(const std::set<std::string>& classes) {
  std::string any = "false";
  for (const std::string& of : classes)
    any = fmt::format("((p0 instanceof {}) or {})", classes_.type_name(object(of)), any);
  return assuming("stored", any);
}

Member Fitting::promised_not(const std::string& of) {
  const std::string type = classes_.type_name(object(of));
  return assuming("no-" + member_name(type), fmt::format("(not (p0 instanceof {}))", type));
}

Member Fitting::assuming(const std::string& what, const std::string& condition) {
  const std::string name = methods_.name("promised " + condition, {"promised-to-be-" + what});
  if (!asked_.insert(condition).second) return helper(name);
  const std::string body = fmt::format(
      "(begin (assume ((p0 = null) or ({0} or ((p0 instanceof {1}) and ((cast {1} "
      "p0) $ {2}))))) p0)",
      condition, classes_.class_of_objects(), made_by_program());
  methods_.add_function(kConstants, name, {type_named(kObject)},
                        classes_.type_name(type_named(kObject)), body);
  return helper(name);
}

Member Fitting::comparable() {
  has_comparable_ = true;
  return helper(methods_.name("#comparable", {"are-comparable"}));
}

Member Fitting::promised_comparable(const std::string& key, const classfile::GenericType& type) {
  const std::string name = methods_.name("promised " + key, {"promised-to-be-comparable"});
  comparable_types_.emplace(name, type);
  return helper(name);
}

void Fitting::add_promised_comparable(const Excludes& excludes) {
  for (const auto& [method, type] : comparable_types_) {
    std::string value = "p0";
    for (const std::string& name : std::vector<std::string>(classes_.order()))
      if (const Klass& k = classes_.klass(name);
          classfile::is_of_the_runtime(name) && !k.is_made() && excludes(type, k)) {
        const Member other = promised_not(name);
        value = fmt::format("({} @ {} {})", other.owner, other.name, value);
      }
    methods_.add_function(kConstants, method, {type_named(kObject)},
                          classes_.type_name(type_named(kObject)), value);
  }
}

void Fitting::add_comparable(const Excludes& excludes) {
  add_promised_comparable(excludes);
  if (!has_comparable_) return;
  std::string all;
  for (const std::string& name : std::vector<std::string>(classes_.order())) {
    const classfile::ClassFile& file = *classes_.klass(name).file;
    const std::string wanted = compared_with(file);
    if (!classes_.has(wanted)) continue;
    const Member fits = promised(wanted);
    all += fmt::format("(assume ((not (p0 instanceof {})) or (({} @ {} p1) = p1))) ",
                       classes_.home(name).name, fits.owner, fits.name);
  }
  methods_.add_function(kConstants, comparable().name, {type_named(kObject), type_named(kObject)},
                        "bool", fmt::format("(begin {}true)", all));
}

void Fitting::mark_made(syntax::Program& program) {
  if (!is_marked_) return;
  std::set<std::string> marked;
  for (const std::string& name : classes_.order()) marked.insert(classes_.home(name).name);
  const std::string variable = "new!";
  const auto add = [&](syntax::Node node, Span where) {
    program.exprs.push_back({std::move(node), where});
    return syntax::ExprId(program.exprs.size() - 1);
  };
  for (std::size_t i = 0, end = program.exprs.size(); i < end; ++i) {
    const auto* made = std::get_if<syntax::New>(&program.exprs[i].node);
    if (made == nullptr || !marked.contains(made->class_name)) continue;
    const syntax::New object = *made;
    const Span where = program.exprs[i].where;
    const syntax::ExprId value = add(object, where), yes = add(syntax::Boolean{true}, where);
    const syntax::ExprId write =
        add(syntax::WriteField{variable, {}, made_by_program(), yes}, where);
    const syntax::ExprId given = add(syntax::Variable{variable}, where);
    const syntax::ExprId body = add(syntax::Begin{{write, given}}, where);
    program.exprs[i].node = syntax::Let{{object.class_name, {}}, variable, value, body};
  }
}

}  // namespace heapsum::lower
