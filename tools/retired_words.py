# SPDX-License-Identifier: Apache-2.0
"""Finds the glossary's retired words in the prose of a Markdown page.

Words that also have an ordinary meaning in the manual (place, way, part, text, above) cannot be told mechanically."""
import re
from collections.abc import Iterator

TERMS = {
    r"questions?": "query",
    r"cage[ds]?": "sandbox",
    r"wardens?": "supervisor",
    r"walls": "sandbox policy",
    r"failing\s+inputs?": "counterexample",
    r"texts": "strings",
    r"rounds(?!\s+(?:to|up|down))": "iterations",
    r"unknowns": "symbolic values",
    r"the\s+runtime": "the JDK class library",
    r"books": "ghost fields",
    r"glances?": "unit propagation",
    r"stretch(?:es)?": "fast path",
    r"desks?": "worker context",
    r"ledgers?": "property table",
    r"complaints?": "diagnostic",
    r"rooms?": "module",
    r"doors?": "public header",
    r"states\s+that\s+meet": "merged states",
    r"induction\s+shows": "induction proves",
    r"(?<!there\s)(?:is|are)\s+no(?!\s+(?:longer|more|less|larger|smaller))": "is not",
}
NOT_PROSE = re.compile(r"^ *```.*?^ *```|`[^`]*`|\]\([^)]*\)|<!--.*?-->|^## Older words$.*?(?=^## |\Z)", re.S | re.M)


def retired_words(page: str) -> Iterator[tuple[int, str]]:
    """Yields a line number and a message for each use outside code, link targets and the glossary's table."""
    prose = NOT_PROSE.sub(lambda skipped: "§" + "\n" * skipped[0].count("\n") + " ", page)
    for pattern, term in TERMS.items():
        for found in re.finditer(rf"\b{pattern}\b", prose, re.I):
            words = " ".join(found[0].split())
            yield prose.count("\n", 0, found.start()) + 1, f"'{words}' is retired; write '{term}' (docs/glossary.md)"
