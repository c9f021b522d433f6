#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Writes random Javalite programs of sums, differences and comparisons over all number types, without loop or heap."""
import argparse
import random
from pathlib import Path

TYPES = ["byte", "short", "char", "int", "long", "float", "double"]
COMPARISONS = ["=", "!=", "<", "<=", ">", ">="]
NAMES = ["a", "b", "c", "d"]
TESTS = 3


def term(rng: random.Random, depth: int) -> str:
    if depth == 0 or rng.random() < 0.2:
        return rng.choice(NAMES) if rng.random() < 0.9 else str(rng.choice([0, 1, 2, 100]))
    return f"({term(rng, depth - 1)} {rng.choice('+-')} {term(rng, depth - 1)})"


def program(seed: int) -> str:
    """The types take turns, and every eighth program mixes the integer types."""
    rng = random.Random(seed)
    turn = seed % (len(TYPES) + 1)
    types = [TYPES[turn] if turn < len(TYPES) else rng.choice(TYPES[:5]) for _ in NAMES]
    parameters = " ".join(f"[{of} {name}]" for of, name in zip(types, NAMES))
    tests = " ".join(f"(if ({term(rng, 2)} {rng.choice(COMPARISONS)} {term(rng, 2)}) 1 else 0)" for _ in range(TESTS))
    return f"(((class Sums () ((static int run {parameters} (begin {tests})))))\n (Sums run))\n"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--count", type=int, default=1000, metavar="N", help="the seeds are 1 to N (default 1000)")
    options = parser.parse_args()
    options.folder.mkdir(parents=True, exist_ok=True)
    for seed in range(1, options.count + 1):
        (options.folder / f"sums-{seed}.javalite").write_text(program(seed))


if __name__ == "__main__":
    main()
