// SPDX-License-Identifier: Apache-2.0
#include "obligations.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace heapsum::jml {

namespace {

struct Declaration {
  const Ancestor* in;
  const MethodOutline* method;
};

/// "m(int[],String)"
std::string signature_of(const Declaration& d, const TypeOutline& seen_from) {
  std::string text = d.method->name + "(";
  for (const Variable& p : d.method->parameters) {
    const std::string own = substituted(p.type, bounds_of(d.method->type_parameters));
    text += erased(substituted(substituted(own, d.in->arguments),
                               bounds_of(seen_from.type_parameters))) +
            ",";
  }
  return text;
}

/// The signature of a method that overrides without the type arguments.
std::string raw_signature_of(const Declaration& d) {
  const Ancestor raw{d.in->type};
  return signature_of({&raw, d.method}, *d.in->type);
}

bool is_inheritable(const MethodOutline& m) {
  return !m.is_static && !m.is_private && !m.is_constructor();
}

/// A parameter may be null if any declaration admits it. The result is non-null if any promises it.
void settle_nullness(Obligation& o) {
  for (std::size_t i = 0; i < o.method.parameters.size(); ++i) {
    Variable& p = o.method.parameters[i];
    if (!p.is_reference()) continue;
    const bool is_of_equals =
        o.method.name == "equals" && o.method.parameters.size() == 1 && erased(p.type) == "Object";
    bool is_said = false;
    p.nullness = is_of_equals && p.nullness == Nullness::usual ? Nullness::nullable : p.nullness;
    for (const MethodOutline* m : o.specified_by) {
      const Nullness here = nullness_of(m->parameters[i], m->defaults);
      is_said = is_said || m->parameters[i].nullness == Nullness::non_null;
      if (p.nullness != Nullness::nullable && here != Nullness::usual) p.nullness = here;
    }
    o.assumes_non_null = o.assumes_non_null || (p.nullness == Nullness::non_null && !is_said);
  }
  o.method.nullness = Nullness::usual;
  for (const MethodOutline* m : o.specified_by)
    if (!m->is_constructor() &&
        nullness_of({m->result, {}, {}, m->nullness}, m->defaults) == Nullness::non_null)
      o.method.nullness = Nullness::non_null;
}

Obligation obligation(const Declaration& code, const std::vector<Declaration>& all) {
  Obligation o{*code.method, {}};
  o.method.contract = {};
  TypeArguments arguments = code.in->arguments;
  for (const auto& [variable, bound] : bounds_of(o.method.type_parameters))
    arguments.erase(variable);
  o.method.result = substituted(o.method.result, arguments);
  o.method.type_parameters = substituted(o.method.type_parameters, arguments);
  for (Variable& p : o.method.parameters) p.type = substituted(p.type, arguments);
  for (const Declaration& d : all) {
    o.specified_by.push_back(d.method);
    o.method.is_pure = o.method.is_pure || d.method->is_pure;
  }
  settle_nullness(o);
  return o;
}

class ObligationFinder {
 public:
  ObligationFinder(const TypeOutline& type, const Types& types)
      : type_(type), types_(types), lineage_(types.lineage(type)) {
    for (const Ancestor& a : lineage_)
      for (const MethodOutline& m : a.type->methods)
        if (is_inheritable(m)) add({&a, &m});
  }

  std::vector<Obligation> all() {
    std::vector<Obligation> found;
    for (const MethodOutline& m : type_.methods) {
      const Declaration own{&lineage_.back(), &m};
      found.push_back(obligation(
          own, is_inheritable(m) ? overriding_[signature_of(own, type_)] : std::vector{own}));
    }
    for (const auto& [signature, declarations] : overriding_) {
      const Declaration& last = declarations.back();
      if ((last.in->type == &type_ && last.method->is_abstract) || !joins_interfaces(declarations))
        continue;
      Obligation& o = found.emplace_back(obligation(last, declarations));
      o.method.is_abstract = o.is_inherited = true;
      o.method.where = type_.where;
    }
    if (type_.kind == TypeOutline::Kind::interface) return found;
    for (const auto& [signature, declarations] : overriding_) {
      const Declaration* code = implementation(declarations);
      if (code == nullptr || code->in->type == &type_) continue;
      Obligation& o = found.emplace_back(obligation(*code, declarations));
      o.is_inherited = true;
      o.method.where = type_.where;
    }
    return found;
  }

 private:
  void add(const Declaration& d) {
    const std::string signature = signature_of(d, type_);
    if (!overriding_.contains(signature)) {
      const auto raw = std::ranges::find_if(overriding_, [&](const auto& known) {
        const Declaration& last = known.second.back();
        return last.in != d.in && last.method->name == d.method->name &&
               raw_signature_of(last) == signature;
      });
      if (raw != overriding_.end()) {
        std::vector<Declaration> overridden = std::move(raw->second);
        overriding_.erase(raw);
        overriding_[signature] = std::move(overridden);
      }
    }
    overriding_[signature].push_back(d);
  }

  /// Interfaces declare the method, and none of them extends all the others.
  [[nodiscard]] bool joins_interfaces(const std::vector<Declaration>& all) const {
    std::vector<const TypeOutline*> declaring;
    for (const Declaration& d : all)
      if (d.in->type->kind == TypeOutline::Kind::interface && d.method->is_abstract)
        declaring.push_back(d.in->type);
    return std::ranges::any_of(declaring, [&](const TypeOutline* one) {
      return std::ranges::count(types_.lineage(*declaring.back()), one, &Ancestor::type) == 0;
    });
  }

  /// The last declaration of a class wins over those of interfaces.
  static const Declaration* implementation(const std::vector<Declaration>& all) {
    const Declaration* code = &all.back();
    for (const Declaration& d : all)
      if (d.in->type->kind != TypeOutline::Kind::interface) code = &d;
    return code->method->is_abstract ? nullptr : code;
  }

  const TypeOutline& type_;
  const Types& types_;
  const std::vector<Ancestor>& lineage_;
  std::map<std::string, std::vector<Declaration>> overriding_{};  // by signature
};

}  // namespace

Nullness nullness_of(const Variable& v, const Defaults& defaults) {
  if (!v.is_reference()) return Nullness::usual;
  return v.nullness == Nullness::usual ? defaults.nullness : v.nullness;
}

std::vector<Obligation> obligations_of(const TypeOutline& type, const Types& types) {
  return ObligationFinder(type, types).all();
}

}  // namespace heapsum::jml
