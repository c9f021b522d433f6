// SPDX-License-Identifier: Apache-2.0
// Random well-typed programs. A program is a function of a list of choices: where the list ends,
// the simplest choice is taken, so that shorter lists and smaller numbers make simpler programs and
// a property test can shrink what it finds.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::generate {

/// The list of choices, read from the front; 0 forever after its end.
class Choices {
 public:
  explicit Choices(std::vector<std::uint32_t> list) : list_(std::move(list)) {}
  std::uint32_t below(std::uint32_t count) {
    return at_ < list_.size() && count > 0 ? list_[at_++] % count : 0;
  }
  template <typename T>
  const T& among(const std::vector<T>& options) {
    return options[below(static_cast<std::uint32_t>(options.size()))];
  }
  template <typename T>
  T among(std::vector<T>&& options) {
    return options[below(static_cast<std::uint32_t>(options.size()))];
  }

 private:
  std::vector<std::uint32_t> list_;
  std::size_t at_ = 0;
};

/// What the programs may contain. The core of the paper is what is left when nothing is allowed.
struct Vocabulary {
  std::uint32_t classes = 3;
  std::uint32_t fields = 3;   // of a class
  std::uint32_t methods = 2;  // of a class; the first method of the first class is the entry
  std::uint32_t depth = 6;    // of expressions
  bool integers = true;
  bool numbers = true;      // with integers: long, byte, short and char too
  bool floats = true;       // with numbers, in some programs: float and double
  bool connectives = true;  // and, or, not
  bool loops = true;
  bool assertions = true;  // assert and assume
  bool recursion = true;   // otherwise a method calls only methods declared after it
  bool hierarchy = true;   // extends, abstract, static, instanceof, cast
  bool jumps = true;       // break, continue, blocks and goto
  bool exceptions = true;  // throw and try
  bool arrays = true;      // in some programs; they need integers
  std::vector<std::string> array_types{};  // those that a program has: the generator's own
  bool objects = true;                     // Object, in some programs that have a hierarchy
  bool strings = true;                     // in some programs, with integers
  bool heaps = false;       // most programs look at the input heap, and write to it through aliases
  bool attributes = false;  // ghost, owned and unshared fields, streams, roles of methods
  bool never_as = false;  // it depends on the order of discovery, which the lazier policies change
  bool independent_iterations = false;  // the attribute, and loops that a counter decides
};

/// What the theorems are about: small programs that do much to their input heap.
Vocabulary heap_vocabulary();

/// The same choices make the same program. Names are not resolved yet: see check_types.
syntax::Program make_program(const std::vector<std::uint32_t>& choices,
                             const Vocabulary& vocabulary = {});

/// Returns a loop that walks and relinks a structure, with a few of the language's other features.
syntax::Program make_walk(const std::vector<std::uint32_t>& choices);

/// Returns a program of the seed's endless series, which is the same on every machine. The series takes turns among several
/// vocabularies, from the paper's core to the whole language.
syntax::Program program_of_series(std::uint64_t seed, std::uint64_t number);

}  // namespace heapsum::generate
