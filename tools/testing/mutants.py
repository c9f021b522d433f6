#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Builds each mutant in a copy of the tree, and names the first test case that fails on it.

The cases are tried in this order: the one that caught the mutant before, those that catch other mutants of its file, those
of its folder, and then all. A case that runs into its time limit catches nothing, and nor does one that also fails on the
unchanged tree, whose tests must be built. The copy stays in build/mutants, so that the next run builds only what changed.
--in-place saves the first build of the copy: it changes and restores the tree itself, whose tests must just have passed.
"""
import argparse
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from mutant_list import ROOT, Mutant, read_catchers, read_mutants, sample, stale, write_catchers

COPY = ROOT / "build/mutants/tree"
BUILD = "build/release"


@dataclass(frozen=True)
class Case:
    name: str
    command: list[str]
    environment: dict[str, str]
    cost: float

    def fails(self) -> bool:
        """Runs the case with its full sample, up to its first failure. Reaching the time limit is not a failure."""
        with tempfile.TemporaryDirectory() as scratch:
            run = subprocess.Popen([*self.command, "--gtest_break_on_failure"], cwd=scratch, start_new_session=True,
                                   env={**os.environ, **self.environment, "HEAPSUM_FULL": "1"},
                                   stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            try:
                return run.wait(timeout=60 + 25 * self.cost) != 0
            except subprocess.TimeoutExpired:
                return False
            finally:
                end_group(run)


def end_group(run: subprocess.Popen[bytes]) -> None:
    """A fault may let processes outlive their test."""
    try:
        os.killpg(run.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass
    run.wait()


def cases_of(tree: Path) -> dict[str, Case]:
    listing = subprocess.run(["ctest", "--test-dir", tree / BUILD / "tests", "--show-only=json-v1"],
                             capture_output=True, check=True).stdout
    cases = {}
    for test in json.loads(listing)["tests"]:
        properties = {entry["name"]: entry["value"] for entry in test["properties"]}
        environment = dict(setting.split("=", 1) for setting in properties["ENVIRONMENT"])
        cases[test["name"]] = Case(test["name"], test["command"], environment, properties.get("COST", 0))
    return cases


def update_copy() -> None:
    """Unchanged files keep their time, so that what was built from them stays valid."""
    listed = subprocess.run(["git", "-C", ROOT, "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
                            capture_output=True, text=True, check=True).stdout.split("\0")
    wanted = {name for name in listed if (ROOT / name).is_file()}
    for old in [file for file in COPY.rglob("*") if file.is_file() and not file.is_relative_to(COPY / "build")]:
        if str(old.relative_to(COPY)) not in wanted:
            old.unlink()
    for name in wanted:
        copy, content = COPY / name, (ROOT / name).read_bytes()
        if not copy.exists() or copy.read_bytes() != content:
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(content)
            copy.chmod((ROOT / name).stat().st_mode)
    subprocess.run(["cmake", "--preset", "test"], cwd=COPY, capture_output=True, check=True)


def build_errors(tree: Path, jobs: int) -> str:
    built = subprocess.run(["ninja", "-C", tree / BUILD, f"-j{jobs}", "tests"], capture_output=True, text=True)
    return built.stdout if built.returncode else ""


def suspects(mutant: Mutant, mutants: Sequence[Mutant], cases: dict[str, Case]) -> Iterator[list[Case]]:
    """Yields groups of cases, the most promising first; each case comes once."""
    catchers = read_catchers()
    left = sorted(cases.values(), key=lambda case: case.cost)
    same_file = [other for other in mutants if other.file == mutant.file]
    same_folder = [other for other in mutants if Path(other.file).parent == Path(mutant.file).parent]
    own, near, far = ({catchers[m.name] for m in group if m.name in catchers} for group in ([mutant], same_file, same_folder))
    files = [{name.partition(":")[0] + ":" for name in names} for names in (own, near, far)]
    for prefixes in (own, files[0], near, files[1], far, files[2], {""}):
        yield [case for case in left if case.name.startswith(tuple(prefixes))]
        left = [case for case in left if not case.name.startswith(tuple(prefixes))]


def catcher(groups: Iterator[list[Case]], unchanged: dict[str, Case], jobs: int) -> str | None:
    for group in groups:
        with ThreadPoolExecutor(jobs) as pool:
            for case, fails in zip(group, pool.map(Case.fails, group)):
                if fails and not (case.name in unchanged and unchanged[case.name].fails()):
                    pool.shutdown(cancel_futures=True)
                    return case.name
    return None


def examine(mutant: Mutant, mutants: Sequence[Mutant], options: argparse.Namespace) -> str | None:
    """Returns the case that catches the mutant, and prints the result."""
    tree = ROOT if options.in_place else COPY
    file = tree / mutant.file
    text = file.read_text()
    changed = mutant.applied_to(text)
    if changed is None:
        print(f"{mutant.name}: does not fit {mutant.file}")
        return None
    file.write_text(changed)
    try:
        if errors := build_errors(tree, options.jobs):
            print(f"{mutant.name}: does not build\n{errors}")
            return None
        cases = {name: case for name, case in cases_of(tree).items() if re.search(options.cases, name)}
        case = catcher(suspects(mutant, mutants, cases), {} if options.in_place else cases_of(ROOT), options.jobs)
    finally:
        file.write_text(text)
    print(f"{mutant.name}: " + (f"caught by {case}" if case else "SURVIVES"), flush=True)
    return case


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", default="", metavar="REGEX", help="mutants whose name or file matches")
    parser.add_argument("--new", action="store_true", help="mutants that no test is known to catch")
    parser.add_argument("--sample", type=int, metavar="N", help="N mutants, chosen by the commit and the files that changed")
    parser.add_argument("--cases", default="", metavar="REGEX", help="try only the cases whose name matches")
    parser.add_argument("--write", action="store_true", help="record the catching cases in caught.tsv")
    parser.add_argument("--in-place", action="store_true", help="change and restore this tree, not a copy (for CI)")
    parser.add_argument("--check", action="store_true", help="build nothing: check that each mutant fits the code")
    parser.add_argument("--jobs", type=int, default=1)
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    mutants = list(read_mutants())
    if options.check:
        diagnostics = list(stale(mutants))
        caught = len(read_catchers())
        print("\n".join(diagnostics) or f"mutants: all {len(mutants)} fit the code; a test is known to catch {caught} of them")
        return 1 if diagnostics else 0
    known = read_catchers() if options.new else {}
    chosen = [m for m in mutants if re.search(options.only, f"{m.name}\n{m.file}") and m.name not in known]
    if options.sample:
        chosen = sample(chosen, options.sample)
    if not options.in_place:
        update_copy()
    caught = 0
    # Mutants of one module follow each other, so that no other module is built again between them.
    for mutant in sorted(chosen, key=lambda m: m.file):
        case = examine(mutant, mutants, options)
        caught += case is not None
        if case and options.write:
            write_catchers(read_catchers() | {mutant.name: case})
    if options.in_place and (errors := build_errors(ROOT, options.jobs)):
        sys.exit(errors)
    print(f"mutants: {caught} of {len(chosen)} caught")
    return 0 if caught == len(chosen) else 1


if __name__ == "__main__":
    sys.exit(main())
