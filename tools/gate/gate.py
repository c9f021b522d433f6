#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if heapsum answers worse than a release did. proofs-tests/gate/README.md has the rules."""
import argparse
import re
import subprocess
import sys
import tempfile
from collections import Counter, defaultdict
from collections.abc import Generator, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import cache
from pathlib import Path

from gate_costs import MEAN_FACTOR, ROWS_OF_MEAN, Cost, Meter, mean_growth
from gate_files import Entry, FormatError, Table, read_entries, read_table, write_entries, write_table
from gate_passes import measure, passes_in
from gate_rows import JARS, Row, lines_of, number_of
from gate_rules import RESULTS, Answer, is_new_success, judged, losses, shipped_losses
from gate_runs import Runner

ROOT = Path(__file__).resolve().parents[2]
TABLE, INTENDED, OPEN = (ROOT / "proofs-tests/gate" / name for name in ("answers.tsv", "intended.txt", "open.txt"))
WORKING_TREE = ""
CI_PARTS = 6
ROWS_BETWEEN_SAVES = 5
MEAN_COST = "mean cost of "


def git(*words: str) -> bytes:
    done = subprocess.run(["git", "-C", ROOT, *words], capture_output=True)
    if done.returncode:
        sys.exit(f"gate: error: git {' '.join(words)}: {done.stderr.decode().strip()}\n"
                 "  hint: the gate needs the commits of the releases; git fetch --unshallow completes a shallow clone")
    return done.stdout


def commit_of(revision: str) -> str:
    return git("rev-parse", "--verify", f"{revision}^{{commit}}").decode()[:8]


@cache
def position_of(release: str) -> int:
    return int(git("rev-list", "--count", release))


def oldest_first(answers: dict[str, Answer]) -> dict[str, Answer]:
    return {release: answers[release] for release in sorted(answers, key=position_of)}


def before(release: str, answers: dict[str, Answer]) -> dict[str, Answer]:
    return {other: answer for other, answer in answers.items() if position_of(other) < position_of(release)}


def tree_of(commit: str, scratch: Path) -> Path:
    if commit == WORKING_TREE:
        return ROOT
    subprocess.run(["tar", "-x", "-C", scratch], input=git("archive", f"--prefix={commit}/", commit), check=True)
    return scratch / commit


def part_of(name: str) -> int:
    return number_of(f"part {name}") % CI_PARTS


def chosen_rows(rows: Iterable[Row], options: argparse.Namespace) -> list[Row]:
    """CI takes all rows of the Javalite examples, and those of a part of the other programs."""
    part = part_of(commit_of("HEAD"))

    def is_in_ci(row: Row) -> bool:
        return (not row.is_java and row.programs[0].startswith("examples/")) or part_of(row.programs[0]) == part

    chosen = sorted(row for row in rows if re.search(options.only, row.line) and (not options.ci or is_in_ci(row)))
    for jar in sorted({row.programs[0] for row in chosen if row.programs[0].startswith(JARS)}):
        if not Path(jar).exists():
            print(f"gate: warning: the rows of {jar} are left out, because it is not installed")
            chosen = [row for row in chosen if row.programs[0] != jar]
    return chosen or sys.exit("gate: error: no row is chosen")


def answers_to(released: Table, runner: Runner, jobs: int) -> Generator[tuple[Row, Answer], None, None]:
    pool = ThreadPoolExecutor(jobs)
    try:
        yield from zip(released, pool.map(lambda row: runner.answer(row, released[row].values()), released))
    finally:
        pool.shutdown(cancel_futures=True)


def record(table: Table, release: str, runner: Runner, options: argparse.Namespace) -> None:
    missing = {row: before(release, table[row]) for row in chosen_rows(table, options) if release not in table[row]}
    with closing(answers_to(missing, runner, options.jobs)) as answers:
        for count, (row, answer) in enumerate(answers, 1):
            table[row] = oldest_first(table[row] | {release: answer})
            if count % ROWS_BETWEEN_SAVES == 0 or count == len(missing):
                write_table(TABLE, table)
    print(f"gate: {release} has answered {sum(release in answers for answers in table.values())} of {len(table)} rows")


class Report:
    """Judges answers by the lists of exceptions, and prints what needs attention."""

    def __init__(self, runner: Runner | None) -> None:
        self.runner = runner
        self.intended, self.open = read_entries(INTENDED), read_entries(OPEN)
        self.repaired: set[tuple[str, str]] = set()
        self.rows: Counter[str] = Counter()
        self.costs: defaultdict[tuple[str, str], list[tuple[Cost, Cost]]] = defaultdict(list)  # by command and release

    def say(self, kind: str, line: str, remarks: Sequence[str]) -> None:
        if remarks:
            self.rows[kind] += 1
            print(f"{kind}: {line}", *remarks, sep="\n  ", flush=True)

    def check_lists(self, table: Table) -> None:
        shipped = {row.line: shipped_losses(row, answers) for row, answers in table.items()}
        for entry in self.intended:
            if entry.line not in shipped and not entry.line.startswith(MEAN_COST):
                self.say("error", entry.line, [f"{INTENDED.name} names this row, but the table does not"])
        for entry in self.open:
            if entry.loss not in shipped.get(entry.line, ()):
                self.say("error", entry.line, [f"{OPEN.name} may list only losses of the last release: {entry.loss}"])

    def refuted_on_jvm(self, row: Row, answer: Answer) -> Iterator[tuple[str, str]]:
        if self.runner is None:
            self.say("review", row.line, ["a new exit code 0"])
        elif (failures := self.runner.failures_on_jvm(row)) is None:
            yield "not tried on a JVM", "a new exit code 0"
        else:
            self.say("review", row.line, [f"a new exit code 0; failures on a JVM: {', '.join(failures.values()) or 'none'}"])
            yield from ((f"a JVM refutes: {fact}", failure) for fact, failure in failures.items() if fact in answer.facts)

    def add(self, row: Row, released: dict[str, Answer], answer: Answer) -> None:
        def listed(entries: list[Entry]) -> list[str]:
            return [entry.loss for entry in entries if entry.line == row.line]

        found = losses(row, released, answer)
        if is_new_success(row, released.values(), answer):
            found |= self.refuted_on_jvm(row, answer)
        judgement = judged(found, listed(self.intended), listed(self.open))
        self.rows["all"] += 1
        self.say("error", row.line, judgement.failures)
        self.say("open", row.line, judgement.still_open)
        self.say("repaired", row.line, judgement.repaired)
        self.repaired |= {(row.line, loss) for loss in judgement.repaired}
        for release, old in list(released.items())[-1:]:
            if old.cost and answer.cost and old.end in RESULTS:
                self.costs[row.command, release].append((old.cost, answer.cost))

    def judge_means(self) -> None:
        """Compares the rows of each command with the last release that has answered them."""
        for (command, release), pairs in sorted(self.costs.items()):
            if len(pairs) < ROWS_OF_MEAN:
                continue
            growth = mean_growth(pairs)
            listed = [float(factor[1]) for entry in self.intended if entry.line == MEAN_COST + command
                      if (factor := re.fullmatch(rf"(\d+\.\d+) times that of {release}", entry.loss))]
            figure = f"{growth:.2f} times that of {release}"
            if growth >= MEAN_FACTOR * max(listed, default=1):
                self.say("error", MEAN_COST + command, [f"{figure} ({len(pairs)} rows)"])
            else:
                print(f"gate: {MEAN_COST}{command}: {figure} ({len(pairs)} rows)")

    def drop_repaired(self) -> None:
        write_entries(OPEN, [entry for entry in self.open if (entry.line, entry.loss) not in self.repaired])
        self.repaired.clear()

    def conclude(self) -> int:
        self.judge_means()
        print(f"gate: {self.rows['all']} rows; {self.rows['error']} fail, {self.rows['open']} have an open regression, "
              f"and {self.rows['review']} are for review")
        if self.repaired:
            print(f"gate: error: {OPEN.name} lists losses that are repaired\n  hint: ./dev gate --drop-repaired removes them")
        return 1 if self.rows["error"] or self.repaired else 0


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, default=ROOT / "build/release/heapsum")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--ci", action="store_true", help="the Javalite examples, and a part of the rest that the commit chooses")
    parser.add_argument("--only", default="", metavar="REGEX", help="the rows whose command line matches")
    action = parser.add_mutually_exclusive_group()
    action.add_argument("--record", nargs=2, metavar=("COMMIT", "BINARY"), help="add a release's rows and its missing answers")
    action.add_argument("--stored", metavar="COMMIT", help="run nothing: judge a release's answers by the earlier ones")
    action.add_argument("--drop-repaired", action="store_true", help=f"also remove the repaired losses from {OPEN.name}")
    action.add_argument("--without", nargs="+", metavar="PASS", choices=passes_in(ROOT),
                        help="print what is lost without each of these passes, and the ratio of costs: %(choices)s")
    return parser.parse_args()


def judge_stored(table: Table, options: argparse.Namespace) -> int:
    release, report = commit_of(options.stored), Report(None)
    for row in chosen_rows((row for row in table if release in table[row]), options):
        report.add(row, before(release, table[row]), table[row][release])
    return report.conclude()


def judge_binary(table: Table, runner: Runner, options: argparse.Namespace) -> int:
    report = Report(runner)
    report.check_lists(table)
    with closing(answers_to({row: table[row] for row in chosen_rows(table, options)}, runner, options.jobs)) as answers:
        for row, answer in answers:
            report.add(row, table[row], answer)
    if options.drop_repaired:
        report.drop_repaired()
    return report.conclude()


def main() -> int:
    options = parse_options()
    table = {row: oldest_first(answers) for row, answers in read_table(TABLE).items()}
    if options.stored:
        return judge_stored(table, options)
    commit, binary = (commit_of(options.record[0]), Path(options.record[1])) if options.record else (WORKING_TREE, options.binary)
    with tempfile.TemporaryDirectory() as scratch:
        trees = {inputs: tree_of(inputs, Path(scratch)) for inputs in {commit, *(row.inputs for row in table)}}
        table |= {Row(line, commit): {} for line in set(lines_of(trees[commit])) - {row.line for row in table}}
        runner = Runner(binary.resolve(), trees, Meter(Path(scratch)))
        if options.without:
            measure(options.without, chosen_rows(table, options), runner, options.jobs)
            return 0
        if not options.record:
            return judge_binary(table, runner, options)
        record(table, commit, runner, options)
        return 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except FormatError as error:
        sys.exit(str(error))
    except OSError as error:
        sys.exit(f"gate: error: {error}")
