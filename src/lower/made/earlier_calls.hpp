// SPDX-License-Identifier: Apache-2.0
// The state that earlier calls left behind. Once a class is initialised, each of its cells (assumptions/facts.hpp) takes
// its value from a static field of the input.
#pragma once

#include "program/kept.hpp"

namespace heapsum::lower {

class EarlierCalls {
 public:
  struct Below {
    assumptions::Facts& facts;
    Hierarchy& hierarchy;
    Classes& classes;
    Fields& fields;
    Methods& methods;
    ArrayClasses& arrays;
    Kept& kept;
    Remarks& remarks;
  };

  /// `is_first`: no call came before the entry's.
  EarlierCalls(const Below& parts, bool is_first) : parts_(parts), is_first_(is_first) {}

  /// Returns the Javalite code that follows the class's initialiser; empty if there is none.
  std::string after_initialiser(const std::string& of);
  /// Adds the methods that this code calls, once it is known which fields the program reads.
  void add_bodies();
  [[nodiscard]] const std::set<std::uint32_t>& lengths() const { return lengths_; }

 private:
  std::vector<assumptions::Cell> cells_read();
  void note_doubts();
  std::string body(const std::string& of, const std::vector<assumptions::Cell>& cells);
  std::string assigned(const assumptions::Path& path, const std::string& value);
  std::string replaced(const assumptions::Cell& cell, const std::string& input);

  Below parts_;
  bool is_first_;
  std::map<std::string, std::string> methods_{};  // by initialised class; empty if it has no cells
  std::set<std::uint32_t> lengths_{};
};

}  // namespace heapsum::lower
