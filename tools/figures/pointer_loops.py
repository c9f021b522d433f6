# SPDX-License-Identifier: Apache-2.0
"""Generates well-typed Javalite programs whose loops walk an input heap, so that their cost grows with --k."""
import random

VARIABLES = ["a", "b", "c"]


class Generator:
    """Each program has one to three links, and may have writes, numbers, items and an assumed invariant."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.random = random.Random(seed)
        self.links = ["next", "down", "back"][:self.random.choice([1, 1, 2, 2, 3])]
        self.writes = self.random.random() < 0.7
        self.numbers = self.random.random() < 0.5
        self.item_type = self.random.choice(["", "", "Item", "Object"])

    def link(self) -> str:
        return self.random.choice(self.links)

    def reference(self, node: str) -> str:
        return self.random.choice([*(v for v in VARIABLES if v != node), "null", f"({node} $ {self.link()})"])

    def test(self, node: str) -> str:
        other = self.random.choice([v for v in VARIABLES if v != node])
        tests = [f"({node} = {other})", f"(({node} $ {self.link()}) != {self.random.choice([node, other, 'null'])})"]
        if self.numbers:
            tests += [f"(({node} $ key) {self.random.choice(['<', '='])} key)",
                      f"(({other} != null) and (({node} $ key) < ({other} $ key)))"]
        if self.item_type:
            tests += [f"(({node} $ item) = item)"] * 2
        return self.random.choice(tests)

    def statement(self, node: str, depth: int) -> str:
        """The variable `node` is not null, and is not assigned."""
        if depth and self.random.random() < 0.45:
            return f"(if {self.test(node)} {self.statement(node, depth - 1)} else {self.statement(node, depth - 1)})"
        other = self.random.choice([v for v in VARIABLES if v != node])
        statements = [f"({other} := {node})", f"({other} := ({node} $ {self.link()}))",
                      f"(if ({other} != null) ({other} := ({other} $ {self.link()})) else (break))"]
        if self.writes:
            statements += [f"({node} $ {self.link()} := {self.reference(node)})",
                           f"(if ({other} != null) ({other} $ {self.link()} := {self.reference(other)}) else null)",
                           f"(begin ({other} := (new Node)) ({other} $ {self.link()} := {node}))"]
        if self.writes and self.numbers:
            statements += [f"({node} $ key := {self.random.choice(['key', f'(({node} $ key) + 1)'])})"]
        return self.random.choice(statements)

    def loop(self, node: str) -> list[str]:
        first, second = (f"({node} $ {self.link()})" for _ in range(2))
        step = first if first == second else f"(if {self.test(node)} {first} else {second})"
        body = [f"      {self.statement(node, 2)}" for _ in range(self.random.randint(1, 3))]
        return [f"(while ({node} != null)", f"  (var Node after := {step} in", "    (begin", *body,
                f"      ({node} := after))))"]

    def program(self) -> str:
        data = (["[int key]"] if self.numbers else []) + ([f"[{self.item_type} item]"] if self.item_type else [])
        lines = ["(assume (this @ ends a))"] if self.random.random() < 0.3 else []
        for node in self.random.choice(["a", "a", "ab", "ac"]):
            lines += self.loop(node)
        return "\n".join([
            f"; Random pointer loops from seed {self.seed}.",
            "(((class Item () ())",
            f"  (class Node ({' '.join([*(f'[Node {link}]' for link in self.links), *data])}) ())",
            "  (class Main ()",
            "    ((bool ends [Node n] ((n = null) or (this @ ends (n $ next))))",
            f"     (Node run {' '.join(['[Node a] [Node b]', *data])}",
            f"       (var Node c := {self.random.choice(['a', 'null'])} in",
            "         (begin",
            *(f"           {line}" for line in lines),
            "           c))))))",
            " (Main run))\n"])
