#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Plants faults in five balanced trees, and compares `check --keeps --invariant unfold` with a judge that runs them.

Exits with 1 if a fault that breaks the invariant within the bounds passes, if under nine in ten of those exit with 10,
or if heapsum crashes, does not unfold, or reports a violation that the judge does not see.
"""
import argparse
import itertools
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import planted_judge
from planted_judge import FOLDER, ROOT, Judge, Judgement, Program, Rule, Ruling

LEVELS = 4
UNWIND = 8  # rotations on the way down make a descent longer than the tree is high
FAULTS_IN_A_TREE = 32
BRIEF_WORK = 400_000


@dataclass(frozen=True)
class Subject:
    source: Path
    rule: Rule
    entries: tuple[str, ...]  # insertion, and deletion if there is one
    options: tuple[str, ...] = ()

    @property
    def is_java(self) -> bool:
        return self.source.suffix == ".java"


SUBJECTS = [
    Subject(ROOT / "examples/invariants/red-black.javalite", planted_judge.red_black, ("insert",)),
    Subject(FOLDER / "avl.javalite", planted_judge.avl, ("insert", "delete")),
    Subject(FOLDER / "weight-balanced.javalite", planted_judge.weight_balanced, ("insert", "delete")),
    Subject(FOLDER / "LeftLeaning.java", planted_judge.left_leaning, ("insert", "deleteLeast")),
    Subject(FOLDER / "AvlSet.java", planted_judge.avl, ("insert", "delete"), ("--elements", "lawful")),
]
# The invariant, and all that it calls, stands before this comment. Insertion and deletion share the code up to the next one.
METHODS = re.compile(r"(;|//) (Rotations\.|Returns the node with the key)")
SECTIONS = [re.compile(r"(;|//) Insertion\."), re.compile(r"(;|//) Deletion\.")]

# Each operator has patterns with their replacements, for Javalite and then for Java. A fault replaces one match.
OPERAND = r"(\w+|\(\w+ \$ \w+\))"
OPERATORS = {
    "side": [(r"(\$ |\.)left\b", r"\1right"), (r"(\$ |\.)right\b", r"\1left")],
    "link": [(r"\(\w+ \$ (left|right|root) := ", "(begin "),
             (r"(?:\w+\.left|\w+\.right|root) = (.*);", r"{ Object dropped = \1; }")],
    "parent": [(r"\(\w+ \$ parent := ", "(begin ")],
    "number": [(r"\+ 1\b", "+ 0"), (r"\+ 1\b", "+ 2"), (r"((size|height) :?=) 1\b", r"\1 0"),
               (r"\(\w+ \$ (size|height) := ", "(begin "), (r"\(this @ update ", "(begin "),
               (r"\w+\.(size|height) = .*;", "{ }"), (r"\bupdate\(\w+\);", "{ }")],
    "colour": [(r"(red :?= |\(n, )true", r"\1false"), (r"(red :?= |\(n, )false", r"\1true"),
               (r"\(\w+ \$ red := ", "(begin "), (r"[\w.]+\.red = .*;", "{ }")],
    "rotation": [(r"@ rotate-left", "@ rotate-right"), (r"@ rotate-right", "@ rotate-left"),
                 (r"\(this @ (rotate-\w+|balance) ", "(begin "),
                 (r"(=|return) rotateLeft", r"\1 rotateRight"), (r"(=|return) rotateRight", r"\1 rotateLeft"),
                 (r"(=|return) (rotate\w+|balance)\(", r"\1 (")],
    "argument": [(rf"@ (outweighs|needs-two-rotations|without-least) {OPERAND} {OPERAND}", r"@ \1 \3 \2"),
                 (r"@ rotate-up n\b", "@ rotate-up parent"), (r"@ (rotate-up|mend) (parent|top)\b", r"@ \1 n"),
                 (r"(succeed|withoutLeast)\(([\w.]+), (\w+)\)", r"\1(\3, \2)")],
    "threshold": [(r"> 1\b", "> 2"), (r"< -1\b", "< -2"), (r"\) ([<>]) 0", r") \1= 0"), (r" >= ", " > "),
                  (r"\(3 \*", "(4 *"), (r"\(2 \*", "(3 *")],
}


@dataclass(frozen=True)
class Mutant:
    name: str
    text: str
    entry: str
    change: str = ""  # empty for the tree as it is


def mutants_by(operator: str, subject: Subject) -> Iterator[Mutant]:
    text = subject.source.read_text()
    methods = METHODS.search(text)
    assert methods, f"{subject.source} does not say where its methods begin"
    shared = itertools.cycle(subject.entries)
    for number, (pattern, replacement) in enumerate(OPERATORS[operator]):
        for match in re.compile(pattern).finditer(text, methods.start()):
            before, new = text[:match.start()], match.expand(replacement)
            owners = [entry for entry, section in zip(subject.entries, SECTIONS) if section.search(before)]
            line, column = before.count("\n") + 1, len(before) - before.rfind("\n")
            yield Mutant(f"{subject.source.stem}-{operator}{number}-{line}-{column}", before + new + text[match.end():],
                         owners[-1] if owners else next(shared), f"`{match[0]}` becomes `{new}`")


def mutants(subject: Subject) -> list[Mutant]:
    """The tree as it is for each entry, and then a seeded sample of faults, for which the operators take turns."""
    groups = [list(mutants_by(operator, subject)) for operator in OPERATORS]
    for group in groups:
        random.Random(1).shuffle(group)
    faults = [mutant for turn in itertools.zip_longest(*groups) for mutant in turn if mutant]
    sound = [Mutant(f"{subject.source.stem}-sound-{entry}", subject.source.read_text(), entry) for entry in subject.entries]
    return sound + faults[:FAULTS_IN_A_TREE]


def check(arguments: argparse.Namespace, subject: Subject, program: Program) -> subprocess.CompletedProcess[str]:
    code = program.source.with_name("classes") if subject.is_java else program.source
    entry = f"{subject.source.stem}.{program.entry}" if subject.is_java else program.entry
    command: list[object] = [
        arguments.binary, "check", code, "--entry", entry, "--assume-method", "valid", "--keeps", "--invariant", "unfold",
        "--k", LEVELS, "--unwind", UNWIND, "--accept", "k,unwind", "-j", 1, "--timeout", arguments.timeout, *subject.options]
    # `check` goes on after a violation, so a brief run comes first.
    for limit in (["--max-work", str(BRIEF_WORK)], list[str]()):
        run = subprocess.run([str(word) for word in command] + limit, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if run.returncode != 5:
            break
    program.source.with_name("check.txt").write_text(f"{' '.join(run.args)}\n{run.stdout}")
    return run


COLUMNS = ["faults", "breaking", "exit 10", "exit 5", "false passes", "break beyond", "unseen violations", "other errors"]
ERRORS = ["false passes", "unseen violations", "other errors"]


def columns_of(mutant: Mutant, ruling: Ruling, run: subprocess.CompletedProcess[str]) -> list[str]:
    """`exit 10`, `exit 5` and `false passes` divide the faults that are `breaking` within the bounds."""
    is_breaking, code = ruling is Ruling.BREAKS_WITHIN, run.returncode
    is_in_order = code in (0, 5, 10) and "not unfolded because" not in run.stdout
    if not mutant.change:
        return [] if is_in_order and ruling is Ruling.KEPT and code != 10 else ["other errors"]
    is_false_proof = ruling is Ruling.BREAKS_BEYOND and "proved for trees of every size" in run.stdout
    counts = [True, is_breaking, is_breaking and code == 10, is_breaking and code == 5,
              (is_breaking and code == 0) or is_false_proof,
              ruling is Ruling.BREAKS_BEYOND, ruling is Ruling.KEPT and code == 10, not is_in_order]
    return list(itertools.compress(COLUMNS, counts))


def plant(arguments: argparse.Namespace, subject: Subject, folder: Path) -> Counter[str]:
    chosen = [mutant for mutant in mutants(subject) if re.search(arguments.only, mutant.name)]
    row: Counter[str] = Counter()
    if not chosen:
        return row
    programs = [Program(folder / mutant.name / subject.source.name, mutant.entry) for mutant in chosen]
    for mutant, program in zip(chosen, programs):
        program.source.parent.mkdir(parents=True, exist_ok=True)
        program.source.write_text(mutant.text)
    judge = Judge(subject.rule, LEVELS, folder)

    def count(mutant: Mutant, program: Program, judgement: Judgement) -> list[str]:
        if judgement.ruling is Ruling.ILL_FORMED:
            print(f"{mutant.name}: does not compile", flush=True)
            return [] if mutant.change else ["other errors"]
        run = check(arguments, subject, program)
        columns = columns_of(mutant, judgement.ruling, run)
        words = [f"{mutant.name} {mutant.entry}: exit {run.returncode}", judgement.ruling.name.lower(), judgement.witness,
                 mutant.change, *(column.upper() for column in columns if column in ERRORS)]
        print("; ".join(filter(None, words)), flush=True)
        return columns

    with ThreadPoolExecutor(arguments.jobs) as pool:
        judgements = (judge.on_jvm(programs) if subject.is_java
                      else list(pool.map(partial(judge.on_concrete_machine, arguments.binary), programs)))
        for columns in pool.map(count, chosen, programs, judgements):
            row.update(columns)
    return row


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True, help="the heapsum to test")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--only", default="", metavar="REGEX", help="only the faults with such a name, as ^avl- or colour")
    parser.add_argument("--timeout", type=int, default=20, metavar="SECONDS", help="for each run of check (default 20)")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep each faulty tree and the output of check there")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch:
        folder = arguments.keep or Path(scratch)
        rows = {subject.source.name: plant(arguments, subject, folder / subject.source.stem) for subject in SUBJECTS}
    total = sum(rows.values(), Counter[str]())
    print(f"\n--k {LEVELS} --unwind {UNWIND} --timeout {arguments.timeout}\n{'tree':24}  {'  '.join(COLUMNS)}")
    for name, row in [*rows.items(), ("all", total)]:
        if row:
            print(f"{name:24}  {'  '.join(str(row[column]).rjust(len(column)) for column in COLUMNS)}")
    return int(any(total[column] for column in ERRORS) or 10 * total["exit 10"] < 9 * total["breaking"])


if __name__ == "__main__":
    sys.exit(main())
