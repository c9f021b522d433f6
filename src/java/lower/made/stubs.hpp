// SPDX-License-Identifier: Apache-2.0
// A type that no class of the program implements has a class made for objects of the input: a stub. Its methods do
// nothing but answer, call by call, what lists say that are of the input too. The program asks for stubs of the types
// that the input may have, once it reaches nothing more by itself.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/models/elements.hpp>

#include "shared_objects.hpp"

namespace heapsum::lower {

class Stubs : Part {
 public:
  Stubs(const Part& part, SharedObjects& shared, bool is_for_verdict)
      : Part(part),
        shared_(shared),
        is_for_verdict_(is_for_verdict),
        is_on_(is_for_verdict || has_input_) {}

  /// The class, or a stub in the place of an abstract one; empty: there can be no object.
  std::string with_objects(const std::string& name);
  /// This class takes the place of the interface's stub, also beside the program's own implementations.
  void replace(const std::string& type, const models::LawfulClass& by) {
    lawful_.emplace(type, by);
  }
  /// An unknown may be of this type, a class or an array.
  void may_be_given(const std::string& type);
  /// Generates the opaque class that stands for the JDK's unlisted classes below an open type.
  void make_other(const Klass& k);
  [[nodiscard]] bool has_stub(const std::string& type) const;
  /// Objects of this type are stubs; what the runtime has below it does not count.
  [[nodiscard]] bool is_stubbed(const Klass& k) { return is_on_ && is_answering(k); }
  [[nodiscard]] bool is_for_verdict() const { return is_for_verdict_; }
  /// What may_be_given was told.
  [[nodiscard]] const std::set<std::string>& asked_types() const { return asked_types_; }
  /// The types of unknowns that have and get no stub, so that they stand for the program's classes.
  std::set<std::string> types_without_stub();
  /// Stubs of all types that want one; true: there are more classes than before.
  bool add();
  /// What the method does where it is one of a stub, in Javalite with things of Java in braces.
  std::optional<std::string> text(const MethodPlace& place);
  /// The stubs that were made. What nobody calls answers nothing.
  [[nodiscard]] std::vector<JavaNames::Stub> asked() const;
  /// Once all classes are known: where a type has a stub, no unknown of it is a lambda, which no replay can make.
  void stand_for_lambdas();

 private:
  std::string free_class(std::string wish);
  bool wants_stub(const Klass& k);
  bool is_answering(const Klass& k);
  const std::string& make_stub(const Klass& k);
  const std::string& make_lawful(const Klass& k);
  bool can_have_stub(const Klass& k);

  SharedObjects& shared_;
  bool is_for_verdict_, is_on_;
  std::set<std::string> asked_types_{};  // of arguments, or asked for; internal names
  std::vector<JavaNames::Stub> stubs_{};
  std::map<std::string, models::LawfulClass> lawful_{};  // by interface
};

}  // namespace heapsum::lower
