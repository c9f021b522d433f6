// SPDX-License-Identifier: Apache-2.0
// The notation of each file of a program. The first method of a file decides it: the thesis puts the
// parameters into a list, and the paper does not.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include <heapsum/syntax/print.hpp>

#include "reader.hpp"

namespace heapsum::syntax {

/// ([T x] ...). A parameter of the paper and a clause of a contract both have a word among their items.
bool is_parameter_list(const DatumTree& tree, DatumId at);

class Notations {
 public:
  Notations() = default;
  Notations(const Source& source, const DatumTree& tree, const std::vector<DatumId>& classes);

  [[nodiscard]] Notation of(const Source& source, Span where) const;
  [[nodiscard]] bool has_thesis() const;
  /// The error for a method in the other notation than its file.
  [[nodiscard]] std::optional<Diagnostic> misfit(const Source& source, Span method,
                                                 Notation notation) const;

 private:
  struct FirstMethod {
    Span where;
    Notation notation;
  };
  std::map<std::size_t, FirstMethod> first_;  // by file
};

}  // namespace heapsum::syntax
