#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Every command on every example, in every format, with several -j and several times: the same bytes each time.

same_bytes.py ROOT [--times N] [--jobs 1,2,3,4,8] [--only REGEX] [--command WORD] [--k K] [--unwind N] [--timeout S] [--progress]
                   [--sample SEED]

Each run has a folder of its own, in which `examples` stands for the examples. What it prints, its exit code and every file
that it writes are compared with those of the first run. Figures of time, of memory and of who answered how many questions
are left out. What --timeout stopped is not compared: how far it got is a matter of time. A command without -j runs twice.
A sample compares a few command lines of each command, and draws another for one that is slow or refused.
Ends with 1 if something differs or crashes, or if a command was never compared."""
import argparse
import collections
import csv
import difflib
import functools
import json
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import time

FIGURES = [(r'"(seconds|solver_seconds|peak_memory_bytes)": ?[\d.e+-]+', r'"\1":'), (r'"queries": ?\{[^}]*\}', '"queries":'),
           (r'time="[\d.]+"', 'time=""')]
FIGURES_OF_COMPARE = [(r"(?<![\w.])\d+\.\d+(e[+-]?\d+)?", "_"), (r" +", " ")]
FIGURES_OF_CSV = {"seconds", "solver_seconds", "peak_memory_bytes", "seconds_to_summary"}
RUNS_WITHOUT_JOBS = 2
WITH_JOBS = ["run", "check", "testgen", "view", "scan", "equiv", "diff", "compare"]
WITHOUT_JOBS = ["effects", "contract", "prob", "sample", "enumerate"]
OF_ENTRY = {"run": [*(f"--witness -v --format {form}" for form in ["text", "json", "dot"]), "--witness --mode lazy"],
            "effects": ["", "--format json", "--format dot"], "diff": ["", "--format json"],
            "compare": ["", "--format json", "--format csv"], "contract": [""],
            "prob": ["--places lines", "--format json"], "sample": ["", "--format json"]}
SAMPLED = {".javalite": 6, ".java": 1}  # command lines of each command
SLOW_SECONDS = 10

parser = argparse.ArgumentParser()
parser.add_argument("root", type=pathlib.Path)
parser.add_argument("--times", type=int, default=1)
parser.add_argument("--jobs", default="1,2,3,4,8")
parser.add_argument("--only", default="", help="examples whose name has a match of this regular expression")
parser.add_argument("--command", default="", help="commands that begin with the word")
parser.add_argument("--k", default="2")
parser.add_argument("--unwind", default="", help="k + 1 where it is not given")
parser.add_argument("--timeout", default="600")
parser.add_argument("--progress", action="store_true", help="each command on standard error, with the seconds that all its runs took")
parser.add_argument("--sample", type=int, metavar="SEED")
options = parser.parse_args()
root = options.root.resolve()
binary = os.environ.get("HEAPSUM", root / "build/release/heapsum")


def outcome(command, seconds=None):
    """What a run leaves behind: name to text."""
    with tempfile.TemporaryDirectory() as folder:
        here = pathlib.Path(folder)
        (here / "examples").symlink_to(root / "examples")
        done = subprocess.run([binary, *command], cwd=here, capture_output=True, text=True, errors="replace", timeout=seconds)
        left = {"standard output": done.stdout, "standard error": done.stderr, "exit code": str(done.returncode)}
        for file in sorted(f for f in here.rglob("*") if f.is_file()):
            left[str(file.relative_to(here))] = file.read_text(errors="replace")
    if "csv" in command:
        left["standard output"] = without_columns(left["standard output"])
    figures = FIGURES + (FIGURES_OF_COMPARE if command[0] == "compare" else [])
    return {name: without(figures, text.replace(folder, "")) for name, text in left.items()}


def without_columns(text):
    rows = list(csv.reader(text.splitlines()))
    kept = [i for i, name in enumerate(rows[0] if rows else []) if name not in FIGURES_OF_CSV]
    return "\n".join(",".join(row[i] for i in kept) for row in rows)


def without(figures, text):
    for figure, instead in figures:
        text = re.sub(figure, instead, text)
    return text


@functools.cache
def entries(file):
    """Where `run` is to start, as options: in the entry of a program, in each method of a class."""
    if file.endswith(".javalite"):
        return [[]]
    done = subprocess.run([binary, "check", file, "--max-work", "1", "--replay", "off", "--induction", "off", "--report", "json"],
                          cwd=root, capture_output=True, text=True)
    return [["--entry", method["entry"]] for method in json.loads(done.stdout)["methods"]]


def commands(name, file):
    if name in ("scan", "contract") and not file.endswith(".java"):
        return
    bounds = [file, "--k", options.k, "--timeout", options.timeout]
    bounds += ["--unwind", options.unwind] if options.unwind else []
    invariant = re.search(r"(?:boolean|\(bool) (repOK|rep-ok)\b", (root / file).read_text())
    sizes = [file, "--scope", f"*={options.k}", "--timeout", options.timeout]
    if name == "check":
        yield ["check", *bounds, "-v", "--trace", "--report", "text", "--report", "json=check.json", "--report",
               "sarif=check.sarif", "--report", "junit-xml=check.xml", "--dot", "pictures"]
    elif name == "testgen":
        for cover, junit in [("branches", "4"), ("paths", "5")]:
            yield ["testgen", *bounds, "--cover", cover, "--junit", junit]
    elif name == "view":
        yield ["view", *bounds, "-o", "page.html"]
    elif name == "scan":
        yield ["scan", file, "--max-work", "1000000", "--show", "all", "--report", "json=scan.json", "-o", "bugs"]
    elif name == "equiv" and "/new/" in file:
        yield ["equiv", file.replace("/new/", "/old/"), *bounds, "--report", "json=equiv.json"]
    elif name == "enumerate" and invariant:
        for form in ["text", "json", "dot"]:
            yield ["enumerate", *sizes, "--assume-method", invariant[1], "--format", form]
    for more in OF_ENTRY.get(name, []):
        for entry in entries(file):
            yield [name, *([*sizes, "--range", "*=0..3"] if name in ("prob", "sample") else bounds), *entry, *more.split()]


def variants(command):
    if command[0] in WITHOUT_JOBS:
        return [command] * RUNS_WITHOUT_JOBS
    return [[*command, "-j", jobs] for _ in range(options.times) for jobs in options.jobs.split(",")]


def complaint(first, other):
    """Where two outcomes differ, in a few lines."""
    for name in first.keys() | other.keys():
        if first.get(name) != other.get(name):
            lines = difflib.unified_diff(first.get(name, "").splitlines(), other.get(name, "").splitlines(), "first", "now", "", "", 0)
            return "\n".join([f"  {name}", *(f"    {line[:200]}" for line in list(lines)[2:12])])
    return ""


def compared(command: list[str]) -> str:
    """Runs the variants of a command line, and returns the word under which it is counted."""
    first, *others = variants(command)
    try:
        expected = outcome(first, None if options.sample is None else SLOW_SECONDS)
    except subprocess.TimeoutExpired:
        return "too slow"
    if expected["exit code"] not in ("0", "5", "10"):
        print(expected["standard error"], end="")
        return "refused" if expected["exit code"] in ("1", "2") else "crashed"
    if any(f"--timeout {options.timeout} stopped" in text for text in expected.values()):
        return "stopped by --timeout"
    for other in others:
        if text := complaint(expected, outcome(other)):
            print(f"{' '.join(other)}\n{text}")
            return "different"
    return "same"


def results(name: str, suffix: str) -> collections.Counter[str]:
    files = sorted(str(f.relative_to(root)) for f in (root / "examples").rglob("*" + suffix) if "patches" not in f.parts)
    is_sample, dice = options.sample is not None, random.Random(f"{options.sample} {name}")
    if is_sample:
        dice.shuffle(files)
    found: collections.Counter[str] = collections.Counter()
    for file in (f for f in files if re.search(options.only, f)):
        lines = list(commands(name, file))
        for command in [dice.choice(lines)] if is_sample and lines else lines:
            started = time.monotonic()
            found[result := compared(command)] += 1
            if result != "same":
                print(f"{result}: {' '.join(command)}", flush=True)
            if options.progress:
                print(f"{time.monotonic() - started:7.1f} s  {' '.join(command)}", file=sys.stderr, flush=True)
        if is_sample and found["same"] + found["different"] >= SAMPLED[suffix]:
            break
    return found


begin = time.monotonic()
by_command = {name: results(name, ".javalite") + results(name, ".java")
              for name in WITH_JOBS + WITHOUT_JOBS if name.startswith(options.command)}
total = sum(by_command.values(), collections.Counter())
never = [name for name, found in by_command.items() if not found["same"] + found["different"] and not options.only]
print(f"same bytes: {total.total()} command lines in {time.monotonic() - begin:.0f} s: "
      + ", ".join(f"{count} {result}" for result, count in total.most_common())
      + "".join(f"; {name} was never compared" for name in never))
sys.exit(bool(total["different"] or total["crashed"] or never or not total["same"]))
