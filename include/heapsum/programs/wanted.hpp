// SPDX-License-Identifier: Apache-2.0
// What is run: a program by the name that a user gives, the method to start in, what is assumed of its input.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/jml/options.hpp>
#include <heapsum/lower/input_use.hpp>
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

struct Wanted {
  std::string
      program;  // a Javalite, .class or .java file, the name of a Java class, - for standard input
  std::string entry;                 // C.m; empty: the program's own
  std::vector<std::string> assumed;  // C.m, …: invariants, before the entry
  std::string class_path, jdk;       // of a Java program
  Purpose purpose = Purpose::run;
  std::optional<jml::Null> jml{};         // contracts in a Java source are checked
  std::vector<jml::Supposed> supposed{};  // invariants beside those of the source
  jml::Exits exits = jml::Exits::in_turn;
  jml::Math math = jml::Math::bigint;
  Contracts contracts = Contracts::applied;
  syntax::ByContract by_contract{};    // methods that are run by their contract
  std::vector<std::string> unknown{};  // p.C.m, *, …: methods of Java that answer anything
  // By abstract type of the Java runtime, the classes that unknowns are; the usual ones where nothing is said.
  std::map<std::string, std::vector<std::string>> implementations{};
  std::vector<RegionOf> regions{};
  bool is_library_raw = false;  // nothing is assumed of the Java runtime's objects in the input
  bool is_ours = false;         // the source was made here: what javac says of it is for nobody
  bool all_classes = false;     // of a file of Java, where neither an entry nor a class is named
  std::string encoding{};       // of text files without a byte order mark; empty: UTF-8
  std::vector<std::string> more{};                // further files, folders, jars and packages
  std::vector<std::string> include{}, exclude{};  // patterns of packages, classes and methods
  std::optional<syntax::Keeps> keeps{};  // the invariants of `assumed` must hold afterwards too
  std::string class_path_file{};         // has more of the class path
  Budget budget{};                       // stops javac and lowering; it has no deadline
  lower::InputUse input_use = lower::InputUse::symbolic;
  bool has_lawful_elements = false;  // --elements lawful
  /// The classes that --scope or a heap file names, as they are written. They stay inputs beside lawful elements.
  std::vector<std::string> named_classes{};
  bool assumes_tree = false;  // --assume-tree
};

/// Foo.class, Foo.java, or the name of a class, p.Foo, where there is no file of that name.
bool is_java(const std::string& program);
/// The same, or a folder, an archive, or what looks like the name of a package.
bool may_be_java(const std::string& program);

}  // namespace heapsum::programs
