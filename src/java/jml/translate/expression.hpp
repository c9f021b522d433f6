// SPDX-License-Identifier: Apache-2.0
// Translates a JML expression to a Java expression. javac checks the types; they are inferred here only as far as exact
// arithmetic and model fields need them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "arithmetic.hpp"
#include "read/statements.hpp"
#include "resolve/types.hpp"
#include "tree.hpp"

namespace heapsum::jml {

/// The place of an expression.
struct Context {
  const Types& types;
  const TypeOutline& type;
  const MethodOutline* method;  // null: a clause of the type
  ClauseKind of;
  bool in_body = false;
  std::map<std::string, LocalVariable> locals{};  // of the body, or the variable of signals
  std::string self{};                             // the name of the object where it is not `this`
  std::string counter{};                          // the variable behind \count
  std::string suffix{};                           // makes the names of old values unique
  std::map<std::string, std::size_t, std::less<>>
      ghosts{};  // the ghost locals in scope, with its end
};

struct Translated {
  Java value;
  Text prologue{};                   // declarations that the value needs
  std::vector<Text> old{};           // at entry, a local variable each: "final var old$0 = …;"
  std::set<std::string> captured{};  // in a body: x is x$ in lambdas
  std::set<std::string> at_entry{};  // in a body: the parameter x is x$pre in old values
  bool asks_fresh = false;           // it asks whether objects were allocated since entry
  bool may_throw = false;            // javac may see a checked exception in it
  std::set<std::uint32_t> ghosts{};  // the offsets of the names that are ghost variables
  std::vector<Skipped> not_checked{};
  std::vector<Diagnostic> wrong{};

  [[nodiscard]] bool is_whole() const { return not_checked.empty() && wrong.empty(); }
};

/// Returns the first token that heapsum has no meaning for, such as \real or an informal description.
std::optional<Skipped> unsupported_in(const Tokens& words);

/// in_lambda: the caller puts the value into a lambda.
enum class Placed : std::uint8_t { inline_code, in_lambda };
Translated translated(const Tokens& words, const Tree& tree, const Context& context,
                      Placed placed = Placed::inline_code);

/// The name in Java of \result.
inline constexpr const char* kResult = "result$";
/// Behind the name of a model field: the method that gives its value.
inline constexpr const char* kModel = "$model";

}  // namespace heapsum::jml
