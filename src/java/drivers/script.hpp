// SPDX-License-Identifier: Apache-2.0
// A driver as data: statements with choices. A script is written out twice, with all its choices as bytecode, and with the
// choices of one counterexample as Java for people.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/classfile/assembler.hpp>
#include <heapsum/drivers/drivers.hpp>

namespace heapsum::drivers {

inline constexpr int kMostRepeats = 40, kMostIterated = 5, kLargestSize = 1 << 16;

/// A parameter or local variable of the driver.
struct Slot {
  enum class Kind : std::uint8_t {
    parameter,
    prefix_parameter,  // a parameter of the calls before the last ones
    variable,
    expression  // a variable whose value people see in its place
  };
  Kind kind;
  std::string descriptor;
  std::string type{};  // of a variable, as Java writes it

  [[nodiscard]] bool is_parameter() const {
    return kind == Kind::parameter || kind == Kind::prefix_parameter;
  }
};

/// An operation on the operand stack.
struct Operation {
  enum class Kind : std::uint8_t {
    slot,       // loads the slot `number`
    counter,    // loads the counter of a repetition
    integer,    // loads `number`
    string,     // loads `member.name`
    plain,      // the opcode has no operand
    of_class,   // its operand is the class `member.owner`
    new_array,  // of elements with the descriptor `member.descriptor`
    field,      // its operand is the member, as for the next two
    call,
    interface_call,
    lambda  // implements the member by returning the value on the stack
  };
  Kind kind;
  classfile::Opcode opcode = classfile::Opcode::nop;
  classfile::MemberName member{};
  std::size_t number = 0;
};

struct Expression {
  std::string text{};        // Java, in which Script::use stands for slots
  std::string descriptor{};  // "V" if it has no value
  std::vector<Operation> code{};
  bool may_throw = false;    // as an action of the setup, without ending the driver
  std::string plain_text{};  // of a tested condition in Notation::plain, if that differs

  [[nodiscard]] bool is_slot() const {
    return code.size() == 1 && code[0].kind == Operation::Kind::slot;
  }
  void append(const Expression& operand) {
    code.insert(code.end(), operand.code.begin(), operand.code.end());
  }
};

/// Returns an expression that fails unless the call returns true.
Expression asserted(const Expression& call);

struct Statement;
using Block = std::vector<Statement>;

struct Statement {
  enum class Kind : std::uint8_t {
    assignment,  // slot = value
    action,      // value
    condition,  // the driver gives up if the value is false or null; people see it only if it is tested
    size,       // the same if it is negative or above kLargestSize
    choice,      // the parameter `slot` selects an option, and the last if it is out of range
    repetition,  // value runs for i from 1 to the parameter `slot`
    iteration    // takes up to kMostIterated elements from the iterator `value`
  };
  Kind kind;
  Expression value{};
  std::size_t slot = 0;
  std::vector<Block> options{};
  Role role = Role::setup;  // of an assignment, action or iteration
};

struct Script {
  std::vector<Slot> slots{};
  Block setup{};
  Block last{};  // the call of the method
  std::optional<std::size_t> receiver{};
  Expression on_throw{};    // if it has code, that takes an exception of the setup from the stack
  std::string accessors{};  // the table of accessors.hpp, for a test whose values are given

  /// Returns the text that stands for a slot.
  static std::string use(std::size_t slot);
};

/// Returns the name of a slot in the class file.
std::string slot_name(std::size_t slot);
jvm::Draw draw_of(const jvm::Draws& draws, std::size_t slot);
const Block& chosen_option(const Statement& choice, const jvm::Draws& draws);
std::size_t repeats_of(const Statement& repetition, const jvm::Draws& draws);
/// Returns the statements that run with these values, without the choices.
std::vector<const Statement*> chosen_statements(const Script& script, const jvm::Draws& draws);
/// The Java for people has a line for the statement.
bool has_line(const Script& script, const Statement& s);

}  // namespace heapsum::drivers
