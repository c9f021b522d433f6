# SPDX-License-Identifier: Apache-2.0
"""The results of judging one program, in any mode."""
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from jvm import Fact
from source import Lines, Program


@dataclass(frozen=True)
class Finding:
    """A wrong claim. Two findings are the same if they differ only in lines and sequences."""

    kind: str  # safe, pass, unlisted, fact, equivalent, lost or crash
    subject: str
    thrown: str = ""
    detail: str = field(default="", compare=False)
    sequence: int = field(default=-1, compare=False)
    fact: Fact | None = field(default=None, compare=False)

    def __str__(self) -> str:
        return f"{self.kind}: {self.subject}{f' fails with {self.thrown}' if self.thrown else ''}{self.detail}"


@dataclass(frozen=True)
class Case:
    """A finding with all that is needed to repeat it."""

    finding: Finding
    program: Program
    command: list[str]
    calls: Lines = field(default_factory=list)


@dataclass
class Judgement:
    counts: Counter[str] = field(default_factory=Counter)
    notes: Lines = field(default_factory=list)
    # Each case has a function that shrinks it, until the JVM judges another program.
    cases: list[tuple[Case, Callable[[], Case]]] = field(default_factory=list)

    def note_refusal(self, refusal: str, command: list[str]) -> None:
        if refusal:
            self.counts["refused"] += 1
            self.notes.append(f"heapsum refuses '{' '.join(command)}': {refusal}")
