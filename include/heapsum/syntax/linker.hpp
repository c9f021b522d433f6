// SPDX-License-Identifier: Apache-2.0
// Dynamic linking: a checked program that starts with its entry, and takes each further method from a library at its first call.
//
// The program only grows, so a state stays valid, and so does a reference to an expression, a method or a class. Their numbers
// depend only on the order of the calls. The class of the static fields gains fields; any other has all of them before it has an
// object. Such a program has no families and no dispatch tables, so it serves neither merging nor proofs.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

class Linker {
 public:
  virtual ~Linker() = default;
  /// Returns the method that a call of `declared` runs on an object of the class.
  virtual MethodId implementation(ClassId of, MethodId declared) = 0;
  /// Gives the method its body. If that is ill-typed, the body is (unsupported "…").
  virtual void link(MethodId id) = 0;
};

/// Declarations and bodies whose names are not resolved.
class Library {
 public:
  using Key = Id<struct LibraryTag>;  // of a method
  struct Declaration {
    Key key;
    std::string owner;
    Method method;  // without a body, and with `overridden` set
  };
  struct Body {
    std::vector<Expr> exprs;  // their spans are indices into `lines`
    ExprId root;
    std::vector<std::string> parameters;
    std::vector<SourceLine> lines;
    bool is_final = true;  // otherwise the linker asks again before each call
  };

  virtual ~Library() = default;
  /// Returns the class without its members.
  virtual std::optional<Class> find_class(const std::string& name) = 0;
  /// Returns the instance fields that the class itself declares.
  virtual std::vector<Field> fields_of(const std::string& of) = 0;
  virtual std::optional<Field> find_static(const std::string& in, const std::string& name) = 0;
  /// Finds a method that the class declares or inherits.
  virtual std::optional<Declaration> find_method(const std::string& in,
                                                 const std::string& name) = 0;
  virtual Declaration implementation(const std::string& of, Key declared) = 0;
  virtual std::shared_ptr<const Body> body(Key of) = 0;
};

/// Links the static method that an empty program names as its entry. The library has it, and the classes of standard.hpp.
/// The program and the library must stay where they are. `on_body` is called after each body that is added.
std::unique_ptr<Linker> link_entry(Program& program, Library& library,
                                   std::function<void()> on_body);

}  // namespace heapsum::syntax
