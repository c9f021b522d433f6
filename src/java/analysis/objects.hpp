// SPDX-License-Identifier: Apache-2.0
// Traces values back to the objects of the program that they are, or that they hold inside arrays and objects of the JDK.
//
// The trace ignores the context of calls, and does not see what callers outside the program pass. So it is evidence that an
// object gets somewhere, and never that none does.
#pragma once

#include <deque>
#include <map>
#include <tuple>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::analysis {

struct TracedObject {
  const Klass* of = nullptr;  // null: it is the function
  const Function* function = nullptr;
  bool is_allocated = false;  // otherwise `of` is a declared type
  std::string_view as{};      // the type by which its holder knows it; empty: it has no holder
  // NOLINTNEXTLINE(readability-implicit-bool-conversion): it is in the generated comparison
  auto operator<=>(const TracedObject&) const = default;
};

class ObjectTrace {
 public:
  explicit ObjectTrace(Code& code) : code_(code) {}

  void add_operand(const Point& at, std::size_t word) { follow_operand(at, word, {}); }
  void add_result(const MethodPlace& method) { follow_result(method, {}); }
  /// The same for a result that the JDK gets.
  void add_view(const MethodPlace& method) {
    follow_result(method,
                  {method.method->type->returns.value_or(classfile::FieldType{}).class_name});
  }
  void add_field(const classfile::Field& field) { follow_field(field, {}); }
  /// Adds what the code puts into the value.
  void add_contents(const MethodPlace& in, Def def) { follow({in, def, {}, true}); }

  /// Begins another trace. It costs little where it meets the definitions of earlier ones.
  void restart();

  /// Visits at most so many further definitions, the nearest first. Returns their objects; one may occur twice.
  std::vector<TracedObject> run(std::size_t most = ~std::size_t{0});

 private:
  struct View {
    std::string_view as{};
    bool has_only_elements =
        false;  // the functions in it have run, and only their results are left
  };
  struct Value {
    MethodPlace in;
    Def def;
    View view;
    bool has_only_contents = false;
  };
  /// A value, and what its visit has led to.
  struct Node {
    Value value;
    bool is_visited = false;
    std::vector<Node*> next{};
    std::vector<TracedObject> objects{};
    std::size_t trace = 0;  // the last that met it
  };

  void follow(const Value& value);
  void meet(Node& node);
  void follow_operand(const Point& at, std::size_t word, View view);
  void follow_result(const MethodPlace& method, View view);
  void follow_field(const classfile::Field& field, View view);
  void follow_arguments(const Point& call, std::size_t first, View view);
  void add_declared(const classfile::GenericType& type);
  void visit(const Value& value);
  void visit_contents(const Value& value);
  void visit_parameter(const Value& value);
  void visit_call(const Point& call, View view);
  void visit_function(const Function& function, View view);
  bool may_run_jdk(const Point& call);

  Code& code_;
  std::map<std::tuple<const void*, Def, std::string_view, bool, bool>, Node> nodes_{};
  Node* visited_ = nullptr;  // now
  std::size_t trace_ = 1;
  std::deque<Node*> waiting_{};
  std::vector<TracedObject> found_{};
};

}  // namespace heapsum::analysis
