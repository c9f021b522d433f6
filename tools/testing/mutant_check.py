# SPDX-License-Identifier: Apache-2.0
"""Checks the mutants and their table against the sources, without a build."""
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache

from mutant_list import CATCHERS, FAULTS, ROOT, Mutant, read_rows

CASE = re.compile(r"(?:(?P<prefix>\w+)/)?(?P<suite>\w+)\.(?P<test>\w+)(?:/(?P<parameter>\w+))?")


def letters(text: str) -> str:
    return re.sub("[^a-z0-9]", "", text.lower())


@cache
def names_of_files(folder: str) -> set[str]:
    """Returns the names that a parameter may take from a file: each end of its path, with and without the extension."""
    files = [file.relative_to(ROOT) for file in (ROOT / folder).rglob("*") if file.is_file()]
    paths = [path.parts for file in files for path in (file, file.with_suffix(""))]
    return {letters("".join(parts[first:])) for parts in paths for first in range(len(parts))}


def defines(source: str, case: str) -> bool:
    """A parameter must be named after a file, or stand in the source. Only a build can tell whether its number exists."""
    parts = CASE.fullmatch(case)
    if not parts:
        return False
    macro = "TEST_P" if parts["prefix"] else "TEST|TEST_F|RC_GTEST_PROP|RC_GTEST_FIXTURE_PROP"
    if not re.search(rf"^({macro})\(\s*{parts['suite']},\s*{parts['test']}\b", source, re.MULTILINE):
        return False
    if not parts["prefix"]:
        return not parts["parameter"]
    values = re.search(rf"^INSTANTIATE_TEST_SUITE_P\(\s*{parts['prefix']},\s*{parts['suite']},([^;]*)", source, re.MULTILINE)
    if not values or not parts["parameter"]:
        return False
    name = letters(parts["parameter"])
    if folder := re.search(r'java_sources\("([^"]*)"\)', values[1]):
        return name in names_of_files(folder[1])
    return (name.rstrip("0123456789") in letters(source)
            or any(name in names_of_files(top) for top in ("proofs-tests", "examples")))


def stale(mutants: Sequence[Mutant]) -> Iterator[str]:
    """Yields an error for each mutant that does not fit the code or has no row, and each row whose mutant or case is gone."""
    faults, table = FAULTS.relative_to(ROOT), CATCHERS.relative_to(ROOT)
    names = Counter(mutant.name for mutant in mutants)
    yield from (f"{faults}: error: {count} mutants are named '{name}'" for name, count in names.items() if count > 1)
    rows = read_rows()
    for mutant in mutants:
        if mutant.name not in rows:
            yield (f"{table}: error: no test is known to catch '{mutant.name}'\n"
                   "  hint: ./dev mutants --new --write looks for one")
        file = ROOT / mutant.file
        if not file.exists() or mutant.applied_to(file.read_text()) is None:
            yield f"{faults}: error: '{mutant.name}' does not fit {mutant.file}"
    sources: dict[str, str] = {}
    for file in (ROOT / "proofs-tests").rglob("*_test.cpp"):
        sources[file.stem] = sources.get(file.stem, "") + file.read_text()
    for name, row in rows.items():
        stem, _, case = row.case.partition(":")
        if name not in names:
            yield f"{table}: error: no mutant is named '{name}'"
        elif stem not in sources or (case and not defines(sources[stem], case)):
            yield (f"{table}: error: {row.case}, which caught '{name}', is gone\n"
                   "  hint: correct the name of the case, or find another with ./dev mutants --only REGEX --write")
