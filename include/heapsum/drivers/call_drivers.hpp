// SPDX-License-Identifier: Apache-2.0
// Drivers whose calls a search chooses: one that offers each member alone, and one that repeats a sequence of calls.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/classfile/assembler.hpp>
#include <heapsum/drivers/drivers.hpp>

namespace heapsum::drivers {

/// A constructor, a method, or the read of a field. With the opcode anewarray or new_, it fills a new array, or a new collection
/// of the class `name.owner`, with its operands.
struct Callable {
  classfile::MemberName name;
  classfile::Opcode opcode;
  std::vector<std::string> operands{};  // descriptors, that of the receiver first
  std::string result = "V";

  [[nodiscard]] bool has_receiver() const;
  [[nodiscard]] bool is_field() const { return !name.descriptor.starts_with('('); }
  [[nodiscard]] bool is_container() const {
    return opcode == classfile::Opcode::anewarray || opcode == classfile::Opcode::new_;
  }
  auto operator<=>(const Callable&) const = default;
};

/// Returns the ways to make an argument for a parameter: each constant of an enum, or arrays and collections of up to two elements.
/// An element of a type variable is a Comparable. There are none for other types.
std::vector<Callable> makers_of(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                                std::size_t parameter);
/// Returns a maker of the same argument with a class that behaves differently, if its type has one: an array of elements for an
/// array of objects, or a set for a collection.
std::optional<Callable> with_other_class(Callable maker);

/// Returns a driver without a script, for the symbolic machine only. It has a static method for each callable, which takes the
/// operands and one more int. Its `main` mentions each of them, with the callable's index for that int.
std::optional<Driver> menu_driver(Api& api, const std::string& owner,
                                  const std::vector<Callable>& all);

struct TracedCall {
  struct Operand {
    enum class Kind : std::uint8_t { any, null, result };
    Kind kind = Kind::any;
    std::size_t call = 0;    // the earlier one whose result it is
    std::int64_t value = 0;  // of any operand in a test: its bits, or the rank of a string
  };
  Callable callee;
  std::vector<Operand> operands{};
  bool throws = false;
  bool is_asserted = false;  // the driver fails if it returns false
  bool is_true = false;      // it is a test of an iterator, and the later calls rely on its result
  bool writes = false;
};

callers::Calls calls_of(const std::vector<TracedCall>& trace);

/// The class of the arguments for Object and Comparable.
enum class ElementClass : std::uint8_t { integer, string };

/// Returns a driver that makes these calls with symbolic values; none if the planner cannot build an argument.
std::optional<Driver> trace_driver(Api& api, const std::string& owner,
                                   const std::vector<TracedCall>& calls, ElementClass elements);
/// Returns the driver of a test that makes these calls with their values, and reports the end of the last one and its arguments.
std::optional<Driver> trace_test(Api& api, const std::string& owner,
                                 const std::vector<TracedCall>& calls, ElementClass elements);

}  // namespace heapsum::drivers
