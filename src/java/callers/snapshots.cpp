// SPDX-License-Identifier: Apache-2.0
#include "snapshots.hpp"

#include <algorithm>
#include <set>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/jdk.hpp>

#include "field_uses.hpp"

namespace heapsum::callers {
namespace {

using analysis::Def;
using analysis::Point;
using classfile::Opcode;

constexpr unsigned kMostCallsOfCopy = 3;  // through which a new object is followed

class Snapshots {
 public:
  explicit Snapshots(Api& api) : api_(api), code_(api.calls()) {}

  /// A class that contains itself is immutable if its other fields are.
  bool is_value(const std::string& type) {
    if (!visited_.insert(type).second) return true;
    const auto is_value_class = [&](const classfile::Klass* k) {
      return std::ranges::all_of(api_.hierarchy().above_of(k->name), [&](const auto* above) {
        if (above->is_interface() || analysis::is_listed(above->name, analysis::JdkClass::root))
          return true;
        return above->file != nullptr && code_.is_own(above->name) &&
               std::ranges::all_of(above->file->fields, [&](const classfile::Field& f) {
                 return f.flags.is_static() || is_value_field(f);
               });
      });
    };
    const std::vector<const classfile::Klass*> classes = code_.subtypes(type);
    return !std::ranges::all_of(classes, &classfile::Klass::is_abstract) &&
           std::ranges::all_of(classes, is_value_class);
  }

  /// Each new object of the type goes only to a caller.
  bool is_only_returned(const std::string& type) {
    for (const classfile::Klass* k : std::vector(code_.subtypes(type)))
      for (const classfile::Method& m : k->file->methods)
        for (const Point& call : m.name == "<init>" ? code_.calls(m) : std::vector<Point>()) {
          if (!classfile::is_call(call.op())) return false;
          for (const Def def : code_.operands(call).front().defs)
            if (def >= 0 && !is_only_returned(call.def(def), kMostCallsOfCopy)) return false;
        }
    return true;
  }

 private:
  bool is_only_returned(const Point& made, unsigned calls) {
    const auto is_fine = [&](const analysis::Operand& use) {
      const Point at{made.in, use.at};
      if (at.op() != Opcode::areturn)
        return use.word == 0 && at.op() != Opcode::putstatic && at.op() != Opcode::invokestatic;
      return calls > 0 && std::ranges::all_of(code_.calls(*at.in.method), [&](const Point& call) {
               return is_only_returned(call, calls - 1);
             });
    };
    return std::ranges::all_of(code_.flow(made.in).uses(static_cast<Def>(made.index)), is_fine);
  }

  bool is_immutable(const classfile::FieldType& type) {
    const std::string name(type.class_name);
    if (name.empty() || analysis::is_value_class(name)) return true;
    return code_.is_own(name) && (api_.find(name)->flags.is_enum() || is_value(name));
  }

  bool is_value_field(const classfile::Field& f) {
    std::vector<Point> stores = code_.accesses(f);
    std::erase_if(stores, [](const Point& at) { return at.op() != Opcode::putfield; });
    const auto is_in_constructor = [](const Point& at) { return at.in.method->name == "<init>"; };
    if (!f.flags.is_final() &&
        (!f.flags.is_private() || !std::ranges::all_of(stores, is_in_constructor)))
      return false;
    const std::string name(f.type.class_name);
    const bool is_element = f.signature && f.signature->starts_with('T');
    const bool is_container = f.type.is_array() || (classfile::is_of_the_runtime(name) &&
                                                    analysis::is_container(api_.hierarchy(), name));
    if (!is_container && !is_element && !is_immutable(f.type)) return false;
    const FieldUses uses = uses_of_field(code_, f);
    if (!is_container) return !uses.is_index;
    return !uses.is_index && !uses.is_written && has_immutable_contents(f) &&
           std::ranges::all_of(stores,
                               [&](const Point& at) { return is_copy(at, 1, kMostCallsOfCopy); });
  }

  /// An element of type Object is the caller's. An inner array may be shared even by a copy.
  bool has_immutable_contents(const classfile::Field& f) {
    const std::string_view type = f.signature.value_or(f.descriptor);
    if (type.find('[', 1) != std::string_view::npos) return false;
    return std::ranges::none_of(code_.classes(), [&](const classfile::Klass* k) {
      const bool is_named =
          type.contains("L" + k->name + ";") || type.contains("L" + k->name + "<");
      return is_named && !k->file->flags.is_enum() && !is_value(k->name);
    });
  }

  /// The operand is an array or a collection that no other field holds.
  bool is_copy(const Point& at, std::size_t word, unsigned calls) {
    return std::ranges::all_of(code_.operands(at).at(word).defs, [&](Def def) {
      if (def == analysis::kUnknownDef || calls == 0) return false;
      if (def >= 0) return is_new(at.def(def), calls);
      return std::ranges::all_of(code_.calls(*at.in.method), [&](const Point& call) {
        return classfile::is_call(call.op()) &&
               is_copy(call, static_cast<std::size_t>(-1 - def), calls - 1);
      });
    });
  }

  bool is_new(const Point& made, unsigned calls) {
    if (!classfile::is_call(made.op()))
      return made.op() == Opcode::aconst_null ||
             is_within(made.op(), Opcode::new_, Opcode::anewarray);
    const classfile::MethodRef& ref = made.called();
    const std::vector<classfile::MethodPlace> bodies = code_.bodies(ref, made.op());
    if (bodies.empty() && analysis::is_among(ref.name, "unmodifiable* asList"))
      return is_copy(made, 0, calls);
    if (bodies.empty())
      return analysis::is_among(ref.name, "clone copyOf* of to*Array toList collect empty*");
    return std::ranges::all_of(bodies, [&](const classfile::MethodPlace& m) {
      return std::ranges::all_of(analysis::points_of(m), [&](const Point& at) {
        return at.op() != Opcode::areturn || is_copy(at, 0, calls - 1);
      });
    });
  }

  Api& api_;
  analysis::CallGraph& code_;
  std::set<std::string> visited_{};
};

}  // namespace

bool is_snapshot(Api& api, const std::string& type) {
  Snapshots snapshots(api);
  return snapshots.is_value(type) && snapshots.is_only_returned(type);
}

}  // namespace heapsum::callers
