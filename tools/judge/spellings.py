#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Generates programs that differ only in how one call is spelled, and holds heapsum to the same answers on all of them.

In each program, `feed` calls `step`, which changes a field. `share` divides by zero after some such call, and the new version
edits `step`, in half of the programs harmlessly.
"""
import argparse
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

# The members that a spelling needs, and its forms of the call `step(n)`.
SPELLINGS: dict[str, tuple[str, list[str]]] = {
    "direct": ("private void pass(int n) { step(n); }", ["step(n);", "pass(n);"]),
    "override": ("private abstract static class Job { abstract void on(int n); }\n"
                 "private final class Step extends Job { void on(int n) { step(n); } }\n"
                 "private static void pass(Job job, int n) { job.on(n); }",
                 ["Job job = new Step(); job.on(n);", "pass(new Step(), n);"]),
    "lambda": ("private static void pass(IntConsumer job, int n) { job.accept(n); }",
               ["Runnable job = () -> step(n); job.run();", "pass(k -> step(k), n);",
                "OptionalInt.of(n).ifPresent(k -> step(k));"]),
    "reference": ("private interface Job { void on(int n); }",
                  ["Job job = this::step; job.on(n);", "ObjIntConsumer<Meter> job = Meter::step; job.accept(this, n);",
                   "OptionalInt.of(n).ifPresent(this::step);"]),
    "jdk": ("private final class Step implements IntConsumer { public void accept(int n) { step(n); } }\n"
            "private IntConsumer job() { return new Step(); }",
            ["IntConsumer job = new Step(); job.accept(n);", "job().accept(n);", "OptionalInt.of(n).ifPresent(job());"]),
}
# The declaration of the state, and its cell.
STATES = [("private int total;", "total"), ("private long total;", "total"), ("private final int[] cells = {0};", "cells[0]"),
          ("private static final class Cell { int total; } private final Cell cell = new Cell();", "cell.total")]
GUARDS = ["", "if (n < 0) return;", "if (n == 0 || n > 50) return;"]


def is_harmless(seed: int) -> bool:
    return seed % 2 == 1


def source(seed: int, spelling: str, version: str) -> str:
    chance = random.Random(seed)
    (state, cell), guard, operator = chance.choice(STATES), chance.choice(GUARDS), chance.choice("+^|")
    fatal, form = chance.randint(1, 3), chance.randrange(6)
    members, calls = SPELLINGS[spelling]
    edited = f"n {operator} {cell}" if is_harmless(seed) else f"{cell} {operator} (n + 1)"
    return f"""package {spelling}{seed};
import java.util.*;
import java.util.function.*;
public final class Meter {{
{state}
{members}
private void step(int n) {{ {cell} = {edited if version == "new" else f"{cell} {operator} n"}; }}
public void feed(int n) {{ {guard} {calls[form % len(calls)]} }}
public long after(int n) {{ feed(n); return {cell}; }}
public long share() {{ return 100 / ({cell} - {fatal}); }}
}}
"""


def write(folder: Path, programs: int, spelling: str, version: str) -> None:
    for seed in range(programs):
        file = folder / f"{spelling}{seed}/Meter.java"
        file.parent.mkdir(parents=True)
        file.write_text(source(seed, spelling, version))


def report(options: argparse.Namespace, *words: str) -> Any:
    limits = ["-j", "1", "--timeout", "0", "--max-work", str(options.programs * 1_000_000), "--format", "json"]
    return json.loads(subprocess.run([options.binary, *words, *limits], stdout=subprocess.PIPE, check=False).stdout)


def faults(options: argparse.Namespace, folder: Path, spelling: str) -> list[str]:
    for version in ("old", "new"):
        write(folder / version, options.programs, spelling, version)
    found = []
    for compared in ("all", "result"):
        rows = report(options, "equiv", f"{folder}/old", f"{folder}/new", "--compare", compared, "--replay", "off",
                      "--accept", "arrays")["methods"]
        for seed in range(options.programs):
            prefix = f"{spelling}{seed}.Meter."
            have = {row["entry"].removeprefix(prefix).partition("(")[0]: row["verdict"] for row in rows
                    if row["entry"].startswith(prefix) and not row["entry"].startswith(prefix + "Step.")}
            same = "equivalent within bounds" if "cells[0]" in source(seed, spelling, "old") else "equivalent"
            verdict = same if is_harmless(seed) else "different"
            if have != {"after": verdict, "feed": verdict if compared == "all" else same}:
                found.append(f"{spelling}{seed}: equiv --compare {compared} has {have}")
    bugs = {one["entry"] for one in report(options, "scan", f"{folder}/old")["findings"] if one["label"] == "bug"}
    return found + [f"{spelling}{seed}: scan misses the bug" for seed in range(options.programs)
                    if f"{spelling}{seed}.Meter.share" not in bugs]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", default="heapsum")
    parser.add_argument("--programs", type=int, default=100)
    parser.add_argument("--write", type=Path, metavar="FOLDER", help="only write the old versions there")
    options = parser.parse_args()
    found = []
    for spelling in SPELLINGS:
        if options.write:
            write(options.write, options.programs, spelling, "old")
            continue
        with tempfile.TemporaryDirectory() as folder:
            found += faults(options, Path(folder), spelling)
    if not options.write:
        print("\n".join([*found, f"{options.programs} programs in {len(SPELLINGS)} spellings, {len(found)} wrong answers"]))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
