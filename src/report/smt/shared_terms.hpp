// SPDX-License-Identifier: Apache-2.0
// Terms that the paths of an export share. Each path is rendered alone, as a list of terms with local numbers. The writer then
// names each distinct term once, in the order of the paths, so the bytes do not depend on the threads.
#pragma once

#include <istream>
#include <string>
#include <unordered_map>
#include <vector>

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
  std::string add(Binding binding, const Function& shape, const std::string& body);
  /// Ends with an empty line.
  [[nodiscard]] std::string text() const { return text_ + '\n'; }

 private:
  std::string text_;
  std::size_t count_ = 0;
};

class SharedTerms {
 public:
  explicit SharedTerms(std::string prefix) : prefix_(std::move(prefix)) {}

  /// Reads the text of a path's LocalTerms, and defines those that no earlier path had.
  void define(std::istream& path, SummaryFile& out);
  /// Puts the names of that path's terms into a line.
  [[nodiscard]] std::string resolved(std::string_view line) const;

 private:
  std::string prefix_;
  std::unordered_map<std::string, std::size_t> numbers_;
  std::vector<std::string> names_;  // by local number
};

}  // namespace heapsum::report::smt
