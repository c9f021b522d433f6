#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs two binaries on programs that nobody wrote for the purpose, and lists each bug, proof or test that the newer one loses."""
import argparse
import hashlib
import json
import math
import random
import re
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[1] / name) for name in ("figures", "judge", "testing")]
from against import built  # noqa: E402
from crash_sweep import CORPORA, CRASH, ROOT, Trial, ending_of, seconds_for  # noqa: E402
from gate_facts import JSON_READERS, facts_of, tested_methods  # noqa: E402
from gate_rows import Row  # noqa: E402
from gate_rules import RESULTS, Answer, losses  # noqa: E402
from gate_runs import REPORT  # noqa: E402
from generate import program_to_check  # noqa: E402
from library import library_program  # noqa: E402
from source import APP  # noqa: E402
from sweep_subjects import (Subject, everyday_subjects, generated_subjects, jar_subjects, source_subjects,  # noqa: E402
                            write_sources)

# The programs of each family take these in turn.
COMMANDS = ("check", "scan", "check", "testgen", "check", "scan", "equiv", "check", "scan", "check", "built")
# The percentage of the programs that each family has.
SHARES = {"classes": 55, "projects": 10, "judge": 10, "folders": 20, "jars": 5}


def judge_subjects(first: int, count: int) -> Iterator[Subject]:
    for seed in range(first, first + count):
        program = library_program(seed) if seed % 3 == 0 else program_to_check(seed)
        files = {name: "\n".join([*lines, ""]).encode() for name, lines in program.files.items()}
        yield Subject(f"judge {seed}", partial(write_sources, files, APP), APP)


def folder_subjects(folders: list[Path], seed: int, count: int) -> Iterator[Subject]:
    subjects = list(source_subjects(folders))
    yield from random.Random(seed).sample(subjects, min(count, len(subjects)))


def families_of(options: argparse.Namespace) -> Iterator[Iterator[Subject]]:
    makers: dict[str, Callable[[int, int], Iterator[Subject]]] = {
        "classes": everyday_subjects, "projects": generated_subjects, "judge": judge_subjects,
        "folders": partial(folder_subjects, options.folders), "jars": jar_subjects}
    whole = sum(SHARES[family] for family in options.families)
    for family in options.families:
        yield makers[family](options.seed, math.ceil(options.programs * SHARES[family] / whole))


def trials_of(options: argparse.Namespace) -> list[Trial]:
    trials = [Trial(subject, command) for family in families_of(options) for number, subject in enumerate(family)
              for command in (dict.fromkeys(COMMANDS) if options.all_commands else [COMMANDS[number % len(COMMANDS)]])]
    return [trial for trial in trials if re.search(options.only, trial.name)]


@cache
def digest_of(binary: Path) -> bytes:
    return hashlib.sha256(binary.read_bytes()).digest()


def key_of(binary: Path, words: list[str], folder: Path) -> str:
    """A jar has the time at which it was written, so its size stands for its bytes."""
    files = [(str(file.relative_to(folder)), file.stat().st_size if file.suffix == ".jar" else file.read_bytes())
             for file in sorted(folder.rglob("*")) if file.is_file()]
    return hashlib.sha256(repr((digest_of(binary), words, files)).encode()).hexdigest()


def outcome_of(binary: Path, words: list[str], folder: Path) -> tuple[str, list[str]]:
    """Returns how the run ended, and its facts."""
    report = ["--report", f"json={REPORT}"] if words[0] in JSON_READERS else []
    code, output = ending_of([str(binary), *words, *report], folder, seconds_for(int(words[-1])))
    if code is None or CRASH.search(output):
        return "hang" if code is None else "crash", []
    if str(code) not in RESULTS:
        return str(code), []
    try:
        facts = facts_of(words[0], code, (folder / REPORT).read_text() if report else output)
    except (OSError, ValueError, KeyError):
        return "unreadable report", []
    return str(code), sorted(facts | (tested_methods(output) if words[0] == "testgen" else set()))


@dataclass(frozen=True)
class Comparison:
    old: Path
    new: Path
    work: int
    folder: Path  # gets the answers, so that no binary runs twice on a program, and the programs that lose something

    def answer(self, binary: Path, trial: Trial, words: list[str]) -> Answer:
        with tempfile.TemporaryDirectory() as scratch:
            trial.subject.write(Path(scratch))
            stored = self.folder / "answers" / key_of(binary, words, Path(scratch))
            end, facts = json.loads(stored.read_text()) if stored.exists() else outcome_of(binary, words, Path(scratch))
        # A signal or a busy machine says nothing about the binary.
        if end in RESULTS:
            stored.parent.mkdir(parents=True, exist_ok=True)
            stored.write_text(json.dumps([end, facts]))
        return Answer(end, dict.fromkeys(facts, self.work))

    def outcome(self, trial: Trial) -> str:
        # Tests are judged after they have run, as users get them.
        words = [word for word in trial.words(self.work) if word != "--no-run"]
        old, new = (self.answer(binary, trial, words) for binary in (self.old, self.new))
        found = losses(Row(" ".join(words), ""), {"before": old}, new)
        if not found:
            return "kept all" if old.end in RESULTS else "had no answer before"
        kept = self.folder / "lost" / re.sub(r"\W+", "-", trial.name)
        shutil.rmtree(kept, ignore_errors=True)
        kept.mkdir(parents=True)
        trial.subject.write(kept)
        print("\n  ".join([f"error: {trial.name}", *found, f"cd {kept} && heapsum {' '.join(words)}"]), flush=True)
        return "lost something"


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev gate", description=__doc__)
    parser.add_argument("--against", required=True, metavar="COMMIT", help="the older commit, which is built, or a binary")
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum", help="the newer binary")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--programs", type=int, default=300, metavar="N")
    parser.add_argument("--families", nargs="+", choices=SHARES, default=list(SHARES))
    parser.add_argument("--seed", type=int, default=0, help="of the first generated program, and of the choice of the others")
    parser.add_argument("--folders", type=Path, nargs="+", default=CORPORA, metavar="DIR", help="of Java sources")
    parser.add_argument("--all-commands", action="store_true", help="run each command on each program, and not one in turn")
    parser.add_argument("--only", default="", metavar="REGEX", help="the runs whose name matches, such as 'scan class 12$'")
    parser.add_argument("--max-work", type=int, default=400_000)
    parser.add_argument("--keep", type=Path, default=ROOT / "build/against", metavar="DIR", help="gets answers and losses")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    trials = trials_of(options) or sys.exit("gate: error: no run is chosen")
    old = Path(options.against) if Path(options.against).is_file() else built(options.against, options.jobs)
    comparison = Comparison(old.resolve(), options.binary.resolve(), options.max_work, options.keep.resolve())
    pool = ThreadPoolExecutor(options.jobs)
    try:
        counts = Counter(pool.map(comparison.outcome, trials))
    finally:
        pool.shutdown(cancel_futures=True)
    print(f"gate: {len(trials)} runs on {len({trial.subject.name for trial in trials})} programs: "
          + ", ".join(f"{count} {outcome}" for outcome, count in sorted(counts.items())))
    return 1 if counts["lost something"] else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("gate: interrupted; the same command continues")
    except OSError as error:
        sys.exit(f"gate: error: {error}")
