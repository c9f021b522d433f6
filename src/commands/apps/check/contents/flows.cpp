// SPDX-License-Identifier: Apache-2.0
#include "flows.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::check {

namespace {

/// A class of the JDK is the user's if it is the one under test, or lies inside it.
std::string users_class_name(const programs::Target& target, syntax::ClassId of) {
  const syntax::Class& c = target.program[of];
  if (c.is_made() || c.built_in || of == target.program.object) return {};
  const auto& names = java_of(target);
  if (!names) return c.name;
  const auto found = names->classes.find(c.name);
  if (found == names->classes.end()) return {};
  const std::string& name = found->second;
  const bool is_under_test =
      name == names->entry_owner || name.starts_with(names->entry_owner + '$');
  return is_under_test || !classfile::is_of_the_runtime(name) ? name : std::string();
}

std::string family_of_class(const programs::Target& target, syntax::ClassId of) {
  std::string name = users_class_name(target, of);
  const auto& above = target.program[of].extends;
  const std::string higher = above && !name.empty() ? family_of_class(target, above->resolved) : "";
  return higher.empty() ? name : higher;
}

/// The one object of all static fields names each "C.f".
syntax::ClassId class_of_static(const syntax::Program& program, const syntax::Field& f) {
  const auto owner =
      std::ranges::find(program.classes, f.name.substr(0, f.name.rfind('.')), &syntax::Class::name);
  return owner == program.classes.end()
             ? program.statics.value()
             : syntax::ClassId(static_cast<std::size_t>(owner - program.classes.begin()));
}

class SourceTracker {
 public:
  explicit SourceTracker(const programs::Target& target)
      : target_(target), program_(target.program), roles_(target.front_end()->roles()) {}

  DataFlows run(syntax::MethodId start) && {
    for (std::size_t i = 0; i < program_[start].parameters.size(); ++i)
      local(start, syntax::LocalSlot(i + 1)).insert({DataSource::Kind::parameter, i});
    local(start, syntax::LocalSlot(0U)).insert({other});
    methods_ = {start};
    do {
      // A call adds its targets to the list.
      for (std::size_t next = 0; next < methods_.size();) {
        const syntax::MethodId m = methods_[next++];
        add(results_[m], sources(program_[m].body, m));
      }
    } while (std::exchange(has_grown_, false));
    flows_.result = results_[start];
    const syntax::CallGraph graph(program_);
    for (const syntax::MethodId m : syntax::invariant_methods(program_))
      for (const syntax::FieldOf& f : graph.effects(program_[m].body).reads)
        if (const auto read = data_field(target_, f)) flows_.checked.insert(*read);
    return std::move(flows_);
  }

 private:
  using enum DataSource::Kind;

  DataSources& local(syntax::MethodId m, syntax::LocalSlot slot) { return locals_[{m, slot}]; }

  const DataSources& add(DataSources& to, const DataSources& more) {
    const std::size_t before = to.size();
    to.insert_range(more);
    has_grown_ |= to.size() > before;
    return more;
  }

  void compare(const DataSources& a, const DataSources& b) {
    for (const DataSource& one : a) flows_.compared[one].insert_range(b);
    for (const DataSource& one : b) flows_.compared[one].insert_range(a);
  }

  static std::vector<DataField> cells_of(const DataSources& arrays) {
    std::vector<DataField> all;
    for (const DataSource& array : arrays)
      if (array.kind == field) all.emplace_back(array.field).of = DataField::Of::cells;
    return all;
  }

  void store(const DataField& f, const DataSources& holders, const DataSources& value) {
    flows_.stored[f].insert_range(value);
    if (holders != DataSources{{allocation}}) flows_.stored_in_old[f].insert_range(value);
  }

  /// A method of a library passes its operands on, unless it compares two objects or returns an array. So its callers do not mix their values.
  DataSources of_call(const syntax::Invoke& call, const std::vector<DataSources>& operands) {
    const syntax::Method& declared = program_[call.target];
    DataSources result;
    for (const syntax::MethodId m : syntax::targets_of(program_, call)) {
      if (!std::ranges::contains(methods_, m)) methods_.push_back(m);
      for (std::size_t i = 0; i < operands.size(); ++i)
        add(local(m, syntax::LocalSlot(i + (call.of_class ? 1 : 0))), operands[i]);
      result.insert_range(results_[m]);
    }
    if (!declared.is_library && !roles_.passing.contains(call.target)) return result;
    if (const syntax::Type type = declared.result.resolved;
        type.kind == syntax::Type::Kind::object && syntax::is_array(program_, type.of) &&
        !roles_.passing.contains(call.target))
      return result;
    if (declared.role == syntax::Method::Role::constructor) return operands[0];
    const bool compares = !declared.result.resolved.is_reference() && operands.size() > 1 &&
                          program_[call.arguments.back()].type.is_reference();
    if (compares) compare(operands[operands.size() - 2], operands.back());
    result.clear();
    if (!roles_.passing.contains(call.target)) result.insert({other});
    for (const DataSources& operand : operands)
      if (!compares) result.insert_range(operand);
    return result;
  }

  DataSources sources(syntax::ExprId e, syntax::MethodId in) {
    using namespace syntax;
    const Node& node = program_[e].node;
    flows_.may_throw |= std::holds_alternative<Throw>(node);
    if (std::holds_alternative<Throw>(node) || roles_.starts.contains(e) || is_kept(program_, e) ||
        std::ranges::contains(program_.assumptions, e))
      return {};
    if (const auto* let = std::get_if<Let>(&node)) {
      add(local(in, let->slot), sources(let->value, in));
      return sources(let->body, in);
    }
    std::vector<DataSources> parts;
    for (const ExprId part : children(node)) parts.push_back(sources(part, in));
    if (const auto* call = std::get_if<Invoke>(&node)) return of_call(*call, parts);
    if (const auto* variable = std::get_if<Variable>(&node)) return local(in, variable->slot);
    if (const auto* assign = std::get_if<Assign>(&node))
      return add(local(in, assign->slot), parts[0]);
    if (const auto* read = std::get_if<ReadField>(&node)) {
      // The field of a box is as good as the box.
      if (const auto f = data_field(target_, field_of(program_, *read))) return {{field, 0, *f}};
      parts.push_back({{other}});
    }
    if (const auto* write = std::get_if<WriteField>(&node))
      if (const auto f = data_field(target_, field_of(program_, *write)))
        store(*f, write->of_class ? DataSources{} : local(in, write->object), parts.back());
    if (const auto* write = std::get_if<WriteElement>(&node))
      for (const DataField& cells : cells_of(local(in, write->array)))
        store(cells, {}, parts.back());
    return of_value(node, std::move(parts));
  }

  DataSources of_value(const syntax::Node& node, std::vector<DataSources> parts) {
    using namespace syntax;
    const auto is = [&]<typename... Kinds>() {
      return (std::holds_alternative<Kinds>(node) || ...);
    };
    DataSources all;
    if (is.operator()<Null>()) return {{null}};
    if (is.operator()<Boolean, Integer, Decimal, Text>()) return {{constant}};
    if (is.operator()<NewArray>()) flows_.lengths.insert_range(parts[0]);
    if (is.operator()<New, NewArray>()) return {{allocation}};
    if (is.operator()<Equal, Compare>()) {
      compare(parts[0], parts[1]);
      return {{constant}};
    }
    if (is.operator()<ReadElement>()) {
      for (DataField& cells : cells_of(parts[0])) all.insert({field, 0, std::move(cells)});
      all.insert({other});
      return all;
    }
    if (is.operator()<Begin, WriteField, WriteElement>()) return parts.empty() ? all : parts.back();
    if (is.operator()<If>()) parts.erase(parts.begin());
    if (is.operator()<While, Assert, Assume, InstanceOf>()) return all;
    for (DataSources& part : parts) all.merge(part);
    return all;
  }

  const programs::Target& target_;
  const syntax::Program& program_;
  const syntax::Roles roles_;
  std::vector<syntax::MethodId> methods_;
  std::map<std::pair<syntax::MethodId, syntax::LocalSlot>, DataSources> locals_;
  std::map<syntax::MethodId, DataSources> results_;
  DataFlows flows_;
  bool has_grown_ = false;
};

}  // namespace

std::optional<DataField> data_field(const programs::Target& target, const syntax::FieldOf& f) {
  const syntax::Program& program = target.program;
  if (f == syntax::kElements || syntax::is_array(program, f.first)) return std::nullopt;
  const syntax::Field& declared = syntax::field(program, f);
  const bool is_static = f.first == program.statics;
  DataField result{
      .owner = users_class_name(target, is_static ? class_of_static(program, declared) : f.first),
      .name = declared.name};
  if (declared.is_gap() || declared.is_ghost || result.owner.empty()) return std::nullopt;
  if (const auto& names = java_of(target); names && !is_static) {
    const auto member = names->fields.find({program[f.first].name, declared.name});
    if (member == names->fields.end() || member->second.name.starts_with("this$"))
      return std::nullopt;
    result.name = member->second.name;
  }
  if (is_static || syntax::is_subclass(program, program.entry_owner, f.first))
    result.of = DataField::Of::receiver;
  const syntax::Type type = declared.type.resolved;
  result.family = is_static ? declared.name : family_of_class(target, f.first);
  if (type.kind == syntax::Type::Kind::object)
    result.family_of_type = family_of_class(target, type.of);
  result.is_floating = type.is_floating();
  return result;
}

DataFlows flows_of(const programs::Target& target, syntax::MethodId method) {
  return SourceTracker(target).run(method);
}

}  // namespace heapsum::check
