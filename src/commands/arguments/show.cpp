// SPDX-License-Identifier: Apache-2.0
#include "shared.hpp"

#include <algorithm>

#include <heapsum/options/common.hpp>

namespace heapsum::options {

namespace {

constexpr const char* kShowExamples = R"(Examples:
  heapsum show build/classes/List.class            show one file
  heapsum show p.List -cp build/classes:lib/b.jar  look the class up on the class path
  heapsum show java.util.HashMap                   show a class of the JDK

Exit codes: 0 shown, 1 wrong usage, 2 there is no such class or it cannot be read, 6 a bug in heapsum.)";

constexpr const char* kLibraryExamples = R"(Examples:
  heapsum java-library lib                         write lib/heapsum/Any.java and lib/heapsum-any.jar
  javac -cp lib/heapsum-any.jar -d out Main.java   compile a program that asks for symbolic values
  heapsum check out/Main.class -cp out             check it; this needs no jar

Exit codes: 0 written, 1 wrong usage, 2 it cannot be compiled or written, 6 a bug in heapsum.)";

}  // namespace

void add_java_library(CLI::App& command, JavaLibrary& into) {
  command.footer(kLibraryExamples);
  command
      .add_option("FOLDER", into.folder,
                  "The folder for the source and the jar; it is created if necessary")
      ->required()
      ->type_name("");
  add_text(command, "--jdk", into.jdk, "Compile with the JDK in DIR", "DIR");
  command.add_flag("-q,--quiet", into.quiet, "Print nothing but errors");
}

void add_show(CLI::App& show, Show& into) {
  show.footer(kShowExamples);
  show.add_option("CLASS", into.subject, "A .class file, or the name of a class")
      ->required()
      ->type_name("");
  CLI::Option* class_path = show.add_option("--class-path", into.class_path,
                                            "Look for classes in these folders, jars and jmods "
                                            "(default: the working directory); -cp for short")
                                ->type_name("PATH:...");
  CLI::Option* jdk =
      add_text(show, "--jdk", into.jdk,
               "Use the JDK in DIR (default: JAVA_HOME, or that of java on PATH)", "DIR");
  for (CLI::Option* option : {class_path, jdk})
    refuse_if(option, [&into] {
      return into.is_file() ? fmt::format(
                                  "it says where classes are looked up, and {} is a file\n"
                                  "  hint: show also takes the name of a class, such as p.C",
                                  into.subject)
                            : std::string();
    });
  add_output(show, into.output);
}

}  // namespace heapsum::options
