# SPDX-License-Identifier: Apache-2.0
"""Rewrites C++ source so that the environment variable HEAPSUM_MUTANT selects a fault by its name.

A function with faults gets one copy of its body for each, and keeps the original for all other names. A fault outside
a function body gets no switch. What the compiler evaluates of a constexpr function has no fault.
"""
import re
from collections.abc import Iterator, Sequence

from mutant_list import Mutant

VARIABLE = "HEAPSUM_MUTANT"
PRELUDE = f"""#ifndef HEAPSUM_MUTANT_SWITCH
#define HEAPSUM_MUTANT_SWITCH
#include <cstdlib>
[[gnu::noinline]] inline unsigned long long heapsum_read_mutant() {{
  unsigned long long key = 0;
  for (const char* c = std::getenv("{VARIABLE}"); c && *c; ++c) key = key * 1000003 + static_cast<unsigned char>(*c);
  return key;
}}
[[gnu::always_inline]] inline unsigned long long heapsum_mutant() {{
  static const unsigned long long key = heapsum_read_mutant();
  return key;
}}
#endif
#line 1
"""
NOT_CODE = re.compile(r"""//[^\n]* | /\*.*?\*/ | ^[ ]*\#(?:\\\n|[^\n])* | R"(\w*)\(.*?\)\1" | "(?:\\.|[^"\\])*"
                          | \b\d[\w']* | '(?:\\.|[^'\\])+'""", re.VERBOSE | re.DOTALL | re.MULTILINE)
# What precedes a body: parameters, qualifiers and a return type, or the last initializer of a constructor.
HEAD = re.compile(r"\)(?:\s|const|noexcept|override|final|mutable|&)*(?:->[^;{}]*)?$|\)\s*:[^;]*\}\s*$")


def key_of(mutant: Mutant) -> int:
    """Depends on the name alone, so that a new mutant changes no other file."""
    key = 0
    for byte in mutant.name.encode():
        key = (key * 1000003 + byte) % 2**64
    return key


def label_of(mutant: Mutant) -> str:
    """Returns the file name under which the compiler reports errors in the mutant's copy of a body."""
    return f"{mutant.file}.mutant-{key_of(mutant):016x}"


def bodies(text: str) -> Iterator[tuple[int, int]]:
    """Yields the span, with its braces, of each outermost function body. One with labels cannot be copied."""
    code = NOT_CODE.sub(lambda match: " " * len(match[0]), text)
    head = begin = depth = 0
    for mark in re.finditer("[{};]", code):
        if depth:
            depth += {"{": 1, "}": -1, ";": 0}[mark[0]]
            if not depth:
                if not re.search(r"\bgoto\b", code[begin:mark.end()]):
                    yield begin, mark.end()
                head = mark.end()
        elif mark[0] == ";":
            head = mark.end()
        elif mark[0] == "{" and HEAD.search(code[head:mark.start()]):
            begin, depth = mark.start(), 1


def faulty_body(mutant: Mutant, text: str, span: tuple[int, int]) -> str | None:
    """Returns the body with the fault, if the fault changes nothing outside it."""
    begin, end = span
    changed = mutant.applied_to(text)
    if changed is None or not changed.startswith(text[:begin + 1]) or not changed.endswith(text[end - 1:]):
        return None
    end += len(changed) - len(text)
    return changed[begin:end] if (begin, end) in bodies(changed) else None


def with_switches(text: str, mutants: Sequence[Mutant]) -> tuple[str, list[Mutant]]:
    """Returns the new text of a file, and those of its mutants that have a switch in it."""
    candidates = [mutant for mutant in mutants if mutant.file.endswith((".cpp", ".hpp")) and not mutant.needs_own_build]
    result, done = PRELUDE, 0
    switched: list[Mutant] = []
    for begin, end in bodies(text) if candidates else ():
        faults = {mutant: body for mutant in candidates if (body := faulty_body(mutant, text, (begin, end)))}
        if not faults:
            continue
        line = text.count("\n", 0, begin) + 1
        result += text[done:begin] + "{"
        for mutant, body in faults.items():
            result += f" if (!__builtin_is_constant_evaluated() && ::heapsum_mutant() == {key_of(mutant)}ULL)"
            result += f'\n#line {line} "{label_of(mutant)}"\n{body} else'
        result += f'\n#line {line} "{candidates[0].file}"\n{text[begin:end]}}}'
        switched += faults
        done = end
    return (result + text[done:] if switched else text), switched
