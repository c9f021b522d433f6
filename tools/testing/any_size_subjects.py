# SPDX-License-Identifier: Apache-2.0
"""The correct trees that any_size_sweep.py mutates. proofs-tests/bench/any-size/README.md has their conventions."""
import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from planted_judge import ROOT

FOLDER = ROOT / "proofs-tests/bench/any-size"
SECTION = re.compile(r"(?:;|//) (Checker|Shared|Insertion|Deletion)\.\n")


@dataclass(frozen=True)
class Subject:
    file: str
    entries: tuple[str, ...]  # insertion, and deletion if there is one
    fields: tuple[str, ...]  # besides key, left, right and root
    is_large: str  # a test in the subject's language, with holes for a node and a threshold
    is_valid: str  # Java: each pass of the checker accepts the subtree t, on its widest arguments
    thresholds: tuple[int, ...] = (12, 300)

    @property
    def source(self) -> Path:
        return FOLDER / "subjects" / self.file

    @property
    def is_java(self) -> bool:
        return self.source.suffix == ".java"

    @property
    def node_fields(self) -> list[str]:
        return [field for field in ("key", "left", "right", *self.fields) if field != "count"]

    @cached_property
    def text(self) -> str:
        return self.source.read_text()


def exceeds(field: str) -> str:
    return f"(({{node}} != null) and (({{node}} $ {field}) > {{threshold}}))"


ANY_KEY = "Long.MIN_VALUE, Long.MAX_VALUE"
SUBJECTS = [
    Subject("sized.javalite", ("insert", "delete"), ("size",), exceeds("size"), f"within(t, {ANY_KEY})"),
    Subject("avl.javalite", ("insert", "delete"), ("height",), exceeds("height"), "sorted(t, null, null) && balanced(t)", (4, 9)),
    Subject("left-leaning.javalite", ("insert", "delete-min"), ("size", "red"), exceeds("size"),
            f"within(t, {ANY_KEY}) && black_height(t) >= 0"),
    Subject("heap.javalite", ("insert", "delete-min"), ("rank", "parent"), exceeds("rank"),
            "hangs(t, t.parent, Integer.MIN_VALUE)", (3, 6)),
    Subject("CountedTree.java", ("insert", "delete"), ("count",), "count > {threshold}", f"within(t, {ANY_KEY})"),
    Subject("AvlTree.java", ("insert", "delete"), ("height",), "{node} != null && {node}.height > {threshold}",
            "sorted(t, null, null) && levels(t) >= 0", (4, 9)),
    Subject("RedBlackTree.java", ("insert",), ("red", "parent"), "nodes({node}) > {threshold}",
            f"hangs(t, t.parent, {ANY_KEY})"),
]


def takes_key(entry: str) -> bool:
    return entry != "delete-min"


def section_at(text: str, offset: int) -> str:
    """Returns the name of the section, which is empty before the first."""
    return str(["", *SECTION.findall(text, 0, offset)][-1])


def checker_of(text: str) -> str:
    return str(SECTION.split(text)[2])
