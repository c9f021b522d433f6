# SPDX-License-Identifier: Apache-2.0
"""Programs that are far too hard for a few seconds, each family in another part of heapsum."""
import random
from typing import NamedTuple


class Program(NamedTuple):
    family: str
    parameters: list[str]
    statements: list[str]
    options: tuple[str, ...] = ()  # for the commands that take them

    def as_method(self, name: str) -> str:
        """Returns a class with the static method `of`."""
        return self.as_class(name, f"public static void of({', '.join(self.parameters)})", self.statements)

    def as_invariant(self, name: str) -> str:
        """Returns a class with the parameters as fields, the invariant `holds` and an empty method `of`."""
        fields = "".join(f"public {parameter}; " for parameter in self.parameters)
        body = [line.replace("return;", "return false;") for line in self.statements]
        return self.as_class(name, fields + "public void of() {} public boolean holds()", [*body, "return true;"])

    @staticmethod
    def as_class(name: str, head: str, statements: list[str]) -> str:
        body = "\n    ".join(statements)
        return ("import java.math.*;\n\npublic class Hard {\n  public Hard left, right;\n"
                f"  {head} {{\n    {body}\n  }}\n}}\n").replace("Hard", name)


def floats(dice: random.Random) -> Program:
    steps = [f"x = x {dice.choice('*/')} y + {dice.randint(1, 99)}.5; if (x * x == y + {n}) return;"
             for n in range(dice.randint(4, 30))]
    return Program("floats", ["double x", "double y"], [*steps, "assert x != 0.3;"])


def merging(dice: random.Random) -> Program:
    count = dice.randint(20, 40)
    effect = dice.choice(["on = true", "sum = 3 * sum + {}", "on = !on"])
    steps = [f"if (s{n}) {effect.format(n)};" for n in range(count)]
    body = ["boolean on = false; int sum = 0;", *steps, "assert on || sum != 77777;"]
    return Program("merging", [f"boolean s{n}" for n in range(count)], body, ("--merge", "all"))


def wide(dice: random.Random) -> Program:
    count = dice.randint(10, 30)
    body = [f"assert p0 != p{count - 1} || p0 == null;"]
    return Program("wide", [f"Hard p{n}" for n in range(count)], body, ("--mode", dice.choice(["lazy", "lazier"])))


def big_numbers(dice: random.Random) -> Program:
    operation = dice.choice(["divide", "remainder", "multiply", "divideToIntegralValue"])
    result = f"BigDecimal.valueOf(a, {dice.randint(0, 6)}).{operation}(BigDecimal.valueOf(b))"
    guard = f"if (a < 1 || b < 1 || b > {dice.randint(9, 99)}) return;"
    return Program("big numbers", ["long a", "int b"], [guard, f"assert {result}.intValue() != 4711;"])


def divisions(dice: random.Random) -> Program:
    steps = [f"a = a * b + a / (b | {dice.randint(1, 99)}); b ^= a;" for _ in range(dice.randint(3, 60))]
    return Program("divisions", ["long a", "long b"], [*steps, "assert a != 4711;"])


def aliasing(dice: random.Random) -> Program:
    def path() -> str:
        return ".".join([dice.choice("ab"), *dice.choices(["left", "right"], k=dice.randint(1, 3))])
    return Program("aliasing", ["Hard a", "Hard b"], [f"{path()} = {path()};" for _ in range(40)], ("--k", "6"))


FAMILIES = [floats, merging, wide, big_numbers, divisions, aliasing]


def program(seed: int) -> Program:
    return FAMILIES[seed % len(FAMILIES)](random.Random(seed))
