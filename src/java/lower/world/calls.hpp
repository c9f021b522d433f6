// SPDX-License-Identifier: Apache-2.0
// How a call or a constructor of a class file is written, and what it makes part of the program. Bodies ask.
#pragma once

#include <cstdint>
#include <optional>

#include "made/model_text.hpp"
#include "made/object_methods.hpp"
#include "unknown/answers.hpp"

namespace heapsum::lower {

enum class CallKind : std::uint8_t { on_object, of_this_class, of_class };

class Calls : Part {
 public:
  Calls(const Part& part, ObjectMethods& object_methods, ModelText& models, const Answers& answers)
      : Part(part), object_methods_(object_methods), models_(models), answers_(answers) {}

  Member call(const classfile::MethodRef& ref, CallKind kind);
  Member constructor(const classfile::MethodRef& ref);
  /// What the class says that the method does, where calls of it do what its contract says.
  std::optional<Member> own(const classfile::MethodRef& ref);

 private:
  std::string on_plain(const classfile::Method& m);

  ObjectMethods& object_methods_;
  ModelText& models_;
  const Answers& answers_;
};

}  // namespace heapsum::lower
