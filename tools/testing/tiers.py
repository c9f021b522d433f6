# SPDX-License-Identifier: Apache-2.0
"""Gives each test case the CTest labels of its tier, by the rules of proofs-tests/tiers.txt."""
import sys
from collections.abc import Collection
from fnmatch import fnmatchcase
from pathlib import Path

RULES = Path(__file__).resolve().parents[2] / "proofs-tests/tiers.txt"
QUICK_SECONDS = 0.5  # of a case without a stored cost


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

    def tier(self, folder: Path, case: str) -> str:
        for tier, *conditions in self.rules:
            if all(self.holds(condition, folder, case) for condition in conditions):
                return tier
        sys.exit(f"{RULES}: error: no line gives {folder}/{case} a tier")

    def labels(self, folders: dict[str, Path]) -> dict[str, list[str]]:
        """Labels the cases in their folders. A slow one also joins one of twenty parts of similar cost, of which CI runs one."""
        labels = {case: [f"tier-{self.tier(folder, case)}"] for case, folder in folders.items()}
        slow = [(self.costs.get(case, QUICK_SECONDS), case) for case in labels if labels[case] == ["tier-slow"]]
        loads = [0.0] * 20
        for cost, case in sorted(slow, reverse=True):
            part = loads.index(min(loads))
            loads[part] += cost
            labels[case].append(f"part-{part}")
        return labels
