#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Mutates correct containers, and compares each mutant with a collection of the JDK, by the statement of `check --contents`.

A mutant without a statement is judged by that of its original.
Exits with 1 if a refuted mutant has a statement or exit code 0, if an original does not pass, if the judge cannot read a
statement or fails its self-test, or if heapsum is in error.
"""
import argparse
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from any_size_mutants import Mutant
from any_size_sweep import INCONCLUSIVE, PROVED, SECONDS_TO_STOP, VIOLATION
from contents_judge import Judgement, Ruling, compiling, judgements
from contents_mutants import CONTAINERS, FOLDER, mutants, originals

COLUMNS = ["originals", "mutants", "holds", "corrupts", "fails", "not covered", "with statement", "other statement", "exit 0",
           "false", "errors"]
CANDIDATES_FOR_MUTANT = 2  # some do not compile, and the judge chooses among the others
CONTAINER_OF = {container.file: container for container in CONTAINERS}


@dataclass(frozen=True)
class Answer:
    """The answer of check for one method."""

    code: int | None  # None if heapsum hangs
    statement: str = ""
    is_covered: bool = True


def checked(options: argparse.Namespace, folder: Path, n: int, mutant: Mutant) -> Answer:
    """The search is cut early and nothing runs on a JVM, since a counterexample would only hide a false proof."""
    words = (f"check m{n}.{mutant.subject.source.stem} --entry {mutant.entry} --contents --k 1 --unwind 1 --max-array-length 1 "
             f"--accept k,unwind,arrays --replay off --second-opinion off --calls 0 -j 1 --max-work {options.max_work} "
             f"--timeout {options.timeout} --format json").split()
    command = [options.binary, *words, *CONTAINER_OF[mutant.subject.file].options, "--class-path", folder / "classes"]
    try:
        run = subprocess.run(command, capture_output=True, text=True, check=False, timeout=options.timeout + SECONDS_TO_STOP)
    except subprocess.TimeoutExpired:
        return Answer(None)
    (folder / f"m{n}" / "report.json").write_text(run.stdout)
    (folder / f"m{n}" / "check.txt").write_text(f"{mutant.name}: {mutant.change}\n{' '.join(map(str, command))}\n{run.stderr}")
    if run.returncode not in (PROVED, INCONCLUSIVE, VIOLATION):
        return Answer(run.returncode)
    (method,) = json.loads(run.stdout)["methods"]
    holds = method.get("contents", {}).get("holds", "not covered")
    return Answer(run.returncode, method["contents"]["statement"] if holds == "every size" else "", holds != "not covered")


def columns_of(mutant: Mutant, answer: Answer, original: Answer, ruling: Ruling) -> list[str]:
    is_passed = answer.code == PROVED
    is_in_error = (ruling is Ruling.UNREADABLE or answer.code not in (PROVED, INCONCLUSIVE, VIOLATION)
                   or is_passed and not answer.statement or not mutant.change and not is_passed)
    facts = {"false": ruling in (Ruling.CORRUPTS, Ruling.FAILS) and (is_passed or bool(answer.statement)), "errors": is_in_error}
    if mutant.change:
        facts |= {ruling.value if answer.is_covered else "not covered": True,
                  "with statement": bool(answer.statement), "exit 0": is_passed,
                  "other statement": answer.statement not in ("", original.statement)}
    return ["mutants" if mutant.change else "originals", *(column for column, is_so in facts.items() if is_so)]


def passes_self_test(seed: int, folder: Path) -> bool:
    """Each row of self-test.tsv counts as proved with its sentence, so each faulty one must be reported as false."""
    rows = [line.split("\t") for line in (FOLDER / "self-test.tsv").read_text().splitlines()[1:]]
    cases = []
    for _, name, entry, old, new, sentence in rows:
        container = CONTAINER_OF[f"{name}.java"]
        if old and container.text.count(old) != 1:
            raise ValueError(f"self-test.tsv: {name} must have `{old}` once")
        cases.append((Mutant(container, name, container.text.replace(old, new), entry, f"`{old}` becomes `{new}`"), sentence))
    alarms = {"holds": set(), "corrupts": {"false"}, "fails": {"false"}, "unreadable": {"errors"}}
    wrong = 0
    for (expected, *_), (mutant, sentence), found in zip(rows, cases, judgements(cases, seed, folder), strict=True):
        columns = columns_of(mutant, Answer(PROVED, sentence), Answer(PROVED, sentence), found.ruling)
        if found.ruling.value != expected or {"false", "errors"}.intersection(columns) != alarms[expected]:
            print(f"{mutant.name}.{mutant.entry}, {mutant.change}: {found.ruling.value}, not {expected}: {found.detail}")
            wrong += 1
    print(f"self-test of the judge: {len(rows) - wrong} of {len(rows)} rulings are right", flush=True)
    return wrong == 0


@dataclass(frozen=True)
class Sweep:
    """A program is known by the number of its package."""

    options: argparse.Namespace
    folder: Path
    programs: dict[int, Mutant]

    def answers(self, numbers: Sequence[int]) -> dict[int, Answer]:
        with ThreadPoolExecutor(self.options.jobs) as workers:
            found = workers.map(lambda n: checked(self.options, self.folder / "checked", n, self.programs[n]), numbers)
            return dict(zip(numbers, found, strict=True))

    def judged(self, answers: dict[int, Answer], name: str) -> dict[int, Judgement]:
        cases = [(self.programs[n], answer.statement or "no statement") for n, answer in answers.items()]
        return dict(zip(answers, judgements(cases, self.options.seed, self.folder / name), strict=True)) if cases else {}

    def chosen(self, file: str, share: int, judged: dict[int, Judgement]) -> list[int]:
        """Only the proof of contents can reject a mutant that keeps the invariant, so those get half of the share first."""
        own = [n for n, mutant in self.programs.items() if mutant.change and mutant.subject.file == file]
        first = [n for n in own if judged[n].ruling is Ruling.CORRUPTS][:share // 2]
        return list(dict.fromkeys(first + own))[:share]

    def rows(self, shares: dict[str, int]) -> dict[str, Counter[str]]:
        answers = self.answers([n for n, mutant in self.programs.items() if not mutant.change])
        of_entry = {(self.programs[n].subject, self.programs[n].entry): answer for n, answer in answers.items()}
        of_original = {n: of_entry[mutant.subject, mutant.entry] for n, mutant in self.programs.items()}
        judged = self.judged(of_original, "by-original")
        # Without a statement of each original that the judge confirms, the runs on mutants would be wasted.
        is_ready = all(judged[n].ruling is Ruling.HOLDS for n in answers)
        sample = [n for file, share in shares.items() if is_ready for n in self.chosen(file, share, judged)]
        answers |= {n: of_original[n] for n in sample} if self.options.judge_all else self.answers(sample)
        judged |= self.judged({n: a for n, a in answers.items() if a.statement not in ("", of_original[n].statement)}, "by-own")
        rows: dict[str, Counter[str]] = defaultdict(Counter)
        for n, answer in sorted(answers.items()):
            columns = columns_of(self.programs[n], answer, of_original[n], judged[n].ruling)
            report(self.programs[n], answer, judged[n], columns)
            rows[self.programs[n].subject.source.stem].update(columns)
        return rows


def report(mutant: Mutant, answer: Answer, judgement: Judgement, columns: list[str]) -> None:
    alarms = [alarm for column, alarm in (("false", "FALSE STATEMENT"), ("errors", "ERROR")) if column in columns]
    statement = f"+ {answer.statement}" if alarms or "other statement" in columns or not mutant.change else "+ as the original"
    words = ["hangs" if answer.code is None else f"exit {answer.code}", statement if answer.statement else "no statement",
             judgement.ruling.value, judgement.detail if alarms else "", mutant.change]
    print(f"{mutant.name}: {' | '.join(filter(None, [*alarms, *words]))}")


def sweep(options: argparse.Namespace, folder: Path) -> bool:
    containers = [c for c in CONTAINERS if re.search(options.only, c.source.stem)]
    shares = {c.file: len(range(index, options.mutants, len(containers))) for index, c in enumerate(containers)}
    candidates = [m for c in containers for m in originals(c) + mutants(c, options.seed)[:CANDIDATES_FOR_MUTANT * shares[c.file]]]
    numbers = compiling({n: (m.subject.source.stem, m.text) for n, m in enumerate(candidates)}, folder / "checked")
    rows = Sweep(options, folder, {n: candidates[n] for n in numbers}).rows(shares)
    total = sum(rows.values(), Counter[str]())
    print(f"\n{'container':12}  {'  '.join(COLUMNS)}")
    for name, row in [*rows.items(), ("all", total)]:
        print(f"{name:12}  {'  '.join(str(row[column]).rjust(len(column)) for column in COLUMNS)}")
    return total["originals"] > 0 and not total["false"] and not total["errors"]


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True, help="the heapsum to test")
    parser.add_argument("--mutants", type=int, default=520, metavar="N", help="mutants that compile, in all (default 520)")
    parser.add_argument("--seed", type=int, default=1, help="chooses the mutants and the states (default 1)")
    parser.add_argument("--max-work", type=int, default=3_000_000, metavar="N", help="for each run of check (default 3000000)")
    parser.add_argument("--timeout", type=int, default=120, metavar="SECONDS", help="for each run of check (default 120)")
    parser.add_argument("--jobs", type=int, default=1, metavar="N", help="runs of check at a time (default 1)")
    parser.add_argument("--only", default="", metavar="REGEX", help="only the containers with such a name")
    parser.add_argument("--self-test", action="store_true", help="stop after the self-test of the judge, which runs no check")
    parser.add_argument("--judge-all", action="store_true", help="test the judge: give each mutant the answer of its original")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep each mutant in this new folder, with the output of check")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    with tempfile.TemporaryDirectory() as scratch:
        if not passes_self_test(options.seed, Path(scratch) / "self-test"):
            return 1
        return 0 if options.self_test or sweep(options, options.keep or Path(scratch)) else 1


if __name__ == "__main__":
    sys.exit(main())
