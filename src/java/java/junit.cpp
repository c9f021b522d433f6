// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/junit.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::java {

namespace {

const char* test_annotation(JUnit version) {
  return version == JUnit::four ? "org.junit.Test" : "org.junit.jupiter.api.Test";
}

/// A Unicode escape or a line break in a comment would be read as code.
std::string as_comment(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c == '\\' || c < ' ' || c > '~'; }, '?');
  return text;
}

std::string method_source(const TestMethod& test, const TestClass& in) {
  const bool is_wrapped = test.timeout_seconds > 0 && in.version == JUnit::five;
  std::string text = "\n";
  for (const std::string& line : test.comment) text += fmt::format("  // {}\n", as_comment(line));
  const bool is_imported = in.imports == TestClass::Imports::assertions_and_test;
  text += fmt::format("  @{}", is_imported ? "Test" : test_annotation(in.version));
  if (test.timeout_seconds > 0 && !is_wrapped)
    text += fmt::format("(timeout = {}000)", test.timeout_seconds);
  text += fmt::format("\n  {}void {}() throws Throwable {{\n", in.is_public ? "public " : "",
                      test.name);
  if (is_wrapped)
    text += fmt::format(
        "    org.junit.jupiter.api.Assertions.assertTimeoutPreemptively(\n"
        "        java.time.Duration.ofSeconds({}), () -> {{\n",
        test.timeout_seconds);
  for (const std::string& line : test.statements)
    text += fmt::format("{}{}\n", is_wrapped ? "      " : "    ", line);
  return text + (is_wrapped ? "    });\n  }\n" : "  }\n");
}

}  // namespace

std::string package_lines(const std::string& name) {
  const std::size_t slash = name.rfind('/');
  if (slash == std::string::npos) return {};
  return fmt::format("package {};\n\n", classfile::java_name(name.substr(0, slash)));
}

std::string source_of(const TestClass& tests) {
  std::string text = fmt::format("// {}\n{}", tests.comment, package_lines(tests.name));
  if (tests.imports != TestClass::Imports::none)
    text += fmt::format("import static org.junit.{}.*;\n\n",
                        tests.version == JUnit::four ? "Assert" : "jupiter.api.Assertions");
  if (tests.imports == TestClass::Imports::assertions_and_test)
    text += fmt::format("import {};\n\n", test_annotation(tests.version));
  if (!tests.annotation.empty()) text += tests.annotation + "\n";
  text += fmt::format("{}class {} {{{}", tests.is_public ? "public " : "",
                      tests.name.substr(tests.name.rfind('/') + 1), tests.before);
  for (const TestMethod& test : tests.tests) text += method_source(test, tests);
  return text + tests.after + "}\n";
}

}  // namespace heapsum::java
