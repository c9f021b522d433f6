# SPDX-License-Identifier: Apache-2.0
"""Generates a class whose methods use strings, builders, boxes, maps and sets: as parameters, fields and local objects."""
import re
from dataclasses import dataclass, replace

from phrases import COMMON, LITERALS, MAPS, SETS, TOPICS, Rules
from routes import Value, signature
from source import Builder, Lines, Program, block

THEMES = [["strings"], ["strings"], ["strings", "numerals"], ["numerals"], ["builders"], ["builders", "strings"], ["boxes"],
          ["maps"], ["maps", "boxes"], ["sets"], ["orders"], ["maps", "sets", "orders"]]
TYPES = {"s": "String", "c": "char", "i": "int", "z": "boolean", "x": "Integer", "b": "StringBuilder", "k": "{}",
         "m": "Map<{}, Integer>", "t": "Set<{}>"}
# Conditions that leave few values to a parameter, among them some that the driver passes.
PINS = {"s": ['"a".equals(#e)', '"0".equals(#e)', '"".equals(#e)', "#e != null && #e.length() == 1"], "c": ["#e == '1'"],
        "i": ["#e == 0", "#e == 1", "#e == 100", "#e > 2147483646"], "x": ["#e != null && #e == 1"],
        "b": ['#e != null && "a".contentEquals(#e)'], "m": ["#e != null && #e.isEmpty()", "#e != null && #e.size() == 1"],
        "t": ["#e != null && #e.isEmpty()", "#e != null && #e.size() == 1"]}
OUTCOMES = 4


@dataclass(frozen=True)
class Keys:
    type: str
    forms: list[str]
    changes: tuple[str, ...] = ()


def declare_mutable_keys(b: Builder, hashes: list[str]) -> Keys:
    key = b.declare_top_level("Key", "final class")
    key.head += f" implements Comparable<{key.name}>"
    key.add("int id;", f"{key.name}(int id) {{ this.id = id; }}",
            f"public boolean equals(Object o) {{ return o instanceof {key.name} k && k.id == id; }}",
            f"public int compareTo({key.name} k) {{ return Integer.compare(id, k.id); }}")
    if code := b.pick(hashes):
        key.add(f"public int hashCode() {{ return {code}; }}")
    return Keys(key.name, [f"new {key.name}(#i)"], ("#k.id = #i;", "#k.id++;") * 2)


def declare_keys(b: Builder, has_identity_hashes: bool) -> Keys:
    kind = b.pick(["Integer", "String", "Object", "record", "mutable", "mutable"] + ["enum"] * has_identity_hashes)
    if kind == "mutable":
        return declare_mutable_keys(b, ["id", "id & 1", "0"] + [""] * has_identity_hashes)
    if kind == "record":
        name = b.declare_top_level("Key", "record", "(int id, char tag)").name
        return Keys(name, [f"new {name}(#i, #c)", f"new {name}(#p, 'a')"])
    if kind == "enum":
        key = b.declare_top_level("Key", "enum")
        key.add("A, B, C, D;")
        return Keys(key.name, [f"{key.name}.values()[#i & 3]"])
    return Keys(kind, {"Integer": ["#x"], "String": ["#s"], "Object": ["#x", "#s", "Long.valueOf(#i)", "List.of(#i)"]}[kind])


class Grammar:
    """The rules and the fields of one program."""

    def __init__(self, b: Builder, is_compared: bool) -> None:
        self.b, topics = b, b.pick(THEMES)
        # Identity hashes differ from run to run, and with them the order of iteration.
        has_identity_hashes = not is_compared and "orders" not in topics
        self.keys = declare_keys(b, has_identity_hashes) if {"maps", "sets", "orders"} & set(topics) else Keys("Integer", ["#x"])
        self.rules: Rules = {";": list(self.keys.changes)}
        for rules in [COMMON, *(TOPICS[one] for one in topics)]:
            for sort, forms in rules.items():
                self.rules.setdefault(sort, []).extend(forms)
        self.allocations = {"b": ["new StringBuilder()", 'new StringBuilder("ab")'], "t": SETS, "k": self.keys.forms,
                            "x": COMMON["x"], "m": MAPS + ["new IdentityHashMap<>()"] * has_identity_hashes}
        self._fields: dict[str, str] = {}

    def type_of(self, sort: str) -> str:
        return TYPES[sort].format(self.keys.type)

    def field(self, sort: str) -> str:
        if sort not in self._fields:
            self._fields[sort] = self.b.fresh("f")
            self.b.app.add(f"private final {self.type_of(sort)} {self._fields[sort]} = {self.b.pick(self.allocations[sort])};")
        return self._fields[sort]


class Method:
    """Collects the parameters and the statements of one method."""

    def __init__(self, grammar: Grammar) -> None:
        self.grammar, self.b = grammar, grammar.b
        self.parameters: list[Value] = []
        self.lines: Lines = []
        self._variables: dict[str, list[str]] = {}
        self._is_pinned = self.b.chance(0.7)

    def _parameter(self, sort: str) -> str:
        name = self.b.fresh("a")
        self.parameters.append(Value(self.grammar.type_of(sort), name))
        if self._is_pinned and sort in PINS:
            self.lines.insert(0, f"if (!({self.b.fill(self.b.pick(PINS[sort]), e=name)})) return 0;")
        return name

    def _local(self, sort: str) -> str:
        name, value = self.b.fresh("x"), self.expand(self.b.pick(self.grammar.allocations[sort]), 0)
        self.lines.append(f"{self.grammar.type_of(sort)} {name} = {value};")
        for _ in range(self.b.pick([0, 1, 2, 3]) if sort in "mt" else 0):
            self.lines.append(self.expand(name + (".put(#k, #i);" if sort == "m" else ".add(#k);"), 0))
        return name

    def _leaf(self, sort: str) -> str:
        b, known = self.b, self._variables.setdefault(sort, [])
        if known and b.chance(0.85 if sort in "bmt" else 0.45):
            return b.pick(known)
        if sort in TYPES and len(self.parameters) < 2 and b.chance(0.5 if sort in LITERALS else 0.25):
            name = self._parameter(sort)
        elif sort in LITERALS:
            return b.pick(LITERALS[sort])
        else:
            name = self.grammar.field(sort) if sort in "bmt" and b.chance(0.3) else self._local(sort)
        known.append(name)
        return name

    def expand(self, form: str, depth: int) -> str:
        def expression(hole: re.Match[str]) -> str:
            forms = self.grammar.rules.get(hole[1])
            return self.expand(self.b.pick(forms), depth - 1) if forms and self.b.chance(depth / 3) else self._leaf(hole[1])

        return re.sub(r"#(.)", expression, form)


def add_method(grammar: Grammar, is_compared: bool) -> None:
    """A checked method fails at a line that depends on its result, so that a wrong value shows as a wrong *pass*."""
    b, method = grammar.b, Method(grammar)
    for _ in range(b.pick([1, 2, 3]) if grammar.rules[";"] else 0):
        method.lines.append(method.expand(b.pick(grammar.rules[";"]), 1))
    result, name = method.expand(b.pick(["#i", "#i", "#z ? 1 : 0"]), 3), b.fresh("x")
    tests = [f"if (({name} & {OUTCOMES - 1}) == {n}) throw new IllegalStateException();" for n in range(OUTCOMES)]
    lines = [*method.lines, f"int {name} = {result};", *([] if is_compared or b.chance(0.2) else tests), f"return {name};"]
    b.app.add(*block(f"public int {b.fresh('act')}({signature(method.parameters)})", lines))


def library_program(seed: int, is_compared: bool = False) -> Program:
    b = Builder(seed)
    grammar = Grammar(b, is_compared)
    for _ in range(2 if is_compared else 4):
        add_method(grammar, is_compared)
    # The driver passes the results of the program's methods too.
    b.app.add(f"public static String {b.fresh('word')}() {{ return {b.pick(LITERALS['s'])}; }}")
    return replace(b.program(), release=17, options=("--bounds", "fixed"))
