// SPDX-License-Identifier: Apache-2.0
// A policy is a row: what a store policy changes, and nothing else. The rows are in table.cpp, the
// names in include/heapsum/semantics/policy_name.hpp.
#pragma once

#include "functions/functions.hpp"

namespace heapsum::semantics {

/// A state with r looked at: whether it is null there, and what it is.
using Dereferenced = std::function<void(Config&, bool is_null, const Reference&)>;
/// A state with both operands known well enough to be compared.
using Comparable = std::function<void(Config&, const Reference&, const Reference&)>;
/// A state with r known well enough to tell its class.
using Identified = std::function<void(Config&, const Reference&)>;

/// The tests that the common rules make of references. With deferred sets they may add atoms and reads to the trace.
struct ReferenceTests {
  Formula (*same)(const Step&, Config&, const Reference& a, const Reference& b);
  Formula (*instance)(const Step&, Config&, const Reference& r, ClassId of);
  /// r is null or an instance.
  Formula (*fits)(const Step&, Config&, const Reference& r, ClassId of);
  /// v is null, or an object that the array may hold.
  Formula (*storable)(const Step&, Config&, const Reference& array, const Reference& v);
  NumberTerm (*length)(const Step&, Config&, const Reference& array);
  /// Returns the field if it is known without a step, and else Unread.
  Value (*peek)(const Step&, const Config&, const Reference& r, FieldSlot f);
};
extern const ReferenceTests kListedTests;

struct Policy {
  PolicyName name;
  /// Gives an unknown reference parameter its value: puts it into the slot of c.env, and forks for
  /// each further state where the policy decides what it is.
  void (*parameter)(const Step&, Config&, const Discovery&);
  /// ⟨… r (* $ f → k)⟩ where r is not null on the path of c.
  void (*read)(const Step&, Config&, const Reference& r, FieldSlot f, syntax::ExprId at);
  /// ⟨… v (x $ f := * → k)⟩ where η(x) = r is not null on the path of c.
  void (*write)(const Step&, Config&, const Reference& r, FieldSlot f, syntax::ExprId at,
                const Value& v);
  /// Decides of a symbolic reference l, in the null check `event`, whether it is null, and if not,
  /// which object it is.
  void (*dereference)(const Step&, Config&, Location l, const Event& event, const Dereferenced&);
  /// Decides as much of the symbolic references among a and b as their comparison needs.
  void (*compare)(const Step&, Config&, const Reference& a, const Reference& b, const Comparable&);
  /// Decides what a symbolic reference l is, as a choice of the input.
  void (*identify)(const Step&, Config&, Location l, const Identified&);
  /// ⟨… t (r at * → k)⟩ where r is not null and t within its bounds on the path of c.
  void (*read_element)(const Step&, Config&, const Reference& r, NumberTerm t, syntax::ExprId at);
  /// ⟨… v (x at t := * → k)⟩ where η(x) = r is not null, t within its bounds and v one of its
  /// elements on the path of c.
  void (*write_element)(const Step&, Config&, const Reference& r, NumberTerm t, syntax::ExprId at,
                        const Value& v);
  const ReferenceTests* tests = &kListedTests;
};

/// An object that the program has made, or that of its static fields.
inline bool is_own(const Step& s, const Config& c, const Reference& r) {
  return r.is_certain() && r.location().is_object() &&
         (!r.location().is_input() || c.heap[r.location()].of == s.program.statics);
}

/// `then` on either side of "r is null": then(state, is_null, r).
template <typename Then>
void dereference(const Step& s, Config& c, const Reference& r, syntax::ExprId where, Then&& then) {
  const Reference now = c.current(r);
  const Event event{.kind = Event::Kind::null_check, .where = where, .left = now};
  if (!c.closed.empty() && !is_own(s, c, now)) c.closed.clear();
  if (is_symbolic(now)) return s.policy.dereference(s, c, now.location(), event, then);
  s.decide(c, now.guard_of(Location::null()), event,
           [&](Config& side, bool is_null) { then(side, is_null, now); });
}

/// `then` in each state in which it is known what is compared: then(state, a, b).
template <typename Then>
void comparable(const Step& s, Config& c, const Reference& a, const Reference& b, Then&& then) {
  const Reference left = c.current(a), right = c.current(b);
  if (is_symbolic(left) || is_symbolic(right)) return s.policy.compare(s, c, left, right, then);
  then(c, left, right);
}

/// `then` in each state in which it is known what r is: then(state, r).
template <typename Then>
void identified(const Step& s, Config& c, const Reference& r, Then&& then) {
  const Reference now = c.current(r);
  if (is_symbolic(now)) return s.policy.identify(s, c, now.location(), then);
  then(c, now);
}

const Policy& policy(PolicyName name);
/// The summary with deferred sets.
const Policy& deferred_policy();

/// Elements where references are certain, as fields: policies/certain/element.cpp.
namespace certain {
void read_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId);
void write_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId,
                   const Value&);
}  // namespace certain

namespace concrete {
/// No policy without symbolic references gets here.
void dereference(const Step&, Config&, Location, const Event&, const Dereferenced&);
void compare(const Step&, Config&, const Reference&, const Reference&, const Comparable&);
void identify(const Step&, Config&, Location, const Identified&);
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
void write(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId, const Value&);
}  // namespace concrete

namespace lazy {
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
}  // namespace lazy

namespace lazier {
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
void dereference(const Step&, Config&, Location, const Event&, const Dereferenced&);
void compare(const Step&, Config&, const Reference&, const Reference&, const Comparable&);
void identify(const Step&, Config&, Location, const Identified&);
}  // namespace lazier

namespace lazier_sharp {
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
}  // namespace lazier_sharp

namespace summary {
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
void write(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId, const Value&);
void read_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId);
void write_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId,
                   const Value&);
}  // namespace summary

namespace deferred {
void parameter(const Step&, Config&, const Discovery&);
void read(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId);
void write(const Step&, Config&, const Reference&, FieldSlot, syntax::ExprId, const Value&);
void dereference(const Step&, Config&, Location, const Event&, const Dereferenced&);
void compare(const Step&, Config&, const Reference&, const Reference&, const Comparable&);
void identify(const Step&, Config&, Location, const Identified&);
void read_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId);
void write_element(const Step&, Config&, const Reference&, NumberTerm, syntax::ExprId,
                   const Value&);
void fresh(const Step&, Config&, const Reference&);
void unchanged(const Step&, Config&, const syntax::Unchanged&);
/// Returns false, and changes nothing, if the call of the folded method has to run as any other.
bool recheck(const Step&, Config&, const ArgumentOf&, MethodId);
extern const ReferenceTests kTests;
/// Starts the trace of an initial state that has its given objects.
void begin(const Step&, Config&);
/// The decisions on the class of a reference that is not null, in classify.cpp. `then` gets each state with what its class is worth.
using Classified = std::function<void(Config&, std::uint32_t worth)>;
void dispatch(const Step&, Config&, syntax::ExprId at, Location receiver, const Classified& then);
void decide_class(const Step&, Config&, syntax::ExprId at, Location thrown, const Classified& then);
/// Returns the method that the call runs on every input within the bounds, if the oracle sees that at once.
std::optional<MethodId> only_callee(const Step&, Config&, Location receiver, MethodId declared);
/// Makes the null check and the dispatch of such a call, as their rules do.
void take_only_callee(const Step&, Config&, syntax::ExprId at, Location receiver, MethodId m);
/// Returns true, and appends the values, if t is a read that meets a write on every input of the path.
bool add_written_cases(const Step&, Config&, NumberTerm t, std::vector<NumberTerm>& cases);
}  // namespace deferred

}  // namespace heapsum::semantics
