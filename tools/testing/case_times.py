#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Reads CTest's JUnit report of a run: in CI, fails if a case was skipped, and can store the costs of the cases."""
import argparse
import os
import sys
from pathlib import Path
from xml.etree import ElementTree

from list_cases import COSTS, read_costs

LEAST_SECONDS = 1.0
# Debian 12 has Java 17; ./dev runtimes runs these cases with newer JDKs.
NEEDS_JAVA_21 = {"java_runtime_test:JavaRuntime.SwitchesOnPatternsAreRunAndChecked",
                 "java_runtime_test:JavaRuntime.AVerdictCoversVirtualAndPlatformThreads"}


def store(seconds: dict[str, float], known: set[str]) -> None:
    costs = {name: cost for name, cost in (read_costs() | seconds).items() if cost >= LEAST_SECONDS and name in known}
    rows = sorted((-round(cost), name) for name, cost in costs.items())
    COSTS.write_text("# Seconds of the cases that take one or more. CTest starts these first. ./dev test --accept updates this.\n"
                     + "".join(f"{-cost} {name}\n" for cost, name in rows))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("report", type=Path)
    parser.add_argument("--store", action="store_true", help="update proofs-tests/costs.txt")
    options = parser.parse_args()
    if not options.report.exists():  # ctest -N runs nothing
        return 0
    cases = list(ElementTree.parse(options.report).iter("testcase"))
    if options.store:
        lists = "".join(file.read_text() for file in options.report.parent.glob("*.cmake"))
        seconds = {case.attrib["name"]: float(case.attrib["time"]) for case in cases}
        store(seconds, {name for name in seconds | read_costs() if f"[[{name}]]" in lists})
    skipped = {case.attrib["name"] for case in cases if case.find("skipped") is not None and "CI" in os.environ} - NEEDS_JAVA_21
    for name in sorted(skipped):
        print(f"dev: error: {name} was skipped; a case that did not run is a failure", file=sys.stderr)
    return 1 if skipped else 0


if __name__ == "__main__":
    sys.exit(main())
