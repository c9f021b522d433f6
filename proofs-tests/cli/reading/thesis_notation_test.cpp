// SPDX-License-Identifier: Apache-2.0
// The notation of the thesis, and programs that rely on its model having no types.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "folder.hpp"

namespace heapsum::testing::thesis_notation_test {
namespace {

ToolRun on(const std::string& program, const std::string& command) {
  const InputFolder folder;
  folder.write("p.javalite", program);
  return folder.run("heapsum " + command + " p.javalite");
}

constexpr auto kAnimals = R"((class Animal extends Object () ())
  (class Cat extends Animal ([bool fed]) ((bool purrs ([bool now]) now)))
  (class Dog extends Animal ([bool fed] [bool walked]) ((bool purrs ([bool now]) false)))
  (class Fish extends Animal () ()))";

/// The body of Main.run begins at 6:1.
std::string main_with(const std::string& body, const std::string& methods = {}) {
  return std::string("((") + kAnimals +
         "\n(class Main extends Object ([Cat cat] [bool flag] [unit nothing]) ((bool run ()\n" +
         body + ")\n" + methods + "))) (Main run))";
}

ToolRun concretely(const std::string& body, const std::string& methods = {}) {
  return on(main_with(body, methods), "run --mode concrete");
}

constexpr auto kThesisStack = R"((((class Link extends Object ([Link below]) ())
  (class Stack extends Object ([Link top])
    ((unit put ([Link l]) (begin (l $ below := (this $ top)) (this $ top := l) unit))
     (bool under ([Link a] [Link b])
       (begin #;(this @ put (b)) #| nested #| comment |# ) |#
         (if (a == null) unit else (this @ put (a)))
         (if ((this $ top) == null) false else (((this $ top) $ below) == b)))))))
 (Stack under)))";

constexpr auto kPaperStack = R"((((class Link ([Link below]) ())
  (class Stack ([Link top])
    ((bool put [Link l] (begin (l $ below := (this $ top)) (this $ top := l) true))
     (bool under [Link a] [Link b]
       (begin
         (if (a = null) true else (this @ put a))
         (if ((this $ top) = null) false else (((this $ top) $ below) = b)))))))
 (Stack under)))";

TEST(ThesisNotation, AProgramHasThePathsThatItHasInThePapersNotation) {
  for (const std::string mode : {"summary", "lazy"}) {
    const ToolRun thesis = on(kThesisStack, "run -q --mode " + mode);
    EXPECT_TRUE(ends(thesis, 0, "complete paths"));
    EXPECT_EQ(thesis.out, on(kPaperStack, "run -q --mode " + mode).out);
    EXPECT_EQ(thesis.err, "");
  }
  EXPECT_TRUE(ends(on(kThesisStack, "diff --k 2"), 0, "every step"));
}

TEST(ThesisNotation, AFileIsInOneNotation) {
  EXPECT_TRUE(ends(concretely("true", "(bool other [bool b] b)"), 2,
                   "7:7: error: this method has no parameter list, but the one in line 2 has one"));
  EXPECT_TRUE(ends(on("(((class C () ((bool a true)\n(bool b () true)))) (C a))", "run"), 2,
                   "2:7: error: this method has a parameter list"));
  EXPECT_TRUE(ends(concretely("(this @ run)"), 2, "with the arguments in a list"));
}

TEST(ThesisNotation, InThePapersNotationUnitIsAName) {
  EXPECT_TRUE(ends(on("(((class C () ((bool m (var bool unit := true in unit))))) (C m))",
                      "run --mode concrete"),
                   0, "returned true"));
}

TEST(ThesisNotation, ACommentThatIsNotClosedIsRefusedWhereItOpens) {
  EXPECT_TRUE(ends(concretely("#| #| |# true"), 2, "6:1: error: the comment is never closed"));
  EXPECT_TRUE(ends(concretely("(begin true #;)"), 2, "6:13: error: nothing follows '#;'"));
  EXPECT_TRUE(ends(concretely("(begin true #; #; false false)"), 0, "returned true"));
}

TEST(ThesisNotation, AMethodMayHaveANameThatOnlyAnExtensionReserves) {
  EXPECT_TRUE(ends(concretely("(this @ not (false))", "(bool not ([bool b]) (b == false))"), 0,
                   "returned true"));
}

TEST(DroppedValues, TheBranchesOfAnIfNeedNoCommonType) {
  const std::string program = R"((((class Jar ([Jar lid])
    ((bool close [Jar j] (begin (if (j = null) false else (this $ lid := j)) true)))))
    (Jar close)))";
  EXPECT_TRUE(ends(on(program, "run -q"), 0, "2 complete paths"));
  EXPECT_TRUE(ends(on(program, "run -q --merge all"), 0, "complete path"));
}

TEST(DroppedValues, ThatHoldsAtTheEndOfADroppedExpressionAndNotOfAUsedOne) {
  const auto body = [](const std::string& e) {
    return on("(((class C () ((bool m [bool b] " + e + ")))) (C m))", "run -q");
  };
  const std::string mixed = "(var C c := this in (begin b (if b 1 else (if b c else b))))";
  EXPECT_TRUE(ends(body("(begin " + mixed + " b)"), 0, "2 complete paths"));
  EXPECT_TRUE(ends(body("(while false " + mixed + ")"), 0, "1 complete path"));
  EXPECT_TRUE(ends(body(mixed), 2, "nothing in common"));
}

std::string with_animal(const std::string& made, const std::string& e) {
  return "(var Animal a := (Animal (new " + made + ")) in\n" + e + ")";
}

TEST(UntypedPrograms, ACallRunsTheMethodOfTheSubclass) {
  const ToolRun cat = concretely(with_animal("Cat", "(a @ purrs (true))"));
  EXPECT_TRUE(ends(cat, 0, "returned true"));
  EXPECT_TRUE(says(cat, "7:1: warning: class Animal leaves the method 'purrs' to its subclasses"));
  EXPECT_TRUE(ends(concretely(with_animal("Dog", "(a @ purrs (true))")), 0, "returned false"));
}

TEST(UntypedPrograms, AFieldIsThatOfTheSubclass) {
  for (const std::string made : {"Cat", "Dog"})
    EXPECT_TRUE(ends(concretely(with_animal(made, "(begin (a $ fed := true) (if (a $ fed) ((" +
                                                      made + " a) $ fed) else false))")),
                     0, "returned true"));
  EXPECT_TRUE(ends(concretely(with_animal("Dog", "(begin (a $ walked := true) (a $ walked))")), 0,
                   "returned true"));
}

TEST(UntypedPrograms, AnObjectWithoutTheMemberEndsThePathAtTheAccess) {
  for (const std::string access : {"(a @ purrs (true))", "(a $ fed)", "(a $ fed := true)",
                                   "(a $ walked)", "(a @ run ())", "(a $ flag := true)"})
    EXPECT_TRUE(ends(concretely(with_animal("Fish", access)), 0, "class cast failure at 7:1"))
        << access;
}

TEST(UntypedPrograms, AnUnknownObjectHasAPathForEachWayInWhichTheCallEnds) {
  const std::string program = main_with("true", "(bool ask ([Animal a]) (a @ purrs (true)))");
  const ToolRun run = on(program, "run --entry ask");
  for (const char* outcome : {"returned true", "returned false", "null dereference at 7:24",
                              "class cast failure at 7:24"})
    EXPECT_TRUE(ends(run, 0, outcome));
  EXPECT_TRUE(ends(on(program, "diff --entry ask"), 0, "every step"));
  EXPECT_TRUE(ends(on(program, "check --entry ask"), 10, "class cast failure: (a @ purrs true)"));
  EXPECT_TRUE(ends(on(program, "testgen --entry ask"), 0, "p-tests.javalite"));
}

TEST(UntypedPrograms, AResultHasTheTypeOfItsBody) {
  const ToolRun run = concretely("((this @ self ()) == this)", "(bool self () this)");
  EXPECT_TRUE(ends(run, 0, "returned true"));
  EXPECT_TRUE(says(run, "7:2: warning: 'self' is declared as bool, but returns Main"));
  EXPECT_TRUE(ends(concretely("(this @ set ())", "(unit set () (this $ flag := true))"), 0,
                   "returned true"));
}

TEST(UntypedPrograms, AResultThatNobodyUsesMayBeOfSeveralSorts) {
  EXPECT_TRUE(ends(concretely("(begin (this @ set (true)) (this @ set (false)) (this $ flag))",
                              "(Cat set ([bool b]) (if b (this $ flag := b) else (new Cat)))"),
                   0, "returned true"));
}

TEST(UntypedPrograms, AVariableOrFieldHoldsWhatIsPutThere) {
  EXPECT_TRUE(
      ends(concretely("(var Cat c := (new Cat) in (begin (c := (new Dog)) (this $ cat := c) "
                      "((this $ cat) instanceof Dog)))"),
           0, "returned true"));
  const ToolRun misspelt = concretely("(var Animl a := (new Cat) in (a @ purrs (true)))");
  EXPECT_TRUE(ends(misspelt, 0, "returned true"));
  EXPECT_TRUE(says(misspelt, "6:6: warning: no class 'Animl'"));
  EXPECT_TRUE(says(misspelt, "did you mean 'Animal'?"));
}

TEST(UntypedPrograms, OnlyTrueTakesTheFirstBranch) {
  EXPECT_TRUE(
      ends(concretely("(if this false else (if unit false else true))"), 0, "returned true"));
}

TEST(UntypedPrograms, UnitIsEqualToItselfAlone) {
  EXPECT_TRUE(ends(concretely("((this $ nothing) == unit)"), 0, "returned true"));
  EXPECT_TRUE(ends(on(main_with("((this $ nothing) == unit)"), "run -q"), 0, "1 complete path"));
  for (const std::string other : {"null", "false", "this"})
    EXPECT_TRUE(ends(concretely("(unit == " + other + ")"), 0, "returned false")) << other;
}

TEST(UntypedPrograms, AnAccessToWhatIsNotAnObjectEndsThePath) {
  const std::string either = "(Cat either ([bool b]) (if b (new Cat) else false))";
  EXPECT_TRUE(
      ends(concretely("((this @ either (true)) @ purrs (true))", either), 0, "returned true"));
  EXPECT_TRUE(
      ends(concretely("((this @ either (false)) $ fed)", either), 0, "null dereference at 6:1"));
  EXPECT_TRUE(ends(concretely("(true $ fed)"), 0, "null dereference at 6:1"));
  EXPECT_TRUE(ends(concretely("((Cat true) == null)"), 0, "null dereference at 6:7"));
}

TEST(UntypedPrograms, AVariableAfterItsScopeEndsOnlyThePathsThatReachIt) {
  const std::string ended = "(begin (var Cat c := null in c)\n(if ";
  EXPECT_TRUE(ends(concretely(ended + "false (c == null) else true))"), 0, "returned true"));
  for (const char* use : {"c", "(c := null)", "(c $ fed := true)"})
    EXPECT_TRUE(ends(concretely(fmt::format("{}true {} else true))", ended, use)), 0,
                     "null dereference at 7:10"))
        << use;
  EXPECT_TRUE(ends(concretely(ended + "true d else true))"), 2, "no variable 'd'"));
}

TEST(UntypedPrograms, AValueThatCannotBeKeptIsUnsupportedAndNeverSafe) {
  const std::string program = main_with("(begin (this $ cat := true) ((this $ cat) == null))");
  EXPECT_TRUE(says(on(program, "run --mode concrete"), "unsupported at 6:23"));
  EXPECT_EQ(on(program, "check --entry run").exit_code, 5);
}

TEST(UntypedPrograms, UndeclaredClassesAndMembersAreErrors) {
  for (const std::string body : {"((new Bird) == null)", "((Bird this) == null)"})
    EXPECT_TRUE(ends(concretely(body), 2, "error: no class 'Bird'")) << body;
  EXPECT_TRUE(
      ends(concretely("true", "(bool m ([Bird b]) true)"), 2, "7:11: error: no class 'Bird'"));
  EXPECT_TRUE(ends(concretely("(this $ flg)"), 2, "did you mean 'flag'?"));
}

constexpr auto kTwoClasses = R"((((class A ([bool on]) ((bool ok (this $ on)) (bool both true)
                                                      (bool get (this $ on))))
  (class B () ((bool both false) (int only 7)))) (A get)))";

TEST(BareMethodNames, TheyMeanTheOneClassThatHasTheMethod) {
  EXPECT_TRUE(ends(on(kTwoClasses, "run --entry only"), 0, "B.only in"));
  const ToolRun assumed = on(kTwoClasses, "run --assume-method ok --format json");
  EXPECT_EQ(assumed.exit_code, 0);
  EXPECT_EQ(nlohmann::json::parse(assumed.out)["paths"],
            nlohmann::json::parse(
                on(kTwoClasses, "run --assume-method A.ok --format json").out)["paths"]);
  EXPECT_TRUE(ends(on(kTwoClasses, "check --assume-method ok"), 0, "safe"));
}

TEST(BareMethodNames, OneThatSeveralClassesHaveOrNoneIsRefused) {
  for (const std::string option : {"--entry", "--assume-method"})
    EXPECT_TRUE(
        ends(on(kTwoClasses, "run " + option + " both"), 2, "name one of them: A.both, B.both"));
  EXPECT_TRUE(ends(on(kTwoClasses, "run --assume-method none"), 2, "no method none to assume"));
}

}  // namespace
}  // namespace heapsum::testing::thesis_notation_test
