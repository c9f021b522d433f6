#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Seeds faults into the new versions of correct refactorings, and holds `equiv --inputs built` to what a JVM tells apart.

A mutant that differs within the printed bound must not exit with 0, a partial claim must be true, and printed calls must differ.
heapsum runs without its walks, so that they hide no fault of the search. They get only the differences that the search missed.
With --chosen, `equiv --fail-on bug` has to choose that search itself, and every second mutant has a caller beside it.
Only the passes are judged then, since the report also has the rows of single methods, whose calls are not Java.
"""
import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from planted import (JAVAC, SUBJECTS, WRITE, Answer, Mutant, Question, Witness, answer_of, bound_of, compiled, in_all_lengths,
                     java, mutants_of, parser_of, questions_about_larger_bound, questions_about_part, swaps, with_fuel,
                     with_length, witnesses_of, write_source)

BUILT = ["--inputs", "built", "-j", "1", "--timeout", "0"]
CHOSEN = ["--fail-on", "bug", "--accept", "k,unwind,arrays,calls", "-j", "1", "--timeout", "0", "--max-work", "4000000"]
SKIPPED = r"^import|\b(class|public|LENGTH)\b"
LINKS = [(WRITE, ";"), (r"(?<=  )[\w.]+\([^;]*\);", ";"), (r"(?<= = )[\w.]*(?:next|prev|left|right|head|tail|top);", "null;"),
         (r"\.next\b", ".next.next"), *swaps((".prev", ".next"), ("left", "right"), ("head", "tail"), ("First(", "Last("))]
COMPARISONS = [*swaps((" == ", " != "), (" < ", " <= "), (" > ", " >= "), (" && ", " || ")), (r"(?<=[( ])!(?=\w)", ""),
               (r"([\w.]+)\.equals\((\w+)\)", r"(\1 == \2)")]
RESULTS = [(r"return [^;]+;", "return null;"), (r"return ([\w.]+);", r"return \1 + 1;"), *swaps(("true", "false")),
           (r"new \w+Exception\(.*\)", "new ArithmeticException()")]
NUMBERS = [(r"\b0\b", "1"), (r"\b1\b", "0"), (r"\b[1-4]\b", r"(\g<0> + 1)"), *swaps(("++", "--"), (" + ", " - "))]
TEXTS = [(r'"[^"]+"(?=[;)])', '""'), (r'"(?=[;)])', ' "'), (r"'.'", "'?'"), (r"\.append\([^()]*\)", "")]
# These faults show only in larger states.
LATE = [(r"return (size|depth|n|c|removed|[\w.]*hits);", rf"return Math.min(\1, {most});") for most in (4, 7)] + [
    (r"\b(size|depth|hits|misses|removed)\+\+;", r"\1 += \1 == 4 ? 2 : 1;")]
CHANGES = LINKS + COMPARISONS + RESULTS + NUMBERS + TEXTS + LATE


def old_source(mutant: Mutant) -> str:
    return with_length((mutant.file.parents[1] / "old/X.java").read_text(), mutant.length)


def compile_all(mutants: dict[int, Mutant], folder: Path) -> dict[int, Mutant]:
    """Returns those that compile. N/old and N/new are for heapsum; `judged` has the old version in mN, and the mutant in jN."""
    new = {n: [write_source(folder / "new", f"m{n}", "X", mutant.source)] for n, mutant in mutants.items()}
    both = {n: [write_source(folder / "judged", f"m{n}", "X", old_source(mutants[n])),
                write_source(folder / "judged", f"j{n}", "X", with_fuel(mutants[n].source))]
            for n in compiled(new, folder / "new")}
    kept = compiled(both, folder / "judged")
    for n in kept:
        for origin, side in (("judged", "old"), ("new", "new")):
            shutil.copytree(folder / origin / f"m{n}", folder / f"{n}/{side}/m{n}", ignore=shutil.ignore_patterns("*.java"))
    return {n: mutants[n] for n in kept}


def printed_calls(answer: Answer) -> list[str]:
    return [one["call"] for row in answer.report["methods"] for one in row["differences"] if "call" in one]


def faults_of_calls(answers: dict[int, Answer], folder: Path) -> Iterator[tuple[int, str]]:
    """Compiles the first calls that each report prints, and runs them on both versions."""
    shown = {n: next(iter(printed_calls(answer)), "") for n, answer in answers.items() if answer.code == 10}
    sources = {}
    for n, calls in shown.items():
        last = re.split(r"; |\} ", calls)[-1]
        body = f"{calls.removesuffix(last)} return judge.Printed.last(() -> {last});"
        source = f"import java.util.*; public class Calls {{ public static Object run() throws Exception {{ {body} }} }}"
        sources[n] = [write_source(folder / "printed", f"{side}{n}", "Calls", source) for side in "mj"]
    kept = compiled(sources, folder / "printed", "-cp", str(folder / "judged"))
    yield from ((n, f"the printed calls do not compile: {shown[n]}") for n in shown if n not in kept)
    for number, old, new in java(f"{folder}/printed{os.pathsep}{folder}/judged", "Printed", map(str, kept)):
        if old == new:
            yield int(number), f"each version {old} after {shown[int(number)]}"


def faults_of_claims(answers: dict[int, Answer], differences: dict[int, Witness], folder: Path) -> Iterator[tuple[int, str]]:
    partial = []
    for n, answer in answers.items():
        claims = [row["state_search"] for row in answer.report["methods"] if "state_search" in row]
        partial += [(n, question) for claim in claims if "covered" in claim
                    for question in questions_about_part(claim["covered"], str(n), True)]
        if answer.code == 0:
            partial += [(n, question) for claim in claims for question in questions_about_larger_bound(claim, Question(str(n)))]
        if answer.crash:
            yield n, answer.crash
        if answer.code == 0 and n in differences and all(differences[n].size <= bound_of(claim) for claim in claims):
            yield n, f"passes, but differs at size {differences[n].size}: {differences[n].calls}"
    found = witnesses_of((question for _, question in partial), str(folder / "judged"), "Differences")
    for n, question in partial:
        yield from ((n, f"{question.called} are covered, but differ at size {one.size}: {one.calls}") for one in found[question])
    print(f"{len(partial)} partial claims")


def add_caller(n: int, mutant: Mutant, folder: Path) -> None:
    """Both versions get the same class, which calls each public method of X that has no parameters."""
    names = dict.fromkeys(re.findall(r"^    public (?!static)[^(=]+ (\w+)\(\)", mutant.source, re.MULTILINE))
    methods = " ".join(f"public static void {name}(X x) {{ x.{name}(); }}" for name in names)
    source = write_source(folder / "callers", f"m{n}", "Caller", f"public class Caller {{ {methods} }}")
    old, new = folder / f"{n}/old", folder / f"{n}/new"
    subprocess.run([*JAVAC, "-cp", old, "-d", old, source], check=True, capture_output=True)
    shutil.copy(old / f"m{n}/Caller.class", new / f"m{n}")


def judge(mutants: dict[int, Mutant], folder: Path, options: argparse.Namespace) -> list[tuple[int, str]]:
    """Returns the wrong answers."""
    def equiv(binary: str, n: int, *words: str) -> Answer:
        answer = answer_of(binary, "equiv", folder / f"{n}/old", folder / f"{n}/new", *words)
        if options.verbose:
            print(n, answer.code, f"size {differences[n].size}" if n in differences else "alike", mutants[n].change, flush=True)
        return answer

    found = witnesses_of((Question(str(n)) for n in mutants), str(folder / "judged"), "Differences")
    differences = {int(question.subject): one for question, some in found.items() for one in some}
    if options.chosen:
        for n in list(mutants)[1::2]:
            add_caller(n, mutants[n], folder)
    first_options = CHOSEN if options.chosen else [*BUILT, "--second-opinion", "off"]
    alone = {n: equiv(options.binary, n, *first_options) for n in mutants}
    counts = Counter((n in differences, answer.code) for n, answer in alone.items())
    for differs, words in ((True, "differ on the JVM"), (False, "do not differ on the JVM")):
        print(f"{words}: {counts[differs, 10]} different, {counts[differs, 5]} open, {counts[differs, 0]} closed")
    faults = list(faults_of_claims(alone, differences, folder))
    if options.chosen:
        return faults
    faults += faults_of_calls(alone, folder)
    walked = {n: equiv(options.binary, n, *BUILT) for n in differences if alone[n].code != 10}
    missed = [n for n, answer in walked.items() if answer.code != 10]
    print(f"with walks: {len(walked) - len(missed)} of the other {len(walked)} are different")
    faults += [*faults_of_claims(walked, differences, folder), *faults_of_calls(walked, folder)]
    for n in missed:
        print(f"missed: mutant {n}, {mutants[n].change}: exit code {walked[n].code}, differs at size {differences[n].size}")
        if options.release and (answer := equiv(options.release, n, "--fail-on", "bug", "-j", "1")).code == 10:
            faults.append((n, f"only the release shows {printed_calls(answer)}"))
    return faults


def main() -> int:
    parser = parser_of(__doc__, 300)
    parser.add_argument("--release", help="an earlier heapsum, whose default equiv must show no difference that is missed")
    parser.add_argument("--chosen", action="store_true", help="pass --fail-on bug and --accept calls, and not --inputs built")
    options = parser.parse_args()
    files = sorted(SUBJECTS.glob("tables/*/new/X.java" if options.tables else "pairs/*/new/X.java"))
    pool = [mutant for file in files for mutant in mutants_of(file, CHANGES, SKIPPED)]
    if options.tables:
        pool = in_all_lengths(pool)
    random.Random(options.seed).shuffle(pool)
    with tempfile.TemporaryDirectory() as temporary:
        folder = (options.keep or Path(temporary)).resolve()
        mutants = compile_all(dict(list(enumerate(pool))[options.skip:options.mutants]), folder)
        faults = judge(mutants, folder, options)
    for n, fault in faults:
        print(f"mutant {n}, {mutants[n].change}: {fault}")
    print(f"{len(mutants)} mutants, {len(faults)} wrong")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
