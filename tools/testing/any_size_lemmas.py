# SPDX-License-Identifier: Apache-2.0
"""The learned summaries in a JSON report of `check`, and the translation of one lemma into Java.

A lemma is written with Java's operators, so only its terms and numbers need a translation.
Its arithmetic is that of `long`, since the text shows no wrap-around.
"""
import json
import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from enum import Enum

NAME = r"[A-Za-z_]\w*(?:-\w+)*"
TERM = (rf"(?P<term>(?:(?P<measure>{NAME})\()?(?P<first>first )?(?P<base>(?:this\.)?{NAME})(?P<prime>')?"
        rf"(?P<path>(?:\.{NAME})*)(?(measure)\)))")
TOKEN = re.compile(rf"(?P<same>(?:null|true|false)\b(?!-)|[-+*?:<>] |[<>=!]= |&&|\|\||[!() ])|(?P<number>-?\d+)|{TERM}|.")
# heapsum's min(null) is 2^64, and its max(null) is -2^64. This number is also beyond all keys, and fits a long.
BEYOND = 2**60


class Moment(Enum):
    BEFORE = "before"
    AFTER = "after"
    ITERATION = "at each iteration of"


@dataclass(frozen=True)
class Lemma:
    moment: Moment
    owner: str  # the name of a recursive method, or the line of a loop
    text: str

    def __str__(self) -> str:
        owner = f"the loop at line {self.owner}" if self.moment is Moment.ITERATION else self.owner
        return f"{self.moment.value} {owner}: `{self.text}`"

    def negated(self) -> "Lemma":
        return replace(self, text=f"!({self.text})")


class Unreadable(Exception):
    """The argument says why a lemma has no translation."""


@dataclass(frozen=True)
class Words:
    """The names that a lemma may use. Each is spelt as in Java."""

    variables: Collection[str]  # with `result`, and with `this.f` for the fields of the holder
    fields: Collection[str]
    measures: Collection[str]


@dataclass(frozen=True)
class Term:
    java: str
    is_of_entry: bool  # it has the value from the start of the call or loop


def lemmas_in(report: str) -> list[Lemma]:
    lemmas = []
    for method in json.loads(report)["methods"]:
        proof = method.get("induction") or {}
        for recursion in proof.get("recursions", []):
            lemmas += [Lemma(Moment.BEFORE, recursion["method"], text) for text in recursion["invariants"]]
            lemmas += [Lemma(Moment.AFTER, recursion["method"], text) for text in recursion.get("afterwards", [])]
        for loop in proof.get("loops", []):
            lemmas += [Lemma(Moment.ITERATION, str(loop["where"]["line"]), text) for text in loop["invariants"]]
    return lemmas


def known(name: str, names: Collection[str]) -> str:
    spelt = name.replace("-", "_")
    if spelt not in names:
        raise Unreadable(f"the judge has no meaning for `{name}`")
    return spelt


def term_of(token: re.Match[str], moment: Moment, words: Words) -> Term:
    """Fields and measures become the methods of any_size_measures.py."""
    java = known(token["base"], words.variables)
    for field in token["path"].split(".")[1:]:
        java = f"field${known(field, words.fields)}({java})"
    if token["measure"]:
        java = f"measure${known(token['measure'], words.measures)}({java})"
    is_of_entry = bool(token["first"]) if moment is Moment.ITERATION else not token["prime"] and token["base"] != "result"
    return Term(f"Probes.wide({java})", is_of_entry)


def number_of(digits: str) -> str:
    number = int(digits)
    if abs(number) == 2**64:
        return f"{number // 2**64 * BEYOND}L"
    if abs(number) >= BEYOND:
        raise Unreadable(f"{number} is too large for the judge")
    return f"{number}L"


def translated(lemma: Lemma, words: Words) -> Iterator[str | Term]:
    """Yields the pieces of a Java expression, or raises Unreadable."""
    for token in TOKEN.finditer(lemma.text):
        if token["term"]:
            yield term_of(token, lemma.moment, words)
        elif token["number"]:
            yield number_of(token["number"])
        elif token["same"]:
            yield token["same"]
        else:
            raise Unreadable(f"the judge has no meaning for `{token[0]}`")
