#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs the Java commands on many programs, and fails if one crashes or ignores --max-work (proofs-tests/README.md)."""
import argparse
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from limits import usage_of
from sweep_subjects import Subject, generated_subjects, jar_subjects, source_subjects

ROOT = Path(__file__).resolve().parents[2]
CORPORA = [ROOT / "examples", ROOT / "proofs-tests/java"]
COMMANDS = {"scan": "scan {old}", "check": "check {old}", "built": "check {old} --inputs built",
            "testgen": "testgen {old} -o tests --no-run", "equiv": "equiv {old} {new}"}
RESULTS, REFUSALS = (0, 5, 10), (1, 2)
# A finding gives exit code 10 even after a crash, so the messages count too.
CRASH = re.compile(r"^.*(internal error|crashed with|was ended by signal|Sanitizer|runtime error:|the run did not stop).*$",
                   re.MULTILINE)
# Processor seconds of heapsum, without JVMs, with little work. docs/reference/limits.md has the limit for users.
SECONDS_OF_MILLION, SECONDS_OF_SETUP = 30, 60
HANG_FACTOR = 10  # for the time of the clock, which includes JVMs and a busy machine


@dataclass(frozen=True)
class Trial:
    subject: Subject
    command: str

    @property
    def name(self) -> str:
        return f"{self.command} {self.subject.name}"

    def words(self, work: int) -> list[str]:
        paths = {version: str(Path(version, self.subject.path)) for version in ("old", "new")}
        options = () if self.command == "equiv" else self.subject.options  # it finds the edited class itself
        return [*(word.format(**paths) for word in COMMANDS[self.command].split()), *options,
                "-j", "1", "--max-work", str(work)]


def seconds_for(work: int) -> float:
    return SECONDS_OF_SETUP + SECONDS_OF_MILLION * work / 1_000_000


def ending_of(words: list[str], folder: Path, seconds: float) -> tuple[int | None, str]:
    """Returns the exit code, or None for a run that is too long, and the output."""
    log, begin = folder / "output.txt", time.monotonic()
    defaults = {name: value for name, value in os.environ.items() if not name.startswith("HEAPSUM_")}
    with log.open("w") as output, \
            subprocess.Popen(words, cwd=folder, env=defaults, stdin=subprocess.DEVNULL, stdout=output, stderr=output) as child:
        while child.poll() is None:
            if usage_of(child.pid)[1] > seconds or time.monotonic() - begin > HANG_FACTOR * seconds:
                child.kill()
                return None, ""
            time.sleep(0.05)
    return child.returncode, log.read_text(errors="replace")


def fault_of(trial: Trial, code: int | None, output: str) -> str:
    if code is None:
        return "it ignores --max-work"
    if crash := CRASH.search(output):
        return crash[0]
    if code in RESULTS or (code in REFUSALS and not trial.subject.must_be_read and "there is no option" not in output):
        return ""
    return f"exit code {code}: {output.partition(chr(10))[0]}"


def outcome_of(trial: Trial, args: argparse.Namespace) -> str:
    words = trial.words(args.max_work)
    seconds = args.slowdown * seconds_for(args.max_work)
    with tempfile.TemporaryDirectory() as scratch:
        trial.subject.write(Path(scratch))
        code, output = ending_of([str(args.binary.resolve()), *words], Path(scratch), seconds)
        if not (fault := fault_of(trial, code, output)):
            return "refused" if code in REFUSALS else "answered"
        kept = args.keep / re.sub(r"\W+", "-", trial.name)
        shutil.copytree(scratch, kept, dirs_exist_ok=True)
    print(f"sweep: error: {trial.name}: {fault}\n  cd {kept} && heapsum {' '.join(words)}", flush=True)
    return "failed"


def trials_of(args: argparse.Namespace) -> list[Trial]:
    drawn = [*generated_subjects(args.seed, args.projects), *jar_subjects(args.seed, args.classes)]
    trials = [Trial(subject, command) for number, subject in enumerate(drawn) for command in COMMANDS
              if command == "scan" or number % args.one_in == 0]
    if args.sample is None:
        trials += [Trial(subject, command) for subject in source_subjects([*CORPORA, *args.also]) for command in COMMANDS]
    trials = [trial for trial in trials if re.search(args.only, trial.name)]
    if args.sample is None:
        return trials
    return random.Random(args.sample).sample(trials, min(args.runs, len(trials)))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--seed", type=int, default=0, help="of the first project, and of the choice of classes")
    parser.add_argument("--projects", type=int, default=300)
    parser.add_argument("--classes", type=int, default=100)
    parser.add_argument("--one-in", type=int, default=5, metavar="N", help="every Nth project and class gets all commands")
    parser.add_argument("--also", type=Path, nargs="+", default=[], metavar="DIR", help="further folders of Java sources")
    parser.add_argument("--only", default="", metavar="REGEX", help="the runs whose name matches, such as 'scan project 7$'")
    parser.add_argument("--sample", type=int, metavar="SEED", help="a few of the runs on projects and classes")
    parser.add_argument("--runs", type=int, default=12, help="of a sample")
    parser.add_argument("--max-work", type=int, default=400_000)
    parser.add_argument("--slowdown", type=float, default=1, help="how many times slower the binary is than a release")
    parser.add_argument("--keep", type=Path, default=ROOT / "build/sweep", metavar="DIR", help="gets the inputs that fail")
    args = parser.parse_args()
    trials = trials_of(args) or sys.exit("sweep: error: no run is chosen")
    with ThreadPoolExecutor(args.jobs) as pool:
        outcomes = list(pool.map(lambda trial: outcome_of(trial, args), trials))
    for command in COMMANDS:
        if counts := Counter(outcome for trial, outcome in zip(trials, outcomes) if trial.command == command):
            print(f"sweep: {command}: " + ", ".join(f"{count} {outcome}" for outcome, count in sorted(counts.items())))
    print(f"sweep: {outcomes.count('failed')} of {len(trials)} runs failed")
    return 1 if "failed" in outcomes else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except OSError as error:
        sys.exit(f"sweep: error: {error}")
