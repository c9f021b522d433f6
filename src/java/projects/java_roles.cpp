// SPDX-License-Identifier: Apache-2.0
#include "java_roles.hpp"

#include <algorithm>

#include <heapsum/lower/foreign.hpp>
#include <heapsum/lower/generated_names.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/models/elements.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::programs {
namespace {

using syntax::ExprId;
using syntax::MethodId;

class RoleFinder {
 public:
  RoleFinder(const syntax::Program& program, const lower::JavaNames& names)
      : program_(program), names_(names) {}

  syntax::Roles all() && {
    roles_.foreign = lower::foreign_methods(program_, names_, syntax::named_invariants(program_));
    for (std::size_t e = 0; e < program_.exprs.size(); ++e) add_start(ExprId(e));
    for (std::size_t c = 0; c < program_.classes.size(); ++c) add_class(syntax::ClassId(c));
    for (std::size_t m = 0; m < program_.methods.size(); ++m) add_method(MethodId(m));
    return std::move(roles_);
  }

 private:
  static constexpr std::string_view kStream = "java/io/PrintStream",
                                    kBuilder = "java/lang/StringBuilder",
                                    kString = "java/lang/String", kSet = "java/util/HashSet";

  [[nodiscard]] std::string_view java_name(syntax::ClassId of) const {
    const auto known = names_.classes.find(program_[of].name);
    return known == names_.classes.end() ? std::string_view() : known->second;
  }

  static bool is_initializer(const syntax::Method& m) {
    return m.kind == syntax::Method::Kind::of_class &&
           lower::role_by_name(m.name) == lower::MethodRole::initialiser;
  }

  /// Lowering writes `(if (Initialised $ is-C) true else (C @ initialise-C))` before each use of a class. A further call may
  /// follow that one. The class of the entry is initialized before the invariant runs.
  void add_start(ExprId e) {
    const auto* test = std::get_if<syntax::If>(&program_[e].node);
    const auto* flag =
        test != nullptr ? std::get_if<syntax::ReadField>(&program_[test->condition].node) : nullptr;
    if (flag == nullptr || !flag->of_class) return;
    const auto* steps = std::get_if<syntax::Begin>(&program_[test->else_branch].node);
    std::vector<MethodId> calls;
    for (const ExprId step : steps != nullptr ? steps->body : std::vector{test->else_branch})
      if (const auto* call = std::get_if<syntax::Invoke>(&program_[step].node);
          call != nullptr && call->target.index() < program_.methods.size())
        calls.push_back(call->target);
    if (calls.empty() || !is_initializer(program_[calls[0]])) return;
    roles_.starts.emplace(e, calls[0]);
    roles_.after_initializers.insert(calls.begin() + 1, calls.end());
    const syntax::ClassId of = program_[calls[0]].owner;
    if (classfile::is_of_the_runtime(java_name(of)) ||
        syntax::is_subclass(program_, program_.entry_owner, of))
      roles_.initializations.insert(e);
  }

  [[nodiscard]] std::optional<syntax::FieldOf> field_named(syntax::ClassId of,
                                                           std::string_view name) const {
    const std::vector<syntax::Field>& fields = program_[of].fields;
    const auto at = std::ranges::find(fields, name, &syntax::Field::name);
    if (at == fields.end()) return std::nullopt;
    return {{of, syntax::FieldSlot(static_cast<std::size_t>(at - fields.begin()))}};
  }

  void add_class(syntax::ClassId of) {
    const std::string_view name = java_name(of);
    if (name == kStream || name == kBuilder) roles_.builders.insert(of);
    if (name == kSet) roles_.sets.insert(of);
    if (name == "java/lang/Enum") roles_.ordinal = field_named(of, "ordinal");
    if (name == models::kLawfulComparator.name && has_one_comparator(of))
      roles_.full_mask = field_named(of, "mask");
    for (const auto& [mark, object] : names_.stands_for)
      if (mark.first == program_[of].name && program_.statics)
        for (const auto& [holder, java] : names_.fields)
          if (const auto constant = java == object ? field_named(*program_.statics,
                                                                 holder.first + "." + holder.second)
                                                   : std::nullopt)
            roles_.stands_for.emplace(constant->second, field_named(of, mark.second).value());
  }

  /// Only one field of the receiver holds a comparator, and no argument leads to another.
  [[nodiscard]] bool has_one_comparator(syntax::ClassId comparator) const {
    const auto is_above = [&](syntax::Type type, syntax::ClassId of) {
      return type.kind == syntax::Type::Kind::object && type.of != program_.object &&
             syntax::is_subclass(program_, of, type.of);
    };
    std::set<syntax::FieldOf> holders;
    for (const syntax::Expr& e : program_.exprs)
      if (const auto* read = std::get_if<syntax::ReadField>(&e.node);
          read != nullptr && is_above(e.type, comparator))
        holders.insert(syntax::field_of(program_, *read));
    return holders.size() == 1 &&
           syntax::is_subclass(program_, program_.entry_owner, holders.begin()->first) &&
           std::ranges::none_of(program_[program_.entry].parameters, [&](const auto& p) {
             return is_above(p.type.resolved, comparator) ||
                    is_above(p.type.resolved, program_.entry_owner);
           });
  }

  void add_generated(MethodId id) {
    using enum syntax::Roles::OnSet;
    const syntax::Method& m = program_[id];
    const bool is_of_set = java_name(m.owner) == kSet;
    if (is_of_set && m.role == syntax::Method::Role::constructor && m.parameters.empty())
      roles_.on_sets.emplace(id, constructs);
    if (m.kind != syntax::Method::Kind::of_class || !roles_.foreign.contains(id)) return;
    if (is_of_set && m.name.starts_with("light-add")) roles_.on_sets.emplace(id, adds);
    if (is_of_set && m.name.starts_with("light-contains")) roles_.on_sets.emplace(id, contains);
    const lower::MethodRole role = lower::role_by_name(m.name);
    if (role == lower::MethodRole::of_enum) roles_.resolvers.insert(id);
    if (lower::assumes_type_argument(m.name)) roles_.promises.insert(id);
    const auto* steps = std::get_if<syntax::Begin>(&program_[m.body].node);
    const bool returns_argument =
        steps != nullptr && !steps->body.empty() &&
        std::holds_alternative<syntax::Variable>(program_[steps->body.back()].node);
    if ((role == lower::MethodRole::kept && returns_argument) || m.name.starts_with("accepted-in-"))
      roles_.facts.insert(id);
  }

  void add_method(MethodId id) {
    const syntax::Method& m = program_[id];
    const std::string_view owner = java_name(m.owner);
    add_generated(id);
    add_written_statics(m, is_initializer(m) && owner == "java/lang/System");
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
    if (const auto value = field_named(m.owner, "value")) roles_.boxers.emplace(id, value->second);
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

  void add_written_statics(const syntax::Method& m, bool is_of_system) {
    if (m.kind == syntax::Method::Kind::abstract) return;
    const bool initializes = m.role == syntax::Method::Role::wrapper || is_initializer(m);
    for (const ExprId e : syntax::subexpressions(program_, m.body)) {
      const auto* write = std::get_if<syntax::WriteField>(&program_[e].node);
      if (write == nullptr || !write->of_class) continue;
      if (initializes) roles_.initialized.insert(write->slot);
      if (!initializes && lower::role_by_name(m.name) != lower::MethodRole::constant)
        roles_.changing.insert(write->slot);
      if (is_of_system && (write->field == "out" || write->field == "err"))
        roles_.streams.insert(write->slot);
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
