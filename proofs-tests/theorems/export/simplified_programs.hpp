// SPDX-License-Identifier: Apache-2.0
// Random programs that give a printer much to simplify: equations between references and numbers, counters, writes that change
// nothing or hide each other, and allocated arrays with symbolic indices.
#pragma once

#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace heapsum::testing::printed {

class SimplifiedProgram {
 public:
  explicit SimplifiedProgram(std::mt19937& bits) : bits_(bits) {}

  std::string text() {
    const bool has_array = bits_() % 3 == 0;
    type_ = one_of({"N", "int", "bool"});
    std::string body = has_array ? "(assume ((i >= 0) and (i < 3))) (assume ((j >= 0) and (j < 3)))"
                                 : "(assume ((a != null) and (b != null)))";
    for (auto left = 3 + bits_() % 4; left > 0; --left)
      body += " " + (has_array && bits_() % 4 > 0 ? array_step() : step());
    const std::string type = has_array && bits_() % 2 == 0 ? "(array " + type_ + ")" : type_;
    const std::string result = type != type_ ? "e" : has_array ? element() : value(type_);
    return fmt::format(
        "(((class N ([N f] [int v] [bool t]) (({} m [N a] [N b] [int i] [int j]\n"
        "(var N c := this in (var (array {}) e := (new (array {}) 3) in (begin {} {}))))))) (N m))",
        type, type_, type_, body, result);
  }

 private:
  std::string one_of(const std::vector<std::string>& all) { return all[bits_() % all.size()]; }
  std::string holder() { return one_of({"this", "a", "b", "c"}); }
  std::string field(const std::string& type) {
    return holder() + (type == "N" ? " $ f" : type == "int" ? " $ v" : " $ t");
  }
  std::string index() { return one_of({"i", "j", "i", "j", "0", "2", "(2 - i)", "((i + j) & 1)"}); }
  std::string element() { return "(e at " + index() + ")"; }

  std::string value(const std::string& type) {
    const std::string read = "(" + field(type) + ")";
    if (type == "N") return one_of({read, read, read, holder(), "null", "(new N)"});
    if (type == "bool") return one_of({read, "(not " + read + ")", "true", "false"});
    const std::string number = one_of({read, read, "i", "j"});
    return one_of({number, number, "0", "1", "(" + number + " + 1)", "((" + number + " - 1) - 1)",
                   "(" + number + " + 2147483646)", "(i - (" + number + " - j))"});
  }

  std::string test() {
    const std::string type = one_of({"N", "N", "int", "int", "bool"});
    std::string left = value(type);
    if (type == "bool") return left;
    const std::string word =
        type == "N" ? one_of({"=", "=", "!="}) : one_of({"=", "!=", "<", ">="});
    return fmt::format("({} {} {})", left, word, value(type));
  }

  std::string step() {
    const std::string type = one_of({"N", "N", "int", "int", "bool"}), place = field(type);
    switch (bits_() % 8) {
      case 0: return "(c := " + value("N") + ")";
      case 1: return fmt::format("({0} := ({0}))", place);
      case 2: return fmt::format("(if {} null else null)", test());
      case 3:
      case 4: return "(assume " + test() + ")";
      default: return fmt::format("({} := {})", place, value(type));
    }
  }

  std::string array_step() {
    const std::string read = element(), other = value(type_), at = index();
    if (bits_() % 4 == 0) return fmt::format("(if ({} = {}) null else null)", read, other);
    const std::string changed = type_ == "int" ? "(" + read + " + 1)" : read;
    return fmt::format("(e at {} := {})", at, one_of({changed, other, other}));
  }

  std::mt19937& bits_;
  std::string type_;  // of the array and the result
};

}  // namespace heapsum::testing::printed
