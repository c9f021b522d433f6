# SPDX-License-Identifier: Apache-2.0
"""The programs of the crash sweep: generated projects, classes of Debian's jars, and Java sources in folders."""
import random
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from zipfile import ZipFile

from java_idioms import everyday_class
from java_projects import project

JARS = [Path("/usr/share/java") / name for name in ("commons-lang3.jar", "commons-collections4.jar", "guava.jar")]
CLASS_BYTES = range(1_000, 12_000)
# heapsum runs the code that it checks, so no subject may lead to the network or to a process.
REACHES_OUTSIDE = re.compile(rb"java[./]net|nio[./]channels|Socket|ProcessBuilder|\bProcess\b|\bRuntime\b")
SOURCE_EDITS = [("++;", "--;"), (" + 1", " + 2"), (" > ", " >= "), (" == ", " != "), (" != ", " == ")]
# A read of a field or a call, and then ifeq, ifne, ifnull or ifnonnull.
JUMP = re.compile(rb"(?<=[\xb4\xb6\xb8]\x00.)[\x99\x9a\xc6\xc7](?=\x00)", re.DOTALL)
NEGATED = bytes.maketrans(b"\x99\x9a\xc6\xc7", b"\x9a\x99\xc7\xc6")


@dataclass(frozen=True)
class Subject:
    name: str
    write: Callable[[Path], None]  # writes the program below `old` in a folder, and an edited version below `new`
    path: str = ""  # of the program below these
    options: tuple[str, ...] = ()
    must_be_read: bool = True  # a folder of tests may be bad input


def write_sources(files: dict[str, bytes], preferred: str, folder: Path) -> None:
    """The new version has one edit, if possible in the preferred file."""
    edits = ((name, files[name].replace(old.encode(), new.encode(), 1))
             for name in sorted(files, key=lambda name: name != preferred) for old, new in SOURCE_EDITS)
    edited: dict[str, bytes] = next(({name: text} for name, text in edits if text != files[name]), {})
    for version, texts in {"old": files, "new": files | edited}.items():
        for name, text in texts.items():
            (folder / version / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / version / name).write_bytes(text)


def generated_subjects(first: int, count: int) -> Iterator[Subject]:
    for seed in range(first, first + count):
        files = {name: text.encode() for name, text in project(seed).items()}
        yield Subject(f"project {seed}", partial(write_sources, files, list(files)[seed % len(files)]))


def everyday_subjects(first: int, count: int) -> Iterator[Subject]:
    for seed in range(first, first + count):
        files = {name: text.encode() for name, text in everyday_class(seed).items()}
        yield Subject(f"class {seed}", partial(write_sources, files, "Main.java"), "Main.java")


@cache
def classes_of(jar: Path) -> dict[bytes, bytes]:
    with ZipFile(jar) as archive:
        return {name.removesuffix(".class").encode(): archive.read(name)
                for name in archive.namelist() if name.endswith(".class")}


@cache
def harmless_classes(jar: Path) -> set[bytes]:
    """Returns the classes that do not reach outside, directly or through the classes of the jar that they name."""
    classes = classes_of(jar)
    named = {name: set(re.findall(rb"(?:org|com)/[\w/$]+", code)) for name, code in classes.items()}
    left_out = {name for name, code in classes.items() if REACHES_OUTSIDE.search(code)}
    while more := {name for name in classes.keys() - left_out if named[name] & left_out}:
        left_out |= more
    return classes.keys() - left_out


def write_jars(jar: Path, edited: bytes, folder: Path) -> None:
    """The jars lack the classes that reach outside. In the new one, a jump of one class is negated."""
    for version in ("old", "new"):
        (folder / version).mkdir()
        with ZipFile(folder / version / jar.name, "w") as archive:
            for name in sorted(harmless_classes(jar)):
                code = classes_of(jar)[name]
                if (version, name) == ("new", edited):
                    code = JUMP.sub(lambda jump: jump[0].translate(NEGATED), code, count=1)
                archive.writestr(f"{name.decode()}.class", code)


def jar_subjects(seed: int, count: int) -> Iterator[Subject]:
    """The jars take turns. Each class has a branch."""
    chosen = []
    for jar in JARS:
        names = sorted(name for name in harmless_classes(jar) if b"$" not in name
                       and len(classes_of(jar)[name]) in CLASS_BYTES and JUMP.search(classes_of(jar)[name]))
        random.Random(seed).shuffle(names)
        chosen += [(position, jar, name) for position, name in enumerate(names)]
    for _, jar, name in sorted(chosen)[:count]:
        dotted = name.decode().replace("/", ".")
        yield Subject(dotted, partial(write_jars, jar, name), jar.name, ("--include", dotted), must_be_read=False)


def source_subjects(roots: Sequence[Path]) -> Iterator[Subject]:
    """Yields each folder that has Java sources, and each source without a package."""
    for root in roots:
        for folder in sorted({file.parent for file in root.rglob("*.java")}):
            texts = {file.name: file.read_bytes() for file in sorted(folder.iterdir()) if file.suffix in {".java", ".jml"}}
            files = {name: text for name, text in texts.items() if not REACHES_OUTSIDE.search(text)}
            shown = folder.relative_to(root.parent)
            if len(files) > 1 or any(re.search(rb"^package ", text, re.MULTILINE) for text in files.values()):
                yield Subject(f"{shown}/", partial(write_sources, files, ""), must_be_read=False)
            for name, text in files.items():
                if name.endswith(".java") and not re.search(rb"^package ", text, re.MULTILINE):
                    yield Subject(f"{shown}/{name}", partial(write_sources, files, name), name, must_be_read=False)
