# SPDX-License-Identifier: Apache-2.0
"""Turns a program of contracts.py into one that evaluates its clauses with driver/Clauses.java. Line numbers stay.

The monitored copy is derived from the text that heapsum gets, so the shrinker only has to change that text.
"""
import json
import re
from dataclasses import dataclass, field

from source import Lines, depth_of

CLASS = re.compile(r"\b(class|interface) (\w+)(?:<T>)?(?: (?:extends|implements) (?:\w+\.)*(\w+))?")
METHOD = re.compile(r" *((?:\w+ )*)(\w+)\((?:[\w.]+ (\w+))?\)( \{|;)$")
HELPER = re.compile(r"helper @\*/ boolean (\w+\(\)) \{ return (.*); \}")
CLAUSE = re.compile(r" *//@ (static invariant|\w+) ?(.*?);?$")


@dataclass(frozen=True)
class Clause:
    line: int
    keyword: str
    text: str

    def literal(self) -> str:
        return json.dumps(self.text)


@dataclass
class Method:
    at: int
    modifiers: list[str]
    parameter: str | None
    clauses: list[Clause]


@dataclass
class Class:
    at: int
    name: str
    parent: str | None
    is_interface: bool
    invariants: list[Clause] = field(default_factory=list)
    methods: dict[str, Method] = field(default_factory=dict)


def end_of(lines: Lines, at: int) -> int:
    return next(i for i in range(at + 1, len(lines)) if depth_of(lines[i]) <= depth_of(lines[at]))


def read_classes(lines: Lines) -> dict[str, Class]:
    """Replaces an invariant that calls a helper by the helper's expression."""
    classes, helpers = {}, dict(HELPER.findall("\n".join(lines)))
    for at, line in enumerate(lines):
        head = CLASS.search(line)
        if not head:
            continue
        cls = classes[head[2]] = Class(at, head[2], head[3], head[1] == "interface")
        pending: list[Clause] = []
        for i in (i for i in range(at + 1, end_of(lines, at)) if depth_of(lines[i]) == depth_of(line) + 2):
            if clause := CLAUSE.match(lines[i]):
                text = helpers.get(clause[2], "true") if clause[2].endswith("()") else clause[2]
                (cls.invariants if "invariant" in clause[1] else pending).append(Clause(i + 1, clause[1], text))
            elif method := METHOD.match(lines[i]):
                cls.methods[method[2]] = Method(i, method[1].split(), method[3], pending)
                pending = []
    return classes


def entry(cls: Class, name: str, method: Method, inherited: Method | None) -> str:
    """Returns the statement that begins a monitored method."""
    is_static = "static" in method.modifiers
    calls = [f"new driver.Clauses({cls.name}.class, {'null' if is_static else 'this'})"]
    if method.parameter:
        calls.append(f'parameter("{method.parameter}", {method.parameter})')
    for invariant in cls.invariants:
        if name == ("<clinit>" if invariant.keyword.startswith("static") else cls.name):
            calls.append(f"establishes({invariant.line}, {invariant.literal()})")
    for case in (one.clauses for one in (inherited, method) if one):
        if any(one.keyword in ("requires", "ensures") for one in case):
            required = " && ".join(f"({one.text})" for one in case if one.keyword == "requires")
            calls.append(f"requires({json.dumps(required or 'true')})")
            calls += [f"ensures({one.line}, {one.literal()})" for one in case if one.keyword == "ensures"]
    return f"driver.Clauses c$ = {'.'.join(calls)}.enter();"


def monitor_body(lines: Lines, out: Lines, method: Method) -> None:
    end = end_of(lines, method.at)
    for i in range(method.at + 1, end):
        out[i] = re.sub(r"^( *)return (.*);$", r"\1return c$.exit(\2);", out[i])
        if (clause := CLAUSE.match(lines[i])) and clause[1] == "assert":
            out[i] = f"c$.asserts({i + 1}, {json.dumps(clause[2])}, r);"
            if depth_of(lines[i]) > depth_of(lines[i - 1]) and not lines[i - 1].endswith("{"):
                # The assertion belongs to the statement after it, which stays the body of the `if` or `else`.
                out[i] = "{ " + out[i]
                out[i + 1] += " }"
    if not lines[end - 1].lstrip().startswith("return "):
        out[end] = "c$.exit(0); }"


def monitored(lines: Lines) -> Lines:
    out, classes = list(lines), read_classes(lines)
    for cls in classes.values():
        parent = classes.get(cls.parent or "")
        for name, method in cls.methods.items():
            if "abstract" not in method.modifiers:
                out[method.at] += " " + entry(cls, name, method, parent.methods.get(name) if parent else None)
                monitor_body(lines, out, method)
        implicit = ""
        if cls.invariants and cls.name not in cls.methods:
            implicit += f"{cls.name}() {{ {entry(cls, cls.name, Method(0, [], None, []), None)} c$.exit(0); }} "
        if any(one.keyword.startswith("static") for one in cls.invariants):
            implicit += f"static {{ {entry(cls, '<clinit>', Method(0, ['static'], None, []), None)} c$.exit(0); }} "
        out[end_of(lines, cls.at)] = implicit + "}"
    return out
