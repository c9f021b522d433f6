# SPDX-License-Identifier: Apache-2.0
"""Gives each test case the CTest labels of its tier, by the rules of proofs-tests/tiers.txt."""
import sys
import zlib
from collections.abc import Collection
from fnmatch import fnmatchcase
from pathlib import Path

RULES = Path(__file__).resolve().parents[2] / "proofs-tests/tiers.txt"


class Tiers:
    def __init__(self, catchers: Collection[str], costs: dict[str, float]) -> None:
        self.catchers = set(catchers)
        self.costs = costs
        self.rules: list[list[str]] = []
        for number, line in enumerate(RULES.read_text().splitlines(), 1):
            if words := line.partition("#")[0].split():
                if words[0] not in {"fast", "ci", "slow"}:
                    sys.exit(f"{RULES}:{number}: error: '{words[0]}' is not a tier")
                self.rules.append(words)

    def holds(self, condition: str, folder: Path, case: str) -> bool:
        if condition == "catcher":
            return case in self.catchers
        if condition.startswith("<"):
            return self.costs.get(case, 0) < float(condition[1:])
        return fnmatchcase(f"{folder}/{case}", condition)

    def labels(self, folder: Path, case: str) -> list[str]:
        """A slow case also belongs to one of ten parts, of which CI runs one."""
        for tier, *conditions in self.rules:
            if all(self.holds(condition, folder, case) for condition in conditions):
                return [f"tier-{tier}", *([f"tenth-{zlib.crc32(case.encode()) % 10}"] if tier == "slow" else [])]
        sys.exit(f"{RULES}: error: no line gives {folder}/{case} a tier")
