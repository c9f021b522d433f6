// SPDX-License-Identifier: Apache-2.0
#include "argument_flow.hpp"

#include <algorithm>
#include <iterator>
#include <set>

#include <fmt/format.h>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/analysis/flow.hpp>
#include <heapsum/callers/api.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "range_tests.hpp"
#include "size_values.hpp"

namespace heapsum::blame {

namespace {

using analysis::is_element_access;
using analysis::ValueOrigin;
using classfile::Instruction;
using classfile::Opcode;

bool is_produced_by(const ValueOrigin& o, Opcode op) {
  return o.producer != nullptr && o.producer->opcode == op;
}

bool has_summand(const ValueOrigin& o) { return o.summands.any(); }

class LineFlow {
 public:
  explicit LineFlow(const CodeLine& at)
      : at_(at), code_(*at.method->code), flow_(*at.file, *at.method) {
    for (const Instruction& i : code_.instructions)
      if (code_.line_of(i.pc).value_or(0) == at.line) line_.push_back(&i);
    const auto own = std::ranges::find_if(line_, [&](const Instruction* i) {
      return at.instruction == i->pc && i->opcode != Opcode::athrow;
    });
    if (own != line_.end() && (at.callee.empty() || is_active_call(**own))) line_ = {*own};
  }

  [[nodiscard]] bool is_active_call(const Instruction& i) const {
    return classfile::is_call(i.opcode) && called(*at_.file, i).name == at_.callee;
  }

  /// Returns the values that decide whether the line fails.
  [[nodiscard]] std::vector<ValueOrigin> operands(std::string_view thrown) const {
    std::vector<ValueOrigin> all, of_jdk;
    for (const Instruction* i : line_) {
      if (is_active_call(*i)) append(flow_.arguments(*i), all);
      if (at_.callee.empty()) append(operands_of(*i, thrown), all);
      if (classfile::is_call(i->opcode) &&
          classfile::is_of_the_runtime(called(*at_.file, *i).owner.name))
        append(flow_.arguments(*i), of_jdk);
    }
    // The model of a method of the JDK need not have a frame of its own.
    const bool has_call =
        std::ranges::any_of(line_, [&](const Instruction* i) { return is_active_call(*i); });
    return all.empty() && !has_call ? of_jdk : all;
  }

  /// Returns what the line passes for the values of its callee.
  [[nodiscard]] std::vector<ValueOrigin> passed(const std::vector<ValueOrigin>& values) const {
    analysis::Parameters from, unchanged, summands, containers;
    for (const ValueOrigin& value : values) {
      from |= value.from;
      summands |= value.summands;
      containers |= value.element_of;
      if (value.parameter && !value.is_scaled) unchanged.set(*value.parameter);
    }
    std::vector<ValueOrigin> all;
    for (const Instruction* i : line_) {
      if (!is_active_call(*i)) continue;
      const std::vector<ValueOrigin> arguments = flow_.arguments(*i);
      for (std::size_t n = 0; n < std::min(arguments.size(), from.size()); ++n)
        if (from[n])
          all.push_back(
              unchanged[n]
                  ? arguments[n]
                  : ValueOrigin{.from = arguments[n].from,
                                .summands = summands[n] ? arguments[n].summands : 0,
                                .element_of = containers[n] ? arguments[n].containers() : 0});
    }
    return all;
  }

  [[nodiscard]] bool returns_result() const {
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (!is_within(i.opcode, Opcode::ireturn, Opcode::areturn)) return false;
      const ValueOrigin result = flow_.operand(i, 0);
      return !result.is_scaled && std::ranges::count(line_, result.producer) > 0 &&
             is_active_call(*result.producer);
    });
  }

  [[nodiscard]] bool compares(std::size_t parameter) const {
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (!analysis::is_comparison(i.opcode)) return false;
      const auto is_it = [&](const ValueOrigin& o) {
        return o.parameter == parameter && !o.is_scaled;
      };
      return is_it(flow_.operand(i, 0)) || is_it(first_operand(i));
    });
  }

  /// A comparison among the parameters, or with a counter that runs up to one, is no limit.
  [[nodiscard]] bool limits(classfile::ClassPath& classes,
                            const analysis::Parameters& numbers) const {
    const auto has_one = [&](const ValueOrigin& o) { return (o.summands & numbers).any(); };
    const auto is_limit = [](const ValueOrigin& o) {
      return o.summands.none() || o.from != o.summands;
    };
    for (std::size_t n = 0; n < numbers.size(); ++n)
      if (numbers[n] && passes_to_check(classes, n)) return true;
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (classfile::is_call(i.opcode))
        return may_be_check(i) && std::ranges::any_of(flow_.arguments(i), has_one);
      if (!analysis::is_comparison(i.opcode)) return std::ranges::any_of(flow_.sizes(i), has_one);
      const ValueOrigin left = first_operand(i), right = flow_.operand(i, 0);
      if (stack_effect(*at_.file, i).takes == 1)
        return has_one(left) && left.parameter && !left.is_scaled;
      return (has_one(left) && is_limit(right)) || (has_one(right) && is_limit(left));
    });
  }

  /// The method may check the range of the elements of these parameters, or compute it.
  [[nodiscard]] bool orders_elements(const analysis::Parameters& containers) const {
    const auto is_one = [&](const ValueOrigin& o) { return (o.element_of & containers).any(); };
    const auto has_one = [&](const ValueOrigin& o) { return (o.containers() & containers).any(); };
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (analysis::is_comparison(i.opcode))
        return is_one(first_operand(i)) || is_one(flow_.operand(i, 0));
      return i.opcode == Opcode::invokestatic && !is_active_call(i) &&
             called(*at_.file, i).name != at_.method->name &&
             called(*at_.file, i).name != "valueOf" &&
             std::ranges::any_of(flow_.arguments(i), has_one);
    });
  }

  /// The method compares the parameter with something that may be the length of an array or the size of a structure.
  [[nodiscard]] bool compares_with_size(std::size_t parameter) const {
    const auto is_it = [&](const ValueOrigin& o) {
      return o.parameter == parameter && !o.is_scaled;
    };
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (!analysis::is_comparison(i.opcode) || stack_effect(*at_.file, i).takes == 1) return false;
      const ValueOrigin left = first_operand(i), right = flow_.operand(i, 0);
      const bool admits_limit =
          is_it(left) == (i.opcode == Opcode::if_icmpgt || i.opcode == Opcode::if_icmple);
      return (is_it(left) || is_it(right)) &&
             may_be_size(*at_.file, is_it(left) ? right : left,
                         admits_limit ? IndexLimit::inclusive : IndexLimit::exclusive);
    });
  }

  /// A check compares the parameter and throws. Or it returns the outcome of a test of both ends, or of a comparison with a size.
  [[nodiscard]] bool passes_to_check(classfile::ClassPath& classes, std::size_t parameter) const {
    const auto is_access = [&](const Instruction& i) {
      return is_access_at(i, parameter) || is_modelled_access(i);
    };
    if (tests_both_ends(classes, *at_.file, *at_.method, parameter, is_access)) return true;
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      if (!classfile::is_call(i.opcode) || is_active_call(i)) return false;
      const std::vector<ValueOrigin> arguments = flow_.arguments(i);
      const auto at = std::ranges::find_if(
          arguments, [&](const ValueOrigin& o) { return o.parameter == parameter; });
      if (at == arguments.end()) return false;
      if (called(*at_.file, i).owner.name == "java/util/Objects") return true;
      classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
      const auto callee = analysis::direct_target(hierarchy, called(*at_.file, i));
      if (!callee) return false;
      const CodeLine body{callee->owner->file, callee->method, 0, {}};
      const auto number = static_cast<std::size_t>(at - arguments.begin());
      if (std::ranges::count(callee->method->code->instructions, Opcode::athrow,
                             &Instruction::opcode) > 0)
        return LineFlow(body).compares(number);
      return callee->method->descriptor.ends_with(")Z") && guards(i, parameter) &&
             LineFlow(body).compares_with_size(number);
    });
  }

 private:
  /// A test that has an access at the parameter behind both of its outcomes only selects one of them.
  [[nodiscard]] bool guards(const Instruction& test, std::size_t parameter) const {
    const std::size_t branch = code_.index_of(test.pc) + 1;
    if (!is_within(code_.instructions[branch].opcode, Opcode::ifeq, Opcode::ifne)) return true;
    const analysis::Flow control(*at_.file, *at_.method);
    const auto leads_to_access = [&](std::size_t from) {
      std::set<std::size_t> seen{branch};
      for (std::vector<std::size_t> waiting{from}; !waiting.empty();) {
        const std::size_t at = waiting.back();
        waiting.pop_back();
        if (!seen.insert(at).second) continue;
        if (is_access_at(code_.instructions[at], parameter)) return true;
        std::ranges::copy(control.successors(at), std::back_inserter(waiting));
      }
      return false;
    };
    return !std::ranges::all_of(control.successors(branch), leads_to_access);
  }

  [[nodiscard]] bool is_access_at(const Instruction& i, std::size_t parameter) const {
    const auto is_it = [&](const ValueOrigin& o) { return o.parameter == parameter; };
    if (!classfile::is_call(i.opcode))
      return std::ranges::any_of(operands_of(i, "ArrayIndexOutOfBoundsException"), is_it);
    return is_active_call(i) && std::ranges::any_of(flow_.arguments(i), is_it);
  }

  /// The model of a method of the JDK need not have a frame of its own.
  [[nodiscard]] bool is_modelled_access(const Instruction& i) const {
    return at_.callee.empty() && classfile::is_call(i.opcode) &&
           std::ranges::count(line_, &i) > 0 &&
           classfile::is_of_the_runtime(called(*at_.file, i).owner.name);
  }

  [[nodiscard]] bool may_be_check(const Instruction& call) const {
    const classfile::MethodRef& callee = called(*at_.file, call);
    return !is_active_call(call) && callee.name != at_.method->name &&
           (callee.descriptor.ends_with(")V") || callee.descriptor.ends_with(")Z"));
  }

  static void append(const std::vector<ValueOrigin>& more, std::vector<ValueOrigin>& to) {
    to.insert(to.end(), more.begin(), more.end());
  }

  [[nodiscard]] ValueOrigin first_operand(const Instruction& i) const {
    return flow_.operand(i, stack_effect(*at_.file, i).takes - 1);
  }

  [[nodiscard]] std::vector<ValueOrigin> operands_of(const Instruction& i,
                                                     std::string_view thrown) const {
    const Opcode op = i.opcode;
    if (thrown == "NullPointerException" && dereferences(op)) return {first_operand(i)};
    if (thrown == "ArrayIndexOutOfBoundsException" && is_element_access(op))
      return {flow_.operand(i, stack_effect(*at_.file, i).takes - 2)};
    if (thrown == "NegativeArraySizeException") return flow_.sizes(i);
    if ((thrown == "ArithmeticException" && is_within(op, Opcode::idiv, Opcode::lrem)) ||
        (thrown == "ClassCastException" && op == Opcode::checkcast) ||
        (thrown == "ArrayStoreException" && op == Opcode::aastore))
      return {flow_.operand(i, 0)};
    return {};
  }

  const CodeLine& at_;
  const classfile::Code& code_;
  analysis::DataFlow flow_;
  std::vector<const Instruction*> line_{};
};

std::string only_field(const classfile::ClassFile& c, const std::vector<ValueOrigin>& values) {
  std::set<std::string> all;
  for (const ValueOrigin& o : values)
    if (is_produced_by(o, Opcode::getfield))
      all.insert(
          fmt::format("{}.{}", field_of(c, *o.producer).owner.name, field_of(c, *o.producer).name));
  return all.size() == 1 ? *all.begin() : "";
}

bool is_numeric(classfile::ClassPath& classes, const classfile::FieldType& type) {
  if (type.is_array() || !type.is_reference()) return !type.is_array();
  const auto c = classes.find(type.class_name);
  return c && c.value() != nullptr && c.value()->super_name == "java/lang/Number";
}

/// Bytes and characters are data, and a table has to cover them all.
bool may_hold_ints(const classfile::FieldType& type) {
  return descriptor_of(type).ends_with("[I") || type.class_name.starts_with("java/util/");
}

void add_parameters(classfile::ClassPath& classes, const classfile::Method& entry,
                    const ValueOrigin& value, ArgumentFlow& flow) {
  using enum ArgumentFlow::Kind;
  flow.parameters |= value.from;
  for (std::size_t n = 0; n < value.from.size(); ++n) {
    if (!value.from[n]) continue;
    flow.is_int_element |= value.element_of[n] && may_hold_ints(entry.type->parameters[n]);
    ArgumentFlow::Kind& kind =
        is_numeric(classes, entry.type->parameters[n]) ? flow.from_number : flow.from_object;
    kind = std::max(kind, value.parameter == n && !value.is_scaled ? direct : computed);
  }
}

}  // namespace

bool dereferences(Opcode op) {
  return is_element_access(op) || is_within(op, Opcode::getfield, Opcode::invokevirtual) ||
         op == Opcode::invokeinterface || op == Opcode::arraylength;
}

ArgumentFlow argument_flow(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                           std::string_view thrown) {
  ArgumentFlow flow;
  std::vector<ValueOrigin> values;
  for (const CodeLine& at : stack) {
    const LineFlow line(at);
    values = &at == &stack.front() ? line.operands(thrown) : line.passed(values);
    if (&at == &stack.front()) {
      flow.is_returned = line.returns_result();
      flow.is_callers_position = thrown != "ArrayIndexOutOfBoundsException" || !at.callee.empty() ||
                                 std::ranges::all_of(values, has_summand);
      flow.field = only_field(*at.file, values);
      flow.is_allocated = !values.empty() && std::ranges::all_of(values, [&](const ValueOrigin& o) {
        // The array of toArray() is a new Object[], whatever the elements are.
        if (is_produced_by(o, Opcode::invokeinterface) || is_produced_by(o, Opcode::invokevirtual))
          return called(*at.file, *o.producer).name == "toArray" &&
                 called(*at.file, *o.producer).descriptor == "()[Ljava/lang/Object;";
        return is_produced_by(o, Opcode::new_) || is_produced_by(o, Opcode::anewarray) ||
               is_produced_by(o, Opcode::multianewarray);
      });
    }
    analysis::Parameters summands, containers;
    for (const ValueOrigin& o : values) {
      containers |= o.element_of;
      summands |= o.summands;
      flow.is_callers_position &= !has_summand(o) || o.samples.are_inside();
      flow.is_element |= is_produced_by(o, Opcode::aaload) && o.from.any();
      if (o.parameter && !o.is_scaled && !at.method->type->parameters[*o.parameter].is_reference())
        flow.is_checked |=
            line.compares(*o.parameter) || line.passes_to_check(classes, *o.parameter);
    }
    flow.is_callers_position &= summands.any() && !line.limits(classes, summands);
    flow.is_checked_element |= line.orders_elements(containers);
    if (values.empty()) break;
  }
  for (const ValueOrigin& value : values)
    add_parameters(classes, *stack.back().method, value, flow);
  flow.is_element &= flow.from_object != ArgumentFlow::Kind::none;
  return flow;
}

}  // namespace heapsum::blame
