#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Mutates the methods and checkers of correct trees, and runs each mutant that `check --keeps` proves on valid inputs.

Exits with 1 if a proved mutant fails, does not end or breaks its checker, or if that checker accepts no input.
It also does so if a lemma of a proof is false at a call, if heapsum or the judge is in error, or if nothing was proved.
Lemmas are evaluated at each call and iteration, but only at a sample of those that descend far into a large tree.
"""
import argparse
import re
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from any_size_judge import Judge, Judgement, Ruling, started_judge
from any_size_lemmas import Lemma, lemmas_in
from any_size_mutants import Mutant, mutants, originals
from any_size_subjects import SUBJECTS, Subject
from any_size_tally import Tally

COLUMNS = ["originals", "originals proved", "mutants", "proved", "judged", "false", "errors",
           "lemmas evaluated", "not evaluated", "false lemmas"]
PROVED, ILL_FORMED, INCONCLUSIVE, VIOLATION = 0, 2, 5, 10
SECONDS_TO_STOP = 60  # beyond --timeout, before heapsum counts as hanging
REPORT = "report.json"


def report_lemmas(mutant: Mutant, tally: Tally) -> list[str]:
    """Prints each lemma that is false or was not evaluated. Returns the columns in which the lemmas count."""
    for lemma, witness in tally.false:
        print(f"  FALSE LEMMA {lemma} {witness.summary(mutant)}: {witness.heap_literal(mutant)}", flush=True)
    for lemma, reason in tally.not_evaluated:
        print(f"  not evaluated, since {reason}: {lemma}", flush=True)
    counts = {"lemmas evaluated": tally.evaluated, "not evaluated": len(tally.not_evaluated), "false lemmas": len(tally.false)}
    return list(Counter(counts).elements())


@dataclass(frozen=True)
class Sweep:
    options: argparse.Namespace
    judge: Judge
    folder: Path

    def check(self, mutant: Mutant, folder: Path) -> int | None:
        """Returns the exit code, or None if heapsum hangs. A counterexample on a JVM would only hide a false proof."""
        options = self.options
        words = (f"--entry {mutant.entry} --assume-method valid --keeps --invariant unfold -j 1 --k none --accept k "
                 f"--unwind {options.unwind} --max-work {options.max_work} --timeout {options.timeout} --format json").split()
        command = [str(options.binary), "check", str(folder / mutant.subject.file), *words]
        command += ["--second-opinion", "off"] if mutant.subject.is_java else []
        with (folder / "check.txt").open("w") as output, (folder / REPORT).open("w") as report:
            print(*command, file=output, flush=True)
            try:
                code = subprocess.run(command, stdout=report, stderr=output, timeout=options.timeout + SECONDS_TO_STOP).returncode
            except subprocess.TimeoutExpired:
                return None
        # Such a proof leaves only the depth of the stack open, so it is judged too.
        is_deep = code == INCONCLUSIVE and "its recursion may grow with each node" in (folder / REPORT).read_text()
        return PROVED if is_deep else code

    def lemmas(self, folder: Path) -> list[Lemma]:
        lemmas = [] if self.options.judge_all else lemmas_in((folder / REPORT).read_text())
        return [lemma.negated() for lemma in lemmas] if self.options.negate_lemmas else lemmas

    def columns_of(self, mutant: Mutant, judgement: Judgement, folder: Path) -> list[str]:
        """Classifies the judgement of a proved program."""
        if judgement.witness:
            (folder / "witness.json").write_text(judgement.witness.heap_literal(mutant))
            if not mutant.subject.is_java and not judgement.witness.is_reproduced(self.options.binary, mutant, folder):
                print(f"{mutant.name}: the concrete machine does not reproduce the judge's counterexample")
                return ["errors"]
        if judgement.ruling is Ruling.ILL_FORMED:
            return ["errors"]
        return (["judged"] if mutant.change else []) + ([] if judgement.ruling is Ruling.KEPT else ["false"])

    def count(self, mutant: Mutant) -> list[str]:
        """Returns the columns in which the program counts. A mutant that does not compile counts in none."""
        folder = self.folder / mutant.name
        folder.mkdir(parents=True, exist_ok=True)
        (folder / mutant.subject.file).write_text(mutant.text)
        code = PROVED if self.options.judge_all else self.check(mutant, folder)
        judgement = self.judge.judge(mutant, self.lemmas(folder), folder) if code == PROVED else None
        is_ill_formed = judgement.ruling is Ruling.ILL_FORMED if self.options.judge_all and judgement else code == ILL_FORMED
        if is_ill_formed and mutant.change:
            return []
        columns = ["mutants" if mutant.change else "originals"]
        words = ["hangs" if code is None else f"exit {code}"]
        if judgement:
            columns += ["proved" if mutant.change else "originals proved", *self.columns_of(mutant, judgement, folder)]
            words += [judgement.ruling.value, judgement.detail, judgement.witness.summary(mutant) if judgement.witness else ""]
            words += [judgement.tally.summary()] if judgement.tally.evaluated else []
            columns += ["errors"] if judgement.tally.false and "errors" not in columns else []
        elif code != INCONCLUSIVE and not (code == VIOLATION and mutant.change):
            columns.append("errors")
        alarms = [alarm for column, alarm in (("false", "FALSE PROOF"), ("errors", "ERROR")) if column in columns]
        print(f"{mutant.name}: {'; '.join(filter(None, [*alarms, *words, mutant.change]))}", flush=True)
        return columns + (report_lemmas(mutant, judgement.tally) if judgement else [])

    def row(self, subject: Subject, wanted: int) -> Counter[str]:
        row: Counter[str] = Counter()
        for mutant in originals(subject) + mutants(subject, self.options.seed):
            if mutant.change and row["mutants"] == wanted:
                break
            if re.search(self.options.only, mutant.name):
                row.update(self.count(mutant))
        return row


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True, help="the heapsum to test")
    parser.add_argument("--mutants", type=int, default=500, metavar="N", help="mutants that compile, in all (default 500)")
    parser.add_argument("--seed", type=int, default=1, help="chooses the mutants and the random trees (default 1)")
    parser.add_argument("--timeout", type=int, default=20, metavar="SECONDS", help="for each run of check (default 20)")
    parser.add_argument("--max-work", type=int, default=2_000_000, metavar="N", help="for each run of check (default 2000000)")
    parser.add_argument("--unwind", type=int, default=0, metavar="N",
                        help="for the search of check; with 0, the default, no counterexample can hide a false proof")
    parser.add_argument("--only", default="", metavar="REGEX", help="only the programs with such a name, as ^avl- or checker")
    parser.add_argument("--judge-all", action="store_true", help="test the judge: run no check, and take each program as proved")
    parser.add_argument("--negate-lemmas", action="store_true",
                        help="test the judge: negate each lemma, so each evaluated one must be reported as false")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep each mutant there, with its output and counterexample")
    return parser.parse_args()


def main() -> int:
    options = read_options()
    subjects = [subject for subject in SUBJECTS
                if any(re.search(options.only, mutant.name) for mutant in originals(subject) + mutants(subject, options.seed))]
    with tempfile.TemporaryDirectory() as scratch, started_judge(Path(scratch) / "judge", options.seed) as judge:
        sweep = Sweep(options, judge, options.keep or Path(scratch))
        rows = {subject.file: sweep.row(subject, len(range(index, options.mutants, len(subjects))))
                for index, subject in enumerate(subjects)}
    total = sum(rows.values(), Counter[str]())
    print(f"\n{'tree':24}  {'  '.join(COLUMNS)}")
    for name, row in [*rows.items(), ("all", total)]:
        print(f"{name:24}  {'  '.join(str(row[column]).rjust(len(column)) for column in COLUMNS)}")
    is_idle = not total["proved"] and not total["originals proved"]
    if is_idle:
        print("nothing was proved, so the sweep has tested nothing")
    return int(is_idle or total["false"] > 0 or total["errors"] > 0)


if __name__ == "__main__":
    sys.exit(main())
