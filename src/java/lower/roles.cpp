// SPDX-License-Identifier: Apache-2.0
#include <heapsum/lower/roles.hpp>

#include <algorithm>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/lower/generated_names.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/models/elements.hpp>
#include <heapsum/syntax/keeping.hpp>

namespace heapsum::lower {
namespace {

using syntax::ExprId;
using syntax::MethodId;

class RoleFinder {
 public:
  RoleFinder(const syntax::Program& program, const JavaNames& names,
             const std::set<MethodId>& invariants)
      : program_(program), names_(names), checked_{classfile::top_level(names.entry_owner)} {
    // A checker of a class of the JDK is compiled into its package.
    for (const MethodId m : invariants) checked_.insert(nest_of(program[m].owner));
    for (const MethodId m : syntax::invariant_methods(program)) {
      kept_.insert(nest_of(program[m].owner));
      for (const syntax::Parameter& p : program[m].parameters)
        if (p.type.resolved.is_reference()) kept_.insert(nest_of(p.type.resolved.of));
    }
  }

  syntax::Roles all() && {
    for (std::size_t m = 0; m < program_.methods.size(); ++m)
      if (is_foreign(program_.methods[m])) roles_.foreign.emplace(m);
    roles_.is_entry_equality =
        names_.entry_method == "equals" && program_[program_.entry].parameters.size() == 1;
    roles_.constructor = names_.for_keeps.constructor;
    roles_.emptiness = names_.for_keeps.emptiness;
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

  [[nodiscard]] std::string nest_of(syntax::ClassId of) const {
    return classfile::top_level(std::string(java_name(of)));
  }

  [[nodiscard]] bool is_of_jdk(std::string_view name) const {
    return classfile::is_of_the_runtime(name) &&
           !checked_.contains(classfile::top_level(std::string(name)));
  }

  [[nodiscard]] bool is_foreign(const syntax::Method& m) const {
    const std::string_view owner = java_name(m.owner);
    return owner.empty() || is_of_jdk(owner) || models::is_lawful(owner) ||
           (m.kind != syntax::Method::Kind::abstract && is_in_model(program_, m.body));
  }

  static bool is_initializer(const syntax::Method& m) {
    return m.kind == syntax::Method::Kind::of_class &&
           role_by_name(m.name) == MethodRole::initialiser;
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

  [[nodiscard]] bool is_below(syntax::ClassId of, std::string_view name) const {
    return std::ranges::any_of(program_[of].is_a,
                               [&](syntax::ClassId above) { return java_name(above) == name; });
  }

  /// It is an array, or an object of the JDK that may change.
  [[nodiscard]] bool is_container(syntax::Type type) const {
    if (type.kind != syntax::Type::Kind::object) return false;
    const std::string_view name = java_name(type.of);
    return syntax::is_array(program_, type.of) ||
           (is_of_jdk(name) && !analysis::is_value_class(name) &&
            !is_below(type.of, "java/lang/Enum"));
  }

  /// The user's code writes a field of such an object after its construction, or the field holds a container.
  [[nodiscard]] bool has_state(syntax::ClassId of) const {
    const JavaNames::ForKeeps& known = names_.for_keeps;
    return std::ranges::any_of(program_[of].is_a, [&](syntax::ClassId above) {
      return !is_of_jdk(java_name(above)) &&
             std::ranges::any_of(program_[above].fields, [&](const syntax::Field& f) {
               const std::pair key(program_[above].name, f.name);
               return known.written.contains(key) || known.mutated_elsewhere.contains(key) ||
                      (!program_.keeping.invariants.empty() && names_.fields.contains(key) &&
                       is_container(f.type.resolved) && !known.frozen.contains(key));
             });
    });
  }

  void add_kind_of_class(syntax::ClassId of, std::string_view name) {
    using enum ClassOrigin::Role;
    const ClassOrigin::Role role = origin_of(program_, names_, of).role;
    // An invariant may print, but what it has printed does not decide its result.
    const bool is_output =
        analysis::is_in(name, "java/", "io/PrintStream io/PrintWriter util/logging/Logger");
    if (is_output || analysis::is_value_class(name) || models::is_lawful(name) || role == results ||
        (is_below(of, "java/lang/Enum") && !has_state(of)))
      roles_.values.insert(of);
    else if (role == stub)
      roles_.unknown.insert(of);
    else if (role == generated || (role == declared && is_of_jdk(name)))
      roles_.library.insert(of);
    else if (!kept_.contains(nest_of(of)))
      roles_.unchecked.insert(of);
    if (analysis::is_in(name, "java/util/",
                        "Collections$Unmodifiable* Collections$Empty* Collections$Singleton* "
                        "ImmutableCollections$*"))
      roles_.read_only.insert(of);
  }

  /// The state of a model is like a field of the JDK.
  void add_writers(syntax::ClassId of, syntax::FieldSlot slot) {
    using enum syntax::Roles::Writers;
    const syntax::Field& f = syntax::field(program_, of, slot);
    if (f.is_gap() || f.is_ghost || syntax::field_of(program_, of, slot).first != of) return;
    const FieldOrigin java = origin_of(program_, names_, of, slot);
    const bool is_static = of == program_.statics;
    if (java.role == FieldOrigin::Role::model && !is_static && !java_name(of).empty() &&
        roles_.library.contains(of))
      roles_.writers[{of, slot}] = callers;
    if (java.role != FieldOrigin::Role::declared || (is_static && is_of_jdk(java.owner))) return;
    const std::size_t dot = f.name.find('.');
    const std::pair<std::string, std::string> key =
        is_static ? std::pair(f.name.substr(0, dot), f.name.substr(dot + 1))
                  : std::pair(program_[of].name, f.name);
    const JavaNames::ForKeeps& known = names_.for_keeps;
    roles_.writers[{of, slot}] = roles_.values.contains(of)              ? nobody
                                 : known.mutated_elsewhere.contains(key) ? callers
                                 : known.written.contains(key)           ? checked_code
                                                                         : nobody;
    if (known.visible.contains(key)) roles_.visible.emplace(of, slot);
    if (known.frozen.contains(key)) roles_.frozen.emplace(of, slot);
  }

  void add_class(syntax::ClassId of) {
    const std::string_view name = java_name(of);
    if (!program_[of].is_made()) add_kind_of_class(of, name);
    if (!program_.keeping.invariants.empty() && (!program_[of].is_made() || of == program_.statics))
      for (std::size_t i = 0; i < program_[of].fields.size(); ++i)
        add_writers(of, syntax::FieldSlot(i));
    if (of == program_.object || name == "java/lang/Comparable") roles_.element_types.insert(of);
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

  /// Only one field of the receiver holds a comparator, and neither an argument nor a further object of the class leads to another.
  [[nodiscard]] bool has_one_comparator(syntax::ClassId comparator) const {
    const auto is_above = [&](syntax::Type type, syntax::ClassId of) {
      return type.kind == syntax::Type::Kind::object && type.of != program_.object &&
             syntax::is_subclass(program_, of, type.of);
    };
    std::set<syntax::FieldOf> holders;
    for (std::size_t e = 0; e < program_.exprs.size(); ++e)
      if (const auto read = is_above(program_.exprs[e].type, comparator)
                                ? syntax::field_read_by(program_, ExprId(e))
                                : std::nullopt)
        holders.insert(*read);
    if (holders.size() != 1 || *holders.begin() == syntax::kElements ||
        !syntax::is_subclass(program_, program_.entry_owner, holders.begin()->first))
      return false;
    const auto may_hold_one = [&](syntax::Type type) {
      return type.kind == syntax::Type::Kind::object &&
             syntax::is_subclass(program_, type.of, holders.begin()->first);
    };
    const auto yields_holder = [&](const syntax::Expr& e) {
      return may_hold_one(e.type) && (std::holds_alternative<syntax::ReadField>(e.node) ||
                                      std::holds_alternative<syntax::ReadElement>(e.node) ||
                                      std::holds_alternative<syntax::Cast>(e.node));
    };
    return std::ranges::none_of(program_.exprs, yields_holder) &&
           std::ranges::none_of(program_[program_.entry].parameters, [&](const auto& p) {
             return is_above(p.type.resolved, comparator) || may_hold_one(p.type.resolved) ||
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
    if (is_of_set && m.name.starts_with("light-size")) roles_.set_sizes.insert(id);
    const MethodRole role = role_by_name(m.name);
    if (role == MethodRole::of_enum) roles_.resolvers.insert(id);
    if (role == MethodRole::same_value && m.parameters.size() == 2)
      roles_.identity_tests.insert(id);
    const bool checks_null =
        java_name(m.owner) == "java/util/Objects" && may_be_lowered_as("requireNonNull", m.name);
    if (!m.parameters.empty() && m.result.resolved == m.parameters[0].type.resolved &&
        (role == MethodRole::of_enum || role == MethodRole::kept || checks_null))
      roles_.passing.insert(id);
    if (assumes_type_argument(m.name)) roles_.promises.insert(id);
    const auto* steps = std::get_if<syntax::Begin>(&program_[m.body].node);
    const bool returns_argument =
        steps != nullptr && !steps->body.empty() &&
        std::holds_alternative<syntax::Variable>(program_[steps->body.back()].node);
    if ((role == MethodRole::kept && returns_argument) || m.name.starts_with("accepted-in-") ||
        (java_name(m.owner) == "java/util/HashMap" && may_be_lowered_as("restate$", m.name)))
      roles_.facts.insert(id);
  }

  void add_method(MethodId id) {
    const syntax::Method& m = program_[id];
    const std::string_view owner = java_name(m.owner);
    add_generated(id);
    add_written_statics(m, is_initializer(m) && owner == "java/lang/System");
    const std::string name = source_member(program_, m.name);
    if (m.is_library && m.kind == syntax::Method::Kind::of_class &&
        role_by_name(m.name) == MethodRole::constant)
      roles_.printers.insert(id);
    if (is_initializer(m)) roles_.initializers.insert(id);
    if (roles_.foreign.contains(id) && name.starts_with("compare")) roles_.orderings.insert(id);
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
    if (m.role == syntax::Method::Role::constructor || may_be_lowered_as("<init>", m.name))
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
      if (!initializes && role_by_name(m.name) != MethodRole::constant)
        roles_.changing.insert(write->slot);
      if (is_of_system && (write->field == "out" || write->field == "err"))
        roles_.streams.insert(write->slot);
    }
  }

  const syntax::Program& program_;
  const JavaNames& names_;
  std::set<std::string> checked_, kept_;  // outermost classes: with the entry, and of --keeps
  syntax::Roles roles_;
};

}  // namespace

syntax::Roles roles_of(const syntax::Program& program, const JavaNames& names,
                       const std::set<MethodId>& invariants) {
  return RoleFinder(program, names, invariants).all();
}

}  // namespace heapsum::lower
