#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Seeds faults into correct containers, and holds the search of states to the call sequences that a JVM runs.

It runs `check --accept calls`, and `check --inputs built` as it is, with an excluded member, and with too little work.
A mutant that fails on the JVM within the printed bound must not exit with 0, the search must not close a method that fails there,
and a partial claim must be true. heapsum runs without its other searches for calls, so that they hide no fault of this one.
"""
import argparse
import random
import re
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from planted import (ANY_SIZE, SUBJECTS, WRITE, Answer, Json, Mutant, Question, Witness, answer_of, bound_of, compiled,
                     in_all_lengths, mutants_of, name_of, parser_of, questions_about_larger_bound, questions_about_part, swaps,
                     with_fuel, witnesses_of, write_source)

COMMON = "--replay off --second-opinion off -j 1 --timeout 0"
MODES = {"accept": "--fail-on bug --accept k,unwind,arrays,calls --calls 0 --bounds fixed --k 2 --induction off "
                   "--max-work 2000000",
         "built": "--inputs built --max-work 4000000",
         "excluded": "--inputs built --max-work 4000000 --exclude *.{member}",
         "stopped": "--inputs built --max-work {little}"}
LITTLE_WORK = [3000, 10000, 30000, 100000]
ENDLESS = "-"  # only --inputs built reports an endless loop
SKIPPED = r"^(?!    )|private"
CHANGES = [(WRITE, ";"), (r"(?<= = )[\w.]*(?:next|prev|left|right|first|last);", "null;"), (r"\bprev\b", "next"),
           (r"\.next\b", ".next.next"), (r" 0\)", " 1)"), (r" \* 2\b", ""), (r" % [\w.]+", ""), (r"\(head \+ i\)", "i"),
           (r"\.length\b", ".length + 1"), (r"\bi = 0", "i = 1"),
           *swaps(("first", "last"), ("left", "right"), (" == ", " != "), (" < ", " <= "), (" > ", " >= "), ("++", "--"),
                  (" + 1", " - 1"))]


def compile_all(mutants: dict[int, Mutant], folder: Path) -> dict[int, Mutant]:
    """Returns those that compile. Package mN has mutant N for heapsum, and jN has it with loops that end."""
    files = {n: [write_source(folder, f"m{n}", mutant.file.stem, mutant.source),
                 write_source(folder, f"j{n}", mutant.file.stem, with_fuel(mutant.source))] for n, mutant in mutants.items()}
    return {n: mutants[n] for n in compiled(files, folder)}


def member_to_exclude(mutant: Mutant, failures: list[Witness], draw: random.Random) -> str:
    """Half of them fail, since excluding those can change the verdict."""
    failing = [one.method for one in failures if one.method != ENDLESS]
    members = [found[1] for found in re.finditer(r"public \S+ (\w+)\(", mutant.source)]
    return draw.choice(failing if failing and draw.random() < 0.5 else members)


def searches_of(answer: Answer) -> list[Json]:
    return [row["state_search"] for row in answer.report["methods"] if "state_search" in row]


def trusts_care(answer: Answer) -> bool:
    return any(fact["name"] == "careful-iteration" for fact in answer.report["assumptions"]["trusted"])


def question_of(answer: Answer, subject: str, excluded: str) -> Question:
    if any("are missing" in search["sentence"] for search in searches_of(answer)):
        return Question(subject, called=f"(?!{excluded}$).*", is_careful=trusts_care(answer))
    return Question(subject, ignored=excluded, is_careful=trusts_care(answer))


def partial_claims_of(answer: Answer, subject: str, excluded: str) -> set[Question]:
    """They are about some members, or about a caller that keeps only one instance."""
    covered = [one["covered"] for one in searches_of(answer) if "covered" in one]
    parts = [questions_about_part(one, subject, trusts_care(answer)) for one in covered]
    if answer.code == 0:
        parts += [questions_about_larger_bound(one, question_of(answer, subject, excluded)) for one in searches_of(answer)]
    return {question for part in parts for question in part}


def faults_of(answer: Answer, failures: list[Witness]) -> Iterator[str]:
    if answer.crash:
        yield answer.crash
    closed = {name_of(row["entry"]): bound_of(row["state_search"]) for row in answer.report["methods"]
              if "state_search" in row and "unmet_rule" not in row["state_search"]
              and (row["options"]["mode"] != "built" or row["verdict"] != "violation")}
    of_others = max(closed.values(), default=ANY_SIZE) if answer.code == 0 else -1
    for one in failures:
        if one.size <= closed.get(one.method, of_others):
            yield f"{one.method} passes, but fails at size {one.size} after {one.calls}"


def print_counts(mode: str, answers: dict[int, Answer], failures: dict[int, list[Witness]]) -> None:
    counts = Counter((bool(failures[n]), answer.code) for n, answer in answers.items())
    for fails, words in ((True, "fail on the JVM"), (False, "do not fail on the JVM")):
        print(f"{mode}: {words}: {counts[fails, 10]} bugs, {counts[fails, 5]} open, {counts[fails, 0]} closed")


class Trial:
    def __init__(self, mutants: dict[int, Mutant], folder: Path, options: argparse.Namespace):
        self.mutants, self.folder, self.options = mutants, folder, options
        self.subjects = {n: f"j{n}.{mutant.file.stem}" for n, mutant in mutants.items()}
        found = witnesses_of(map(Question, self.subjects.values()), str(folder), "Sequences")
        self.failures = {n: found[Question(subject)] for n, subject in self.subjects.items()}
        self.excluded = {n: member_to_exclude(mutant, self.failures[n], random.Random(n)) for n, mutant in mutants.items()}

    def words_of(self, mode: str, n: int) -> str:
        return MODES[mode].format(member=self.excluded[n], little=LITTLE_WORK[n % len(LITTLE_WORK)])

    def failures_in(self, mode: str, answers: dict[int, Answer]) -> dict[int, list[Witness]]:
        """Returns the failures that this mode is to find, under the facts that its reports trust."""
        questions = {n: question_of(answer, self.subjects[n], self.excluded[n] if mode == "excluded" else "")
                     for n, answer in answers.items()}
        narrower = [question for n, question in questions.items() if self.failures[n] and question != Question(self.subjects[n])]
        found = witnesses_of(narrower, str(self.folder), "Sequences")
        return {n: [one for one in found.get(question, self.failures[n]) if one.method != ENDLESS or mode != "accept"]
                for n, question in questions.items()}

    def faults_of_partial_claims(self, mode: str, answers: dict[int, Answer]) -> Iterator[tuple[int, str]]:
        claims = [(n, claim) for n, answer in answers.items()
                  for claim in partial_claims_of(answer, self.subjects[n], self.excluded[n] if mode == "excluded" else "")]
        doubted = [(n, claim) for n, claim in claims if self.failures[n]]
        print(f"{mode}: {len(claims)} partial claims, {len(doubted)} of them on mutants that fail on the JVM")
        found = witnesses_of((claim for _, claim in doubted), str(self.folder), "Sequences")
        for n, claim in doubted:
            yield from ((n, f"{claim.called} are covered, but fail at size {one.size} after {one.calls}") for one in found[claim])

    def judge(self, mode: str) -> int:
        """Returns the number of wrong answers."""
        answers = {n: answer_of(self.options.binary, "check", self.folder / f"m{n}/{mutant.file.stem}.class",
                                *f"{self.words_of(mode, n)} {COMMON}".split()) for n, mutant in self.mutants.items()}
        failures = self.failures_in(mode, answers)
        for n in answers if self.options.verbose else []:
            print(n, answers[n].code, {one.method: one.size for one in failures[n]}, self.mutants[n].change)
        print_counts(mode, answers, failures)
        faults = [(n, fault) for n, answer in answers.items() for fault in faults_of(answer, failures[n])]
        faults += self.faults_of_partial_claims(mode, answers)
        for n, fault in faults:
            print(f"{self.words_of(mode, n)}: mutant {n}, {self.mutants[n].change}: {fault}", flush=True)
        return len(faults)


def main() -> int:
    parser = parser_of(__doc__, 300)
    parser.add_argument("--mode", choices=MODES, action="append", help="only this one")
    options = parser.parse_args()
    files = sorted(SUBJECTS.glob("tables/*.java" if options.tables else "correct/*.java"))
    pool = [mutant for file in files for mutant in mutants_of(file, CHANGES, SKIPPED)]
    if options.tables:
        pool = in_all_lengths(pool)
    random.Random(options.seed).shuffle(pool)
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or Path(temporary)).resolve()
        trial = Trial(compile_all(dict(list(enumerate(pool))[options.skip:options.mutants]), folder), folder, options)
        # The default check searches the states only of linked classes, and --accept arrays leaves out the long ones.
        modes = [mode for mode in MODES if mode != "accept" or not options.tables]
        wrong = sum(map(trial.judge, options.mode or modes))
    print(f"{len(trial.mutants)} mutants, {wrong} wrong")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
