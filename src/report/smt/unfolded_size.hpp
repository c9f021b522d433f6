// SPDX-License-Identifier: Apache-2.0
// The size of SMT-LIB definitions as trees, with each name replaced by its definition. Z3 4.8 walks these trees when it loads a
// file. A field function uses its argument several times, so their size is exponential in the length of an access path.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace heapsum::report::smt {

class UnfoldedSize {
 public:
  /// Takes whole lines, and counts those that are a `define-fun`.
  void add(std::string_view lines);
  [[nodiscard]] double total() const { return total_; }

 private:
  /// So many nodes, and so many copies of the arguments.
  struct Size {
    double nodes = 0, arguments = 0;
  };

  void add_definition(std::string_view line);
  [[nodiscard]] Size applied(std::string_view name, Size operands) const;

  std::map<std::string, Size, std::less<>> defined_;
  double total_ = 0;
};

}  // namespace heapsum::report::smt
