# SPDX-License-Identifier: Apache-2.0
"""Raises k on one program, and measures the summary beside its rivals: another binary's summary, and the lazy policies."""
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from ratios import LARGEST_BOUND, LAZY_POLICIES, Program, Run, next_bound

LONGEST_ARRAY = 32


@dataclass(frozen=True)
class Point:
    flags: str
    summary: Run
    other: Run | None  # None without another binary, or if it was stopped at a smaller bound
    lazy: Run | None  # the fastest policy that has the summary's flows


class LazyRivals:
    """At the edge of a bound, lazier and lazier# may have far fewer flows than the summary, and then solve a smaller problem.

    Flows are compared by their number. Where either side was stopped, the policy's last comparison stands."""

    def __init__(self, program: Program, limit: float) -> None:
        self.program = program
        self.limit = limit
        self.seconds = dict.fromkeys(LAZY_POLICIES, 0.0)  # of the last run; a larger bound takes no less
        self.has_flows = {policy: policy == "lazy" for policy in LAZY_POLICIES}

    def best(self, flags: str, summary: Run) -> Run | None:
        rivals = []
        limit = self.limit
        for policy in LAZY_POLICIES:
            if self.seconds[policy] >= limit:
                continue
            run = self.program.run(flags, policy, limit)
            self.seconds[policy] = run.seconds
            if run.paths is not None and summary.paths is not None:
                self.has_flows[policy] = run.paths >= summary.paths and self.program.flows(flags, policy) == summary.paths
            if self.has_flows[policy]:
                rivals.append(run)
                limit = limit if run.stopped else min(limit, run.seconds)
        return min(rivals, key=lambda run: (run.stopped, run.seconds)) if rivals else None


def sweep(program: Program, other: Program | None, limit: float) -> Iterator[Point]:
    """Ends when the summary or every rival has reached the limit, which is in processor seconds."""
    has_arrays = "(array " in Path(program.file).read_text(errors="replace")
    lazy = LazyRivals(program, limit)
    times: dict[int, float] = {}
    k = 1
    while True:
        flags = f"--k {k} --unwind {k + 1}" + (f" --max-array-length {min(k, LONGEST_ARRAY)}" if has_arrays else "")
        summary = program.run(flags, "summary", limit)
        point = Point(flags, summary, other.run(flags, "summary", limit) if other else None, lazy.best(flags, summary))
        yield point
        if point.other and point.other.stopped:
            other = None
        has_rival = other or min(lazy.seconds.values()) < limit
        if summary.stopped or summary.seconds >= limit or k == LARGEST_BOUND or not has_rival:
            return
        times[k] = summary.seconds
        k = next_bound(times, limit)
