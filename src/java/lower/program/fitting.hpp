// SPDX-License-Identifier: Apache-2.0
// Casts that the types of the source promise to succeed: an object of the input that does not fit is in no input. What the program has
// made itself may have gone around the types, where javac warned of it; such a cast does fail.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include <heapsum/classfile/signatures.hpp>
#include <heapsum/syntax/ast.hpp>

#include "part.hpp"

namespace heapsum::lower {

class Fitting : Part {
 public:
  explicit Fitting(const Part& part) : Part(part) {}

  /// The static method that takes what is promised to be of the class or array, and gives it back.
  Member promised(const std::string& of);
  /// Likewise, what is known to be of one of the classes.
  Member promised_among(const std::set<std::string>& classes);
  /// Likewise, what is promised not to be of the class.
  Member promised_not(const std::string& of);
  /// The static method that takes a and b, and assumes that a.compareTo takes b.
  Member comparable();
  /// Like promised_not, for each class of the JDK that is Comparable with another type argument than `type` has.
  Member promised_comparable(const std::string& key, const classfile::GenericType& type);
  /// No object of the class has the type.
  using Excludes = std::function<bool(const classfile::GenericType&, const Klass&)>;
  /// Once all classes are known.
  void add_comparable(const Excludes& excludes);
  /// A boolean of all objects that is false in each one of the input.
  std::string made_by_program();
  /// Once all bodies are there: each object that the program makes says so, if anybody asks.
  void mark_made(syntax::Program& program);

 private:
  Member assuming(const std::string& what, const std::string& condition);
  void add_promised_comparable(const Excludes& excludes);

  std::set<std::string> asked_{};
  std::map<std::string, classfile::GenericType> comparable_types_{};  // by the name of their method
  bool has_comparable_ = false, is_marked_ = false;
};

}  // namespace heapsum::lower
