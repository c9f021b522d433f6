// SPDX-License-Identifier: Apache-2.0
// Where the program begins: what the entry method makes part of the program, and what runs before it. Lowering as a whole
// asks, first and last.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "generics/instantiations.hpp"
#include "made/stubs.hpp"
#include "program/kept.hpp"
#include "unknown/elements.hpp"
#include "unknown/mentioned.hpp"

namespace heapsum::lower {

class Entry : Part {
 public:
  struct Below {
    Initialisers& initialisers;
    SharedObjects& shared;
    Stubs& stubs;
    Kept& kept;
    Mentioned& mentioned;
    Generics& generics;
    Instantiations& instantiations;
    Implementations& implementations;
    LawfulElements& elements;
  };

  Entry(const Part& part, const Below& parts) : Part(part), parts_(parts) {}

  /// The method is run first, on an object of class `of`.
  void enter(syntax::Program& program, const MethodPlace& place, const std::string& of);
  /// An entry that only streams call gets only the arguments that their earlier stages let through.
  void follow_streams();
  /// A method that is asked of objects of class `of` before: "C.m", as Javalite has them.
  std::string asked(const MethodPlace& place, const std::string& of);
  [[nodiscard]] bool has_input() const { return has_input_; }
  /// An input has a type variable with a bound, after its first, that is below the class.
  [[nodiscard]] bool takes_further_bound(const std::string& target) const {
    return place_.method != nullptr && parts_.generics.takes_further_bound(place_, target);
  }
  /// Once the program has its classes and entry: a constructor is called on a new object, by a static method.
  void start_with_new(syntax::Program& program);
  /// After that: what starts empty is emptied before it.
  void start_fresh(syntax::Program& program);

 private:
  std::string start(const syntax::Program& program, syntax::Method& made);
  void note_types();
  std::string promised_of_arguments(const syntax::Method& entry);
  [[nodiscard]] bool gives_no_words() const { return !has_input_ || !asks_for_words_; }

  Below parts_;
  std::string initialises_{};  // the entry's class
  std::string streamed_{};     // a condition on the argument {0}, or empty
  MethodPlace place_{};
  std::map<std::size_t, std::pair<Generic, Member>>
      typed_{};  // by parameter: its type, and what notes it
  bool is_constructor_ = false;
  bool is_main_ = false;        // it is given words, and never null
  bool asks_for_words_ = true;  // its code does
};

}  // namespace heapsum::lower
