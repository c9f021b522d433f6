#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs each exploring command on hard programs, and fails if one overshoots a limit. It needs an idle machine."""
import argparse
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from hard_programs import Program, program

GRACE, PATIENCE = 3, 12  # seconds until a run is too late, and until it is killed
MEGABYTES = 100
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
LIMITS = ["timeout", "signal", "memory"]


class Run(NamedTuple):
    code: int
    seconds: float
    megabytes: int
    is_forced: bool  # the watchdog ended it


def options_of(limit: str, seconds: float) -> list[str]:
    return {"timeout": ["--timeout", str(seconds)],
            "signal": ["--timeout", "0"],
            "memory": ["--timeout", str(seconds), "--max-memory", f"{MEGABYTES}M"],
            "work": ["--max-work", str(round(seconds * 1_000_000))]}[limit]


def peak_of(pid: int) -> int:
    """Returns the peak in megabytes of heapsum or of a process that it has forked. JVMs do not count."""
    try:
        status = Path(f"/proc/{pid}/status").read_text()
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    except OSError:
        return 0
    peak = re.search(r"VmHWM:\s*(\d+)", status)
    own = int(peak[1]) // 1024 if peak and status.startswith("Name:\theapsum") else 0
    return max([own, *(peak_of(int(child)) for child in children)])


def measure(words: list[str], folder: Path, limit: str, seconds: float) -> Run:
    begin, peak, is_signal_due = time.monotonic(), 0, limit == "signal"
    errors = folder / "errors.txt"
    with errors.open("w") as log, subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL, stderr=log) as child:
        while child.poll() is None:
            peak = max(peak, peak_of(child.pid))
            if is_signal_due and time.monotonic() - begin > seconds:
                is_signal_due = False
                child.terminate()
            if time.monotonic() - begin > 3 * seconds + PATIENCE or peak > 20 * MEGABYTES:
                child.kill()
            time.sleep(0.01)
    return Run(child.returncode, time.monotonic() - begin, peak, "the run did not stop" in errors.read_text())


def fault_of(run: Run, limit: str, seconds: float) -> str:
    if run.code not in (0, 2, 5, 10, 143):
        return "killed, crashed or misused"
    if limit != "work" and run.seconds > seconds + GRACE:
        return "too late"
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


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True)
    parser.add_argument("--seed", type=int, default=0, help="of the first program")
    parser.add_argument("--programs", type=int, default=200)
    parser.add_argument("--seconds", type=float, default=1, help="of a run; also its millions of units of work")
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=list(COMMANDS))
    parser.add_argument("--limits", nargs="+", choices=[*LIMITS, "work"], help="default: the first three take turns")
    args = parser.parse_args()
    binary = str(args.binary.resolve())
    helps = {command: subprocess.check_output([binary, command, "--help"], text=True) for command in args.commands}
    programs = {f"Hard{seed}": program(seed) for seed in range(args.seed, args.seed + args.programs)}
    faults = forced = runs = 0
    with tempfile.TemporaryDirectory() as scratch:
        compile_versions(programs, Path(scratch))
        for seed, (name, hard) in enumerate(programs.items(), args.seed):
            for number, command in enumerate(args.commands):
                words = [binary, command, *(word.format(name) for word in COMMANDS[command])]
                for option in filter(None, (hard.options, ("--jobs", "1"))):
                    if option[0] not in words and re.search(rf"^  (-\w,)?{option[0]} ", helps[command], re.M):
                        words += option
                for limit in args.limits or [LIMITS[(seed + seed // 6 + number) % len(LIMITS)]]:
                    run = measure(words + options_of(limit, args.seconds), Path(scratch, name), limit, args.seconds)
                    fault = fault_of(run, limit, args.seconds)
                    runs, faults, forced = runs + 1, faults + bool(fault), forced + run.is_forced
                    print(f"{seed} {hard.family}, {command}, {limit}: exit {run.code}, {run.seconds:.1f} s, "
                          f"{run.megabytes} MB{', forced' * run.is_forced}{fault and ': error: ' + fault}", flush=True)
    print(f"limits: {runs - faults} of {runs} runs kept their limit; the watchdog ended {forced}")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
