# SPDX-License-Identifier: Apache-2.0
"""The mutants of proofs-tests/mutants: their faults, the case that catches each, and a sample of them."""
import random
import re
import subprocess
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FAULTS = ROOT / "proofs-tests/mutants/mutants.txt"
CATCHERS = ROOT / "proofs-tests/mutants/caught.tsv"
RECENT_COMMITS = 20
HEADING = """\
# A mutant, the case or test file that catches it, the commit at which that was seen (+: with uncommitted changes), and `full`
# if the case needs its full sample. ./dev mutants --write updates this.
"""


@dataclass(frozen=True)
class Mutant:
    name: str
    file: str
    old: str
    new: str
    needs_own_build: bool

    def applied_to(self, text: str) -> str | None:
        """Returns the text with the fault, or None if the old code is not there. Line breaks do not matter."""
        pattern = r"\s+".join(re.escape(word) for word in self.old.split())
        changed, count = re.subn(pattern, lambda _: self.new.strip(), text, count=1)
        return changed if count else None


class Sample(Enum):
    DEFAULT = ""
    FULL = "full"


@dataclass(frozen=True)
class Row:
    case: str  # a CTest case, or FILE: for some case of that test file
    commit: str
    sample: Sample


def git(*words: str) -> str:
    return subprocess.run(["git", "-C", ROOT, *words], capture_output=True, text=True, check=True).stdout


def read_mutants() -> Iterator[Mutant]:
    for block in FAULTS.read_text().split("\n\n"):
        lines = [line for line in block.splitlines() if line and not line.startswith("#")]
        if lines:
            old, new = ("\n".join(line[2:] for line in lines[2:] if line.startswith(sign)) for sign in "-+")
            yield Mutant(lines[0], lines[1].removeprefix("@ "), old, new, "! own build" in lines)


def read_rows() -> dict[str, Row]:
    rows = {}
    for number, line in enumerate(CATCHERS.read_text().splitlines(), 1):
        if fields := re.fullmatch(r"([^#\t][^\t]*)\t([^\t]+)\t([0-9a-f]{7,40}\+?)(?:\t(full))?", line):
            rows[fields[1]] = Row(fields[2], fields[3], Sample(fields[4] or ""))
        elif not line.startswith("#"):
            sys.exit(f"{CATCHERS.relative_to(ROOT)}:{number}: error: expected a mutant, a case and a commit, separated by tabs")
    return rows


def read_catchers() -> dict[str, str]:
    return {name: row.case for name, row in read_rows().items()}


def write_rows(rows: dict[str, Row]) -> None:
    lines = ("\t".join([mutant.name, row.case, row.commit, row.sample.value]).rstrip() + "\n"
             for mutant in read_mutants() if (row := rows.get(mutant.name)))
    CATCHERS.write_text(HEADING + "".join(lines))


def sample(mutants: Sequence[Mutant], count: int) -> list[Mutant]:
    """Draws half from the files that recent commits changed, and half from all. The commit is the seed.

    Left to the full run are faults in public headers, which rebuild most of the tree, and those without a known test.
    """
    changed = set(git("log", f"-{RECENT_COMMITS}", "--name-only", "--format=").splitlines())
    catchers = read_catchers()
    pool = [mutant for mutant in mutants if mutant.name in catchers and not mutant.file.startswith("include/")]
    random.Random(git("rev-parse", "HEAD")).shuffle(pool)
    near = [mutant for mutant in pool if mutant.file in changed][:(count + 1) // 2]
    return near + [mutant for mutant in pool if mutant not in near][:count - len(near)]
