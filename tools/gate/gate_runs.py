# SPDX-License-Identifier: Apache-2.0
"""Runs a binary on a row, in a folder that has only the row's programs."""
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from gate_facts import JSON_READERS, facts_of, location
from gate_rows import JAVA_WORK, Row
from gate_rules import RESULTS, WORK_FACTOR, Answer, is_count, is_unfinished

# No release prints its counted work, so these limits measure it. Two steps are a factor of five.
LADDER = (2_000, 5_000, 10_000, 25_000, 50_000)
HANG_SECONDS = 300
WITH_JOBS = ("check", "view", "scan", "equiv", "testgen", "diff", "compare")
REPORT = "answer.json"


@dataclass(frozen=True)
class Runner:
    binary: Path
    trees: Mapping[str, Path]  # the inputs of each commit

    def execute(self, row: Row, words: Sequence[str]) -> tuple[str, str]:
        """Returns how the run ended, and its JSON report or else its text."""
        has_json = words[0] in JSON_READERS
        more = ["-j", "1"] * (words[0] in WITH_JOBS) + ["--report", f"json={REPORT}"] * has_json
        defaults = {name: value for name, value in os.environ.items() if not name.startswith("HEAPSUM_")}
        with tempfile.TemporaryDirectory() as scratch:
            for name in row.programs:
                source, copy = self.trees[row.inputs] / name, Path(scratch, name)
                copy.parent.mkdir(parents=True, exist_ok=True)
                if source.is_dir():
                    shutil.copytree(source, copy)
                else:
                    shutil.copy(source, copy)
            try:
                done = subprocess.run([self.binary, *words, *more], cwd=scratch, env=defaults, stdin=subprocess.DEVNULL,
                                      capture_output=True, errors="replace", timeout=HANG_SECONDS)
            except subprocess.TimeoutExpired:
                return "hang", ""
            report = Path(scratch, REPORT)
            # A finding gives exit code 10 even after a crash.
            end = "6" if "internal error" in done.stderr or "crashed with" in done.stderr else str(done.returncode)
            return end, report.read_text() if report.exists() else done.stdout

    def at_limit(self, row: Row, limit: int) -> Answer:
        end, output = self.execute(row, [*row.line.split()[:-1], str(limit)])
        try:
            return Answer(end, dict.fromkeys(facts_of(row.command, int(end), output) if end in RESULTS else (), limit))
        except (ValueError, KeyError):
            return Answer("unreadable report", {})

    def answer(self, row: Row, released: Collection[Answer]) -> Answer:
        whole = self.at_limit(row, row.limit)
        facts = dict(whole.facts)
        for limit in LADDER if row.is_plain and not row.is_java else ():
            if row.limit not in facts.values():
                break
            lower = self.at_limit(row, limit)
            if lower.end not in RESULTS:
                return Answer(f"{lower.end} with --max-work {limit}", {})
            facts |= {fact: limit for fact in lower.facts if facts.get(fact) == row.limit}
        if is_unfinished(row, released, whole):
            higher = self.at_limit(row, WORK_FACTOR * row.limit)
            facts = {fact: work for fact, work in higher.facts.items() if is_count(fact)} | facts
        return Answer(whole.end, facts)

    def failures_on_jvm(self, row: Row) -> dict[str, str] | None:
        """Runs seeded calls without the row's bounds. Returns each verdict that they contradict, or None if they did not run."""
        command = ["equiv"] if row.command == "equiv" else ["scan", "--search", "concrete", "--show", "all"]
        end, output = self.execute(row, [*command, *row.programs, "--max-work", str(WORK_FACTOR * JAVA_WORK)])
        if end not in RESULTS or (row.command, end) == ("check", "5"):
            return None
        report = json.loads(output)
        if row.command == "equiv":
            return {f"{method['entry']} equivalent": difference["call"]
                    for method in report["methods"] for difference in method["differences"]}
        return {f"{finding['entry']} safe": f"{finding['kind']} at {location(finding['where'])}"
                for finding in report["findings"] if finding["label"] != "broken law"}
