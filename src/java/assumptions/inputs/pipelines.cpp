// SPDX-License-Identifier: Apache-2.0
#include "pipelines.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

// Beyond these, a stream may have any element, and a predicate is not used.
constexpr unsigned kMostStages = 64, kMostGetters = 16;

std::optional<At> only_source(const At& at, std::size_t word) {
  const std::set<Def>& defs = at.operands()[word].defs;
  if (defs.size() != 1 || *defs.begin() < 0) return {};
  return at.def(*defs.begin());
}

std::optional<std::int32_t> int_operand(const At& at, std::size_t word) {
  const auto from = only_source(at, word);
  const auto* n = from ? std::get_if<classfile::Immediate>(&from->instruction().operand) : nullptr;
  return n == nullptr ? std::nullopt : std::optional(n->value);
}

bool is_stage(const At& at, std::string_view names) {
  return is_call(at.op()) && is_among(at.called().name, names) &&
         is_in(at.called().owner.name, "java/util/stream/",
               "Stream IntStream LongStream DoubleStream");
}

/// Returns a condition on the elements of `IntStream.of`, if they are an array initialiser with only constants.
std::optional<std::string> among_constants(const At& of) {
  const auto array = only_source(of, 0);
  if (!array || array->op() != Opcode::newarray) return {};
  std::string any = "false";
  std::int32_t count = 0;
  // Each element takes a dup, the index, the value and the store.
  for (At store{of.in, array->index + 4}; store.index != of.index + 3; store.index += 4) {
    if (store.index > of.index || store.op() != Opcode::iastore || only_source(store, 0) != array ||
        int_operand(store, 1) != count++)
      return {};
    const auto value = int_operand(store, 2);
    if (!value) return {};
    any = fmt::format("(({{0}} = {}) or {})", *value, any);
  }
  return int_operand(*array, 0) == count ? std::optional(any) : std::nullopt;
}

/// Returns conditions on the elements of a stream that this call starts.
std::vector<std::string> source_conditions(const At& at) {
  if (is_stage(at, "empty")) return {"false"};
  if (is_stage(at, "ofNullable boxed")) return {"({0} != null)"};
  if (!is_stage(at, "of range rangeClosed") || !at.called().owner.name.ends_with("/IntStream"))
    return {};
  if (const auto among = among_constants(at)) return {*among};
  std::vector<std::string> all;
  if (const auto first = int_operand(at, 0)) all.push_back(fmt::format("({} <= {{0}})", *first));
  if (const auto last = int_operand(at, at.operands().size() - 1))
    all.push_back(fmt::format("({{0}} {} {})", is_stage(at, "range") ? "<" : "<=", *last));
  return all;
}

class Pipelines {
 public:
  Pipelines(OwnCode& code, const OwnMethod& function) : code_(code), function_(function) {}

  std::vector<Upstream> all() && {
    for (const At& site : code_.calls(function_)) {
      if (site.op() != Opcode::invokedynamic || !site.in->flow.is_understood()) return {};
      for (const auto& [at, word] : uses_of(*site.in, static_cast<Def>(site.index))) {
        if (word != 1 || at.op() != Opcode::invokeinterface ||
            !is_stage(at,
                      "filter takeWhile dropWhile peek map mapToInt mapToLong mapToDouble mapToObj "
                      "flatMap flatMapToInt flatMapToLong flatMapToDouble"))
          return {};
        follow(at, {}, Heap::same);
      }
    }
    const bool admits_all = std::ranges::any_of(
        found_, [](const Upstream& u) { return u.conditions.empty() && u.filters.empty(); });
    return admits_all ? std::vector<Upstream>() : std::move(found_);
  }

 private:
  /// Whether objects can change between a stage and the function.
  enum class Heap : std::uint8_t { same, changed };

  /// Follows the stream that is the instruction's first operand. `passed` has the stages after it.
  void follow(const At& at, const Upstream& passed, Heap heap) {
    if (at.operands()[0].defs.empty()) found_.push_back(passed);
    for (const Def def : at.operands()[0].defs)
      if (def < 0 || !is_call(at.def(def).op()) || ++stages_ > kMostStages)
        found_.push_back(passed);
      else
        add_stage(at.def(def), passed, heap);
  }

  void add_stage(const At& at, Upstream passed, Heap heap) {
    if (is_stage(at, "filter takeWhile")) {
      const OwnLambda* test = predicate_of(at);
      const OwnMethod* body = test == nullptr ? nullptr : filter_of(*test, heap);
      const bool drops_null = test != nullptr && test->target->owner.name == "java/util/Objects" &&
                              test->target->name == "nonNull";
      if (drops_null) passed.conditions.emplace_back("({0} != null)");
      if (body != nullptr) passed.filters.push_back({body->place.owner->name, body->place.method});
      return follow(at, passed, drops_null || body != nullptr ? heap : Heap::changed);
    }
    if (is_stage(at, "limit skip")) return follow(at, passed, heap);
    if (is_stage(at, "sorted distinct peek dropWhile")) return follow(at, passed, Heap::changed);
    if (const OwnMethod* helper = only_callee(code_.callees(at))) {
      for (At back{helper, 0}; back.index < helper->code().size(); ++back.index)
        if (back.op() == Opcode::areturn) follow(back, passed, heap);
      return;
    }
    std::ranges::move(source_conditions(at), std::back_inserter(passed.conditions));
    found_.push_back(std::move(passed));
  }

  static const OwnMethod* only_callee(const Callees& all) {
    return all.own.size() == 1 && all.library.empty() && !all.is_unknown ? all.own[0] : nullptr;
  }

  /// Returns null unless the stage's predicate is one lambda that captures nothing.
  [[nodiscard]] const OwnLambda* predicate_of(const At& stage) const {
    const auto site = only_source(stage, 1);
    const bool is_plain = site && site->op() == Opcode::invokedynamic && site->operands().empty();
    return is_plain ? code_.lambda(*site) : nullptr;
  }

  /// Returns the predicate's body, if that takes the function's argument and would accept it once more.
  const OwnMethod* filter_of(const OwnLambda& test, Heap heap) {
    const OwnMethod* body = only_callee(code_.callees(*test.target, test.call));
    const std::string wanted =
        fmt::format("({})Z", descriptor_of(function_.place.method->type->parameters[0]));
    const bool fits = body != nullptr && body != &function_ && test.call == Opcode::invokestatic &&
                      body->place.owner == function_.place.owner &&
                      test.target->descriptor == wanted;
    return fits && is_repeatable(*body, heap) ? body : nullptr;
  }

  /// The method has no loop, changes nothing, and reads nothing that may have changed.
  bool is_repeatable(const OwnMethod& m, Heap heap) {
    analysis::CallGraph& graph = code_.graph();
    const auto has_loop = [&](const MethodPlace& one) {
      const OwnMethod* own = code_.method(one.method);
      return own == nullptr || code_.may_recurse(*own) ||
             std::ranges::any_of(analysis::points_of(one), [&](const analysis::Point& at) {
               return own->flow.is_in_loop(at.index);
             });
    };
    const auto is_getter = [](const auto& call) {
      return is_pooled_class(call.second->owner.name) &&
             is_among(call.second->name, "isEmpty length *Value");
    };
    return graph.reached({m.place}, {.most = kMostGetters})
        .surely_not([&](const std::vector<MethodPlace>& methods) {
          const analysis::Effects all = own_effects(graph, methods);
          return all.stores() || !all.allocated.empty() || all.creates_function ||
                 all.has_other_call_site ||
                 (heap == Heap::changed && !(all.reads.empty() && all.element_reads.empty())) ||
                 std::ranges::any_of(
                     all.reads,
                     [](const auto& read) { return read.place.field->flags.is_static(); }) ||
                 !std::ranges::all_of(all.foreign_calls, is_getter) ||
                 std::ranges::any_of(methods, has_loop);
        });
  }

  OwnCode& code_;
  const OwnMethod& function_;
  std::vector<Upstream> found_{};
  unsigned stages_ = 0;
};

/// The site passes each element on as the only argument, with no boxing or widening.
bool passes_element(OwnCode& code, const At& site, const classfile::Method& to) {
  const OwnLambda* lambda = site.op() == Opcode::invokedynamic ? code.lambda(site) : nullptr;
  if (lambda == nullptr || to.type->parameters.size() != 1 ||
      site.operands().size() != (to.flags.is_static() ? 0U : 1U))
    return false;
  const std::string type = name_of(*lambda->site->type->returns);
  for (const auto& [prefix, descriptor] : {std::pair{"Int", "I"}, {"Long", "J"}, {"Double", "D"}})
    if (type.starts_with(fmt::format("java/util/function/{}", prefix)))
      return descriptor_of(to.type->parameters[0]) == descriptor;
  return to.type->parameters[0].is_reference();
}

}  // namespace

std::vector<Upstream> upstreams_of(OwnCode& code, const OwnMethod& function) {
  const classfile::Method& declared = *function.place.method;
  if (!declared.flags.is_private() ||
      !std::ranges::all_of(code.calls(function),
                           [&](const At& site) { return passes_element(code, site, declared); }))
    return {};
  return Pipelines(code, function).all();
}

}  // namespace heapsum::assumptions
