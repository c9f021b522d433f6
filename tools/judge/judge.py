#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Judges `heapsum check` by a JVM, on generated Java programs and random call sequences.

What fails on the JVM must not be pass, not reached or safe, and the facts that heapsum calls proved must hold.
Program i has the seed S + i, so `--seed S+i --programs 1` repeats it. Exit codes: 0 no finding, 1 findings, 2 an error.
"""
import argparse
import itertools
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from claims import Claims, Finding, Heapsum
from contracts import contract_program
from generate import plain_program
from jvm import JudgeError, Jvm, Observed, build_driver, write_sources
from session import Case, Session
from source import APP


class Campaign:
    """Hands out seeds to the workers, and prints what they find."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.counts: Counter[str] = Counter()
        self.findings: Counter[str] = Counter()
        self._seeds = itertools.count(options.seed)
        self._end = time.monotonic() + 60 * (options.minutes or 0)
        self._lock = threading.Lock()
        self._is_stopped = False

    def _next_seed(self) -> int | None:
        with self._lock:
            seed: int = next(self._seeds)
        is_over = time.monotonic() >= self._end if self.options.minutes else seed >= self.options.seed + self.options.programs
        return None if is_over or self._is_stopped else seed

    def _count(self, seed: int, claims: Claims, seen: Observed, findings: list[Finding]) -> None:
        with self._lock:
            self.counts.update(programs=1, calls=seen.calls, failing=len({one.name() for one in seen.failures}),
                               checked=len(claims.methods()), safe=sum(one["verdict"] == "safe" for one in claims.methods()),
                               facts=len(claims.facts()), unevaluated=len(seen.unevaluated), refused=bool(claims.refusal))
            self.findings.update(one.kind for one in findings)
            for line in [*map(str, findings), *sorted(f"cannot evaluate the {one}" for one in seen.unevaluated)]:
                print(f"seed {seed}: {line}", flush=True)
            if claims.refusal:
                print(f"seed {seed}: heapsum refuses the program: {claims.refusal}", flush=True)

    def _may_shrink(self, finding: Finding) -> bool:
        with self._lock:
            self.counts[f"shrunk {finding.kind}"] += 1
            return bool(self.counts[f"shrunk {finding.kind}"] <= self.options.shrink)

    def _show(self, seed: int, number: int, case: Case) -> None:
        text = [f"==== seed {seed}, shrunk: {case.finding}"]
        for path, lines in case.program.files.items():
            if not path.endswith("Replay.java"):
                text += [f"-- {path}", *(f"{i:4} {line}" for i, line in enumerate(lines, 1) if not line.startswith("import "))]
        subject = APP if case.program.has_contracts else f"p/App.class (javac -source {case.program.release})"
        text += [f"-- heapsum check {' '.join([*case.program.options, subject])}", "-- calls",
                 *(f"     {one}" for one in case.calls)]
        with self._lock:
            print(*text, sep="\n", flush=True)
        if self.options.keep:
            write_sources(self.options.keep / f"{seed}-{number}", {**case.program.files, "finding.txt": text})

    def _judge(self, session: Session, seed: int) -> None:
        program = contract_program(seed) if self.options.contracts else plain_program(seed)
        claims, seen = session.judge(program, seed)
        findings = claims.findings(seen)
        self._count(seed, claims, seen, findings)
        # The findings of one kind in one class usually have one cause.
        distinct = {(one.kind, one.fact.owner if one.fact else one.subject.rpartition(".")[0]): one for one in reversed(findings)}
        for number, finding in enumerate(filter(self._may_shrink, distinct.values()), 1):
            self._show(seed, number, session.shrink(program, finding))

    def work(self, driver: Path, folder: Path) -> None:
        session = Session(Heapsum(self.options.binary), Jvm(driver, folder))
        try:
            while (seed := self._next_seed()) is not None:
                self._judge(session, seed)
        except JudgeError as error:
            raise JudgeError(f"seed {seed}: {error}") from error
        finally:
            self._is_stopped = True
            session.jvm.close()

    def summary(self) -> str:
        kinds = ", ".join(f"{count} {kind}" for kind, count in sorted(self.findings.items()))
        counts = self.counts
        return (f"judge: {counts['programs']} programs ({counts['refused']} refused), {counts['calls']} calls, "
                f"{counts['failing']} failing methods, {counts['safe']} safe methods of {counts['checked']} checked, "
                f"{counts['facts']} proved facts ({counts['unevaluated']} not evaluated), "
                f"{self.findings.total()} findings{f' ({kinds})' if kinds else ''}")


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
    parser.add_argument("--contracts", action="store_true", help="generate programs with JML")
    parser.add_argument("--jobs", type=positive, default=1, help="workers, each with one JVM (1)")
    parser.add_argument("--shrink", type=int, default=10, metavar="N", help="shrink the first N findings of each kind (10)")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="write the shrunk findings into this folder")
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
