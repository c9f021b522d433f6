# SPDX-License-Identifier: Apache-2.0
"""Generates a program with JML from a seed. Its state is ints; most clauses are right, and monitor.py can evaluate all."""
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
    return [*lines, "return r;"]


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
    cls.add(*block(f"int {b.fresh('share')}(int a)", [f"return {b.pick([f'a / {field}', field])};"]))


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
    for _ in range(b.pick([2, 3, 4])):
        kind = b.pick(["state", "state", "function", "override"])
        if kind == "override":
            add_override(b)
        else:
            (add_state if kind == "state" else add_function)(b, b.declare("Unit"))
    return replace(b.program(), release=17, has_contracts=True, options=("--modular",) if b.chance(0.3) else ())
