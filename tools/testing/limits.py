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

SECONDS, GRACE, PATIENCE = 3, 3, 15
MEGABYTES = 150
ENTRY = ["new/Hard.class", "--entry", "of"]
COMMANDS = {
    "run": [*ENTRY, "-q"], "check": ENTRY, "testgen": [*ENTRY, "-o", "tests", "--replay", "off"], "scan": ["new"],
    "equiv": ["old", "new"], "compare": [*ENTRY, "--modes", "lazy", "--k", "3"], "diff": ENTRY, "effects": ENTRY,
    "contract": ENTRY, "view": [*ENTRY, "-o", "page.html"],
    "prob": [*ENTRY, "--range", "*=0..999", "--scope", "*=6"],
}
LIMITS = {
    "timeout": ["--timeout", str(SECONDS)],
    "signal": ["--timeout", "0"],
    "memory": ["--timeout", str(SECONDS), "--max-memory", f"{MEGABYTES}M"],
    "work": ["--max-work", "1000000"],
}


class Run(NamedTuple):
    code: int
    seconds: float
    megabytes: int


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


def measure(words: list[str], folder: Path, limit: str) -> Run:
    begin, peak, is_signal_due = time.monotonic(), 0, limit == "signal"
    with subprocess.Popen(words, cwd=folder, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
        while child.poll() is None:
            peak = max(peak, peak_of(child.pid))
            if is_signal_due and time.monotonic() - begin > SECONDS:
                is_signal_due = False
                child.terminate()
            if time.monotonic() - begin > PATIENCE or peak > 20 * MEGABYTES:
                child.kill()
            time.sleep(0.01)
    return Run(child.returncode, time.monotonic() - begin, peak)


def fault_of(run: Run, limit: str) -> str:
    if run.code not in (0, 2, 5, 10, 143):
        return "killed, crashed or misused"
    if limit != "work" and run.seconds > SECONDS + GRACE:
        return "too late"
    return "too much memory" if limit == "memory" and run.megabytes > 1.5 * MEGABYTES + 30 else ""


def compile_versions(hard: Program, folder: Path) -> None:
    for version, source in (("new", hard.source), ("old", hard.source.replace("!=", "=="))):
        (folder / "Hard.java").write_text(source)
        subprocess.run(["javac", "-g", "-d", version, "Hard.java"], cwd=folder, check=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, required=True)
    parser.add_argument("--seed", type=int, default=0, help="of the first program")
    parser.add_argument("--programs", type=int, default=200)
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=list(COMMANDS))
    parser.add_argument("--limits", nargs="+", choices=LIMITS, help="default: one for each run, in turn")
    args = parser.parse_args()
    binary = str(args.binary.resolve())
    helps = {command: subprocess.check_output([binary, command, "--help"], text=True) for command in args.commands}
    faults = runs = 0
    for seed in range(args.seed, args.seed + args.programs):
        hard = program(seed)
        with tempfile.TemporaryDirectory() as scratch:
            compile_versions(hard, Path(scratch))
            for number, command in enumerate(args.commands):
                words = [binary, command, *COMMANDS[command]]
                for option in filter(None, (hard.options, ("--jobs", "1"))):
                    if option[0] not in words and re.search(rf"^  (-\w,)?{option[0]} ", helps[command], re.M):
                        words += option
                for limit in args.limits or [list(LIMITS)[(seed + seed // 12 + number) % len(LIMITS)]]:
                    run = measure(words + LIMITS[limit], Path(scratch), limit)
                    fault = fault_of(run, limit)
                    runs, faults = runs + 1, faults + bool(fault)
                    print(f"{seed} {hard.family}, {command}, {limit}: exit {run.code}, {run.seconds:.1f} s, "
                          f"{run.megabytes} MB{fault and ': error: ' + fault}", flush=True)
    print(f"limits: {runs - faults} of {runs} runs kept their limit")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
