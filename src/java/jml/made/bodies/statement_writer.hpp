// SPDX-License-Identifier: Apache-2.0
// Writes one JML statement of a body as Java statements.
#pragma once

#include <set>
#include <string>

#include "made/clause_writer.hpp"

namespace heapsum::jml {

class StatementWriter {
 public:
  StatementWriter(Context& context, ClauseWriter& writer, Ledger& ledger)
      : context_(context), writer_(writer), ledger_(ledger) {}

  /// An assertion or a loop invariant, conjunct by conjunct; an assumption; ghost code.
  void add(const Said& s, Made& into);
  /// "{ before value after }". Nothing is added if the expression is not checked.
  void add_with_value(const Said& s, const std::string& before, const std::string& after,
                      std::uint32_t line, Made& into);
  /// The statements that compute the old values, for the beginning of the body.
  Made at_entry(std::uint32_t line);

 private:
  void condition(const Said& s, Made& into);
  void declaration(const Said& s, Made& into);
  void assignment(const Said& s, const Tokens& left, const Tokens& right, Made& into);
  void set(const Said& s, Made& into);
  /// Translates the left side of a `set`, or its call. Nothing: it may change more than ghost state.
  std::optional<Translated> ghost_target(const Said& s, const Tokens& words);
  /// A block with the copies of the variables that lambdas capture.
  Text block(const Translated& t, const Text& statement, std::uint32_t line);

  Context& context_;
  ClauseWriter& writer_;
  Ledger& ledger_;
  Made olds_{};
  std::set<std::string> old_parameters_{};
};

}  // namespace heapsum::jml
