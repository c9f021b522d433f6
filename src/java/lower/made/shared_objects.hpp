// SPDX-License-Identifier: Apache-2.0
// Objects that exist before the call and that the program allocates itself: enum constants, the objects of static fields,
// Class objects, pooled strings and cached boxes. An input object may stand for one of them. A stand-in for an enum
// constant has its ordinal; any other has a hidden boolean.
//
// A value whose static type is such a class of the program is never a stand-in: it is resolved where it is read or cast.
// A value of a wider type is resolved where it receives a call or is compared.
#pragma once

#include "constants.hpp"
#include "initialisers.hpp"
#include "program/fitting.hpp"

namespace heapsum::lower {

/// Returns the array of all constants of an enum, which javac calls $VALUES.
const classfile::Field* values_of(const Klass& k);

class SharedObjects : Part {
 public:
  SharedObjects(const Part& part, Constants& constants, Initialisers& initialisers,
                Fitting& fitting)
      : Part(part), constants_(constants), initialisers_(initialisers), fitting_(fitting) {}

  /// Returns the method that resolves a value of this class; nothing if no such value is a stand-in.
  std::optional<Member> constant_for(const std::string& of);
  /// There are facts with which constant_for returns a method.
  bool may_be_shared(const std::string& of);
  /// Returns the method that resolves the receiver of a call through an interface or a class of the JDK.
  std::optional<Member> receiver_for(const classfile::MethodRef& ref);
  /// Returns the variable, resolved if constant_for was asked for its type, a class of Javalite.
  [[nodiscard]] std::string constant_or(const std::string& type, const std::string& variable) const;
  /// Returns the method that compares two references, of which one may be a shared object of these classes.
  Member same(const std::set<std::string>& classes, const std::string& pooled);
  /// Returns the method that resolves a stand-in for an object of these JDK classes, which have no resolver of their own.
  Member jdk_resolver(const std::set<std::string>& classes);
  /// Returns the test whether two objects are one function without state, which a JVM creates only once.
  /// It ends the path on which an input is such a function, since no witness can name it.
  std::string same_function(std::string_view one, std::string_view other);

  /// Brings the methods up to date with what the program reads. Returns whether one has changed.
  bool settle();
  void finish();
  /// Returns the hidden booleans, by class and name, with the object that each stands for.
  [[nodiscard]] const auto& hidden() const { return hidden_; }

 private:
  struct Late {
    Member method;
    std::string descriptor, result;
    std::function<std::string()> make;
    std::string body{};
  };
  Member late(const std::string& key, const std::string& wish, Late how);
  Member resolver(const std::string& of);
  const Klass* enum_of(const std::string& of);
  std::string constant_body(const Klass& k);
  std::string resolver_body(const std::string& of);
  std::string same_body(const std::set<std::string>& classes, const std::string& pooled);
  std::string jdk_resolver_body(const std::set<std::string>& classes);
  std::string same_function_body();
  const std::vector<assumptions::SharedObject>& objects_read();
  std::string stands_for(const std::string& variable, const std::string& of,
                         const JavaNames::Member& object);

  Constants& constants_;
  Initialisers& initialisers_;
  Fitting& fitting_;
  std::map<std::string, Late> late_{};
  std::map<std::string, Member> resolvers_{};  // by class of Javalite
  std::map<std::pair<std::string, std::string>, JavaNames::Member> hidden_{};
  std::vector<assumptions::SharedObject> read_{};
  std::size_t read_at_ = 0;  // the size of the tables, which only grow, when read_ was computed
};

}  // namespace heapsum::lower
