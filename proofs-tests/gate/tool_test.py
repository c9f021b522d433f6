#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Tests tools/gate. cli/terminal/tools_test.cpp runs this."""
import hashlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from itertools import combinations
from pathlib import Path
from unittest.mock import patch

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/gate"))
from gate_costs import Cost  # noqa: E402
from gate_facts import facts_of  # noqa: E402
from gate_faults import caught_faults  # noqa: E402
from gate_files import read_table  # noqa: E402
from gate_programs import generated_at  # noqa: E402
from gate_rows import AXES, Row, lines_of  # noqa: E402
from gate_rules import Answer, is_new_success, is_unfinished, judged, losses  # noqa: E402

LIMIT = 100


def row_of(command="check", program="A.java"):
    return Row(f"{command} {program} --max-work {LIMIT}", "")


def answer(end, *facts, work=LIMIT, cost=None):
    return Answer(str(end), dict.fromkeys(facts, work), cost)


def lost(old, new, command="check"):
    return list(losses(row_of(command), {"old": old}, new))


class Rules(unittest.TestCase):
    def test_an_internal_error_fails_even_if_the_release_had_it(self):
        for end in (6, -11, "hang"):
            self.assertEqual(lost(answer(end), answer(end)), ["internal error"])

    def test_a_refusal_fails_only_if_a_release_took_the_row(self):
        self.assertEqual(lost(answer(5), answer(1)), ["refused"])
        self.assertEqual(lost(answer(2), answer(2)), [])

    def test_a_gain_does_not_make_up_for_a_lost_defect(self):
        self.assertEqual(lost(answer(10, "null at 1"), answer(10, "null at 2", "null at 3")), ["lost: null at 1"])

    def test_a_proof_may_become_stronger_but_not_weaker(self):
        weak, strong = answer(0, "m safe within bounds"), answer(0, "m safe")
        self.assertEqual(lost(weak, strong), [])
        self.assertEqual(lost(strong, weak), ["lost: m safe"])

    def test_each_release_counts(self):
        released = {"first": answer(5, "m safe"), "second": answer(5, "n safe")}
        self.assertEqual(losses(row_of(), released, answer(5)), {"lost: m safe": "first", "lost: n safe": "second"})

    def test_a_decided_exit_code_stays(self):
        self.assertEqual(lost(answer(0), answer(10)), ["exit code 0, now 10"])
        self.assertEqual(lost(answer(10), answer(0), "scan"), ["exit code 10, now 0"])
        self.assertEqual(lost(answer(5), answer(10)), [])
        self.assertEqual(lost(answer(0), answer(10), "scan"), [])

    def test_a_new_disagreement_of_diff_fails(self):
        self.assertEqual(lost(answer(5), answer(10), "diff"), ["exit code 5, now 10"])
        self.assertEqual(lost(answer(10), answer(0), "diff"), [])

    def test_another_count_is_a_loss_that_names_both_values(self):
        self.assertEqual(lost(answer(0, "paths = 7"), answer(0, "paths = 6")), ["paths = 7, now 6"])

    def test_five_times_the_work_is_the_most(self):
        self.assertEqual(lost(answer(0, "m safe", work=10), answer(0, "m safe", work=50)), [])
        self.assertEqual(lost(answer(0, "m safe", work=10), answer(0, "m safe", work=51)), ["more work: m safe"])

    def test_a_tripled_cost_fails_unless_it_buys_a_new_fact(self):
        old = answer(5, "m safe", cost=Cost(950, 0))
        self.assertEqual(lost(old, answer(5, "m safe", cost=Cost(2949, 0))), [])
        self.assertEqual(lost(old, answer(5, "m safe", cost=Cost(2950, 0))), ["the cost has tripled"])
        self.assertEqual(lost(old, answer(5, "m safe", cost=Cost(950, 7))), ["the cost has tripled"])
        self.assertEqual(lost(old, answer(5, "m safe", "n safe", cost=Cost(9000, 0))), [])
        self.assertEqual(lost(answer(0, cost=Cost(1, 0)), answer(0, cost=Cost(30, 0))), [])

    def test_the_generated_programs_are_those_that_the_releases_answered(self):
        table = read_table(ROOT / "proofs-tests/gate/answers.tsv")
        names = sorted({name for row in table for name in row.programs if name.startswith("generated/")})
        texts = "".join(text for name in names for text in generated_at(name).values())
        self.assertEqual(hashlib.sha256(texts.encode()).hexdigest()[:16], "bcff0b3a0bf48943")

    def test_an_unfinished_run_gets_a_higher_limit(self):
        old = answer(0, "paths = 7")
        self.assertTrue(is_unfinished(row_of(), [old], answer(0)))
        self.assertFalse(is_unfinished(row_of(), [old], answer(0, "paths = 6")))
        self.assertEqual(lost(old, answer(0, "paths = 7", work=5 * LIMIT)), [])
        self.assertEqual(lost(old, answer(0)), ["lost: paths = 7"])

    def test_only_a_first_success_of_java_is_reviewed(self):
        self.assertTrue(is_new_success(row_of(), [answer(5)], answer(0)))
        self.assertFalse(is_new_success(row_of(), [answer(5), answer(0)], answer(0)))
        self.assertFalse(is_new_success(row_of(program="a.javalite"), [answer(5)], answer(0)))

    def test_an_intended_change_excuses_only_itself_and_must_stay(self):
        self.assertEqual(judged({"a": "old", "b": "old"}, ["a"], []).failures, ["b (old)"])
        self.assertEqual(judged({}, ["a"], []).failures, ["an intended change is gone: a"])

    def test_a_stopped_run_has_its_failures_but_no_count(self):
        stats = {"paths": {"complete": 3, "cut": 1, "by_outcome": {"returned": 2, "null dereference": 1, "frame failure": 0}}}
        for is_complete, count in ((False, set()), (True, {"paths = 3 complete, 1 cut"})):
            report = json.dumps({"complete": is_complete, "stats": stats})
            self.assertEqual(facts_of("run", 0, report), {"null dereference"} | count)

    def test_the_rows_have_each_pair_of_axes_of_the_main_commands(self):
        lines = [line + " " for line in lines_of(ROOT)]
        self.assertEqual({line.split()[0] for line in lines}, set(AXES))
        for command in ("check", "run", "diff"):
            own = [line for line in lines if line.startswith(command)]
            for axes in combinations(AXES[command], 2):
                self.assertTrue(any(all(any(f"{option} " in line for option in axis) for axis in axes) for line in own), axes)

    def test_releases_have_a_result_for_at_least_1500_rows(self):
        table = read_table(ROOT / "proofs-tests/gate/answers.tsv")
        for release in ("eb4ef6c3", "583b551d"):
            ends = [answers[release].end for answers in table.values() if release in answers]
            self.assertGreaterEqual(sum(end in ("0", "5", "10") for end in ends), 1500)


# It stands for a heapsum that proves A.m from a given --max-work on, and whose scan makes A.m fail.
MOCK = """#!/bin/sh
test -s "$2" -o -d "$2" -o "$1" = scan || exit 2
for start in $(seq "${JVMS:-0}"); do "$(dirname "$0")/java"; done
while [ "$1" != --max-work ]; do shift; done
if [ "$2" -ge NEEDED ]; then verdict=safe code=0; else verdict=inconclusive code=5; fi
if [ "$HEAPSUM_WITHOUT" = check:proof ]; then verdict=inconclusive code=5; else echo "the pass check:proof runs" >&2; fi
echo '{"defects": [], "methods": [{"entry": "A.m", "verdict": "'$verdict'"}],
       "findings": [{"entry": "A.m", "kind": "null", "label": "bug", "where": {"line": 3}}]}' > answer.json
exit $code
"""
ROW = "check examples/a.javalite --max-work 125000"
ENTRY = f"# The reason.\n{ROW}\n  more work: A.m safe\n"


class Command(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "tools/gate", self.root / "tools/gate")
        self.shell("git init -q && mkdir -p examples/java/artemis proofs-tests/gate && echo a > examples/a.javalite"
                   " && cd proofs-tests/gate && touch answers.tsv intended.txt open.txt")
        self.open = self.root / "proofs-tests/gate/open.txt"
        self.release(5_000)

    def shell(self, line):
        subprocess.run(line, shell=True, cwd=self.root, check=True)

    def gate(self, needed, status, *words):
        (self.root / "mock").write_text(MOCK.replace("NEEDED", str(needed)))
        (self.root / "mock").chmod(0o755)
        run = subprocess.run([sys.executable, "-B", "tools/gate/gate.py", "--binary", "mock", "--only", ROW, *words],
                             cwd=self.root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(run.returncode, status, run.stdout)
        return run.stdout

    def release(self, needed):
        self.shell("git add . && git -c user.name=a -c user.email=a@b commit -q --no-gpg-sign -m a")
        self.gate(needed, 0, "--record", "HEAD", "mock")

    def test_work_is_measured_on_the_program_of_the_release(self):
        self.shell(": > examples/a.javalite")
        self.assertIn("1 rows; 0 fail", self.gate(25_000, 0, "--ci"))
        self.assertIn("5000, now 50000", self.gate(25_001, 1))

    def test_a_second_recording_keeps_the_answers(self):
        self.gate(999_999, 0, "--record", "HEAD", "mock")
        self.assertIn("lost: A.m safe", self.gate(999_999, 1))

    def test_only_a_loss_of_a_release_may_be_open_and_only_until_it_is_repaired(self):
        self.open.write_text(ENTRY)
        self.assertIn("may list only losses of the last release", self.gate(50_000, 1))
        self.release(50_000)
        self.assertIn(f"open: {ROW}\n  more work", self.gate(50_000, 0))
        self.assertIn("that are repaired", self.gate(5_000, 1))
        self.gate(5_000, 0, "--drop-repaired")
        self.assertIn("more work", self.gate(5_000, 1, "--stored", "HEAD"))

    def test_the_mean_cost_of_a_command_may_grow_only_by_a_listed_factor(self):
        self.shell("ln -s /bin/true java && for n in $(seq 20); do echo a > examples/b$n.javalite; done")
        rows = ["--only", r"^check examples/b\d+.javalite --max-work 125000"]
        with patch.dict(os.environ, JVMS="5"):
            self.shell("git add . && git -c user.name=a -c user.email=a@b commit -q --no-gpg-sign -m a")
            self.gate(1, 0, "--record", "HEAD", "mock", *rows)
            self.assertIn("mean cost of check: 1.00 times", self.gate(1, 0, *rows))
        with patch.dict(os.environ, JVMS="6"):
            said = self.gate(1, 1, *rows)
            growth = re.search(r"error: (mean cost of check\n  1\.1\d times that of \w+)", said)
            (self.root / "proofs-tests/gate/intended.txt").write_text(f"# The reason.\n{growth[1]}\n")
            self.gate(1, 0, *rows)
        with patch.dict(os.environ, JVMS="20"):
            self.assertIn("the cost has tripled", self.gate(1, 1, *rows))

    def test_a_pass_is_measured_on_the_rows_that_run_it(self):
        (self.root / "src/commands/apps/check").mkdir(parents=True)
        passes = self.root / "src/commands/apps/check/passes.hpp"
        passes.write_text('task::Pass kA{"check:proof"}; task::Pass kB{"check:idle"};')
        said = self.gate(1, 0, "--without", "check:proof", "check:idle")
        self.assertIn(f"without check:proof: {ROW}\n  exit code 0, now 5\n  lost: A.m safe\n", said)
        self.assertIn("check:proof runs on 1 of 1 rows, and 1 need it", said)
        self.assertIn("check:idle runs on 0 of 1 rows, and 0 need it; without it they cost 1.000 times", said)
        self.assertIn("invalid choice", self.gate(1, 2, "--without", "check:other"))

    def test_a_seeded_fault_is_caught_only_by_a_test_that_asserts_its_effect(self):
        (self.root / "A.java").write_text("public class A {\n  static int one() { return 1; }\n"
                                          "  static int two() { return 2; }\n}\n")
        test = "public class ATest { @org.junit.Test public void m() { A.two(); org.junit.Assert.assertEquals(%d, A.one()); } }"
        (self.root / "tools/ATest.java").write_text(test % 1)
        self.assertEqual(caught_faults(self.root / "A.java", self.root / "tools"), {"a test catches 2 at 2:29"})
        (self.root / "tools/ATest.java").write_text(test % 7)
        self.assertRaises(ValueError, caught_faults, self.root / "A.java", self.root / "tools")

    def test_an_exception_needs_a_reason(self):
        self.open.write_text(ENTRY.partition("\n")[2])
        self.assertIn("open.txt:1: error: expected a comment", self.gate(5_000, 1))

    def test_a_new_proof_of_java_fails_if_a_jvm_refutes_it(self):
        self.assertIn("a JVM refutes: A.m safe (null at 3)", self.gate(1, 1, "--only", "^check examples/java"))


if __name__ == "__main__":
    unittest.main()
