// SPDX-License-Identifier: Apache-2.0
// The options on contracts in Java sources, and those of `heapsum weave`.
#include "../shared.hpp"

namespace heapsum::options {

void add_nullable(CLI::App& command, programs::Wanted& into) {
  only_for_java(
      command.add_flag_callback(
          "--nullable-by-default", [&into] { java_options(into).jml = jml::Null::by_default; },
          "In a Java source with contracts, let a reference be null unless its "
          "declaration says non_null"),
      into);
  only_for_java(command.add_flag_callback(
                    "--spec-java-math", [&into] { java_options(into).math = jml::Math::java; },
                    "Integer arithmetic in JML clauses wraps around as in Java; by default it is "
                    "exact"),
                into);
}

void add_weave(CLI::App& command, Weave& into) {
  command.footer(R"(Examples:
  heapsum weave Foo.java -o heapsum-tests/woven    rebuild what the tests of testgen --oracle contract call
  heapsum weave p.Foo -cp classes:specs -o woven   use the contracts of specs/p/Foo.jml

Exit codes: 0 written, 1 wrong usage, 2 the program has errors or no contracts, 6 a bug in heapsum.)");
  java_options(into.what).jml = jml::Null::by_annotation;
  command
      .add_option("PROGRAM", into.what.program, "A .java or .class file, or the name of a class")
      ->required()
      ->type_name("");
  command
      .add_option("--class-path", java_options(into.what).class_path,
                  "Look for classes and .jml files in these folders and jars; -cp for short")
      ->type_name("PATH:...");
  add_text(command, "--jdk", java_options(into.what).jdk, "Compile with the JDK in DIR", "DIR");
  add_encoding(command, into.what);
  add_nullable(command, into.what);
  add_text(command, "-o,--output", into.folder,
           "Write the class files into DIR (default heapsum-tests/woven)", "DIR");
  command.add_flag("-q,--quiet", into.quiet, "Print nothing but errors");
}

}  // namespace heapsum::options
