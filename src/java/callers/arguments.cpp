// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/arguments.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/callers/protocol.hpp>
#include <heapsum/callers/structures.hpp>

#include "snapshots.hpp"

namespace heapsum::callers {
namespace {

constexpr std::size_t kMostCalleesOfMove = 200;
constexpr unsigned kMostCallsToStore = 3;  // through which an instance goes into a field

bool is_of_program(Api& api, const std::string& name) {
  return !name.empty() && !classfile::is_of_the_runtime(name) && api.find(name) != nullptr;
}

/// Returns what a call of the method may run on the structure or on a subclass.
std::vector<classfile::MethodPlace> selected(Api& api, const std::string& structure,
                                             std::string_view name, std::string_view descriptor) {
  std::set<std::string> receivers{structure};
  for (const classfile::Klass* k : api.calls().subtypes(structure)) receivers.insert(k->name);
  std::vector<classfile::MethodPlace> all;
  for (const std::string& of : receivers)
    if (const auto m = api.hierarchy().method(of, name, descriptor); m && m->method->code)
      all.push_back(*m);
  return all;
}

/// The operand may be the `this` of a method of the structure, which is this method or a caller.
bool may_be_instance(Api& api, const analysis::Point& at, std::size_t word,
                     const std::string& structure, unsigned calls) {
  const std::vector<analysis::Word>& operands = api.calls().operands(at);
  if (word >= operands.size()) return false;
  return std::ranges::any_of(operands[word].defs, [&](analysis::Def def) {
    if (def == analysis::parameter(0) && !at.in.method->flags.is_static())
      return are_related(api, at.in.owner->name, structure);
    if (def == analysis::kUnknownDef || def >= 0 || calls == 0) return false;
    return std::ranges::any_of(api.calls().calls(*at.in.method), [&](const analysis::Point& call) {
      return classfile::is_call(call.op()) &&
             may_be_instance(api, call, static_cast<std::size_t>(-1 - def), structure, calls - 1);
    });
  });
}

/// The field has the type of the structure, or a wider one, such as Object, and the structure stores `this` in it.
bool may_hold_instance(Api& api, const classfile::Field& f, const std::string& structure) {
  if (are_related(api, std::string(f.type.class_name), structure)) return true;
  return f.type.is_reference() &&
         std::ranges::any_of(api.calls().accesses(f), [&](const analysis::Point& at) {
           return at.op() == classfile::Opcode::putfield &&
                  may_be_instance(api, at, 1, structure, kMostCallsToStore);
         });
}

/// Follows the instance that each object of some calls belongs to.
class Owners {
 public:
  Owners(Api& api, const Calls& calls) : api_(api), calls_(calls) {}

  /// Takes the calls in their order.
  bool admit(std::size_t n) {
    const Call& call = calls_[n];
    owners_.push_back(receiver(n) ? owners_.at(*receiver(n)) : n);
    const auto type = classfile::parse_method_descriptor(call.descriptor);
    for (std::size_t at = call.first_argument(); type && at < call.operands.size(); ++at)
      if (!admit(n, call.operands[at],
                 std::string(type->parameters.at(at - call.first_argument()).class_name)))
        return false;
    return true;
  }

 private:
  [[nodiscard]] std::optional<std::size_t> receiver(std::size_t n) const {
    const Call& call = calls_[n];
    if (!call.has_receiver || call.operands.at(0).kind != Operand::Kind::result) return {};
    return call.operands[0].call;
  }

  bool admit(std::size_t n, const Operand& argument, const std::string& parameter) {
    if (argument.kind == Operand::Kind::container)
      return std::ranges::all_of(argument.parts,
                                 [&](const Operand& part) { return admit(n, part, parameter); });
    if (argument.kind != Operand::Kind::result || owners_.at(argument.call) == owners_[n])
      return true;
    const Call& call = calls_[n];
    // An instance that is passed may give up its handles, as in a merge of two heaps. So does a new object.
    if (!receiver(argument.call)) {
      std::ranges::replace(owners_, argument.call, std::size_t{owners_[n]});
      return true;
    }
    const std::string type = class_of(argument.call, parameter);
    if (!receiver(n) || !is_from(argument.call, call.owner) || !is_handle(api_, call.owner, type))
      return true;
    owners_[argument.call] = owners_[n];
    return reads_owner(api_, call.owner, call.name + call.descriptor, type);
  }

  /// A generic result shows its class only where it is used.
  [[nodiscard]] std::string class_of(std::size_t n, const std::string& parameter) const {
    const auto type = classfile::parse_method_descriptor(calls_[n].descriptor);
    const std::string result(type && type->returns ? type->returns->class_name : "");
    return is_of_program(api_, result) ? result : parameter;
  }

  /// An instance of the structure has returned the object, or one from which it comes.
  [[nodiscard]] bool is_from(std::size_t n, const std::string& structure) const {
    for (; receiver(n); n = *receiver(n))
      if (are_related(api_, calls_[n].owner, structure)) return true;
    return false;
  }

  Api& api_;
  const Calls& calls_;
  std::vector<std::size_t> owners_{};  // by call: the one that has built the instance
};

/// Callers cannot build an object of the type, or it is a node that the structure allocates.
bool comes_from_instance(Api& api, const std::string& structure, const std::string& type) {
  classfile::Hierarchy& classes = api.hierarchy();
  if (!is_of_program(api, type) || api.find(type)->flags.is_enum() ||
      are_related(api, type, structure) || is_iterator(classes, type) ||
      classes.is_below(type, "java/lang/Iterable") || classes.is_below(type, "java/util/Map"))
    return false;
  const auto builds = [](const Producer& p) { return p.method != nullptr && !p.needs_receiver(); };
  const auto hands_out = [&](const Producer& p) {
    return p.needs_receiver() && are_related(api, std::string(p.owner->name), structure);
  };
  const std::vector<Producer>& all = api.open_producers(type, package_of(structure));
  if (std::ranges::none_of(all, builds))
    return function_of(api, type) == nullptr || std::ranges::any_of(all, hands_out);
  return nodes_allocated_by(api, structure).contains(type);
}

/// An array or a node would be a part of the new object, and need not be one that its class could have.
bool takes_parts(const classfile::Method& m, const std::string& type,
                 const std::set<std::string>& nodes) {
  return std::ranges::any_of(m.type->parameters, [&](const classfile::FieldType& one) {
    return one.is_array() ||
           (one.class_name != type && nodes.contains(std::string(one.class_name)));
  });
}

std::set<std::string> new_objects_of(Api& api, const std::string& type,
                                     const std::string& structure) {
  std::set<std::string> all, constants;
  if (comes_from_instance(api, structure, type)) return all;
  const std::set<std::string> nodes = nodes_of(api, type);
  for (const Producer& p : api.open_producers(type, package_of(structure))) {
    // A walk would change a constant for all later ones.
    if (type == structure ? p.method == nullptr || p.yields != type : p.needs_receiver()) continue;
    if (p.method == nullptr)
      constants.insert(fmt::format("{}.{}", p.owner->name, p.field->name));
    else if (!takes_parts(*p.method, type, nodes))
      all.insert(fmt::format("{}.{}{}", p.owner->name, p.method->name, p.method->descriptor));
  }
  // Beside constructors, a constant mostly stands for a special case, such as a function that returns null.
  if (all.empty() || (is_of_program(api, type) && api.find(type)->flags.is_enum()))
    all.merge(constants);
  return all;
}

}  // namespace

bool are_related(Api& api, const std::string& a, const std::string& b) {
  return is_of_program(api, a) && is_of_program(api, b) &&
         (api.hierarchy().is_below(a, b) || api.hierarchy().is_below(b, a));
}

bool is_handle(Api& api, const std::string& structure, const std::string& type) {
  return comes_from_instance(api, structure, type) && !is_snapshot(api, type);
}

bool reads_owner(Api& api, const std::string& structure, const std::string& method,
                 const std::string& handle) {
  const std::size_t bracket = method.find('(');
  if (bracket == std::string::npos) return false;
  std::vector<analysis::Point> points;
  for (const auto& m : selected(api, structure, method.substr(0, bracket), method.substr(bracket)))
    std::ranges::copy(analysis::points_of(m), std::back_inserter(points));
  const analysis::Effects found =
      effects(api.calls(), points, {analysis::kEvidentCalls, kMostCalleesOfMove}).found;
  return std::ranges::any_of(found.reads, [&](const analysis::FieldAccess& read) {
    const classfile::Field& f = *read.place.field;
    return !f.flags.is_static() && are_related(api, read.place.owner->name, handle) &&
           may_hold_instance(api, f, structure);
  });
}

std::optional<std::size_t> foreign_handle_in(Api& api, const Calls& calls) {
  Owners owners(api, calls);
  for (std::size_t n = 0; n < calls.size(); ++n)
    if (!owners.admit(n)) return n;
  return {};
}

void keep_new_objects(Api& api, const std::string& structure, Members& members) {
  for (auto& [type, producers] : members.producers) {
    const std::set<std::string> kept = new_objects_of(api, type, structure);
    std::erase_if(producers, [&](const std::string& name) { return !kept.contains(name); });
  }
  std::set<std::string>& own = members.of_types[structure];
  const auto drop = [&](std::string_view name, std::string_view descriptor) {
    if (const std::string member = fmt::format("{}.{}{}", structure, name, descriptor);
        !members.producers[structure].contains(member))
      own.erase(member);
  };
  for (const classfile::Method& m : api.find(structure)->methods)
    if (m.flags.is_static() || m.name == "<init>") drop(m.name, m.descriptor);
  for (const classfile::Field& f : api.find(structure)->fields)
    if (f.flags.is_static()) drop(f.name, "");
}

std::set<std::string> moving_members(Api& api, const std::string& structure,
                                     const Members& members) {
  std::set<std::string> all;
  for (const std::string& member : members.of_types.at(structure)) {
    const std::string method = member.substr(structure.size() + 1);
    const auto type = classfile::parse_method_descriptor(
        std::string_view(method).substr(std::min(method.find('('), method.size())));
    const auto is_moved = [&](const classfile::FieldType& parameter) {
      const std::string handle(parameter.class_name);
      return comes_from_instance(api, structure, handle) &&
             (is_snapshot(api, handle) || reads_owner(api, structure, method, handle));
    };
    if (type && std::ranges::any_of(type->parameters, is_moved)) all.insert(member);
  }
  return all;
}

}  // namespace heapsum::callers
