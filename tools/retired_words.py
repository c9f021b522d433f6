# SPDX-License-Identifier: Apache-2.0
"""Finds the retired words of src/README.md in the prose of a Markdown page, and in the messages of a source file.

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
    r"the\s+(?:Java\s+)?runtime": "the JDK class library",
    r"books": "ghost fields",
    r"glances?": "unit propagation",
    r"stretch(?:es)?": "fast path",
    r"desks?": "worker context",
    r"ledgers?": "property table",
    r"complaints?": "diagnostic",
    r"(?<!no\s)(?<!enough\s)rooms?(?!\s+for\b)": "module",
    r"doors?": "public header",
    r"states\s+that\s+meet": "merged states",
    r"induction(?:\s+on\s[^.]{1,30}?)?\s+shows": "induction proves",
    r"(?<!there\s)(?:is|are)\s+no(?!\s+(?:longer|more|less|larger|smaller))": "is not",
}
NOT_PROSE = re.compile(r"^ *```.*?^ *```|`[^`]*`|\]\([^)]*\)|<!--.*?-->", re.S | re.M)

COMMENT = r"//[^\n]*|/\*.*?\*/"
DOUBLE = r'"(?:\\.|[^"\\\n])*"'
SINGLE = r"'(?:\\.|[^'\\\n])*'"
CHARACTER = r"'(?:\\[^'\n]*'?|[^'\\\n])'"
REGEX = r"(?<=[(=,:!&|])\s*/(?![/*])(?:\\.|\[[^]\n]*\]|[^/\n])+/"
# By suffix: comments and other tokens in which a quote begins no string, and a run of string literals that form one string.
TOKENS = {suffix: re.compile(tokens, re.S) for suffix, tokens in {
    ".cpp": rf'{COMMENT}|{CHARACTER}|(?P<string>(?:(?:R"(?P<mark>\w*)\(.*?\)(?P=mark)"|{DOUBLE})\s*)+)',
    ".java": rf'{COMMENT}|{CHARACTER}|(?P<string>(?:(?:""".*?"""|{DOUBLE})\s*\+?\s*)+)',
    ".js": rf"{COMMENT}|{REGEX}|(?P<string>{DOUBLE}|{SINGLE}|`(?:\\.|[^`\\])*`)",
    ".html": r"<!--.*?-->|(?P<string>(?<=>)[^<]+|(?:(?<=title=)|(?<=label=)|(?<=placeholder=))" + DOUBLE + ")",
}.items()}
TOKENS[".hpp"] = TOKENS[".def"] = TOKENS[".cpp"]
SEAM = re.compile(r'(?<!\\)"\s*\+?\s*"')
# JSON keys, placeholders, options and compound names, and the value of --replay.
NOT_WORDS = re.compile(r"""\\?"\w+\\?":|\$?\{[^{}\n]*\}|[\w.]*\w[-_$./]\w[-\w$./]*|--[-\w]+|\bcaged\b""")


def retired_in_messages(source: str, suffix: str) -> Iterator[tuple[int, str]]:
    """Yields a line number and a message for each use in a string literal. A literal without a space is a name or a key."""
    for token in TOKENS[suffix].finditer(source):
        text = SEAM.sub("", (token["string"] or "").rstrip("+ \n"))
        if " " not in text:
            continue
        first_line = source.count("\n", 0, token.start()) + 1
        prose = NOT_WORDS.sub("§", re.sub(r"\\[nt]", " ", text))
        for _, message in uses_in(prose):
            yield first_line, message


def retired_words(page: str) -> Iterator[tuple[int, str]]:
    """Yields a line number and a message for each use outside code and link targets."""
    return uses_in(NOT_PROSE.sub(lambda skipped: "§" + "\n" * skipped[0].count("\n") + " ", page))


def uses_in(prose: str) -> Iterator[tuple[int, str]]:
    for pattern, term in TERMS.items():
        for found in re.finditer(rf"\b{pattern}\b", prose, re.I):
            words = " ".join(found[0].split())
            yield prose.count("\n", 0, found.start()) + 1, f"'{words}' is retired; write '{term}' (src/README.md)"
