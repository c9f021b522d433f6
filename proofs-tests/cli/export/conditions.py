# SPDX-License-Identifier: Apache-2.0
"""usage: conditions.py PROGRAM [OPTION...]

Judges the printed conditions and the graphs of a summary by the witnesses of lazy initialization. Each must satisfy the
path with its decisions and no other, and a path that stands for one lazy path has at most twice its atoms.
"""
import collections
import functools
import json
import operator
import re
import subprocess
import sys

NAME = r"[A-Za-z][\w@-]*(?:\.[\w-]+(?:\{\d+\})?|\[\d+\])*"
OBJECT = NAME + r"(?: \([\w |]+\))*"
OPERATORS = {"+": operator.add, "-": operator.sub, "*": operator.mul, "&": operator.and_, "=": operator.eq, "!=": operator.ne,
             "is": operator.eq, "<": operator.lt, ">=": operator.ge, "and": lambda *a: all(a), "or": lambda *a: any(a),
             "not": operator.not_, "true": lambda: True, "false": lambda: False, "null": lambda: 0,
             "cases": lambda *a: next((v for guard, v in zip(a[::2], a[1::2]) if guard), a[-1])}


def apply(op, operands):
    value = OPERATORS[op](*operands)
    return (value + 2**31) % 2**32 - 2**31 if op in "+-*" else value


@functools.cache
def hops(name):
    name = re.sub(r"(\.[\w-]+)\{(\d+)\}", lambda m: m[1] * int(m[2]), name.split(" ")[0])
    return re.findall(r"[\w@-]+|\[\d+\]", name)


@functools.cache
def parsed(text):
    """Nested lists. The printer brackets every compound operand, except around comparisons and the parts of an `if`."""
    stack = [[]]
    for token in re.findall(rf"{NAME} is (?:not )?(?:fresh|(?:a|the) fresh {OBJECT})"
                            rf"|(?:and|or|not|if|then|else)\b|{OBJECT}|[#-]?\d+|[()]|\S+", text):
        if token == "(":
            stack.append([])
        else:
            part = stack.pop() if token == ")" else token
            stack[-1].append(part)
    return stack[0]


class Input:
    """A witness, in which null and the fields of null are 0."""

    def __init__(self, lazy_path):
        self.heap = lazy_path["witness"]
        self.roots = {"this": self.heap.get("this"), **self.heap["arguments"]}
        self.fresh = {self.cell(c.split()[0]) for c in lazy_path["condition"] if "fresh" in c}
        self.graph, self.nodes = None, []

    def content(self, holder, field):
        return (self.roots if holder is None else self.heap["objects"][holder]["fields"] if holder else {}).get(field) or 0

    def class_of(self, reference):
        return reference and self.heap["objects"][reference]["class"]

    def cell(self, name):
        *way, last = hops(name)
        return functools.reduce(self.content, way, None), last

    def satisfies(self, graph):
        self.graph, self.nodes = graph, []
        for node in graph["nodes"]:
            op, label, args = node["op"], node.get("label"), [self.nodes[i] for i in node.get("args", [])]
            if op in ("parameter", "field", "element"):
                value = self.content(args[0] if args else None, f"[{label}]" if op == "element" else label)
            else:
                value = int(label) if op == "literal" else 0 if op == "object" \
                    else self.class_of(args[0]) == label if op == "class" \
                    else apply(op, args)
            self.nodes.append(value)
        self.roots.update({o["name"]: self.nodes[o["reference"]] for o in graph["objects"] if "@" in o["name"]})
        return bool(self.nodes[graph["tests"]] and self.nodes[graph["bounds"]])

    def atom(self, text):
        if found := re.fullmatch(r"(\S+) is (not )?(a |the )?fresh ?(.*)", text):
            name, negated, article, other = found.groups()
            if article == "the ":
                exists = any(self.nodes[o["exists"]] for o in self.graph["objects"] if o["name"] == other)
                return (exists and self.atom(name) == self.atom(other)) != bool(negated)
            return (self.cell(name) in self.fresh and other in ("", self.class_of(self.atom(name)))) != bool(negated)
        if text in OPERATORS:
            return apply(text, [])
        return self.nodes[int(text[1:])] if text[0] == "#" else self.content(*self.cell(text)) if text[0].isalpha() else int(text)

    def value(self, tree):
        if isinstance(tree, str):
            return self.atom(tree)
        if tree[0] == "if":
            return self.value(tree[-3] if self.value(tree[1:-4]) else tree[-1])
        for op in ("or", "and", "not", "=", "!=", "<", ">=", "+", "-", "*", "&"):
            if op in tree:
                cuts = [-1, *(i for i, part in enumerate(tree) if part == op), len(tree)]
                return apply(op, [self.value(tree[a + 1:b]) for a, b in zip(cuts, cuts[1:]) if b > a + 1])
        assert len(tree) == 1, tree
        return self.value(tree[0])


def paths(*more):
    report = json.loads(subprocess.check_output(["heapsum", "run", *sys.argv[1:], "--format", "json", "--timeout", "0", *more]))
    assert report["complete"]
    return report["paths"]


def largest_bound():
    """The largest k up to 4 at which lazy initialization has few enough paths."""
    for k in "4321":
        command = ["heapsum", "run", *sys.argv[1:], "--k", k, "--mode", "lazy", "-q", "--format", "json", "--max-paths", "2000"]
        if json.loads(subprocess.check_output(command))["complete"]:
            break
    return "--k", k


def flow(path):
    return tuple((d["result"], d.get("method")) for d in path["decisions"])


def atoms(path):
    return sum(1 + len(re.findall(r" (?:and|or|then) ", text)) for text in path["condition"])


def main():
    bound = largest_bound()
    summary, lazy = {flow(p): p for p in paths(*bound, "--sets", "listed")}, paths(*bound, "--mode", "lazy", "--witness")
    sizes = collections.Counter(map(flow, lazy))
    for one in lazy:
        own = summary[flow(one)]
        assert sizes[flow(one)] > 1 or atoms(own) <= 2 * atoms(one), f"too long: {own['condition']} for {one['condition']}"
    sample = lazy[::1 + len(lazy) * len(summary) // 4000]
    for one in sample:
        given, own = Input(one), summary[flow(one)]
        assert given.satisfies(one["graph"]), f"the graph of lazy path {one['number']}"
        for path in summary.values():
            assert given.satisfies(path["graph"]) == (path is own), f"the graph of path {path['number']} on {one['condition']}"
            values = [bool(given.value(parsed(text))) for text in path["condition"]]
            assert all(values) == (path is own), f"path {path['number']}: {path['condition']} is {values} on {one['condition']}"
    print(f"{len(sample)} inputs agree with {len(summary)} conditions at k {bound[1]}")


main()
