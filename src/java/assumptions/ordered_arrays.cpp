// SPDX-License-Identifier: Apache-2.0
// Finds the values that code compares by an order, and whether an array may be among them.
#include <algorithm>

#include "parts.hpp"

namespace heapsum::assumptions {

namespace {

class OrderedValues {
 public:
  OrderedValues(OwnCode& code, Escape& escape) : code_(code), escape_(escape) {}

  /// The call takes an array for an Object.
  void add_passing(const At& call) {
    passed_.push_back(call);
    const std::vector<classfile::FieldType> types = point(call).operand_types();
    for (std::size_t word = 0; word < types.size(); ++word)
      if (types[word].class_name == kObject && !types[word].is_array())
        has_untraced_array_ |= std::ranges::any_of(escape_.operand(call, word), [&](SiteId id) {
          return is_untraced(id) || escape_.is_escaped(id);
        });
  }

  void add(const OwnMethod& m) {
    has_array_ |= !m.flow.is_understood();
    for (At at{&m, 0}; at.index < m.code().size() && !has_array_; ++at.index)
      if (const OwnLambda* lambda = code_.lambda(at))
        has_untraced_ |=
            has_order(*lambda->target) && !code_.is_own(name_of(lambda->target->owner.type));
      else if (is_call(at.op()))
        add_call(at);
  }

  /// The points-to graph does not know the arrays of callers, nor those that come back from the JDK.
  [[nodiscard]] bool may_have_array() const {
    return has_array_ || (has_untraced_ && has_untraced_array_);
  }

 private:
  static analysis::Point point(const At& at) { return {at.in->place, at.index}; }

  static bool has_order(const classfile::MethodRef& ref) {
    return is_among(ref.name, "compare* sort* parallelSort min* max* binarySearch mismatch") ||
           is_sorted(ref.owner.name);
  }
  static bool is_sorted(std::string_view type) {
    return is_in(type, "java/util/", "Tree* Sorted* Navigable* Priority* concurrent/*");
  }

  /// The receiver may be a collection that orders its elements or keys.
  bool may_be_sorted(const At& call) {
    if (call.op() == classfile::Opcode::invokestatic ||
        !is_in(call.called().owner.name, "java/util/", "Collection Queue Set Map Abstract*"))
      return false;
    return std::ranges::any_of(escape_.operand(call, 0), [&](SiteId id) {
      const Site& site = escape_.site(id);
      return site.kind != Site::Kind::allocated || is_sorted(site.type) || escape_.is_own(id);
    });
  }

  void add_call(const At& call) {
    const std::vector<classfile::FieldType> types = point(call).operand_types();
    const classfile::MethodRef& ref = call.called();
    const bool is_of_jdk = !code_.callees(call).library.empty();
    const bool orders = is_of_jdk && (has_order(ref) || is_sorted(code_.callees(call).library) ||
                                      may_be_sorted(call));
    // A collection has compared its elements when it got them, and a map compares only its keys.
    const bool is_of_collection = is_sorted(ref.owner.name) || !has_order(ref);
    const bool has_receiver = call.op() != classfile::Opcode::invokestatic;
    const std::size_t end =
        ref.owner.name.ends_with("Map") ? std::min<std::size_t>(types.size(), 2) : types.size();
    for (std::size_t word = 0; word < types.size(); ++word) {
      if (analysis::is_inert(types[word])) continue;
      const bool is_element = !types[word].is_array() &&
                              is_in(types[word].class_name, "java/lang/", "Object Comparable");
      if (!orders || word >= end || (word == 0 && has_receiver && is_of_collection)) continue;
      if (is_element)
        add_element(call, word);
      else if (!is_in(types[word].class_name, "java/util/", "Comparator function/*"))
        add_contents(call, word);
    }
  }

  void add_element(const At& call, std::size_t word) {
    const bool is_callers = call.in->is_root && code_.calls(*call.in).empty() &&
                            std::ranges::all_of(call.operands()[word].defs, [&](Def def) {
                              return call.in->parameter_number(def) &&
                                     !analysis::type_of(call.in->place, def)->is_array();
                            });
    // An argument of the caller's is an element, unless this call takes it for an array.
    if (is_callers && std::ranges::count(passed_, call) == 0) return;
    for (const SiteId id : escape_.operand(call, word)) add_object(id);
  }

  void add_contents(const At& call, std::size_t word) {
    for (const SiteId holder : escape_.operand(call, word)) {
      has_untraced_ |= escape_.site(holder).kind == Site::Kind::library;
      for (const SiteId id : escape_.sites(escape_.site(holder).contents)) add_object(id);
    }
  }

  void add_object(SiteId id) {
    has_array_ |= escape_.site(id).type.starts_with('[');
    has_untraced_ |= is_untraced(id);
  }

  static bool is_untraced(SiteId id) { return id == kOutside || id == kUnknown; }

  OwnCode& code_;
  Escape& escape_;
  std::vector<At> passed_{};
  bool has_array_ = false, has_untraced_ = false, has_untraced_array_ = false;
};

}  // namespace

bool Facts::may_order_array(const std::set<const classfile::Method*>& methods,
                            const Calls& passing) {
  OrderedValues values(parts_->code, parts_->escape);
  for (const auto& [method, pc] : passing) {
    const auto call = parts_->at(*method, pc);
    if (!call) return true;
    values.add_passing(*call);
  }
  for (const classfile::Method* one : methods) {
    const OwnMethod* m = parts_->code.method(one);
    if (m == nullptr) return true;
    values.add(*m);
  }
  return values.may_have_array();
}

}  // namespace heapsum::assumptions
