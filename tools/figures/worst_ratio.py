#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Searches random Javalite programs for the worst ratio of a summary's time to that of the best lazy policy."""
import argparse
import sys
from pathlib import Path

sys.dont_write_bytecode = True  # nothing is written into the sources
from measuring import ROOT, Bench  # noqa: E402
from pointer_loops import Generator  # noqa: E402
from ratios import Program, Ratio, totals  # noqa: E402


def search(bench: Bench, seeds: range, enough: float, keep: int) -> None:
    """Leaves the worst programs in the bench's folder, beside those of earlier searches. So does a run that fails."""
    ratios: dict[Path, Ratio] = {}
    earlier = set(bench.scratch.iterdir())
    print("program | bound | summary: paths | seconds | best lazy policy | paths | seconds | ratio")
    for seed in seeds:
        file = bench.scratch / f"seed-{seed}.javalite"
        file.write_text(Generator(seed).program())
        ratios[file] = Program(bench, str(file)).ratio(enough)
        print(" | ".join([file.stem, *ratios[file].cells()]), flush=True)
    worst = sorted(ratios, key=lambda file: ratios[file].value, reverse=True)[:keep]
    for file in set(ratios) - set(worst) - earlier:
        file.unlink()
    print(f"\n{totals({file.stem: ratio for file, ratio in ratios.items()})}")
    for file in worst:
        print(f"{ratios[file]!s:>8}  {file} {ratios[file].flags}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="of the first program; the others count up from it (default 1)")
    parser.add_argument("--count", type=int, default=100, metavar="N", help="the number of programs (default 100)")
    parser.add_argument("--keep", type=int, default=5, metavar="N", help="keep the N worst programs (default 5)")
    parser.add_argument("--output", type=Path, default=ROOT / "build/worst-ratio", metavar="FOLDER",
                        help="where they are kept (default build/worst-ratio)")
    parser.add_argument("--seconds", type=float, default=0.3, help="raise k until the slower side takes this long (default 0.3)")
    parser.add_argument("--timeout", type=int, default=2, metavar="SECONDS", help="the limit of a run (default 2)")
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    options = parser.parse_args()
    if min(options.count, options.keep, options.seconds, options.timeout) <= 0:
        parser.error("--count, --keep, --seconds and --timeout must be positive")
    if not options.binary.is_file():
        parser.error(f"there is no binary {options.binary}")
    options.output.mkdir(parents=True, exist_ok=True)
    bench = Bench(options.binary.resolve(), options.output.resolve(), options.timeout)
    search(bench, range(options.seed, options.seed + options.count), options.seconds, options.keep)


if __name__ == "__main__":
    main()
