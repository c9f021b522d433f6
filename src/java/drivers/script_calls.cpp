// SPDX-License-Identifier: Apache-2.0
// Reads the calls of one run off the code of a script.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include <heapsum/callers/writers.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>

#include "driver_classes.hpp"
#include "script.hpp"
#include "script_writers.hpp"

namespace heapsum::drivers {
namespace {

using callers::Call;
using classfile::Opcode;

/// Evaluates each expression on a stack of operands.
class ChosenCalls {
 public:
  ChosenCalls(const Script& script, const jvm::Draws& draws)
      : script_(script), draws_(draws), statements_(chosen_statements(script, draws)) {
    for (const Statement* s : statements_) {
      add(*s);
      if (has_line(script, *s)) ++lines_;
      ends_.push_back(calls_.size());
    }
  }

  callers::Calls calls() && { return std::move(calls_); }

  /// Returns the statements up to the one that has the call.
  [[nodiscard]] Block up_to(std::size_t call) const {
    Block all;
    for (std::size_t n = 0; n < statements_.size() && (n == 0 || ends_[n - 1] <= call); ++n)
      all.push_back(*statements_[n]);
    return all;
  }

  /// Returns the variable that has the structure whose iterator the last call is on.
  [[nodiscard]] std::optional<std::size_t> slot_of_structure() const {
    const auto call = callers::iterated_structure(calls_);
    for (const auto& [slot, value] : variables_)
      if (value.kind == Operand::Kind::result && value.call == call) return slot;
    return {};
  }

 private:
  using Operand = callers::Operand;

  void add(const Statement& s) {
    stack_.clear();
    const std::size_t first = calls_.size();
    for (const Operation& o : s.value.code) perform(o);
    const Operand value = pop();
    if (s.kind == Statement::Kind::assignment) variables_[s.slot] = value;
    if (s.kind == Statement::Kind::iteration && s.role != Role::observer) return iterate(value);
    if (calls_.size() == first) return;
    Call& call = calls_.back();
    if (s.value.may_throw) call.outcome = Call::Outcome::throws;
    if (s.kind == Statement::Kind::condition && s.value.descriptor == "Z")
      call.outcome = Call::Outcome::returns_true;
    if (s.kind == Statement::Kind::repetition) call.count = repeats_of(s, draws_);
    call.writes = s.role == Role::setup &&
                  (s.kind == Statement::Kind::action || s.kind == Statement::Kind::repetition);
  }

  /// One iteration stands for all.
  void iterate(const Operand& iterator) {
    stack_ = {iterator, iterator};
    invoke({"java/util/Iterator", "hasNext", "()Z"}, Opcode::invokeinterface);
    calls_.back().outcome = Call::Outcome::returns_true;
    pop();
    invoke({"java/util/Iterator", "next", "()Ljava/lang/Object;"}, Opcode::invokeinterface);
  }

  void perform(const Operation& o) {
    switch (o.kind) {
      case Operation::Kind::slot: return stack_.push_back(value_of(o.number));
      case Operation::Kind::counter:
      case Operation::Kind::integer:
      case Operation::Kind::string: return stack_.push_back({});
      case Operation::Kind::plain: return compute(o.opcode);
      case Operation::Kind::of_class:
        if (o.opcode != Opcode::checkcast) stack_.emplace_back();
        return;
      case Operation::Kind::new_array: pop(); return stack_.push_back({Operand::Kind::container});
      case Operation::Kind::field:
      case Operation::Kind::call:
      case Operation::Kind::interface_call: return invoke(o.member, o.opcode);
      case Operation::Kind::lambda: break;
    }
    Operand lambda{Operand::Kind::lambda};
    if (!o.member.descriptor.ends_with(")V")) lambda.parts.push_back(pop());
    stack_.push_back(std::move(lambda));
  }

  [[nodiscard]] Operand value_of(std::size_t slot) const {
    if (script_.slots[slot].is_parameter()) return {};
    return variables_.contains(slot) ? variables_.at(slot) : Operand{Operand::Kind::null};
  }

  void compute(Opcode opcode) {
    if (opcode == Opcode::aconst_null) return stack_.push_back({Operand::Kind::null});
    Operand top = pop();
    if (opcode == Opcode::dup) {
      stack_.insert(stack_.end(), 2, top);
    } else if (is_within(opcode, Opcode::iastore, Opcode::sastore)) {
      pop();
      pop();
      if (!stack_.empty()) stack_.back().parts.push_back(std::move(top));
    } else {
      if (is_within(opcode, Opcode::iadd, Opcode::drem)) pop();
      stack_.emplace_back();
    }
  }

  /// A method that checks a JML contract stands for the one that it calls.
  void invoke(const classfile::MemberName& m, Opcode opcode) {
    Call call{.owner = m.owner,
              .name = m.name.substr(0, m.name.find(jml::kContract)),
              .descriptor = m.descriptor,
              .has_receiver = opcode != Opcode::invokestatic && opcode != Opcode::getstatic &&
                              opcode != Opcode::invokespecial,
              .statement = lines_};
    if (m.name == jml::kNewContract) {
      call.name = "<init>";
      call.descriptor = m.descriptor.substr(0, m.descriptor.find(')')) + ")V";
    }
    const auto type = classfile::parse_method_descriptor(m.descriptor);
    const std::size_t values = opcode == Opcode::putfield ? 1 : 0;
    call.operands.resize(call.first_argument() + (type ? type->parameters.size() : values));
    std::generate(call.operands.rbegin(), call.operands.rend(), [&] { return pop(); });
    if (opcode == Opcode::invokespecial) {
      pop();
      pop();
    }
    stack_.push_back({Operand::Kind::result, calls_.size()});
    calls_.push_back(std::move(call));
  }

  Operand pop() {
    if (stack_.empty()) return {};
    Operand top = std::move(stack_.back());
    stack_.pop_back();
    return top;
  }

  const Script& script_;
  const jvm::Draws& draws_;
  const std::vector<const Statement*> statements_;
  std::vector<std::size_t> ends_{};  // by statement: the number of calls up to its end
  std::map<std::size_t, Operand> variables_{};
  std::vector<Operand> stack_{};
  std::size_t lines_ = 0;
  callers::Calls calls_{};
};

/// Returns the driver of a script whose values are given. The key tells it from the other variants with these values.
std::optional<Driver> variant_of(const Driver& driver, Script script, const jvm::Draws& draws,
                                 std::string key) {
  const DriverWish wish{.owner = {}, .method = {}, .values = Values::given, .given = draws};
  for (const std::string& line : driver.java(draws, Notation::statements)) key += line;
  auto made = driver_classes(
      script, wish,
      fmt::format("{}a{:016x}", driver.classes.begin()->first, std::hash<std::string>{}(key)));
  if (!made) return {};
  return Driver{std::make_shared<Script>(std::move(script)), *std::move(made), draws};
}

}  // namespace

callers::Calls Driver::calls(const jvm::Draws& draws) const {
  return ChosenCalls(*script, draws).calls();
}

std::optional<Driver> Driver::asking(const jvm::Draws& draws, std::size_t move,
                                     const callers::Call& test) const {
  Script asked{.slots = script->slots, .setup = ChosenCalls(*script, draws).up_to(move)};
  const Statement moving = std::move(asked.setup.back());
  asked.setup.pop_back();
  // A move has no arguments, so the code before its call yields the iterator.
  Expression is_true{.descriptor = "Z", .code = moving.value.code};
  while (!classfile::is_call(is_true.code.back().opcode)) is_true.code.pop_back();
  is_true.code.back().member.name = test.name;
  is_true.code.back().member.descriptor = test.descriptor;
  asked.setup.push_back({Statement::Kind::condition, is_true});
  for (std::size_t n = moving.kind == Statement::Kind::repetition ? repeats_of(moving, draws) : 1;
       n > 1; --n)
    asked.setup.insert(asked.setup.end(), {{Statement::Kind::action, moving.value},
                                           {Statement::Kind::condition, is_true}});
  return variant_of(*this, std::move(asked), draws, std::to_string(move));
}

std::optional<Driver> Driver::writing(const jvm::Draws& draws, std::size_t call,
                                      const classfile::MethodPlace& writer) const {
  const ChosenCalls chosen(*script, draws);
  const auto structure = chosen.slot_of_structure();
  if (!structure) return {};
  Script tried{.slots = script->slots, .setup = chosen.up_to(call)};
  tried.setup.pop_back();
  tried.last = {{Statement::Kind::action, call_of_writer(*structure, writer)}};
  return variant_of(*this, std::move(tried), draws,
                    fmt::format("{}{}{}", call, writer.method->name, writer.method->descriptor));
}

}  // namespace heapsum::drivers
