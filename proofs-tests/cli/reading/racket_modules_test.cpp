// SPDX-License-Identifier: Apache-2.0
// Javalite in Racket modules.
#include <string>

#include <gtest/gtest.h>

#include "folder.hpp"

namespace heapsum::testing::racket_modules_test {
namespace {

constexpr auto kLamp = R"(#lang racket
(provide (all-defined-out))
(define lamp
  (term (class Lamp extends Object ([bool lit] [Lamp next])
          ((Lamp construct () (begin (this $ lit := true) this))
           (bool next-lit () ((this $ next) $ lit))))))
)";

constexpr auto kDriver = R"(#lang racket
(require redex/reduction-semantics "parts/lamp.rkt")
(define driver
  (term (class Driver extends Object () ((bool go () (((new Lamp) @ construct ()) $ lit))))))
)";

class RacketModules : public ::testing::Test {
 protected:
  RacketModules() { folder_.write("parts/lamp.rkt", kLamp); }

  [[nodiscard]] ToolRun run(const std::string& module, const std::string& options = {}) const {
    folder_.write("m.rkt", module);
    return folder_.run("heapsum run m.rkt --mode concrete " + options);
  }
  [[nodiscard]] const InputFolder& folder() const { return folder_; }

 private:
  InputFolder folder_;
};

TEST_F(RacketModules, AProgramSplicesClassesOfThisFileAndOfRequiredOnes) {
  const std::string module = kDriver;
  for (const char* program :
       {"(define p (term ((,lamp ,driver) (Driver go))))",
        "(define c (term (,lamp ,driver))) (define p (term (,c (Driver go))))",
        "(define c `(,lamp)) (define p `((,@c ,driver) (Driver go)))"})
    EXPECT_TRUE(ends(run(module + program), 0, "returned true")) << program;
}

TEST_F(RacketModules, WithoutAProgramTheEntryIsChosen) {
  const std::string listed = std::string(kDriver) + "(define all (term (,lamp ,driver)))";
  EXPECT_TRUE(ends(run(listed, "--entry Driver.go"), 0, "returned true"));
  EXPECT_TRUE(ends(run(kDriver, "--entry go"), 0, "returned true"));
  EXPECT_TRUE(ends(run(listed), 2, "choose a method with --entry"));
  EXPECT_TRUE(ends(folder().run("heapsum check m.rkt --class Driver"), 0, "safe"));
  EXPECT_TRUE(ends(folder().run("heapsum testgen m.rkt --class Driver"), 0, "m-tests.javalite"));
}

TEST_F(RacketModules, OfSeveralProgramsTheEntryChooses) {
  const std::string module = R"((define a (term (((class A () ((bool m () true)))) (A m))))
(define b (term (((class B () ((bool n () false)))) (B n)))))";
  const ToolRun first = run(module);
  EXPECT_TRUE(ends(first, 0, "returned true"));
  EXPECT_TRUE(says(first, "m.rkt:1:9: warning: this is the first of 2 programs"));
  EXPECT_TRUE(ends(run(module, "--entry B.n"), 0, "returned false"));
  EXPECT_TRUE(ends(run(module, "--entry n"), 0, "returned false"));
}

TEST_F(RacketModules, OtherFormsArePassedOver) {
  const std::string others = R"racket(
(define (f x #:k [k #\)]) {list #\( #\; #\" "a ) \" string
of two lines" '|odd ) symbol| #rx"[(]" #'x #`(a #,b) `(,@x)})
(define state (term (,unknown mt mt (new C) ret)))
#;(define driver (term gone)) #;#'(a b) #;#(1 2)
(define text #<<END
) unbalanced
END
)
(error "not evaluated"))racket";
  EXPECT_TRUE(ends(run(kDriver + others, "--entry go"), 0, "returned true"));
}

TEST_F(RacketModules, AFileThatTwoFilesRequireIsReadOnce) {
  folder().write("parts/more.rkt", R"((require "../parts/lamp.rkt") (define l (term (,lamp))))");
  EXPECT_TRUE(ends(run(std::string(kDriver) + R"((require (only-in "./parts/more.rkt" l))
(define all (term (,@l ,lamp ,driver))))",
                       "--entry go"),
                   0, "returned true"));
}

TEST_F(RacketModules, LocationsNameTheRequiredFile) {
  EXPECT_TRUE(
      ends(run(kDriver, "--entry Lamp.next-lit"), 0, "null dereference at parts/lamp.rkt:6"));
  folder().write("parts/lamp.rkt", "\n(define lamp (term (class Lamp ([Bulb b]) ())))");
  EXPECT_TRUE(ends(run(kDriver, "--entry go"), 2, "parts/lamp.rkt:2:34: error: no class 'Bulb'"));
}

TEST_F(RacketModules, CheckCountsThePropertiesOfRequiredFiles) {
  folder().write("m.rkt", kDriver);
  EXPECT_TRUE(ends(folder().run("heapsum check m.rkt --entry go -v"), 0,
                   "parts/lamp.rkt:6: null dereference"));
}

TEST_F(RacketModules, AMissingFileACycleAndAnUnknownNameAreErrorsWithTheirLocation) {
  EXPECT_TRUE(
      ends(run("\n(require \"gone.rkt\")"), 2, "m.rkt:2:10: error: there is no file gone.rkt"));
  folder().write("parts/back.rkt", "(require \"../m.rkt\")");
  const ToolRun cycle = run("(require \"parts/back.rkt\")");
  EXPECT_TRUE(ends(cycle, 2, "parts/back.rkt:1:10: error: the required files form a cycle"));
  EXPECT_TRUE(says(cycle, "m.rkt requires parts/back.rkt requires m.rkt"));
  const ToolRun unknown =
      run(std::string(kDriver) + "(define all (term (,lamb ,driver)))", "--entry go");
  EXPECT_TRUE(ends(unknown, 2, "m.rkt:5:20: error: no definition of 'lamb'"));
  EXPECT_TRUE(says(unknown, "did you mean 'lamp'?"));
}

TEST_F(RacketModules, WhatWouldHaveToBeEvaluatedIsRefused) {
  const std::string start = "(define p (term (((class A () ((bool m () ";
  EXPECT_TRUE(ends(run(start + ",(f))))) (A m))))"), 2, "only a name can be spliced"));
  EXPECT_TRUE(
      ends(run(start + ",e)))) (A m)))) (define e (f))"), 2, "'e' is not defined as a term"));
  EXPECT_TRUE(ends(run(start + ",e)))) (A m)))) (define e (term (begin ,e)))"), 2,
                   "this definition contains itself"));
  EXPECT_TRUE(ends(run("#lang racket\n(define x 1)"), 2, "defines no class and no program"));
}

TEST_F(RacketModules, SplicesThatDoubleAgainAndAgainAreRefused) {
  std::string module =
      "(define p (term (((class A () ((bool m () ,e60)))) (A m)))) (define e0 (term true))";
  for (int i = 1; i <= 60; ++i) {
    const std::string last = " ,e" + std::to_string(i - 1);
    module.append("(define e").append(std::to_string(i)).append(" (term (begin");
    module.append(last).append(last).append(")))");
  }
  EXPECT_TRUE(ends(run(module), 2, "splices repeat more than 1000000 words and lists"));
}

}  // namespace
}  // namespace heapsum::testing::racket_modules_test
