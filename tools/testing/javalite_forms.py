# SPDX-License-Identifier: Apache-2.0
"""A reader of Javalite's brackets that keeps the position of each form. It knows no strings and no block comments."""
import re
from dataclasses import dataclass


@dataclass(frozen=True)
class Form:
    """A word, or a list of forms."""

    start: int
    end: int
    word: str = ""
    items: tuple["Form", ...] = ()

    @property
    def words(self) -> list[str]:
        """The items, with an empty word for each list."""
        return [item.word for item in self.items]


def read(text: str) -> Form:
    starts: list[int] = []
    lists: list[list[Form]] = [[]]
    for token in re.finditer(r";.*|[][()]|[^][()\s;]+", text):
        if token[0] in "([":
            starts.append(token.start())
            lists.append([])
        elif token[0] in ")]":
            items = tuple(lists.pop())
            lists[-1].append(Form(starts.pop(), token.end(), items=items))
        elif not token[0].startswith(";"):
            lists[-1].append(Form(token.start(), token.end(), token[0]))
    (program,), = lists
    return program


def classes(text: str) -> tuple[Form, ...]:
    return read(text).items[0].items
