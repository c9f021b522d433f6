// SPDX-License-Identifier: Apache-2.0
// What is run: a program by the name that a user gives, the method to start in, what is assumed of its input.
#pragma once

#include <any>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::programs {

/// What a Java program is read for.
/// run: its output is kept.
/// judge: its output is dropped, and a path goes on behind an unsupported statement of an initializer.
enum class Purpose : std::uint8_t { run, judge };

/// What contracts in the text are for: code that runs, or nothing.
enum class Contracts : std::uint8_t { applied, ignored };

/// Objects that a field or parameter, "C.f" or "C.m.x", has from the input are in a named part of it, which shares none with
/// other parts; the elements of an array may be in another. Empty `elements`: they are where the array is.
struct RegionOf {
  std::string of, objects, elements{};
  std::optional<std::size_t> parameters{};  // how many its method has, where that is known
};

class Language;

/// What a source language other than Javalite adds to a request or to a target. Only that language reads `data`.
struct OfLanguage {
  const Language* language = nullptr;
  std::any data{};
};

struct Wanted {
  std::string
      program;  // a Javalite, .class or .java file, the name of a Java class, - for standard input
  std::string entry;                 // C.m; empty: the program's own
  std::vector<std::string> assumed;  // C.m, …: invariants, before the entry
  Purpose purpose = Purpose::run;
  Contracts contracts = Contracts::applied;
  syntax::ByContract by_contract{};  // methods that are run by their contract
  std::vector<RegionOf> regions{};
  bool is_ours = false;             // the source was made here: what javac says of it is for nobody
  std::string encoding{};           // of text files without a byte order mark; empty: UTF-8
  std::vector<std::string> more{};  // further files, folders, jars and packages
  std::optional<syntax::Keeps> keeps{};  // the invariants of `assumed` must hold afterwards too
  Budget budget{};                       // stops javac and lowering; it has no deadline
  /// The classes that --scope or a heap file names, as they are written. They stay inputs beside lawful elements.
  std::vector<std::string> named_classes{};
  bool assumes_tree = false;  // --assume-tree
  OfLanguage options{};       // without a language, only Javalite is read
  std::string question{};     // the expression of --where
};

/// Foo.class, Foo.java, or the name of a class, p.Foo, where there is no file of that name.
bool is_java(const std::string& program);
/// True if the front end of the program reads its contracts.
bool reads_contracts(const Wanted& wanted);

}  // namespace heapsum::programs
