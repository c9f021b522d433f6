// SPDX-License-Identifier: Apache-2.0
// --include, --exclude and the modules of a pom leave out nothing in silence.
#include <string>

#include "../surroundings/cases.hpp"

namespace heapsum::testing::selection_test {
namespace {

class Patterns : public CopiedCases {
 public:
  void SetUp() override {
    CopiedCases::SetUp();
    write("two/Tag.java",
          "public class Tag extends Object { public static int one() { return 1; } }");
    write("two/Price.java", R"(public class Price {
  public static int share(int parts) { return 100 / (parts - 3); }
  public static int share(long parts) { return 1; }
  public static int first(java.util.List<String> all, int... more) { return 1 / more.length; }
  private static int secret(int n) { return 1 / n; }
})");
    expect("javac -g -d c two/*.java", 0);
  }
  void check(const std::string& options, int code, const std::string& words) const {
    expect("bounded check c --replay off " + options, code, words);
  }
};

TEST_F(Patterns, ParameterTypesSelectOneOverload) {
  check("--include Tag --include 'Price.share(int)'", 10, "division by zero");
  check("--include 'share(long)'", 0, "safe");
  check("--include Tag --include 'first(java.util.List<String>, int...)'", 10, "Price.first");
  check("--exclude 'Price.share(int)' --exclude first", 0, "safe");
  expect("bounded scan c --replay off --include Tag --include 'share(int)'", 10, "Price.share");
}

TEST_F(Patterns, AnIncludeThatMatchesNothingIsAnErrorWithTheNearestNames) {
  check("--include Tag --include Prcie", 2, "nearest names: Price\n");
  check("--include Tag --include Price.shaer", 2, "nearest names: Price.share\n");
  check("--include Tag --include 'share(short)'", 2, "Price.share(int), Price.share(long)\n");
  check("--include Tag --include Tag.share", 2, "nearest names: Price.share\n");
  check("--include Tag --include secret", 2, "matches no method to start in");
  expect("bounded scan c --include Tag --include Basket", 2, "the classes: Price, Tag\n");
  check("--include Tag --include 'Ta*'", 0, "safe");
  check("--include Tag --include share --exclude Price", 0, "safe");
}

TEST_F(Patterns, AnExcludeThatMatchesNothingGetsAWarning) {
  check("--exclude Price --exclude Tga", 0, "warning: --exclude 'Tga' matches no class or method");
  expect("bounded equiv c c --inputs built --exclude Prcie", 0, "nearest names: Price");
  expect(
      "bounded check c --replay off --exclude Price --exclude Tag.hashCode 2>&1 | grep -c warning",
      1, "0");
}

class Poms : public CopiedCases {
 public:
  void SetUp() override {
    CopiedCases::SetUp();
    write("app/src/main/java/App.java", "public class App { static int one() { return 1; } }");
    write("core/src/main/java/Core.java",
          "public class Core { static int of(int n) { return 8 / n; } }");
    write("core/pom.xml", "<project/>");
    expect("for m in app core; do javac -g -d $m/target/classes $m/src/main/java/*; done", 0);
  }
  void check(const std::string& pom, int code, const std::string& words) const {
    write("app/pom.xml", pom);
    expect("bounded check app --replay off", code, words);
  }
};

TEST_F(Poms, AModuleCountsHoweverItIsWritten) {
  for (const std::string inside :
       {"<modules>\r\n<module>\r\n\t../core\r\n</module></modules>",
        "<modules><module ><!-- shared --><![CDATA[../core]]></module></modules>",
        "<modules><module>..\\c&#111;re/pom.xml</module></modules>",
        "<profiles><profile><modules><module> ../core </module></modules></profile></profiles>",
        "<properties><up>..</up></properties><modules><module>${up}/core</module></modules>"})
    check("<project xmlns='urn:pom'>" + inside + "</project>", 10, "division by zero");
  expect("iconv -t UTF-16 app/pom.xml > wide; mv wide app/pom.xml; bounded check app --replay off",
         10, "division by zero");
  check("<project><modules><!-- <module>../core</module> --></modules></project>", 0, "safe");
  check("<project><name><![CDATA[<module>../core</module>]]></name></project>", 0, "safe");
}

TEST_F(Poms, OneThatCannotBeReadPreventsAPassAndHidesNoViolation) {
  check("<project><modules><module>${elsewhere}</module></modules></project>", 5, "${elsewhere}");
  check("<project><modules><module>../core</module></modules><name>", 10, "division by zero");
  check("<project><name></project>", 5, "app/pom.xml cannot be read");
  expect("bounded scan app --replay off", 5, "pom.xml cannot be read");
  expect("cd app; commit; bounded equiv --git HEAD . --replay off", 5, "pom.xml cannot be read");
  expect("cd app; sed -i s/1/2/ src/main/java/App.java; bounded equiv --git HEAD . --replay off",
         10);
}

}  // namespace
}  // namespace heapsum::testing::selection_test
