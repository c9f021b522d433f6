# SPDX-License-Identifier: Apache-2.0
"""Decides whether an answer is worse than that of a release. Nothing here runs a program or reads a file."""
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from gate_costs import ROW_FACTOR, Cost
from gate_facts import BOUNDED
from gate_rows import Row

WORK_FACTOR = 5
RESULTS, REFUSALS = ("0", "5", "10"), ("1", "2")
TRIPLED = "the cost has tripled"


@dataclass(frozen=True)
class Answer:
    end: str  # the exit code, or what happened in its place
    facts: Mapping[str, int]  # each with the least --max-work at which it was seen
    cost: Cost | None = None  # of the run with the row's limit

    def work_for(self, fact: str) -> int | None:
        """A proof for all inputs is also one within bounds."""
        return min((self.facts[same] for same in (fact, fact.removesuffix(BOUNDED)) if same in self.facts), default=None)

    def count_named_as(self, fact: str) -> str | None:
        name = fact.partition(" = ")[0] + " = "
        return next((own.removeprefix(name) for own in self.facts if own.startswith(name)), None)


def is_count(fact: str) -> bool:
    return " = " in fact


def is_end_worse(row: Row, old: str, new: str) -> bool:
    """Exit code 0 of `scan` claims nothing, so a new bug is a better answer. A disagreement of `diff` is a fault of heapsum."""
    if row.command == "diff" and "10" in (old, new):
        return new == "10" != old
    return old in ("0", "10") and new != old and (row.command, new) != ("scan", "10")


def has_tripled(old: Answer, new: Answer) -> bool:
    """A release that refused the row, or gave up on a part that is now decided, has done less."""
    is_same_job = old.end in RESULTS and all(old.work_for(fact) is not None for fact in new.facts)
    return is_same_job and old.cost is not None and new.cost is not None and new.cost.total >= ROW_FACTOR * old.cost.total


def losses_against(row: Row, old: Answer, new: Answer) -> Iterator[tuple[str, str]]:
    if old.end in RESULTS and new.end in REFUSALS:
        yield "refused", f"exit code {old.end}, now {new.end}"
        return
    if is_end_worse(row, old.end, new.end):
        yield f"exit code {old.end}, now {new.end}", ""
    if has_tripled(old, new):
        yield TRIPLED, f"{old.cost}, now {new.cost}"
    for fact, before in old.facts.items():
        now = new.work_for(fact)
        if now is None and (count := new.count_named_as(fact)):
            yield f"{fact}, now {count}", ""
        elif before > row.limit:
            continue
        elif now is None:
            yield f"lost: {fact}", f"also with {WORK_FACTOR} times the limit" if is_count(fact) else ""
        elif now > WORK_FACTOR * before:
            yield f"more work: {fact}", f"{before}, now {now}"


def losses(row: Row, released: Mapping[str, Answer], new: Answer) -> dict[str, str]:
    """Returns each loss as the lists of exceptions name it, with details for the reader."""
    if new.end not in RESULTS + REFUSALS:
        return {"internal error": new.end}
    return {loss: f"{release}: {details}".removesuffix(": ")
            for release, old in released.items() for loss, details in losses_against(row, old, new)}


def is_unfinished(row: Row, released: Collection[Answer], new: Answer) -> bool:
    """True if a release had a count within the row's limit, and the new answer has none of that name."""
    return new.end in RESULTS and any(is_count(fact) and work <= row.limit and new.count_named_as(fact) is None
                                      for old in released for fact, work in old.facts.items())


def is_new_success(row: Row, released: Collection[Answer], new: Answer) -> bool:
    return row.is_java and row.command in ("check", "equiv") and new.end == "0" and all(old.end != "0" for old in released)


@dataclass(frozen=True)
class Judgement:
    failures: list[str]
    still_open: list[str]
    repaired: list[str]


def judged(found: Mapping[str, str], intended: Collection[str], known: Collection[str]) -> Judgement:
    """Sorts the losses of a row by its entries in the two lists. If an intended change is gone, the old result is back.

    A cost that is lower again needs no attention.
    """
    failures = [f"{loss} ({details})" for loss, details in found.items() if loss not in intended and loss not in known]
    failures += [f"an intended change is gone: {loss}" for loss in intended if loss not in found and loss != TRIPLED]
    return Judgement(failures, [loss for loss in known if loss in found], [loss for loss in known if loss not in found])


def shipped_losses(row: Row, released: Mapping[str, Answer]) -> set[str]:
    """Returns the losses of the last release against the earlier ones. Only these may be listed as open."""
    if not released:
        return set()
    *earlier, (_, last) = released.items()
    return set(losses(row, dict(earlier), last))
