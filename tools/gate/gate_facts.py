# SPDX-License-Identifier: Apache-2.0
"""Reads from a command's output the facts that a later release must keep.

A fact is a short string. One of the form `NAME = VALUE` is a count of a finished run; any other is a defect or a proof.
"""
import json
import re
from collections.abc import Callable, Iterator
from pathlib import PurePath
from typing import Any

Json = dict[str, Any]
BOUNDED = " within bounds"
FULL_COVERAGE = re.compile(r"^([1-9]\d*) of \1 (feasible )?branches taken by a test(?!.* [1-9]\d* not reached)", re.MULTILINE)


def location(where: Json) -> str:
    return f"{PurePath(where.get('file', '')).stem}:{where['line']}".lstrip(":")


def paths_in(counts: Json) -> str:
    return f"{counts['complete']} complete, {counts['cut']} cut"


def verdicts(report: Json) -> Iterator[str]:
    for method in report["methods"]:
        if method["verdict"] != "inconclusive":
            yield f"{method['entry']} {method['verdict']}"


def of_check(report: Json) -> Iterator[str]:
    yield from verdicts(report)
    yield from (f"{defect['kind']} at {location(defect['where'])}" for defect in report["defects"])
    for method in report["methods"]:
        if method["verdict"] == "violation" and not method["reasons"]:
            yield f"{method['entry']} otherwise safe"


def of_scan(report: Json) -> Iterator[str]:
    for finding in report["findings"]:
        failure = f"{finding['kind']} at {location(finding['where'])}"
        yield failure
        if finding["label"] == "bug":
            yield f"{failure} is a bug"


def of_run(report: Json) -> Iterator[str]:
    paths = report["stats"]["paths"]
    yield from (outcome for outcome, count in paths["by_outcome"].items() if count and outcome not in ("returned", "unsupported"))
    if report["complete"]:
        yield f"paths = {paths_in(paths)}"


def of_diff(report: Json) -> Iterator[str]:
    if report["verdict"].startswith(("related", "certified")):
        yield report["verdict"]
    if report["verdict"] != "disagreement" and not any("stopped" in reason for reason in report["reasons"]):
        yield f"paths = {report['left_ended']} left, {report['right_ended']} right"


def of_compare(report: Json) -> Iterator[str]:
    for row in report["rows"]:
        if row["status"] == "finished":
            yield f"{row['mode']} k {row['k']} = {paths_in(row['figures']['paths'])}"


def of_effects(report: Json) -> Iterator[str]:
    if report["complete"]:
        yield f"paths = {len(report['paths'])}"


def of_prob(report: Json) -> Iterator[str]:
    if not report["reasons"]:
        yield f"failure = {report['reliability']['failure']} of {report['inputs']} inputs"


def of_text(command: str, code: int, text: str) -> Iterator[str]:
    if command == "enumerate" and code == 0:
        yield from (f"structures = {count}" for count in re.findall(r"^(\d[\d ]*) structures?$", text, re.MULTILINE))
    if command == "contract" and "not all paths were explored" not in text:
        if counts := re.findall(r"(\d+) complete paths?, (\d+) cut", text):
            yield "paths = " + ", ".join(map("+".join, counts))
    if command == "testgen" and FULL_COVERAGE.search(text):
        yield "each branch has a test"


def tested_methods(text: str) -> set[str]:
    """Reads the summary of `testgen`, which has a line for each method and for each file."""
    return {f"a test of {method}" for method in re.findall(r"^(?!\S+\.java:)(\S+): [1-9]\d* tests?\b", text, re.MULTILINE)}


JSON_READERS: dict[str, Callable[[Json], Iterator[str]]] = {
    "check": of_check, "view": of_check, "scan": of_scan, "equiv": verdicts, "run": of_run, "diff": of_diff,
    "compare": of_compare, "effects": of_effects, "prob": of_prob,
}


def facts_of(command: str, code: int, output: str) -> set[str]:
    """The output is the JSON report if the command has one. A missing or malformed report raises ValueError or KeyError."""
    if command in JSON_READERS:
        return set(JSON_READERS[command](json.loads(output)))
    return set(of_text(command, code, output))
