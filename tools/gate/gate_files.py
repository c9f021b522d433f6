# SPDX-License-Identifier: Apache-2.0
"""Reads and writes the files of proofs-tests/gate: the table of answers, and the two lists of exceptions."""
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

from gate_costs import Cost
from gate_rows import Row
from gate_rules import Answer

Table = dict[Row, dict[str, Answer]]
HEADING = """\
# ./dev gate --record writes this file. A row is the commit of its programs and a command line. Each answer below it has the
# releases that gave it, the exit code and the facts. @N is the least --max-work that gave a fact, if that is not the row's.
# The last line has the cost of each release, as work+JVM starts.
"""


class FormatError(Exception):
    def __init__(self, file: Path, line: int, expected: str) -> None:
        super().__init__(f"{file}:{line}: error: expected {expected}")


def read_table(file: Path) -> Table:
    table: Table = {}
    row = None
    for number, line in enumerate(file.read_text().splitlines(), 1):
        if head := re.fullmatch(r"(\w+)\t(\w+ .+ --max-work \d+)", line):
            row = Row(head[2], head[1])
            table[row] = {}
        elif row and line.startswith("\tcost\t"):
            for part in line.split("\t")[2:]:
                if not (cost := re.fullmatch(r"(\w+) (\d+)\+(\d+)", part)) or cost[1] not in table[row]:
                    raise FormatError(file, number, "a release that has answered, and its cost")
                table[row][cost[1]] = replace(table[row][cost[1]], cost=Cost(int(cost[2]), int(cost[3])))
        elif row and re.fullmatch(r"(\t[^\t@]+){2}(\t[^\t@]+( @\d+)?)*", line):
            releases, end, *facts = line[1:].split("\t")
            parts = (fact.partition(" @") for fact in facts)
            answer = Answer(end, {fact: int(work or row.limit) for fact, _, work in parts})
            table[row] |= dict.fromkeys(releases.split(), answer)
        elif not line.startswith("#"):
            raise FormatError(file, number, "a row, or an answer below one")
    return table


def lines_of_row(row: Row, answers: dict[str, Answer]) -> Iterator[str]:
    releases: dict[str, list[str]] = {}
    for release, answer in answers.items():
        facts = (fact + f" @{work}" * (work != row.limit) for fact, work in sorted(answer.facts.items()))
        releases.setdefault("\t".join([answer.end, *facts]), []).append(release)
    yield f"{row.inputs}\t{row.line}\n"
    yield from (f"\t{' '.join(names)}\t{answer}\n" for answer, names in releases.items())
    if costs := [f"\t{release} {answer.cost}" for release, answer in answers.items() if answer.cost]:
        yield f"\tcost{''.join(costs)}\n"


def write_table(file: Path, table: Table) -> None:
    """Replaces the file only by a complete one, because a recording may be interrupted."""
    draft = file.with_suffix(".new")
    draft.write_text(HEADING + "".join(line for row in sorted(table) if table[row] for line in lines_of_row(row, table[row])))
    draft.replace(file)


@dataclass(frozen=True)
class Entry:
    reason: str
    line: str  # of the row
    loss: str


def read_entries(file: Path) -> list[Entry]:
    """A paragraph has its reason in comments, and then command lines, each with its losses indented below it."""
    entries = []
    reason = row = ""
    for number, line in enumerate(file.read_text().splitlines(), 1):
        if not line.strip():
            reason = row = ""
        elif line.startswith("#"):
            reason += line + "\n"
        elif not reason:
            raise FormatError(file, number, "a comment with the reason at the start of the paragraph")
        elif not line[0].isspace():
            row = line.strip()
        elif row:
            entries.append(Entry(reason, row, line.strip()))
        else:
            raise FormatError(file, number, "a command line before its losses")
    return entries


def write_entries(file: Path, entries: list[Entry]) -> None:
    text, last = "", Entry("", "", "")
    for entry in entries:
        if entry.reason != last.reason:
            text += "\n" + entry.reason
        if (entry.reason, entry.line) != (last.reason, last.line):
            text += entry.line + "\n"
        text += f"  {entry.loss}\n"
        last = entry
    file.write_text(text.lstrip())
