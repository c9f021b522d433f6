// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <string_view>

#include "step.hpp"

namespace heapsum::assumptions::held {

namespace {

using classfile::MethodRef;

bool is_of(const MethodRef& ref, std::string_view package, std::string_view classes) {
  return is_in(ref.owner.name, package, classes);
}

/// It answers an element, or throws.
bool answers_element(const MethodRef& ref) {
  return is_among(ref.name, "getFirst getLast removeFirst removeLast pop element") ||
         (is_among(ref.name, "get remove set") && ref.descriptor.starts_with("(I"));
}

}  // namespace

void Step::other_call(const MethodRef& ref, Opcode op, const Words& given) {
  if (const auto result = function(ref, given)) return s_.push(*result);
  if (op != Opcode::invokestatic && on_collection(ref, given)) return;
  const bool makes = ref.name == "<init>", is_own = makes && s_.is_hidden(given[0]);
  // The constructor of Random calls setSeed, which a subclass may override.
  const bool is_known =
      is_self_contained(ref) ||
      (makes && !is_own && is_of(ref, "java/util/", "Random") && takes_only_text(*ref.type));
  if (!is_known) {
    for (const Id id : given) s_.escape(id);
    other_code();
  } else if (!makes || !ref.type->parameters.empty()) {
    may_throw();
  }
  if (is_known && makes && !is_own && is_listed(ref.owner.name, JdkClass::collection) &&
      !is_of(ref, "java/util/", "PriorityQueue"))
    s_.owned[given[0]] = {.is_linked = ref.owner.name == "java/util/LinkedList"};
  if (!ref.type->returns) return;
  s_.push(*ref.type->returns);
  if (is_known && ref.name == "valueOf") s_.values.within(s_.words.back(), kNotNull);
}

std::optional<Id> Step::function(const MethodRef& ref, const Words& given) {
  if (is_of(ref, "java/lang/", "Math") && ref.descriptor == "(II)I" &&
      is_among(ref.name, "min max")) {
    for (const Id side : given) nest_.note_limits(s_.values.range(side));
    return (ref.name == "min" ? minimum : maximum)(s_.values, given[0], given[1]);
  }
  if (given.empty() || std::ranges::count(given, kNothing) > 0 || !ref.type->returns ||
      !ref.type->returns->is_reference())
    return {};
  if (ref.owner.type.is_array() && ref.name == "clone") return new_array(given[0]);
  if (is_of(ref, "java/util/", "Arrays") && ref.name == "copyOf" && given.size() == 2) {
    check_object(given[0]);
    return new_array(given[1]);
  }
  if (is_of(ref, "java/util/", "Objects") && ref.name == "requireNonNull" &&
      ref.descriptor.find("Supplier") == std::string::npos) {
    check_object(given[0]);
    return given[0];
  }
  return {};
}

/// False: the receiver is no field's own, or nothing is known of the method.
bool Step::on_collection(const MethodRef& ref, const Words& given) {
  const auto at = s_.owned.find(given[0]);
  if (at == s_.owned.end() || at->second.by == nullptr || std::ranges::count(given, kNothing) > 0)
    return false;
  const Owned owned = at->second;
  const auto is = [&](std::string_view names) { return is_among(ref.name, names); };
  const auto does = [&](JdkMethod column) { return is_listed(ref.name, column); };
  // A callback gets the iterator only from a lambda or a field, and the iterator has escaped then.
  if (owned.is_linked && !is("hasNext next remove forEachRemaining hasPrevious previous *Index"))
    return false;
  const bool gives_entries = is(owned.is_of_entries ? "iterator next" : "entrySet");
  const bool adds =
      !owned.is_of_entries && given.size() > 1 &&
      (does(JdkMethod::adds_last) || does(JdkMethod::adds_key) || does(JdkMethod::adds_both));
  if (!gives_entries && !adds && !owned.is_linked &&
      !(owned.is_of_entries ? is("hasNext remove getKey getValue") : does(JdkMethod::adds_no_null)))
    return false;
  const auto add = [&](Id id, unsigned part) {
    if (s_.values.range(id).low < 0) nest_.may_hold_null(owned.by, part);
  };
  if (adds) add(does(JdkMethod::adds_last) ? given.back() : given[1], kElements);
  if (does(JdkMethod::adds_both)) add(given.back(), kMapValues);
  for (std::size_t i = 1; i < given.size(); ++i) s_.escape(given[i]);
  other_code();
  if (!ref.type->returns) return true;
  s_.push(*ref.type->returns);
  if (!ref.type->returns->is_reference()) return true;
  if (gives_entries) s_.owned[s_.words.back()] = {owned.by, true};
  if (is("iterator") && !owned.is_of_entries && nest_.is_linked(owned.by))
    s_.owned[s_.words.back()] = {.by = owned.by, .is_linked = true};
  if (!owned.is_linked && answers_element(ref) && (nest_.without_null(owned.by) & kElements) != 0)
    s_.values.within(s_.words.back(), kNotNull);
  return true;
}

/// A lambda and a concatenation of texts give an object.
void Step::call_site(const classfile::InvokeDynamic& site) {
  const MethodRef* by = bootstrap_of(*s_.calls.back().place.owner->file, site);
  const bool is_lambda = by != nullptr && is_of(*by, "java/lang/invoke/", "LambdaMetafactory");
  const bool is_text = by != nullptr && is_of(*by, "java/lang/invoke/", "StringConcatFactory");
  for (const Id id : s_.pop(site.type->parameter_slots())) s_.escape(id);
  if (!is_lambda && !(is_text && takes_only_text(*site.type))) other_code();
  if (!site.type->returns) return;
  s_.push(*site.type->returns);
  if ((is_lambda || is_text) && site.type->returns->is_reference())
    s_.values.within(s_.words.back(), kNotNull);
}

}  // namespace heapsum::assumptions::held
