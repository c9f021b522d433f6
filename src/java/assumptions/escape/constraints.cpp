// SPDX-License-Identifier: Apache-2.0
#include "constraints.hpp"

#include <algorithm>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// Returns the type of each parameter slot; empty for a number.
std::vector<std::string> slot_types(const OwnMethod& m) {
  std::vector<std::string> all;
  if (!m.place.method->flags.is_static()) all.push_back(m.place.owner->name);
  for (const classfile::FieldType& type : m.place.method->type->parameters)
    all.insert(all.end(), type.slots(), name_of(type));
  return all;
}

/// Returns an empty string if the definition has none.
std::string declared_type(const OwnMethod& m, Def def) {
  if (def < 0) {
    const std::vector<std::string> types = slot_types(m);
    const auto slot = static_cast<std::size_t>(-1 - def);
    return slot < types.size() ? types[slot] : "";
  }
  const At at{&m, static_cast<std::size_t>(def)};
  if (at.op() == Opcode::getstatic || at.op() == Opcode::getfield)
    return name_of(field_of(m.file(), at.instruction()).type);
  if (!is_call(at.op())) return {};
  const auto& result = at.called().type->returns;
  return result ? name_of(*result) : "";
}

bool allocates(const At& at) {
  return is_within(at.op(), Opcode::new_, Opcode::anewarray) || at.op() == Opcode::multianewarray;
}

}  // namespace

Constraints::Constraints(OwnCode& code, const Budget& budget)
    : graph(code.hierarchy()), code_(code) {
  connect_outside();
  for (const Klass* k : code.classes())
    for (const classfile::Field& f : k->file->fields) {
      if (!f.type.is_reference()) continue;
      const bool is_open = !f.flags.is_private() && !f.flags.is_synthetic() && code.is_nameable(*k);
      // `direct-writes` is trusted of static state only.
      const bool is_static = f.flags.is_static() || k->file->flags.is_enum();
      if (is_open || f.flags.is_enum()) graph.flow(node_of(&f), is_static ? visible : escaped);
      if (is_open && !f.flags.is_final()) graph.flow(caller_, node_of(&f));
    }
  for (const OwnLambda& one : code.lambdas()) lambda(one);
  for (const OwnMethod& m : code.methods())
    if (!budget.is_expired()) enter(m);
  graph.solve(budget);
}

bool Constraints::is_own(const Site& site) const {
  return site.kind == Site::Kind::lambda ||
         (site.kind == Site::Kind::allocated && code_.is_own(site.type));
}

/// Only own objects come back from callers as themselves. kOutside stands for the others, which count as written anyway.
void Constraints::connect_outside() {
  const Site& outside = graph[graph.site({Site::Kind::outside, std::string(kObject)})];
  graph.site({.kind = Site::Kind::library, .type = std::string(kObject), .is_frozen = true});
  graph.add(unknown_, kUnknown);
  graph.add(graph[kUnknown].contents, kUnknown);
  literals_ =
      graph.site({.kind = Site::Kind::library, .type = std::string(kString), .is_frozen = true});
  graph.add(caller_, kOutside);
  graph.add(escaped, kOutside);
  graph.flow(caller_, outside.contents);
  graph.flow(caller_, from_library_);
  graph.flow(from_library_, callback_);
  graph.watch(escaped, [this](SiteId id) {
    const Site& site = graph[id];
    if (is_own(site)) graph.add(caller_, id);
    if (is_value_class(site.type)) graph.add(from_library_, id);
    if (site.kind == Site::Kind::lambda) return;
    graph.flow(site.contents, escaped);
    if (!is_own(site) || is_container(code_.hierarchy(), site.type))
      graph.flow(caller_, site.added);
  });
  graph.watch(fresh, [this](SiteId id) {
    graph.flow(graph[id].contents, escaped);
    graph.flow(caller_, graph[id].added);
  });
  graph.watch(visible, [this](SiteId id) {
    if (graph[id].type.starts_with('[')) return graph.flow(graph[id].contents, visible);
    graph.add(escaped, id);
  });
  graph.watch(seen_, [this](SiteId id) {
    if (is_own(graph[id])) graph.add(callback_, id);
    graph.flow(graph[id].contents, seen_);
    if (!is_own(graph[id]) || !is_container(code_.hierarchy(), graph[id].type)) return;
    // What an own collection inherits calls its other methods with the elements.
    graph.flow(graph[id].added, escaped);
    graph.flow(from_library_, graph[id].contents);
  });
}

Node Constraints::node_of(const OwnMethod& m, Def def) {
  if (def == kUnknownDef) return from_library_;
  const auto [at, is_new] = defs_.try_emplace({&m, def});
  if (is_new) {
    at->second = graph.node(declared_type(m, def));
    if (!m.flow.is_understood()) graph.flow(at->second, escaped);
  }
  return at->second;
}

Node Constraints::node_of(const At& at, std::size_t word) {
  const std::set<Def>& defs = at.operands()[word].defs;
  if (defs.size() == 1) return node_of(*at.in, *defs.begin());
  const Node all = graph.node();
  for (const Def def : defs) graph.flow(node_of(*at.in, def), all);
  return all;
}

std::vector<Node> Constraints::nodes_of(const At& at, std::size_t word) {
  std::vector<Node> all;
  for (const Def def : at.operands()[word].defs) all.push_back(node_of(*at.in, def));
  return all;
}

Node Constraints::node_of(const classfile::Field* field) {
  const auto [at, is_new] = fields_.try_emplace(field);
  if (is_new) at->second = graph.node(name_of(field->type));
  return at->second;
}

Node Constraints::returned_by(const OwnMethod& m) {
  const auto [at, is_new] = returns_.try_emplace(&m);
  const auto& type = m.place.method->type->returns;
  if (is_new) at->second = graph.node(type ? name_of(*type) : "");
  return at->second;
}

SiteId Constraints::give(const At& at, Site::Kind kind, const std::string& type, bool is_frozen) {
  Site site{kind, type, at, is_frozen || is_value_class(type)};
  const bool is_sized =
      kind == Site::Kind::allocated && type.starts_with('[') && !at.operands().empty();
  if (is_sized && at.operands()[0].defs.size() == 1 && *at.operands()[0].defs.begin() >= 0) {
    const At count = at.def(*at.operands()[0].defs.begin());
    if (const auto* n = std::get_if<classfile::Immediate>(&count.instruction().operand))
      site.length = n->value;
  }
  const SiteId id = graph.site(std::move(site));
  graph.add(result_of(at), id);
  return id;
}

/// Lets a part of each object of `node` flow to `to`.
void Constraints::each(Node node, Node Site::*part, Node to) {
  graph.watch(node, [this, part, to](SiteId id) { graph.flow(graph[id].*part, to); });
}

void Constraints::into(Node from, Node container) {
  graph.watch(container, [this, from](SiteId id) { graph.flow(from, graph[id].added); });
}

bool Constraints::is_fresh(const At& at, const Word& word, unsigned depth) {
  if (at.in->is_constructing && at.in->is_this(word)) return true;
  return depth > 0 && std::ranges::all_of(word.defs, [&](Def def) {
           if (def < 0) return false;
           const At from = at.def(def);
           if (from.op() == Opcode::invokestatic) {
             const Callees& callees = code_.callees(from);
             return callees.own.size() == 1 && returns_fresh(*callees.own[0], depth - 1);
           }
           if (from.op() != Opcode::getfield) return allocates(from);
           const auto place = code_.field(from);
           return place && at.in->is_constructing && from.is_on_this() &&
                  std::ranges::all_of(code_.stores(place->field), [&](const At& store) {
                    return store.in->is_constructing && is_fresh(store, store.operands()[1], 1);
                  });
         });
}

bool Constraints::returns_fresh(const OwnMethod& m, unsigned depth) {
  for (std::size_t n = 0; n < m.code().size(); ++n)
    if (const At at{&m, n}; at.op() == Opcode::areturn && !is_fresh(at, at.operands()[0], depth))
      return false;
  return true;
}

void Constraints::write(const At& at, std::size_t word, const classfile::Field* field) {
  writes.push_back({at, node_of(at, word), field, is_fresh(at, at.operands()[word], 3)});
}

void Constraints::enter(const OwnMethod& m) {
  if (m.is_root) {
    for (std::size_t slot = 0; slot < slot_types(m).size(); ++slot)
      if (!slot_types(m)[slot].empty())
        graph.flow(m.is_callback ? callback_ : caller_, node_of(m, parameter(slot)));
  }
  for (std::size_t n = 0; n < m.code().size(); ++n) instruction({&m, n});
}

void Constraints::instruction(const At& at) {
  const Opcode op = at.op();
  if (is_within(op, Opcode::iastore, Opcode::sastore)) write(at, 0, nullptr);
  if (is_within(op, Opcode::getstatic, Opcode::putfield)) field(at);
  if (is_call(op)) call(at);
  switch (op) {
    case Opcode::ldc: return constant(at);
    case Opcode::invokedynamic: return call_site(at);
    case Opcode::aaload: return each(node_of(at, 0), &Site::contents, result_of(at));
    case Opcode::aastore: return into(node_of(at, 2), node_of(at, 0));
    case Opcode::athrow: return graph.flow(node_of(at, 0), escaped);
    case Opcode::newarray:
    case Opcode::anewarray:
    case Opcode::multianewarray: return new_array(at);
    case Opcode::if_acmpeq:
    case Opcode::if_acmpne:
      return comparisons.push_back({at, node_of(at, 0), node_of(at, 1), false});
    case Opcode::new_: {
      const std::string type(
          classfile::constant_of<classfile::ClassConstant>(at.in->file(), at.instruction()).name);
      give(at, Site::Kind::allocated, type, type == kObject);
      return;
    }
    case Opcode::areturn: return give_back(at);
    default: return;
  }
}

/// A factory that an initialiser uses gives its other callers other objects, so the initialiser's object does not escape.
void Constraints::give_back(const At& at) {
  graph.flow(node_of(at, 0), returned_by(*at.in));
  if (!at.in->is_root) return;
  const bool is_new = is_fresh(at, at.operands()[0], 2);
  graph.flow(node_of(at, 0), is_new && !at.in->is_callback ? fresh : escaped);
  // What a generic method returns is mostly what its caller gave it.
  const auto& type = at.in->place.method->type->returns;
  if (is_new || (type && type->class_name != kObject)) graph.flow(node_of(at, 0), returned);
}

void Constraints::new_array(const At& at) {
  const classfile::Operand& operand = at.instruction().operand;
  const auto* many = std::get_if<classfile::MultiNewArray>(&operand);
  const classfile::ClassFile& file = at.in->file();
  classfile::FieldType type;
  if (const auto* plain = std::get_if<classfile::NewArray>(&operand)) type.kind = plain->element;
  if (at.op() == Opcode::anewarray)
    type = classfile::constant_of<classfile::ClassConstant>(file, at.instruction()).type;
  ++type.dimensions;
  if (many != nullptr) type = file.pool.get<classfile::ClassConstant>(many->type).type;
  SiteId outer = give(at, Site::Kind::allocated, name_of(type));
  for (unsigned n = 1; many != nullptr && n < many->dimensions; ++n) {
    --type.dimensions;
    const SiteId rows = graph.site({Site::Kind::allocated, name_of(type), at});
    graph.add(graph[std::exchange(outer, rows)].contents, rows);
  }
}

void Constraints::constant(const At& at) {
  const classfile::Constant& c =
      at.in->file().pool[std::get<classfile::PoolOperand>(at.instruction().operand).constant];
  if (std::holds_alternative<classfile::StringConstant>(c))
    graph.add(result_of(at), literals_);
  else if (std::holds_alternative<classfile::ClassConstant>(c))
    give(at, Site::Kind::library, "java/lang/Class");
  else if (std::holds_alternative<classfile::Dynamic>(c))
    graph.flow(from_library_, result_of(at));
}

void Constraints::field(const At& at) {
  const classfile::FieldRef& ref = field_of(at.in->file(), at.instruction());
  const auto place = code_.field(at);
  if (at.op() == Opcode::putfield) write(at, 0, place ? place->field : nullptr);
  if (!ref.type.is_reference()) return;
  if (at.op() == Opcode::putfield || at.op() == Opcode::putstatic)
    return graph.flow(node_of(at, at.operands().size() - 1),
                      place ? node_of(place->field) : escaped);
  if (place) return graph.flow(node_of(place->field), result_of(at));
  if (at.op() == Opcode::getstatic && classfile::is_of_the_runtime(ref.owner.name)) {
    give(at, Site::Kind::library, name_of(ref.type), true);
    return;
  }
  if (at.op() == Opcode::getfield) let_out(at, 0);
  graph.flow(from_library_, result_of(at));
}

/// Whoever calls the lambda, its further arguments are unknown and its result escapes.
void Constraints::lambda(const OwnLambda& lambda) {
  const At& at = lambda.at;
  const SiteId id = give(at, Site::Kind::lambda, name_of(*lambda.site->type->returns), true);
  const Callees& callees = code_.callees(*lambda.target, lambda.call);
  const std::size_t first = lambda.target->name == "<init>" ? 1 : 0,
                    captured = at.operands().size();
  for (std::size_t n = 0; n < captured; ++n) {
    graph.flow(node_of(at, n), graph[id].contents);
    if ((!callees.library.empty() || callees.is_unknown) && !is_lookup(lambda)) let_out(at, n);
  }
  const Node results = lambda_results_[id] = graph.node();
  graph.flow(results, escaped);
  for (const OwnMethod* body : callees.own) {
    for (std::size_t slot = 0; slot < slot_types(*body).size(); ++slot) {
      const bool is_captured = slot >= first && slot - first < captured;
      graph.flow(is_captured ? node_of(at, slot - first) : callback_,
                 node_of(*body, parameter(slot)));
      if (!is_captured && !slot_types(*body)[slot].empty())
        graph.flow(unknown_, node_of(*body, parameter(slot)));
    }
    graph.flow(returned_by(*body), results);
  }
  if (first == 1)
    graph.add(results,
              graph.site({Site::Kind::allocated, std::string(lambda.target->owner.name), at}));
  else if (!callees.library.empty() || callees.is_unknown)
    method_reference(lambda, results);
}

/// The lambda is like `set::contains` or `map::get`: it only reads its container, and hands out no view of it.
bool Constraints::is_lookup(const OwnLambda& lambda) {
  const classfile::MethodRef& target = *lambda.target;
  const Callees& callees = code_.callees(target, lambda.call);
  const auto is_element = [](const classfile::FieldType& type) {
    return !type.is_reference() || name_of(type) == kObject;
  };
  return lambda.at.operands().size() == 1 && !callees.is_unknown && !callees.library.empty() &&
         use_of(code_.hierarchy(), callees.library, target) == Use::reads &&
         target.name != "clone" && target.type->returns && is_element(*target.type->returns) &&
         std::ranges::all_of(target.type->parameters, is_element);
}

/// Unless it is a lookup, a reference to a method outside the program has the effects of an unknown call of that method.
void Constraints::method_reference(const OwnLambda& lambda, Node results) {
  const classfile::MethodRef& target = *lambda.target;
  if (is_lookup(lambda)) {
    const Node container = node_of(lambda.at, 0), elements = graph.node();
    graph.flow(container, seen_);
    each(container, &Site::contents, elements);
    comparisons.push_back({lambda.at, elements, caller_, true});
    if (target.type->returns->is_reference()) graph.flow(elements, results);
  } else if (!lambda.at.operands().empty()) {
    if (is_known_writer(target))
      write(lambda.at, 0, nullptr);
    else
      graph.flow(node_of(lambda.at, 0), lent);
  }
  if (!target.type->returns || !target.type->returns->is_reference()) return;
  const std::string type = name_of(*target.type->returns);
  graph.add(results, type == kObject ? kUnknown
                                     : graph.site({Site::Kind::library, type, lambda.at,
                                                   is_value_class(type)}));
}

}  // namespace heapsum::assumptions
