// SPDX-License-Identifier: Apache-2.0
// Which methods the program has, and what each is called; which have no body yet, and which calls go to objects of
// several classes. Everything that calls, or is called, is requested here.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/syntax/ast.hpp>

#include "classes.hpp"
#include "names.hpp"
#include "places.hpp"

namespace heapsum::lower {

/// A method that is part of the program; its body is still to come.
struct Job {
  MethodPlace place;
  syntax::MethodId id;
  bool is_constructor = false;
  bool is_initialiser = false;
  bool is_missing = false;  // the class should have it and has not
  bool is_own = false;      // what the class says, whatever the contract
  bool is_entry = false;    // of a program that is linked from a store
  bool is_refused = false;  // the class inherits a model that does not hold for subclasses
};

/// Returns the parameters of a well-formed method descriptor. The result points into it.
inline std::vector<classfile::FieldType> parameters_of(std::string_view descriptor) {
  return classfile::parse_method_descriptor(descriptor).value().parameters;
}

/// A static method that only models have.
struct ModelName {
  std::string owner, name, descriptor;
};

class Methods {
 public:
  /// Under which key a method is known, and which names it would like.
  struct Request {
    std::string key;
    std::vector<std::string> wishes;
    bool is_constructor = false;
    bool is_missing = false;
    bool is_own = false;
    bool is_refused = false;
  };

  Methods(Hierarchy& hierarchy, Classes& classes, Places& places, syntax::Program& program,
          bool is_stored)
      : hierarchy_(hierarchy),
        classes_(classes),
        places_(places),
        program_(program),
        is_stored_(is_stored) {}

  /// The method is part of the program.
  Member request(const MethodPlace& place, const Request& how);
  /// As a call of its name means it: static and private methods have names of their own.
  Member request(const MethodPlace& place) { return request(place, usual(place)); }
  Member request_constructor(const MethodPlace& place, const std::string& of);
  /// Requests the method as `super.m()` runs it, whatever the class of the object is.
  Member request_own(const MethodPlace& place);
  [[nodiscard]] bool is_requested(const Klass& owner, const std::string& key) const {
    return requested_.contains({&owner, key});
  }
  /// Each class below `of` has its own implementation.
  void call_on_objects(const std::string& of, std::string_view name, std::string_view descriptor) {
    calls_.try_emplace({of, std::string(name), std::string(descriptor)}, 0);
  }
  /// The same of the method that such a call names.
  void call_on_objects(const std::string& of, const MethodPlace& named);
  /// Requests the method as `request` does, and returns its number.
  syntax::MethodId id_of(const MethodPlace& place) { return id_of(place, usual(place)); }
  /// Requests the method that a call of `resolved` runs on objects of the class.
  syntax::MethodId selected_in(const Klass& k, const MethodPlace& resolved);
  /// Requests them. Classes that are reached later want this again.
  void settle_calls(const Budget& budget);
  std::string name(const std::string& key, const std::vector<std::string>& wishes) {
    return names_.of(key, wishes);
  }

  /// Adds a method of the objects of the class, without parameters, whose body is this text.
  syntax::Method& add_method(std::string_view in, const std::string& name,
                             const std::string& result, const std::string& body);
  /// Likewise a static method, with the parameters p0, p1, ...
  void add_function(std::string_view in, const std::string& name,
                    const std::vector<classfile::FieldType>& parameters, const std::string& result,
                    const std::string& body);
  /// Returns the name of a static method that only models have, and adds it at the first call with this key.
  std::string of_model(const std::string& key, const ModelName& m,
                       const std::function<std::string(std::string_view)>& resolved);
  /// Bodies that are texts wait until no method is being lowered: that may be done twice.
  /// If the budget expires, some methods stay without a body, and the program must be discarded.
  void add_texts(const Budget& budget = {});
  /// Adds an expression that is written in Javalite (models/graft.hpp).
  syntax::ExprId grafted(const std::string& text, Span where);
  struct Text {
    syntax::MethodId id;
    std::string owner, body;
  };
  /// Instead of that, hands them over.
  std::vector<Text> take_texts() { return std::exchange(texts_, {}); }

  [[nodiscard]] bool has_job() const { return !jobs_.empty(); }
  Job next_job();

 private:
  Request usual(const MethodPlace& place);
  Request overriding(const MethodPlace& resolved, const MethodPlace& selected);
  syntax::MethodId id_of(const MethodPlace& place, const Request& how);
  void declare(syntax::Method& m, const MethodPlace& place, bool is_constructor);
  void implement(const Klass& k, const MethodPlace& resolved, const MethodPlace& selected);

  Hierarchy& hierarchy_;
  Classes& classes_;
  Places& places_;
  syntax::Program& program_;
  bool is_stored_;
  Names names_{};
  std::set<std::string> models_{};  // by key
  std::map<std::pair<const Klass*, std::string>, syntax::MethodId> requested_{};
  // By class, name and descriptor: for how many of the classes, in their order, it is settled.
  std::map<std::tuple<std::string, std::string, std::string>, std::size_t> calls_{};
  /// For each called type, which classes can receive the call, in the order of the classes.
  std::map<std::string, std::vector<bool>> receivers_{};
  std::vector<Text> texts_{};
  std::deque<Job> jobs_{};
};

}  // namespace heapsum::lower
