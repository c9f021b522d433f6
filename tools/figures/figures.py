#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the tables of docs/benchmarks.md, one run at a time, and writes them with a line that describes the machine."""
import argparse
import re
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # nothing is written into the sources
from measuring import ROOT, Bench  # noqa: E402
from tables import TABLES  # noqa: E402


def measured_rows(bench: Bench, name: str, rows: list[str], only: str) -> list[str]:
    """An empty first cell repeats the one above it."""
    subject, lines = "", []
    for row in rows:
        cells = [cell.strip() for cell in row.split("|")[1:-1]]
        subject = cells[0] or subject
        if not re.search(only, " | ".join([subject, *cells[1:]])):
            continue
        figures = TABLES[name](bench, [subject, *cells[1:]])
        cells[-len(figures):] = figures
        print(f"{name}: {' | '.join([subject, *cells[1:]])}", flush=True)
        lines.append("|" + "".join(f" {cell} |" if cell else " |" for cell in cells))
    return lines


def measure(bench: Bench, name: str, page: Path, only: str) -> None:
    before, begin, rest = page.read_text().partition(f"<!-- {name}: begin -->\n")
    old, end, after = rest.partition(f"<!-- {name}: end -->\n")
    if not end:
        sys.exit(f"{page}: error: there is no table {name}")
    heading, rule, *rows = (line for line in old.splitlines() if line.startswith("|"))
    lines = [heading, rule, *measured_rows(bench, name, rows, only), "", bench.machine(), ""]
    if not only:
        page.write_text(before + begin + "\n".join(lines) + end + after)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tables", nargs="*", metavar="TABLE", help=f"{', '.join(TABLES)} (default: all)")
    parser.add_argument("--only", default="", metavar="REGEX", help="measure and print the matching rows, and write nothing")
    parser.add_argument("--timeout", type=int, default=600, metavar="SECONDS", help="the limit of a run (default 600)")
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/benchmarks.md")
    options = parser.parse_args()
    if unknown := set(options.tables) - set(TABLES):
        parser.error(f"there is no table {min(unknown)}")
    with tempfile.TemporaryDirectory() as scratch:
        bench = Bench(options.binary.resolve(), Path(scratch), options.timeout)
        for name in options.tables or TABLES:
            measure(bench, name, options.page, options.only)


if __name__ == "__main__":
    main()
