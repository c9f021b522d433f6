#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Judges `heapsum check` and `heapsum equiv` by a JVM, on generated Java programs and random call sequences.

What fails on the JVM must not be pass, not reached or safe, and the facts that heapsum calls proved must hold.
Versions that differ on the JVM must not be equivalent. Without --mode, the seeds take the modes in turn.
Program i has the seed S + i, so `--seed S+i --programs 1` with the same --mode repeats it.
Exit codes: 0 no finding, 1 findings, 2 an error.
"""
import argparse
import itertools
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from changes import NEW, changed_lines, version
from contracts import contract_program
from equivalence import EquivSession
from exposure_session import ExposureSession
from findings import Case, Finding, Judgement
from generate import program_to_change, program_to_check
from heapsum import Heapsum
from jdk import jdk_program
from jvm import NEW_FOLDER, JudgeError, Jvm, build_driver, write_sources
from library import library_program
from session import CheckSession
from source import Lines, Program

GENERATORS: dict[str, Callable[[int], Program]] = {
    "check": program_to_check, "contracts": contract_program, "equiv": program_to_change,
    "library": library_program, "library-equiv": partial(library_program, is_compared=True)}
# A program with JML costs most, since heapsum has to compile it.
TURNS = ["check", "equiv", "check", "equiv", "contracts", "library", "library", "library-equiv", "jdk", "jdk"]


def listing(case: Case) -> Lines:
    text = []
    for path, lines in case.program.files.items():
        if not path.endswith("Replay.java"):
            text += [f"-- {path}", *(f"{i:4} {line}" for i, line in enumerate(lines, 1) if not line.startswith("import "))]
    return [*text, f"-- heapsum {' '.join(case.command)} (javac -source {case.program.release})", "-- calls",
            *(f"     {one}" for one in case.calls)]


def cause_of(case: Case) -> tuple[str, ...]:
    """The findings of one kind in one class, or of one change, usually have one cause."""
    one = case.finding
    owner = one.fact.owner if one.fact else one.subject.rpartition(".")[0]
    return one.kind, owner, *(line for line, _ in changed_lines(case.program))


class Campaign:
    """Hands out seeds to the workers, and prints what they find."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.counts: Counter[str] = Counter()
        self.findings: Counter[str] = Counter()
        self.jdk_methods: set[str] = set()
        self._earlier = Heapsum(options.against) if options.against else None
        self._seeds = itertools.count(options.seed)
        self._end = time.monotonic() + 60 * (options.minutes or 0)
        self._lock = threading.Lock()
        self._is_stopped = False

    def _next_seed(self) -> int | None:
        with self._lock:
            seed: int = next(self._seeds)
        is_over = time.monotonic() >= self._end if self.options.minutes else seed >= self.options.seed + self.options.programs
        return None if is_over or self._is_stopped else seed

    def _count(self, seed: int, result: Judgement) -> None:
        with self._lock:
            self.counts.update(result.counts, programs=1)
            self.findings.update(case.finding.kind for case, _ in result.cases)
            for line in [*(f"{case.finding} ({' '.join(case.command)})" for case, _ in result.cases), *result.notes]:
                print(f"seed {seed}: {line}", flush=True)

    def _may_shrink(self, finding: Finding) -> bool:
        with self._lock:
            self.counts[f"shrunk {finding.kind}"] += 1
            return bool(self.counts[f"shrunk {finding.kind}"] <= self.options.shrink)

    def _keep(self, name: str, case: Case) -> None:
        folder = self.options.keep / name
        write_sources(folder, {"finding.txt": [str(case.finding), *listing(case)]})
        write_sources(folder / "source", case.program.files)
        if any(changed_lines(case.program)):
            write_sources(folder / NEW_FOLDER / "source", version(case.program, NEW).files)

    def _judgement(self, heapsum: Heapsum, jvm: Jvm, seed: int) -> Judgement:
        mode = self.options.mode or TURNS[seed % len(TURNS)]
        if mode == "exposure":
            return ExposureSession(heapsum, jvm, self._earlier).judge(seed)
        program, called = jdk_program(jvm, seed) if mode == "jdk" else (GENERATORS[mode](seed), set())
        with self._lock:
            self.jdk_methods |= called
        session: EquivSession | CheckSession = EquivSession(heapsum, jvm) if "equiv" in mode else CheckSession(heapsum, jvm)
        return session.judge(program, seed)

    def _judge(self, heapsum: Heapsum, jvm: Jvm, seed: int) -> None:
        result = self._judgement(heapsum, jvm, seed)
        self._count(seed, result)
        distinct = {cause_of(case): (case, shrink) for case, shrink in reversed(result.cases)}
        for number, (case, shrink) in enumerate(distinct.values(), 1):
            if self._may_shrink(case.finding):
                case = shrink()
                with self._lock:
                    print(f"==== seed {seed}, shrunk: {case.finding}", *listing(case), sep="\n", flush=True)
            if self.options.keep:
                self._keep(f"{seed}-{number}", case)

    def work(self, driver: Path, folder: Path) -> None:
        heapsum, jvm = Heapsum(self.options.binary), Jvm(driver, folder)
        try:
            while (seed := self._next_seed()) is not None:
                self._judge(heapsum, jvm, seed)
        except JudgeError as error:
            raise JudgeError(f"seed {seed}: {error}") from error
        finally:
            self._is_stopped = True
            jvm.close()

    def summary(self) -> str:
        kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self.findings.items()))
        counts = self.counts
        ending = f"{self.findings.total()} findings{f' ({kinds})' if kinds else ''}"
        if self.options.mode == "exposure":
            earlier = (f"{counts['passing earlier']} passed earlier "
                       f"({counts['failing and passing earlier']} of these fail on the JVM), " if self._earlier else "")
            return (f"judge: {counts['programs']} programs ({counts['refused']} refused),"
                    f" {counts['exposing and failing']} fail on the JVM, "
                    f"{counts['exposing and passing']} pass, {earlier}{ending}")
        return (f"judge: {counts['programs']} programs ({counts['refused']} refused), {counts['calls']} calls, "
                f"{counts['failing']} failing methods, {counts['safe']} safe methods of {counts['checked']} checked, "
                f"{counts['facts']} proved facts ({counts['unevaluated']} not evaluated), {counts['narrowed']} narrowed checks, "
                f"{counts['pairs']} pairs ({counts['different']} called different, {counts['equivalent']} called equivalent, "
                f"{counts['uncovered']} of these differ beyond the bounds or the target), "
                f"{len(self.jdk_methods)} JDK methods drawn, {ending}")


def positive(text: str) -> int:
    if int(text) <= 0:
        raise argparse.ArgumentTypeError("must be positive")
    return int(text)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--binary", required=True, help="the heapsum to judge")
    parser.add_argument("--seed", type=int, default=1, help="the seed of the first program (1)")
    length = parser.add_mutually_exclusive_group(required=True)
    length.add_argument("--programs", type=positive, metavar="N")
    length.add_argument("--minutes", type=positive, metavar="M")
    parser.add_argument("--mode", choices=[*GENERATORS, "jdk", "exposure"],
                        help="judge only check, check with JML, equiv, strings and maps, calls drawn from the JDK, "
                             "or private objects that leave")
    parser.add_argument("--against", metavar="BINARY",
                        help="with --mode exposure, also report the right passes of this heapsum that are lost")
    parser.add_argument("--contracts", dest="mode", action="store_const", const="contracts", help="the same as --mode contracts")
    parser.add_argument("--jobs", type=positive, default=1, help="workers, each with one JVM (1)")
    parser.add_argument("--shrink", type=int, default=10, metavar="N", help="shrink the first N findings of each kind (10)")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="write the findings into this folder")
    options = parser.parse_args()
    campaign = Campaign(options)
    try:
        with tempfile.TemporaryDirectory(prefix="heapsum-judge-") as scratch, ThreadPoolExecutor(options.jobs) as pool:
            driver = Path(scratch) / "driver"
            build_driver(driver)
            for worker in [pool.submit(campaign.work, driver, Path(scratch) / str(job)) for job in range(options.jobs)]:
                worker.result()
    except (JudgeError, OSError) as error:
        print(f"judge: error: {error}", file=sys.stderr)
        return 2
    print(campaign.summary())
    return 1 if campaign.findings else 0


if __name__ == "__main__":
    sys.exit(main())
