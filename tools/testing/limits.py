#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs each exploring command on hard programs, and fails if one overshoots a limit. It needs an idle machine."""
import argparse
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from hard_programs import Program, program

GRACE, PATIENCE = 3, 12  # seconds until a run is too late, and until it is killed
MEGABYTES = 100
SLOWEST_MILLION, SETUP_OF_JAR = 30, 150  # seconds; docs/limits.md allows 30 for a million units, and 300 besides
LONGEST_GAP = 1.0  # seconds of the processor without a look at the budget
EXAMPLES = Path(__file__).resolve().parents[2] / "examples/java"
ENTRY = ["new/{}.class", "--entry", "of"]
INVARIANT = ["invariant/{}.class", "--assume-method", "holds", "--scope", "*=6"]
COMMANDS = {
    "run": [*ENTRY, "-q"], "check": ENTRY, "testgen": [*ENTRY, "-o", "tests", "--replay", "off"], "scan": ["new"],
    "equiv": ["old", "new"], "compare": [*ENTRY, "--modes", "lazy", "--k", "3"], "diff": ENTRY, "effects": ENTRY,
    "contract": ENTRY, "view": [*ENTRY, "-o", "page.html"],
    "prob": [*ENTRY, "--range", "*=0..999", "--scope", "*=6"],
    "enumerate": [*INVARIANT, "--range", "0..999", "--count"],
    "sample": [*INVARIANT, "--entry", "of", "--range", "*=0..999"],
}
LIMITS = ["timeout", "signal", "memory", "work"]
BESIDE = """import com.google.common.cache.*;
import com.google.common.collect.*;

public class Beside {
  private final Multimap<String, Integer> marks = LinkedHashMultimap.create();
  private final Cache<String, Integer> sums = CacheBuilder.newBuilder().maximumSize(9).build();
  public void add(String name, int mark) { marks.put(name, mark); sums.invalidate(name); }
  public int best(String name) { return ImmutableSortedSet.copyOf(marks.get(name)).last(); }
}
"""


class Trial(NamedTuple):
    name: str
    words: list[str]
    folder: Path
    limit: str
    setup: float = 0  # seconds for analysing a large program, which --max-work does not count


class Run(NamedTuple):
    code: int
    seconds: float  # of the processor under a limit on work
    megabytes: int
    is_forced: bool  # the watchdog ended it
    gap: float  # the longest that the meter has seen, from 0.3 s on
    stack: list[str]  # addresses at the end of that gap


def options_of(limit: str, seconds: float) -> list[str]:
    return {"timeout": ["--timeout", str(seconds)],
            "signal": ["--timeout", "0"],
            "memory": ["--timeout", str(seconds), "--max-memory", f"{MEGABYTES}M"],
            "work": ["--max-work", str(round(seconds * 1_000_000))]}[limit]


def usage_of(pid: int) -> tuple[int, float]:
    """Returns the peak in megabytes and the processor seconds of heapsum and the processes that it has forked, without JVMs."""
    try:
        status = Path(f"/proc/{pid}/status").read_text()
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    except OSError:
        return 0, 0
    peak = re.search(r"VmHWM:\s*(\d+)", status)
    is_own = peak and status.startswith("Name:\theapsum")
    own = (int(peak[1]) // 1024, sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")) if peak and is_own else (0, 0.0)
    usages = [own, *(usage_of(int(child)) for child in children)]
    return max(megabytes for megabytes, _ in usages), sum(seconds for _, seconds in usages)


def measure(words: list[str], folder: Path, limit: str, seconds: float, setup: float) -> Run:
    begin, peak, computed, is_signal_due = time.monotonic(), 0, 0.0, limit == "signal"
    errors = folder / "errors.txt"
    longest = setup + SLOWEST_MILLION * seconds if limit == "work" else 3 * seconds + PATIENCE
    metered = {**os.environ, "HEAPSUM_METER": "on"}
    with errors.open("w") as log, \
            subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL, stderr=log, env=metered) as child:
        while child.poll() is None:
            usage = usage_of(child.pid)
            peak, computed = max(peak, usage[0]), max(computed, usage[1])
            # A limit on work says nothing about the clock, so those runs do not need an idle machine.
            took = computed if limit == "work" else time.monotonic() - begin
            if is_signal_due and time.monotonic() - begin > seconds:
                is_signal_due = False
                child.terminate()
            if took > longest or peak > 20 * MEGABYTES:
                child.kill()
            time.sleep(0.01)
    took, said = computed if limit == "work" else time.monotonic() - begin, errors.read_text()
    gaps = [(int(text.split()[0]) / 1000, re.findall(r"heapsum\(\+(0x\w+)\)", text))
            for text in said.split("heapsum: meter: ")[1:]]
    return Run(child.returncode, took, peak, "the run did not stop" in said, *max(gaps, default=(0.0, [])))


def functions_at(binary: str, stack: list[str]) -> str:
    """Returns the names of the functions below the meter's own, the innermost first."""
    lines = subprocess.check_output(["addr2line", "-f", "-C", "-e", binary, *stack], text=True, input="").splitlines()
    names = [re.sub(r"\(anonymous namespace\)::|heapsum::", "", line).split("(")[0].split("<")[0] for line in lines[::2]]
    return " < ".join(name for name in names if "meter" not in name and "print_gap" not in name and "std::" not in name)


def fault_of(run: Run, limit: str, seconds: float) -> str:
    if run.code not in (0, 2, 5, 10, 143):
        return "killed, crashed or misused"
    if limit != "work" and run.seconds > seconds + GRACE:
        return "too late"
    if run.gap >= LONGEST_GAP:
        return "a gap of over a second"
    return "too much memory" if limit == "memory" and run.megabytes > 1.5 * MEGABYTES + 30 else ""


def compile_versions(programs: dict[str, Program], scratch: Path) -> None:
    """Gives each program a folder of its name, with a folder for each version. One javac compiles all programs."""
    for version in ("new", "old", "invariant"):
        for name, hard in programs.items():
            source = hard.as_invariant(name) if version == "invariant" else hard.as_method(name)
            (scratch / f"{name}.java").write_text(source.replace("!=", "==") if version == "old" else source)
        subprocess.run(["javac", "-g", *(f"{name}.java" for name in programs)], cwd=scratch, check=True)
        for name in programs:
            (scratch / name / version).mkdir(parents=True)
            (scratch / f"{name}.class").rename(scratch / name / version / f"{name}.class")


def hard_trials(args: argparse.Namespace, binary: str, scratch: Path) -> Iterator[Trial]:
    helps = {command: subprocess.check_output([binary, command, "--help"], text=True) for command in args.commands}
    programs = {f"Hard{seed}": program(seed) for seed in range(args.seed, args.seed + args.programs)}
    if programs:
        compile_versions(programs, scratch)
    for seed, (name, hard) in enumerate(programs.items(), args.seed):
        for number, command in enumerate(args.commands):
            words = [command, *(word.format(name) for word in COMMANDS[command])]
            for option in filter(None, (hard.options, ("--jobs", "1"))):
                if option[0] not in words and re.search(rf"^  (-\w,)?{option[0]} ", helps[command], re.M):
                    words += option
            for limit in args.limits or [LIMITS[(seed + seed // 6 + number) % len(LIMITS)]]:
                yield Trial(f"{seed} {hard.family}, {command}", words, scratch / name, limit)


def ordinary_trials(args: argparse.Namespace, scratch: Path) -> Iterator[Trial]:
    """Yields `testgen` on each Java example, and `check` and `testgen` on a class beside a large jar."""
    (scratch / "Beside.java").write_text(BESIDE)
    subprocess.run(["javac", "-g", "-cp", args.jar, "Beside.java"], cwd=scratch, check=True)
    beside = ["Beside", "-cp", f".:{args.jar}", "-j", "1"]
    for number, source in enumerate(sorted(EXAMPLES.rglob("*.java"))):
        for limit in args.limits or sorted({LIMITS[number % len(LIMITS)], "work"}):
            words = ["testgen", str(source), "-j", "1", "--no-run", "-o", f"tests{number}{limit}"]
            yield Trial(f"{source.name}, testgen", words, scratch, limit)
    for limit in args.limits or LIMITS:
        setup = SETUP_OF_JAR if limit == "work" else 0
        yield Trial("beside a jar, check", ["check", *beside], scratch, limit, setup)
        yield Trial("beside a jar, testgen", ["testgen", *beside, "--no-run", "-o", f"beside{limit}"], scratch, limit, setup)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True)
    parser.add_argument("--seed", type=int, default=0, help="of the first program")
    parser.add_argument("--programs", type=int, default=200)
    parser.add_argument("--seconds", type=float, default=1, help="of a run; also its millions of units of work")
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=list(COMMANDS))
    parser.add_argument("--limits", nargs="+", choices=LIMITS, help="default: they take turns, and each example also gets work")
    parser.add_argument("--jar", default="/usr/share/java/guava.jar", help="of Guava")
    parser.add_argument("--hard-only", action="store_true", help="leave out the examples and the class beside a jar")
    args = parser.parse_args()
    binary = str(args.binary.resolve())
    faults = forced = runs = 0
    with tempfile.TemporaryDirectory() as scratch:
        ordinary = [] if args.hard_only else ordinary_trials(args, Path(scratch))
        for name, words, folder, limit, setup in chain(hard_trials(args, binary, Path(scratch)), ordinary):
            run = measure([binary, *words, *options_of(limit, args.seconds)], folder, limit, args.seconds, setup)
            fault = fault_of(run, limit, args.seconds)
            runs, faults, forced = runs + 1, faults + bool(fault), forced + run.is_forced
            print(f"{name}, {limit}: exit {run.code}, {run.seconds:.1f} s, "
                  f"{run.megabytes} MB{', forced' * run.is_forced}{fault and ': error: ' + fault}", flush=True)
            if run.gap:
                print(f"  {run.gap} s without a look at the budget, in {functions_at(binary, run.stack)}", flush=True)
    print(f"limits: {runs - faults} of {runs} runs kept their limit; the watchdog ended {forced}")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
