# SPDX-License-Identifier: Apache-2.0
"""Shrinks a program by deleting declarations and statements, as long as a test holds."""
import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace

from source import Lines, Program, depth_of

NUMBERED = re.compile(r"\b[A-Za-z_]+\d+\b")
DECLARED = re.compile(r"\b(?:class|interface|enum|record) (\w+\d)\b|^ *(?:[\w.<>\[\]?,]+ )+([A-Za-z]+\d+)(?:\(| =|;)")
CONTROL = re.compile(r" *(if|for|try|finally|catch|synchronized|switch|case|Runnable \w+ =)\b.*\{$")


def end_of_node(lines: Lines, at: int) -> int:
    """Returns the index after the line, the lines that are nested in it, and its closing brace."""
    end = at + 1
    while end < len(lines) and depth_of(lines[end]) > depth_of(lines[at]):
        end += 1
    return end + lines[at].endswith("{")


def without_unused(program: Program, used: set[str]) -> Program:
    """Deletes the members and classes that neither the program nor the calls name. Generated names are unique."""
    files = dict(program.files)
    while True:
        counts = Counter(word for lines in files.values() for line in lines for word in NUMBERED.findall(line))
        size = sum(map(len, files.values()))
        for path, lines in files.items():
            kept: Lines = []
            at = 0
            while at < len(lines):
                declared, end = DECLARED.search(lines[at]), end_of_node(lines, at)
                name = declared and (declared[1] or declared[2])
                is_member = name and not name.startswith("x") and (declared and declared[1] or name[0].islower())
                is_free = name and is_member and name not in used
                if name and is_free and counts[name] == NUMBERED.findall(" ".join(lines[at:end])).count(name):
                    while kept[-1].lstrip().startswith("//@") and "invariant" not in kept[-1]:
                        kept.pop()
                    at = end
                else:
                    kept.append(lines[at])
                    at += 1
            files[path] = kept
        files = {path: lines for path, lines in files.items() if any(line.endswith("{") for line in lines)}
        if sum(map(len, files.values())) == size:
            return replace(program, files=files)


def edits(lines: Lines, at: int) -> Iterator[Lines]:
    """Yields the file without the node at a line, and with a control statement replaced by its body."""
    line, end = lines[at], end_of_node(lines, at)
    if line.lstrip().startswith(("}", "package ", "import ", "return ", "public class App")):
        return
    following = end
    while line.lstrip().startswith("try {") and lines[following].lstrip().startswith(("catch", "finally")):
        following = end_of_node(lines, following)
    yield lines[:at] + lines[following:]
    if CONTROL.match(line):
        yield lines[:at] + [inner[2:] for inner in lines[at + 1:end - 1]] + lines[following:]


def shrink(program: Program, used: set[str], holds: Callable[[Program], bool]) -> Program:
    """`used` has the names that the failing calls need."""
    def cleaned(current: Program) -> Program:
        smaller = without_unused(current, used)
        return smaller if smaller != current and holds(smaller) else current

    def swept(current: Program, path: str, is_candidate: Callable[[str], object]) -> Program:
        at = 0
        while at < len(lines := current.files.get(path, [])):
            declared = DECLARED.search(lines[at])
            is_tried = is_candidate(lines[at]) and not (declared and (declared[1] or declared[2]) in used)
            tries = (replace(current, files={**current.files, path: one}) for one in edits(lines, at) if is_tried)
            if smaller := next(filter(holds, tries), None):
                current = smaller
            else:
                at += 1
        return current

    # Deleting statements leaves declarations unused, and some of those are needed to mislead heapsum.
    sweeps: list[Callable[[str], object]] = [str.strip, DECLARED.search]
    for is_candidate in sweeps:
        program = cleaned(program)
        for path in list(program.files):
            program = swept(program, path, is_candidate)
    return replace(program, files={path: lines for path, lines in program.files.items() if lines[-1] == "}"})
