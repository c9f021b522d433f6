# SPDX-License-Identifier: Apache-2.0
"""Runs the heapsum that is judged."""
import json
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from jvm import JudgeError

WORK = 400_000
SECONDS_WITHOUT_COUNTED_WORK = 1
SECONDS_OF_A_HANG = 600


@dataclass(frozen=True)
class Answer:
    """The JSON report is empty if heapsum refused the program or crashed."""

    report: dict[str, Any] = field(default_factory=dict)
    is_positive: bool = False  # the exit code is 0
    refusal: str = ""
    crash: str = ""


class Heapsum:
    def __init__(self, binary: str) -> None:
        self._binary = os.path.abspath(binary) if os.sep in binary else binary
        self._options = ["--replay", "off", "-j", "1", "--report", "json"]
        # The first release cannot count work, so its results on a program that reaches the limit depend on the clock.
        counts_work = "--max-work" in subprocess.run([binary, "check", "--help"], capture_output=True, text=True).stdout
        self._limit = ["--max-work", str(WORK)] if counts_work else ["--timeout", str(SECONDS_WITHOUT_COUNTED_WORK)]

    def run(self, arguments: Sequence[str], folder: Path) -> Answer:
        limit = [] if "--max-work" in arguments else self._limit
        try:
            done = subprocess.run([self._binary, *arguments, *self._options, *limit], cwd=folder, capture_output=True,
                                  text=True, timeout=SECONDS_OF_A_HANG)
        except subprocess.TimeoutExpired:
            return Answer(crash=f"heapsum did not end in {SECONDS_OF_A_HANG} seconds")
        if "this is a bug in heapsum" in done.stderr:  # after a finding, the exit code is 10 all the same
            return Answer(crash=done.stderr.strip().partition("\n")[0])
        if done.returncode in (0, 5, 10):
            return Answer(json.loads(done.stdout), done.returncode == 0)
        if done.returncode == 1:
            raise JudgeError(f"heapsum does not accept the command '{' '.join(arguments)}':\n{done.stderr}")
        if done.returncode == 2:
            return Answer(refusal=done.stderr.strip().partition("\n")[0])
        return Answer(crash=f"heapsum ended with status {done.returncode}")
