# SPDX-License-Identifier: Apache-2.0
"""Changes the bodies and declarations of a program at random. A change need not compile.

Both versions are kept in one program, whose changed lines read `old //=> new`, so the shrinker deletes from both at once.
"""
import math
import random
import re
from collections.abc import Iterator
from dataclasses import replace

from source import Lines, Program, depth_of

ARROW = " //=> "
OLD, NEW = 0, -1
Files = dict[str, Lines]
Edit = tuple[str, int, Lines]  # a file, an index, and the lines that overwrite those from there on

STATEMENT = r"^( {4,})(?!return |private |static |public |catch |\}).*;$"
# A pattern, and what may replace one of its matches.
REWRITES = [
    # Expressions
    (r"(?<![\w.'\"])(?<!& )\d\b", ["0", "1", "2"]),
    (r" [-+*] ", [" + ", " - ", " * "]),
    (r" [-+]?= (?=[^;]*;$)", [" = ", " += ", " -= "]),
    (r" (?:[<>]=?|[=!]=) ", [" < ", " >= ", " == ", " != "]),
    (r'"a?b?"', ['"a"', '"b"', '""']),
    (r"\btrue\b", ["false"]),
    (r"Objects\.equals\(([\w.]+), ([\w.]+)\)", [r"((Object) \1 == \2)"]),
    (r'([\w."]+)\.equals\(([\w.]+)\)', [r"((Object) \1 == \2)", r"\2.equals(\1)"]),
    (r"\b[\w.]+\.[a-z]+\d+\(\)", ["1"]),
    (r"\b[A-Z][\w.]*\.f\d+\b", ["1"]),
    (r"\(([\w.]+)\) super\.clone\(\)", [r"new \1()", r"new \1()", "this"]),
    (r"(?<!super)\.clone\(\)", [""]),
    # Members of the JDK
    (r"IllegalStateException", ["IllegalArgumentException"]),
    (r"UTF_8", ["ISO_8859_1", "US_ASCII"]),
    (r"Locale\.ROOT", ["Locale.US", "Locale.ENGLISH"]),
    (r"System\.out", ["System.err"]),
    (r"\.println\(", [".print("]),
    (r"\.(?:flush|close)\(", [".flush(", ".close("]),
    (r"Math::\w+", ["Math::min"]),
    (r"\bList\.of\(", ["Arrays.asList("]),
    # Statements
    (STATEMENT, [r"\1;"]),
    (r"\bfinally\b", ["catch (RuntimeException caught)"]),
    # Declarations. A method with another name overrides nothing.
    (r"synchronized (?!\()", [""]),
    (r"\bint (f\d+) = (\d)", [r"long \1 = \2", r"short \1 = 3", r"byte \1 = \2"]),
    (r"(?<!static )\b(int f\d+)", [r"static \1", r"volatile \1"]),
    (r"\b((?:int|void|String) (?:hook\d+|hashCode|toString))\(", [r"\1Other("]),
    (r"public (?=\w+ [a-z]+\d+\()", ["", "private ", "public final "]),
    (r" implements Cloneable", [""]),
]


def rewritten(files: Files, pattern: str, replacements: list[str]) -> Iterator[Edit]:
    """Leaves the heads of loops alone, so that all loops end."""
    for path, lines in files.items():
        for at, line in enumerate(lines):
            for match in [] if line.lstrip().startswith("for ") else re.finditer(pattern, line):
                changed = (line[:match.start()] + match.expand(one) + line[match.end():] for one in replacements)
                yield from ((path, at, [one]) for one in changed if one != line)


def swapped(files: Files) -> Iterator[Edit]:
    for path, lines in files.items():
        for at, (first, second) in enumerate(zip(lines, lines[1:])):
            if first != second and re.match(STATEMENT, first) and re.match(STATEMENT, second):
                yield path, at, [second, first]


def reshaped(files: Files, choices: random.Random) -> Files:
    """Renames a private field, or adds one beside it. That keeps the behaviour."""
    fields = [match for lines in files.values() for line in lines if (match := re.match(r" *private .*?\b(f\d+)( =.*)?;$", line))]
    if not fields:
        return files
    one = choices.choice(fields)
    renaming = rf"\b{one[1]}\b", f"g{one[1]}"
    pattern, replacement = renaming if choices.random() < 0.7 else (re.escape(one[0]), r"\g<0> private int spare;")
    return {path: [re.sub(pattern, replacement, line) for line in lines] for path, lines in files.items()}


def changes(program: Program, choices: random.Random) -> Iterator[Program]:
    """Yields one change by each rule that applies. Rules with few matches tend to come first, or they would seldom be tried."""
    rules = [swapped(program.files), *(rewritten(program.files, *one) for one in REWRITES)]
    applicable = [found for rule in rules if (found := list(rule))]
    for edits in sorted(applicable, key=lambda edits: choices.random() * math.pow(len(edits), 0.4)):
        path, at, lines = choices.choice(edits)
        old = program.files
        new = {**old, path: [*old[path][:at], *lines, *old[path][at + len(lines):]]}
        if choices.random() < 0.45:
            new = reshaped(new, choices)
        if choices.random() < 0.3:
            old, new = new, old
        yield replace(program, files={name: [a if a == b else a + ARROW + b.lstrip() for a, b in zip(old[name], new[name])]
                                      for name in old})


def version(pair: Program, side: int) -> Program:
    return replace(pair, files={path: [" " * depth_of(line) + line.lstrip().split(ARROW)[side] for line in lines]
                                for path, lines in pair.files.items()})


def changed_lines(pair: Program) -> Iterator[tuple[str, Lines]]:
    """Yields each changed line, with the heads of the blocks around it."""
    for lines in pair.files.values():
        around: Lines = []
        for line in lines:
            around = [one for one in around if depth_of(one) < depth_of(line)]
            if ARROW in line:
                yield line.strip(), around
            around = [*around, line]
