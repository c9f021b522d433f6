# SPDX-License-Identifier: Apache-2.0
"""The judge of any_size_contents.py: one JVM compares mutants with a TreeMap or an ArrayList, each by a sentence."""
import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

import any_size_subjects
from any_size_judge import JVM, METHOD_OR_LOOP
from any_size_mutants import Mutant
from any_size_sequences import MARK, written
from contents_mutants import FOLDER

# The options after -g make javac report the errors of all files in one run.
JAVAC = ["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "-parameters", "-g",
         "-Xmaxerrs", "100000", "--should-stop=ifError=FLOW"]


class Ruling(Enum):
    HOLDS = "holds"
    CORRUPTS = "corrupts"  # it keeps the invariant on all inputs, but its contents or its result are wrong
    FAILS = "fails"  # it breaks the invariant, does not end, or throws what the sentence does not allow
    UNREADABLE = "unreadable"


@dataclass(frozen=True)
class Judgement:
    ruling: Ruling
    detail: str


def compiling(texts: dict[int, tuple[str, str]], folder: Path) -> list[int]:
    """Compiles class n into the package mn below folder/classes. Returns the numbers of those that have no error."""
    sources = dict(zip(texts, written(texts, folder), strict=True))
    while sources:
        run = subprocess.run([*JAVAC, "-d", folder / "classes", *sources.values()], capture_output=True, text=True, check=False)
        if run.returncode == 0:
            break
        rejected = {int(n) for n in re.findall(r"/m(\d+)/\w+\.java:\d+: error", run.stderr)}
        if not rejected:
            raise RuntimeError(run.stderr)
        sources = {n: source for n, source in sources.items() if n not in rejected}
    return list(sources)


def with_fuel(text: str) -> str:
    before, mark, code = text.partition(MARK)
    return before + mark + METHOD_OR_LOOP.sub(r"\g<0> judge.Fuel.burn();", code)


def judgements(cases: Sequence[tuple[Mutant, str]], seed: int, folder: Path) -> list[Judgement]:
    """Judges each mutant by its sentence."""
    programs = dict.fromkeys((m.subject.source.stem, text) for m, _ in cases for text in (m.subject.text, m.text))
    numbers = {text: n for n, (_, text) in enumerate(programs)}
    sources = written({numbers[text]: (name, with_fuel(text)) for name, text in programs}, folder)
    for file in [*(FOLDER / "judge").glob("*.java"), any_size_subjects.FOLDER / "judge/Fuel.java"]:
        sources.append(folder / file.name)
        sources[-1].write_text(f"package judge; {file.read_text()}")
    subprocess.run([*JAVAC, "-d", folder / "classes", *sources], check=True)
    requests = [[*(f"m{numbers[text]}.{m.subject.source.stem}" for text in (m.subject.text, m.text)), m.entry, sentence]
                for m, sentence in cases]
    answers = subprocess.run([*JVM, "-cp", folder / "classes", "judge.ContentsJudge", str(seed)], check=True, text=True,
                             input="".join("\t".join(cells) + "\n" for cells in requests), stdout=subprocess.PIPE).stdout
    return [Judgement(Ruling(ruling), detail) for ruling, detail in (line.split("\t") for line in answers.splitlines())]
