// SPDX-License-Identifier: Apache-2.0
// Writes a clause as methods of the class that it is about.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contract.hpp"
#include "members.hpp"
#include "translate/expression.hpp"

namespace heapsum::jml {

/// Whose clause it is, and what its methods are called.
struct Shape {
  const TypeOutline& type;
  const MethodOutline* method;  // nullptr: a clause of the type
  std::string prefix;           // "requires$3"
  bool is_static;
};

/// What a method of that shape begins with: "public static <T> ".
std::string head_of(const Shape& shape);

class ClauseWriter {
 public:
  ClauseWriter(const Types& types, Ledger& ledger) : types_(types), ledger_(ledger) {}

  /// Returns one for each conjunct; the ledger has those that cannot be checked. `shown` replaces the text of the clause.
  std::vector<ClauseMethod> methods(const Said& said, const Shape& shape, Made& into,
                                    const std::string& shown = {});
  /// Parses tokens of the clause. Nothing: the ledger says why.
  std::optional<Tree> parsed(const Said& said, const Tokens& words, const Context& context);
  std::optional<Translated> java(const Said& said, const Tokens& words, const Tree& tree,
                                 const Context& context, Placed placed);
  /// Both.
  std::optional<Translated> java(const Said& said, const Tokens& words, const Context& context);
  /// Each conjunct of a clause is a property of its own, with a line number.
  static std::vector<const Tree*> conjuncts(const Tree& tree);
  std::uint32_t line(const Said& said, Stretch part);

  /// A name that no other clause has.
  std::string name(const std::string& prefix);
  /// The clause in the user's words.
  [[nodiscard]] std::string text(const Said& said, Stretch part) const;

 private:
  void left_out(const Said& said, Skipped what, const Context& context);
  static Text method_text(const Said& said, const Shape& shape, const Translated& t,
                          const ClauseMethod& made);

  const Types& types_;
  Ledger& ledger_;
  std::size_t count_ = 0;
};

}  // namespace heapsum::jml
