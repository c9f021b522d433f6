// SPDX-License-Identifier: Apache-2.0
#include "leaks.hpp"

#include <algorithm>

#include "code/woven.hpp"

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// What happens where a new object or a lambda gets a tainted value.
enum class Stores : std::uint8_t { are_followed, leak };

/// A definition is tainted if it may be `this` or a new object that refers to it.
class Taint {
 public:
  Taint(OwnCode& code, const OwnMethod& constructor, Stores stores)
      : code_(code), constructor_(constructor), stores_(stores) {}

  bool leaks(const std::vector<bool>& region) {
    taint(constructor_, parameter(0));
    while (std::exchange(is_changed_, false))
      for (const auto& [m, defs] : tainted_)
        for (std::size_t n = 0; n < m->code().size(); ++n)
          if (!m->flow.is_understood() || ((m != &constructor_ || region[n]) && leaks(At{m, n})))
            return true;
    return false;
  }

 private:
  void taint(const OwnMethod& m, Def def) { is_changed_ |= tainted_[&m].insert(def).second; }
  bool is_tainted(const At& at, const Word& word) {
    return std::ranges::any_of(word.defs, [&](Def def) { return tainted_[at.in].contains(def); });
  }

  bool leaks(const At& at) {
    const Opcode op = at.op();
    const auto place =
        op == Opcode::getfield || op == Opcode::putfield ? code_.field(at) : std::nullopt;
    if (op == Opcode::getfield && place && fields_.contains(place->field))
      taint(*at.in, static_cast<Def>(at.index));
    if (std::ranges::none_of(at.operands(), [&](const Word& word) { return is_tainted(at, word); }))
      return false;
    if (is_call(op)) return leaks_in_call(at);
    if (op == Opcode::areturn) is_changed_ |= returning_.insert(at.in).second;
    if (op == Opcode::invokedynamic) {
      taint(*at.in, static_cast<Def>(at.index));
      return stores_ == Stores::leak || code_.lambda(at) == nullptr;
    }
    if (op != Opcode::putfield)
      return op == Opcode::putstatic || op == Opcode::aastore || op == Opcode::athrow;
    if (!is_tainted(at, at.operands().back())) return false;
    if (stores_ == Stores::leak) return true;
    if (place) is_changed_ |= fields_.insert(place->field).second;
    for (const Def def : at.operands()[0].defs) {
      const bool is_new = def >= 0 ? at.def(def).op() == Opcode::new_
                                   : def == parameter(0) && at.in->place.method->name == "<init>";
      if (!is_new) return true;
      taint(*at.in, def);
    }
    return !place;
  }

  bool leaks_in_call(const At& at) {
    const classfile::MethodRef& ref = at.called();
    const Callees& callees = code_.callees(at);
    for (const OwnMethod* callee : callees.own) {
      if (callee == &constructor_) return true;
      // A contract is proved for finished objects, and may replace this call.
      if (ref.name != "<init>" && driver_of(code_, *callee->place.owner, *callee) != nullptr)
        return true;
      for (std::size_t n = 0; n < at.operands().size(); ++n)
        if (is_tainted(at, at.operands()[n])) taint(*callee, parameter(n));
      if (returning_.contains(callee)) taint(*at.in, static_cast<Def>(at.index));
      if (ref.name == "<init>" && tainted_[callee].contains(parameter(0)))
        for (const Def def : at.operands()[0].defs) taint(*at.in, def);
    }
    if (callees.is_unknown || callees.library.empty() || ref.name == "getClass" ||
        is_null_check(ref))
      return callees.is_unknown;
    // Other constructors of the JDK may call methods that the program overrides.
    const Use use =
        ref.name == "<init>" ? use_of(code_.hierarchy(), callees.library, ref) : Use::unknown;
    return use != Use::looks && (use != Use::writes || ref.descriptor != "()V");
  }

  OwnCode& code_;
  const OwnMethod& constructor_;
  const Stores stores_;
  std::map<const OwnMethod*, std::set<Def>> tainted_{};
  std::set<const classfile::Field*> fields_{};
  std::set<const OwnMethod*> returning_{};
  bool is_changed_ = false;
};

}  // namespace

bool leaks_this(OwnCode& code, const OwnMethod& constructor, const std::vector<bool>& region) {
  return Taint(code, constructor, Stores::are_followed).leaks(region);
}

bool shares_this(OwnCode& code, const OwnMethod& constructor) {
  return Taint(code, constructor, Stores::leak).leaks(std::vector(constructor.code().size(), true));
}

}  // namespace heapsum::assumptions
