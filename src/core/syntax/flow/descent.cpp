// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/descent.hpp>

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::syntax {
namespace {

/// The graph of all places that hold references. An edge may lead through fields that link objects of one class.
class ReferenceFlow {
 public:
  ReferenceFlow(const Program& program, const std::set<MethodId>& invariants, const Roles& roles)
      : program_(program), roles_(roles) {
    for (const MethodId m : invariants) visit(m);
  }

  Descent descent(const std::set<MethodId>& invariants) && {
    std::set<Store> cursors;
    for (const auto& [from, edges] : edges_)
      for (const Value& to : edges)
        if (!to.through.empty() && reached_from(to.store).contains(from)) {
          found_.links.insert(to.through.begin(), to.through.end());
          cursors.insert(from);
        }
    const auto leads_to_cursor = [&](const Store& from) {
      return std::ranges::any_of(reached_from(from),
                                 [&](const Store& s) { return cursors.contains(s); });
    };
    for (const FieldOf& f : found_.reads)
      if (!found_.links.contains(f) && leads_to_cursor(store_of(f)) && is_of_holder(f, invariants))
        found_.roots.insert(f);
    for (const MethodId m : invariants)
      found_.starts_at_receiver |= leads_to_cursor(variable(m, LocalSlot(0U)));
    keep_links_of_holders(invariants);
    for (const FieldOf& f : found_.reads)
      if (!found_.end && is_of_holder(f, invariants) && !found_.roots.contains(f) &&
          !is_of_link_owner(f) && is_compared(store_of(f), cursors) && is_fixed(f))
        found_.end = f;
    for (const FieldOf& f : found_.reads)
      if (reached_from(store_of(f)).contains(kOrdering)) found_.ordered.insert(f);
    return std::move(found_);
  }

 private:
  enum class Kind : std::uint8_t { variable, result, field, ordering };
  using Store = std::tuple<Kind, std::size_t, std::size_t>;
  static constexpr Store kOrdering{Kind::ordering, 0, 0};
  struct Value {
    Store store;
    std::set<FieldOf> through{};
    auto operator<=>(const Value&) const = default;
  };
  using Values = std::set<Value>;
  /// The method that is being read, and what its variables are known to hold in the current straight run of code.
  struct Body {
    MethodId method;
    std::map<LocalSlot, Values> known{};
  };

  static Store variable(MethodId m, LocalSlot slot) {
    return {Kind::variable, m.index(), slot.index()};
  }
  static Store store_of(const FieldOf& f) {
    return {Kind::field, f.first.index(), f.second.index()};
  }

  [[nodiscard]] bool are_related(ClassId a, ClassId b) const {
    return is_subclass(program_, a, b) || is_subclass(program_, b, a);
  }
  [[nodiscard]] bool is_of_link_owner(const FieldOf& f) const {
    return std::ranges::any_of(
        found_.links, [&](const FieldOf& link) { return are_related(link.first, f.first); });
  }

  [[nodiscard]] bool is_of_holder(const FieldOf& f, const std::set<MethodId>& invariants) const {
    return f.first == program_.statics || std::ranges::any_of(invariants, [&](MethodId m) {
             const std::vector<Parameter>& parameters = program_[m].parameters;
             const bool takes_it =
                 !parameters.empty() && parameters[0].type.resolved.is_reference();
             return are_related(takes_it ? parameters[0].type.resolved.of : program_[m].owner,
                                f.first);
           });
  }

  /// An invariant may also walk a list that it has built itself.
  void keep_links_of_holders(const std::set<MethodId>& invariants) {
    std::erase_if(found_.links, [&](const FieldOf& link) {
      return !(found_.starts_at_receiver && is_of_holder(link, invariants)) &&
             std::ranges::none_of(found_.roots, [&](const FieldOf& root) {
               return are_related(field(program_, root.first, root.second).type.resolved.of,
                                  link.first);
             });
    });
  }

  [[nodiscard]] bool is_compared(const Store& field, const std::set<Store>& cursors) const {
    const std::set<Store> copies = reached_from(field);
    return std::ranges::any_of(comparisons_, [&](const auto& pair) {
      return copies.contains(pair.first) && cursors.contains(pair.second);
    });
  }

  /// Only an initializer writes a static field, and only a constructor any other, in its own object.
  [[nodiscard]] bool is_fixed(const FieldOf& f) const {
    const auto changes_it = [&](std::size_t i) {
      const Method& m = program_.methods[i];
      if (m.role == Method::Role::wrapper || m.kind == Method::Kind::abstract ||
          (f.first == program_.statics && roles_.initializers.contains(MethodId(i))))
        return false;
      return std::ranges::any_of(subexpressions(program_, m.body), [&](ExprId e) {
        const auto* write = std::get_if<WriteField>(&program_[e].node);
        return write != nullptr && field_of(program_, *write) == f &&
               (write->of_class || m.role != Method::Role::constructor ||
                write->object.index() != 0);
      });
    };
    return std::ranges::none_of(std::views::iota(0UZ, program_.methods.size()), changes_it);
  }

  /// The result includes the store itself.
  [[nodiscard]] std::set<Store> reached_from(const Store& first) const {
    std::set all{first};
    for (std::vector open{first}; !open.empty();) {
      const auto edges = edges_.find(open.back());
      open.pop_back();
      if (edges == edges_.end()) continue;
      for (const Value& to : edges->second)
        if (all.insert(to.store).second) open.push_back(to.store);
    }
    return all;
  }

  void flow(const Values& values, const Store& to) {
    for (const Value& v : values) edges_[v.store].insert({to, v.through});
  }

  void visit(MethodId m) {
    if (program_[m].kind == Method::Kind::abstract || !visited_.insert(m).second) return;
    Body body{m};
    flow(values_of(program_[m].body, body), {Kind::result, m.index(), 0});
  }

  Values read(const ReadField& e, Type type, const Values& holders) {
    const FieldOf f = field_of(program_, e);
    found_.reads.insert(f);
    if (type.kind != Type::Kind::object) return {};
    if (e.of_class || type.of == program_.object || !is_subclass(program_, f.first, type.of) ||
        roles_.element_types.contains(type.of))
      return {{store_of(f)}};
    Values all;
    for (Value v : holders) {
      v.through.insert(f);
      all.insert(std::move(v));
    }
    return all;
  }

  Values called(const Invoke& e, std::vector<Values> operands) {
    if (roles_.orderings.contains(e.target))
      for (const Values& operand : operands) flow(operand, kOrdering);
    if (roles_.identity_tests.contains(e.target)) note_comparison(operands[0], operands[1]);
    if (roles_.passing.contains(e.target)) return operands[0];
    if (roles_.foreign.contains(e.target)) return {};
    if (e.of_class) operands.emplace(operands.begin());
    Values results;
    for (const MethodId m : targets_of(program_, e)) {
      if (roles_.foreign.contains(m)) continue;
      visit(m);
      for (std::size_t i = 0; i < operands.size(); ++i)
        flow(operands[i], variable(m, LocalSlot(i)));
      results.insert({{Kind::result, m.index(), 0}});
    }
    return results;
  }

  Values assigned(LocalSlot slot, ExprId value, Body& body) {
    const Values values = values_of(value, body);
    flow(values, variable(body.method, slot));
    return body.known[slot] = values;
  }

  Values values_of(ExprId at, Body& body) {
    const Node& node = program_[at].node;
    if (const auto* e = std::get_if<Variable>(&node)) {
      const auto known = body.known.find(e->slot);
      return known != body.known.end() ? known->second : Values{{variable(body.method, e->slot)}};
    }
    if (const auto* e = std::get_if<Assign>(&node)) return assigned(e->slot, e->value, body);
    if (const auto* e = std::get_if<Let>(&node)) {
      assigned(e->slot, e->value, body);
      return values_of(e->body, body);
    }
    const bool is_choice = std::holds_alternative<If>(node) || std::holds_alternative<Blocks>(node);
    const bool branches = is_choice || std::holds_alternative<While>(node) ||
                          std::holds_alternative<And>(node) || std::holds_alternative<Or>(node) ||
                          std::holds_alternative<Try>(node);
    const bool may_repeat =
        std::holds_alternative<While>(node) || std::holds_alternative<Blocks>(node);
    std::vector<Values> parts;
    for (const ExprId part : children(node)) {
      if (may_repeat) body.known.clear();
      const auto before = body.known;
      parts.push_back(values_of(part, body));
      if (branches)
        std::erase_if(body.known, [&](const auto& now) {
          return !before.contains(now.first) || before.at(now.first) != now.second;
        });
    }
    if (const auto* e = std::get_if<ReadField>(&node))
      return read(*e, program_[at].type, parts.empty() ? Values{} : parts[0]);
    if (const auto* e = std::get_if<Invoke>(&node)) return called(*e, std::move(parts));
    if (std::holds_alternative<Equal>(node)) note_comparison(parts[0], parts[1]);
    Values all;
    for (std::size_t i = 0; i < parts.size() && program_[at].type.is_reference(); ++i)
      if (is_choice || i + 1 == parts.size()) all.merge(parts[i]);
    return all;
  }

  void note_comparison(const Values& left, const Values& right) {
    for (const Value& a : left)
      for (const Value& b : right) comparisons_.insert({{a.store, b.store}, {b.store, a.store}});
  }

  const Program& program_;
  const Roles& roles_;
  std::set<MethodId> visited_;
  std::map<Store, Values> edges_;
  std::set<std::pair<Store, Store>> comparisons_;
  Descent found_;
};

}  // namespace

Descent descent_of(const Program& program, const std::set<MethodId>& invariants,
                   const Roles& roles) {
  return ReferenceFlow(program, invariants, roles).descent(invariants);
}

}  // namespace heapsum::syntax
