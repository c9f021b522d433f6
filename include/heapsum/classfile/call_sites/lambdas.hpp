// SPDX-License-Identifier: Apache-2.0
// A lambda is an object of a class that the runtime makes up: what it captured in fields, and one method that calls
// what the call site names. Here it is a class file made up likewise, and lowered like any other.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::classfile {

struct LambdaSite {
  const ClassFile& in;
  const InvokeDynamic& site;
  std::string name;  // internal, of the class that is made
  std::uint16_t line;
};

/// A lambda implements the method of each `declared` type, as the source instantiates it, by the target.
struct LambdaTypes {
  const MethodHandle* handle;
  const MethodRef* target;
  std::vector<FieldType> wanted;   // by the target, its receiver included
  std::optional<FieldType> given;  // by the target; the object that a constructor makes
  const MethodDescriptor* instantiated;
  std::vector<const MethodTypeConstant*> declared;
  std::vector<std::string_view> interfaces;  // besides that of the call site
};

/// Or why there is no such lambda.
std::variant<LambdaTypes, std::string> lambda_types(const LambdaSite& at);

/// A class with one static method: equals, hashCode or toString of a record, whichever the call site is.
std::unique_ptr<MadeClass> record_method(const LambdaSite& at);  // records.cpp

/// A class with one static method, which says which case of a switch on patterns is the first that fits. Null: the call site is
/// none that javac makes of Java 21 to 25.
std::unique_ptr<MadeClass> switch_method(const LambdaSite& at);  // switches.cpp

/// Returns the number of the method in its file. It may be a copy of the one there.
std::ptrdiff_t index_in(const ClassFile& file, const Method& method);
/// Returns the site of an invokedynamic instruction, with a class name that depends only on the class file.
LambdaSite lambda_site(const ClassFile& file, const Method& method, const Instruction& i);
/// Returns the site's class, which is added to the hierarchy once; null if the site describes no lambda.
const Klass* lambda_klass(Hierarchy& hierarchy, const LambdaSite& at);

}  // namespace heapsum::classfile
