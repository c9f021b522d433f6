// SPDX-License-Identifier: Apache-2.0
// Types with their type arguments, as the Signature attributes of class files have them [jvms, 4.7.9.1]: what javac knows of a value
// beside its class. Signatures are not trusted: one that says nothing of use is no type.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/classfile/signatures.hpp>

#include "java/java.hpp"

namespace heapsum::lower {

using classfile::GenericType;
/// Null: nothing is known.
using Generic = std::shared_ptr<const GenericType>;

bool is_same(const Generic& a, const Generic& b);
/// It is no array, and one of its type arguments is a class or an array.
bool says_arguments(const Generic& type);

class Generics {
 public:
  explicit Generics(Hierarchy& hierarchy) : hierarchy_(hierarchy) {}

  /// Of a whole field signature or field descriptor.
  static Generic type(std::string_view signature);
  /// Those of the parameters; none where the signature does not say.
  std::vector<Generic> parameters(const MethodPlace& place);
  /// An object in its own code.
  Generic self(const Klass& k);

  /// What a field of an object of the type holds; of a static field `holder` is null.
  Generic field(const Generic& holder, const FieldPlace& place);
  /// What a method answers on an object of the type, with these arguments; of a static one `on` is null.
  Generic result(const Generic& on, const std::vector<Generic>& given, const MethodPlace& place);
  static Generic element(const Generic& array);
  /// The class or array that every value of the type is below, as far as it can be relied on, seen from code of the method.
  std::string bound(const Generic& type, const MethodPlace& in);
  /// Returns a bound of the type variable, after its first, that is below the class. javac casts a value to reach it.
  Generic further_bound(const Generic& type, const MethodPlace& in, const std::string& target);
  /// The type of the receiver or of a parameter has a variable with such a bound.
  bool takes_further_bound(const MethodPlace& in, const std::string& target);
  /// The class says other type arguments for the class of the type, so that none of its objects is of the type.
  bool excludes(const GenericType& type, const Klass& k);
  /// No object is of both types: they give a class above both other type arguments.
  bool contradict(const GenericType& a, const GenericType& b);
  [[nodiscard]] bool is_generic(const Klass& k) { return !declared(k).variables.empty(); }
  /// A variable of the method or of its class whose bound is not raw, as T extends Comparable<? super T>.
  bool is_comparable(const Generic& type, const MethodPlace& in);

 private:
  using Variables = std::map<std::string, GenericType, std::less<>>;
  struct Declared {  // by a class
    std::vector<std::string> variables{};
    Variables bounds{};
    std::vector<GenericType> above{};
  };
  struct Method {
    Variables bounds{};
    std::vector<GenericType> parameters{};
    std::optional<GenericType> returns{};
  };

  const Declared& declared(const Klass& k);
  static std::optional<Method> method(const MethodPlace& place);
  /// The type and those above it, each with what the variables of its class are.
  std::vector<std::pair<std::string, Variables>> above(const GenericType& type,
                                                       const std::string& until = {});
  Generic below_among(const std::vector<GenericType>& types, const std::string& target);
  Variables seen_from(const GenericType& type, const std::string& of);
  void infer(Variables& all, const Method& method, const GenericType& wanted,
             const GenericType& given);

  Hierarchy& hierarchy_;
  std::map<const Klass*, Declared> declared_{};
};

}  // namespace heapsum::lower
