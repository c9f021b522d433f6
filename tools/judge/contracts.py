# SPDX-License-Identifier: Apache-2.0
"""Generates a program with JML from a seed. Most clauses are right, and monitor.py can evaluate all."""
from dataclasses import replace

from source import Builder, JavaClass, Lines, Program, block, simple

# A result in terms of the parameter #p, with postconditions that hold of it always, or unless it overflows.
RESULTS = [
    ("#p", ["\\result == #p", "\\result >= #p", "#p > 0 ==> \\result > 0"]),
    ("#p + 1", ["\\result == #p + 1", "\\result > #p", "\\result - #p == 1"]),
    ("#p < 0 ? -#p : #p", ["\\result >= 0", "\\result == #p || \\result == -#p"]),
    ("#p * 2", ["\\result == #p + #p", "\\result % 2 == 0"]),
    ("#p - 1", ["\\result < #p", "\\result + 1 == #p"]),
    ("#p > 0 ? #p : 1", ["\\result > 0", "\\result >= #p"]),
    ("#p & 7", ["\\result >= 0 && \\result < 8"]),
]
WRONG = ["\\result > 0", "\\result != #p", "\\result <= 1", "#p + 1 > #p ==> \\result == 0"]
REQUIRES = ["#p > 0", "#p >= 0 && #p < 100", "#p != 0", "#p + 1 > 0", "#p > -9 && #p < 9", "#p * 2 < 50"]
# An update of the field #f, with postconditions.
UPDATES = [
    ("#f = #p;", ["#f == #p"]), ("if (#p > 0) #f = #p;", ["#p > 0 ==> #f == #p", "#p <= 0 ==> #f == \\old(#f)"]),
    ("#f = #f + 1;", ["#f == \\old(#f) + 1", "#f > \\old(#f)"]), ("if (#f < 100) #f++;", ["#f >= \\old(#f)"]),
    ("#f = 0;", ["#f == 0"]), ("#f = 1;", ["#f == 1"]), ("#f += #p;", ["#f == \\old(#f + #p)", "#f - \\old(#f) == #p"]),
]
INVARIANTS = ["#f > 0", "#f >= 0", "#f != 0", "#f >= 0 && #f <= 100", "#f + 1 > 1"]
# Here #l is a link to another object of the class #T, and #s is a static field.
LINKED_INVARIANTS = ["#f > 0", "#f != 0", "#l == null || #l.#f >= #f", "#l == null || #l.#f > 0", "#f > #s"]
LINKED_UPDATES = ["o.#f = a;", "o.#f = a;", "if (a > 0) o.#f = a;", "o.#l = null;", "if (a < o.#f) o.#f = a;", "o.#f = 1;",
                  "if (a < o.#f) #s = a;"]
# The head of a method #m, the statements that give it an object o and an int a, and those that end it.
WRITERS: list[tuple[str, Lines, Lines]] = [
    ("void #m(int a)", ["#T o = this;"], []), ("void #m(int a)", ["#T o = #l;"], []), ("void #m(#T o)", ["int a = #f;"], []),
    ("static void #m(#T o)", ["int a = 0;"], []), ("static #T #m(int a)", ["#T o = new #T();"], ["return o;"]),
    ("void #m(int a)", ["#T o = new #T();"], ["#l = o;"]),
]


def parameter_name(b: Builder) -> str:
    """Some names contain, or are, words of JML."""
    return b.pick(["a", "a", "n", "helper", "pure", "untrue", "model"])


def clauses(b: Builder, promises: list[str], **parts: str) -> Lines:
    lines = [f"//@ requires {b.pick(REQUIRES)};"] if b.chance(0.5) else []
    lines += [f"//@ ensures {b.pick(promises)};" for _ in range(b.pick([0, 1, 1, 1, 2]))]
    return [b.fill(line, **parts) for line in lines]


def computation(b: Builder, result: str, p: str) -> Lines:
    """Returns a body that computes the result in the local variable r, perhaps with JML assertions."""
    lines = [f"int r = {b.fill(result, p=p)};"]
    if b.chance(0.3):
        test = b.pick([f"{p} == 0", f"{p} > 0", "r == 0"])
        claim = b.pick([test, test, f"{p} < 50", "r + 1 > r"])
        change = b.pick(["r = 1;", "r = 0;", "r = r / 1;"])
        lines += b.pick([[f"if ({test})", f"  //@ assert {claim};", f"  {change}"],
                         [f"if (!({test})) r = r + 0;", "else", f"  //@ assert {claim};", f"  {change}"],
                         block(f"if ({test})", [f"//@ assert {claim};", change])])
        lines += [b.pick(["int share = 10 / r;", f"assert r == 1 || !({test});", f"assert r == 1 || {test};", "r = r + 0;"])]
    if b.chance(0.15):
        claim = b.pick(["r + 1 > r", f"10 / {p} < 11", "10 % r < 11"])
        lines += [*block("try", [f"//@ assert {claim};", "r = r + 0;"]), *block("catch (RuntimeException e)", ["r = r + 0;"])]
    return [*lines, "return r;"]


def ghost_statements(b: Builder, field: str) -> Lines:
    """Returns statements that a JVM does not run. Their variable may have the name of a field."""
    if b.chance(0.7):
        return []
    name = b.pick([field, field, b.fresh("g")])
    declaration, assignment = f"//@ ghost int {name} = 1;", f"//@ set {name} = 2;"
    return b.pick([[declaration], [declaration, assignment]] + [[assignment]] * (name == field))


def function_contract(b: Builder, p: str) -> tuple[str, Lines]:
    result, promises = b.pick(RESULTS)
    return result, clauses(b, WRONG if b.chance(0.12) else promises, p=p)


def add_function(b: Builder, cls: JavaClass) -> None:
    p, name, is_private = parameter_name(b), b.fresh("f"), b.chance(0.4)
    result, contract = function_contract(b, p)
    if is_private:
        contract.append("//@ assignable \\nothing;")
    cls.add(*contract, *block(f"{'private ' if is_private else ''}static int {name}(int {p})", computation(b, result, p)))
    if is_private or b.chance(0.3):
        call = b.pick([f"{name}(a)", f"a > 0 && a < 9 ? {name}(a) : 1", f"a > 0 && a < 9 ? 10 / {name}(a) : 1"])
        cls.add(*block(f"static int {b.fresh('call')}(int a)", [f"return {call};"]))


def add_state(b: Builder, cls: JavaClass) -> None:
    static = "static " if b.chance(0.35) else ""
    field, has_constructor = b.fresh("v"), not static and b.chance(0.4)
    cls.add(f"private {static}int {field}{'' if has_constructor or b.chance(0.25) else ' = 1'};")
    if b.chance(0.8):
        cls.add(b.fill(f"//@ {static}invariant {b.pick(INVARIANTS)};", f=field))
    if has_constructor:
        cls.add(*clauses(b, ["#f == #p"], f=field, p="a"), *block(f"{simple(cls.name)}(int a)", [f"{field} = a;"]))
    for _ in range(b.pick([0, 1, 1, 2])):
        (update, promises), p = b.pick(UPDATES), parameter_name(b)
        head = f"{static if b.chance(0.7) else ''}void {b.fresh('set')}(int {p})"
        cls.add(*clauses(b, promises, f=field, p=p), *block(head, [b.fill(update, f=field, p=p)]))
    result = b.pick([f"a / {field}", f"a / {field}", field])
    cls.add(*block(f"int {b.fresh('share')}(int a)", [*ghost_statements(b, field), f"return {result};"]))


def add_linked_state(b: Builder, cls: JavaClass) -> None:
    """Adds an invariant that may read another object or a static field, and methods that write to any object in reach."""
    own, field, link, limit = simple(cls.name), b.fresh("v"), b.fresh("next"), b.fresh("limit")
    is_array = b.chance(0.2)
    cls.add(f"private final int[] {field} = {{1}};" if is_array else f"private int {field} = 1;")
    cls.add(f"private /*@ nullable @*/ {own} {link};")
    cls.add(f"private static int {limit};")
    parts = {"f": field + "[0]" * is_array, "l": link, "s": limit, "T": own}
    invariant = b.fill(b.pick(LINKED_INVARIANTS), **parts)
    if b.chance(0.4):
        helper = f"{b.fresh('valid')}()"
        cls.add(f"private /*@ pure helper @*/ boolean {helper} {{ return {invariant}; }}")
        invariant = helper
    cls.add(f"//@ invariant {invariant};")
    cls.add(*block(f"void {b.fresh('link')}({own} o)", [b.fill(b.pick(["#l = o;", "if (o.#f >= #f) #l = o;"]), **parts)]))
    for _ in range(b.pick([1, 2])):
        head, before, after = b.pick(WRITERS)
        updates = [b.pick(LINKED_UPDATES) for _ in range(b.pick([1, 1, 2]))]
        body = [*before, *block("if (o != null)", updates), *after]
        name = b.fresh("set")
        cls.add(*(b.fill(line, m=name, **parts) for line in block(head, body)))


def add_framed_state(b: Builder, cls: JavaClass) -> None:
    """Adds a method with a true frame, perhaps an override, and callers that depend on what it reads or writes."""
    field, cells, name = b.fresh("v"), b.fresh("cells"), b.fresh("step")
    frame = b.pick(["\\nothing", field, "this.*", "this.*"])
    cls.add(f"int {field};")
    cls.add(f"private final /*@ nullable @*/ int[] {cells};")
    setup = [f"{cells} = new int[1];", *[f"{name}();"] * b.chance(0.5)]
    cls.add(*block(f"{simple(cls.name)}()", b.random.sample(setup, len(setup))))
    writes = [] if frame == "\\nothing" else [f"{field} = {b.pick([0, 1])};"]
    cls.add(f"//@ assignable {frame};", *block(f"int {name}()", [*writes, f"return {b.pick(['1', f'{cells}.length'])};"]))
    used = cls
    if b.chance(0.6):
        used, field = b.declare("Unit", "class", f" extends {cls.name}"), b.fresh("v")
        used.add(f"int {field};")
        used.add(*block(f"int {name}()", [*([f"{field} = 0;"] if frame == "this.*" else writes), "return 1;"]))
    calls = [f"o.{field} = 1;", f"(({b.pick([cls, cls, used]).name}) o).{name}();", f"return 10 / o.{field};"]
    cls.add(*block(f"static int {b.fresh('call')}({used.name} o)", calls))


def add_override(b: Builder) -> None:
    """Adds a supertype with a contract, and an implementation whose parameter type may be spelled differently."""
    formal, actual, of, written = b.pick([("", "", "int", "int"), ("<T>", "<Integer>", "T", "Integer"),
                                          ("", "", "Integer", "java.lang.Integer"), ("<T>", "<Integer>", "T", "Integer")])
    kind, name = b.pick(["interface", "abstract class"]), b.fresh("size")
    base = b.declare("Measure", kind, formal)
    promise = b.pick(["\\result >= 0", "\\result > 0", "\\result < 8"])
    base.add(f"//@ ensures {promise};", f"public abstract int {name}({of} t);")
    for _ in range(b.pick([1, 1, 2])):
        cls = b.declare("Sizer", "class", f" {'implements' if kind == 'interface' else 'extends'} {base.name}{actual}")
        result, contract = function_contract(b, "t")
        own = ["//@ also", *contract] if contract and written == "int" and b.chance(0.5) else []
        cls.add(*own, *block(f"public int {name}({written} t)", [f"return {b.fill(result, p='t')};"]))


def contract_program(seed: int) -> Program:
    b = Builder(seed)
    add_function(b, b.app)
    is_modular = b.chance(0.3)
    for _ in range(b.pick([2, 3, 4])):
        if b.chance(0.2):
            add_override(b)
        else:
            kinds = [add_state, add_state, add_function, add_linked_state, add_linked_state] + [add_framed_state] * 2 * is_modular
            b.pick(kinds)(b, b.declare("Unit"))
    return replace(b.program(), release=17, has_contracts=True, options=("--modular",) if is_modular else ())
