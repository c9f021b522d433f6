#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Doubles the size of each loop of proofs-tests/bench/one-pass, and compares the summary with those of other binaries.

The exit code is 1 if two binaries count different paths."""
import argparse
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

sys.dont_write_bytecode = True  # nothing is written into the sources
from measuring import ROOT, Bench  # noqa: E402
from ratios import TIMEOUT, Program, Run  # noqa: E402
from worst_ratio import NOISE  # noqa: E402

SIZES = [125, 250, 500, 1000, 2000]
LONGEST_ARRAY = 1000  # the limit of --max-array-length


@dataclass
class Series:
    runs: list[Run] = field(default_factory=list)
    time: float = 0  # the worst ratio to the best other binary
    memory: float = 0
    has_other_paths: bool = False

    def compare(self, rivals: list[Run]) -> None:
        """A stopped rival counts with the time and memory that it had reached, which can only raise a ratio."""
        own = self.runs[-1]
        best = min(run.seconds for run in rivals)
        self.time = max(self.time, own.seconds / best if abs(own.seconds - best) >= NOISE else 1)
        self.memory = max(self.memory, own.megabytes / min(run.megabytes for run in rivals))
        self.has_other_paths |= len({(run.paths, run.cut) for run in [own, *rivals] if not run.stopped}) > 1

    def growth(self) -> float:
        """Returns the factor by which the last doubling raised the cost of a step. The steps double too."""
        before, last = self.runs[-2].seconds, self.runs[-1].seconds
        return last / before / 2 if last - 2 * before >= NOISE else 1


def sweep(file: Path, benches: list[Bench], repeats: int) -> Series:
    own, *others = (Program(bench, str(file)) for bench in benches)
    has_arrays = "(array " in file.read_text()
    series, rivals = Series(), dict[Program, Run]()
    for size in [size for size in SIZES if size <= LONGEST_ARRAY or not has_arrays]:
        flags = f"--k {size}" + (f" --max-array-length {size}" if has_arrays else "")
        runs = [own.run(flags, "summary", own.bench.timeout) for _ in range(repeats)]
        series.runs.append(min(runs, key=lambda run: run.seconds))
        for other in others:
            if other not in rivals or not rivals[other].stopped:
                rivals[other] = other.run(flags, "summary", other.bench.timeout)
        if rivals:
            series.compare(list(rivals.values()))
    return series


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="*", type=Path, default=sorted((ROOT / "proofs-tests/bench/one-pass").iterdir()))
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--against", type=Path, action="append", default=[], metavar="BINARY", help="may be repeated")
    parser.add_argument("--seconds", type=int, default=TIMEOUT, help="of the processor, for a run (default 10)")
    parser.add_argument("--runs", type=int, default=3, metavar="N", help="of the summary; the fastest counts (default 3)")
    options = parser.parse_args()
    print(f"{'seconds at':20}{''.join(f'{size:7}' for size in SIZES)}     MB   step   time memory")
    differing = []
    with tempfile.TemporaryDirectory() as scratch:
        benches = [Bench(binary.resolve(), Path(scratch), options.seconds) for binary in [options.binary, *options.against]]
        for file in options.files:
            series = sweep(file.resolve(), benches, options.runs)
            times = "".join(f"{('>' if run.stopped else '') + f'{run.seconds:.2f}':>7}" for run in series.runs)
            ratios = f"{series.growth():7.1f}{series.time:7.1f}{series.memory:7.1f}"
            print(f"{file.stem:20}{times:35}{series.runs[-1].megabytes:7}{ratios}", flush=True)
            differing += [file.stem] if series.has_other_paths else []
    if differing:
        sys.exit(f"one_pass: error: the binaries count different paths of {', '.join(differing)}")


if __name__ == "__main__":
    main()
