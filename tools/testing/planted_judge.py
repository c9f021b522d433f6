# SPDX-License-Identifier: Apache-2.0
"""The judge of planted_trees.py: it runs a method on valid trees, on the concrete machine or a JVM, and then the invariant.

The keys of a tree of n nodes are 2, 4, ..., 2n, and the method gets each key from 1 to 2n + 1. Nothing here is symbolic.
"""
import json
import random
import re
import subprocess
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "proofs-tests/bench/unfolding/keeps"
ALL_UP_TO = 12  # nodes
RANDOM_TREES, RANDOM_UP_TO = 20, 60


@dataclass(frozen=True)
class Tree:
    preorder: str = "."  # "." is null, "b" a black or plain node, "r" a red one
    children: tuple["Tree", ...] = ()
    size: int = 0
    height: int = 0
    black_height: int = 0

    @property
    def red(self) -> bool:
        return self.preorder[0] == "r"


Rule = Callable[[Tree, Tree], str]  # the colours that a valid parent of two valid subtrees may have


def avl(left: Tree, right: Tree) -> str:
    return "b" if abs(left.height - right.height) <= 1 else ""


def weight_balanced(left: Tree, right: Tree) -> str:
    return "b" if max(left.size, right.size) + 1 <= 3 * (min(left.size, right.size) + 1) else ""


def red_black(left: Tree, right: Tree) -> str:
    return "" if left.black_height != right.black_height else "b" if left.red or right.red else "br"


def left_leaning(left: Tree, right: Tree) -> str:
    return "" if right.red else red_black(left, right)


def parents(rule: Rule, left: Tree, right: Tree) -> list[Tree]:
    return [Tree(colour + left.preorder + right.preorder, (left, right), left.size + right.size + 1,
                 max(left.height, right.height) + 1, left.black_height + (colour == "b")) for colour in rule(left, right)]


def valid_trees(rule: Rule, levels: int) -> list[Tree]:
    """All trees of up to ALL_UP_TO nodes, all of up to so many levels, and random larger ones. The lowest come first."""
    by_size = [[Tree()]]
    for size in range(1, max(ALL_UP_TO + 1, 2 ** levels)):
        by_size.append([tree for n in range(size) for left in by_size[n] for right in by_size[size - 1 - n]
                        for tree in parents(rule, left, right) if size <= ALL_UP_TO or tree.height <= levels])
    small = [tree for trees in by_size for tree in trees if not tree.red]
    choices = random.Random(1)
    larger: list[Tree] = []
    while len(larger) < RANDOM_TREES:
        left, right = (choices.choice(choices.choice([*filter(None, by_size), *([tree] for tree in larger)])) for _ in "lr")
        larger += [tree for tree in parents(rule, left, right)
                   if ALL_UP_TO < tree.size <= RANDOM_UP_TO and tree.height > levels and not tree.red]
    return sorted(small + larger, key=lambda tree: (tree.height, tree.size))


class Ruling(Enum):
    ILL_FORMED = auto()
    KEPT = auto()
    BREAKS_WITHIN = auto()  # the method fails, does not end, or breaks the invariant on a tree within the levels
    BREAKS_BEYOND = auto()


@dataclass(frozen=True)
class Judgement:
    ruling: Ruling
    witness: str = ""


@dataclass(frozen=True)
class Program:
    source: Path
    entry: str


# The shapes share their subtrees, so each call gets a copy. The result is -1, or 1000 * the number of the case + the key.
DRIVER = """(class Shape ([bool red] [int size] [int height] [Shape left] [Shape right]) ())
  (class Case ([Shape shape] [int number] [int keys] [Case next]) ())
  (class Judge ([Case first] [int last-key])
    ((Node build [Shape s] [Node parent]
       (if (s = null) null
         else (var Node n := (new Node) in
           (begin
             (n $ left := (this @ build (s $ left) n))
             (n $ key := (this $ last-key := ((this $ last-key) + 2)))
             (n $ right := (this @ build (s $ right) n))
             {writes}
             n))))
     (bool keeps [Shape s] [int key]
       (var Tree tree := (new Tree) in
         (begin
           (this $ last-key := 0)
           (tree $ root := (this @ build s null))
           (try (begin (tree @ {entry} key) (tree @ valid)) (catch Throwable failure false)))))
     (int first-break
       (var Case c := (this $ first) in
         (var int key := 1 in
           (begin
             (while ((c != null) and (this @ keeps (c $ shape) key))
               (if (key < (c $ keys)) (key := (key + 1)) else (begin (c := (c $ next)) (key := 1))))
             (if (c = null) -1 else ((1000 * (c $ number)) + key))))))))
  """
WRITES = {"[bool red]": "(n $ red := (s $ red))", "[int size]": "(n $ size := (s $ size))",
          "[int height]": "(n $ height := (s $ height))", "[Node parent]": "(n $ parent := parent)"}
CASES_IN_A_HEAP = 400  # the concrete machine frees no object


class Judge:
    """Each program runs until its first break, which is on a tree of the least height."""

    def __init__(self, rule: Rule, levels: int, folder: Path) -> None:
        self.trees = valid_trees(rule, levels)
        self.levels = levels
        self.folder = folder
        within = sum(tree.height <= levels for tree in self.trees)
        starts = [*range(0, within, CASES_IN_A_HEAP), *range(within, len(self.trees), CASES_IN_A_HEAP), len(self.trees)]
        self.heaps = [(numbers, self.write_heap(numbers)) for numbers in map(range, starts, starts[1:])]

    def write_heap(self, numbers: range) -> Path:
        objects: dict[str, object] = {"judge": {"class": "Judge", "fields": {"first": f"case{numbers[0]}"}}}

        def shape(tree: Tree) -> str | None:
            if tree.children and tree.preorder not in objects:
                left, right = map(shape, tree.children)
                objects[tree.preorder] = {"class": "Shape", "fields": {"red": tree.red, "size": tree.size, "height": tree.height,
                                                                       "left": left, "right": right}}
            return tree.preorder if tree.children else None

        for n in numbers:
            fields = {"shape": shape(self.trees[n]), "number": n, "keys": 2 * self.trees[n].size + 1,
                      "next": f"case{n + 1}" if n + 1 in numbers else None}
            objects[f"case{n}"] = {"class": "Case", "fields": fields}
        heap = self.folder / f"heap-{numbers[0]}.json"
        heap.write_text(json.dumps({"this": "judge", "objects": objects}))
        return heap

    def broken(self, number: int, how: str) -> Judgement:
        tree = self.trees[number]
        return Judgement(Ruling.BREAKS_WITHIN if tree.height <= self.levels else Ruling.BREAKS_BEYOND, f"{tree.preorder} {how}")

    def on_concrete_machine(self, binary: Path, program: Program) -> Judgement:
        text = program.source.read_text()
        node = text[text.index("(class Node"):text.index("(class Tree")]
        driver = DRIVER.format(entry=program.entry, writes=" ".join(write for field, write in WRITES.items() if field in node))
        driven = program.source.with_name("driven.javalite")
        driven.write_text(text.replace("(class Node", driver + "(class Node", 1))
        for numbers, heap in self.heaps:
            calls = sum(2 * self.trees[n].size + 1 for n in numbers)
            run = subprocess.run([binary, "run", driven, "--entry", "Judge.first-break", "--mode", "concrete", "--heap", heap,
                                  "--unwind", str(calls + 100), "--timeout", "0"], capture_output=True, text=True)
            if run.returncode == 2:
                return Judgement(Ruling.ILL_FORMED)
            run.check_returncode()
            if re.search(r"^path 1 +cut", run.stdout, re.MULTILINE):
                return self.broken(numbers[0], "or a later tree: it does not end")
            result = re.search(r"^path 1 +returned (-?\d+)", run.stdout, re.MULTILINE)
            if not result:
                raise RuntimeError(f"the driver of {program.source} has no result:\n{run.stdout[:500]}")
            if result[1] != "-1":
                number, key = divmod(int(result[1]), 1000)
                return self.broken(number, f"with key {key}")
        return Judgement(Ruling.KEPT)

    def on_jvm(self, programs: Sequence[Program]) -> list[Judgement]:
        trees = self.folder / "trees.txt"
        trees.write_text("".join(tree.preorder + "\n" for tree in self.trees))
        words = [word for program in programs for word in (str(program.source), program.entry)]
        run = subprocess.run(["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", FOLDER / "Judge.java", trees, *words],
                             capture_output=True, text=True, check=True, timeout=600)
        plain = {"ill-formed": Judgement(Ruling.ILL_FORMED), "kept": Judgement(Ruling.KEPT)}
        return [plain.get(line) or self.broken(int(line.split()[0]), f"with key {line.split()[1]}")
                for line in run.stdout.splitlines()]
