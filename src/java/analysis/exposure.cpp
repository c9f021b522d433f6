// SPDX-License-Identifier: Apache-2.0
// The objects of hidden classes that leave the program's code, and the methods that others can then run on them.
#include <algorithm>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/analysis/obligations.hpp>

#include "objects.hpp"
#include "open_members.hpp"
#include "outgoing_types.hpp"
#include "widening.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// The type arguments are strings, boxes or variables, so no element has a class that callers cannot name.
bool has_plain_elements(std::string_view signature) {
  signature = signature.substr(signature.rfind(')') + 1);
  const auto type = classfile::Signatures(signature.substr(0, signature.find('^'))).whole();
  const auto is_plain = [](const classfile::GenericType& t) {
    return t.is_variable || (!t.is_open && is_value_class(t.name));
  };
  return type && (is_plain(*type) ||
                  (!type->arguments.empty() && std::ranges::all_of(type->arguments, is_plain)));
}

/// Others can run only the methods that javac has generated, and these run no code of the program.
bool is_plain_record(Code& code, const Klass& k) {
  return k.super == "java/lang/Record" &&
         std::ranges::all_of(k.file->fields, is_inert, &classfile::Field::type) &&
         std::ranges::all_of(callable_on(code, k), [](const MethodPlace& m) {
           // A generated method only passes its operands to an invokedynamic.
           const std::vector<Point> body = points_of(m);
           const std::size_t operands = 1 + m.method->type->parameters.size();
           return m.method->flags.is_final() &&
                  is_among(m.method->name, "equals hashCode toString") &&
                  body.size() == operands + 2 && body[operands].op() == Opcode::invokedynamic;
         });
}

/// Traces the values that leave the program's code back to their objects. A trace misses aliases, so an object also counts as
/// exposed if the code widens its class, and a declared type on some way out admits it.
class Exposure {
 public:
  Exposure(CallGraph& code, ExposedTo to) : code_(code), to_(to) {}

  std::set<const classfile::Method*> methods() && {
    for (const Klass* k : code_.classes())
      if (to_ == ExposedTo::callers && code_.is_nameable(*k)) add_members(*k);
    for (const MethodPlace& m : code_.methods())
      for (const Point& at : points_of(m)) add_operands(at);
    while (take_objects() || take_admitted()) {
    }
    return std::move(methods_);
  }

 private:
  ObjectTrace& trace_for(const auto& member) {
    return has_plain_elements(member.signature.value_or(member.descriptor)) ? of_plain_ : of_any_;
  }

  /// The trace has each object that the method returns, so its declared type adds only their contents.
  bool returns_only_new_objects(const MethodPlace& m) {
    return std::ranges::all_of(points_of(m), [&](const Point& at) {
      return at.op() != Opcode::areturn ||
             std::ranges::all_of(code_.operands(at)[0].defs, [&](Def def) {
               const Opcode op = def < 0 ? Opcode::nop : at.def(def).op();
               return op == Opcode::new_ || op == Opcode::aconst_null || op == Opcode::ldc ||
                      op == Opcode::invokedynamic;
             });
    });
  }

  void add_members(const Klass& k) {
    outgoing_.add(k);
    for (const classfile::Field& f : k.file->fields)
      if (is_open(f.flags)) {
        trace_for(f).add_field(f);
        outgoing_.add(f);
      }
    for (const classfile::Method& m : k.file->methods)
      if (m.code && is_open(m.flags)) add_method({&k, &m});
  }

  void add_method(const MethodPlace& m) {
    trace_for(*m.method).add_result(m);
    const auto& result = m.method->type->returns;
    // The trace of a plain result drops what it finds under the type Object, and a new object of the JDK may hold anything.
    const bool is_traced =
        result && code_.is_own(result->class_name) && returns_only_new_objects(m);
    outgoing_.add_called(*m.method,
                         is_traced ? OutgoingTypes::Share::contents : OutgoingTypes::Share::whole);
    std::size_t slot = m.method->flags.is_static() ? 0 : 1;
    for (const classfile::FieldType& type : m.method->type->parameters) {
      const Def given = parameter(std::exchange(slot, slot + type.slots()));
      if (is_inert(type)) continue;
      of_any_.add_contents(m, given);
      for (const auto [index, word] : code_.flow(m).uses(given))
        if (const Point use{m, index};
            use.op() == Opcode::putstatic || (use.op() == Opcode::putfield && word == 1))
          add_contents(use.field());
    }
  }

  /// The field has a container of the caller's.
  void add_contents(const classfile::FieldRef& ref) {
    if (const auto place = code_.hierarchy().field(ref))
      for (const Point& at : code_.accesses(*place->field))
        if (at.op() == Opcode::getfield || at.op() == Opcode::getstatic)
          of_any_.add_contents(at.in, static_cast<Def>(at.index));
  }

  void add_operands(const Point& at) {
    if (to_ == ExposedTo::callers && at.op() == Opcode::athrow) {
      of_any_.add_operand(at, 0);
      outgoing_.add_thrown();
    }
    if (!is_call(at.op())) return;
    const bool is_on_own = at.op() != Opcode::invokestatic && code_.is_own(at.called().owner.name);
    if (may_be_callers(at))
      outgoing_.add_implemented(*code_.dispatch(at.called(), at.op()).resolved.value().method);
    else if ((to_ == ExposedTo::callers || !is_undescribed(at)) && !has_foreign_function(at))
      return;
    for (std::size_t word = is_on_own ? 1 : 0; word < code_.operands(at).size(); ++word)
      of_any_.add_operand(at, word);
  }

  /// A subclass or a lambda of the caller's may implement the method.
  bool may_be_callers(const Point& call) {
    if (call.op() != Opcode::invokevirtual && call.op() != Opcode::invokeinterface) return false;
    const auto& method = code_.dispatch(call.called(), call.op()).resolved;
    const Klass& on = code_.hierarchy().find(std::string(call.called().owner.name));
    return method && code_.is_own(on.name) && code_.is_nameable(on) && !on.file->flags.is_final() &&
           is_open(method->method->flags) && !method->method->flags.is_final();
  }

  bool is_undescribed(const Point& call) {
    const classfile::MethodRef& ref = call.called();
    if (ref.owner.type.is_array() || is_self_contained(ref)) return false;
    const auto& method = code_.dispatch(ref, call.op()).resolved;
    const std::string_view owner =
        code_.is_own(ref.owner.name) && method ? method->owner->name : ref.owner.name;
    return !code_.is_own(owner) && !is_listed(owner, JdkClass::described);
  }

  /// An operand is a function that neither the program nor the JDK has evidently created.
  bool has_foreign_function(const Point& call) {
    if (!code_.is_jdks(call.called().owner.name)) return false;
    const std::vector<classfile::FieldType> types = call.operand_types();
    const auto is_given = [&](Def def) {
      return def < 0 || (call.def(def).op() != Opcode::aconst_null &&
                         call.def(def).op() != Opcode::invokestatic);
    };
    for (std::size_t word = 0; word < types.size(); ++word) {
      if (!is_in(types[word].class_name, "java/util/", "Comparator function/*") ||
          std::ranges::none_of(code_.operands(call)[word].defs, is_given))
        continue;
      of_function_.restart();
      of_function_.add_operand(call, word);
      if (std::ranges::none_of(of_function_.run(), &TracedObject::is_allocated)) return true;
    }
    return false;
  }

  /// Returns whether the traces have met further objects.
  bool take_objects() {
    std::vector<TracedObject> objects = of_plain_.run();
    std::erase_if(objects, [](const TracedObject& one) { return one.as == classfile::kObject; });
    std::ranges::copy(of_any_.run(), std::back_inserter(objects));
    for (const TracedObject& one : objects)
      if (one.function != nullptr)
        expose(*one.function);
      else if (one.is_allocated)
        expose(*one.of);
      else
        for (const Klass* sub : code_.subtypes(one.of->name)) expose(*sub);
    return !objects.empty();
  }

  /// Returns whether a further class is exposed.
  bool take_admitted() {
    const std::size_t known = seen_.size();
    for (const Klass* k : code_.classes())
      if (!code_.is_nameable(*k) && outgoing_.admits(*k) && !is_plain_record(code_, *k) &&
          std::ranges::any_of(code_.hierarchy().above_of(k->name), [&](const Klass* above) {
            return code_.is_own(above->name) && widened_.contains(above->name);
          }))
        expose(*k);
    return seen_.size() > known;
  }

  void expose(const Function& function) {
    if (function.target->name == "<init>" && code_.is_own(function.target->owner.name))
      expose(code_.hierarchy().find(std::string(function.target->owner.name)));
    for (const MethodPlace& body : code_.bodies(*function.target, function.call))
      if (seen_.insert(body.method).second) {
        trace_for(*body.method).add_result(body);
        outgoing_.add_called(*body.method);
      }
  }

  void expose(const Klass& of) {
    if (!seen_.insert(&of).second) return;
    outgoing_.add(of);
    for (const MethodPlace& m : callable_on(code_, of))
      if (methods_.insert(m.method).second) add_method(m);
  }

  CallGraph& code_;
  ExposedTo to_;
  ObjectTrace of_any_{code_}, of_plain_{code_}, of_function_{code_};
  OutgoingTypes outgoing_{code_.hierarchy()};
  std::set<std::string_view> widened_ = widened_classes(code_);
  std::set<const void*> seen_{};  // classes, and bodies of functions
  std::set<const classfile::Method*> methods_{};
};

}  // namespace

std::set<const classfile::Method*> exposed_methods(CallGraph& code, ExposedTo to) {
  return Exposure(code, to).methods();
}

}  // namespace heapsum::analysis
