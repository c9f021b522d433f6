# SPDX-License-Identifier: Apache-2.0
"""What false_closures.py and false_pairs.py share: mutants, their compilation, heapsum's claims, and questions to a JVM."""
import argparse
import json
import re
import subprocess
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
SUBJECTS = HERE.parents[1] / "proofs-tests/java/closure"
JUDGES = sorted(HERE.glob("*.java"))
JAVAC = ["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-g", "-nowarn"]
LENGTHS = [8, 21, 22, 31, 64, 128]  # of the arrays in the folder `tables`
ANY_SIZE = 1000  # no sequence of a judge gets there
WRITE = r"(?:(?<=  )|(?<=\) )|(?<=else ))[\w.]+(?:\[[^;=]+\])?(?: [-+]?= [^;]+|\+\+|--);"
SIZE = r"(?<!lengths) (?:up to|at most) (one|\d+) (?!cells)"
SMALLER_BOUND = "the bound on size is"
Change = tuple[str, str]  # a pattern, and what replaces it
Json = dict[str, Any]


def swaps(*twins: tuple[str, str]) -> list[Change]:
    return [(re.escape(old), new) for a, b in twins for old, new in ((a, b), (b, a))]


@dataclass(frozen=True)
class Mutant:
    file: Path
    change: str
    source: str
    length: int = LENGTHS[0]


def with_length(source: str, length: int) -> str:
    return re.sub(r"(?<=LENGTH = )\d+", str(length), source)


def in_all_lengths(mutants: Iterable[Mutant]) -> list[Mutant]:
    return [Mutant(one.file, f"{one.change} with {length} cells", with_length(one.source, length), length)
            for one in mutants for length in LENGTHS]


def mutants_of(file: Path, changes: Sequence[Change], skipped: str) -> Iterator[Mutant]:
    """Each mutant has one change, in a line in which the pattern `skipped` finds nothing."""
    lines = file.read_text().splitlines()
    for n, line in enumerate(lines):
        if re.search(skipped, line):
            continue
        found = (line[:m.start()] + m.expand(new) + line[m.end():] for old, new in changes for m in re.finditer(old, line))
        for changed in dict.fromkeys(found):
            if changed != line:
                yield Mutant(file, f"{file.relative_to(SUBJECTS)}:{n + 1}: {changed.strip()}",
                             "\n".join([*lines[:n], changed, *lines[n + 1:]]))


def with_fuel(source: str) -> str:
    """Makes each loop end."""
    return re.sub(r"while \(|for \([^;:]*; ", r"\g<0>judge.Fuel.burn() && ", source)


def write_source(folder: Path, package: str, name: str, source: str) -> Path:
    file = folder / package / f"{name}.java"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(f"package {package}; {source}")
    return file


def compiled(groups: dict[int, list[Path]], folder: Path, *options: str) -> list[int]:
    """Compiles the groups of files into the folder, and returns those without an error."""
    javac = [*JAVAC, "-Xmaxerrs", "10000", "-d", str(folder)]
    while groups:
        run = subprocess.run([*javac, *options, *JUDGES, *(file for files in groups.values() for file in files)],
                             capture_output=True, text=True, check=False)
        if run.returncode == 0:
            break
        faulty = set(map(Path, re.findall(r"^(.+\.java):\d+: error", run.stderr, re.MULTILINE)))
        others = {n: files for n, files in groups.items() if faulty.isdisjoint(files)}
        if len(others) == len(groups):
            raise RuntimeError(run.stderr)
        groups = others
    return list(groups)


@dataclass(frozen=True)
class Answer:
    code: int
    report: Json
    crash: str  # empty if the exit code is a verdict


def answer_of(binary: str, *words: object) -> Answer:
    run = subprocess.run([binary, *map(str, words), "--format", "json"], capture_output=True, text=True, check=False)
    if run.returncode in (0, 5, 10):
        return Answer(run.returncode, json.loads(run.stdout), "")
    empty = {"methods": [], "assumptions": {"trusted": []}}
    return Answer(run.returncode, empty, f"heapsum exits with {run.returncode}: {run.stderr}")


def bound_of(claim: Json) -> int:
    """A sentence that names no size speaks of all sizes. Beside a violation, a row that passes has no sentence."""
    return int(claim["nodes"]) if re.search(f"^$|{SIZE}|{SMALLER_BOUND}", claim["sentence"]) else ANY_SIZE


def name_of(member: str) -> str:
    """No subject overloads a method."""
    return member.partition("(")[0].rpartition(".")[2]


@dataclass(frozen=True)
class Question:
    """Question.java says what the fields mean."""
    subject: str
    called: str = ".*"
    ignored: str = ""
    bound: int = ANY_SIZE
    instances: int = 2
    is_careful: bool = False
    keeps_handles: bool = True


def question_about(covered: Json, subject: str, is_careful: bool) -> Question:
    called = "|".join(re.escape(name_of(member)) for member in covered["members"])
    return Question(subject, called, "", bound_of(covered), 1 if "one instance" in covered["sentence"] else 2, is_careful)


def questions_about_larger_bound(claim: Json, question: Question) -> list[Question]:
    """If the claim has two bounds, the larger one is for a caller that keeps only one instance."""
    if SMALLER_BOUND not in claim["sentence"]:
        return []
    size = re.search(SIZE, claim["sentence"])
    return [replace(question, bound=int(size[1]) if size else ANY_SIZE, instances=1, keeps_handles=False)]


def questions_about_part(covered: Json, subject: str, is_careful: bool) -> list[Question]:
    question = question_about(covered, subject, is_careful)
    return [question, *questions_about_larger_bound(covered, question)]


@dataclass(frozen=True)
class Witness:
    method: str
    size: int  # of the largest state before a call
    calls: str


def java(path: str, main: str, lines: Iterable[str]) -> list[list[str]]:
    command = ["java", "-XX:+UseSerialGC", "-XX:-StackTraceInThrowable", "-Xss256k", "-Xmx512m", "-cp", path, f"judge.{main}"]
    out = subprocess.run(command, input="".join(f"{line}\n" for line in lines), check=True, stdout=subprocess.PIPE, text=True)
    return [row.split("\t") for row in out.stdout.splitlines()]


def witnesses_of(questions: Iterable[Question], path: str, main: str) -> dict[Question, list[Witness]]:
    found: dict[Question, list[Witness]] = {question: [] for question in questions}
    asked = list(found)
    lines = ("\t".join(map(str, (n, *vars(question).values()))) for n, question in enumerate(asked))
    for n, method, size, calls in java(path, main, lines):
        found[asked[int(n)]].append(Witness(method, int(size), calls))
    return found


def parser_of(description: str, mutants: int) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--binary", default="heapsum")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--mutants", type=int, default=mutants, help="draw so many; those that do not compile are dropped")
    parser.add_argument("--tables", action="store_true", help="take the classes with primitive arrays of 8 to 128 cells")
    parser.add_argument("--skip", type=int, default=0, help="leave out the first so many")
    parser.add_argument("--keep", type=Path, help="leave the mutants in this new folder")
    parser.add_argument("--verbose", action="store_true", help="print a line for each mutant")
    return parser
