// SPDX-License-Identifier: Apache-2.0
#include "accesses.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;
using Root = Origin::Root;

class AccessFinder {
 public:
  AccessFinder(OwnCode& code, const Holder& holder,
               const std::function<bool(const OwnMethod&)>& is_skipped)
      : code_(code), holder_(holder), is_skipped_(is_skipped) {}

  Accesses from(const OwnMethod& method) {
    std::vector<Origins> given;
    for (std::size_t slot = 0; slot <= method.place.method->type->parameter_slots(); ++slot)
      given.push_back({{.root = Root::argument, .def = parameter(slot)}});
    if (method.place.method->name == "<init>") given[0] = {{Root::allocated}};
    enter(method, std::move(given));
    while (std::exchange(has_grown_, false)) {
      found_ = {};
      for (const std::size_t id : reached_)
        for (At at{&code_.methods()[id], 0}; at.index < at.in->code().size(); ++at.index) step(at);
    }
    return std::move(found_);
  }

 private:
  void add(Origins& to, const Origins& more) {
    for (const Origin& origin : more) has_grown_ |= to.insert(origin).second;
  }
  void define(const At& at, const Origins& origins) {
    add(defs_[{at.in->id, static_cast<Def>(at.index)}], origins);
  }
  void allocate(const At& at) {
    define(at, {{Root::allocated, at.in->id, static_cast<Def>(at.index)}});
  }

  Origins operand(const At& at, std::size_t word) {
    Origins all;
    for (const Def def : at.operands()[word].defs)
      all.merge(def == kUnknownDef ? Origins{Origin{}} : Origins(defs_[{at.in->id, def}]));
    return all;
  }
  std::vector<Origins> operands(const At& at) {
    std::vector<Origins> all;
    all.reserve(at.operands().size());
    for (std::size_t n = 0; n < at.operands().size(); ++n) all.push_back(operand(at, n));
    return all;
  }

  /// Without a field, an element is loaded.
  Origins loaded(const Origins& from, const std::optional<FieldPlace>& place) {
    const bool is_of_holder =
        place && code_.hierarchy().is_below(holder_.type->name, place->owner->name);
    Origins all;
    for (Origin next : from) {
      if (place && place->field->name.starts_with("this$") && !next.is_loaded) {
        next.outer = place->field->name;
      } else {
        if (is_of_holder && next.is_loaded)
          next = {.root = Root::peer, .is_shared = next.is_shared};
        next.last = place ? Link{place->field} : Link{next.last.field, true};
        next.is_loaded = true;
        next.is_in_holder |= is_of_holder;
        next.is_shared |= holder_.shared.contains(next.last);
      }
      all.insert(next);
    }
    return all;
  }

  void enter(const OwnMethod& m, std::vector<Origins> given) {
    has_grown_ |= reached_.insert(m.id).second;
    given.resize(m.place.method->type->parameter_slots() + 1, {Origin{}});
    if (m.place.method->name == "<init>" &&
        code_.hierarchy().is_below(m.place.owner->name, holder_.type->name))
      given[0] = {{Root::constructed}};
    for (std::size_t slot = 0; slot < given.size(); ++slot)
      add(defs_[{m.id, parameter(slot)}], given[slot]);
  }

  void step(const At& at) {
    const Opcode op = at.op();
    if (is_call(op)) return call(at);
    if (op == Opcode::invokedynamic) return lambda(at);
    if (is_within(op, Opcode::getstatic, Opcode::putfield)) return field(at);
    if (is_within(op, Opcode::new_, Opcode::anewarray) || op == Opcode::multianewarray)
      return allocate(at);
    if (op == Opcode::areturn) return add(results_[at.in->id], operand(at, 0));
    if (op == Opcode::aaload) define(at, loaded(operand(at, 0), {}));
    if (is_within(op, Opcode::iaload, Opcode::saload))
      found_.reads.push_back({at, 0, Access::Of::array, nullptr, operand(at, 0)});
    if (is_within(op, Opcode::iastore, Opcode::sastore))
      found_.writes.push_back({at, 0, Access::Of::array, nullptr, operand(at, 0),
                               op == Opcode::aastore ? operand(at, 2) : Origins{}});
  }

  void field(const At& at) {
    const auto place = code_.hierarchy().field(field_of(at.in->file(), at.instruction()));
    if (!place) return define(at, {Origin{}});
    const bool is_static = at.op() <= Opcode::putstatic;
    const bool is_reference = place->field->type.is_reference();
    Access access{at, 0, Access::Of::field, place->field, is_static ? Origins{} : operand(at, 0)};
    if (at.op() == Opcode::putfield || at.op() == Opcode::putstatic) {
      if (is_reference) access.stored = operand(at, at.operands().size() - 1);
      return found_.writes.push_back(std::move(access));
    }
    const Origin of_class{.root = Root::statics, .is_loaded = true, .is_shared = true};
    if (is_reference) define(at, is_static ? Origins{of_class} : loaded(access.objects, place));
    found_.reads.push_back(std::move(access));
  }

  void lambda(const At& at) {
    allocate(at);
    const OwnLambda* made = code_.lambda(at);
    if (made == nullptr) return;
    std::vector<Origins> given = operands(at);
    if (made->target->name == "<init>") given.insert(given.begin(), Origins{{Root::allocated}});
    for (const OwnMethod* body : code_.callees(*made->target, made->call).own)
      if (!is_skipped_(*body)) enter(*body, given);
  }

  void call(const At& at) {
    const Callees& callees = code_.callees(at);
    const std::vector<Origins> given = operands(at);
    if (callees.is_unknown) define(at, {Origin{}});
    if (!callees.library.empty()) library_call(at, callees.library);
    for (const OwnMethod* callee : callees.own)
      if (is_skipped_(*callee)) {
        const Origins first = given.empty() ? Origins{Origin{}} : given[0];
        found_.skipped.emplace_back(at, first);
        define(at, first.empty() ? Origins{Origin{}} : loaded(first, {}));
      } else {
        enter(*callee, given);
        define(at, results_[callee->id]);
      }
  }

  void library_call(const At& at, const std::string& owner) {
    const classfile::MethodRef& ref = at.called();
    const Use use = use_of(code_.hierarchy(), owner, ref);
    std::vector<std::string> types;
    if (at.op() != Opcode::invokestatic) types.emplace_back(ref.owner.name);
    for (const classfile::FieldType& type : ref.type->parameters)
      types.insert(types.end(), type.slots(), name_of(type));
    Origins stored;
    for (std::size_t n = 1; n < types.size(); ++n)
      if (types[n] == kObject && use != Use::copies_into) stored.merge(operand(at, n));
    const bool is_copy = ref.name == "clone" || ref.name.starts_with("copyOf");
    if (is_copy) allocate(at);
    for (std::size_t n = 0; n < types.size() && !is_null_check(ref); ++n) {
      if (types[n].empty() || is_value_class(types[n])) continue;
      if (!is_copy && (n == 0 || at.op() == Opcode::invokestatic))
        define(at, loaded(operand(at, n), {}));
      const bool is_array = types[n].starts_with('[') || use == Use::copies_into;
      if (!is_array && types[n] == kObject) continue;
      const Access::Of of = is_array ? Access::Of::array : Access::Of::library_object;
      found_.reads.push_back({at, n, of, nullptr, operand(at, n)});
      if (use == Use::unknown || (use == Use::writes && n == 0) ||
          (use == Use::copies_into && n == 2))
        found_.writes.push_back({at, n, of, nullptr, operand(at, n), stored});
    }
    if (use == Use::unknown) define(at, {Origin{}});
  }

  OwnCode& code_;
  const Holder& holder_;
  const std::function<bool(const OwnMethod&)>& is_skipped_;
  std::set<std::size_t> reached_{};
  std::map<std::pair<std::size_t, Def>, Origins> defs_{};
  std::map<std::size_t, Origins> results_{};
  Accesses found_{};
  bool has_grown_ = false;
};

}  // namespace

Accesses accesses_of(OwnCode& code, const OwnMethod& method, const Holder& holder,
                     const std::function<bool(const OwnMethod&)>& is_skipped) {
  return AccessFinder(code, holder, is_skipped).from(method);
}

}  // namespace heapsum::assumptions
