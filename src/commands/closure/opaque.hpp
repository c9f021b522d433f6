// SPDX-License-Identifier: Apache-2.0
// The steps on opaque objects: arguments of the caller, and strings whose characters were forgotten.
//
// Their identity, equality and order are decided when the code asks. Any other look at one ends the path with an obstacle.
#pragma once

#include <span>
#include <vector>

#include "run.hpp"

namespace heapsum::closure {

class OpaqueSteps {
 public:
  /// Further successors of a step go to `forks`.
  OpaqueSteps(World& world, std::vector<Run>& forks) : world_(world), forks_(forks) {}

  /// The run hands this value to its top frame. Returns false if the machine can take that step.
  bool take(Run& run, const Value& value);
  /// From now on, hash tables have one bin. That decides only their order of iteration, which is then any order with --inputs built, and
  /// otherwise an obstacle.
  void use_one_bin() { has_one_bin_ = true; }
  /// A table with its real bins has got a key whose hash code is not known.
  [[nodiscard]] bool needs_one_bin() const { return needs_one_bin_; }
  /// A step has relied on the contract of equals, hashCode, compareTo or toString.
  [[nodiscard]] bool has_compared() const { return has_compared_; }
  /// The agreement of compareTo with equals has decided a step.
  [[nodiscard]] bool has_used_agreement() const { return has_tested_equality_ && has_ordered_; }
  [[nodiscard]] bool has_called_back() const { return has_called_back_; }
  [[nodiscard]] bool has_random_numbers() const { return has_random_numbers_; }

 private:
  enum class Meaning : std::uint8_t {
    other,
    same,
    equals,
    compare,
    hash,
    bin,
    order,
    shuffle,
    generator,
    chance,
    unbox,
    text,
    append,
    format,
    join,
    interrupt,
    stack_trace,
    print,
    print_line,
    print_format,
    output
  };
  struct Callee {
    Meaning meaning = Meaning::other;
    std::size_t first = 0;  // operand, among the receiver and the arguments
  };

  static Meaning meaning_in_random(const syntax::Method& m);
  static Meaning meaning_on_object(const syntax::Method& m, const ClassFacts& owner,
                                   std::size_t first);
  Callee callee_of(syntax::MethodId id);
  bool call(Run& run, ExprId at, std::span<const Value> earlier, const Value& last);
  bool on_text(Run& run, const syntax::Method& m, Meaning meaning, std::span<const Value> operands);
  bool on_element(Run& run, ExprId at, Meaning meaning, std::span<const Value> operands);
  bool on_table(Run& run, Meaning meaning, Location object);
  bool on_chance(Run& run, const syntax::Method& m, Meaning meaning,
                 std::span<const Value> operands);
  // surroundings.cpp
  bool on_stream(Run& run, const syntax::Method& m, Meaning meaning,
                 std::span<const Value> operands);
  bool call_back(Run& run, const syntax::Method& m, std::span<const Value> operands);
  bool repeat_callback(Run& run, std::span<const Value> operands);
  ClassId class_of_result(const syntax::Method& m);
  bool ask_for_order(Run& run);
  bool shuffle(Run& run, Location table);

  /// The value is a number, null, a string, a box or an opaque object, so its text needs no code of the program.
  bool is_leaf(const Run& run, const Value& value);
  static bool finish_step(Run& run, Value result);
  bool test_class(Run& run, ExprId at, Location object);
  bool test(Run& run, Location a, Location b, Relation holds);
  bool compare(Run& run, ExprId at, Location a, Location b);
  /// Continues with each result whose relation the two elements may have.
  bool decide(Run& run, std::size_t a, std::size_t b,
              std::initializer_list<std::pair<Relation, Value>> cases);
  /// Equal elements have one hash code. Returns false if the path rules that out.
  bool equate_hashes(Run& run, std::size_t a, std::size_t b);
  bool look_into(Run& run, Location object);
  const ClassFacts& class_of(const Run& run, Location object);
  /// The object is the obstacle of the run. Its name completes the sentence.
  bool refuse(Run& run, Rule rule, std::string_view why, Location object);

  World& world_;
  std::vector<Run>& forks_;
  std::vector<std::optional<Callee>> callees_{};  // by method
  std::vector<Value> operands_{};
  bool has_compared_ = false, has_random_numbers_ = false, has_one_bin_ = false,
       needs_one_bin_ = false;
  bool has_tested_equality_ = false, has_ordered_ = false, has_called_back_ = false;
  bool has_hashed_ = false;
};

}  // namespace heapsum::closure
