// SPDX-License-Identifier: Apache-2.0
// The options that only Java has, as a part of what is wanted.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/jml/options.hpp>
#include <heapsum/lower/input_use.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

struct JavaOptions {
  std::string class_path{}, jdk{};
  std::string class_path_file{};          // has more of the class path
  std::optional<jml::Null> jml{};         // contracts in a Java source are checked
  std::vector<jml::Supposed> supposed{};  // invariants beside those of the source
  jml::Exits exits = jml::Exits::in_turn;
  jml::Math math = jml::Math::bigint;
  std::vector<std::string> unknown{};  // p.C.m, *, …: methods of Java that answer anything
  // By abstract type of the Java runtime, the classes that unknowns are; the usual ones where nothing is said.
  std::map<std::string, std::vector<std::string>> implementations{};
  bool is_library_raw = false;  // nothing is assumed of the Java runtime's objects in the input
  bool all_classes = false;     // of a file of Java, where neither an entry nor a class is named
  std::vector<std::string> include{}, exclude{};  // patterns of packages, classes and methods
  lower::InputUse input_use = lower::InputUse::symbolic;
  bool has_lawful_elements = false;   // --elements lawful
  std::optional<jml::Asked> asked{};  // Wanted::question is woven into the source, and no contract
};

/// Lets the program be Java, with the default options. Options that it has already stay.
void use_java(Wanted& wanted);

/// Returns the defaults unless use_java was called.
const JavaOptions& java_options(const Wanted& wanted);
/// Calls use_java first.
JavaOptions& java_options(Wanted& wanted);

/// As is_java, and also true for a folder, an archive, or what looks like the name of a package.
bool may_be_java(const std::string& program);

/// Returns the name of a file's copy, where `root` stands for / and the working directory is the copy of the original one.
std::string in_copy(const std::string& name, const std::string& root);
/// The same for a program, with InputFiles::class_path.
Wanted in_copy(Wanted wanted, const std::string& class_path, const std::string& root);

}  // namespace heapsum::programs
