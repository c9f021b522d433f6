# SPDX-License-Identifier: Apache-2.0
"""The commands that lint Java: checkstyle, and javac with the sources and options that each program is compiled with."""
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MODELS = ROOT / "src/models"
HELPER = ROOT / "src/jvm/helper"
JAVAC = ["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-encoding", "UTF-8", "-proc:none", "-implicit:none",
         "-Xlint:all", "-Werror"]


@dataclass(frozen=True)
class Program:
    """The files of these folders are compiled together."""

    folders: tuple[Path, ...]
    options: tuple[str, ...] = ()


def is_ours(file: Path) -> bool:
    """Other Java files are inputs of heapsum, or its stored outputs."""
    is_input = any(file.is_relative_to(ROOT / folder) for folder in ("examples", "proofs-tests"))
    return file.name.endswith("Judge.java" if is_input else ".java")


def java_release() -> int:
    version = subprocess.run(["javac", "--version"], capture_output=True, text=True, check=True).stdout
    return int(version.split()[1].split(".")[0].split("-")[0])


def helper(release: int) -> Program:
    """The replay helper has two variants, and a JDK compiles only one (src/jvm/helper.cpp)."""
    folders = (HELPER, HELPER / "fuzzing", HELPER / ("classfile" if release >= 24 else "asm"))
    exports = () if release >= 24 else ("--add-exports", "java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED")
    return Program(folders, ("-sourcepath", ":".join(map(str, folders)), *exports))


def models(files: Sequence[Path]) -> Program:
    """The models, and the tests that lie in a package of the JDK, are compiled as part of java.base."""
    folders = {file.parent for file in files if file.is_relative_to(MODELS) or file.parent.match("java/lang")}
    roots = {MODELS / "required", MODELS / "faster"} | {one.parents[1] for one in folders if not one.is_relative_to(MODELS)}
    return Program(tuple(sorted(folders)), ("--patch-module", "java.base=" + ":".join(map(str, sorted(roots)))))


def programs(files: Sequence[Path]) -> list[Program]:
    joined = [models(files), helper(java_release())]
    others = {file.parent for file in files if not file.is_relative_to(HELPER)} - set(joined[0].folders)
    return joined + [Program((folder,)) for folder in sorted(others)]


def java_commands(chosen: Sequence[Path], new: Sequence[Path], build: Path) -> list[list[str]]:
    """javac gets all new files of each program that has a chosen one. It reads older files without checking them."""
    if not chosen:
        return []
    commands = [["checkstyle", "-c", f"{ROOT}/.checkstyle.xml", *map(str, chosen)]]
    for number, program in enumerate(programs(new)):
        sources = [file for file in new if file.parent in program.folders]
        if set(sources) & set(chosen):
            commands.append([*JAVAC, *program.options, "-d", f"{build}/classes/{number}", *map(str, sources)])
    return commands
