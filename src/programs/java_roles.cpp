// SPDX-License-Identifier: Apache-2.0
#include "java_roles.hpp"

#include <algorithm>

#include <heapsum/lower/origin.hpp>
#include <heapsum/models/elements.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::programs {
namespace {

using syntax::ExprId;
using syntax::MethodId;

class RoleFinder {
 public:
  RoleFinder(const syntax::Program& program, const lower::JavaNames& names)
      : program_(program), names_(names) {}

  syntax::Roles all() && {
    for (std::size_t e = 0; e < program_.exprs.size(); ++e)
      if (is_initialization(ExprId(e))) roles_.initializations.emplace(e);
    for (std::size_t c = 0; c < program_.classes.size(); ++c)
      if (const std::string_view name = java_name(syntax::ClassId(c));
          name == kStream || name == kBuilder)
        roles_.builders.emplace(c);
    for (std::size_t m = 0; m < program_.methods.size(); ++m) add_method(MethodId(m));
    return std::move(roles_);
  }

 private:
  static constexpr std::string_view kStream = "java/io/PrintStream",
                                    kBuilder = "java/lang/StringBuilder",
                                    kString = "java/lang/String";

  [[nodiscard]] std::string_view java_name(syntax::ClassId of) const {
    const auto known = names_.classes.find(program_[of].name);
    return known == names_.classes.end() ? std::string_view() : known->second;
  }

  static bool is_initializer(const syntax::Method& m) {
    return m.kind == syntax::Method::Kind::of_class &&
           lower::role_by_name(m.name) == lower::MethodRole::initialiser;
  }

  /// Lowering writes `(if (Initialised $ is-C) true else (C @ initialise-C))` before each use of a class.
  [[nodiscard]] bool is_initialization(ExprId e) const {
    const auto* test = std::get_if<syntax::If>(&program_[e].node);
    const auto* call =
        test != nullptr ? std::get_if<syntax::Invoke>(&program_[test->else_branch].node) : nullptr;
    const auto* flag =
        call != nullptr ? std::get_if<syntax::ReadField>(&program_[test->condition].node) : nullptr;
    return flag != nullptr && flag->of_class && call->target.index() < program_.methods.size() &&
           is_initializer(program_[call->target]) && cannot_fail(call->target);
  }

  /// The class of the entry is initialized before the invariant runs. Others may only store constants in their own fields.
  [[nodiscard]] bool cannot_fail(MethodId initializer) const {
    const syntax::Method& m = program_[initializer];
    if (m.is_library || m.owner == program_.entry_owner) return true;
    for (const ExprId step : syntax::children(program_[m.body].node))
      if (std::holds_alternative<syntax::Try>(program_[step].node))
        return stores_constants(syntax::children(program_[step].node).front(), m.owner);
    return stores_constants(m.body, m.owner);
  }

  [[nodiscard]] bool stores_constants(ExprId e, syntax::ClassId of) const {
    const syntax::Node& node = program_[e].node;
    const auto* write = std::get_if<syntax::WriteField>(&node);
    const bool is_own = write != nullptr && write->of_class &&
                        (write->variable == program_[of].name || write->variable == "Initialised");
    const bool is_plain = is_own || std::holds_alternative<syntax::Begin>(node) ||
                          std::holds_alternative<syntax::Boolean>(node) ||
                          std::holds_alternative<syntax::Null>(node) ||
                          std::holds_alternative<syntax::Integer>(node) ||
                          std::holds_alternative<syntax::Decimal>(node);
    return is_plain && std::ranges::all_of(syntax::children(node),
                                           [&](ExprId part) { return stores_constants(part, of); });
  }

  void add_method(MethodId id) {
    const syntax::Method& m = program_[id];
    const std::string_view owner = java_name(m.owner);
    if (m.role == syntax::Method::Role::wrapper || is_initializer(m))
      add_written_statics(m.body, is_initializer(m) && owner == "java/lang/System");
    const std::string name = lower::source_member(program_, m.name);
    if (m.is_library && m.kind == syntax::Method::Kind::of_class &&
        lower::role_by_name(m.name) == lower::MethodRole::constant)
      roles_.printers.insert(id);
    if (is_printer(m, owner, name)) roles_.printers.insert(id);
    if (owner == models::kLawfulElement.name && (name == "below" || name == "above"))
      roles_.signs.emplace(id, name == "below" ? -1 : 1);
    constexpr auto kBoxes =
        std::to_array<std::string_view>({"java/lang/Integer", "java/lang/Long", "java/lang/Short",
                                         "java/lang/Byte", "java/lang/Character"});
    if (std::ranges::count(kBoxes, owner) == 0 || name != "valueOf" || m.parameters.size() != 1 ||
        !m.parameters[0].type.resolved.is_number())
      return;
    const std::vector<syntax::Field>& fields = program_[m.owner].fields;
    if (const auto value = std::ranges::find(fields, "value", &syntax::Field::name);
        value != fields.end())
      roles_.boxers.emplace(id,
                            syntax::FieldSlot(static_cast<std::size_t>(value - fields.begin())));
  }

  /// An argument of another class would have its `toString` called, and a capacity may be negative.
  [[nodiscard]] bool is_printer(const syntax::Method& m, std::string_view owner,
                                const std::string& name) const {
    const bool has_plain_arguments =
        m.parameters.size() <= 1 &&
        std::ranges::all_of(m.parameters, [&](const syntax::Parameter& p) {
          return p.type.resolved.kind != syntax::Type::Kind::object ||
                 java_name(p.type.resolved.of) == kString;
        });
    if (!has_plain_arguments) return false;
    if (owner == kStream) return name == "print" || name == "println" || name == "flush";
    if (m.role == syntax::Method::Role::constructor || lower::may_be_lowered_as("<init>", m.name))
      return owner == kBuilder && m.parameters.empty();
    return (owner == kBuilder || owner == "java/lang/AbstractStringBuilder") &&
           (name == "append" || name == "toString" || name == "toNewString");
  }

  void add_written_statics(ExprId body, bool is_of_system) {
    for (std::vector open{body}; !open.empty();) {
      const syntax::Node& node = program_[open.back()].node;
      open.pop_back();
      if (const auto* write = std::get_if<syntax::WriteField>(&node);
          write != nullptr && write->of_class) {
        roles_.initialized.insert(write->slot);
        if (is_of_system && (write->field == "out" || write->field == "err"))
          roles_.streams.insert(write->slot);
      }
      std::ranges::copy(syntax::children(node), std::back_inserter(open));
    }
  }

  const syntax::Program& program_;
  const lower::JavaNames& names_;
  syntax::Roles roles_;
};

}  // namespace

syntax::Roles java_roles(const syntax::Program& program, const lower::JavaNames& names) {
  return RoleFinder(program, names).all();
}

}  // namespace heapsum::programs
