# SPDX-License-Identifier: Apache-2.0
"""Reads the samples of heapsum's meter (src/core/cli/budget/meter.hpp).

They show time without a look at the budget, or without counted work."""
import re
import subprocess
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import groupby
from typing import NamedTuple

# A unit of work usually takes a microsecond. Time counts as accounted for up to ten times that.
WORK_OF_MILLISECOND = 100
# These modules stop at counters of their own, in other units, which the meter does not see.
OWN_COUNTERS = ("prover::", "counting::")
MODULES_OF_PLACE = 3


class Sample(NamedTuple):
    milliseconds: int
    work: int
    has_look: bool
    stack: list[str]  # addresses in the binary, the innermost first


def samples_in(errors: str) -> list[Sample]:
    parts = (text.split(maxsplit=3) for text in errors.split("heapsum: meter: ")[1:])
    return [Sample(int(time), int(work), look == "1", re.findall(r"heapsum[^/(\n]*\(\+(0x\w+)\)", "".join(stack)))
            for time, work, look, *stack in parts]


def seconds_of(samples: Iterable[Sample]) -> float:
    return sum(sample.milliseconds for sample in samples) / 1000


def longest_gap(samples: Sequence[Sample]) -> list[Sample]:
    gaps = [list(gap) for has_look, gap in groupby(samples, lambda sample: sample.has_look) if not has_look]
    return max(gaps, key=len) if gaps else []


def uncounted(samples: Sequence[Sample]) -> list[Sample]:
    """Work is counted after it is done. So it accounts for the time since the previous count, and for no other."""
    found = []
    credit = 0
    for sample in reversed(samples):
        credit = sample.work or credit
        covered = min(sample.milliseconds, credit // WORK_OF_MILLISECOND)
        credit -= covered * WORK_OF_MILLISECOND
        if covered < sample.milliseconds:
            found.append(sample._replace(milliseconds=sample.milliseconds - covered))
    return found


def functions_of(binary: str, samples: Sequence[Sample]) -> list[list[str]]:
    """Returns the names of heapsum's functions in each stack, without the meter's own."""
    addresses = list({address for sample in samples for address in sample.stack})
    lines = subprocess.check_output(["addr2line", "-f", "-C", "-e", binary], text=True, input="\n".join(addresses)).splitlines()
    found = (re.match(r"heapsum::(\w+::[\w:~]+)[(\[]", line.replace("(anonymous namespace)::", "")) for line in lines[::2])
    names = {address: name[1] for address, name in zip(addresses, found) if name and "print_sample" not in name[1]}
    return [[names[address] for address in sample.stack if address in names] for sample in samples]


def place_of(functions: Sequence[str]) -> str:
    """Names the functions by which a stack entered its innermost modules."""
    callers = (name for name in functions if not name.startswith("guard::"))
    entries = [list(names)[-1] for _, names in groupby(callers, lambda name: name.partition("::")[0])]
    return " < ".join(entries[:MODULES_OF_PLACE]) or "a library"


def uncounted_places(binary: str, samples: Sequence[Sample]) -> Counter[str]:
    """Returns the milliseconds of each place."""
    places: Counter[str] = Counter()
    found = uncounted(samples)
    for sample, functions in zip(found, functions_of(binary, found)):
        if not any(name.startswith(OWN_COUNTERS) for name in functions):
            places[place_of(functions)] += sample.milliseconds
    return places
