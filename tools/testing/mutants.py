#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Names a test case that fails on each mutant.

One copy of the tree, in build/mutants, is built with a switch for each fault in a C++ function body. Each other fault gets a
build of its own there. The copy stays, so that the next run builds only what changed.

The cases are tried in this order: the one that caught the mutant before, those that catch other mutants of its file, those
of its folder, all, and all with their full samples. A case that hits a limit catches nothing, and nor does one that does not
pass without the fault.
"""
import argparse
import math
import random
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from mutant_build import COPY, Build, BuildError, read_sources
from mutant_cases import Case, Result
from mutant_check import stale
from mutant_list import ROOT, Mutant, Row, Sample, git, read_mutants, read_rows, sample, write_rows
from mutant_module import ModuleBuild, module_of

# What --search counts for a case that costs.txt does not list.
LEAST_COST = 0.1


class Search:
    def __init__(self, build: Build, commit: str, options: argparse.Namespace) -> None:
        self.build = build
        self.commit = commit
        self.options = options
        self.mutants = list(read_mutants())
        self.rows = read_rows()
        self.cases = [case for case in build.cases() if re.search(options.cases, case.name)]
        catches = Counter(row.case for row in self.rows.values())
        self.cases.sort(key=lambda case: max(case.cost, LEAST_COST) / (1 + catches[case.name]))
        self.without_fault: dict[tuple[str, Sample], Result] = {}
        self.is_interrupted = False

    def stored(self, mutant: Mutant) -> list[tuple[Case, Sample]]:
        row = self.rows.get(mutant.name)
        return [(case, row.sample) for case in self.cases if row and row.case == case.name]

    def by_promise(self, mutant: Mutant) -> list[Case]:
        same_file = [other for other in self.mutants if other.file == mutant.file]
        same_folder = [other for other in self.mutants if Path(other.file).parent == Path(mutant.file).parent]
        groups = []
        for neighbours in ([mutant], same_file, same_folder):
            names = {self.rows[other.name].case for other in neighbours if other.name in self.rows}
            groups += [names, set(map(file_of, names))]
        return sorted(self.cases, key=lambda case: [group.isdisjoint((case.name, file_of(case.name))) for group in groups])

    def attempts(self, mutant: Mutant) -> Iterator[tuple[Case, Sample]]:
        stored = self.stored(mutant)
        yield from stored
        tried = {(case.name, size) for case, size in stored}
        others = [(case, size) for size in Sample for case in self.by_promise(mutant)]
        left = self.options.search
        for case, size in [(case, Sample.FULL) for case, _ in stored] + others:
            cost = max(case.cost, LEAST_COST)
            if (case.name, size) not in tried and cost <= left:
                tried.add((case.name, size))
                left -= cost
                yield case, size

    def passes_without_fault(self, case: Case, size: Sample) -> bool:
        if (case.name, size) not in self.without_fault:
            self.build.restore()
            self.without_fault[case.name, size] = case.run("", size, math.inf)
        return self.without_fault[case.name, size] is Result.PASSES

    def catcher(self, mutant: Mutant) -> Row | None:
        try:
            for case, size in self.attempts(mutant):
                if self.is_interrupted:
                    raise KeyboardInterrupt
                self.build.insert(mutant)
                result = case.run(mutant.name, size, self.options.limit)
                if result is Result.HITS_LIMIT:
                    say(mutant, f"note: {case.name} hits a limit")
                elif result is Result.FAILS:
                    if self.passes_without_fault(case, size):
                        return Row(case.name, self.commit, size)
                    say(mutant, f"note: {case.name} does not pass without the fault")
            return None
        finally:
            self.build.restore()

    def examine(self, mutant: Mutant) -> Row | None:
        """Returns the mutant's new row, and prints the result."""
        if self.build.faulty_text(mutant) is None:
            say(mutant, f"does not fit {mutant.file}")
            return None
        try:
            row = self.catcher(mutant)
        except BuildError as error:
            say(mutant, f"does not build\n{error}")
            return None
        if row:
            say(mutant, f"caught by {row.case}" + (" with its full sample" if row.sample is Sample.FULL else ""))
        else:
            say(mutant, "SURVIVES" + (" the cases tried" if self.options.cases or self.options.search < math.inf else ""))
        return row

    def examine_all(self, mutants: Sequence[Mutant]) -> Iterator[tuple[Mutant, Row | None]]:
        """Mutants with a switch run side by side, the cheapest first. The others change the build, so they run alone."""
        switched = [mutant for mutant in mutants if mutant in self.build.switched]
        switched.sort(key=lambda mutant: min((case.cost for case, _ in self.stored(mutant)), default=math.inf))
        with ThreadPoolExecutor(self.options.jobs) as pool:
            try:
                yield from zip(switched, pool.map(self.examine, switched))
            except KeyboardInterrupt:
                self.is_interrupted = True
                raise
        yield from ((mutant, self.examine(mutant)) for mutant in mutants if mutant not in self.build.switched)


def file_of(case: str) -> str:
    return case.partition(":")[0] + ":"


def say(mutant: Mutant, text: str) -> None:
    print(f"{mutant.name}: {text}\n", end="", flush=True)


def commit_of(revision: str | None) -> str:
    """A plus says that the working tree has changes, other than to the mutants and their table."""
    try:
        commit = git("rev-parse", "--short=8", "--verify", f"{revision or 'HEAD'}^{{commit}}").strip()
    except subprocess.CalledProcessError:
        sys.exit(f"mutants: error: '{revision or 'HEAD'}' is not a commit")
    return commit + ("+" if revision is None and git("status", "--porcelain", "--", ":!proofs-tests/mutants") else "")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default="", metavar="REGEX", help="mutants whose name or file matches")
    parser.add_argument("--new", action="store_true", help="mutants that no test is known to catch")
    parser.add_argument("--resume", action="store_true", help="mutants whose row is not from this commit")
    parser.add_argument("--sample", type=int, metavar="N", help="N mutants, chosen by the commit and the files that changed")
    parser.add_argument("--switched", action="store_true", help="skip the mutants that need a build of their own")
    parser.add_argument("--cases", default="", metavar="REGEX", help="try only the cases whose name matches")
    parser.add_argument("--search", type=float, default=math.inf, metavar="SECONDS",
                        help="after a mutant's stored case, try others that together cost this much by costs.txt")
    parser.add_argument("--limit", type=float, default=math.inf, metavar="SECONDS",
                        help="the processor time of a case with a fault (at most 60 and 25 times its cost)")
    parser.add_argument("--write", action="store_true", help="record the catching cases and the commit in caught.tsv")
    tree = parser.add_mutually_exclusive_group()
    tree.add_argument("--at", metavar="COMMIT", help="take the code and the tests from this commit, not the working tree")
    tree.add_argument("--in-place", action="store_true", help="no copy and no switches: change, build and restore this tree")
    tree.add_argument("--module", nargs="*", metavar="NAME",
                      help="no copy: the quick mutants of one module, which the commit chooses among these (default: all)")
    parser.add_argument("--check", action="store_true", help="build nothing: check that each mutant fits and has a case")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()
    if options.in_place and options.switched:
        parser.error("--in-place has no switches, so --switched would skip every mutant")
    options.switched |= options.module is not None
    return options


def choose(mutants: Sequence[Mutant], commit: str, options: argparse.Namespace) -> list[Mutant]:
    done = {name for name, row in read_rows().items() if options.new or (options.resume and row.commit == commit)}
    chosen = [m for m in mutants if re.search(options.only, f"{m.name}\n{m.file}") and m.name not in done]
    return sample(chosen, options.sample) if options.sample else chosen


def build_of_tree(mutants: Sequence[Mutant], commit: str, options: argparse.Namespace) -> tuple[Build, list[Mutant]]:
    build = Build(ROOT if options.in_place else COPY, read_sources(options.at), options.jobs)
    if not options.in_place:
        print(f"mutants: building {COPY.relative_to(ROOT)} at {commit}", flush=True)
        build.add_switches(mutants)
        print(f"mutants: {len(build.switched)} of {len(mutants)} have a switch", flush=True)
    return build, choose(mutants, commit, options)


def build_of_module(mutants: Sequence[Mutant], commit: str, options: argparse.Namespace) -> tuple[Build, list[Mutant]]:
    build = ModuleBuild(read_sources(None))
    quick = build.quick_mutants(mutants, read_rows()) or sys.exit("mutants: error: no mutant has a quick in-process case")
    known = sorted(set(map(module_of, quick)))
    for name in options.module:
        if name not in known:
            sys.exit(f"mutants: error: '{name}' is not one of {', '.join(known)}")
    module = random.Random(commit).choice(options.module or known)
    own = [mutant for mutant in quick if module_of(mutant) == module]
    print(f"mutants: building {module} with {len(own)} of the {len(quick)} quick mutants", flush=True)
    build.add_switches(own)
    return build, choose(own, commit, options)


def measure(mutants: Sequence[Mutant], options: argparse.Namespace) -> int:
    commit = commit_of(options.at)
    build, chosen = (build_of_tree if options.module is None else build_of_module)(mutants, commit, options)
    wanted = [mutant for mutant in chosen if mutant in build.switched or not options.switched]
    caught = 0
    for mutant, row in Search(build, commit, options).examine_all(wanted):
        caught += row is not None
        if row and options.write:
            write_rows(read_rows() | {mutant.name: row})
    skipped = len(chosen) - len(wanted)
    print(f"mutants: {caught} of {len(wanted)} caught" + (f"; {skipped} without a switch skipped" if skipped else ""))
    return 0 if caught == len(wanted) else 1


def main() -> int:
    options = parse_options()
    mutants = list(read_mutants())
    if options.check:
        diagnostics = list(stale(mutants))
        print("\n".join(diagnostics) or f"mutants: all {len(mutants)} fit the code, and a test is known to catch each")
        return 1 if diagnostics else 0
    try:
        return measure(mutants, options)
    except BuildError as error:
        sys.exit(f"{error}mutants: error: the tests do not build")


if __name__ == "__main__":
    sys.exit(main())
