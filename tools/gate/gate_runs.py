# SPDX-License-Identifier: Apache-2.0
"""Runs a binary on a row, in a folder that has only the row's programs."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from gate_costs import Meter, cost_in
from gate_facts import JSON_READERS, facts_of, location
from gate_faults import caught_faults
from gate_programs import generated_at
from gate_rows import JARS, JAVA_WORK, SEEDED_TESTS, Row
from gate_rules import RESULTS, WORK_FACTOR, Answer, is_count, is_unfinished

# No release prints its counted work, so these limits measure it. Two steps are a factor of five.
LADDER = (2_000, 5_000, 10_000, 25_000, 50_000)
HANG_SECONDS = 300
WITH_JOBS = ("check", "view", "scan", "equiv", "testgen", "diff", "compare")
REPORT, COUNTS = "answer.json", "counts"


@dataclass(frozen=True)
class Runner:
    binary: Path
    trees: Mapping[str, Path]  # the inputs of each commit
    meter: Meter
    without: str | None = None  # the pass to leave out; "" leaves out none, and only notes which ones run
    passes_run: set[str] = field(default_factory=set)

    def provide(self, row: Row, folder: Path) -> None:
        for name in (name for name in row.programs if not name.startswith(JARS)):
            source, copy = self.trees[row.inputs] / name, folder / name
            copy.parent.mkdir(parents=True, exist_ok=True)
            if sources := generated_at(name):
                for path, text in sources.items():
                    (folder / path).parent.mkdir(exist_ok=True)
                    (folder / path).write_text(text)
            elif source.is_dir():
                shutil.copytree(source, copy)
            else:
                shutil.copy(source, copy)

    def execute(self, folder: Path, words: Sequence[str]) -> tuple[str, str]:
        """Returns how the run ended, and its JSON report or else its text. It leaves its counts in the folder."""
        has_json = words[0] in JSON_READERS
        more = ["-j", "1"] * (words[0] in WITH_JOBS) + ["--report", f"json={REPORT}"] * has_json
        defaults = {name: value for name, value in os.environ.items() if not name.startswith("HEAPSUM_")}
        environment = defaults | self.meter.environment(folder / COUNTS)
        if self.without is not None:
            environment["HEAPSUM_WITHOUT"] = self.without
        report = folder / REPORT
        report.unlink(missing_ok=True)
        try:
            done = subprocess.run([self.binary, *words, *more], cwd=folder, env=environment,
                                  stdin=subprocess.DEVNULL, capture_output=True, errors="replace", timeout=HANG_SECONDS)
        except subprocess.TimeoutExpired:
            return "hang", ""
        self.passes_run.update(re.findall(r"the pass (\S+) runs", done.stderr))
        # A finding gives exit code 10 even after a crash.
        end = "6" if "internal error" in done.stderr or "crashed with" in done.stderr else str(done.returncode)
        return end, report.read_text() if report.exists() else done.stdout

    def at_limit(self, row: Row, limit: int) -> Answer:
        words = [*row.line.split()[:-1], str(limit)]
        with tempfile.TemporaryDirectory() as scratch:
            folder = Path(scratch)
            self.provide(row, folder)
            if "--baseline" in words:
                self.execute(folder, [word.replace("--baseline", "--write-baseline") for word in words])
            end, output = self.execute(folder, words)
            try:
                facts = facts_of(row.command, int(end), output) if end in RESULTS else set()
            except (ValueError, KeyError):
                return Answer("unreadable report", {})
            try:
                if SEEDED_TESTS in row.line and end in RESULTS:
                    facts |= caught_faults(folder / row.programs[0], folder / SEEDED_TESTS.split()[1])
            except ValueError:
                return Answer("failing tests", {})
            return Answer(end, dict.fromkeys(facts, limit), cost_in(folder / COUNTS))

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
        return Answer(whole.end, facts, whole.cost)

    def failures_on_jvm(self, row: Row) -> dict[str, str] | None:
        """Runs seeded calls without the row's bounds. Returns each verdict that they contradict, or None if they did not run."""
        command = ["equiv"] if row.command == "equiv" else ["scan", "--search", "concrete", "--show", "all"]
        selection = re.findall(r"--include \S+", row.line)
        with tempfile.TemporaryDirectory() as scratch:
            self.provide(row, Path(scratch))
            words = [*command, *row.programs, *" ".join(selection).split(), "--max-work", str(WORK_FACTOR * JAVA_WORK)]
            end, output = self.execute(Path(scratch), words)
        if end not in RESULTS or (row.command, end) == ("check", "5"):
            return None
        report = json.loads(output)
        if row.command == "equiv":
            return {f"{method['entry']} equivalent": difference["call"]
                    for method in report["methods"] for difference in method["differences"]}
        return {f"{finding['entry']} safe": f"{finding['kind']} at {location(finding['where'])}"
                for finding in report["findings"] if finding["label"] != "broken law"}
