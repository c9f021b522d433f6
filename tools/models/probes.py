# SPDX-License-Identifier: Apache-2.0
"""Reads the probe classes of proofs-tests/java/models/probes, and chooses arguments for their methods."""
import dataclasses
import pathlib
import random
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
FOLDER = ROOT / "proofs-tests/java/models/probes"

PROBE = re.compile(r"((?:^ *//.*\n)*)^  public static (\w+) (\w+)\(([^)]*)\)", re.M)
INTS = ["0", "1", "-1", "2", "3", "16", "17", "127", "128", "-128", "-129", "65536", "Integer.MAX_VALUE", "Integer.MIN_VALUE"]
REALS = ["0.0", "-0.0", "1.0", "-1.5", "0.1", "1e10", "Double.NaN", "Double.MIN_VALUE", "Double.NEGATIVE_INFINITY"]
UNITS = [*"abzAZ019 ,.-+", r"\t", r"\0", r"\u00df", r"\u00e9", r"\u00ff", r"\u03a9", r"\ud83d", r"\ude00", r"\uffff"]
BOUNDARIES = {
    "boolean": ["false", "true"],
    "int": INTS,
    "short": INTS,
    "byte": INTS,
    "long": [*INTS, "4294967296L", "Long.MAX_VALUE", "Long.MIN_VALUE"],
    "double": REALS,
    "float": REALS,
    "char": [f"'{unit}'" for unit in UNITS],
    "String": ['""', '"a"', '"Aa"', '"BB"', '" a "', '",a,,"', '"-12"', r'"\u00c9\u00df"', r'"\ud83d\ude00"', "null"],
}


@dataclasses.dataclass(frozen=True)
class Probe:
    name: str
    result: str
    parameters: list[str]
    given: list[str]  # argument lists in Java
    is_concrete_only: bool


def probes_in(source: str) -> list[Probe]:
    return [Probe(name, result, [p.split()[0] for p in parameters.split(",") if p.strip()],
                  re.findall(r"// with: *(.*)", comments), "// concrete only" in comments)
            for comments, result, name, parameters in PROBE.findall(source)]


def random_value(kind: str, chance: random.Random) -> str:
    if kind in ("boolean", "char") or chance.random() < 0.5:
        return chance.choice(BOUNDARIES[kind])
    if kind == "String":
        return '"' + "".join(chance.choices(UNITS, k=chance.randrange(6))) + '"'
    if kind in ("double", "float"):
        return repr(chance.uniform(-100, 100))
    return str(chance.randrange(-2, 8)) if chance.random() < 0.7 else f"{chance.getrandbits(64) - 2**63}L"


def argument_lists(probe: Probe, count: int, seed: int) -> list[str]:
    """Arguments of one type are often equal, which independent choices would seldom be."""
    chance = random.Random(f"{probe.name} {seed}")
    lists = list(probe.given)
    for _ in range(count):
        chosen: list[str] = []
        for kind in probe.parameters:
            earlier = [value for value, other in zip(chosen, probe.parameters) if other == kind]
            is_repeated = earlier and chance.random() < 0.25
            chosen.append(chance.choice(earlier) if is_repeated else f"({kind}) {random_value(kind, chance)}")
        lists.append(", ".join(chosen))
    return list(dict.fromkeys(lists))
