#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Tests tools/testing/mutants.py on a project of one source file. cli/terminal/mutants_test.cpp runs this."""
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOOLS = Path(__file__).resolve().parents[2] / "tools/testing"
TABLE = "proofs-tests/mutants/caught.tsv"
SOURCE = r"""#include <cstdlib>
constexpr int kThousand = 1'000;  // f() {
constexpr int half(int n) { return n / 2; }
constexpr int kHalf = half(kThousand);
struct Box {
  Box(int n) : value{n} { value += 1; }
  auto twice() const -> int { return "}"[0] == '}' && *R"(")" ? value * 2 : 0; }
  int value;
};
int jumps() { goto end; end: return 7; }
int main(int, char** words) {
  for (volatile bool spins = false; spins;) {}
  if (*words[1] == 'B') return 1;
  if (*words[1] == 'L') return std::getenv("HEAPSUM_FULL") && half(8) != 4;
  return Box(1).twice() != 4 || kHalf != 500 || jumps() != 7;
}
"""
FAULTS = {
    "method": ("value * 2", "value * 3"),
    "constructor": ("value += 1", "value += 2"),
    "rare": ("half(8)", "half(6)"),
    "harmless": ("value * 2", "2 * value"),
    "endless": ("spins = false", "spins = true"),
    "constant": ("1'000", "10"),
    "evaluated": ("n / 2", "n / 3\n! own build"),
    "label": ("return 7", "return 8"),
    "typo": ("value * 2", "valeu"),
}
PROJECT = {
    ".gitignore": "build\n",
    "src/a.cpp": SOURCE,
    "CMakePresets.json": """{"version": 3, "configurePresets":
        [{"name": "test", "generator": "Ninja", "binaryDir": "${sourceDir}/build/release"}]}""",
    "CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
        project(a CXX)
        add_executable(a src/a.cpp)
        add_custom_target(tests DEPENDS a)
        foreach(case Broken Long Right)
          string(APPEND cases "add_test(a_test:A.${case} ${CMAKE_BINARY_DIR}/a ${case})
            set_tests_properties(a_test:A.${case} PROPERTIES ENVIRONMENT A=1)\n")
        endforeach()
        file(WRITE ${CMAKE_BINARY_DIR}/tests/CTestTestfile.cmake "${cases}")""",
    "proofs-tests/a_test.cpp": 'TEST(A, Right) {}\nTEST_P(B,\n  Runs) {}\n// TEST(A, Old) {}\n'
                               'INSTANTIATE_TEST_SUITE_P(All, B, ValuesIn(java_sources("proofs-tests/cases")));\n',
    "proofs-tests/cases/Here.java": "",
    "proofs-tests/Moved.java": "",
    TABLE: "",
}


class Project(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(TOOLS, self.root / "tools/testing")
        for name, text in PROJECT.items():
            self.write(name, text)
        self.shell("git init -q && git add . && git -c user.name=a -c user.email=a@b commit -q --no-gpg-sign -m a")
        self.commit = self.shell("git rev-parse --short=8 HEAD").strip()

    def shell(self, line):
        return subprocess.run(line, shell=True, cwd=self.root, check=True, capture_output=True, text=True).stdout

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def seed(self, *names, file="src/a.cpp"):
        self.write("proofs-tests/mutants/mutants.txt",
                   "\n".join("{}\n@ {}\n- {}\n+ {}\n".format(name, file, *FAULTS[name]) for name in names))

    def mutants(self, options, status):
        run = subprocess.run([sys.executable, "-B", self.root / "tools/testing/mutants.py", *options.split()],
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(run.returncode, status, run.stdout)
        return run.stdout

    def rows(self):
        return [line.split("\t") for line in (self.root / TABLE).read_text().splitlines() if not line.startswith("#")]


class Runs(Project):
    def test_faults_in_bodies_get_a_switch_and_the_others_a_build(self):
        self.seed("method", "constructor", "rare", "constant", "evaluated", "label")
        self.assertIn("3 of 3 caught; 3 without a switch skipped", self.mutants("--switched --write --jobs 2", 0))
        self.assertIn("3 of 3 caught\n", self.mutants("--resume --write", 0))
        right, long = ["a_test:A.Right", self.commit], ["a_test:A.Long", self.commit, "full"]
        self.assertEqual([row[1:] for row in self.rows()], [right, right, long, right, right, right])
        self.assertEqual((self.root / "src/a.cpp").read_text(), SOURCE)

    def test_a_broken_case_a_limit_and_a_compiler_error_catch_nothing_and_the_rows_stay(self):
        self.seed("method", "harmless", "endless", "typo")
        rows = [[name, f"a_test:A.{case}", "01234567"]
                for name, case in {"method": "Right", "harmless": "Broken", "endless": "Right", "typo": "Right"}.items()]
        self.write(TABLE, "".join("\t".join(row) + "\n" for row in rows))
        said = self.mutants("--write --search 0 --limit 1", 1)
        for words in ("A.Broken does not pass without", "A.Right hits a limit", "typo: does not build", "1 of 4 caught"):
            self.assertIn(words, said)
        self.assertEqual(self.rows(), [["method", "a_test:A.Right", self.commit], *rows[1:]])

    def test_a_row_names_the_code_that_was_built_and_a_changed_tree_is_restored(self):
        self.seed("method")
        self.write("src/a.cpp", SOURCE + "#error\n")
        self.mutants("--at HEAD --write", 0)
        self.assertEqual(self.rows()[0][2], self.commit)
        self.assertIn("the tests do not build", self.mutants("--write", 1))
        self.write("src/a.cpp", SOURCE + "\n")
        self.shell("cmake --preset test && ninja -C build/release")
        self.mutants("--in-place --sample 1 --write", 0)
        self.assertEqual(self.rows()[0][2], self.commit + "+")
        self.assertEqual(self.shell("build/release/a Right && cat src/a.cpp"), SOURCE + "\n")

    def test_the_switches_of_a_module_go_into_a_copy_of_the_usual_tests(self):
        self.write("src/tier/core/a.cpp", SOURCE)
        self.write("CMakeLists.txt", PROJECT["CMakeLists.txt"].replace("add_executable(a src/a.cpp)", """
            set(CMAKE_UNITY_BUILD ON)
            add_library(heapsum_core_checked OBJECT src/tier/core/a.cpp)
            add_executable(a $<TARGET_OBJECTS:heapsum_core_checked>)"""))
        names = ("method", "harmless", "constant")
        self.seed(*names, file="src/tier/core/a.cpp")
        self.write(TABLE, "".join(f"{name}\ta_test:A.Right\t01234567\n" for name in names))
        self.shell("cmake --preset test && ninja -C build/release")
        said = self.mutants("--module --search 0", 1)
        for words in ("method: caught by a_test:A.Right", "harmless: SURVIVES", "1 of 2 caught; 1 without a switch"):
            self.assertIn(words, said)
        self.assertIn("'other' is not one of core", self.mutants("--module core other", 1))
        self.assertIn("no work to do", self.shell("HEAPSUM_MUTANT=method build/release/a Right && ninja -C build/release"))


class Check(Project):
    def test_a_row_is_refused_if_any_part_of_its_case_is_gone(self):
        self.seed("method")
        for case in ("a_test:", "a_test:A.Right", "a_test:All/B.Runs/Here"):
            self.write(TABLE, f"method\t{case}\t01234567\n")
            self.mutants("--check", 0)
        for case in ("b_test:", "a_test:A.Rig", "a_test:A.Old", "a_test:B.Runs", "a_test:Some/B.Runs/Here",
                     "a_test:All/B.Runs/Moved"):
            self.write(TABLE, f"method\t{case}\t01234567\n")
            self.assertIn("is gone", self.mutants("--check", 1))

    def test_a_mutant_needs_a_row(self):
        self.seed("method")
        self.assertIn("no test is known to catch 'method'", self.mutants("--check", 1))

    def test_a_row_needs_a_commit_and_exactly_one_mutant(self):
        self.seed("method", "method")
        self.assertIn("2 mutants are named 'method'", self.mutants("--check", 1))
        self.write(TABLE, "other\ta_test:A.Right\t01234567\n")
        self.assertIn("no mutant is named 'other'", self.mutants("--check", 1))
        self.write(TABLE, "method\ta_test:A.Right\n")
        self.assertIn("caught.tsv:1: error: expected", self.mutants("--check", 1))


if __name__ == "__main__":
    unittest.main()
