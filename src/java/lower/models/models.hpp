// SPDX-License-Identifier: Apache-2.0
// Bodies of methods of the runtime that have no code, or code that is not for lowering: what is native, and what of
// the runtime is too much to execute. The files of texts/ have them. A line "class method descriptor" has the body
// below it, indented, in Javalite. Parameters are p0, p1 and so on; a constructor gives `this`, a method of result void
// true. A method that Java has not is static. In braces stand things of Java:
//   {start C}           runs the initialiser of the class, if that did not happen
//   {C}                 the class or array of this internal name
//   {field C name D}    a field of the class, which is added if it has none of the name
//   {static C name D}   a static field likewise; it is null, false or 0 at the start
//   {input C name D}    a static field that no class has: any value, which the input says
//   {call C name D}     a method or constructor
//   {own C name D}      the method of C itself, even where a subclass overrides it. A model calls a method of `this` this way,
//                       unless the JDK's code makes the same virtual call
//   {text T}            the constant "T"
//   {pool}              the static method that gives the constant that equals a string, or null
//   {coder x}           the coder of the string in a variable; 0 where its `value` has chars
//   {release}           the version of the JDK, such as 17
//   {is-concrete}       whether the program has no input
//   {has-input}         whether objects may come from the input
//   {class-of}          the static method that gives the class of an array, or of an Object that is nothing else
//   {copy}              the method that makes an object with the same fields
//   {like}              the static method that makes an array of the class of another
//   {fact F}            the static method that tells F of a class object (class_facts.cpp)
// A descriptor with ? stands for nine, one for each type of elements: ? is Z, B, C, S, I, J, F, D or Ljava/lang/Object; there and in
// the body. A model "C instead-of-m D" is what the code of C and of its nested classes calls in the place of a method m of any class;
// D has the receiver first, which may be null. A model "C native-m D" stands for m only in a JDK in which m is native.
// A model "C open-m D" has all the results that a JVM may choose. It stands for m in a program that gets a verdict.
// A model "C likely-m D" has one likely result. It stands for m in the drivers of a scan, which prove nothing.
// A model "C abstract-m D" stands for m in the programs that have abstract models.
// A line "C keeps-state" declares that the fields of a new object of C determine all that a caller can observe of it.
// A line "C excludes-subclasses" declares that the models of C lack the JDK's calls on `this`. They are unsupported in a subclass.
// The lines "C state f" and "C cache f" say whether a write of the field counts for a frame (contracts/model_state.hpp).
// A model "C canonical (LC;)LC;" returns the object that an input of C stands for.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace heapsum::lower {

/// The body that stands for the method's.
std::optional<std::string_view> model(std::string_view owner, std::string_view name,
                                      std::string_view descriptor);
/// The same where nobody asks what is printed. Objects that are printed are still asked for their text.
std::optional<std::string_view> silent_model(std::string_view owner, std::string_view name,
                                             std::string_view descriptor);

bool excludes_subclasses(const std::string& internal_name);

/// Returns the name and descriptor of each {field C name D} that any model has for the class C.
std::set<std::pair<std::string, std::string>> model_fields(const std::string& of);

}  // namespace heapsum::lower
