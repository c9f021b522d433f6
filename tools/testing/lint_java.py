# SPDX-License-Identifier: Apache-2.0
"""The commands that lint Java: checkstyle, and javac with the sources and options that each program is compiled with."""
import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# These patch the module java.base.
JAVA_BASE = [ROOT / "src/java/models/required", ROOT / "src/java/models/faster", ROOT / "proofs-tests/java/library"]
HELPER = ROOT / "src/java/jvm/helper"
LIBRARY = ROOT / "src/java/projects/library"  # its classes use Any, which is in no folder of its package
# The tests' own programs, with javac's options for each. All other Java in proofs-tests is input or stored output.
TEST_PROGRAMS: dict[Path, tuple[str, ...]] = {
    ROOT / "proofs-tests/java/analysis": ("-sourcepath", f"{ROOT}/proofs-tests/java/input_classes", "--add-exports",
                                          "java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED"),
    ROOT / "proofs-tests/bench/any-size/judge": (),
    ROOT / "proofs-tests/bench/contents/judge": ("-sourcepath", f"{ROOT}/proofs-tests/bench/any-size/judge"),
    ROOT / "proofs-tests/cli/ownership": (),
    ROOT / "proofs-tests/java/input_classes": (),
    ROOT / "proofs-tests/java/library/java/lang": (),
    ROOT / "proofs-tests/java/models/sequences": (),
    ROOT / "proofs-tests/java/models/abstract/heapsum/models": ("-sourcepath", f"{ROOT}/src/java/models/abstract"),
}
SEALING = re.compile(r"\b(?:non-)?sealed(?=[\s\w]*\b(?:class|interface)\b)|\bpermits\s+[\w.]+(?:,\s*[\w.]+)*(?=\s*\{)")
JAVAC = ["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-encoding", "UTF-8", "-proc:none", "-implicit:none",
         "-Xlint:all", "-Werror"]


@dataclass(frozen=True)
class Program:
    """The files of these folders are compiled together."""

    folders: tuple[Path, ...]
    options: tuple[str, ...] = ()


def is_ours(file: Path) -> bool:
    is_input = any(file.is_relative_to(ROOT / folder) for folder in ("examples", "proofs-tests"))
    return file.suffix == ".java" and (not is_input or file.parent in TEST_PROGRAMS)


def java_release() -> int:
    version = subprocess.run(["javac", "--version"], capture_output=True, text=True, check=True).stdout
    return int(version.split()[1].split(".")[0].split("-")[0])


def helper(release: int) -> Program:
    """The replay helper has two variants, and a JDK compiles only one (src/java/jvm/helper.cpp)."""
    folders = (HELPER, HELPER / "fuzzing", HELPER / "walks", HELPER / ("classfile" if release >= 24 else "asm"))
    exports = () if release >= 24 else ("--add-exports", "java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED")
    return Program(folders, ("-sourcepath", ":".join(map(str, folders)), *exports))


def models(files: Sequence[Path]) -> Program:
    """The models, and the tests that lie in a package of the JDK, are compiled as part of java.base."""
    folders = {file.parent for file in files if any(map(file.is_relative_to, JAVA_BASE))}
    return Program(tuple(sorted(folders)), ("--patch-module", "java.base=" + ":".join(map(str, JAVA_BASE))))


def programs(files: Sequence[Path]) -> list[Program]:
    joined = [models(files), helper(java_release()), Program((LIBRARY,), (f"{LIBRARY}/Any.java",))]
    others = {file.parent for file in files if not file.is_relative_to(HELPER)} - {LIBRARY, *joined[0].folders}
    return joined + [Program((folder,), TEST_PROGRAMS.get(folder, ())) for folder in sorted(others)]


def for_checkstyle(file: Path, build: Path) -> str:
    """Debian's checkstyle 8 cannot parse a sealed class. It gets a copy in which spaces replace those words."""
    source = file.read_text()
    if not SEALING.search(source):
        return str(file)
    copy = build / "unsealed" / file.relative_to(ROOT)
    copy.parent.mkdir(parents=True, exist_ok=True)
    copy.write_text(SEALING.sub(lambda words: re.sub(r"\S", " ", words[0]), source))
    return str(copy)


def java_commands(chosen: Sequence[Path], new: Sequence[Path], build: Path) -> list[list[str]]:
    """javac gets all new files of each program that has a chosen one. It reads older files without checking them."""
    if not chosen:
        return []
    commands = [["checkstyle", "-c", f"{ROOT}/.checkstyle.xml", *(for_checkstyle(file, build) for file in chosen)]]
    for number, program in enumerate(programs(new)):
        sources = [file for file in new if file.parent in program.folders]
        if set(sources) & set(chosen):
            commands.append([*JAVAC, *program.options, "-d", f"{build}/classes/{number}", *map(str, sources)])
    return commands
