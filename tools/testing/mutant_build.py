# SPDX-License-Identifier: Apache-2.0
"""Builds the tests with faults: a copy of the tree with all switches, and one more build for each fault without a switch."""
import io
import subprocess
import tarfile
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from mutant_cases import Case, cases_of
from mutant_list import ROOT, Mutant, git
from mutant_switch import label_of, with_switches

COPY = ROOT / "build/mutants/tree"
BUILD = "build/release"


class BuildError(Exception):
    """Holds the output of the build."""


@dataclass(frozen=True)
class Source:
    content: bytes
    mode: int


def read_sources(commit: str | None) -> dict[str, Source]:
    """Returns the files of a commit, or those of the working tree."""
    if commit is None:
        names = git("ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        return {name: Source(file.read_bytes(), file.stat().st_mode) for name in names if (file := ROOT / name).is_file()}
    packed = subprocess.run(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE, check=True).stdout
    with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
        return {entry.name: Source(data.read(), entry.mode) for entry in archive if (data := archive.extractfile(entry))}


def update_copy(sources: dict[str, Source]) -> None:
    """Unchanged files keep their time, so that what was built from them stays valid."""
    for old in [file for file in COPY.rglob("*") if file.is_file() and not file.is_relative_to(COPY / "build")]:
        if str(old.relative_to(COPY)) not in sources:
            old.unlink()
    for name, source in sources.items():
        copy = COPY / name
        if not copy.exists() or copy.read_bytes() != source.content:
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(source.content)
            copy.chmod(source.mode)


class Build:
    """The tests of a tree. It holds at most one fault that has no switch."""

    def __init__(self, tree: Path, sources: dict[str, Source], jobs: int) -> None:
        self.tree = tree
        self.sources = sources
        self.jobs = jobs
        self.switched: set[Mutant] = set()
        self.replaced: dict[Path, bytes] = {}

    def run(self, *command: str) -> None:
        done = subprocess.run(command, cwd=self.tree, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace")
        if done.returncode:
            raise BuildError(done.stdout)

    def compile(self) -> None:
        self.run("ninja", "-C", BUILD, f"-j{self.jobs}", "-k0", "--quiet", "tests")

    def cases(self) -> list[Case]:
        return cases_of(self.tree / BUILD / "tests")

    def faulty_text(self, mutant: Mutant) -> str | None:
        source = self.sources.get(mutant.file)
        return mutant.applied_to(source.content.decode()) if source else None

    def add_switches(self, mutants: Sequence[Mutant]) -> None:
        """Writes and builds the copy. A mutant whose copy of a body does not compile loses its switch."""
        sources = dict(self.sources)
        self.switched = set()
        for name in {mutant.file for mutant in mutants} & sources.keys():
            text, switched = with_switches(sources[name].content.decode(), [m for m in mutants if m.file == name])
            sources[name] = replace(sources[name], content=text.encode())
            self.switched.update(switched)
        update_copy(sources)
        self.run("cmake", "--preset", "test", f"-DCMAKE_PROJECT_INCLUDE={Path(__file__).resolve().with_suffix('.cmake')}")
        try:
            self.compile()
        except BuildError as error:
            broken = [mutant for mutant in mutants if label_of(mutant) in str(error)]
            if not broken:
                raise
            for mutant in broken:
                print(f"{mutant.name}: does not compile with a switch", flush=True)
            self.add_switches([mutant for mutant in mutants if mutant not in broken])

    def insert(self, mutant: Mutant) -> None:
        """Compiles the fault in, unless it has a switch."""
        if mutant not in self.switched and not self.replaced and (text := self.faulty_text(mutant)) is not None:
            file = self.tree / mutant.file
            self.replaced[file] = file.read_bytes()
            file.write_text(text)
            self.compile()

    def restore(self) -> None:
        if self.replaced:
            file, content = self.replaced.popitem()
            file.write_bytes(content)
            self.compile()
