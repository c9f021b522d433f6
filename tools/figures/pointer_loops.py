# SPDX-License-Identifier: Apache-2.0
"""Generates well-typed Javalite programs whose loops walk an input heap, so that their cost grows with --k."""
import random

VARIABLES = ["a", "b", "c"]
FEATURES = ["counters", "swaps", "allocation", "arrays", "long-loops"]


class Generator:
    """Each program has one to three links, and may have writes, numbers, items, an assumed invariant and FEATURES."""

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.random = random.Random(seed)
        self.links = ["next", "down", "back"][:self.random.choice([1, 1, 2, 2, 3])]
        self.writes = self.random.random() < 0.7
        self.numbers = self.random.random() < 0.5
        self.item_type = self.random.choice(["", "", "Item", "Object"])
        # Consecutive seeds take the features in turn, so that a short search has them all.
        turn = seed % (len(FEATURES) + 1)
        self.features = [name for at, name in enumerate(FEATURES, 1) if at == turn or self.random.random() < 0.1]
        self.iterations = self.random.choice([30, 300, 3000])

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
        if "counters" in self.features:
            tests += [f"(({node} $ count) {self.random.choice(['=', '>'])} {self.random.randint(0, 2)})"]
        if "arrays" in self.features:
            tests += [f"((slots at 0) = {node})"]
        return self.random.choice(tests)

    def update(self, feature: str, node: str) -> str:
        """Returns a statement with the feature. Its second object may be an alias of any other."""
        other = self.random.choice([v for v in VARIABLES if v != node])
        field = self.random.choice([self.link(), "peer"])
        allocations = [f"(var Node n := (new Node) in (begin (n $ {field} := ({holder} $ {field})) ({holder} $ {field} := n)))"
                       for holder in (node, "o")]
        statement = self.random.choice({
            "counters": ["(o $ count := ((o $ count) + 1))", f"(o $ count := ((o $ count) + ({node} $ count)))",
                         f"(begin ({node} $ count := (({node} $ count) - 1)) (o $ count := ((o $ count) + 1)))"],
            "swaps": [f"(var Node t := ({node} $ {field}) in (begin ({node} $ {field} := (o $ {field})) (o $ {field} := t)))"],
            "allocation": allocations,
            "arrays": [f"(begin {access} (i := (if ((i + 1) < (slots $ length)) (i + 1) else 0)))" for access in (
                "(slots at i := o)", f"({other} := (slots at i))", f"(o $ {field} := (slots at i)) (slots at i := o)",
                "(var Node t := (slots at i) in (begin (slots at i := (slots at 0)) (slots at 0 := t)))")],
        }[feature])
        second = self.random.choice([other, f"({node} $ peer)", f"({node} $ peer)"])
        return f"(var Node o := {second} in (begin (assume (o != null)) {statement}))"

    def long_loops(self) -> list[str]:
        """Returns two loops that the input does not decide. The second reads what the first wrote."""
        write, read = self.random.choice([
            ("(var Node n := (new Node) in (begin (n $ peer := own) (own := n)))", "(own := (own $ peer))"),
            ("(var Node n := (new Node) in (begin (n $ peer := (a $ peer)) (a $ peer := n)))", "(own := (own $ peer))"),
            ("(begin (own $ peer := (new Node)) (own := (own $ peer)))", "(a $ peer := ((a $ peer) $ peer))"),
            ("(a $ count := ((b $ count) + 1))", "(b $ count := ((a $ count) - 1))"),
            ("(begin (own := (a $ peer)) (a $ peer := (b $ peer)) (b $ peer := own))", "(a $ peer := (b $ peer))")])
        return ["(assume ((a != null) and (b != null)))", "(var Node own := a in (var int j := 0 in (begin",
                f"  (while (j < {self.iterations}) (begin {write} (j := (j + 1))))",
                f"  (while (j > 0) (begin {read} (j := (j - 1)))))))"]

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
        body = [f"      {self.statement(node, 2)}" for _ in range(self.random.randint(0, 2) + (not self.features))]
        body += [f"      {self.update(feature, node)}" for feature in self.features if feature != "long-loops"]
        self.random.shuffle(body)
        return [f"(while ({node} != null)", f"  (var Node after := {step} in", "    (begin", *body,
                f"      ({node} := after))))"]

    def program(self) -> str:
        data = (["[int key]"] if self.numbers else []) + ([f"[{self.item_type} item]"] if self.item_type else [])
        lines = ["(assume (this @ ends a))"] if self.random.random() < 0.3 else []
        fields = [*(f"[Node {link}]" for link in self.links), "[Node peer] [int count]", *data]
        parameters = ["[Node a] [Node b]", *data]
        entry = "Main run"
        if "arrays" in self.features:
            parameters += ["[(array Node) slots] [int i]"]
            lines += [self.random.choice(["(i := 0)", "(assume (i >= 0))"]),
                      "(assume ((slots != null) and (i < (slots $ length))))"]
        if "long-loops" in self.features:
            lines += self.long_loops()
            entry += f" :independent-iterations {self.iterations}"
        for node in self.random.choice(["a", "a", "ab", "ac"]):
            lines += self.loop(node)
        # A last decision depends on all the writes before it.
        if "counters" in self.features:
            lines += ["(if ((b != null) and ((b $ count) = 2)) (c := b) else null)"]
        if self.features:
            lines += ["(if ((b != null) and ((b $ peer) = c)) (c := b) else null)"]
        return "\n".join([
            f"; Random pointer loops from seed {self.seed}. Features: {', '.join(self.features) or 'none'}.",
            "(((class Item () ())",
            f"  (class Node ({' '.join(fields)}) ())",
            "  (class Main ()",
            "    ((bool ends [Node n] ((n = null) or (this @ ends (n $ next))))",
            f"     (Node run {' '.join(parameters)}",
            f"       (var Node c := {self.random.choice(['a', 'null'])} in",
            "         (begin",
            *(f"           {line}" for line in lines),
            "           c))))))",
            f" ({entry}))\n"])
