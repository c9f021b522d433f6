// SPDX-License-Identifier: Apache-2.0
// An object of the input has one set of type arguments: a List<Integer> is no List<String>, and no List<List<Integer>> is its own element.
// Where the program takes an object from the input, the object notes its type; one that has noted a contrary type is in no input.
// An object that the program has made or stored is spared, because code of which javac warns may have given it any type.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "generics.hpp"
#include "program/fitting.hpp"

namespace heapsum::lower {

class Instantiations : Part {
 public:
  Instantiations(const Part& part, Generics& generics, Fitting& fitting)
      : Part(part), generics_(generics), fitting_(fitting) {}

  /// The method that takes an object of class `of`, notes that it is of the type, and gives it back.
  Member noting(const std::string& of, const Generic& type);
  /// The same for an object that the program stores.
  Member sparing(const std::string& of) { return noting(of, nullptr); }
  /// Once nothing more is reached: the bodies. Where no type is contrary they do nothing.
  void add_methods();
  /// After that: the program has a type that contradicts this one.
  [[nodiscard]] bool has_contrary(const Generic& type) const;

 private:
  struct Noted {
    Generic type;
    std::vector<std::size_t> contrary{};
  };
  std::size_t number_of(const Generic& type);
  std::string body(std::size_t type);
  std::string mark(std::size_t type);

  Generics& generics_;
  Fitting& fitting_;
  std::vector<Noted> types_{Noted{}};  // the first stands for what is stored
  std::map<std::pair<std::string, std::size_t>, std::string> noting_{};  // by class and type
};

}  // namespace heapsum::lower
