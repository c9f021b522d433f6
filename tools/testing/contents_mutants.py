# SPDX-License-Identifier: Apache-2.0
"""The containers that any_size_contents.py mutates, and the changes that aim at their contents and results."""
import random
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import any_size_sequences
from any_size_mutants import Mutant, above, described, in_turns
from any_size_sequences import MARK
from any_size_sites import Edit, java_edits, java_sites
from any_size_subjects import Subject
from planted_judge import ROOT

FOLDER = ROOT / "proofs-tests/bench/contents"
METHOD = re.compile(r"^  (?P<access>public|private) (?P<type>\S+) (?P<name>\w+)\(.*?^  }$", re.M | re.S)
NUMBER_READ = r"(?<!int )(?<![\w.])(?:key|index|value|i)\b(?![.(]| [-+]?= )"
# Each operator has patterns with their replacements. javac rejects the mutants whose types do not fit.
OPERATORS = {
    "copy": [(r"(\w+\.(?:key|value)|cells\[.*\]) = .*;", "{ }"), (r"(\w+\.\w+) = (\w+\.\w+|key|value);", r"\2 = \1;"),
             (r"(?<== )value;", "null;"), (r"(?<== )(key|value);", r"(short) \1;"), (r"(?<== )(key|value);", r"Math.abs(\1);"),
             (r"\bvalue(?=;)", "key"), (r"(?<=\.)key(?=;)", "value")],
    "node": [(r"\b\w+\.(?:left|right|next|prev)(?=[;,)])", "null"), (r"\b(?:heir|nearer|tail)(?=\.\w+;|;)", "n"),
             (r"\b(?:n|heir)(?=\.(?:key|value)\b(?! =))", "root"), (r"\b(?:n|tail|walked\(index\))(?=\.value)", "head"),
             (r"\bhead(?=\.value)", "tail"), (r"(?<=cells\[)[^\]]+", "0"),
             (r"Objects\.equals\((\w+), (\S+)\)(?=\))", r"\1 == \2"), (r"(?<=value)\.equals\((\S+)\)(?=\))", r" == \1")],
    "swap": [(r"(?<=[( ])([\w.]+), ([\w.]+)(?=[,)])", r"\2, \1"), (r"\? ([\w.]+) : ([\w.]+)", r"? \2 : \1"),
             (r"([\w.]+)\.compareTo\(([\w.]+)\)", r"\2.compareTo(\1)")],
    "off-by-one": [(NUMBER_READ, r"(\g<0> + 1)"), (NUMBER_READ, r"(\g<0> - 1)")],
}
# By the type of the result. Any other type is a reference.
RESULTS = {"int": [r"(\1) + 1", "0", r"(short) (\1)"], "boolean": [r"!(\1)", "true", "false"]}
RETURN = re.compile(r"return (.*);")
THROW = re.compile(r"throw new .*;")
EARLY_RETURNS = {"void": "return;", "int": "return 0;", "boolean": "return false;"}
RARE_ARGUMENTS = {"int": ["{} == 7", "{} == Integer.MIN_VALUE"], "reference": ["{} == null"]}


@dataclass(frozen=True)
class Container(Subject):
    entries: tuple[str, ...] = ()  # unused: each public method is an entry
    fields: tuple[str, ...] = ()
    is_large: str = "size > {threshold}"
    is_valid: str = "valid()"
    thresholds: tuple[int, ...] = (4, 30)
    options: tuple[str, ...] = ()  # of check

    @property
    def source(self) -> Path:
        return FOLDER / "subjects" / self.file

    @cached_property
    def methods(self) -> list[re.Match[str]]:
        return list(METHOD.finditer(self.text, self.text.index(MARK)))

    def callers(self, name: str) -> list[str]:
        """Returns the public methods that run this method."""
        reached = {name}
        for _ in self.methods:
            reached |= {m["name"] for m in self.methods if reached & set(re.findall(r"(?<![\w.])(\w+)\(", m[0]))}
        return [m["name"] for m in self.methods if m["access"] == "public" and m["name"] in reached]


CONTAINERS = [
    Container("IntMap.java"), Container("KeySet.java"), Container("SkewHeap.java", options=("--assume-tree",)),
    Container("AvlMap.java", is_large="root != null && root.height > {threshold}", thresholds=(2, 5)),
    Container("SinglyList.java"), Container("DoublyList.java"), Container("ArrayStack.java"), Container("RingQueue.java"),
]


def edits_of_results(text: str, method: re.Match[str]) -> Iterator[Edit]:
    """Changes a result, hides a throw, or returns at once for one argument."""
    header, early = method[0].partition("\n")[0], EARLY_RETURNS.get(method["type"], "return null;")
    body = method.start() + len(header)
    for found in RETURN.finditer(text, body, method.end()):
        yield from (Edit("result", *found.span(1), found.expand(new)) for new in RESULTS.get(method["type"], ["null"]))
    yield from (Edit("result", *found.span(), early) for found in THROW.finditer(text, body, method.end()))
    for kind, name in re.findall(r"(int|[KVT]) (\w+)(?=[,)])", header):
        for test in RARE_ARGUMENTS["int" if kind == "int" else "reference"]:
            yield Edit("rare", body, body, f" if ({test.format(name)}) {early}")


def edits_of(container: Container, method: re.Match[str]) -> Iterator[Edit]:
    text, body = container.text, method.start() + method[0].index("\n")
    for operator, patterns in OPERATORS.items():
        for pattern, new in patterns:
            yield from (Edit(operator, *found.span(), found.expand(new))
                        for found in re.compile(pattern).finditer(text, body, method.end()))
    yield from edits_of_results(text, method)
    yield from (edit for edit in java_edits(text) if body <= edit.start < method.end())
    # The thresholds of the sweep of sequences are beyond the states of this judge.
    yield from (Edit("sequence", body + start, body + end, new)
                for start, end, new in any_size_sequences.edits(text[body:method.end()]) if "size < " not in new)


def originals(container: Container) -> list[Mutant]:
    return [Mutant(container, f"{container.source.stem}-original-{m['name']}", container.text, m["name"])
            for m in container.methods if m["access"] == "public"]


def mutants(container: Container, seed: int) -> list[Mutant]:
    """Returns distinct mutants in a seeded order, in which the operators and the thresholds take turns."""
    text, sites, choices = container.text, java_sites(container.text), random.Random(f"{seed} {container.file}")
    groups: dict[str | int, list[Mutant]] = defaultdict(list)
    seen = {text}
    for method in container.methods:
        for edit in edits_of(container, method):
            if text[edit.start:edit.end] == edit.new:
                continue
            variants: dict[str | int, Edit | None] = {edit.operator: edit}
            if edit.operator in (*OPERATORS, "result"):
                variants |= {threshold: above(container, edit, sites, threshold) for threshold in container.thresholds}
            for group, one in variants.items():
                if one and (new := text[:one.start] + one.new + text[one.end:]) not in seen:
                    seen.add(new)
                    entry = choices.choice(container.callers(method["name"]))
                    name = f"{container.source.stem}-{one.operator}-{len(seen)}-{entry}"
                    groups[group].append(Mutant(container, name, new, entry, described(text, one)))
    return in_turns(groups.values(), choices)
