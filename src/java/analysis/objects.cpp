// SPDX-License-Identifier: Apache-2.0
#include "objects.hpp"

#include <utility>

#include <heapsum/analysis/jdk.hpp>

namespace heapsum::analysis {

using classfile::kObject;
using classfile::Opcode;

std::vector<TracedObject> ObjectTrace::run(std::size_t most) {
  std::vector<TracedObject> all = std::exchange(found_, {});
  for (; most > 0 && !waiting_.empty(); --most, waiting_.pop_front()) {
    Node& node = *waiting_.front();
    if (!std::exchange(node.is_visited, true)) {
      visited_ = &node;
      visit(node.value);
      visited_ = nullptr;
      node.objects = std::exchange(found_, {});
    }
    all.insert(all.end(), node.objects.begin(), node.objects.end());
    for (Node* next : node.next) meet(*next);
  }
  return all;
}

void ObjectTrace::restart() {
  ++trace_;
  waiting_.clear();
  found_.clear();
}

void ObjectTrace::meet(Node& node) {
  if (std::exchange(node.trace, trace_) != trace_) waiting_.push_back(&node);
}

void ObjectTrace::follow(const Value& value) {
  if (value.def == kUnknownDef) return;
  const View view = value.view;
  Node& node = nodes_
                   .try_emplace({value.in.method, value.def, view.as, view.has_only_elements,
                                 value.has_only_contents},
                                Node{value})
                   .first->second;
  if (visited_ != nullptr)
    visited_->next.push_back(&node);
  else
    meet(node);
}

void ObjectTrace::follow_operand(const Point& at, std::size_t word, View view) {
  if (word < code_.operands(at).size())
    for (const Def def : code_.operands(at)[word].defs) follow({at.in, def, view});
}

void ObjectTrace::follow_result(const MethodPlace& method, View view) {
  const auto& type = method.method->type->returns;
  if (!type || is_inert(*type)) return;
  for (const Point& at : points_of(method))
    if (at.op() == Opcode::areturn) follow_operand(at, 0, view);
}

void ObjectTrace::follow_field(const classfile::Field& field, View view) {
  if (is_inert(field.type)) return;
  if (const auto type = classfile::Signatures(field.signature.value_or("")).whole())
    add_declared(*type);
  for (const Point& at : code_.accesses(field))
    if (at.op() == Opcode::putstatic || at.op() == Opcode::putfield)
      follow_operand(at, at.op() == Opcode::putfield ? 1 : 0, view);
    else
      follow({at.in, static_cast<Def>(at.index), view, true});
}

/// An argument of type Object becomes an element, whatever it is.
void ObjectTrace::follow_arguments(const Point& call, std::size_t first, View view) {
  const std::vector<classfile::FieldType> types = call.operand_types();
  const classfile::MethodRef& ref = call.called();
  const bool keeps_elements =
      call.op() == Opcode::invokestatic || !is_among(ref.name, "get contains* remove* equals");
  for (std::size_t word = first; word < types.size(); ++word) {
    const std::string_view as = types[word].class_name;
    if (is_inert(types[word]) || (as == kObject && !keeps_elements)) continue;
    const bool is_copied = is_among(ref.name, "<init> addAll putAll copyOf") &&
                           is_in(as, "java/util/", "Collection Map");
    follow_operand(
        call, word,
        {as, as != kObject && (view.has_only_elements || is_copied || calls_at_once(ref))});
  }
}

/// Adds the elements that the type arguments name.
void ObjectTrace::add_declared(const classfile::GenericType& type) {
  for (const classfile::GenericType& argument : type.arguments) {
    if (!argument.is_variable && code_.is_own(argument.name))
      found_.push_back({.of = &code_.hierarchy().find(argument.name), .as = kObject});
    add_declared(argument);
  }
}

bool ObjectTrace::may_run_jdk(const Point& call) {
  if (code_.is_jdks(call.called().owner.name)) return true;
  const auto& resolved = code_.dispatch(call.called(), call.op()).resolved;
  return !resolved || code_.is_jdks(resolved->owner->name);
}

void ObjectTrace::visit(const Value& value) {
  const auto type = type_of(value.in, value.def);
  const View view = value.view;
  if (type && is_inert(*type)) return;
  if (value.has_only_contents) return visit_contents(value);
  const Point at{value.in, static_cast<std::size_t>(std::max(value.def, 0))};
  if (const Function* function = value.def < 0 ? nullptr : code_.function(at))
    return visit_function(*function, view);
  if (type && code_.is_own(type->class_name)) {
    const Klass& k = code_.hierarchy().find(std::string(type->class_name));
    const bool is_allocated = value.def >= 0 && at.op() == Opcode::new_;
    if (!view.has_only_elements || !is_in(view.as, "java/util/", "Comparator function/*"))
      found_.push_back({&k, nullptr, is_allocated, type->is_array() ? kObject : view.as});
    // The declared type says all, unless a lambda or a class that nobody names may stand behind it.
    if (is_allocated || (!k.is_abstract() && code_.subtypes(k.name).size() == 1)) return;
  }
  visit_contents(value);
  if (value.def < 0) return visit_parameter(value);
  if (is_call(at.op())) return visit_call(at, view);
  if (at.op() == Opcode::aaload) return follow_operand(at, 0, view);
  if (at.op() == Opcode::getfield || at.op() == Opcode::getstatic)
    if (const auto place = code_.hierarchy().field(at.field())) follow_field(*place->field, view);
}

void ObjectTrace::visit_contents(const Value& value) {
  for (const auto [index, word] : code_.flow(value.in).uses(value.def)) {
    const Point use{value.in, index};
    if (use.op() == Opcode::aastore && word == 0) follow_operand(use, 2, {kObject});
    if (!is_call(use.op())) continue;
    if (!may_run_jdk(use)) {
      const classfile::FieldType type = use.operand_types()[word];
      if (type.is_array() || (type.class_name != kObject && code_.is_jdks(type.class_name)))
        for (const MethodPlace& body : code_.bodies(use.called(), use.op()))
          follow({body, parameter(word), value.view, true});
    } else if (word == 0 && is_known_writer(use.called()) &&
               !is_among(use.called().name, "sorted toArray")) {
      follow_arguments(use, 1, value.view);
    }
  }
}

/// A lambda's body gets the captured values first. A receiver is known by its class, which visit() has noted.
void ObjectTrace::visit_parameter(const Value& value) {
  const classfile::Method& m = *value.in.method;
  const auto word = static_cast<std::size_t>(-1 - value.def);
  if (word == 0 && !m.flags.is_static()) return;
  classfile::Signatures signature(m.signature.value_or(""));
  signature.variables();
  signature.skip('(');
  for (std::size_t n = 0, slot = m.flags.is_static() ? 0 : 1; slot <= word; ++n) {
    if (const auto type = signature.next(); type && slot == word) add_declared(*type);
    slot += m.type->parameters[n].slots();
  }
  for (const Point& call : code_.calls(m))
    if (is_call(call.op()) ? !code_.is_jdks(call.called().owner.name) : m.name != "<init>")
      follow_operand(call, word, value.view);
}

void ObjectTrace::visit_call(const Point& call, View view) {
  const classfile::MethodRef& ref = call.called();
  const bool has_receiver = call.op() != Opcode::invokestatic;
  if (!code_.is_jdks(ref.owner.name))
    for (const MethodPlace& body : code_.bodies(ref, call.op())) follow_result(body, view);
  if (!may_run_jdk(call)) return;
  const bool iterates = is_among(ref.name, "*terator values stream") &&
                        !ref.owner.name.starts_with("java/util/stream/");
  view.has_only_elements |= iterates || !result_may_wrap(ref);
  if (has_receiver) follow_operand(call, 0, {ref.owner.name, view.has_only_elements});
  follow_arguments(call, has_receiver ? 1 : 0, view);
}

void ObjectTrace::visit_function(const Function& function, View view) {
  if (!view.has_only_elements) found_.push_back({nullptr, &function, true, view.as});
  if (view.as.empty()) return;
  // The JDK keeps what the function returns, except that flatMap drains the stream that it gets.
  const auto& result = function.target->type->returns;
  const bool is_drained =
      view.has_only_elements && result && result->class_name.starts_with("java/util/stream/");
  for (const MethodPlace& body : code_.bodies(*function.target, function.call))
    follow_result(body, {kObject, is_drained});
}

}  // namespace heapsum::analysis
