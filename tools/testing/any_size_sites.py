# SPDX-License-Identifier: Apache-2.0
"""Finds the statements and conditions of a subject, and the single changes that can be made to them."""
import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from javalite_forms import Form, classes

# Each operator has patterns for one token, with their replacements. `=` compares only in Javalite.
COMPARISONS = [(rf"(?<= ){old}(?= )", new) for old, news in
               {"<": "<= >", "<=": "< >", ">": ">= <", ">=": "> <"}.items() for new in news.split()]
SIDES = [(r"(?<=[ .-])left\b", "right"), (r"(?<=[ .-])right\b", "left"), (r"Left\b", "Right"), (r"Right\b", "Left")]
TRUTHS = [(r"\btrue\b", "false"), (r"\bfalse\b", "true")]
SIGNS = [(r"(?<= )\+(?==? )", "-"), (r"(?<= )-(?==? )", "+")]
JAVALITE_TOKENS = {"comparison": [*COMPARISONS, (r"(?<= )=(?= )", "!="), ("!=", "=")], "side": SIDES, "constant": SIGNS,
                   "boolean": [*TRUTHS, (r"\band\b", "or"), (r"\bor\b", "and"), (r"\bnot\b", "begin")]}
JAVA_TOKENS = {"comparison": [*COMPARISONS, ("==", "!="), ("!=", "==")], "side": SIDES, "constant": SIGNS,
               "boolean": [*TRUTHS, ("&&", "||"), (r"\|\|", "&&"), (r"!(?=\w)", "")]}
NUMBER = re.compile(r"(?<![\w-])-?\d+")
JAVA_STATEMENT = re.compile(r"(?:^ +|\) )((?:[\w.]+ [-+]?= |(?!if\b)\w+\(|return\b|break\b)[^;\n]*;)$", re.MULTILINE)
JAVA_GUARDED = re.compile(r"^ +(if \(.*;)$", re.MULTILINE)
JAVA_TEST = re.compile(r"(?:if|while) \((.*?)\) (?:\{|return\b|[\w.]+ = )")


class Role(Enum):
    EXPRESSION = auto()
    CONJUNCT = auto()
    STATEMENT = auto()


@dataclass(frozen=True)
class Site:
    """A piece of code that may be put under a test."""

    start: int
    end: int
    role: Role


@dataclass(frozen=True)
class Edit:
    operator: str
    start: int
    end: int
    new: str


def sites_in(form: Form, role: Role) -> Iterator[Site]:
    if not form.items:
        return
    yield Site(form.start, form.end, role)
    head, last = form.words[0], len(form.items) - 1
    for index, item in enumerate(form.items):
        is_result = (head == "if" and index > 1) or (head in ("begin", "var") and index == last)
        is_dropped = role is Role.STATEMENT if is_result else head == "begin"
        yield from sites_in(item, Role.STATEMENT if is_dropped else Role.CONJUNCT if "and" in form.words else Role.EXPRESSION)


def javalite_sites(text: str) -> list[Site]:
    methods = [method for form in classes(text) for method in form.items[-1].items]
    return [site for method in methods for site in sites_in(method.items[-1], Role.EXPRESSION)]


def java_sites(text: str) -> list[Site]:
    patterns = [(JAVA_STATEMENT, Role.STATEMENT), (JAVA_GUARDED, Role.STATEMENT), (JAVA_TEST, Role.EXPRESSION)]
    return [Site(*match.span(1), role) for pattern, role in patterns for match in pattern.finditer(text)]


def token_edits(text: str, tokens: dict[str, list[tuple[str, str]]]) -> Iterator[Edit]:
    for operator, patterns in tokens.items():
        yield from (Edit(operator, *match.span(), new) for pattern, new in patterns for match in re.finditer(pattern, text))
    yield from (Edit("constant", *match.span(), str(int(match[0]) + step)) for match in NUMBER.finditer(text) for step in (-1, 1))


def javalite_edits(text: str) -> list[Edit]:
    """Edits only the bodies of methods. A conjunct is dropped like a statement."""
    sites = javalite_sites(text)
    nothing = {Role.STATEMENT: "null", Role.CONJUNCT: "true"}
    drops = [Edit("drop", site.start, site.end, nothing[site.role]) for site in sites if site.role in nothing]
    return drops + [edit for edit in token_edits(text, JAVALITE_TOKENS) if any(s.start <= edit.start < s.end for s in sites)]


def java_edits(text: str) -> list[Edit]:
    """Edits only the bodies of methods, whose lines have at least four spaces in front."""
    drops = [Edit("drop", site.start, site.end, "{ }") for site in java_sites(text)
             if site.role is Role.STATEMENT and not text.startswith("return", site.start)]
    return drops + [edit for edit in token_edits(text, JAVA_TOKENS)
                    if text.startswith("    ", text.rfind("\n", 0, edit.start) + 1)]
