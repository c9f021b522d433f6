#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Seeds faults into correct linked classes, and holds the search of states to the call sequences that a JVM enumerates.

It runs `check --accept calls` and `check --inputs built`.
A mutant that fails on the JVM must not exit with 0, and the search of states must not close a method that fails. heapsum runs
without its other searches for calls, so that they hide no fault of this one.
"""
import argparse
import json
import random
import re
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
SUBJECTS = HERE.parents[1] / "proofs-tests/java/closure/correct"
COMMON = "--replay off --second-opinion off --format json -j 1 --timeout 0"
MODES = {"accept": "--fail-on bug --accept k,unwind,arrays,calls --calls 0 --bounds fixed --k 2 --induction off "
                   "--max-work 2000000",
         "built": "--inputs built --max-work 4000000"}
ENDLESS = "-"  # only --inputs built reports an endless loop
TWINS = [("first", "last"), ("left", "right"), (" == ", " != "), (" < ", " <= "), (" > ", " >= "), ("++", "--"), (" + 1", " - 1")]
WRITE = r"(?:(?<=  )|(?<=\) )|(?<=else ))[\w.]+(?: = [^;]+|\+\+|--);"
CHANGES = [(WRITE, ";"), (r"(?<= = )[\w.]*(?:next|prev|left|right|first|last);", "null;"), (r"\bprev\b", "next"),
           (r"\.next\b", ".next.next"), (r" 0\)", " 1)"),
           *((re.escape(old), new) for a, b in TWINS for old, new in ((a, b), (b, a)))]


@dataclass(frozen=True)
class Mutant:
    name: str
    change: str
    source: str


def mutants_of(file: Path) -> Iterator[Mutant]:
    lines = file.read_text().splitlines()
    for n, line in enumerate(lines):
        if not line.startswith("    ") or "private" in line:
            continue
        for pattern, new in CHANGES:
            for match in re.finditer(pattern, line):
                changed = line[:match.start()] + new + line[match.end():]
                source = "\n".join([*lines[:n], changed, *lines[n + 1:]])
                yield Mutant(file.stem, f"{file.name}:{n + 1}: {changed.strip()}", source)


def compile_all(mutants: dict[int, Mutant], folder: Path) -> None:
    """Package mN has mutant N for heapsum, and jN has it with loops that end."""
    files = [HERE / "Sequences.java"]
    for n, mutant in mutants.items():
        ending = mutant.source.replace("while (", "while (judge.Sequences.burn() && ")
        for package, source in ((f"m{n}", mutant.source), (f"j{n}", ending)):
            files.append(folder / package / f"{mutant.name}.java")
            files[-1].parent.mkdir()
            files[-1].write_text(f"package {package}; {source}")
    subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-g", "-d", folder, *files], check=True)


def failures_on_jvm(mutants: dict[int, Mutant], folder: Path) -> dict[int, dict[str, str]]:
    """Returns the calls that fail, by mutant and method."""
    names = [f"j{n}.{mutant.name}" for n, mutant in mutants.items()]
    java = ["java", "-XX:+UseSerialGC", "-XX:-StackTraceInThrowable", "-Xss256k", "-cp", str(folder), "judge.Sequences"]
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for row in subprocess.run(java + names, check=True, stdout=subprocess.PIPE, text=True).stdout.splitlines():
        name, method, calls = row.split("\t")
        found[int(name[1:name.index(".")])][method] = calls
    return found


def faults_of(run: subprocess.CompletedProcess[str], failures: dict[str, str]) -> list[str]:
    if run.returncode not in (0, 5, 10):
        return [f"heapsum exits with {run.returncode}: {run.stderr}"]
    closed = {row["entry"].rpartition(".")[2] for row in json.loads(run.stdout)["methods"]
              if "state_search" in row and "unmet_rule" not in row["state_search"]
              and (row["options"]["mode"] != "built" or row["verdict"] != "violation")}
    return [f"{method} passes, but fails after {calls}" for method, calls in failures.items()
            if run.returncode == 0 or method in closed]


def judge(mode: str, mutants: dict[int, Mutant], failures: dict[int, dict[str, str]], folder: str,
          options: argparse.Namespace) -> int:
    """Returns the number of wrong answers."""
    counts: Counter[tuple[bool, int]] = Counter()
    facts: Counter[tuple[str, bool]] = Counter()
    wrong = 0
    for n, mutant in mutants.items():
        run = subprocess.run([options.binary, "check", f"{folder}/m{n}/{mutant.name}.class", *f"{MODES[mode]} {COMMON}".split()],
                             capture_output=True, text=True, check=False)
        failing = {method: calls for method, calls in failures[n].items() if method != ENDLESS or mode == "built"}
        counts[bool(failing), run.returncode] += 1
        if run.returncode == 0 and mode == "built":
            facts.update((fact["name"], bool(failing)) for fact in json.loads(run.stdout)["assumptions"]["trusted"])
        if options.verbose:
            print(n, run.returncode, sorted(failing), mutant.change, flush=True)
        for fault in faults_of(run, failing):
            wrong += 1
            print(f"{mode}: mutant {n}, {mutant.change}: {fault}", flush=True)
    for fails, words in ((True, "fail on the JVM"), (False, "do not fail on the JVM")):
        print(f"{mode}: {words}: {counts[fails, 10]} bugs, {counts[fails, 5]} open, {counts[fails, 0]} closed")
    for name in sorted({name for name, _ in facts}):
        print(f"{mode}: {facts[name, False] + facts[name, True]} passes trust {name}; {facts[name, True]} fail on the JVM")
    return wrong


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", default="heapsum")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--mutants", type=int, default=300)
    parser.add_argument("--skip", type=int, default=0, help="leave out the first so many")
    parser.add_argument("--mode", choices=MODES, action="append", help="only this one")
    parser.add_argument("--verbose", action="store_true", help="print a line for each mutant")
    options = parser.parse_args()
    pool = [mutant for file in sorted(SUBJECTS.glob("*.java")) for mutant in mutants_of(file)]
    random.Random(options.seed).shuffle(pool)
    mutants = dict(list(enumerate(pool))[options.skip:options.mutants])
    with tempfile.TemporaryDirectory() as folder:
        compile_all(mutants, Path(folder))
        failures = failures_on_jvm(mutants, Path(folder))
        wrong = sum(judge(mode, mutants, failures, folder, options) for mode in options.mode or MODES)
    print(f"{len(mutants)} mutants, {wrong} wrong")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
