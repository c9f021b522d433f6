# SPDX-License-Identifier: Apache-2.0
"""The method of each table in proofs-tests/bench/README.md.

A function gets the cells of a row, and returns new values for its last columns. The first columns say what to run, so a row
that is added to the page is measured too."""
import csv
import re
import shlex
from collections import Counter
from collections.abc import Callable
from pathlib import Path

from measuring import ROOT, Bench, Measurement, count, duration
from ratios import Program, Ratio

OBJECT = "Ljava/lang/Object;"
MODES = ["summary", "lazier#", "lazier", "lazy"]
OUTPUTS = ["--format text", "--format json --brief", "--witness", "--format json", "--format dot", "--format smt2"]
OVERLOADED = {"LinkedList.add": f"({OBJECT})Z", "LinkedList.remove": f"({OBJECT})Z", "TreeSet.add": f"({OBJECT})Z",
              "TreeMap.put": f"({OBJECT * 2}){OBJECT}", "HashMap.put": f"({OBJECT * 2}){OBJECT}",
              "TreeMap.remove": f"({OBJECT}){OBJECT}", "HashMap.remove": f"({OBJECT}){OBJECT}"}


def code_in(cell: str) -> list[str]:
    return re.findall(r"`([^`]+)`", cell)


def javalite_file(name: str) -> str:
    return f"examples/{name}.javalite" if "/" in name else f"proofs-tests/bench/{name}.javalite"


def paths_of(run: Measurement) -> str:
    return ("" if run.report["complete"] else "> ") + count(run.report["stats"]["paths"]["complete"])


def policies(bench: Bench, cells: list[str]) -> list[str]:
    name, *options = shlex.split(code_in(cells[0])[0])
    run = bench.explore(javalite_file(name), *options, "--mode", cells[1])
    stats = run.report["stats"]
    return [paths_of(run), count(stats["states"]), run.time, f"{stats['peak_memory_bytes'] / 1e6:.0f}"]


def textbook(bench: Bench, cells: list[str]) -> Ratio:
    name, _, flags = code_in(cells[0])[0].partition(" ")
    program = Program(bench, f"proofs-tests/bench/{name}.javalite")
    return program.ratio_at(flags) if flags else program.ratio()


def subclasses(bench: Bench, cells: list[str]) -> Ratio:
    return Program(bench, f"proofs-tests/bench/{code_in(cells[0])[0]}").ratio_on_same_flows(code_in(cells[1])[0])


def outputs(bench: Bench, cells: list[str]) -> list[str]:
    file, *bounds = shlex.split(code_in(cells[0])[0])
    words = ["run", f"proofs-tests/bench/{file}.javalite", *bounds, "-j", "1"]
    quiet = bench.heapsum(*words, "-q").seconds
    report = bench.scratch / "report"
    figures = [f"{quiet:.3f}"]
    for options in OUTPUTS:
        seconds = bench.heapsum(*words, *options.split(), "-o", str(report)).seconds
        figures.append(f"{seconds / quiet:.1f} ({report.stat().st_size / seconds / 1e6:.0f})")
    return figures


def any_depth(bench: Bench, cells: list[str]) -> Ratio:
    return Program(bench, f"proofs-tests/bench/{code_in(cells[0])[0]}.javalite").ratio_without_k()


def merging(bench: Bench, cells: list[str]) -> list[str]:
    name, entry, *invariant = code_in(cells[0])
    words = [javalite_file(name), "--entry", entry, *(f"--assume-method={m}" for m in invariant), "--k", cells[1]]
    merged = bench.explore(*words, "--merge", "calls")
    unmerged = cells[2]
    # Counts in the millions would take hours. They are the same on every machine, and stay.
    if re.fullmatch(r"(> )?[\d ]{0,7}", unmerged):
        unmerged = paths_of(bench.explore(*words))
    return [unmerged, paths_of(merged), merged.time]


def workers(bench: Bench, cells: list[str]) -> list[str]:
    words = [*shlex.split(code_in(cells[0])[0]), "--timeout", "0"]
    one, two = (bench.heapsum(*words, "-j", jobs).wall_seconds for jobs in "12")
    ranks = bench.measure("mpirun", "--allow-run-as-root", "--oversubscribe", "-n", "2", f"{bench.binary}-mpi", *words, "-j", "1")
    return [duration(one), f"{one / two:.1f}", f"{one / ranks.wall_seconds:.1f}"]


def jdk(bench: Bench, cells: list[str]) -> list[str]:
    subject = code_in(cells[0])[0]
    owner, method = subject.split(".")

    def cell(mode: str) -> str:
        run = bench.explore(f"java.util.{owner}", "--entry", method + OVERLOADED.get(subject, ""), "--k", cells[1],
                            "--mode", mode, "--timeout", "10")
        paths = run.report["stats"]["paths"]
        return f"{paths['complete']} + {paths['cut']}, " + (f"{run.time} s" if run.report["complete"] else "stopped")

    return [cell(mode) for mode in MODES]


def lawful(bench: Bench, cells: list[str]) -> list[str]:
    subject = code_in(cells[0])[0]
    owner, method = subject.split(".")
    run = bench.heapsum("compare", f"java.util.{owner}", "--entry", method + OVERLOADED.get(subject, ""),
                        "--k", cells[1], "--elements", "lawful", "--max-work", "5000000", "--format", "csv")
    rows = {row["mode"]: row for row in csv.DictReader(run.output.splitlines())}

    def cell(row: dict[str, str]) -> str:
        if row["status"] != "finished":
            return "stopped"
        return f"{count(int(row['complete']))} + {count(int(row['cut']))}, {duration(float(row['seconds']))} s"

    return [cell(rows[mode]) for mode in MODES]


def concrete(bench: Bench, cells: list[str]) -> list[str]:
    owner, method = code_in(cells[0])[0].split(".")
    classes = bench.compiled(ROOT / f"proofs-tests/bench/{owner}.java")
    main = bench.scratch / f"Run{owner}.java"
    main.write_text(f"class {main.stem} {{ public static void main(String[] words) {{ {owner}.{method}(); }} }}\n")
    ours = bench.explore(f"{classes}/{owner}.class", "--entry", method, "--mode", "concrete")
    java = bench.measure("java", "-Xint", "-cp", f"{classes}:{bench.compiled(main, '-cp', classes)}", main.stem)
    return [ours.time, f"{java.seconds:.3f}"]


def commands(bench: Bench, cells: list[str]) -> list[str]:
    words = shlex.split(code_in(cells[0])[0])
    if words[0] == "enumerate":
        run = bench.heapsum(*words, "--count")
        return [f"{count(int(run.output))} structures", run.time]
    run = bench.heapsum(*words, "--format", "json")
    if words[0] == "diff":
        return [f"{count(run.report['pairs'])} pairs of states: {run.report['verdict']}", run.time]
    methods = run.report["methods"]
    verdicts = ", ".join(f"{n} {verdict}" for verdict, n in sorted(Counter(m["verdict"] for m in methods).items()))
    return [f"{count(sum(m['paths']['complete'] for m in methods))} paths; methods: {verdicts}", run.time]


def cache(bench: Bench, cells: list[str]) -> list[str]:
    def write_source(dividend: int) -> None:
        source.write_text(f"class Divide {{ static int by(int n) {{ return {dividend} / n; }} }}\n")

    source, state = bench.scratch / "Divide.java", cells[1]
    write_source(1)
    named = code_in(cells[0])
    words = ["check", *(shlex.split(named[0]) if named else [str(source), "-cp", str(bench.scratch / "no-classes")])]
    (bench.scratch / "no-classes").mkdir(exist_ok=True)
    folder = {"off": Path("/dev/null"), "empty": bench.scratch / "empty"}.get(state, bench.scratch / "warm")
    if state.startswith("warm"):
        bench.heapsum(*words, cache=str(folder))
    if "edit" in state:
        write_source(2)
    return [bench.heapsum(*words, cache=str(folder)).time]


TABLES: dict[str, Callable[[Bench, list[str]], list[str]]] = {"aliasing": policies} | {
    table.__name__: table for table in [policies, workers, merging, jdk, lawful, concrete, commands, cache, outputs]}
# These are not in TABLES: most of their bounds depend on the binary, and their rows have totals.
RATIO_TABLES: dict[str, Callable[[Bench, list[str]], Ratio]] = {
    "textbook": textbook, "applications": textbook, "any-depth": any_depth, "subclasses": subclasses}
