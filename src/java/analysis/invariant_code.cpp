// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/invariant_code.hpp>

#include <algorithm>
#include <array>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

constexpr std::string_view kHashSet = "java/util/HashSet";

std::optional<CollectionMethod> collection_method(std::string_view on,
                                                  const classfile::MethodRef& ref) {
  using enum CollectionMethod::Kind;
  using enum CollectionMethod::End;
  struct Row {
    std::string_view classes, names, parameters;
    CollectionMethod method;
  };
  constexpr std::string_view kAll = "HashSet LinkedList ArrayDeque",
                             kLists = "LinkedList ArrayDeque", kElement = "(Ljava/lang/Object;)";
  constexpr auto kRows = std::to_array<Row>({
      {kAll, "size", "()", {size}},
      {kAll, "isEmpty", "()", {is_empty}},
      {"HashSet", "add", kElement, {include}},
      {"HashSet", "contains", kElement, {contains}},
      {kLists, "addFirst offerFirst push", kElement, {insert, first}},
      {kLists, "add addLast offer offerLast", kElement, {insert, last}},
      {kLists, "element getFirst peek peekFirst", "()", {peek, first}},
      {kLists, "getLast peekLast", "()", {peek, last}},
      {kLists, "poll pollFirst pop remove removeFirst", "()", {take, first}},
      {kLists, "pollLast removeLast", "()", {take, last}},
  });
  for (const Row& row : kRows)
    if (is_in(on, "java/util/", row.classes) && is_among(ref.name, row.names) &&
        ref.descriptor.starts_with(row.parameters))
      return row.method;
  return std::nullopt;
}

/// Unlike type_of, it knows a cast that follows at once, and the elements of an array with one definition.
std::optional<classfile::FieldType> narrowed_type(Code& code, const MethodPlace& in, Def def) {
  if (def < 0) return type_of(in, def);
  const Point at{in, static_cast<std::size_t>(def)}, next{in, at.index + 1};
  if (next.index < in.method->code->instructions.size() && next.op() == Opcode::checkcast)
    return classfile::constant_of<classfile::ClassConstant>(at.file(), next.instruction()).type;
  if (at.op() != Opcode::aaload) return type_of(in, def);
  const std::set<Def>& arrays = code.operands(at)[0].defs;
  auto type = arrays.size() == 1 ? type_of(in, *arrays.begin()) : std::nullopt;
  if (!type || !type->is_array()) return std::nullopt;
  --type->dimensions;
  return type;
}

bool has_identity_hash(Code& code, const MethodPlace& in, Def def) {
  if (def >= 0 && Point{in, static_cast<std::size_t>(def)}.op() == Opcode::aconst_null) return true;
  const auto type = narrowed_type(code, in, def);
  if (!type || type->is_array() || !code.is_own(type->class_name)) return false;
  return std::ranges::all_of(code.subtypes(std::string(type->class_name)), [&](const Klass* k) {
    const auto hash = code.hierarchy().method(k->name, "hashCode", "()I");
    const auto equals = code.hierarchy().method(k->name, "equals", "(Ljava/lang/Object;)Z");
    return !k->is_interface() && hash && hash->owner->name == classfile::kObject && equals &&
           equals->owner->name == classfile::kObject;
  });
}

/// The definitions that share an operand or a parameter with an allocation, directly or not. They are private together or not at all.
class CollectionWeb {
 public:
  CollectionWeb(CallGraph& code, const std::vector<MethodPlace>& roots, std::string_view of)
      : code_(code), roots_(roots), of_(of) {}

  bool is_private(const Point& allocation) {
    add(allocation.in, static_cast<Def>(allocation.index));
    while (!waiting_.empty()) {
      const auto [in, def] = waiting_.back();
      waiting_.pop_back();
      if (!code_.flow(in).is_understood() || !follow_origin(in, def)) return false;
      for (const auto& use : code_.flow(in).uses(def))
        if (!follow_use({in, use.at}, use.word)) return false;
    }
    return true;
  }

  /// The constructors are among them.
  [[nodiscard]] const std::vector<Point>& calls() const { return calls_; }

 private:
  void add(const MethodPlace& in, Def def) {
    if (seen_.emplace(in.method, def).second) waiting_.emplace_back(in, def);
  }
  void add_operand(const Point& at, std::size_t word) {
    for (const Def def : code_.operands(at)[word].defs) add(at.in, def);
  }

  bool follow_origin(const MethodPlace& in, Def def) {
    if (def == kUnknownDef) return false;
    if (def >= 0)
      return Point{in, static_cast<std::size_t>(def)}.op() == Opcode::new_ &&
             type_of(in, def)->class_name == of_;
    if (!code_.is_own(in.owner->name) ||
        std::ranges::count(roots_, in.method, &MethodPlace::method) > 0 ||
        overrides_foreign_method(in))
      return false;
    const std::vector<Point>& callers = code_.calls(*in.method);
    if (!std::ranges::all_of(callers, classfile::is_call, &Point::op)) return false;
    for (const Point& call : callers)
      add_operand(call, static_cast<std::size_t>(parameter(0) - def));
    return true;
  }

  bool overrides_foreign_method(const MethodPlace& m) {
    Hierarchy& all = code_.hierarchy();
    for (const Klass* k : code_.subtypes(m.owner->name))
      for (const Klass* super : all.above_of(k->name))
        if (!code_.is_own(super->name) &&
            all.method(super->name, m.method->name, m.method->descriptor))
          return true;
    return all.is_of_object(m.method->name, m.method->descriptor);
  }

  bool follow_use(const Point& at, std::size_t word) {
    if (!is_call(at.op())) return false;
    add_operand(at, word);
    const classfile::MethodRef& ref = at.called();
    if (word == 0 && at.op() != Opcode::invokestatic) return follow_receiver(at);
    const Dispatch& found = code_.dispatch(ref, at.op());
    const auto enter = [&](const MethodPlace& m) {
      if (m.method->code) add(m, parameter(word));
      return m.method->code.has_value();
    };
    return at.op() != Opcode::invokeinterface && found.resolved && enter(*found.resolved) &&
           std::ranges::all_of(found.selected, enter, &Dispatch::Selected::method);
  }

  bool follow_receiver(const Point& at) {
    calls_.push_back(at);
    const classfile::MethodRef& ref = at.called();
    if (ref.name == "<init>") return ref.descriptor == "()V";
    if (!collection_method(of_, ref)) return false;
    return of_ != kHashSet || ref.type->parameters.empty() ||
           std::ranges::all_of(code_.operands(at)[1].defs, [&](Def element) {
             return has_identity_hash(code_, at.in, element);
           });
  }

  CallGraph& code_;
  const std::vector<MethodPlace>& roots_;
  std::string_view of_;
  std::set<std::pair<const classfile::Method*, Def>> seen_{};
  std::vector<std::pair<MethodPlace, Def>> waiting_{};
  std::vector<Point> calls_{};
};

bool is_boxing(const classfile::MethodRef& ref) {
  return ref.name == "valueOf" &&
         is_in(ref.owner.name, "java/lang/", "Boolean Byte Character Integer Long Short") &&
         ref.type->parameters.size() == 1 && !ref.type->parameters[0].is_reference();
}

/// The JDK's method has no effect that the program could see, and calls none of its methods.
bool only_computes(Code& code, const Point& at, const classfile::MethodRef& ref) {
  const std::string owner(ref.owner.name);
  if (ref.name == "<init>")
    return is_in(owner, "java/lang/", "Object Record") ||
           (at.in.method->name != "<init>" && takes_only_text(*ref.type) &&
            code.hierarchy().is_below(owner, std::string(classfile::kThrowable)));
  if (owner == "java/lang/Math") return is_among(ref.name, "abs max min");
  return is_boxing(ref) || (is_null_check(ref) && ref.type->parameters.size() == 1) ||
         (is_listed(owner, JdkClass::plain_value) &&
          is_among(ref.name, "*Value compare compareTo equals isEmpty length"));
}

/// The listed calls of the JDK run no code of the program, so `methods` is complete if this holds.
bool is_read_only(Code& code, const std::vector<MethodPlace>& methods, const Effects& all,
                  const std::set<const classfile::Instruction*>& private_calls) {
  const auto is_known = [&](const MethodPlace& m) {
    return m.method->code && code.is_own(m.owner->name) &&
           (m.method->name != "<clinit>" || !has_initialiser(*m.owner->file));
  };
  const auto constructs = [&](const Point& at) {
    return at.op() == Opcode::putfield && at.in.method->name == "<init>" &&
           code.operands(at)[0].is(parameter(0));
  };
  const auto has_no_effect = [&](const auto& call) {
    return private_calls.contains(&call.first.instruction()) ||
           only_computes(code, call.first, *call.second);
  };
  return !all.creates_function && !all.has_other_call_site && !all.calls_abstract &&
         !all.has_missing_field && all.element_stores.empty() &&
         std::ranges::all_of(methods, is_known) &&
         std::ranges::all_of(all.writes, constructs, &FieldAccess::at) &&
         std::ranges::all_of(all.foreign_calls, has_no_effect);
}

std::vector<MethodPlace> with_overrides(Code& code, const std::vector<MethodPlace>& methods) {
  std::vector<MethodPlace> all = methods;
  for (const MethodPlace& m : methods)
    for (const Klass* k : code.subtypes(m.owner->name))
      if (const auto other = code.hierarchy().method(k->name, m.method->name, m.method->descriptor))
        all.push_back(*other);
  return all;
}

}  // namespace

InvariantCode invariant_code(CallGraph& code, const std::vector<MethodPlace>& invariants,
                             const MethodPlace& entry) {
  std::vector<MethodPlace> roots = with_overrides(code, invariants);
  const auto may_run = [&](const Target& t) {
    return t.edge != Edge::initializer || t.to.owner != entry.owner;
  };
  InvariantCode found{
      code.reached(roots,
                   {.edges = {Edge::direct, Edge::override, Edge::initializer}, .admits = may_run})
          .found};
  std::ranges::copy(with_overrides(code, {entry}), std::back_inserter(roots));
  std::set<const classfile::Instruction*> private_calls;
  for (const MethodPlace& m : found.methods)
    for (const Point& at : points_of(m)) {
      if (at.op() != Opcode::new_ || !code.is_own(m.owner->name)) continue;
      const std::string_view of = type_of(m, static_cast<Def>(at.index))->class_name;
      CollectionWeb web(code, roots, of);
      if (!is_in(of, "java/util/", "HashSet LinkedList ArrayDeque") || !web.is_private(at))
        continue;
      for (const Point& call : web.calls())
        if (const auto method = collection_method(of, call.called());
            private_calls.insert(&call.instruction()).second && method)
          found.private_calls.push_back({call, of, *method});
    }
  const Effects all = own_effects(code, found.methods);
  found.is_read_only = is_read_only(code, found.methods, all, private_calls);
  for (const auto& [at, ref] : all.foreign_calls)
    if (is_boxing(*ref)) found.boxes.emplace(ref->owner.name);
  return found;
}

}  // namespace heapsum::analysis
