# SPDX-License-Identifier: Apache-2.0
"""Seeds faults into a class, and finds those that the tests of `testgen` catch."""
import re
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from gate_rows import drawn

JUNIT = "/usr/share/java/junit4.jar:/usr/share/java/hamcrest.jar"
MOST_FAULTS = 12
SECONDS = 120
# None of these changes keeps a class from compiling.
OPPOSITES = {" == ": " != ", " != ": " == ", " < ": " <= ", " > ": " >= ",
             "true": "false", "false": "true", "++": "--", "--": "++"}
TOKEN = re.compile(r'"[^"]*"|//.*|(\b\d+\b(?!\.)|\btrue\b|\bfalse\b| [=!]= | [<>] |\+\+|--)')
# A fault in a loop's head may keep it from ending.
SPARED = re.compile(r"\b(for|while|case|import)\b|^\s*/?\*")


def faults_of(source: str) -> Iterator[tuple[str, str]]:
    """Yields the name of each fault, and the source with it."""
    lines = source.splitlines(keepends=True)
    for number, line in enumerate(lines):
        for token in () if SPARED.search(line) else TOKEN.finditer(line):
            if token[1]:
                other = OPPOSITES.get(token[1]) or str(int(token[1]) + 1)
                changed = line[:token.start()] + other + line[token.end():]
                name = f"{other.strip()} at {number + 1}:{token.start() + 1}"
                yield name, "".join([*lines[:number], changed, *lines[number + 1:]])


def caught_faults(program: Path, tests: Path) -> set[str]:
    """Each version of the class gets a package with a copy of the tests, so that javac and JUnit run once.

    Raises ValueError unless the tests compile, end, and pass on the class as it is.
    """
    faults = dict(faults_of(program.read_text()))
    names = drawn(faults, MOST_FAULTS, program.name)
    files = {file.name: file.read_text() for file in tests.glob("*.java") if not file.stem.endswith("DefectTest")}
    versions = [program.read_text(), *(faults[name] for name in names)]
    if not files:
        return set()
    with tempfile.TemporaryDirectory() as scratch:
        for number, version in enumerate(versions):
            Path(scratch, f"v{number}").mkdir()
            for name, text in (files | {program.name: version}).items():
                Path(scratch, f"v{number}", name).write_text(f"package v{number}; {text}")
        classes = [f"v{number}.{Path(name).stem}" for number in range(len(versions))
                   for name in files if name.endswith("Test.java")]
        quick = "-XX:TieredStopAtLevel=1"
        try:
            subprocess.run(["javac", f"-J{quick}", "-nowarn", "-cp", JUNIT, *Path(scratch).rglob("*.java")],
                           capture_output=True, check=True, timeout=SECONDS)
            said = subprocess.run(["java", quick, "-ea", "-cp", f"{JUNIT}:.", "org.junit.runner.JUnitCore", *classes],
                                  cwd=scratch, capture_output=True, errors="replace", timeout=SECONDS).stdout
        except subprocess.SubprocessError as error:
            raise ValueError(error) from error
    failing = {int(number) for number in re.findall(r"^\d+\) \w+\(v(\d+)\.", said, re.MULTILINE)}
    if 0 in failing or not re.search(r"^(OK \(|Tests run: )", said, re.MULTILINE):
        raise ValueError("the tests do not pass on the class as it is")
    return {f"a test catches {names[number - 1]}" for number in failing}
