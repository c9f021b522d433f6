# SPDX-License-Identifier: Apache-2.0
"""The rule that makes the gate's rows: each program, with each command that takes it, alone and with pairs of options.

Each choice is a hash of the program's name, so a new program changes no other row.
"""
import hashlib
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import combinations, product
from pathlib import Path
from zipfile import ZipFile

from gate_programs import METER_OPTIONS, generated_in

# A folder of Java classes, and the percentage of them that get rows. A Java row costs as much as 20 of Javalite.
JAVA_CORPORA = {
    "examples": 100, "proofs-tests/java/sound": 15, "proofs-tests/java/prover/correct": 10,
    "proofs-tests/java/prover/faulty": 10, "proofs-tests/java/loops": 20, "proofs-tests/java/kinds": 7,
    "proofs-tests/java/tasks": 7, "proofs-tests/java/collection": 3, "proofs-tests/java/scan/cases": 10,
}
# The percentage of the other Java classes that get a plain `check`. Each folder of TESTS has at least one.
TESTS, PLAIN_SHARE = "proofs-tests/java", 6
# Packages in Debian 12's jars: how many of their small classes get a plain `check`, and the one that gets `scan`.
JARS = "/usr/share/java/"
SAMPLED_JARS = {
    "commons-lang3-3.12.0.jar": ("org.apache.commons.lang3",
                                 "builder compare math mutable text text.translate tuple", 8, "mutable"),
}
SMALL_CLASS = range(1_000, 5_000)  # in bytes
# heapsum runs the code that it checks, so no row has a class that mentions the network, processes, files or reflection.
HAS_EFFECTS = re.compile(rb"java[./]net|Socket|Process|Runtime\b|java[./]n?io[./][fF]ile|lang[./]reflect")
GATED = ["examples/java/artemis", "examples/shelf/new", "proofs-tests/java/scan/raised"]
SEEDED_TESTS = "--output seeded"  # the gate runs the tests in this folder on faulty versions of the class
LINKED = ["examples/java", "proofs-tests/java/closure/correct"]
JAVALITE_CORPORA = ["examples", "proofs-tests/bench"]
PROJECTS = ["examples/java/artemis", "examples/versions/new", "examples/shelf/new", "proofs-tests/java/scan/raised"]
VERSIONS = ["examples/versions", "examples/shelf", "proofs-tests/java/equivalence/cases"]
JAVALITE_WORK, JAVA_WORK, SMALL_WORK = 125_000, 500_000, 20_000
CLASS_WORK, PROJECT_WORK = 2_000_000, 5_000_000

# An axis is a list of alternatives, of which a row has at most one.
LARGE = ["--k 30", "--unwind 40", "--max-array-length 30"]
LARGE_INPUTS = ["--k 30 --unwind 3", "--max-array-length 30"]  # for the commands that describe each path
LITTLE_WORK = [f"--max-work {SMALL_WORK}"]
SCOPE = ["--scope *=2", "--scope *=4"]
ACCEPT = ["--accept k,unwind,arrays"]
SEARCH = ["--mode lazy", "--mode lazier#", "--sets listed"]
MERGE = ["--merge all", "--merge calls"]
# `guard` needs small bounds. A lazy `search` uses its tree and its look-ahead only at large ones.
GUARD, LAZY_SEARCHES = "--invariant guard", ["--invariant search --mode lazy", "--invariant search --mode lazier#"]
STRATEGIES = [GUARD, "--invariant search", *LAZY_SEARCHES]


def reports(*kinds: str) -> list[str]:
    return [f"--report {kind}=report.{kind}" for kind in kinds]


AXES = {
    "check": [LARGE, LITTLE_WORK, SCOPE, ACCEPT, SEARCH + MERGE, reports("sarif", "junit-xml", "html")],
    "view": [LARGE_INPUTS, LITTLE_WORK, SCOPE, ACCEPT],
    "run": [LARGE, LITTLE_WORK, SCOPE, SEARCH + MERGE, reports("dot", "html") + ["--witness"]],
    "diff": [LARGE, LITTLE_WORK, SCOPE + ["--k 1"], ["--accept unwind"], ["--sets listed", "--right lazier#"]],
    "compare": [["--unwind 40"], LITTLE_WORK, SCOPE, reports("csv", "latex", "html")],
    "effects": [LARGE_INPUTS, LITTLE_WORK, SCOPE, SEARCH, reports("dot")],
    "testgen": [LARGE, LITTLE_WORK, SCOPE, SEARCH, ["--cover paths"]],
    "contract": [LARGE_INPUTS, LITTLE_WORK, SCOPE],
    "prob": [["--range *=0..30"], LITTLE_WORK, ["--scope *=1"], ["--places branches"], reports("html")],
    "sample": [["--range *=0..30"], LITTLE_WORK, ["--scope *=1"], ["--count 100"]],
    "enumerate": [["--range 0..30"], LITTLE_WORK, SCOPE, ["--unread any"]],
    "scan": [LITTLE_WORK, ["--show all"], ["--fail-on all"], reports("sarif")],
    "equiv": [LARGE, LITTLE_WORK, SCOPE, ACCEPT, reports("sarif", "junit-xml")],
}
# A row has these options unless its pair gives them another value.
USUAL = {"run": ["--paths first 5"], "compare": ["--k 2"], "effects": ["--k 1"],
         "prob": ["--scope *=2", "--range *=0..3"], "sample": ["--scope *=2", "--range *=0..3"]}
METHOD = re.compile(r"^  (?:(?:public|static|final) )*(?!private|public|record)[\w<>\[\]]+ (\w+)\([^;]*?\) \{", re.MULTILINE)


@dataclass(frozen=True, order=True)
class Row:
    line: str  # the arguments of heapsum; the last two are --max-work and its value
    inputs: str  # the commit that has the programs

    @property
    def command(self) -> str:
        return self.line.split()[0]

    @property
    def programs(self) -> list[str]:
        return self.line.partition(" --")[0].split()[1:]

    @property
    def limit(self) -> int:
        return int(self.line.split()[-1])

    @property
    def is_java(self) -> bool:
        return not self.programs[0].endswith(".javalite")

    @property
    def is_plain(self) -> bool:
        return self.line == line_of(self.command, " ".join(self.programs))


def number_of(text: str) -> int:
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:8])


def drawn(choices: Iterable[str], count: int, seed: str) -> list[str]:
    return sorted(choices, key=lambda choice: number_of(seed + choice))[:count]


def line_of(command: str, subject: str, options: Iterable[str] = ()) -> str:
    work = JAVALITE_WORK if ".javalite" in subject else JAVA_WORK
    by_name = {option.split()[0]: option for option in [*USUAL.get(command, []), *options]}
    limit = by_name.pop("--max-work", f"--max-work {work}")
    return " ".join([command, subject, *by_name.values(), limit])


def paired(command: str, subject: str, count: int = 1) -> Iterator[str]:
    """Yields lines with options from two axes, each line from another pair of axes."""
    seed = command + subject
    lines = (line_of(command, subject, drawn(first, 1, seed + second[0]) + drawn(second, 1, seed + first[0]))
             for first, second in combinations(AXES[command], 2))
    yield from drawn(lines, count, seed)


def strategy_lines(subject: str, commands: list[str]) -> Iterator[str]:
    """Yields a line for each command, each with another strategy for the invariant."""
    for command, strategy in zip(commands, drawn(STRATEGIES, len(commands), subject)):
        yield line_of(command, subject, [strategy, "--scope *=3", *ACCEPT * (command == "check")])


def javalite_lines(name: str, source: str) -> Iterator[str]:
    is_example = name.startswith("examples/")
    for command in ("check", "run", "diff"):
        yield line_of(command, name)
        yield from paired(command, name, 2 if is_example else 1)
    others = ["view", "compare", "effects", "testgen", "prob", "sample"]
    for command in others if is_example else drawn(others, 2, name):
        yield from paired(command, name)
    if "(bool rep-ok" in source:
        entry_class = source.rpartition("(")[2].split()[0]
        invariant = f"{entry_class}.rep-ok" if source.count("(bool rep-ok") > 1 else "rep-ok"
        for command in ("check", "enumerate"):
            yield from paired(command, f"{name} --assume-method {invariant}")
        yield from strategy_lines(f"{name} --assume-method {invariant}", ["run", "check"])


def java_lines(name: str, source: str) -> Iterator[str]:
    is_one_class = source.count("\n}") == 1
    has_invariant = is_one_class and "\n  boolean repOK()" in source.replace("public ", "")
    subject = name + " --assume-method repOK" * has_invariant
    checked = subject + f" --class {Path(name).stem}" * has_invariant  # nested classes lack the invariant
    yield from drawn([line_of("check", checked), *paired("check", checked, 2)], 1, name)
    if has_invariant:
        yield from paired("enumerate", subject)
    if number_of(f"scan {name}") % 8 == 0:
        yield from paired("scan", name)
    methods = METHOD.findall(source) if is_one_class and name.startswith("examples/") else []
    for method in drawn((m for m in methods if methods.count(m) == 1 and m != "repOK"), 1, name):
        others = ["diff", "compare", "effects", "contract", "prob", "sample", "view", "testgen"]
        for command in ["run", *drawn(others, 1, name)]:
            yield from paired(command, f"{subject} --entry {method}")
        if has_invariant:
            yield from strategy_lines(f"{subject} --entry {method}", ["run", "check"])


def java_files(tree: Path) -> Iterator[Path]:
    """Leaves out the patches of the JDK, which do not compile alone."""
    for folder, share in JAVA_CORPORA.items():
        files = [str(file.relative_to(tree)) for file in (tree / folder).rglob("*.java") if "patches" not in file.parts]
        yield from (tree / name for name in files if number_of(name) % 100 < share)


def corpus_lines(tree: Path) -> Iterator[str]:
    """Leaves out the classes with a package, which need their neighbours."""
    for folder in (folder for folder in (tree / TESTS).glob("*") if folder.is_dir()):
        names = [str(file.relative_to(tree)) for file in folder.rglob("*.java")
                 if not re.search(rb"^package ", file.read_bytes(), re.MULTILINE) and not HAS_EFFECTS.search(file.read_bytes())]
        chosen = {name for name in names if number_of(f"plain {name}") % 100 < PLAIN_SHARE}
        yield from (line_of("check", name) for name in chosen or drawn(names, 1, "plain"))


def jar_lines() -> Iterator[str]:
    for name, (root, packages, count, scanned) in SAMPLED_JARS.items():
        if not Path(jar := JARS + name).exists():
            continue
        pattern = rf"{root}/({'|'.join(packages.split())})/\w+\.class"
        with ZipFile(jar) as archive:
            classes = [member.filename.removesuffix(".class").replace("/", ".") for member in archive.infolist()
                       if re.fullmatch(pattern, member.filename) and member.file_size in SMALL_CLASS
                       and not HAS_EFFECTS.search(archive.read(member))]
        yield from (line_of("check", jar, [f"--include {one}"]) for one in drawn(classes, count, ""))
        yield line_of("scan", jar, [f"--include {root}.{scanned}.*", f"--max-work {PROJECT_WORK}"])


def workflow_lines(tree: Path) -> Iterator[str]:
    """Yields what a user's CI runs. The gate first writes a row's baseline, with the same binary and options."""
    for folder in (folder for folder in GATED if (tree / folder).exists()):
        yield line_of("check", folder, ["--fail-on bug", "--accept k,unwind,arrays,calls"])
        for command in ("check", "scan"):
            yield line_of(command, folder, ["--baseline baseline.json"])
    for old in generated_in("refactorings/old"):
        yield line_of("equiv", f"{old} {old.replace('/old/', '/new/')}", ["--accept k,unwind,arrays,calls", "--max-work 200000"])
    for name in generated_in("states"):
        yield line_of("testgen", name, [SEEDED_TESTS])
    for project in {str(Path(name).parent) for name in generated_in("projects")}:
        yield line_of("scan", project)
    for old, option in product(generated_in("meters/old"), METER_OPTIONS):
        options = [option.replace("$name", Path(old).stem), "--fail-on bug"]
        yield line_of("equiv", f"{old} {old.replace('/old/', '/new/')}", options)


def structure_lines() -> Iterator[str]:
    for name in generated_in("structures"):
        subject = f"{name} --assume-method repOK --entry depthOf --max-array-length 1 --scope *=0 --scope String=9"
        small, large = "--scope Knot=2 --k 3 --unwind 4", "--scope Knot=5 --k 9 --unwind 12"
        for command, search in zip(("run", "check"), drawn(LAZY_SEARCHES, 2, name)):
            options = ACCEPT if command == "check" else []
            yield line_of(command, subject, [small, GUARD, *options])
            yield line_of(command, subject, [large, search, *options, f"--max-work {CLASS_WORK}"])


def opt_in_lines(tree: Path) -> Iterator[str]:
    """Yields the options that change the question. A tree that lacks `--inputs built` has none of them."""
    if not any(tree.glob("src/**/apps/check/states/built_inputs.cpp")):
        return
    for name in (str(file.relative_to(tree)) for folder in LINKED for file in (tree / folder).glob("*.java")):
        yield line_of("check", name, ["--inputs built", f"--max-work {CLASS_WORK}"])
    for name in (str(file.relative_to(tree)) for file in (tree / "examples").rglob("*.javalite")):
        yield from drawn([line_of("diff", name, ["--certify", "--k 2", "--accept unwind"]), line_of("run", name, ["--k none"]),
                          line_of("check", name, ["--k none"])], 1, "opt-in")


def lines_of(tree: Path) -> Iterator[str]:
    yield from opt_in_lines(tree)
    yield from corpus_lines(tree)
    yield from jar_lines()
    yield from workflow_lines(tree)
    yield from structure_lines()
    for name in generated_in("holders") + generated_in("loops"):
        yield line_of("check", name, [f"--max-work {CLASS_WORK}"])
    for folder in JAVALITE_CORPORA:
        for file in (tree / folder).rglob("*.javalite"):
            yield from javalite_lines(str(file.relative_to(tree)), file.read_text())
    for file in java_files(tree):
        yield from java_lines(str(file.relative_to(tree)), file.read_text())
    for folder in (folder for folder in PROJECTS if (tree / folder).exists()):
        yield line_of("scan", folder)
        yield from paired("check", folder, 2)
    for folder in (folder for folder in VERSIONS if (tree / folder).exists()):
        yield line_of("equiv", f"{folder}/old {folder}/new")
        for file in (tree / folder / "old").glob("*.java"):
            yield from paired("equiv", f"{folder}/old/{file.name} {folder}/new/{file.name}")
