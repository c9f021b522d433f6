// SPDX-License-Identifier: Apache-2.0
#include "contracts.hpp"

namespace heapsum::options {

void add_contracts(CLI::App& command, programs::Wanted& into) {
  using programs::Contracts;
  static const std::map<std::string, Contracts> kContracts{{"applied", Contracts::applied},
                                                           {"ignored", Contracts::ignored}};
  add_choice(command, "--contracts", into.contracts, kContracts,
             "What contracts are for (default applied)\napplied: what the entry requires is "
             "assumed, what it promises and what calls require is asserted\nignored: nothing");
  command
      .add_option("--by-contract", into.by_contract.methods,
                  "Run method m of class C by its contract wherever it is called; may be repeated")
      ->type_name("C.m")
      ->allow_extra_args(false);
  command.add_flag("--modular", into.by_contract.every,
                   "The same for each method whose contract says what it modifies");
}

void add_nullable(CLI::App& command, programs::Wanted& into) {
  only_for_java(command.add_flag_callback(
                    "--nullable-by-default", [&into] { into.jml = jml::Null::by_default; },
                    "Where a Java source has contracts: a reference may be null unless its "
                    "declaration says non_null"),
                into);
}

void add_weave(CLI::App& command, Weave& into) {
  command.footer(R"(Examples:
  heapsum weave Foo.java -o heapsum-tests/woven    after a change to Foo, for the tests of testgen --oracle contract
  heapsum weave p.Foo -cp classes:specs -o woven   with the contracts of specs/p/Foo.jml

Exit codes: 0 written, 1 wrong usage, 2 the program has errors or no contracts, 6 a bug in heapsum.)");
  into.what.jml = jml::Null::by_annotation;
  command
      .add_option("PROGRAM", into.what.program, "A .java or .class file, or the name of a class")
      ->required()
      ->type_name("");
  add_text(command, "--class-path", into.what.class_path,
           "Directories and jars with classes and .jml files; -cp for short", "PATH:...");
  add_text(command, "--jdk", into.what.jdk, "The JDK that compiles it", "DIR");
  add_encoding(command, into.what);
  add_nullable(command, into.what);
  add_text(command, "-o,--output", into.folder,
           "Write the class files into DIR (default heapsum-tests/woven)", "DIR");
}

void check_contracts(const programs::Wanted& what, const task::Settings& how) {
  const bool replaces = what.by_contract.every || !what.by_contract.methods.empty();
  if (!replaces) return;
  const char* flag = what.by_contract.every ? "--modular" : "--by-contract";
  const auto refuse = [&](const char* why) {
    throw CLI::ValidationError(fmt::format("{}: {}", flag, why));
  };
  if (programs::is_java(what.program) && !what.jml)
    refuse("is for Javalite here; of Java, check reads contracts");
  if (what.contracts == programs::Contracts::ignored) refuse("--contracts ignored leaves none");
  if (how.mode.policy == semantics::PolicyName::concrete)
    refuse("a concrete run needs the bodies of methods");
  if (how.merge != explore::Merge::none) refuse("--merge does not join states with such calls");
  if (how.invariant != task::Invariant::run)
    refuse("--invariant other than run does not look behind such calls");
}

}  // namespace heapsum::options
