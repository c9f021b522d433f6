#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Searches Javalite programs for the bounds at which a summary loses most against the lazy policies or another binary.

A ratio is the summary's cost over the rival's. The exit code is 1 if the two binaries count different paths."""
import argparse
import statistics
import sys
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

sys.dont_write_bytecode = True  # nothing is written into the sources
from measuring import ROOT, Bench  # noqa: E402
from pointer_loops import Generator  # noqa: E402
from ratios import Program, Run, shown  # noqa: E402
from sweep import Point, sweep  # noqa: E402

NOISE = 0.05  # seconds; a smaller difference does not count


@dataclass(frozen=True, order=True)
class Score:
    ratio: float
    text: str


def cost(run: Run) -> str:
    paths = "stopped" if run.stopped else f"{run.paths} + {run.cut} paths"
    return f"{run.policy} {run.seconds:.2f} s, {run.megabytes} MB, {paths}"


def scored(ratio: float, point: Point, rival: Run) -> Score:
    mark = "> " if point.summary.stopped else "< " if rival.stopped else ""
    return Score(ratio, f"{mark}{shown(ratio)} at {point.flags} ({cost(point.summary)}; against {cost(rival)})")


def time_score(point: Point, rival: Run | None) -> Score | None:
    if not rival or (rival.stopped and point.summary.stopped) or max(point.summary.seconds, rival.seconds) < NOISE:
        return None
    is_noise = abs(point.summary.seconds - rival.seconds) < NOISE
    return scored(1 if is_noise else point.summary.seconds / rival.seconds, point, rival)


def memory_score(point: Point) -> Score | None:
    """A stopped rival has not reached its peak."""
    if not point.other or point.other.stopped:
        return None
    return scored(point.summary.megabytes / point.other.megabytes, point, point.other)


MEASURES: dict[str, Callable[[Point], Score | None]] = {
    "time against the lazy policies": lambda point: time_score(point, point.lazy),
    "time against the other binary": lambda point: time_score(point, point.other),
    "memory against the other binary": memory_score}


def has_other_paths(point: Point) -> bool:
    return len({(run.paths, run.cut) for run in (point.summary, point.other) if run and not run.stopped}) > 1


def print_totals(measure: str, scores: dict[Path, list[Score]], listed: int) -> None:
    mean = statistics.geometric_mean(series[-1].ratio for series in scores.values())
    print(f"\n{measure}: the geometric mean of {len(scores)} programs, each at its last bound with a ratio, is {shown(mean)}")
    for file in sorted(scores, key=lambda file: max(scores[file]), reverse=True)[:listed]:
        print(f"  {file}: {max(scores[file]).text}")


def search(files: list[Path], options: argparse.Namespace) -> list[str]:
    """Prints the worst ratios of each program, and the totals. Returns the runs whose paths differ between the binaries."""
    bench = Bench(options.binary.resolve(), options.output, 0)
    scores: dict[str, dict[Path, list[Score]]] = {}
    differing = []
    for file in files:
        print(file, flush=True)
        program = Program(bench, str(file.resolve()))
        other = replace(program, bench=replace(bench, binary=options.against.resolve())) if options.against else None
        points = list(sweep(program, other, options.seconds))
        differing += [f"{file} {point.flags}" for point in points if has_other_paths(point)][:1]
        for point in points if options.verbose else points[-1:]:
            runs = (cost(run) if run else "-" for run in (point.summary, point.other, point.lazy))
            print(f"  {point.flags}: {' | '.join(runs)}")
        for measure, score_of in MEASURES.items():
            if series := [score for score in map(score_of, points) if score]:
                scores.setdefault(measure, {})[file] = series
                print(f"  worst {measure}: {max(series).text}")
    for measure, by_file in scores.items():
        print_totals(measure, by_file, options.keep)
    return differing


def generated(seeds: range, folder: Path) -> list[Path]:
    folder.mkdir(parents=True, exist_ok=True)
    files = [folder / f"seed-{seed}.javalite" for seed in seeds]
    for seed, file in zip(seeds, files):
        file.write_text(Generator(seed).program())
    return files


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="*", type=Path, metavar="FILE", help="programs to sweep (default: random ones)")
    parser.add_argument("--seed", type=int, default=1, help="of the first program; the others count up from it (default 1)")
    parser.add_argument("--count", type=int, default=100, metavar="N", help="the number of programs (default 100)")
    parser.add_argument("--keep", type=int, default=5, metavar="N", help="list the N worst programs (default 5)")
    parser.add_argument("--output", type=Path, default=ROOT / "build/worst-ratio", metavar="FOLDER",
                        help="where the random programs are written (default build/worst-ratio)")
    parser.add_argument("--write-only", action="store_true", help="write the programs, and run nothing")
    parser.add_argument("--seconds", "--timeout", type=float, default=1,
                        help="raise k until a run takes this much processor time (default 1)")
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--against", type=Path, metavar="BINARY", help="also compare time and peak memory with this binary")
    parser.add_argument("-v", "--verbose", action="store_true", help="print each bound: summary | other binary | lazy rival")
    options = parser.parse_args()
    if min(options.count, options.keep, options.seconds) <= 0:
        parser.error("--count, --keep and --seconds must be positive")
    files = options.files or generated(range(options.seed, options.seed + options.count), options.output)
    if options.write_only:
        return
    for file in [options.binary, options.against, *files]:
        if file and not file.is_file():
            parser.error(f"there is no file {file}")
    if differing := search(files, options):
        sys.exit("\n".join(f"error: the binaries count different paths: {run}" for run in differing))


if __name__ == "__main__":
    main()
