#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks the table of core rules in semantics/README.md against the cards, the C++ functions and the Coq definitions.

A card is in the table if it cites the paper, or if Coq has a definition with its name. Usage: check_rules.py [ROOT]
"""
import pathlib
import re
import sys
from collections.abc import Iterator

README = "semantics/README.md"
MUTANTS = "proofs-tests/coq/mutants.txt"
ROW = re.compile(r"^\| `([a-z-]+/[a-z-]+)` \| `(\S+)` \| `(\w+)` \| `(\w+)` in `(\w+\.v)` \|$", re.M)
CARD = re.compile(r"^// RULE +(\S+) *(.*)\n(?=(?://.*\n)*(?:[^(\n/]*?(\w+)\()?)", re.M)
# The definitions whose names begin like this are rules.
RULE_NAME = re.compile(r"(ceks|common)_|(concrete|lazy|summary)_(read|write|initialise\w*)$")
# The card concrete/write on the lazy store, and the union of the three cards lazy/initialise-*.
WITHOUT_CARD = {"lazy_write", "lazy_initialise"}


def read_cards(semantics: pathlib.Path) -> Iterator[tuple[str, tuple[str, str, str]]]:
    """Yields each rule with its file, function and source. A card that heads its file belongs to the function of its name."""
    for file in sorted(semantics.rglob("*.cpp")):
        text = file.read_text(encoding="utf-8")
        for rule, source, function in CARD.findall(text):
            own = rule.split("/")[1].replace("-", "_")
            yield rule, (str(file.relative_to(semantics)), function or (own if f"\nvoid {own}(" in text else "nothing"), source)


def problems(root: pathlib.Path) -> Iterator[str]:
    cards = dict(read_cards(root / "semantics"))
    definitions = {name: file.name
                   for file in sorted((root / "proofs-tests/coq/model").glob("*.v"))
                   for name in re.findall(r"^\s*(?:Definition|Fixpoint) (\w+)", file.read_text(encoding="utf-8"), re.M)}
    rows = ROW.findall((root / README).read_text(encoding="utf-8"))
    for rule, file, function, name, module in rows:
        if rule not in cards:
            yield f"{rule} has no card"
        elif cards[rule][:2] != (file, function):
            yield f"the card of {rule} is on {cards[rule][1]} in {cards[rule][0]}, not on {function} in {file}"
        if name != re.sub("[/-]", "_", rule):
            yield f"the Coq definition of {rule} must have the card's name, not {name}"
        if definitions.get(name) != module:
            yield f"proofs-tests/coq/model/{module} does not define {name}"
    listed = {row[0] for row in rows}
    seeded = re.findall(r"^(\S+) .*\n@ ", (root / MUTANTS).read_text(encoding="utf-8"), re.M)
    for rule, (_, _, source) in cards.items():
        if rule in listed and rule.startswith("ceks/") and not source.startswith("[ehs") and rule not in seeded:
            yield f"{rule} has no seeded change in {MUTANTS}"
        if rule not in listed and (source.startswith("[ehs") or re.sub("[/-]", "_", rule) in definitions):
            yield f"the core rule {rule} has no row"
    for name in sorted(definitions.keys() - {row[3] for row in rows} - WITHOUT_CARD):
        if RULE_NAME.match(name):
            yield f"the Coq rule {name} has no row"


def main() -> int:
    root = pathlib.Path(sys.argv[1]) if len(sys.argv) > 1 else pathlib.Path(__file__).resolve().parents[2]
    found = [f"{README}: error: {problem}" for problem in problems(root)]
    print("\n".join(found) or "core rules: the table, the cards, the C++ functions and the Coq definitions agree")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
