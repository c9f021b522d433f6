# SPDX-License-Identifier: Apache-2.0
"""Runs a test case with a fault or without one, within limits on processor time and memory."""
import json
import os
import signal
import subprocess
import tempfile
import time
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum, auto
from pathlib import Path

from mutant_list import Sample
from mutant_switch import VARIABLE

MOST_BYTES = 6 << 30
# A case that waits for ever uses no processor time. It ends when the clock shows this multiple of its limit.
CLOCK_FACTOR = 6


class Result(Enum):
    PASSES = auto()
    FAILS = auto()
    HITS_LIMIT = auto()


@dataclass(frozen=True)
class Case:
    name: str
    command: list[str]
    environment: dict[str, str]
    cost: float

    def run(self, fault: str, sample: Sample, most_seconds: float) -> Result:
        """Stops at the first failure. The empty name selects no fault."""
        environment = {**os.environ, **self.environment, VARIABLE: fault, "HEAPSUM_FULL": "1"}
        environment["RC_PARAMS"] = environment.get("RC_PARAMS", "") + " noshrink=1"
        environment.pop("HEAPSUM_ACCEPT", None)
        if sample is Sample.DEFAULT:
            del environment["HEAPSUM_FULL"]
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
            run = subprocess.Popen([*self.command, "--gtest_break_on_failure"], cwd=scratch, process_group=0,
                                   env=environment | {"TMPDIR": scratch},
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            try:
                return result_of(run, min(most_seconds, 60 + 25 * self.cost))
            finally:
                # A fault may let processes outlive their test.
                with suppress(ProcessLookupError):
                    os.killpg(run.pid, signal.SIGKILL)
                run.wait()


def usage_of(group: int) -> tuple[float, int]:
    """Returns the processor seconds and the resident bytes of a process group; see proc(5)."""
    ticks = pages = 0
    for process in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):
            if os.getpgid(int(process)) == group:
                fields = Path("/proc", process, "stat").read_bytes().rpartition(b")")[2].split()
                ticks += sum(map(int, fields[11:15]))
                pages += int(fields[21])
    return ticks / os.sysconf("SC_CLK_TCK"), pages * os.sysconf("SC_PAGE_SIZE")


def result_of(run: subprocess.Popen[bytes], most_seconds: float) -> Result:
    """The kernel's resource limits would make the case fail, which would look like a catch."""
    deadline = time.monotonic() + CLOCK_FACTOR * most_seconds
    while True:
        with suppress(subprocess.TimeoutExpired):
            return Result.FAILS if run.wait(timeout=0.5) else Result.PASSES
        seconds, resident = usage_of(run.pid)
        if seconds > most_seconds or resident > MOST_BYTES or time.monotonic() > deadline:
            return Result.HITS_LIMIT


def cases_of(tests: Path) -> list[Case]:
    """Returns the cases that CTest knows in a folder."""
    listing = subprocess.run(["ctest", "--test-dir", tests, "--show-only=json-v1"], capture_output=True, check=True).stdout
    cases = []
    for test in json.loads(listing)["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test["properties"]}
        environment = dict(setting.split("=", 1) for setting in properties["ENVIRONMENT"])
        cases.append(Case(test["name"], test["command"], environment, properties.get("COST", 0)))
    return cases
