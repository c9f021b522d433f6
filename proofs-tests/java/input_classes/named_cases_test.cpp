// SPDX-License-Identifier: Apache-2.0
// The verdicts that depend on the classes of the input. Each method in cases/ has its verdict in its name.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "../contracts/verdicts.hpp"

namespace heapsum::testing::named_cases_test {
namespace {

std::string case_source(const std::string& name) {
  return content(root() / "proofs-tests/java/input_classes/cases" / (name + ".java"));
}

nlohmann::json checked_case(const std::string& name) {
  return checked_java(case_source(name), {"--class", name, "--accept", "k,unwind,arrays",
                                          "--timeout", "0", "--max-work", "4000000"});
}

void expect_open_because(const nlohmann::json& found, const std::vector<std::string>& reasons) {
  for (const nlohmann::json& m : found["methods"]) {
    if (m["verdict"] != "inconclusive") continue;
    EXPECT_TRUE(std::ranges::any_of(reasons, [&](const std::string& words) {
      return m["reasons"].dump().contains(words);
    })) << m.dump(1);
  }
}

TEST(ProgramClasses, AClassThatOnlyASignatureNamesIsAnInput) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_case("Declared"), 8);
}

TEST(ProgramClasses, AnElementHasItsDeclaredClassWithoutACast) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_case("Typed"), 8);
}

TEST(ProgramClasses, AnElementThatRawTypesMayHaveStoredHasAnyClass) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_case("Polluted"), 8);
}

TEST(ProgramClasses, AnUnmodelledCollectionIsADoubtOnlyForCodeThatCanNoticeIt) {
  HS_NEEDS_JDK();
  const auto found = checked_case("Unnoticed");
  expect_named_verdicts(found, 14);
  expect_open_because(found, {"may hold a view or an immutable collection"});
}

TEST(ProgramClasses, ReadingAnImmutableCollectionOrAWrapperIsNoDoubt) {
  HS_NEEDS_JDK();
  const auto found = checked_case("ReadOnly");
  expect_named_verdicts(found, 17);
  expect_open_because(found, {"may hold a view or an immutable collection"});
}

TEST(ProgramClasses, InheritedElementsAreADoubtOnlyForCodeThatCanGetAtThem) {
  HS_NEEDS_JDK();
  const auto found = checked_case("Heirs");
  expect_named_verdicts(found, 17);
  expect_open_because(found, {"may hold a view or an immutable collection"});
}

TEST(ProgramClasses, ReadingAViewIsNoDoubtWhileItsSourceStaysAsItIs) {
  HS_NEEDS_JDK();
  const auto found = checked_case("LiveViews");
  expect_named_verdicts(found, 15);
  expect_open_because(found, {"may hold a view or an immutable collection"});
}

TEST(ProgramClasses, AFieldOfASingletonMayHoldTheWrapperThatACallLeft) {
  HS_NEEDS_JDK();
  const auto found = checked_case("Singletons");
  expect_named_verdicts(found, 7);
  EXPECT_EQ(std::ranges::count_if(found["unconfirmed"],
                                  [](const nlohmann::json& defect) {
                                    return defect.dump().contains("UnsupportedOperationException");
                                  }),
            3)
      << found["unconfirmed"].dump(1);
}

TEST(ProgramClasses, AnOwnImplementationDoesNotStandForAStoredFunctionOfTheJdk) {
  HS_NEEDS_JDK();
  const auto found = checked_case("Functions");
  expect_named_verdicts(found, 10);
  expect_open_because(found, {" on a java.util.", "a lambda of Functions.choose may hold"});
}

TEST(ProgramClasses, AChangingFieldOfAnEnumHoldsWhatTheProgramStores) {
  HS_NEEDS_JDK();
  const auto found = checked_case("Constants");
  expect_named_verdicts(found, 6);
  expect_open_because(found, {"may hold a view or an immutable collection"});
}

TEST(ProgramClasses, APrivateFieldHasOnlyTheClassesThatFlowThere) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_case("Closed"), 14);
}

TEST(ModelledStrings, OfBuffersAndAssertionErrorsAreThoseOfTheJdk) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_case("Messages"), 9);
}

// Whether a lambda is an entry does not depend on the work, so little of it is enough.
TEST(UsualIdioms, NoneOfTheirLambdasIsCheckedWithArgumentsThatItNeverGets) {
  HS_NEEDS_JDK();
  const ToolRun run = heapsum({"check", "proofs-tests/java/input_classes/cases/Idioms.java",
                               "--report", "json", "--timeout", "0", "--max-work", "600000"});
  const auto found = nlohmann::json::parse(run.out);
  EXPECT_EQ(found["methods"].size(),
            45U);  // with the constructor, and four lambdas of returned streams
  for (const nlohmann::json& m : found["methods"])
    EXPECT_NE(m["verdict"], "violation") << m["entry"];
}

TEST(UsualIdioms, ALambdaOfAReturnedStreamGetsWhatTheEarlierStagesLetThrough) {
  HS_NEEDS_JDK();
  const ToolRun run =
      heapsum({"check", "proofs-tests/java/input_classes/cases/Pipes.java", "--report", "json",
               "--accept", "k,unwind,arrays", "--timeout", "0", "--max-work", "1500000"});
  const auto found = nlohmann::json::parse(run.out);
  std::multiset<std::string> failing, wrong;
  for (const nlohmann::json& m : found["methods"]) {
    const std::string entry = m["entry"];
    if (entry.ends_with("Wrong")) wrong.insert("Pipes.lambda$" + entry.substr(entry.find('.') + 1));
    if (m["verdict"] == "violation") failing.insert(entry.substr(0, entry.rfind('$')));
    EXPECT_NE(m["verdict"], "inconclusive") << m.dump(1);
  }
  EXPECT_EQ(wrong.size(), 11U);
  EXPECT_EQ(failing, wrong);
}

TEST(UsualIdioms, ALambdaOfAReturnedStreamFailsIfDrainingTheStreamDoes) {
  HS_NEEDS_JDK();
  const auto found = checked_java(R"(import java.util.stream.IntStream;
class T {
  static IntStream shares() { return IntStream.range(0, 3).map(d -> 100 / d); }
})",
                                  {"--replay", "off"});
  EXPECT_EQ(found["verdict"], "violation");
  EXPECT_EQ(found["methods"].back()["entry"], "T.lambda$shares$0");
}

TEST(UsualIdioms, ALambdaThatACallerGetsFromACollectionIsStillChecked) {
  HS_NEEDS_JDK();
  const auto found = checked_java(R"(import java.util.*;
import java.util.function.*;
class T {
  static IntUnaryOperator listed() { return List.<IntUnaryOperator>of(n -> 1 / n).iterator().next(); }
  static IntUnaryOperator added() {
    List<IntUnaryOperator> all = new ArrayList<>();
    all.add(n -> 2 / n);
    return all.get(0);
  }
})",
                                  {"--replay", "off"});
  EXPECT_EQ(found["defects"].size(), 2U) << found["methods"].dump(1);
}

/// Returns the rows of T's order that are not safe, each with its verdict.
std::string broken_order(const std::string& supertypes, const std::string& subject) {
  const ScratchFolder folder;
  folder.write("Case.java", supertypes);
  const ToolRun run =
      heapsum({"check", folder.write("T.java", subject), "-cp", folder.path(), "--property", "laws",
               "--report", "json", "--timeout", "0", "--max-work", "2000000"});
  const auto found = nlohmann::json::parse(run.out);
  std::string all;
  for (const nlohmann::json& m : found["methods"])
    if (m["verdict"] != "safe")
      all += m["entry"].get<std::string>() + ": " + m["verdict"].get<std::string>() + "\n";
  return all;
}

constexpr const char* kCase = R"(class Case implements Comparable<Case> {
  int due;
  public int compareTo(Case o) { return Integer.compare(due, o.due); }
})";

TEST(OrderOfASubclass, MustAgreeWithThatOfItsSuperclass) {
  HS_NEEDS_JDK();
  EXPECT_EQ(broken_order(kCase, R"(class T extends Case {
  int rank;
  public int compareTo(Case o) { return due == o.due && o instanceof T t ? Integer.compare(rank, t.rank) : super.compareTo(o); }
})"),
            "T.compareTo (order law, transitive): violation\n");
  EXPECT_EQ(
      broken_order(
          kCase,
          "class T extends Case { public int compareTo(Case o) { return super.compareTo(o); } }"),
      "");
}

TEST(OrderOfASubclass, MustAgreeWithThatOfAnotherClassOfItsInterface) {
  HS_NEEDS_JDK();
  const std::string broken = broken_order(R"(interface Case extends Comparable<Case> {
  class Urgent implements Case { public int compareTo(Case o) { return o instanceof Urgent ? 0 : -1; } }
})",
                                          "class T implements Case { public int compareTo(Case o) "
                                          "{ return o instanceof T ? 0 : -1; } }");
  EXPECT_NE(broken.find("T.compareTo (order law, antisymmetric): violation"), std::string::npos)
      << broken;
}

}  // namespace
}  // namespace heapsum::testing::named_cases_test
