// SPDX-License-Identifier: Apache-2.0
// The methods about texts, against a virtual machine that tries all short texts.
#include <filesystem>
#include <sstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_tests.hpp"
#include "java/marked_defects.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::short_texts_test {
namespace {

class ShortTexts : public ::testing::TestWithParam<std::string> {};

/// Prints the methods of a class that fail for some arguments: texts of at most three of eight characters, and small numbers.
constexpr const char* kEnumeration = R"(import java.lang.reflect.*; import java.util.*;
class Enumeration {
  static final List<Object> TEXTS = new ArrayList<>(List.of(""));
  static boolean fails(Method m, Object[] given, int at) throws Exception {
    if (at == given.length)
      try { m.invoke(null, given); return false; } catch (InvocationTargetException e) { return true; }
    Class<?> of = m.getParameterTypes()[at];
    for (Object value : of == String.class ? TEXTS : of == int.class ? List.of(-1, 0, 1, 2, 3) : List.of('a', '1')) {
      given[at] = value;
      if (fails(m, given, at + 1)) return true;
    }
    return false;
  }
  public static void main(String[] words) throws Exception {
    for (int i = 0; TEXTS.get(i).toString().length() < 3; ++i)
      for (char c : "abB9,- \u00df".toCharArray()) TEXTS.add("" + TEXTS.get(i) + c);
    for (Method m : Class.forName(words[0]).getDeclaredMethods())
      if (!Modifier.isPrivate(m.getModifiers()) && fails(m, new Object[m.getParameterCount()], 0)) System.out.println(m.getName());
  }
})";

TEST_P(ShortTexts, WhatFailsForOneIsFound) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun java =
      shell(fmt::format("javac -g -d {0} {1} {2} && java -ea -cp {0} Enumeration {3}",
                        folder.path(), GetParam(), folder.write("Enumeration.java", kEnumeration),
                        std::filesystem::path(GetParam()).stem().string()));
  ASSERT_NE(java.out, "") << java.err;
  const Answers right = right_answers(GetParam());
  std::istringstream failing(java.out);
  for (std::string method; failing >> method;) {
    EXPECT_EQ(right.at(method).verdict, "violation") << method;
    EXPECT_EQ(
        heapsum({"check", GetParam(), "--entry", method, "--bounds", "auto", "--induction", "off"})
            .exit_code,
        10)
        << method;
  }
}

INSTANTIATE_TEST_SUITE_P(Java, ShortTexts,
                         ::testing::ValuesIn(java_sources("proofs-tests/java/strings")),
                         name_of_file);

}  // namespace
}  // namespace heapsum::testing::short_texts_test
