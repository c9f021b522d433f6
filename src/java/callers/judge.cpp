// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/judge.hpp>

#include <algorithm>
#include <map>

#include <heapsum/callers/arguments.hpp>
#include <heapsum/callers/protocol.hpp>
#include <heapsum/callers/structures.hpp>

namespace heapsum::callers {
namespace {

bool has_null(const Operand& operand) {
  return operand.kind == Operand::Kind::null || std::ranges::any_of(operand.parts, has_null);
}

std::optional<std::size_t> receiver_of(const Call& call) {
  if (!call.has_receiver || call.operands.at(0).kind != Operand::Kind::result) return {};
  return call.operands[0].call;
}

/// Returns the declared class of the result; empty if it has none.
std::string class_of_result(const Call& call) {
  if (call.name == "<init>") return call.owner;
  const std::string type = call.descriptor.substr(call.descriptor.find(')') + 1);
  return type.starts_with('L') ? type.substr(1, type.size() - 2) : "";
}

/// Returns the class of each iterator, by the call that yields it. A generic result shows its class only in the calls on it.
std::map<std::size_t, std::string> iterators_in(classfile::Hierarchy& classes, const Calls& calls) {
  std::map<std::size_t, std::string> all;
  for (std::size_t n = 0; n < calls.size(); ++n) {
    if (std::string type = class_of_result(calls[n]); is_iterator(classes, type))
      all.emplace(n, std::move(type));
    if (const auto on = receiver_of(calls[n]); on && is_iterator(classes, calls[n].owner))
      all.emplace(*on, calls[n].owner);
  }
  return all;
}

IteratorUse::End end_of(const Call& call) {
  return {call.outcome == Call::Outcome::throws, call.writes,
          call.outcome == Call::Outcome::returns_true};
}

/// Takes the calls in their order, and follows the state of each iterator.
class IteratorJudge {
 public:
  IteratorJudge(classfile::Hierarchy& classes, const Calls& calls, const Caller& caller)
      : classes_(classes), calls_(calls), caller_(caller), types_(iterators_in(classes, calls)) {}

  std::optional<Rule> breach_by(std::size_t n) {
    const Call& call = calls_[n];
    const auto on = receiver_of(call);
    origins_.push_back(on ? origins_.at(*on) : n);
    if (types_.contains(n)) uses_[n] = IteratorUse::of_new_iterator();
    const bool is_on_iterator = on && types_.contains(*on);
    const IteratorCall kind = is_on_iterator ? kind_of(call, *on) : IteratorCall::other;
    const auto is_ended = [&](const Operand& one) {
      return one.kind == Operand::Kind::result && ended_.contains(one.call);
    };
    if (caller_.rules.contains(Rule::iterators) && std::ranges::any_of(call.operands, is_ended))
      return Rule::iterators;
    if (on && call.writes && changes_structure(kind) && ends_iteration(call.name)) end_others(n);
    if (!is_on_iterator) return {};
    IteratorUse& use = uses_.at(*on);
    const IteratorUse next = use.after(kind, end_of(call));
    const bool is_allowed = use.allows(kind) && (call.count == 1 || next.allows(kind));
    use = next;
    const Rule rule = is_move(kind) ? Rule::moves : Rule::iterators;
    if (is_allowed || !caller_.rules.contains(rule) || (is_move(kind) && has_element(n, *on)))
      return {};
    return rule;
  }

 private:
  /// A class that is its own iterator may have a `set` that has nothing to do with the protocol.
  IteratorCall kind_of(const Call& call, std::size_t iterator) {
    const IteratorCall kind =
        iterator_call(classes_, types_.at(iterator), call.name, call.descriptor);
    const bool is_foreign = kind == IteratorCall::replaces && !calls_[iterator].has_receiver &&
                            !classes_.is_below(types_.at(iterator), "java/util/ListIterator");
    return is_foreign ? IteratorCall::other : kind;
  }

  /// A move without a test that a caller could make is always allowed.
  bool has_element(std::size_t move, std::size_t iterator) {
    const Call test{.owner = types_.at(iterator),
                    .name = std::string(test_before(calls_[move].name)),
                    .descriptor = "()Z",
                    .has_receiver = true,
                    .operands = calls_[move].operands};
    const auto place = classes_.method(test.owner, test.name, test.descriptor);
    return !place || place->method->flags.is_private() ||
           (caller_.would_be_true && caller_.would_be_true(move, test));
  }

  void end_others(std::size_t writer) {
    for (const auto& [n, use] : uses_)
      if (origins_[n] == origins_[writer] && n != origins_[n] && n != writer &&
          std::ranges::none_of(calls_[writer].operands, [iterator = n](const Operand& one) {
            return one.kind == Operand::Kind::result && one.call == iterator;
          }))
        ended_.insert(n);
  }

  classfile::Hierarchy& classes_;
  const Calls& calls_;
  const Caller& caller_;
  const std::map<std::size_t, std::string> types_;
  std::vector<std::size_t> origins_{};  // by call: the first object in its chain of receivers
  std::map<std::size_t, IteratorUse> uses_{};
  std::set<std::size_t> ended_{};
};

bool is_own_class(std::string_view name) {
  return !name.empty() && !classfile::is_of_the_runtime(name);
}

bool passes_forbidden_null(Api& api, const Call& call) {
  for (std::size_t n = call.first_argument(); n < call.operands.size(); ++n) {
    if (!has_null(call.operands[n])) continue;
    const auto place = api.hierarchy().method(call.owner, call.name, call.descriptor);
    if (!place || call.operands[n].kind != Operand::Kind::null) return true;
    const std::size_t parameter = n - call.first_argument();
    const bool begins_chain =
        is_own_class(class_of_result(call)) &&
        is_own_class(place->method->type->parameters.at(parameter).class_name);
    if (!begins_chain && !is_nullable(*place->method, parameter)) return true;
  }
  return false;
}

/// The classes whose objects only the structure builds and changes.
struct Encapsulated {
  std::string structure{};
  std::set<std::string> nodes{}, allocated{};

  bool is_broken_by(Api& api, const Call& call) const {
    if (call.name == "<init>") return allocated.contains(call.owner);
    if (call.is_field())
      return call.operands.size() > call.first_argument() &&
             (call.owner == structure || nodes.contains(call.owner));
    if (call.owner == structure || !nodes.contains(call.owner)) return false;
    const auto place = api.hierarchy().method(call.owner, call.name, call.descriptor);
    return place && !place->method->flags.is_public() &&
           is_plain_setter(*place->owner->file, *place->method);
  }
};

}  // namespace

std::optional<Breach> breach(Api& api, const Calls& calls, const Caller& caller) {
  IteratorJudge iterators(api.hierarchy(), calls, caller);
  Encapsulated parts;
  if (caller.rules.contains(Rule::nodes) && !caller.structure.empty())
    parts = {caller.structure, nodes_of(api, caller.structure),
             nodes_allocated_by(api, caller.structure)};
  const auto foreign =
      caller.rules.contains(Rule::handles) ? foreign_handle_in(api, calls) : std::nullopt;
  for (std::size_t n = 0; n < calls.size(); ++n) {
    if (foreign == n) return Breach{Rule::handles, n};
    if (const auto rule = iterators.breach_by(n)) return Breach{*rule, n};
    if (parts.is_broken_by(api, calls[n])) return Breach{Rule::nodes, n};
    if (caller.rules.contains(Rule::null) && passes_forbidden_null(api, calls[n]))
      return Breach{Rule::null, n};
  }
  return {};
}

bool passes_null(const Calls& calls) {
  return std::ranges::any_of(
      calls, [](const Call& call) { return std::ranges::any_of(call.operands, has_null); });
}

bool ends_in_plain_loop(classfile::Hierarchy& classes, const Calls& calls, std::string_view name) {
  const auto iterator = calls.empty() ? std::nullopt : receiver_of(calls.back());
  if (!iterator || !calls[*iterator].has_receiver ||
      !iterators_in(classes, calls).contains(*iterator))
    return false;
  IteratorUse use = IteratorUse::of_new_iterator();
  bool has_name = false;
  for (std::size_t n = *iterator + 1; n < calls.size(); ++n) {
    const IteratorCall kind =
        iterator_call(classes, calls[n].owner, calls[n].name, calls[n].descriptor);
    if (receiver_of(calls[n]) != iterator || calls[n].count > 1 || !use.continues_loop(kind) ||
        !use.allows(kind))
      return false;
    use = use.after(kind, end_of(calls[n]));
    has_name |= calls[n].name == name;
  }
  return has_name;
}

}  // namespace heapsum::callers
