# SPDX-License-Identifier: Apache-2.0
"""Tests the meter and the verdicts of ./dev limits. tools_test.cpp runs this, with heapsum on the PATH."""
import os
import subprocess
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tools/testing"))
from limits import Run, fault_of  # noqa: E402
from meter import Sample, samples_in, seconds_of, uncounted  # noqa: E402


def seconds_with(*works, has_look=True):
    return [Sample(1000, work, has_look, []) for work in works]


def work_of(line):
    metered = {**os.environ, "HEAPSUM_METER": "on"}
    run = subprocess.run(["heapsum", *line.split()], cwd=ROOT, env=metered, capture_output=True, text=True, check=True)
    return sum(sample.work for sample in samples_in(run.stderr))


class Meter(unittest.TestCase):
    def test_a_look_at_the_budget_does_not_count_as_work(self):
        self.assertEqual(seconds_of(uncounted(seconds_with(0, 0, 0))), 3)

    def test_work_accounts_only_for_the_time_since_the_previous_count(self):
        self.assertEqual(seconds_of(uncounted(seconds_with(0, 0, 9_000_000))), 0)
        self.assertEqual(seconds_of(uncounted(seconds_with(9_000_000, 0, 0))), 2)
        self.assertEqual(seconds_of(uncounted(seconds_with(0, 50_000, 9_000_000))), 1.5)

    def test_a_refused_program_and_a_gap_are_faults(self):
        self.assertEqual(fault_of(Run(5, 1, 1, False, seconds_with(0)), "timeout", 1), "")
        self.assertIn("refused", fault_of(Run(2, 1, 1, False, []), "timeout", 1))
        self.assertIn("gap", fault_of(Run(5, 1, 1, False, seconds_with(0, has_look=False)), "timeout", 1))

    def test_the_samples_of_a_stopped_run_add_up_to_its_limit(self):
        work = work_of("run examples/lists/contains.javalite --mode lazy --k 40 --max-work 100000 -q")
        self.assertAlmostEqual(work, 100_000, delta=10_000)

    def test_the_heaps_and_inputs_of_deep_paths_count_for_more_than_their_search(self):
        deep = " examples/trees/search-tree.javalite --k 30 --max-work 20000"
        for command in ("run --format json", "run --paths all --witness", "effects"):
            self.assertGreater(work_of(command + deep), 100_000, command)
        self.assertGreater(work_of("run --format html" + deep), 400_000)


if __name__ == "__main__":
    unittest.main()
