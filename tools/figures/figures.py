#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the tables of docs/benchmarks.md, one run at a time, and writes them with a line that describes the machine."""
import argparse
import re
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True  # nothing is written into the sources
from measuring import ROOT, Bench  # noqa: E402
from ratios import TIMEOUT, Ratio, totals  # noqa: E402
from tables import TABLES, textbook  # noqa: E402

TIMEOUTS = dict.fromkeys(TABLES, 600) | {"textbook": TIMEOUT, "invariants": 20}  # the default of each table


def parts_of(page: Path, name: str) -> tuple[str, str, str]:
    """The text before the table, the table, and the text after it."""
    before, begin, rest = page.read_text().partition(f"<!-- {name}: begin -->\n")
    table, end, after = rest.partition(f"<!-- {name}: end -->\n")
    if not end:
        sys.exit(f"{page}: error: there is no table {name}")
    return before + begin, table, end + after


def rows_of(page: Path, name: str) -> list[str]:
    """The first two are the heading and the rule below it."""
    return [line for line in parts_of(page, name)[1].splitlines() if line.startswith("|")]


def subjects(rows: list[str], only: str) -> Iterator[tuple[str, list[str]]]:
    """The first cell of each matching row, and its cells. An empty first cell repeats the one above it."""
    subject = ""
    for row in rows:
        first, *others = (cell.strip() for cell in row.split("|")[1:-1])
        subject = first or subject
        if re.search(only, " | ".join([subject, *others])):
            yield first, [subject, *others]


def measure(bench: Bench, name: str, page: Path, only: str) -> None:
    heading, rule, *rows = rows_of(page, name)
    lines = [heading, rule]
    ratios: dict[str, Ratio] = {}
    for first, cells in subjects(rows, only):
        if name == "textbook":
            ratios[first] = textbook(bench, cells)
            figures = ratios[first].cells()
        else:
            figures = TABLES[name](bench, cells)
        cells[-len(figures):] = figures
        print(f"{name}: {' | '.join(cells)}", flush=True)
        lines.append("|" + "".join(f" {cell} |" if cell else " |" for cell in [first, *cells[1:]]))
    if ratios:
        print(f"{name}: {totals(ratios)}")
        lines += ["", totals(ratios)]
    if not only:
        before, _, after = parts_of(page, name)
        page.write_text(before + "\n".join([*lines, "", bench.machine(), ""]) + after)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tables", nargs="*", metavar="TABLE", help=f"{', '.join(TIMEOUTS)} (default: all)")
    parser.add_argument("--only", default="", metavar="REGEX", help="measure and print the matching rows, and write nothing")
    parser.add_argument("--timeout", type=int, metavar="SECONDS", help="the limit of a run (the page gives the defaults)")
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/benchmarks.md")
    options = parser.parse_args()
    if unknown := set(options.tables) - set(TIMEOUTS):
        parser.error(f"there is no table {min(unknown)}")
    with tempfile.TemporaryDirectory() as scratch:
        for name in options.tables or TIMEOUTS:
            timeout = TIMEOUTS[name] if options.timeout is None else options.timeout
            bench = Bench(options.binary.resolve(), Path(scratch), timeout)
            measure(bench, name, options.page, options.only)


if __name__ == "__main__":
    main()
