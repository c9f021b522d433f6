// SPDX-License-Identifier: Apache-2.0
// The constraints of calls. analysis/jdk.hpp says what a call into the JDK does.
#include <algorithm>

#include "constraints.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// Returns the type of each operand word of a call; empty for a number.
std::vector<std::string> word_types(const At& at, const classfile::MethodDescriptor& type) {
  std::vector<std::string> all;
  if (at.operands().size() > type.parameter_slots()) all.emplace_back(at.called().owner.name);
  for (const classfile::FieldType& p : type.parameters)
    all.insert(all.end(), p.slots(), name_of(p));
  return all;
}

std::string result_type(const classfile::MethodDescriptor& type) {
  return type.returns ? name_of(*type.returns) : std::string();
}

/// The call initializes an exception of the program, or asks an exception for its message. It keeps its receiver nowhere.
bool only_describes_exception(OwnCode& code, const At& at, const std::string& library) {
  const classfile::MethodRef& ref = at.called();
  const bool describes = ref.name == "<init>"
                             ? at.is_on_this()
                             : ref.descriptor == "()Ljava/lang/String;" &&
                                   is_among(ref.name, "getMessage getLocalizedMessage");
  return describes && at.op() != Opcode::invokestatic && classfile::is_of_the_runtime(library) &&
         code.hierarchy().is_below(library, std::string(classfile::kThrowable));
}

}  // namespace

void Constraints::call(const At& at) {
  const classfile::MethodRef& ref = at.called();
  if (is_null_check(ref)) return;
  const Callees& callees = code_.callees(at);
  const std::vector<std::string> types = word_types(at, *ref.type);
  for (const OwnMethod* callee : callees.own) {
    for (std::size_t n = 0; n < types.size(); ++n)
      if (!types[n].empty()) graph.flow(node_of(at, n), node_of(*callee, parameter(n)));
    if (!result_type(*ref.type).empty()) graph.flow(returned_by(*callee), result_of(at));
  }
  if (callees.is_unknown) unknown_call(at, at.op() == Opcode::invokeinterface ? 1 : 0, *ref.type);
  if (callees.library.empty()) return;
  if (only_describes_exception(code_, at, callees.library)) {
    graph.flow(node_of(at, 0), seen_);
    return unknown_call(at, 1, *ref.type);
  }
  const Use use = use_of(code_.hierarchy(), callees.library, ref);
  switch (types.empty() && use != Use::wraps && use != Use::looks ? Use::unknown : use) {
    case Use::unknown: return unknown_call(at, 0, *ref.type);
    case Use::looks:
      if (ref.name == "equals" && types.size() == 2)
        comparisons.push_back({at, node_of(at, 0), node_of(at, 1), true});
      return ref.name == "<init>" && types.size() == 1 ? void() : looking_call(at, *ref.type);
    case Use::copies_into: {
      if (types.size() != 5) return unknown_call(at, 0, *ref.type);
      const Node elements = graph.node();
      each(node_of(at, 0), &Site::contents, elements);
      into(elements, node_of(at, 2));
      return write(at, 2, nullptr);
    }
    case Use::reads:
    case Use::writes:
    case Use::freezes:
    case Use::wraps: return container_call(at, use);
  }
}

void Constraints::call_site(const At& at) {
  const classfile::ClassFile& file = at.in->file();
  const auto& site = classfile::constant_of<classfile::InvokeDynamic>(file, at.instruction());
  if (std::ranges::count(code_.lambdas(), &site, &OwnLambda::site) > 0) return;
  const auto* by = bootstrap_of(file, site);
  if (by == nullptr ||
      !is_among(by->owner.name,
                "java/lang/invoke/StringConcatFactory "
                "java/lang/runtime/ObjectMethods java/lang/runtime/SwitchBootstraps"))
    return unknown_call(at, 0, *site.type);
  looking_call(at, *site.type);
  if (!by->owner.name.ends_with("ObjectMethods")) return;
  for (const classfile::Field& f : file.fields) {
    if (f.flags.is_static() || !f.type.is_reference()) continue;
    graph.flow(node_of(&f), seen_);
    comparisons.push_back({at, node_of(&f), node_of(&f), true});
  }
}

/// A lambda that is created for a call which only runs it does not escape.
void Constraints::let_out(const At& at, std::size_t word) {
  if (is_call(at.op()) && calls_at_once(at.called()) &&
      std::ranges::all_of(at.operands()[word].defs, [&](Def def) {
        return def >= 0 && at.def(def).op() == Opcode::invokedynamic;
      }))
    return;
  graph.flow(node_of(at, word), escaped);
  comparisons.push_back({at, node_of(at, word), caller_, true});
}

/// An object of the JDK that may be an input holds its arguments, and a new container holds their elements.
void Constraints::keep_arguments(const At& at, const std::vector<std::string>& types) {
  if (types.size() < 2 || types[0].empty() || types[0] == kObject) return;
  const bool is_new_container =
      is_call(at.op()) && at.called().name == "<init>" && is_container(code_.hierarchy(), types[0]);
  const bool is_entry = types[0].starts_with("java/util/AbstractMap$Simple");
  for (std::size_t n = 1; n < types.size(); ++n) {
    if (types[n] == kObject && (is_entry || is_input_class(types[0])))
      into(node_of(at, n), node_of(at, 0));
    if (!is_new_container || types[n].empty() || !is_container(code_.hierarchy(), types[n]))
      continue;
    const Node elements = graph.node();
    each(node_of(at, n), &Site::contents, elements);
    into(elements, node_of(at, 0));
  }
}

void Constraints::unknown_call(const At& at, std::size_t first,
                               const classfile::MethodDescriptor& type) {
  const std::vector<std::string> types = word_types(at, type);
  const bool is_lent = is_call(at.op()) && classfile::is_of_the_runtime(at.called().owner.name) &&
                       at.op() != Opcode::invokeinterface && !is_known_writer(at.called());
  for (std::size_t n = first; n < types.size(); ++n) {
    if (types[n].empty()) continue;
    let_out(at, n);
    if (is_lent) graph.flow(node_of(at, n), lent);
    if (is_lent && types[n] == kObject && types[0].starts_with("java/util/concurrent/atomic/"))
      comparisons.push_back({at, node_of(at, n), caller_, false});
  }
  keep_arguments(at, types);
  const std::string result = result_type(type);
  if (result.empty()) return;
  graph.flow(from_library_, result_of(at));
  const SiteId id = give(at, Site::Kind::library, result);
  graph.add(escaped, id);
  if (!is_value_class(result)) graph.flow(unknown_, graph[id].added);
}

void Constraints::looking_call(const At& at, const classfile::MethodDescriptor& type) {
  const std::vector<std::string> types = word_types(at, type);
  const std::string result = result_type(type);
  for (std::size_t n = 0; n < types.size(); ++n) {
    if (types[n].empty()) continue;
    graph.flow(node_of(at, n), seen_);
    if (result == kObject || result == types[n]) graph.flow(node_of(at, n), result_of(at));
  }
  if (result == kObject) graph.flow(from_library_, result_of(at));
  if (result.empty()) return;
  const SiteId id = give(at, Site::Kind::library, result);
  if (type.returns->dimensions == 1 && is_value_class(type.returns->class_name))  // as of split
    graph.add(graph[id].contents,
              graph.site({Site::Kind::library, std::string(type.returns->class_name), at, true}));
}

void Constraints::container_call(const At& at, Use use) {
  const classfile::MethodRef& ref = at.called();
  const std::vector<std::string> types = word_types(at, *ref.type);
  const bool has_subject = use != Use::wraps,
             is_text = ref.owner.name.starts_with("java/lang/String");
  const Node given = graph.node(), elements = graph.node();
  if (has_subject) each(node_of(at, 0), &Site::contents, elements);
  if (has_subject) graph.flow(node_of(at, 0), seen_);
  graph.flow(given, seen_);
  for (std::size_t n = has_subject ? 1 : 0; n < types.size(); ++n) {
    if (types[n].empty()) continue;
    const Node argument = node_of(at, n);
    if (is_text) {
      graph.flow(argument, seen_);
    } else if (types[n] != kObject && is_container(code_.hierarchy(), types[n]) &&
               ref.name != "toArray") {
      const Node others = graph.node();
      each(argument, &Site::contents, others);
      graph.flow(others, given);
      if (types[n] == "[Ljava/util/Map$Entry;") each(others, &Site::contents, given);
      if (has_subject) comparisons.push_back({at, elements, others, true});
      graph.flow(argument, seen_);
    } else if (types[n] == kObject || !has_subject) {
      graph.flow(argument, given);
      if (has_subject) comparisons.push_back({at, elements, argument, true});
    } else {
      // A function or an array gets the elements, and may give others.
      let_out(at, n);
      graph.flow(elements, escaped);
      if (types[n] != "java/util/Comparator") function_results(argument, given);
    }
  }

  if (use == Use::writes) {
    write(at, 0, nullptr);
    if (!is_known_writer(ref)) graph.flow(node_of(at, 0), lent);
    into(given, node_of(at, 0));
  }
  graph.flow(given, elements);
  container_result(at, use, elements);
}

void Constraints::function_results(Node function, Node to) {
  graph.flow(from_library_, to);
  graph.watch(function, [this, to](SiteId id) {
    if (id == kOutside) return;
    graph.flow(graph[id].kind == Site::Kind::lambda ? lambda_results_.at(id) : unknown_, to);
  });
}

void Constraints::container_result(const At& at, Use use, Node elements) {
  const classfile::MethodRef& ref = at.called();
  const std::string type = result_type(*ref.type);
  if (type.empty()) return;
  const bool is_clone = ref.name == "clone", is_copy = type.starts_with('[');
  if (is_clone)  // The copy of an own object shares its site: the graph does not tell their fields apart.
    graph.watch(node_of(at, 0), [this, to = result_of(at)](SiteId id) {
      if (is_own(graph[id])) graph.add(to, id);
    });
  if (type == kObject && !is_clone) return graph.flow(elements, result_of(at));
  if (type == "java/lang/StringBuilder") return graph.flow(node_of(at, 0), result_of(at));
  // The result of toArray and of a copyOf with a class may have another class than its source.
  const bool keeps_class = is_clone || (is_copy && ref.name.starts_with("copyOf") &&
                                        !ref.descriptor.ends_with("Class;)[Ljava/lang/Object;"));
  const bool is_view = use != Use::wraps && !is_copy && !is_clone && !is_value_class(type);
  const Site::Kind other = is_view ? Site::Kind::view : Site::Kind::library;
  const SiteId id =
      give(at, keeps_class ? Site::Kind::copy : other,
           is_clone ? std::string(ref.owner.name) : type, use == Use::wraps || use == Use::freezes);
  const Site& made = graph[id];
  if (is_value_class(type)) return;
  graph.flow(elements, made.contents);
  if (keeps_class || is_view) graph.flow(node_of(at, 0), made.source);
  if (is_view && !made.is_frozen) into(made.added, made.source);
  if (ref.name == "entrySet") {  // an entry is a view too
    const SiteId entry = graph.site({Site::Kind::view, "java/util/Map$Entry", at});
    graph.add(made.contents, entry);
    graph.add(graph[entry].source, id);
    graph.flow(elements, graph[entry].contents);
    graph.flow(graph[entry].added, made.added);
  }
  if (ref.name == "toArray" && at.operands().size() > 1) graph.flow(node_of(at, 1), result_of(at));
}

}  // namespace heapsum::assumptions
