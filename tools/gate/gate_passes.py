# SPDX-License-Identifier: Apache-2.0
"""Measures the worth of optional passes: what a binary loses and saves on the gate's rows if it leaves one out."""
import re
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

from gate_costs import mean_growth
from gate_rows import Row
from gate_rules import Answer
from gate_runs import Runner

DEFINITION = re.compile(r'task::Pass k\w+\{"([^"]+)"\}')


def passes_in(root: Path) -> list[str]:
    headers = sorted(root.glob("src/commands/apps/*/passes.hpp"))
    return [name for header in headers for name in DEFINITION.findall(header.read_text())]


@dataclass(frozen=True)
class Run:
    answer: Answer
    passes: set[str]  # those that had work to do


def runs_of(rows: Sequence[Row], runner: Runner, without: str, jobs: int) -> dict[Row, Run]:
    def run(row: Row) -> Run:
        tracing = replace(runner, without=without, passes_run=set())
        return Run(tracing.at_limit(row, row.limit), tracing.passes_run)

    with ThreadPoolExecutor(jobs) as pool:
        return dict(zip(rows, pool.map(run, rows)))


def changes(usual: Answer, reduced: Answer) -> Iterator[str]:
    if usual.end != reduced.end:
        yield f"exit code {usual.end}, now {reduced.end}"
    yield from (f"lost: {fact}" for fact in sorted(usual.facts.keys() - reduced.facts.keys()))
    yield from (f"gained: {fact}" for fact in sorted(reduced.facts.keys() - usual.facts.keys()))


def is_loss(usual: Answer, reduced: Answer) -> bool:
    """Another exit code is no loss if a new fact explains it."""
    was, now = set(usual.facts), set(reduced.facts)
    return bool(was - now) or (usual.end != reduced.end and was == now)


def worth(name: str, usual: Mapping[Row, Answer], reduced: Mapping[Row, Answer]) -> Iterator[str]:
    """A row that is not in `reduced` has no use for the pass, so it keeps its answer."""
    losing = 0
    for row, answer in reduced.items():
        if found := list(changes(usual[row], answer)):
            losing += is_loss(usual[row], answer)
            yield "\n  ".join([f"without {name}: {row.line}", *found])
    costs = [(before.cost, after.cost) for row, before in usual.items()
             if before.cost and (after := reduced.get(row, before)).cost]
    ratio = ""
    if costs:
        total = sum(new.total for _, new in costs) / sum(old.total for old, _ in costs)
        ratio = f"; without it they cost {mean_growth(costs):.3f} times as much in the mean, and {total:.3f} in all"
    yield f"gate: {name} runs on {len(reduced)} of {len(usual)} rows, and {losing} need it{ratio}"


def measure(names: Sequence[str], rows: Sequence[Row], runner: Runner, jobs: int) -> None:
    def command_of(name: str) -> str:
        return name.partition(":")[0]

    usual = runs_of([row for row in rows if row.command in map(command_of, names)], runner, "", jobs)
    for name in names:
        own = {row: run for row, run in usual.items() if row.command == command_of(name)}
        reduced = runs_of([row for row, run in own.items() if name in run.passes], runner, name, jobs)
        for line in worth(name, {row: run.answer for row, run in own.items()}, {row: run.answer for row, run in reduced.items()}):
            print(line, flush=True)
