# SPDX-License-Identifier: Apache-2.0
"""Fields with a relation between them, such as size <= items.length, and updates that keep it, break it or are interrupted."""
from dataclasses import dataclass

from owners import Owner
from routes import Scope, Value, route
from source import Lines, block


@dataclass(frozen=True)
class Relation:
    """In the templates, #a and #b are the fields and #p is any int. An update is a guard and statements."""

    fields: tuple[tuple[str, str], tuple[str, str]]  # type and initial value
    uses: list[str]
    right: list[list[str]]
    doubtful: list[list[str]]


RELATIONS = [
    Relation((("int", "0"), ("int[]", "new int[2]")),
             ["if (#a > 0) #b[#a - 1] = 1;", "assert #a <= #b.length;", "assert #a >= 0;"],
             [["#a < #b.length", "#a++;"], ["#a > 0", "#a--;"], ["", "#a = 0;", "#b = new int[1];"], ["", "#a = #b.length;"],
              ["#b.length < 9", "#b = Arrays.copyOf(#b, #b.length + 1);", "#a++;"]],
             [["#a <= #b.length", "#a++;"], ["", "#b = new int[#p & 1];"], ["#p >= 0 && #a + #p <= #b.length", "#a += #p;"]]),
    Relation((("int", "0"), ("int[]", "new int[3]")), ["#b[#a] = 1;", "int #n = #b[#a];"],
             [["", "#a = (#a + 1) % #b.length;"], ["#p >= 0 && #p < #b.length", "#a = #p;"],
              ["", "#a = Math.floorMod(#p, #b.length);"],
              ["", "#a++;", "if (#a == #b.length) #a = 0;"]],
             [["", "#a = (#a + #p) % #b.length;"], ["", "#a = Math.abs(#p) % #b.length;"], ["", "#a = #p & #b.length;"]]),
    Relation((("int", "0"), ("int", "2")), ["assert #a <= #b;", "assert #a >= 0;", "assert #b % 2 == 0;", "int #n = 1 / #b;"],
             [["#a < #b", "#a++;"], ["#b < 100", "#b += 2;", "#a += 2;"], ["", "#a = 0;", "#b = 2;"],
              ["#p >= 0", "#a = Math.min(#p, #b);"]],
             [["", "#b += 2 * #p;"], ["#p > 0", "#b += #p;"], ["#b < 100", "#b = (byte) (#b * 64);"], ["", "#b = #b >> 1;"]]),
    Relation((("boolean", "false"), ("Object", "null")), ["if (#a) #b.getClass();"],
             [["", "#b = new Object();", "#a = true;"], ["", "#a = false;", "#b = null;"], ["", "#a = #b != null;"]],
             [["", "#a = !#a;"], ["#p > 0", "#b = null;"]]),
    Relation((("int[]", "new int[1]"), ("int[]", "new int[1]")),
             ["#a[0] = 1; #b[0] = 0; int #n = 1 / #a[0];", "assert #a != #b;"],
             [["", "#a = new int[1];"], ["", "#b = #a.clone();"], ["", "int[] #t = #a;", "#a = #b;", "#b = #t;"]],
             [["", "#a = #b;"], ["", "#a = #b = new int[1];"], ["", "#a = #p > 0 ? #b : new int[1];"]]),
]


def add_relation(owner: Owner) -> None:
    b = owner.b
    relation = b.pick(RELATIONS)
    is_static = b.chance(0.25)
    names = [b.fresh("f"), b.fresh("f")]
    for (of, initial), name in zip(relation.fields, names):
        owner.cls.add(f"private {'static ' if is_static else ''}{of} {name} = {initial};")

    def on(scope: Scope, receiver: str, templates: list[str]) -> Lines:
        def body(inner: Scope, e: str) -> Lines:
            number = (inner.ask("int") if any("#p" in one for one in templates) else None) or b.pick(["1", "0", "(-1)"])
            first, second = (f"{e or owner.cls.name}.{name}" for name in names)
            temporary = b.fresh("x")
            guard, *statements = (b.fill(one, a=first, b=second, p=number, t=temporary) for one in templates)
            return block(f"if ({guard})", statements) if guard else statements
        return route(scope, None if is_static else Value(owner.cls.name, receiver), body, True)

    def look(scope: Scope, receiver: str) -> Lines:
        return on(scope.direct(), receiver, ["", b.pick(relation.uses)])

    def term(depth: int) -> str:
        atoms = ["#p", "1", "2", *(one for one, (of, _) in zip(["#a", "#b"], relation.fields) if of == "int")]
        if depth == 0 or b.chance(0.3):
            return b.pick(atoms)
        form = b.pick(["({} + {})", "({} - {})", "({} * {})", "({} / {})", "({} % {})", "({} & {})", "({} | {})", "({} >> {})",
                       "({} >>> {})", "({} << {})", "Math.min({}, {})", "Math.max({}, {})", "Math.abs({})", "((short) {})"])
        return form.format(term(depth - 1), term(depth - 1))

    def doubtful(scope: Scope, receiver: str) -> Lines:
        guard, *statements = b.pick(relation.doubtful if b.chance(0.4) else relation.right)
        if relation.fields[0][0] == "int" and b.chance(0.3):
            guard, statements = f"{term(1)} {b.pick(['<', '<=', '==', '>'])} {term(1)}", [f"#a = {term(2)};"]
        if len(statements) == 2 and b.chance(0.5):
            statements.reverse()
        if len(statements) > 1:
            pause = b.pick(["int #n = 1 / #p;", "if (#p == 0) throw new IllegalStateException();", "assert #p != 0;",
                            "{ " + b.pick(relation.uses) + " }"])
            statements.insert(b.random.randrange(1, len(statements)), pause)
        return on(scope, receiver, [guard, *statements])

    def right(scope: Scope, receiver: str) -> Lines:
        return on(scope, receiver, b.pick(relation.right))

    for action in [look, look] + [right] * b.pick([1, 2]) + [doubtful] * b.pick([0, 1, 1]):
        owner.offer("look" if action is look else "change", action, is_static, 0 if action is look else 0.15)
    if not is_static:
        owner.observers.append(look)
        owner.writers += [right, doubtful]
