#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the largest --k at which `heapsum run` ends within ten processor seconds, with `unfold` and without it.

usage: reach.py HEAPSUM PROGRAM[:ENTRY]...
"""
import resource
import subprocess
import sys

SECONDS = 10
OTHERS = (["guard"], ["run"], ["search", "--mode", "lazier#"])


def ends(command: list[str], k: int) -> bool:
    def limit() -> None:
        resource.setrlimit(resource.RLIMIT_CPU, (SECONDS, SECONDS))
    run = subprocess.run([*command, "--k", str(k), "--unwind", str(k + 2)], preexec_fn=limit, capture_output=True, text=True)
    if run.returncode in (1, 2):
        sys.exit(run.stderr)
    return run.returncode == 0 and "stopped the exploration" not in run.stdout


def largest_k(command: list[str], known: int) -> int:
    while ends(command, known + 1):
        known += 1
    return known


def main() -> None:
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    for subject in sys.argv[2:]:
        program, _, entry = subject.partition(":")
        command = [sys.argv[1], "run", program, *(["--entry", entry] if entry else []),
                   "--assume-method", "valid", "-q", "-j", "1", "--timeout", "0", "--invariant"]
        best, name = 0, "none"
        for other in OTHERS:
            if (k := largest_k(command + other, best)) > best:
                best, name = k, other[0]
        print(f"| `{subject}` | {largest_k([*command, 'unfold'], 0)} | {best} | `{name}` |", flush=True)


if __name__ == "__main__":
    main()
