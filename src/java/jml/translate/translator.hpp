// SPDX-License-Identifier: Apache-2.0
// The state of one translation: expression.cpp has Java's forms, functions.cpp \old and its like, quantifier.cpp the quantifiers.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "expression.hpp"

namespace heapsum::jml {

struct QuantifiedRange;

class Translator {
 public:
  Translator(const Tokens& words, const Context& context);
  Translated run(const Tree& tree, Placed placed);

 private:
  struct BoundVariable {
    std::string_view name;
    std::string java, type;
  };
  /// javac keeps no type arguments for what a lambda captures, so each lambda declares such variables again.
  struct Lambda {
    std::size_t number;
    std::map<std::string, std::string> generic{};  // by name: its type
  };
  /// entry: inside a value that is computed at entry. inward: inside an \old that mentions a variable without a value there.
  enum class Time : std::uint8_t { now, entry, inward };

  // ---- expression.cpp
  Java value(const Tree& t);
  Java literal(const Tree& t);
  Java name(const Tree& t);
  Java variable(const Token& name, const std::string& type);
  Java select(const Tree& t);
  Java field(const Text& on, const Token& name, const FoundField& found);
  Java call(const Tree& t);
  Text method_name(const Tree& call, std::vector<const MethodOutline*> found);
  Text arguments(const Tree& t, std::size_t first);
  Java element(const Java& array, const Tree& index);
  Java unary(const Tree& t);
  Java binary(const Tree& t);
  Java cast(const Tree& t);
  Java written_lambda(const Tree& t);
  /// "parameters -> { …; return body; }"
  Text lambda(const std::string& parameters, const std::function<Text()>& body);
  Text close_lambda();
  /// Copies Java that is not parsed, and so cannot have a renamed ghost variable.
  Text verbatim(Stretch in);
  [[nodiscard]] Text copied(Stretch in) const;
  [[nodiscard]] const Variable* parameter(std::string_view name) const;
  Java not_checked(Span where, std::string what);
  Java wrong(Span where, std::string message);

  // ---- functions.cpp
  Java function(const Tree& t);
  Java of_each_argument(const Tree& t);
  Java result(const Token& t);
  Java old(const Token& keyword, const Tree& of);
  Java inward(const Tree& t);
  Java remembered(const Tree& t, const char* copy);
  Java reach(const Tree& t);
  [[nodiscard]] bool is_late(const Tree& t) const;

  // ---- quantifier.cpp
  Java quantified(const Tree& t);
  Java over(const Tree& t, QuantifiedRange& range, std::size_t variable);
  Text integers(const Tree& t, QuantifiedRange& range, std::size_t variable);
  Java guarded_body(const Tree& t, const QuantifiedRange& range);
  Text conjunction(const std::vector<const Tree*>& all);

  const Tokens& words_;
  const Context& context_;
  Math math_;
  Time time_ = Time::now;
  Translated done_{};
  std::vector<BoundVariable> bound_{};
  std::vector<Lambda> lambdas_{};
  std::size_t names_ = 0;
};

}  // namespace heapsum::jml
