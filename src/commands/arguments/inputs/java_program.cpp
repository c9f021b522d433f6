// SPDX-License-Identifier: Apache-2.0
// Where a Java program has its classes, and what is said of them.
#include "../shared.hpp"
#include "project.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kJavaHint =
    "  hint: a Java program is a .class or .java file, or the name of a class, such as p.Main";

void read_implementations(const std::vector<std::string>& all, programs::Wanted& into) {
  for (const std::string& given : all) {
    const std::size_t equals = given.find('=');
    std::vector<std::string> classes;
    if (equals != std::string::npos) classes = CLI::detail::split(given.substr(equals + 1), ',');
    if (equals == 0 || classes.empty() || std::ranges::count(classes, std::string()) > 0)
      throw CLI::ValidationError(
          fmt::format("--implementation: '{}' is not of the form TYPE=CLASS,...", given));
    java_options(into).implementations[given.substr(0, equals)] = std::move(classes);
  }
}

void note_named_classes(const CLI::App& command, programs::Wanted& into) {
  if (const CLI::Option* scope = command.get_option_no_throw("--scope"))
    for (const std::string& given : scope->results())
      into.named_classes.push_back(given.substr(0, given.find('=')));
}

void add_elements(CLI::App& command, programs::Wanted& into) {
  static const std::map<std::string, bool> kElements{{"any", false}, {"lawful", true}};
  add_choice(command, "--elements", java_options(into).has_lawful_elements, kElements,
             "With lawful, assume that an element of a type variable is an opaque object with a "
             "consistent order, equality and hash (default any; lawful with --keeps)");
  CLI::Option* elements = command.get_option("--elements");
  only_for_java(elements, into);
  elements->each([&command, &into](const std::string&) { note_named_classes(command, into); });
}

}  // namespace

void use_lawful_elements(const CLI::App& command, programs::Wanted& into) {
  java_options(into).has_lawful_elements = true;
  note_named_classes(command, into);
}

void add_program(CLI::App& command, programs::Wanted& into) {
  add_source(command, into);
  add_entry(command, into);
}

void add_source(CLI::App& command, programs::Wanted& into) {
  add_file(command, into);
  CLI::Option* class_path =
      command.add_option("--class-path", java_options(into).class_path,
                         "Look for further classes of a Java program in these folders and jars, as "
                         "java does; DIR/* stands for the jars in DIR; -cp for short");
  only_for_java(class_path->type_name("PATH:..."), into);
  CLI::Option* jdk = add_text(command, "--jdk", java_options(into).jdk,
                              "Use the JDK in DIR (default: JAVA_HOME, or that of java "
                              "on PATH)",
                              "DIR");
  only_for_java(jdk, into);
  CLI::Option* unknown = command.add_option("--unknown", java_options(into).unknown,
                                            "Let the Java method p.C.m return a symbolic value; * "
                                            "in the name matches anything; may be repeated");
  only_for_java(unknown->type_name("p.C.m")->allow_extra_args(false), into);
  CLI::Option* implementation = command.add_option_function<std::vector<std::string>>(
      "--implementation",
      [&into](const std::vector<std::string>& all) { read_implementations(all, into); },
      "Let inputs whose type is this interface or abstract class of the JDK have these classes "
      "(default: the usual ones, such as List=ArrayList,LinkedList); may be repeated");
  only_for_java(implementation->type_name("TYPE=CLASS,...")->allow_extra_args(false), into);
  add_elements(command, into);
  only_for_java(
      command.add_flag("--raw-library", java_options(into).is_library_raw,
                       "Assume no class invariants of JDK collections in the input. Their fields "
                       "may then hold anything, such as a size larger than the array"),
      into);
}

void add_project(CLI::App& command, programs::Wanted& into) {
  command.get_option("PROGRAM")->description(
      "A Javalite or .rkt file, or - for standard input; or Java: a .java or .class file, a folder "
      "of these, a jar, the name of a class or package, or the root of a built Maven or Gradle "
      "project");
  command
      .add_option_function<std::vector<std::string>>(
          "MORE",
          [&into, &command](const std::vector<std::string>& all) {
            // These may be the values of an unknown option, which is reported later.
            if (!programs::may_be_java(into.program) && command.remaining().empty())
              throw CLI::ValidationError(fmt::format("{} is one argument too many", all.front()));
            into.more = all;
          },
          "Further Java files, folders, jars, classes and packages")
      ->type_name("");
  const auto add_patterns = [&](const char* name, std::vector<std::string>& all, const char* text) {
    only_for_java(
        command.add_option(name, all, text)->type_name("PATTERN")->allow_extra_args(false), into);
  };
  add_patterns("--include", java_options(into).include,
               "Take only the packages, classes or methods that match, such as shop.cart, Price or "
               "'Price.add*'; may be repeated");
  add_patterns("--exclude", java_options(into).exclude,
               "Leave out the packages, classes or methods that match; may be repeated");
  only_for_java(add_text(command, "--class-path-file", java_options(into).class_path_file,
                         "Add the entries in FILE to the class path; colons or line breaks "
                         "separate them",
                         "FILE"),
                into);
}

void only_for_java(CLI::Option* option, const programs::Wanted& what) {
  refuse_if(option, [&what] {
    if (programs::may_be_java(what.program)) return std::string();
    return fmt::format("applies only to Java programs, and {} is not one\n{}", what.program,
                       kJavaHint);
  });
}

}  // namespace heapsum::options
