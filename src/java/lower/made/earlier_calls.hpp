// SPDX-License-Identifier: Apache-2.0
// The state that earlier calls left behind. Once a class is initialised, each of its cells (assumptions/facts.hpp) takes
// its value from a static field of the input.
#pragma once

#include "program/kept.hpp"

namespace heapsum::lower {

class EarlierCalls : Part {
 public:
  EarlierCalls(const Part& part, ArrayClasses& arrays, Kept& kept)
      : Part(part), arrays_(arrays), kept_(kept) {}

  /// Returns the Javalite code that follows the class's initialiser; empty if there is none.
  std::string after_initialiser(const std::string& of);
  /// Adds the methods that this code calls, once it is known which fields the program reads.
  void add_bodies();
  [[nodiscard]] const std::set<std::uint32_t>& lengths() const { return lengths_; }

 private:
  std::vector<assumptions::Cell> cells_read();
  void note_doubts();
  std::string body(const std::string& of, const std::vector<assumptions::Cell>& cells);
  std::string assigned(const assumptions::Cell& cell, const std::string& value);
  std::string replaced(const assumptions::Cell& cell, const std::string& input);

  ArrayClasses& arrays_;
  Kept& kept_;
  std::map<std::string, std::string> setters_{};  // by initialised class; empty if it has no cells
  std::set<std::uint32_t> lengths_{};
};

}  // namespace heapsum::lower
