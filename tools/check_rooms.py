#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Who may include what: the table is docs/rooms.txt. Reports every look through a wall. A unity build compiles the
files of a folder as one: reports names that two of them have for themselves. Also reports the affixes of lowered names
outside `lower`, and the JDK's fields outside the table of layouts."""
import collections
import graphlib
import pathlib
import re
import sys

root = pathlib.Path(sys.argv[1])
rows = [line.split(":") for line in (root / "docs/rooms.txt").read_text().splitlines() if re.match("[a-z/]+:", line)]
sees = {room: {room, *rest.split()} for room, rest in rows}
TIERS = ["core", "java", "commands"]
tier_of = {room: next((tier for tier in TIERS if (root / "src" / tier / room).is_dir()), "core") for room in sees}
folders = {room: [root / ("semantics" if room == "semantics" else f"src/{tier_of[room]}/{room}"),
                  root / f"include/heapsum/{room}"] for room in sees}
SOLVERS = re.compile(r"z3")
MAKES_SOLVER = re.compile(r"z3::(solver|optimize)(::simple|[({]| \w+[({][^&]*;)|mk_solver")
# A value of these types anywhere but in a comparison or a case label, or an assignment to a field that has one.
GIVES_VERDICT = re.compile(r"(?<![=!<>]= )(?<![<>] )(?<!case )(?<![\w:])(?:\w+::)?(?:Standing|Coverage|Verdict)::|"
                           r"using enum [\w:]*(?:Standing|Verdict)|[.>](?:verdict|standing|apart_from_excused) = "
                           r"(?![^;]*Equiv)")
IMPURE = {"iostream", "thread", "random", "chrono", "fstream", "mutex", "atomic"}
complaints = []
used = {room: {room} for room in sees}


def check(room, file, line, name, quoted):
    place = f"{file.relative_to(root)}:{line}: error:"
    other = re.match(r"heapsum/((?:apps/)?[a-z]+)/", name)
    if other:
        used[room].add(other[1])
        if other[1] not in sees[room]:
            complaints.append(f"{place} {room} may not see {other[1]} (docs/rooms.txt)")
    if room not in ("solver", "prover", "unfold") and SOLVERS.match(name):  # docs/decisions/0027
        complaints.append(f"{place} {name} belongs to the solver room")
    if room in ("semantics", "verdict") and name in IMPURE:
        complaints.append(f"{place} <{name}> has no place in {room}")
    if quoted:
        target = (file.parent / name).resolve()
        own = any(target.is_relative_to(f.resolve()) for f in folders[room]) and target.exists()
        if not own and not (folders[room][0] / name).exists():
            complaints.append(f'{place} "{name}" is not furniture of {room}')


for room, places in folders.items():
    for file in sorted(f for place in places for f in place.rglob("*.?pp")):
        for number, text in enumerate(file.read_text().splitlines(), 1):
            if include := re.match(r'\s*#\s*include\s*([<"])([^>"]+)', text):
                check(room, file, number, include[2], include[1] == '"')
            if MAKES_SOLVER.search(text) and file.name != "z3_solvers.hpp":
                complaints.append(f"{file.relative_to(root)}:{number}: error: ask heapsum/solver/z3_solvers.hpp for a solver")
        if room.startswith(("apps/check", "apps/scan", "apps/view", "closure", "cli", "tool")):
            if given := GIVES_VERDICT.search(re.sub(r"\s+", " ", file.read_text())):
                complaints.append(f"{file.relative_to(root)}: error: '{given[0]}': only src/commands/verdict gives a verdict of check")
for room in sees:
    for unused in sorted(sees[room] - used[room]):
        complaints.append(f"docs/rooms.txt: error: {room} never looks at {unused}")
    for other in sorted(sees[room]):
        if TIERS.index(tier_of[other]) > TIERS.index(tier_of[room]):
            complaints.append(f"docs/rooms.txt: error: {room} may not see {other}, which is in a later tier")
for module in (root / "src/java/lower", root / "src/java/assumptions"):  # their folders include each other one way
    order = graphlib.TopologicalSorter()
    for file in sorted(module.rglob("*.?pp")):
        for name in re.findall(r'#include "(.*\.hpp)"', file.read_text()):
            target = (file.parent if (file.parent / name).exists() else module) / name
            if target.parent != file.parent:
                order.add(file.parent.name, target.parent.name)
    try:
        order.prepare()
    except graphlib.CycleError as cycle:
        complaints.append(f"{module.relative_to(root)}: error: folders include each other: {', '.join(cycle.args[1])}")


# Javalite's own modules generate names of their own, and classfile names the classes of lambdas.
SPELL_NAMES = {"lower", "syntax", "generate", "classfile"}
AFFIX = re.compile(r"""[^\s{]*[a-z]!  |  .*(\$\$|--)Lambda.*  |  [ ]?\(model\)  |  identity-hash  |  same-value
                     |  (j|is|init|initialise|start|failed|Class|Object|constant(-for)?|kept-in|promised-to-be)-(\{\}|methods)?
                     |  -(of-|of-any|fields|before)""", re.X)
LAYOUT_FIELD = re.compile(r".*\b(elementData|elementCount)\b.*|coder|accessOrder")
LAYOUTS = {root / "src/java/java/layout.cpp", root / "include/heapsum/java/layout.hpp"}
LITERAL = re.compile(r"""//.*|'(?:\\.|[^'\\])'|"((?:\\.|[^"\\])*)["]""")


def check_spelling(room, file, line, literal):
    place = f'{file.relative_to(root)}:{line}: error: "{literal}"'
    if room not in SPELL_NAMES and AFFIX.fullmatch(literal):
        complaints.append(f"{place} is part of a lowered name; ask heapsum/lower/origin.hpp")
    if file not in LAYOUTS and LAYOUT_FIELD.fullmatch(literal) and (room, literal) != ("lower", "coder"):
        complaints.append(f"{place} names a field of the JDK; ask heapsum/java/layout.hpp")


for room, places in folders.items():
    for file in sorted(f for place in places for f in place.rglob("*.?pp")):
        for number, text in enumerate(file.read_text().splitlines(), 1):
            for literal in LITERAL.findall(text):
                check_spelling(room, file, number, literal)


# The clients of src/java/analysis read no lambda themselves, and those that support exit code 0 look for no write themselves.
PROVING = ["apps/equiv/java/callers", "apps/equiv/java/initializer_reach", "closure/observers", "assumptions/inputs/pipelines",
           "projects/contracts/obligations", "lower/initialisers/statements", "apps/check/grounds/audit",
           "apps/equiv/ledger/audit", "closure/audit"]
GUESSING = ["drivers/effects", "drivers/accessors", "drivers/sizes", "drivers/parameter_use", "drivers/array_shapes",
            "projects/lengths", "callers/api", "calls/shared_state", "calls/branches", "blame/argument_flow",
            "assumptions/code/own_code"]
for word, clients in (("bootstrap_methods", PROVING + GUESSING), ("putfield", PROVING)):
    for client in clients:
        [file] = root.glob(f"src/*/{client}.cpp")
        if word in file.read_text():
            complaints.append(f"{file.relative_to(root)}: error: '{word}': ask heapsum/analysis/effects.hpp or calls.hpp")


UNNAMED = re.compile(r"^namespace \{\n(.*?)^\}  // namespace$", re.M | re.S)
TYPE = re.compile(r"^(?:struct|class|enum class|enum|union) (\w+)", re.M)
ALIAS = re.compile(r"^using (\w+ =[^;]*);", re.M)
CONSTANT = re.compile(r"^(?:constexpr|const|inline|static|thread_local)[^(\n]*?\b(\w+)(?:\[\])?\s*[={;]", re.M)
FURTHER = re.compile(r"^constexpr [^(\n]*$", re.M)  # constants may be many in a line: a = 1, b = 2
FUNCTION = re.compile(r"^[A-Za-z][\w:<>,&* ]*?[ &*](\w+)\(([^{;]*?)\)\s*(?:noexcept )?[{;]", re.M | re.S)


def own_names(text):
    """Of what stands in unnamed namespaces: types, aliases and constants by name, functions with the types of their
    parameters. Each begins with the namespace around it; an alias has what it stands for beside it."""
    around = re.search(r"^namespace ([\w:]+) \{", text, re.M)
    for body in UNNAMED.findall(re.sub(r'R"\((.*?)\)"', '""', text, flags=re.S)):
        names = TYPE.findall(body) + ALIAS.findall(body) + CONSTANT.findall(body)
        for line in FURTHER.findall(body):
            names += re.findall(r", (\w+) = ", line)
        for name, parameters in FUNCTION.findall(body):
            names.append(f"{name}({', '.join(re.sub(r'[ ]*[a-z_0-9]+$', '', p.strip()) for p in parameters.split(','))})")
        for name in names:
            name, _, meaning = name.partition(" =")
            yield f"{around[1] if around else ''}::{name}", meaning


together = [root / line for line in (root / "cmake/together.txt").read_text().splitlines() if line[:1].isalpha()]
units = collections.defaultdict(list)  # what a unity build compiles as one
for place in (root / "src", root / "semantics"):
    for file in sorted(place.rglob("*.cpp")):
        units[next((folder for folder in together if folder in file.parents), file.parent)].append(file)
for unit, files in units.items():
    room = pathlib.Path(*unit.relative_to(root).parts[2 if unit.is_relative_to(root / "src") else 0:])
    if not room.parts:  # the files of a program, beside the modules of its tier
        continue
    owner = {}  # of the names that the unit sees, and its own ones
    for header in sorted([*unit.rglob("*.hpp"), *(root / "include/heapsum" / room).rglob("*.hpp")]):
        text = header.read_text()
        around = re.search(r"^namespace ([\w:]+) \{", text, re.M)
        for name in TYPE.findall(text):
            owner.setdefault(f"{around[1] if around else ''}::{name}", (header, ""))
    for file in files:
        for name, meaning in sorted(set(own_names(file.read_text()))):
            other, same = owner.setdefault(name, (file, meaning))
            if other != file and not (meaning and meaning == same):
                complaints.append(f"{file.relative_to(root)}: error: {other.name} has a {name} of its own; "
                                  "a unity build compiles both as one")
print("\n".join(complaints) or "rooms: every wall stands")
sys.exit(bool(complaints))
