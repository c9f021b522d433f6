// SPDX-License-Identifier: Apache-2.0
#include "callbacks.hpp"

#include <algorithm>
#include <unordered_set>

#include <heapsum/analysis/jdk.hpp>

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

constexpr std::size_t kMostTraced = 64;  // definitions for one operand

/// The value has a function, and only calls in this method can run that: it is called, passed to a method such as forEach, or
/// wrapped in a stream or a comparator of which the same holds. The edge from the function's creation covers these calls.
bool is_spent_here(Code& code, const Point& made, std::string_view method) {
  const Flow& flow = code.flow(made.in);
  return flow.is_understood() &&
         std::ranges::all_of(flow.uses(static_cast<Def>(made.index)), [&](const Operand& use) {
           const Point at{made.in, use.at};
           if (!is_call(at.op()) || use.at <= made.index) return false;
           const classfile::MethodRef& ref = at.called();
           if (is_null_check(ref) ||
               (use.word == 0 && at.op() == Opcode::invokeinterface && ref.name == method))
             return true;
           if (at.operand_types()[use.word].class_name == classfile::kObject ||
               !code.bodies(ref, at.op()).empty())
             return false;
           return calls_at_once(ref) ||
                  (is_in(ref.owner.name, "java/util/", "stream/* Comparator Optional*") &&
                   ref.name != "onClose" && (!result_may_wrap(ref) || is_spent_here(code, at, {})));
         });
}

bool can_be_overridden(const classfile::Method& m) {
  return !m.flags.is_static() && !m.flags.is_private() && !m.name.starts_with('<');
}

}  // namespace

const std::vector<Callbacks::Callback>& Callbacks::of(const Klass& k) {
  const auto [at, is_new] = by_object_.try_emplace(&k);
  std::vector<Callback>& found = at->second;
  if (!is_new) return found;
  Hierarchy& hierarchy = code_.hierarchy();
  std::vector<const Klass*> own, foreign{&hierarchy.object()};
  for (const Klass* above : hierarchy.above_of(k.name))
    (code_.is_own(above->name) && above->file != nullptr ? own : foreign).push_back(above);
  const auto hooks_of_name = [&](const classfile::Method& m) {
    Hooks hooks;
    for (const Klass* type : foreign)
      if (type->missing ||
          (type->file != nullptr &&
           std::ranges::any_of(type->file->methods, [&](const classfile::Method& other) {
             return other.name == m.name && other.descriptor == m.descriptor &&
                    can_be_overridden(other);
           })))
        hooks = hooks.with(hooks_declared_by(*type, m.name));
    return hooks;
  };
  for (const Klass* owner : own)
    for (const classfile::Method& m : owner->file->methods) {
      const Hooks hooks =
          can_be_overridden(m) && !m.flags.is_abstract() ? hooks_of_name(m) : Hooks{};
      if (hooks.empty()) continue;
      const auto selected = hierarchy.method(k.name, m.name, m.descriptor);
      if (owner->is_interface() || !selected || selected->method == &m)
        found.push_back({{{owner, &m}, Edge::assumed, &k}, hooks, m.name, m.descriptor});
    }
  return found;
}

const std::vector<Callbacks::Callback>& Callbacks::of(const Function& function) {
  const auto [at, is_new] = by_object_.try_emplace(&function);
  std::vector<Callback>& found = at->second;
  const std::string_view name = function.site->name;
  if (!is_new || is_spent_here(code_, function.at, name)) return found;
  Hooks hooks;
  for (const Klass* type : code_.hierarchy().above_of(function.type()))
    if (!code_.is_own(type->name) && type->name != classfile::kObject)
      hooks = hooks.with(hooks_declared_by(*type, name));
  // The first target stands for all that the function does beside running a body.
  found.push_back({{{}, Edge::assumed, nullptr, &function}, hooks, name, {}});
  if (!code_.is_jdks(function.target->owner.name))
    for (const MethodPlace& body : code_.bodies(*function.target, function.call))
      found.push_back({{body, Edge::assumed, nullptr, &function}, hooks, name, {}});
  return found;
}

const std::vector<const Callbacks::Callback*>& Callbacks::evident_of(const Passing& passing,
                                                                     const TracedObject& object,
                                                                     Evident& known) {
  const auto [at, is_new] = known.try_emplace(object);
  std::vector<const Callback*>& found = at->second;
  if (!is_new) return found;
  const auto add = [&](const auto& receiver) {
    for (const Callback& one : of(receiver))
      if (is_evident(passing, object, one)) found.push_back(&one);
  };
  if (object.function != nullptr)
    add(*object.function);
  else if (object.is_allocated)
    add(*object.of);
  else
    for (const Klass* sub : code_.subtypes(object.of->name)) add(*sub);
  return found;
}

const std::vector<Callbacks::Callback>& Callbacks::all() {
  if (all_) return *all_;
  all_.emplace();
  for (const Klass* k : code_.classes()) std::ranges::copy(of(*k), std::back_inserter(*all_));
  for (const Function* function : code_.functions())
    std::ranges::copy(of(*function), std::back_inserter(*all_));
  for (const Callback& one : *all_)
    hooks_[one.target.to.method] = hooks_[one.target.to.method].with(one.hooks);
  return *all_;
}

std::optional<Hooks> Callbacks::hooks_of(const classfile::Method& method) {
  all();
  return hooks_.contains(&method) ? std::optional(hooks_[&method]) : std::nullopt;
}

std::vector<Target> Callbacks::assumed(Hooks hooks) {
  std::vector<Target> found;
  if (hooks.empty()) return found;
  for (const Callback& one : all())
    if (one.hooks.meets(hooks)) found.push_back(one.target);
  return found;
}

std::vector<Target> Callbacks::implementing(const classfile::MethodRef& ref) {
  std::vector<Target> found;
  const std::string owner(ref.owner.name);
  if (!code_.is_own(owner) || !code_.hierarchy().find(owner).is_interface()) return found;
  for (const Function* function : code_.functions())
    if (function->site->name == ref.name && code_.hierarchy().is_below(function->type(), owner))
      for (const Callback& one : of(*function)) found.push_back(one.target);
  return found;
}

Callbacks::Passing Callbacks::passing_of(const Point& at, std::size_t word) {
  Passing passing{at.operand_types()[word].class_name};
  if (!is_call(at.op())) return passing;
  const classfile::MethodRef& ref = at.called();
  if (word == 0 && (at.op() == Opcode::invokevirtual || at.op() == Opcode::invokeinterface)) {
    passing.name = ref.name;
    passing.descriptor = ref.descriptor;
  }
  passing.may_use_elements = !is_among(ref.name, "size isEmpty clear *terator hasNext next");
  passing.may_write = word == 0 && !is_listed(ref.name, JdkMethod::reads);
  return passing;
}

/// The JDK calls the methods of the type by which it knows an object. It only compares or prints an element.
bool Callbacks::is_evident(const Passing& passing, const TracedObject& object,
                           const Callback& callback) {
  Hierarchy& hierarchy = code_.hierarchy();
  const std::string type =
      object.function != nullptr ? object.function->type() : callback.target.receiver->name;
  const std::string operand(passing.type);
  if (!passing.name.empty() && hierarchy.is_below(type, operand)) {
    if (callback.name == passing.name &&
        (callback.descriptor.empty() || callback.descriptor == passing.descriptor))
      return true;
    const auto selected = hierarchy.method(type, passing.name, passing.descriptor);
    if (selected && (code_.is_own(selected->owner->name) || !selected->method->code)) return false;
  }
  const std::string as(object.as.empty() ? operand : object.as);
  const bool is_of_element = callback.hooks.meets({Hook::text, Hook::comparison});
  if (as == classfile::kObject || !hierarchy.is_below(type, as))
    return is_of_element && passing.may_use_elements;
  if (object.function != nullptr) return true;
  if (callback.hooks.meets({Hook::container, Hook::iteration}) && !passing.may_write &&
      callback.name != "toArray" && is_listed(callback.name, JdkMethod::writes))
    return false;
  const bool is_value = !is_container(hierarchy, as);
  return (is_value || !is_of_element) && hierarchy.method(as, callback.name, callback.descriptor);
}

const std::vector<Target>& Callbacks::evident(const Point& at) {
  const auto [known, is_new] = evident_.try_emplace(&at.instruction());
  std::vector<Target>& found = known->second;
  if (!is_new) return found;
  const Hooks hooks = foreign_call(at).hooks;
  const bool may_run_lambda =
      at.op() == Opcode::invokeinterface && !implementing(at.called()).empty();
  const std::size_t words =
      hooks.empty() ? std::size_t{may_run_lambda ? 1U : 0U} : at.operand_types().size();
  std::unordered_set<const void*> seen;  // callbacks, and lists of them
  const auto add = [&](const std::vector<const Callback*>& callbacks) {
    if (!seen.insert(&callbacks).second) return;
    for (const Callback* one : callbacks) {
      const bool is_possible =
          one->hooks.meets(hooks) ||
          (may_run_lambda && one->target.function != nullptr && one->name == at.called().name);
      if (!is_possible || !seen.insert(one).second) continue;
      found.emplace_back(one->target).edge = Edge::callback;
      // The JDK goes on with the iterator or the view that it gets.
      const bool is_returned = is_call(at.op()) && one->name == at.called().name;
      if (!is_returned && one->target.to.method != nullptr &&
          is_among(one->name, "*terator *Set values"))
        trace_.add_view(one->target.to);
    }
  };
  for (std::size_t word = 0; word < words; ++word) {
    if (is_inert(at.operand_types()[word])) continue;
    const Passing passing = passing_of(at, word);
    Evident& by_object = by_passing_[passing];
    trace_.restart();
    trace_.add_operand(at, word);
    for (std::size_t before = ~std::size_t{0}; std::exchange(before, found.size()) != found.size();)
      for (const TracedObject& object : trace_.run(kMostTraced))
        add(evident_of(passing, object, by_object));
  }
  return found;
}

}  // namespace heapsum::analysis
