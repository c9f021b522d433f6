// SPDX-License-Identifier: Apache-2.0
#include "contracts.hpp"

namespace heapsum::options {

void add_contracts(CLI::App& command, programs::Wanted& into) {
  using programs::Contracts;
  static const std::map<std::string, Contracts> kContracts{{"applied", Contracts::applied},
                                                           {"ignored", Contracts::ignored}};
  add_choice(command, "--contracts", into.contracts, kContracts,
             "Choose whether contracts are used (default applied)\napplied: assume the entry's "
             "precondition; assert its postcondition and the preconditions of calls\nignored: run "
             "the code alone");
  command
      .add_option("--by-contract", into.by_contract.methods,
                  "Replace each call of method m of class C by its contract; may be repeated")
      ->type_name("C.m")
      ->allow_extra_args(false);
  command.add_flag(
      "--modular", into.by_contract.every,
      "Do as --by-contract does for every method whose contract says what it modifies");
}

void add_nullable(CLI::App& command, programs::Wanted& into) {
  only_for_java(command.add_flag_callback(
                    "--nullable-by-default", [&into] { into.jml = jml::Null::by_default; },
                    "In a Java source with contracts, let a reference be null unless its "
                    "declaration says non_null"),
                into);
  only_for_java(command.add_flag_callback(
                    "--spec-java-math", [&into] { into.math = jml::Math::java; },
                    "Integer arithmetic in JML clauses wraps around as in Java; by default it is "
                    "exact"),
                into);
}

void add_weave(CLI::App& command, Weave& into) {
  command.footer(R"(Examples:
  heapsum weave Foo.java -o heapsum-tests/woven    rebuild what the tests of testgen --oracle contract call
  heapsum weave p.Foo -cp classes:specs -o woven   use the contracts of specs/p/Foo.jml

Exit codes: 0 written, 1 wrong usage, 2 the program has errors or no contracts, 6 a bug in heapsum.)");
  into.what.jml = jml::Null::by_annotation;
  command
      .add_option("PROGRAM", into.what.program, "A .java or .class file, or the name of a class")
      ->required()
      ->type_name("");
  add_text(command, "--class-path", into.what.class_path,
           "Look for classes and .jml files in these folders and jars; -cp for short", "PATH:...");
  add_text(command, "--jdk", into.what.jdk, "Compile with the JDK in DIR", "DIR");
  add_encoding(command, into.what);
  add_nullable(command, into.what);
  add_text(command, "-o,--output", into.folder,
           "Write the class files into DIR (default heapsum-tests/woven)", "DIR");
  command.add_flag("-q,--quiet", into.quiet, "Print nothing but errors");
}

void check_contracts(const programs::Wanted& what, const task::Settings& how) {
  const bool replaces = what.by_contract.every || !what.by_contract.methods.empty();
  if (!replaces) return;
  const char* flag = what.by_contract.every ? "--modular" : "--by-contract";
  const auto refuse = [&](const char* why) {
    throw CLI::ValidationError(fmt::format("{}: {}", flag, why));
  };
  if (programs::is_java(what.program) && !what.jml)
    refuse("this command reads contracts of Javalite only; use check for Java");
  if (what.contracts == programs::Contracts::ignored)
    refuse("--contracts ignored leaves no contract to use");
  if (how.mode.policy == semantics::PolicyName::concrete)
    refuse("a concrete run needs the bodies of methods");
  if (how.merge != explore::Merge::none)
    refuse("--merge cannot merge states with calls by contract");
  if (how.invariant != task::Invariant::run && how.invariant != task::Invariant::automatic)
    refuse("calls by contract need --invariant run");
}

}  // namespace heapsum::options
