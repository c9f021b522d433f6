// SPDX-License-Identifier: Apache-2.0
// Terms that the paths of an export share. Each path is rendered alone, as a list of terms with local numbers. The writer then
// names each distinct term once, in the order of the paths, so the bytes do not depend on the threads.
#pragma once

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/index_table.hpp>

#include "signature.hpp"
#include "summary_file.hpp"

namespace heapsum::report::smt {

/// A term with an `ite` is slow to load as a macro, so it is a constant (summary_file.hpp). Others are macros, which cost a query
/// nothing unless it uses them.
enum class Binding : char { constant = 'c', macro = 'm' };

/// The terms of one path, one on each line.
class LocalTerms {
 public:
  /// Returns what stands for the term's name in later lines. The name of `shape` does not count.
  std::string add(Binding binding, const Function& shape, std::string_view body);
  /// Ends with an empty line.
  [[nodiscard]] std::string text() && { return std::move(text_ += '\n'); }

 private:
  std::string text_;
  std::size_t count_ = 0;
};

/// Removes the first line of the text, and returns it without its end.
std::string_view take_line(std::string_view& text);

class SharedTerms {
 public:
  explicit SharedTerms(std::string prefix) : prefix_(std::move(prefix)) {}

  /// Defines the terms of a path that no earlier one had. The text begins with its LocalTerms, and the rest is returned.
  std::string_view define(std::string_view path, SummaryFile& out);
  /// Puts the names of that path's terms into a line. The text lasts until the next call.
  const std::string& resolved(std::string_view line);

 private:
  struct Term {
    std::string line, name;
  };

  static void write(const Term& term, SummaryFile& out);

  std::string prefix_;
  std::deque<Term> terms_;
  IndexTable numbers_;
  std::vector<std::string_view> names_;  // by local number
  std::string resolved_;
};

}  // namespace heapsum::report::smt
