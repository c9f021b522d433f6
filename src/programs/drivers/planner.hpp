// SPDX-License-Identifier: Apache-2.0
// Plans the script of one driver. planner.cpp has the calls and the objects of the program, and planner_values.cpp the values
// of the language and of the JDK.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "effects.hpp"
#include "script_builder.hpp"
#include "value_type.hpp"

namespace heapsum::programs {

class Planner {
 public:
  Planner(Api& api, FieldUses& uses, const DriverWish& wish);

  /// Fails, in a sentence, if the input cannot be built, or if there are no calls to make as the wish asks.
  Result<Script, std::string> script() &&;

 private:
  /// A Java expression; none if the value cannot be built.
  using Text = std::optional<std::string>;
  /// How much effort goes into a value.
  struct Effort {
    unsigned depth = 0;     // 0 for the method's receiver and arguments
    std::size_t calls = 0;  // on an object after it is built
    [[nodiscard]] Effort inner() const { return {depth + 1, 0}; }
  };
  struct Member {
    const classfile::ClassFile* owner;
    const classfile::Method* method;
    const classfile::Field* field = nullptr;  // in place of the method
  };
  struct Object {
    std::string type, text;
  };

  // planner.cpp
  void add_last_call(const std::string& call);
  Text call(const Member& callee, const std::string& on, Effort effort);
  Text argument(const Member& callee, std::size_t n, const ValueType& type, Effort effort);
  std::optional<std::size_t> object(const std::string& type, Effort effort);
  bool produce(const Producer& producer, std::size_t slot, Effort effort);
  Text changed_object(const std::string& type, Effort effort);
  void change(const Object& object, Effort effort);
  bool add_step(const Object& object, const Member& step, Effort effort);
  std::vector<Member> steps_of(const std::string& type);
  std::vector<Member> changing_methods(const classfile::ClassFile& c);
  std::vector<Member> assignable_fields(const classfile::ClassFile& c);
  std::string written(const std::string& internal_name);
  std::string written(const ValueType& type);

  // planner_values.cpp
  Text value(const ValueType& type, Effort effort);
  Text simple_value(const ValueType& type);
  Text one_of(const ValueType& type, const std::vector<std::function<Text()>>& alternatives);
  Text array(const ValueType& type, Effort effort);
  Text array_literal(const ValueType& type, std::vector<std::size_t> lengths, Effort effort);
  Text collection(const ValueType& type, std::string_view implementation, Effort effort);
  bool add_element(const std::string& to, const ValueType& type, Effort effort);
  Text constant(const classfile::ClassFile& of);
  Text lambda(const classfile::ClassFile& of);
  Text library_value(const ValueType& type, Effort effort);
  static bool is_collection(const ValueType& type);

  Api& api_;
  FieldUses& uses_;
  const DriverWish& wish_;
  std::string package_;
  ScriptBuilder builder_{};
  Member entry_{};
  std::vector<Object> around_{};  // the objects that are being changed, the outermost first
  bool has_steps_ = false;        // some object has the calls that the wish asks for
  bool is_in_loop_ = false;       // numbers and strings come from the counter i
};

/// The package in which the driver of a class lies.
std::string driver_package(const std::string& owner);

}  // namespace heapsum::programs
