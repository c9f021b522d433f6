# SPDX-License-Identifier: Apache-2.0
"""The mutants of proofs-tests/mutants: their faults, the case that catches each, and the sample that CI runs."""
import random
import re
import subprocess
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FAULTS = ROOT / "proofs-tests/mutants/mutants.txt"
CATCHERS = ROOT / "proofs-tests/mutants/caught.tsv"
RECENT_COMMITS = 20


@dataclass(frozen=True)
class Mutant:
    name: str
    file: str
    old: str
    new: str

    def applied_to(self, text: str) -> str | None:
        """Returns the text with the fault, or None if the old code is not there. Line breaks do not matter."""
        pattern = r"\s+".join(re.escape(word) for word in self.old.split())
        changed, count = re.subn(pattern, lambda _: self.new.strip(), text, count=1)
        return changed if count else None


def read_mutants() -> Iterator[Mutant]:
    for block in FAULTS.read_text().split("\n\n"):
        lines = [line for line in block.splitlines() if line and not line.startswith("#")]
        if lines:
            old, new = ("\n".join(line[2:] for line in lines[2:] if line.startswith(sign)) for sign in "-+")
            yield Mutant(lines[0], lines[1].removeprefix("@ "), old, new)


def read_catchers() -> dict[str, str]:
    """Maps a mutant's name to a CTest case, or to FILE: where any case of that test file may catch it."""
    rows = (line.split("\t") for line in CATCHERS.read_text().splitlines() if not line.startswith("#"))
    return {name: case for name, case in rows}


def write_catchers(catchers: dict[str, str]) -> None:
    rows = "".join(f"{mutant.name}\t{catchers[mutant.name]}\n" for mutant in read_mutants() if mutant.name in catchers)
    CATCHERS.write_text("# A mutant, and the case or test file that catches it. ./dev mutants --write updates this.\n" + rows)


def stale(mutants: Sequence[Mutant]) -> Iterator[str]:
    """Yields a diagnostic for each mutant that no longer fits the code or whose catching test is gone."""
    catchers = read_catchers()
    test_files = {file.stem for file in (ROOT / "proofs-tests").rglob("*_test.cpp")}
    for mutant in mutants:
        file = ROOT / mutant.file
        if not file.exists() or mutant.applied_to(file.read_text()) is None:
            yield f"{FAULTS.relative_to(ROOT)}: error: '{mutant.name}' does not fit {mutant.file}"
        if mutant.name in catchers and catchers[mutant.name].partition(":")[0] not in test_files:
            yield f"{CATCHERS.relative_to(ROOT)}: error: the test that caught '{mutant.name}' is gone"


def sample(mutants: Sequence[Mutant], count: int) -> list[Mutant]:
    """Draws half from the files that recent commits changed, and half from all. The commit is the seed.

    Left to the full run are faults in public headers, which rebuild most of the tree, and those without a known test.
    """
    def git(*words: str) -> str:
        return subprocess.run(["git", "-C", ROOT, *words], capture_output=True, text=True, check=True).stdout

    changed = set(git("log", f"-{RECENT_COMMITS}", "--name-only", "--format=").splitlines())
    catchers = read_catchers()
    pool = [mutant for mutant in mutants if mutant.name in catchers and not mutant.file.startswith("include/")]
    random.Random(git("rev-parse", "HEAD")).shuffle(pool)
    near = [mutant for mutant in pool if mutant.file in changed][:(count + 1) // 2]
    return near + [mutant for mutant in pool if mutant not in near][:count - len(near)]
