# SPDX-License-Identifier: Apache-2.0
"""The ways in which a user can ask about one program, and the failures that each of them covers."""
import random
import re
import shutil
from dataclasses import dataclass
from pathlib import Path

from jvm import Failure
from source import APP, Program

# A target is a path in the folder of a compiled program, or a name on its class path.
CLASS_FILE, SOURCE_FILE, CLASS_NAME = "classes/p/App.class", f"source/{APP}", "p.App"
CLASSES, SOURCES, JAR = "classes", "source", "app.jar"
# The classes that are not in App's file.
ELSEWHERE = re.compile(r"\bq\.|\bPeer")
PROPERTIES = {
    "NullPointerException": "null", "ArithmeticException": "division", "ArrayIndexOutOfBoundsException": "bounds",
    "NegativeArraySizeException": "bounds", "ClassCastException": "cast", "ArrayStoreException": "cast",
    "AssertionError": "assertion", "assert": "assertion", "precondition": "contract", "postcondition or invariant": "contract",
}


def properties_of(failure: Failure) -> set[str]:
    """Returns the names that `--property` needs to cover the failure. The JDK also throws the JVM's exceptions itself."""
    if failure.origin == "initialiser":
        return {*PROPERTIES.values(), "exception"}
    own = PROPERTIES.get(failure.thrown.removeprefix("java.lang."), "exception")
    return {own} if failure.origin in ("program", "clause") else {own, "exception"}


def is_whole(target: str) -> bool:
    return target in (CLASSES, SOURCES, JAR)


def prepare(target: str, folder: Path) -> None:
    if target == JAR:
        Path(shutil.make_archive(str(folder / "app"), "zip", folder / CLASSES)).rename(folder / JAR)


@dataclass(frozen=True)
class Request:
    """The arguments of `heapsum check`."""

    target: str
    selection: tuple[str, ...] = ()
    method: str = ""  # one that the selection includes
    properties: tuple[str, ...] = ()
    included: str = ""  # the name of the methods that the program's own options select

    def arguments(self) -> list[str]:
        return [self.target, *(["-cp", CLASSES] if self.target == CLASS_NAME else []), *self.selection,
                *(["--property", ",".join(self.properties)] if self.properties else [])]

    def covers(self, failure: Failure) -> bool:
        return ((is_whole(self.target) or not ELSEWHERE.search(failure.owner)) and self.method in ("", failure.name())
                and self.included in ("", failure.method)
                and (not self.properties or properties_of(failure) <= set(self.properties)))


def random_target(program: Program, choices: random.Random) -> str:
    """Sources are rare unless they have JML, because heapsum has to start javac for them."""
    if program.has_jml() or choices.random() < (0.2 if len(program.files) > 1 else 0.03):
        return choices.choice([SOURCE_FILE, SOURCE_FILE, SOURCES])
    return choices.choice([CLASS_FILE, CLASS_FILE, CLASSES, JAR])


def narrowed(target: str, failures: list[Failure], choices: random.Random) -> list[Request]:
    """Returns requests that leave out much of the target, but not one of its failures."""
    named = [one for one in failures if Request(target).covers(one) and one.overloads == 1
             and re.fullmatch(r"[a-z]+\d+", one.method) and not re.search(r"\$\d", one.owner)]
    requests = []
    for failure in choices.sample(named, min(len(named), 2)):
        owner, method = failure.owner, failure.method
        selection = choices.choice([("--entry", f"{owner}.{method}"), ("--entry", f"{owner}.{method}"), ("--class", owner),
                                    ("--include", method), ("--include", f"{re.split(r'[.$]', owner)[-1]}.{method}")])
        properties = sorted(properties_of(failure)) if choices.random() < 0.6 else []
        is_named = target == CLASS_FILE and owner == CLASS_NAME and choices.random() < 0.3
        requests.append(Request(CLASS_NAME if is_named else target, selection, failure.name(), tuple(properties)))
    return requests
