#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Tests tools/gate/gate_against.py on two stand-ins for heapsum. cli/terminal/tools_test.cpp runs this."""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/testing"))
from java_idioms import everyday_class  # noqa: E402

BINARY = """#!/bin/sh
echo run >> {log}
echo '{{"methods": [{{"entry": "Main.m", "verdict": "{verdict}", "reasons": []}}], "defects": []}}' > answer.json
echo 'Main.m: {tests} tests; tests/MainTest.java: 1 test'
exit {code}
"""


class Against(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.good = self.binary("good", verdict="safe", tests=2, code=0)
        self.bad = self.binary("bad", verdict="inconclusive", tests=0, code=5)

    def binary(self, name, **answer):
        file = self.folder / name
        file.write_text(BINARY.format(log=self.folder / "log", **answer))
        file.chmod(0o755)
        return file

    def compare(self, old, new, code, only="(check class 0|testgen class 3)$"):
        done = subprocess.run([sys.executable, "-B", ROOT / "tools/gate/gate_against.py", "--against", old, "--binary", new,
                               "--families", "classes", "--programs", "4", "--only", only, "--keep", self.folder],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_a_lost_proof_and_a_lost_test_are_listed_with_their_program(self):
        said = self.compare(self.good, self.bad, 1)
        self.assertIn("error: check class 0\n  exit code 0, now 5\n  lost: Main.m safe\n", said)
        self.assertIn("  lost: a test of Main.m\n", said)
        self.assertEqual((self.folder / "lost/check-class-0/old/Main.java").read_text(), everyday_class(0)["Main.java"])

    def test_a_better_answer_loses_nothing(self):
        self.assertIn("2 runs on 2 programs: 2 kept all", self.compare(self.bad, self.good, 0))

    def test_no_binary_runs_twice_on_a_program(self):
        self.compare(self.good, self.bad, 1)
        self.compare(self.bad, self.good, 0)
        self.assertEqual((self.folder / "log").read_text(), "run\n" * 4)


if __name__ == "__main__":
    unittest.main()
