// SPDX-License-Identifier: Apache-2.0
// Each clause of the rule of ownership in Javalite, on a method that breaks it and on one that follows it.
#include <fmt/format.h>

#include "outputs.hpp"

namespace heapsum::testing::ownership_rule_test {
namespace {

/// A box has a copy of a number of its part, and an array whose first element is not negative.
ToolRun checked(const std::string& methods, const std::string& options = "") {
  const InputFolder folder;
  folder.write("box.javalite", fmt::format(R"((((class Part ([int hi] [int spare]) ())
  (class Pair ([Box first] [Part part] [(array int) cells]) ())
  (class Box ([Part part] [int top] [(array int) cells] [static int least] [static int calls])
    ((bool valid (and ((this $ part) != null) (((this $ part) $ hi) = (this $ top)) ((this $ top) >= (Box $ least))
       ((this $ cells) != null) (((this $ cells) $ length) = 1) (((this $ cells) at 0) >= 0)))
     (bool set [int n] (if (n < (Box $ least)) false else
       (var Part p := (this $ part) in (begin (p $ hi := n) (this $ top := n) true))))
     {})))
 (Box set)))",
                                           methods));
  return folder.run("heapsum check box.javalite --assume-method valid --keeps -j 1 --timeout 0 " +
                    options);
}

/// Runs the steps on a new box `b`, which is a deep copy of the receiver.
std::string with_copy(const std::string& steps) {
  return fmt::format(
      R"((var Box b := (new Box) in (var Part p := (new Part) in (begin (p $ hi := (this $ top))
    (b $ part := p) (b $ top := (this $ top)) (b $ cells := (new (array int) 1)) {}))))",
      steps);
}

TEST(OwnershipWrite, AMethodWritesWhatTheInvariantReadsOnlyInItsOwnParts) {
  const std::string open =
      "(bool f [Part p] (if (p = null) false else (if (p = (this $ part)) false else (begin {} "
      "true))))";
  EXPECT_TRUE(gives(checked(fmt::format(fmt::runtime(open), "(p $ hi := 0)")), 5,
                    "8:102: it writes hi of p, which may be a part of a further object"));
  EXPECT_TRUE(gives(checked(fmt::format(fmt::runtime(open), "(p $ spare := 0)")), 0, "Box.f safe"));
}

TEST(OwnershipWrite, AFurtherObjectOfTheClassIsNotWritten) {
  EXPECT_TRUE(gives(
      checked(
          R"((bool f [Pair q] (if ((q = null) or (((q $ first) = null) or ((q $ first) = this))) false
    else (var Box b := (q $ first) in (begin (b $ top := 0) true)))))"),
      5, "it writes top of q.first"));
}

TEST(OwnershipWrite, AStaticFieldKeepsItsValueIfTheInvariantReadsIt) {
  EXPECT_TRUE(gives(checked("(bool f (begin (Box $ least := (this $ top)) true))"), 5,
                    "it writes the static field"));
  EXPECT_TRUE(
      gives(checked("(bool f (begin (Box $ calls := (this $ top)) true))"), 0, "Box.f safe"));
}

TEST(OwnershipWrite, AnArrayOfTheCallerIsNobodysPart) {
  EXPECT_TRUE(gives(checked("(bool f [(array int) a] (if ((a = null) or ((a $ length) = 0)) false "
                            "else (begin (a at 0 := -1) true)))"),
                    0, "Box.f safe"));
}

TEST(OwnershipTake, ACopyHasPartsOfItsOwn) {
  EXPECT_TRUE(gives(checked("(Box copy " + with_copy("b") + ")"), 0, "Box.copy safe"));
  EXPECT_TRUE(gives(checked("(Box copy " + with_copy("(b $ part := (this $ part)) b") + ")"), 5,
                    "this.part is shared: it is a part of both this and the new Box"));
}

TEST(OwnershipTake, ANewPartGetsOneOwner) {
  EXPECT_TRUE(gives(checked("(Box copy " + with_copy("(this $ part := p) b") + ")"), 5,
                    "the new Part is shared"));
}

TEST(OwnershipTake, APartMayMoveButDoesNotComeFromACaller) {
  EXPECT_TRUE(gives(
      checked(
          R"((bool swap [Box o] (if (o = null) false else (var Part p := (this $ part) in (var int t := (this $ top) in
    (begin (this $ part := (o $ part)) (this $ top := (o $ top)) (o $ part := p) (o $ top := t) true))))))"),
      0, "Box.swap safe"));
  EXPECT_TRUE(gives(checked(R"((bool f [Part p] (if ((p = null) or ((p $ hi) != (this $ top))) false
    else (begin (this $ part := p) true))))"),
                    5, "p becomes a part of this, although it is not new"));
}

TEST(OwnershipLeave, APartThatCallersCouldWriteStaysInside) {
  EXPECT_TRUE(gives(checked("((array int) f (this $ cells))"), 5,
                    "this.cells is a part of this that callers could write"));
  EXPECT_TRUE(gives(
      checked("(Pair f (var Pair q := (new Pair) in (begin (q $ cells := (this $ cells)) q)))"), 5,
      "this.cells is a part of this that callers could write"));
  EXPECT_TRUE(gives(checked("((array int) f (var (array int) a := (new (array int) 1) in (begin "
                            "(this $ cells := a) a)))"),
                    5, "callers could write"));
  EXPECT_TRUE(gives(checked("(Part f (this $ part))"), 0, "Box.f safe"));
}

TEST(OwnershipLeave, ANewObjectThatCallersGetIsValid) {
  const auto in_pair = [](const std::string& step) {
    return "(Pair f (var Pair q := (new Pair) in " + with_copy(step + " (q $ first := b) q") + "))";
  };
  EXPECT_TRUE(gives(checked(in_pair(""), "--accept arrays"), 0, "Box.f safe"));
  EXPECT_TRUE(gives(checked(in_pair("(p $ hi := 7)")), 5,
                    "valid may fail on the new Box, which callers can get"));
  EXPECT_TRUE(gives(checked("(bool f " + with_copy("(p $ hi := 7) true") + ")"), 0, "Box.f safe"));
}

constexpr const char* kNeedsSeparation =
    R"((bool f [Box o] (if ((o = null) or (o = this)) false else (this @ set (this $ top))))
  (bool raise [Box o] (if ((o = null) or (o = this)) false else (this @ set 2147483647))))";

TEST(OwnershipSeparation, IsAssumedUntilAMethodBreaksIt) {
  const std::string shallow = "(Box copy " + with_copy("(b $ part := (this $ part)) b") + ")";
  EXPECT_TRUE(gives(checked(kNeedsSeparation), 0, "Box.raise safe"));
  EXPECT_TRUE(gives(checked(kNeedsSeparation + shallow), 10,
                    "invariant failure: valid of o after Box.raise"));
  EXPECT_TRUE(gives(checked(kNeedsSeparation + shallow, "--entry raise"), 10,
                    "invariant failure: valid of o after Box.raise"));
  EXPECT_TRUE(gives(checked(kNeedsSeparation, "--entry raise"), 0, "Box.raise safe"));
}

TEST(OwnershipSeparation, AcceptSharingPassesOnlyWhatNeedsNothingElse) {
  const std::string shallow = "(Box copy " + with_copy("(b $ part := (this $ part)) b") + ")";
  const ToolRun accepted = checked(shallow, "--accept sharing");
  EXPECT_TRUE(gives(accepted, 0, "Box.copy safe within bounds"));
  EXPECT_TRUE(gives(accepted, 0, "separate-objects"));
  EXPECT_FALSE(says(checked(""), "separate-objects"));
  EXPECT_TRUE(
      gives(checked(shallow + "(int f (this $ top := ((this $ top) + 1)))", "--accept sharing"), 10,
            "valid after Box.f"));
}

/// The invariant has a loop or a recursion that the search cannot finish, so only the prover can pass the method.
ToolRun on_list(const std::string& invariant, const std::string& method) {
  const InputFolder folder;
  folder.write("list.javalite", fmt::format(R"((((class Node ([Node next] [int mark]) ())
  (class List ([Node head] [Node other] [int count]) ({} {})))
 (List f)))",
                                            invariant, method));
  return folder.run(
      "heapsum check list.javalite --entry f --assume-method valid --keeps -j 1 --timeout 0 "
      "--max-work 100000 --invariant run --k 1");
}

constexpr const char* kWalks =
    R"((bool valid (var Node n := (this $ head) in (var Node m := (this $ other) in
  (begin (while (n != null) (n := (n $ next))) true)))))";
constexpr const char* kRecurses = R"((bool ends [Node n] ((n = null) or (this @ ends (n $ next))))
  (bool valid (this @ ends (this $ head))))";
constexpr const char* kClosesRing = R"((bool f (var Node n := (this $ head) in (begin
  (if ((n != null) and (((n $ next) != null) and (((n $ next) $ next) != null)))
    (var Node m := ((n $ next) $ next) in (begin (m $ next := n) true)) else false)))))";

TEST(InvariantReturns, IfTheMethodWritesNothingOnWhichItsLoopsDepend) {
  EXPECT_TRUE(gives(on_list(kWalks, "(int f (this $ count := 1))"), 0, "List.f safe"));
  EXPECT_TRUE(gives(on_list(kWalks, kClosesRing), 5, "List.f inconclusive"));
  EXPECT_TRUE(gives(on_list(kRecurses, kClosesRing), 5, "List.f inconclusive"));
}

TEST(InvariantReturns, NotOnAResultOfWhichNothingWasAssumed) {
  const std::string ring =
      R"((List f (var List l := (new List) in (var Node n := (new Node) in (begin
    (if (((this $ head) != null) and ((((this $ head) $ next) != null) and ((((this $ head) $ next) $ next) != null))) (n $ next := n) else null) (l $ head := n) l)))))";
  EXPECT_TRUE(gives(on_list(kWalks, ring), 5, "List.f inconclusive"));
}

}  // namespace
}  // namespace heapsum::testing::ownership_rule_test
