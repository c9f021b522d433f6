# SPDX-License-Identifier: Apache-2.0
"""The cost of a run: counts that do not depend on the load of the machine, and that the gate can take of any release."""
import struct
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import geometric_mean

ROW_FACTOR, MEAN_FACTOR = 3, 1.1
ROWS_OF_MEAN = 20
# These make the counts about milliseconds. The base keeps a factor between two tiny costs from counting.
ALLOCATIONS_OF_UNIT, UNITS_OF_JVM, BASE_UNITS = 1_000, 300, 50
COUNTS = struct.Struct("QQ")


@dataclass(frozen=True)
class Cost:
    work: int  # in units of allocations
    jvm_starts: int

    def __str__(self) -> str:
        return f"{self.work}+{self.jvm_starts}"

    @property
    def total(self) -> int:
        return BASE_UNITS + self.work + UNITS_OF_JVM * self.jvm_starts


def mean_growth(pairs: Sequence[tuple[Cost, Cost]]) -> float:
    return geometric_mean(new.total / old.total for old, new in pairs)


class Meter:
    """Builds cost_meter.c, and gives a run the environment that loads it."""

    def __init__(self, scratch: Path) -> None:
        self.library = scratch / "cost_meter.so"
        source = Path(__file__).with_name("cost_meter.c")
        subprocess.run(["gcc", "-O2", "-shared", "-fPIC", "-o", self.library, source], check=True)

    def environment(self, counts: Path) -> dict[str, str]:
        counts.write_bytes(bytes(COUNTS.size))
        return {"LD_PRELOAD": str(self.library), "GATE_COST_FILE": str(counts)}


def cost_in(counts: Path) -> Cost:
    allocations, jvm_starts = COUNTS.unpack(counts.read_bytes())
    return Cost(allocations // ALLOCATIONS_OF_UNIT, jvm_starts)
