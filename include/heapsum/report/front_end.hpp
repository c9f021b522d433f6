// SPDX-License-Identifier: Apache-2.0
// What the core needs to know of a program's source language: its names, which code is the user's, and how it describes an input.
// The base class is the front end of Javalite, whose source is the program itself. Nothing here changes a search.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/report/findings.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::syntax {
struct Roles;
}

namespace heapsum::report {

class Naming;
class ValueNames;

/// A front end may fill tables on demand, so each thread needs its own.
class FrontEnd {
 public:
  struct Expression {
    std::string text;
    bool is_internal = false;  // it mentions something that a compiler generated
    std::string compiled_text{};
    std::string plain_text{};  // without generated names; empty if `text` has none
  };
  struct Output {
    std::string out, err;
  };

  /// The program must outlive it.
  explicit FrontEnd(const syntax::Program& program) : program_(program) {}
  FrontEnd(const FrontEnd&) = delete;
  FrontEnd& operator=(const FrontEnd&) = delete;
  virtual ~FrontEnd() = default;

  [[nodiscard]] const syntax::Program& program() const { return program_; }

  // Names, as reports show them.

  [[nodiscard]] virtual std::string entry() const;
  [[nodiscard]] virtual std::string class_name(syntax::ClassId of) const;
  [[nodiscard]] virtual std::string type_name(const syntax::TypeName& type) const;
  [[nodiscard]] virtual std::string method_name(syntax::MethodId m) const;
  [[nodiscard]] virtual std::string variable_name(const std::string& name) const { return name; }
  /// Empty for a field that reports leave out.
  [[nodiscard]] virtual std::string field_name(syntax::ClassId of, syntax::FieldSlot f) const;
  [[nodiscard]] virtual Expression expression(syntax::ExprId at) const;
  /// Returns the variable through which the expression writes. An empty name stands for the class of a static field.
  [[nodiscard]] virtual std::string holder(syntax::ExprId at, const std::string& name) const;
  [[nodiscard]] virtual std::shared_ptr<const ValueNames> values_of(const Naming& state) const;

  // Names, as options give them.

  [[nodiscard]] virtual std::string qualified_entry() const { return entry(); }
  [[nodiscard]] virtual std::string qualified_name(const syntax::Class& c) const { return c.name; }
  [[nodiscard]] virtual std::string declared_name(const syntax::Class& of,
                                                  const syntax::Field& f) const;

  // The user's code, and what a compiler has added to it.

  /// True if the program has steps and fields that its source lacks.
  [[nodiscard]] virtual bool has_generated_parts() const { return false; }
  [[nodiscard]] virtual bool is_users(syntax::ExprId) const { return true; }
  [[nodiscard]] virtual bool is_generated(syntax::ClassId) const { return false; }
  [[nodiscard]] virtual bool has_result() const { return true; }
  /// Returns the expression that stands for the test of an assertion.
  [[nodiscard]] virtual syntax::ExprId asserted(syntax::ExprId assertion) const;
  /// Returns the slot that holds a static field's value before the first step.
  [[nodiscard]] virtual syntax::FieldSlot initial_slot(syntax::FieldSlot f) const { return f; }

  // Inputs and outputs.

  [[nodiscard]] virtual HeapLiteral described(const semantics::InputHeap& input) const;
  /// Returns a heap file's objects in the fields that the program has for them.
  [[nodiscard]] virtual HeapLiteral adapted(HeapLiteral given) const { return given; }
  /// Returns the classes that were chosen for the inputs of each abstract type.
  [[nodiscard]] virtual std::map<std::string, std::vector<std::string>> implementations() const {
    return {};
  }
  /// Returns a sentence for each kind of input that the source admits and the program lacks.
  [[nodiscard]] virtual std::vector<std::string> missing_inputs() const { return {}; }
  [[nodiscard]] virtual bool has_lawful_elements() const { return false; }
  /// Returns advice on the inputs for a run that a limit has stopped; empty if there is none.
  [[nodiscard]] virtual std::string advice_on_inputs() const { return {}; }
  /// Returns the generated parts that an unfolded invariant may pass over.
  [[nodiscard]] virtual syntax::Roles roles() const;
  /// Returns a line for each place where the translation ends paths.
  [[nodiscard]] virtual std::vector<std::string> unsupported_code() const { return {}; }
  [[nodiscard]] virtual bool prints() const { return false; }
  /// Returns what a concrete run has printed.
  [[nodiscard]] virtual Output output_of(const semantics::Config&) const { return {}; }

 private:
  const syntax::Program& program_;
};

}  // namespace heapsum::report
