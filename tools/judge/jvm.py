# SPDX-License-Identifier: Apache-2.0
"""The client of driver/Driver.java: one JVM that compiles and runs many programs."""
import re
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from monitor import monitored
from source import APP, Lines, Program

NEW_FOLDER = "new"


class JudgeError(Exception):
    """The judge cannot do its work. This says nothing about heapsum."""


@dataclass(frozen=True)
class Fact:
    owner: str
    predicate: str
    condition: str

    def __str__(self) -> str:
        return f"{self.predicate} of {self.owner}: {self.condition}"


@dataclass(frozen=True)
class Failure:
    """An exception or a false clause that ended a call."""

    owner: str  # the class and the method that were entered first, as the JVM names them
    method: str
    overloads: int  # how many non-private methods of the class have this name
    thrown: str
    origin: str  # program, library, initialiser, clause, or result: a returned reference to a method of the JDK
    lines: tuple[int, ...]  # in the checked file: the innermost line of the program, or the false clauses

    def name(self) -> str:
        """Returns the method's name without the numbers that javac gives to lambdas and anonymous classes."""
        return re.sub(r"\$\d+", "$", f"{self.owner}.{self.method}")


@dataclass
class Observed:
    """The failures and the broken facts of some sequences, each with the number of a sequence that shows it."""

    failures: dict[Failure, int] = field(default_factory=dict)
    broken: dict[Fact, int] = field(default_factory=dict)
    unevaluated: set[Fact] = field(default_factory=set)
    calls: int = 0


@dataclass(frozen=True)
class Difference:
    """Calls after which a caller sees something else in the new version than in the old."""

    sequence: int
    calls_on_one_object: int | None  # if they are a constructor and calls on its object
    has_long_input: bool
    old: str
    new: str
    java: Lines


def build_driver(classes: Path) -> None:
    sources = sorted((Path(__file__).parent / "driver").glob("*.java"))
    done = subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-Xlint:all", "-Werror", "-d", classes, *sources],
                          capture_output=True, text=True)
    if done.returncode != 0:
        raise JudgeError(f"the driver does not compile:\n{done.stderr}")


def write_sources(folder: Path, files: dict[str, Lines]) -> list[Path]:
    for name, lines in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("\n".join(lines) + "\n")
    return [folder / name for name in files]


class Jvm:
    """Works on one program at a time, in its own folder."""

    def __init__(self, driver: Path, folder: Path) -> None:
        self.folder = folder
        self._compiled: dict[str, Program] = {}
        self._process = subprocess.Popen(
            ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-OmitStackTraceInFastThrow", "-Xmx512m", "-Xss512k",
             "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", driver, "driver.Driver"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def close(self) -> None:
        self._process.kill()
        self._process.communicate()

    def _ask(self, command: str, *fields: object, inside: str = "") -> list[list[str]]:
        assert self._process.stdin and self._process.stdout
        print(command, self.folder / inside / "classes", *fields, sep="\t", file=self._process.stdin, flush=True)
        replies = []
        while (line := self._process.stdout.readline()) != "end\n":
            if not line:
                raise JudgeError(f"the driver ended during '{command}'")
            replies.append(line.rstrip("\n").split("\t"))
        return replies

    def compile(self, program: Program, inside: str = "") -> str:
        """Makes the program the current one, or in NEW_FOLDER its new version. Returns javac's errors."""
        if self._compiled.pop(inside, None) != program:
            folder = self.folder / inside
            for part in ("source", "monitored", "classes"):
                shutil.rmtree(folder / part, ignore_errors=True)
            (folder / "classes").mkdir(parents=True)
            sources = write_sources(folder / "source", program.files)
            if program.has_contracts:
                sources = write_sources(folder / "monitored", {**program.files, APP: monitored(program.files[APP])})
            if errors := self._ask("compile", program.release, *sources, inside=inside):
                return "\n".join(reply[1] for reply in errors)
        self._compiled[inside] = program
        return ""

    def draw(self, seed: int, count: int) -> list[list[str]]:
        """Returns experiments on the JDK, as driver/JdkExperiments.java describes them."""
        return self._ask("draw", seed, count)

    def load(self, program: Program) -> None:
        if errors := self.compile(program):
            raise JudgeError(f"a generated program does not compile:\n{errors}")

    def begin(self, program: Program) -> None:
        """Loads a program, and forgets the files and the sequences of the one before."""
        shutil.rmtree(self.folder, ignore_errors=True)
        self._compiled.clear()
        self._ask("forget")
        self.load(program)

    def _observe(self, command: str, numbers: Sequence[int], facts: Sequence[Fact]) -> Observed:
        seen = Observed()
        for kind, *fields in self._ask(command, *numbers, *flattened(facts)):
            if kind == "failure":
                owner, method, overloads, thrown, origin, lines, sequence = fields
                where = tuple(map(int, filter(None, lines.split(","))))
                if origin != "clause":
                    where = where[:1]
                seen.failures.setdefault(Failure(owner, method, int(overloads), thrown, origin, where), int(sequence))
            elif kind == "broken":
                seen.broken[Fact(*fields[:3])] = int(fields[3])
            elif kind == "unevaluated":
                seen.unevaluated.add(Fact(*fields[:3]))
            else:
                seen.calls = int(fields[0])
        return seen

    def search(self, seed: int, sequences: int, facts: Sequence[Fact]) -> Observed:
        return self._observe("search", [seed, sequences], facts)

    def replay(self, sequence: int, facts: Sequence[Fact]) -> Observed:
        return self._observe("replay", [sequence], facts)

    def minimise(self, sequence: int, facts: Sequence[Fact]) -> Lines:
        return [reply[1] for reply in self._ask("minimise", sequence, *flattened(facts))]

    def _differences(self, command: str, *numbers: int) -> list[Difference]:
        replies = self._ask(command, self.folder / NEW_FOLDER / "classes", *numbers)
        return [Difference(int(sequence), None if calls == "-1" else int(calls), is_long == "true", old, new, java)
                for _, sequence, calls, is_long, old, new, *java in replies]

    def compare(self, seed: int, sequences: int) -> list[Difference]:
        return self._differences("compare", seed, sequences)

    def compare_again(self, sequence: int) -> list[Difference]:
        return self._differences("contrast", sequence)

    def confirm(self) -> str:
        """Runs p.Replay of the current program, and returns what it throws."""
        return "".join(reply[1] for reply in self._ask("confirm"))


def flattened(facts: Sequence[Fact]) -> list[str]:
    return [part for fact in facts for part in (fact.owner, fact.predicate, fact.condition)]
