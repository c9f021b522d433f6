#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Mutates the methods and checkers of correct lists and arrays, and runs each mutant that `check --keeps` proves on valid inputs.

Exits with 1 if a proved mutant fails, does not end or breaks its checker, if heapsum is in error, or if an original is not
proved.
"""
import argparse
import random
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[2] / "proofs-tests/bench/any-size"
MARK = "  // Mutated from here on.\n"
METHOD = re.compile(r"^  (?:public void|boolean) (\w+)\(.*?^  }$", re.M | re.S)
STATEMENT = re.compile(r"(?m)(?:(?<=^    )|(?<=^      )|(?<=\) )|(?<=else ))"
                       r"(?!return|break|if |else |for |while |int |Node )\w[^;{}\n]*;$")
REPLACEMENTS = {
    " < ": [" <= ", " > "], " <= ": [" < "], " > ": [" >= ", " < "], " >= ": [" > "], " == ": [" != "], " != ": [" == "],
    " && ": [" || "], " || ": [" && "], " + 1": ["", " + 2"], " - 1": ["", " - 2"], "= 0": ["= 1"], "= 1": ["= 0", "= 2"],
    "++": ["--"], "--": ["++"], "return false": ["return true"], ".next": ["", ".next.next"], ".prev": [".next"],
    "tail": ["head"], "size": ["(size - 1)", "(size + 1)"], "2 * ": [""],
}
THRESHOLDS = (11, 40, 700)
PROVED, INCONCLUSIVE, VIOLATION = 0, 5, 10
# These are correct, but not proved.
OPEN_ORIGINALS = {("HeapCells", "delete")}


@dataclass(frozen=True)
class Mutant:
    subject: str
    entry: str
    text: str
    change: str


def edits(code: str) -> Iterator[tuple[int, int, str]]:
    for old, news in REPLACEMENTS.items():
        for found in re.finditer(re.escape(old), code):
            is_target = re.match(r" = |\+\+|--", code[found.end():])
            if not (is_target and old == "size"):
                yield from ((found.start(), found.end(), new) for new in news)
    for found in STATEMENT.finditer(code):
        yield found.start(), found.end(), "{}"
        for most in THRESHOLDS:
            yield found.start(), found.end(), f"{{ if (size < {most}) {found[0]} }}"
    for found in re.finditer(r"(?:if|while) \(", code):
        yield from ((found.end(), found.end(), f"size < {most} && ") for most in THRESHOLDS)


def versions(path: Path) -> tuple[list[Mutant], list[Mutant]]:
    """Returns the original for each entry, and all mutants. One of the checker is tried with each entry."""
    text = path.read_text()
    methods = list(METHOD.finditer(text, text.index(MARK)))
    entries = [m[1] for m in methods if m[1] != "valid"]
    mutants = []
    for method in methods:
        for begin, end, new in edits(method[0]):
            at = method.start() + begin
            changed = text[:at] + new + text[method.start() + end:]
            change = f"line {text.count(chr(10), 0, at) + 1}: {method[0][begin:end]!r} to {new!r}"
            mutants += [Mutant(path.stem, entry, changed, change) for entry in entries if method[1] in ("valid", entry)]
    return [Mutant(path.stem, entry, text, "original") for entry in entries], mutants


def with_fuel(text: str) -> str:
    before, mark, code = text.partition(MARK)
    code = re.sub(r"(while \(|for \([^;]*; )", r"\1judge.SequenceJudge.goesOn() && ", code)
    return before + mark + code


def written(texts: dict[int, tuple[str, str]], folder: Path) -> list[Path]:
    """Puts the class with the number n into the package mn."""
    sources = []
    for n, (name, text) in texts.items():
        sources.append(folder / f"m{n}" / f"{name}.java")
        sources[-1].parent.mkdir(parents=True)
        sources[-1].write_text(f"package m{n}; {text}")
    return sources


def compiled(texts: dict[int, tuple[str, str]], folder: Path, *more: Path) -> None:
    subprocess.run(["javac", "-g", "-d", folder / "classes", *more, *written(texts, folder)], check=True)


def exit_code(options: argparse.Namespace, folder: Path, n: int, mutant: Mutant) -> int:
    """The search is cut at once, so only a proof gives exit code 0."""
    words = (f"check m{n}.{mutant.subject} --entry {mutant.entry} --keeps --k 1 --unwind 0 --max-array-length 1 --replay off "
             f"--calls 0 -j 1 -q --timeout {options.timeout} --class-path").split()
    return subprocess.run([options.binary, *words, folder / "classes"], check=False).returncode


def judgements(mutants: dict[int, Mutant], folder: Path) -> list[str]:
    judge = folder / "SequenceJudge.java"
    folder.mkdir()
    judge.write_text("package judge; " + (FOLDER / "judge" / judge.name).read_text())
    compiled({n: (m.subject, with_fuel(m.text)) for n, m in mutants.items()}, folder, judge)
    words = [word for n, m in mutants.items() for word in (f"m{n}.{m.subject}", m.entry)]
    command = ["java", "-cp", str(folder / "classes"), "judge.SequenceJudge", *words]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.splitlines()


def sweep(options: argparse.Namespace, folder: Path) -> bool:
    found = [versions(path) for path in sorted((FOLDER / "sequences").glob("*.java")) if re.search(options.only, path.stem)]
    originals, pool = [m for own, _ in found for m in own], [m for _, others in found for m in others]
    everything = dict(enumerate(originals + random.Random(options.seed).sample(pool, min(options.mutants, len(pool)))))
    compiled({n: (m.subject, m.text) for n, m in everything.items()}, folder / "checked")
    with ThreadPoolExecutor(options.jobs) as workers:
        codes = list(workers.map(
            lambda n: PROVED if options.judge_all else exit_code(options, folder / "checked", n, everything[n]), everything))
    proved = {n: m for n, m in everything.items() if codes[n] == PROVED}
    expected = {n for n, m in enumerate(originals) if (m.subject, m.entry) not in OPEN_ORIGINALS}
    wrong = [(m, f"exit code {codes[n]}") for n, m in everything.items()
             if codes[n] not in ((PROVED,) if n in expected else (PROVED, INCONCLUSIVE, VIOLATION))]
    lines = judgements(proved, folder / "judged")
    false = [(m, line) for m, line in zip(proved.values(), lines, strict=True) if not line.startswith("holds")]
    for mutant, why in wrong + false:
        print(f"{mutant.subject}.{mutant.entry}, {mutant.change}: {why}")
    print(f"{len(originals)} originals and {len(everything) - len(originals)} mutants of lists and arrays: {len(proved)} proved, "
          f"{codes.count(INCONCLUSIVE)} inconclusive, {codes.count(VIOLATION)} violations; {len(false)} proofs are false")
    return not wrong and not false


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True)
    parser.add_argument("--mutants", type=int, default=500)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--timeout", type=int, default=20)
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--only", default="", metavar="REGEX", help="the subjects whose name matches")
    parser.add_argument("--judge-all", action="store_true", help="take every mutant as proved, to test the judge")
    with tempfile.TemporaryDirectory() as folder:
        return 0 if sweep(parser.parse_args(), Path(folder)) else 1


if __name__ == "__main__":
    sys.exit(main())
