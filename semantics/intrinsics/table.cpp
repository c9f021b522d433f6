// SPDX-License-Identifier: Apache-2.0
// The table of intrinsics, and those on single values.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include <heapsum/semantics/intrinsics.hpp>

#include "functions/identity.hpp"
#include "intrinsics/intrinsics.hpp"
#include "intrinsics/sequence.hpp"
#include "policies/deferred/store.hpp"
#include "policies/policy.hpp"

namespace heapsum::semantics::intrinsics {

struct Intrinsic {
  std::string_view name;
  std::string_view types;  // of the parameters and the result, by `letter`
  Returned (*compute)(const Call&);
};

namespace {

Returned select_primitive(const Call& call) {
  return if_then_else(call.s.terms, call.truth(0), call.arguments[1], call.arguments[2]);
}

Returned select_reference(const Call& call) {
  const Formula condition = call.truth(0);
  if (condition.is_constant()) return call.arguments[condition.is_true() ? 1 : 2];
  if (call.c.is_deferred())
    return Reference(
        deferred::Store(call.s, call.c)
            .either(condition, call.reference(1).location(), call.reference(2).location()));
  LocationSet set = strengthen(call.s, call.c, call.reference(1), call.reference(2), condition);
  if (set.empty()) return {};
  return Reference(std::move(set), nullptr);
}

Returned less(const Call& call) { return call.s.terms.less(call.number(0), call.number(1)); }
Returned both(const Call& call) { return call.s.terms.both(call.truth(0), call.truth(1)); }
Returned either(const Call& call) { return call.s.terms.either(call.truth(0), call.truth(1)); }
Returned between(const Call& call) {
  return is_between(call.s.terms, call.number(0), call.number(1), call.number(2));
}
Returned is_literal(const Call& call) { return guard::constant(call.number(0).is_literal()); }
Returned is_constant(const Call& call) { return guard::constant(call.truth(0).is_constant()); }
Returned same(const Call& call) {
  note_compared(call.s, call.c, call.reference(0), call.reference(1));
  return call.s.policy.tests->same(call.s, call.c, call.reference(0), call.reference(1));
}

Returned is_instance(const Call& call) {
  return call.s.policy.tests->instance(call.s, call.c, call.reference(0),
                                       call.method.parameters[1].type.resolved.of);
}

Returned most(const Call& call) {
  const std::int64_t greatest = bounded_range(call, call.number(0)).greatest;
  return greatest > kLongestSymbolic ? call.number(0) : NumberTerm::literal(greatest);
}

// clang-format off
constexpr auto kIntrinsics = std::to_array<Intrinsic>({
    {"select",          "ZIII",  select_primitive},
    {"select",          "ZJJJ",  select_primitive},
    {"select",          "ZZZZ",  select_primitive},
    {"select",          "ZLLL",  select_reference},
    {"less",            "IIZ",   less},
    {"less",            "JJZ",   less},
    {"between",         "IIIZ",  between},
    {"both",            "ZZZ",   both},
    {"either",          "ZZZ",   either},
    {"same",            "LLZ",   same},
    {"isA",             "LLZ",   is_instance},
    {"isKnown",         "IZ",    is_literal},
    {"isKnown",         "JZ",    is_literal},
    {"isKnown",         "FZ",    is_literal},
    {"isKnown",         "ZZ",    is_constant},
    {"most",            "II",    most},
    {"element",         "[II",   element},
    {"slice",           "[II[",  slice},
    {"joined",          "[[[",   joined},
    {"withTail",        "[I[[",  with_tail},
    {"sameChars",       "[[Z",   same_chars},
    {"occursAt",        "[I[Z",  occurs_at},
    {"firstOccurrence", "[I[I",  first_occurrence},
    {"lastOccurrence",  "[I[I",  last_occurrence},
    {"firstBetween",    "[IIII", first_between},
    {"lastBetween",     "[IIII", last_between},
    {"mismatch",        "[[I",   mismatch},
    {"lookUp",          "[II",   look_up},
});
// clang-format on

/// Z is bool, I is int or narrower, J is long, F is floating, [ is an array of char, and L is any other reference.
char letter(const syntax::Program& program, syntax::Type type) {
  using Kind = syntax::Type::Kind;
  if (type.kind == Kind::boolean) return 'Z';
  if (type.kind == Kind::long_integer) return 'J';
  if (type.is_number()) return type.is_floating() ? 'F' : 'I';
  const bool has_chars = syntax::is_array(program, type.of) &&
                         syntax::element_type(program, type.of).kind == Kind::character;
  return has_chars ? '[' : 'L';
}

}  // namespace

const Intrinsic* find(const syntax::Program& program, MethodId m) {
  const syntax::Method& method = program[m];
  if (!method.is_intrinsic || method.kind != syntax::Method::Kind::of_class) return nullptr;
  const std::string_view name = std::string_view(method.name).substr(0, method.name.find('-'));
  std::string types;
  for (const syntax::Parameter& p : method.parameters) types += letter(program, p.type.resolved);
  types += letter(program, method.result.resolved);
  const auto* const found = std::ranges::find_if(
      kIntrinsics, [&](const Intrinsic& one) { return one.name == name && one.types == types; });
  if (found == kIntrinsics.end()) return nullptr;
  const auto is_result = [&](std::size_t i) {
    return method.parameters[i].type.resolved == method.result.resolved;
  };
  return name != "select" || (is_result(1) && is_result(2)) ? found : nullptr;
}

Returned at_once(const Intrinsic& intrinsic, const Call& call) {
  if (intrinsic.compute == most || intrinsic.types.contains('[')) return {};
  if (intrinsic.compute == select_reference && !call.truth(0).is_constant()) return {};
  for (std::size_t i = 0; i < call.arguments.size(); ++i)
    if (intrinsic.types[i] == 'L' && is_symbolic(call.reference(i))) return {};
  return intrinsic.compute(call);
}

void apply(const Intrinsic& intrinsic, const Call& call, syntax::ExprId at,
           const std::function<void(Config&, Returned)>& then) {
  const Step& s = call.s;
  // A lazy reference is one location. As with an element at a symbolic index, this decision is not part of the flow.
  if (intrinsic.compute == select_reference && s.policy.name != PolicyName::summary &&
      !call.truth(0).is_constant())
    return s.decide(call.c, call.truth(0), {.kind = Event::Kind::element, .where = at},
                    [&](Config& side, bool holds) { then(side, call.arguments[holds ? 1 : 2]); });
  for (std::size_t i = 0; i < call.arguments.size(); ++i) {
    if (!std::holds_alternative<Reference>(call.arguments[i])) continue;
    const Reference r = call.reference(i);
    if (is_symbolic(r) && !call.c.is_deferred())
      return identified(s, call.c, r, [&](Config& side, const Reference&) {
        apply(intrinsic, {s, side, call.method, call.arguments}, at, then);
      });
    if (intrinsic.types[i] == '[' && r.is_certain() && r.location().is_null())
      return then(call.c, {});
  }
  then(call.c, intrinsic.compute(call));
}

}  // namespace heapsum::semantics::intrinsics

namespace heapsum::semantics {

/// Copies run their bodies too, because their elements beyond the length depend on what is known.
void answer_nothing_known(syntax::Program& program) {
  for (std::size_t i = 0; i < program.methods.size(); ++i)
    if (const auto* one = intrinsics::find(program, MethodId(i));
        one != nullptr &&
        (one->name == "isKnown" || one->name == "most" || one->types.ends_with('[')))
      program.methods[i].is_intrinsic = false;
}

}  // namespace heapsum::semantics
