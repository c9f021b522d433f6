# SPDX-License-Identifier: Apache-2.0
"""The mutants of a subject: one token changed or one statement dropped, always or only above a size."""
import itertools
import random
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from any_size_sites import Edit, Role, Site, java_edits, java_sites, javalite_edits, javalite_sites
from any_size_subjects import Subject, section_at

# The first line of a method, in either language.
HEADER = re.compile(r"^(?: {5}\((?:int|bool|Node) .*| {2}\w.*\) \{)$", re.MULTILINE)


@dataclass(frozen=True)
class Mutant:
    subject: Subject
    name: str
    text: str
    entry: str
    change: str = ""  # empty for the subject as it is


def originals(subject: Subject) -> list[Mutant]:
    return [Mutant(subject, f"{subject.source.stem}-original-{entry}", subject.text, entry) for entry in subject.entries]


def above(subject: Subject, edit: Edit, sites: list[Site], threshold: int) -> Edit | None:
    """Returns an edit that has its effect only in a large subtree `n`, or in a large tree if the method has no `n`."""
    around = [site for site in sites if site.start <= edit.start and edit.end <= site.end]
    if not around:
        return None
    site, text = min(around, key=lambda site: site.end - site.start), subject.text
    has_node = re.search(r"Node n\b", HEADER.findall(text, 0, text.index("\n", site.start))[-1])
    test = subject.is_large.format(node="n" if has_node else "root" if subject.is_java else "(this $ root)", threshold=threshold)
    old, new = text[site.start:site.end], text[site.start:edit.start] + edit.new + text[edit.end:site.end]
    choice = (f"(if {test} {new} else {old})" if not subject.is_java
              else f"{{ if ({test}) {{ {new} }} else {{ {old} }} }}" if site.role is Role.STATEMENT
              else f"({test}) ? ({new}) : ({old})")
    return Edit(f"{edit.operator}-above{threshold}", site.start, site.end, choice)


def described(text: str, edit: Edit) -> str:
    line = text.count("\n", 0, edit.start) + 1
    return " ".join(f"line {line}: `{text[edit.start:edit.end]}` becomes `{edit.new}`".split())


def in_turns(groups: Iterable[list[Mutant]], choices: random.Random) -> list[Mutant]:
    """Returns one random mutant of each group, then a second one of each, and so on."""
    turns = [choices.sample(group, len(group)) for group in groups]
    choices.shuffle(turns)
    return [mutant for turn in itertools.zip_longest(*turns) for mutant in turn if mutant]


def applied(subject: Subject, edit: Edit, number: int) -> Iterator[Mutant]:
    """Yields the mutant once for each entry that it concerns."""
    text = subject.text
    section = section_at(text, edit.start)
    entries = {"Insertion": subject.entries[:1], "Deletion": subject.entries[1:]}.get(section, subject.entries)
    for entry in entries:
        yield Mutant(subject, f"{subject.source.stem}-{section.lower()}-{edit.operator}-{number}-{entry}",
                     text[:edit.start] + edit.new + text[edit.end:], entry, described(text, edit))


def mutants(subject: Subject, seed: int) -> list[Mutant]:
    """Returns all mutants in a seeded order, in which the five operators and the two thresholds take turns."""
    text = subject.text
    edits, sites = (java_edits(text), java_sites(text)) if subject.is_java else (javalite_edits(text), javalite_sites(text))
    groups: dict[str | int, list[Mutant]] = defaultdict(list)
    for number, edit in enumerate(edit for edit in edits if section_at(text, edit.start)):
        groups[edit.operator] += applied(subject, edit, number)
        for threshold in subject.thresholds:
            if late := above(subject, edit, sites, threshold):
                groups[threshold] += applied(subject, late, number)
    return in_turns(groups.values(), random.Random(f"{seed} {subject.file}"))
