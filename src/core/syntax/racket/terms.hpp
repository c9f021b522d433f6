// SPDX-License-Identifier: Apache-2.0
// The terms of a module and of the files that it requires, and what ,name stands for in them.
#pragma once

#include <compare>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "module.hpp"

namespace heapsum::syntax {

/// A datum of one of the files.
struct Term {
  std::size_t file = 0;
  DatumId at{};
  auto operator<=>(const Term&) const = default;
};

class Terms {
 public:
  static Result<Terms, Diagnostic> of(const Source& source);

  [[nodiscard]] const std::vector<RacketModule>& modules() const { return modules_; }
  [[nodiscard]] const Datum& operator[](Term t) const { return modules_[t.file].tree[t.at]; }
  [[nodiscard]] std::string_view word(Term t) const {
    return word_of(*source_, modules_[t.file].tree, t.at);
  }
  [[nodiscard]] std::vector<Term> items(Term t) const;

  /// Follows ,name and ,@name to the term of the definition. Any other term is its own result,
  /// and so is a splice that has no term.
  [[nodiscard]] Term followed(Term t) const;
  [[nodiscard]] bool is_splice(Term t) const;
  /// Explains why a splice has no term.
  [[nodiscard]] Diagnostic unresolved(Term splice) const;

  /// The tree of a term, with the definitions in place of their names.
  [[nodiscard]] Result<DatumTree, Diagnostic> spliced(Term t) const;
  /// The same of a list that has these items and is in no file.
  [[nodiscard]] Result<DatumTree, Diagnostic> spliced(const std::vector<Term>& all,
                                                      Span where) const;

 private:
  struct Defined {
    std::size_t file, index;
  };

  explicit Terms(const Source& source) : source_(&source) {}
  std::optional<Diagnostic> find_visible_files();
  [[nodiscard]] std::vector<Defined> nearest_definitions(Term splice) const;

  const Source* source_;
  std::vector<RacketModule> modules_;                             // by file
  std::multimap<std::string, Defined, std::less<>> definitions_;  // by name
  std::vector<std::map<std::size_t, std::size_t>> distances_;     // by file: to those that it sees
};

}  // namespace heapsum::syntax
