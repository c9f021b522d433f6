# SPDX-License-Identifier: Apache-2.0
"""Java source under construction. Each statement is one line, and indentation shows the nesting: the shrinker relies on both."""
import random
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TypeVar

T = TypeVar("T")
Lines = list[str]

APP = "p/App.java"
IMPORTS = ["import java.util.*;", "import java.util.concurrent.atomic.*;", "import java.util.function.*;"]


@dataclass(frozen=True)
class Program:
    """Source files by path. heapsum checks the classes of APP."""

    files: dict[str, Lines]
    release: int = 17
    has_contracts: bool = False  # that the driver has to evaluate
    options: tuple[str, ...] = ()  # of `check`
    is_shallow: bool = False  # no method follows more than four references, or iterates more than four times

    def has_jml(self) -> bool:
        return any("//@" in line for line in self.files[APP])


def block(head: str, body: Sequence[str], tail: str = "}") -> Lines:
    return [f"{head} {{".lstrip(), *("  " + line for line in body), tail]


def depth_of(line: str) -> int:
    return len(line) - len(line.lstrip())


@dataclass
class JavaClass:
    name: str  # as all of package p can write it
    head: str
    members: list["Lines | JavaClass"] = field(default_factory=list)

    def add(self, *lines: str) -> None:
        self.members.append(list(lines))

    def lines(self) -> Lines:
        return block(self.head, [line for one in self.members for line in (one if isinstance(one, list) else one.lines())])


class Builder:
    """The classes of one program, with its source of random choices and of fresh names."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.release = 8 if self.chance(0.2) else 17
        self.app = JavaClass("App", "public class App")
        self.top_level = [self.app]
        self.other_files: dict[str, JavaClass] = {}
        self._names = 0

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def pick(self, choices: Sequence[T]) -> T:
        return self.random.choice(choices)

    def fresh(self, stem: str) -> str:
        self._names += 1
        return f"{stem}{self._names}"

    def declare(self, stem: str, kind: str = "class", rest: str = "", inside: JavaClass | None = None) -> JavaClass:
        """Adds a class to the checked file. `kind` has its modifiers, and `rest` follows its name."""
        if inside is None and self.chance(0.25):
            return self.declare_top_level(stem, kind, rest)
        name, outer = self.fresh(stem), inside or self.app
        made = JavaClass(f"{outer.name}.{name}", f"static {kind} {name}{rest}")
        outer.members.append(made)
        return made

    def declare_top_level(self, stem: str, kind: str = "class", rest: str = "") -> JavaClass:
        name = self.fresh(stem)
        self.top_level.append(JavaClass(name, f"{kind} {name}{rest}"))
        return self.top_level[-1]

    def declare_elsewhere(self, package: str, stem: str) -> JavaClass:
        """Adds a public class in a file of its own."""
        name = self.fresh(stem)
        made = JavaClass(name if package == "p" else f"{package}.{name}", f"public class {name}")
        self.other_files[f"{package}/{name}.java"] = made
        return made

    def fill(self, template: str, **parts: str) -> str:
        """Replaces each #x by its part, and #n by a fresh name."""
        pieces = template.split("#")
        parts["n"] = self.fresh("x") if "#n" in template else ""
        return pieces[0] + "".join(parts.get(piece[0], "#" + piece[0]) + piece[1:] for piece in pieces[1:])

    def program(self) -> Program:
        files = {APP: ["package p;", *IMPORTS, *(line for one in self.top_level for line in one.lines())]}
        for path, one in self.other_files.items():
            files[path] = [f"package {path[0]};", *IMPORTS, *one.lines()]
        return Program(files, self.release)


def simple(name: str) -> str:
    return name.rpartition(".")[2]
