# SPDX-License-Identifier: Apache-2.0
"""Puts the evaluation of lemmas into a mutant's Java: a wrapper around each summarized method, and a test at each loop head."""
import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from any_size_lemmas import Lemma, Moment, Term, Unreadable, Words, translated
from any_size_measures import DECLARATION, measures_of
from any_size_mutants import Mutant

LOOP = re.compile(r"( +)while \((.*)\) (\{.*)")
WRAPPER = """  {type} {name}({parameters}) {{
    if (!{admission}) {{ {plain} }}
    {before}
    {call}
    {after}
    {end}
  }}
  {type} body${name}({parameters}) {{"""
# A switch expression puts statements into the loop's test.
PROBED_LOOP = "{indent}{entry} while (switch (0) {{ default -> {{ if ({admission}) {{ {tests} }} yield {test}; }} }}) {rest}"


@dataclass
class Site:
    """The statements that evaluate the lemmas of one method or loop. Each term is computed once, into a variable."""

    prefix: str
    variables: dict[Term, str] = field(default_factory=dict)
    before: list[str] = field(default_factory=list)
    later: list[str] = field(default_factory=list)

    def add(self, number: int, moment: Moment, pieces: Sequence[str | Term]) -> None:
        for term in pieces:
            if isinstance(term, Term) and term not in self.variables:
                self.variables[term] = f"{self.prefix}${len(self.variables)}"
                (self.before if term.is_of_entry else self.later).append(f"var {self.variables[term]} = {term.java};")
        formula = "".join(self.variables[piece] if isinstance(piece, Term) else piece for piece in pieces)
        (self.before if moment is Moment.BEFORE else self.later).append(f"Probes.test({number}, {formula});")


def parameters_of(header: re.Match[str]) -> dict[str, str]:
    """Returns the type of each parameter by its name."""
    return {name: kind for kind, name in map(str.split, filter(None, header["parameters"].split(",")))}


def admission(header: re.Match[str]) -> str:
    sizes = [f"nodesUpTo$({name}, Probes.SMALL + 1)" for name, kind in parameters_of(header).items() if kind == "Node"]
    return f"Probes.admits(Probes.isLarge() ? {' + '.join(sizes) or 0} : 0)"


class Instrumenter:
    """`code` is the instrumented Java. `unreadable` has the reason for each lemma that is not in it, by the lemma's number."""

    def __init__(self, mutant: Mutant, code: str, lemmas: Sequence[Lemma]) -> None:
        self.subject, self.code, self.lemmas = mutant.subject, code, lemmas
        self.measures = measures_of(mutant)
        self.unreadable: dict[int, str] = {}
        # Loops are found by their lines, which a wrapper would shift.
        for owner in dict.fromkeys(lemma.owner for lemma in lemmas if lemma.moment is Moment.ITERATION):
            self.probe_loop(owner)
        for owner in dict.fromkeys(lemma.owner for lemma in lemmas if lemma.moment is not Moment.ITERATION):
            self.wrap_method(owner)
        end = self.code.rindex("}")
        self.code = self.code[:end] + self.measures.java + self.code[end:]

    def give_up(self, owner: str, reason: str) -> None:
        self.unreadable |= {number: reason for number, lemma in enumerate(self.lemmas) if lemma.owner == owner}

    def site(self, owner: str, header: re.Match[str]) -> Site:
        site = Site(f"term{owner.replace('-', '_')}")
        own = [f"this.{name}" for name in ("root", *self.subject.fields) if name not in self.subject.node_fields]
        for number, lemma in enumerate(self.lemmas):
            if lemma.owner != owner:
                continue
            result = ["result"] if lemma.moment is Moment.AFTER and header["type"] != "void" else []
            words = Words([*parameters_of(header), *own, *result], self.subject.node_fields, self.measures.names)
            try:
                site.add(number, lemma.moment, list(translated(lemma, words)))
            except Unreadable as reason:
                self.unreadable[number] = str(reason)
        return site

    def probe_loop(self, line: str) -> None:
        lines, index = self.code.split("\n"), int(line) - 1
        loop = LOOP.fullmatch(lines[index]) if self.subject.is_java else None
        if not loop:
            return self.give_up(line, "the judge finds no `while` there")
        *_, header = DECLARATION.finditer("\n".join(lines[:index]))
        site = self.site(line, header)
        lines[index] = PROBED_LOOP.format(indent=loop[1], entry=" ".join(site.before), admission=admission(header),
                                          tests=" ".join(site.later), test=loop[2], rest=loop[3])
        self.code = "\n".join(lines)

    def wrap_method(self, owner: str) -> None:
        headers = [header for header in DECLARATION.finditer(self.code) if header["name"] == owner.replace("-", "_")]
        if len(headers) != 1:
            return self.give_up(owner, "the judge finds no single method of that name")
        header = headers[0]
        site, body = self.site(owner, header), f"body${header['name']}({', '.join(parameters_of(header))});"
        call, end = (body, "return;") if header["type"] == "void" else (f"var result = {body}", "return result;")
        wrapper = WRAPPER.format(**header.groupdict(), admission=admission(header), plain=f"{call} {end}", call=call, end=end,
                                 before="\n    ".join(site.before), after="\n    ".join(site.later))
        self.code = self.code[:header.start()] + wrapper + self.code[header.end():]
