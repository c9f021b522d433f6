# SPDX-License-Identifier: Apache-2.0
"""Runs heapsum and the JDK's tools, measures them, and describes the machine."""
import json
import os
import platform
import re
import signal
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
VERDICT_CODES = (0, 5, 10)


def duration(seconds: float) -> str:
    return f"{seconds:.2f}" if seconds < 1 else f"{seconds:.1f}" if seconds < 10 else f"{seconds:.0f}"


def count(number: int) -> str:
    return f"{number:,}".replace(",", " ") if number >= 10_000 else str(number)


def ticks_of(pid: int) -> int:
    """Returns the processor time of a process and of its children, such as the worker of heapsum."""
    try:
        user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
        children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    except OSError:
        return 0
    return int(user) + int(system) + sum(ticks_of(int(child)) for child in children)


def killed_after(pid: int, limit: float) -> bool:
    """Waits for a child without reaping it, and kills it once it has used more processor seconds than the limit."""
    while not os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
        if ticks_of(pid) > limit * os.sysconf("SC_CLK_TCK"):
            os.kill(pid, signal.SIGKILL)
            return True
        time.sleep(0.02)
    return False


@dataclass(frozen=True)
class Measurement:
    output: str
    seconds: float  # of the processor, child processes included
    killed: bool = False  # at its limit of processor time, so the output is incomplete
    wall_seconds: float = 0
    megabytes: int = 0  # the peak of the largest process

    @property
    def report(self) -> Any:
        return json.loads(self.output)

    @property
    def time(self) -> str:
        return duration(self.seconds)


@dataclass(frozen=True)
class Bench:
    binary: Path
    scratch: Path
    timeout: int  # seconds, for each run that has no limit of its own

    def measure(self, *command: str, cache: str = "", limit: float = 0) -> Measurement:
        """Ends the program if the command fails, so that no figure comes from a failed run."""
        environment = os.environ | {"XDG_CACHE_HOME": cache} if cache else None
        with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as errors:
            begin = time.monotonic()
            process = subprocess.Popen(command, cwd=ROOT, env=environment, stdout=out, stderr=errors)
            killed = limit > 0 and killed_after(process.pid, limit)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            out.seek(0)
            errors.seek(0)
            if process.returncode not in VERDICT_CODES and not killed:
                sys.exit(f"{errors.read()}figures: error: exit code {process.returncode} of {' '.join(command)}")
            # A killed heapsum has not reaped its worker, so its usage lacks the time and the memory of the search.
            seconds = limit if killed else usage.ru_utime + usage.ru_stime
            return Measurement(out.read(), seconds, killed, time.monotonic() - begin, usage.ru_maxrss // 1024)

    def heapsum(self, *words: str, cache: str = "") -> Measurement:
        limit = [] if "--timeout" in words else ["--timeout", str(self.timeout)]
        return self.measure(str(self.binary), *words, *limit, cache=cache)

    def explore(self, *words: str) -> Measurement:
        return self.heapsum("run", *words, "-q", "--format", "json")

    def compiled(self, source: Path, *options: str) -> str:
        """Returns the folder with the classes of a source, which is compiled once."""
        folder = self.scratch / source.stem
        if not folder.exists():
            self.measure("javac", "-g", "-nowarn", *options, "-d", str(folder), str(source))
        return str(folder)

    def machine(self) -> str:
        def first_line(*command: str) -> str:
            return subprocess.run(command, cwd=ROOT, capture_output=True, text=True).stdout.partition("\n")[0]

        model = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(), re.M)
        memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
        return (f"Measured with {first_line(str(self.binary), '--version')} "
                f"and {first_line('java', '--version')}, on {model[1] if model else platform.machine()} "
                f"with {len(os.sched_getaffinity(0))} cores and {memory:.0f} GB")
