#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Runs each probe on a JVM, and demands the same outcome of heapsum: with constant arguments, and with symbolic ones that the
path pins to those values. heapsum must reach a line that says so, and no line that says otherwise."""
import argparse
import dataclasses
import json
import pathlib
import re
import subprocess
import sys
import tempfile

from probes import FOLDER, ROOT, Probe, argument_lists, probes_in

SHORT_RUN = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
AGREES, DIFFERS = "assert false;  // agrees: ", "assert false;  // differs: "


@dataclasses.dataclass(frozen=True)
class Call:
    probe: str
    outcome: str  # a literal, or "throws C"
    arguments: list[str]


def compile_class(folder: pathlib.Path, name: str, lines: list[str], others: list[pathlib.Path]) -> None:
    source = folder / f"{name}.java"
    source.write_text(f"public class {name} {{ " + "\n".join(lines) + "\n}\n")
    subprocess.run(["javac", *(f"-J{flag}" for flag in SHORT_RUN), "-g", "-nowarn", "-encoding", "UTF-8",
                    "-cp", folder, "-d", folder, source, *others], check=True)


def parameters_of(probe: Probe) -> list[str]:
    return [f"{kind} p{i}" for i, kind in enumerate(probe.parameters)]


def variables_of(probe: Probe) -> list[str]:
    return [f"p{i}" for i in range(len(probe.parameters))]


def calls_on_jvm(folder: pathlib.Path, file: pathlib.Path, probes: list[Probe], options: argparse.Namespace) -> list[Call]:
    lines, calls = [], []
    for probe in probes:
        variables = ", ".join(variables_of(probe))
        lines.append(f'static void run_{probe.name}({", ".join(parameters_of(probe))}) {{ Literals.print("{probe.name}", '
                     f"() -> {file.stem}.{probe.name}({variables}), new Object[] {{{variables}}}); }}")
        calls += [f"run_{probe.name}({given});" for given in argument_lists(probe, options.samples, options.seed)]
    compile_class(folder, "OnJvm", [*lines, "public static void main(String[] words) {", *calls, "}"],
                  [file, ROOT / "tools/models/Literals.java"])
    printed = subprocess.check_output(["java", *SHORT_RUN, "-ea", "-cp", folder, "OnJvm"], text=True, errors="replace",
                                      stderr=subprocess.DEVNULL)
    rows = [line.split("\t") for line in printed.splitlines() if line.startswith("call\t")]
    return [Call(row[1], row[2], row[3:]) for row in rows]


def equality(kind: str, literal: str, value: str) -> str:
    if kind == "String" and literal != "null":
        return f"{literal}.equals({value})"
    return f"{kind.title()}.compare({value}, {literal}) == 0" if kind in ("double", "float") else f"{value} == {literal}"


def judging_method(owner: str, probe: Probe, calls: list[Call]) -> list[str]:
    lines = [f"public static void judge_{probe.name}({', '.join(['int sample', *parameters_of(probe)])}) {{ boolean isRight;"]
    for call in calls:
        kinds = {"concrete": (["true"], call.arguments)}
        if probe.parameters and not probe.is_concrete_only:
            kinds["symbolic"] = (list(map(equality, probe.parameters, call.arguments, variables_of(probe))), variables_of(probe))
        for kind, (pins, arguments) in kinds.items():
            run = f"{owner}.{probe.name}({', '.join(arguments)})"
            if call.outcome.startswith("throws "):
                returned, caught = f"{run}; isRight = false;", f'e.getClass().getName().equals("{call.outcome.split()[1]}")'
            else:
                returned, caught = f"isRight = {equality(probe.result, call.outcome, run)};", "false"
            label = f"{kind} {owner}.{probe.name}({', '.join(call.arguments)}); a JVM: {call.outcome}"
            lines += [f"if (sample == {len(lines)}) {{ if (!({' && '.join(pins)})) return;",
                      f"try {{ {returned} }} catch (Throwable e) {{ isRight = {caught}; }}",
                      f"if (isRight) {AGREES}{label}", f"else {DIFFERS}{label}", "return; }"]
    return [*lines, "}"]


def disagreements(file: pathlib.Path, folder: pathlib.Path, options: argparse.Namespace) -> list[str]:
    probes = [probe for probe in probes_in(file.read_text()) if re.search(options.only, probe.name)]
    calls = calls_on_jvm(folder, file, probes, options)
    lines = [line for p in probes for line in judging_method(file.stem, p, [c for c in calls if c.probe == p.name])]
    compile_class(folder, "Judged", lines, [])
    longest = max([8, *(len(re.sub(r"\\u....", "u", a)) - 2 for c in calls for a in c.arguments if a.startswith('"'))])
    # Deferred sets have the same paths, but need more than the limit for a digest of the entries in every order.
    sets = ["--sets", "listed"] if file.stem == "HashTables" else []
    run = subprocess.run([options.binary, "check", "Judged", "--class-path", folder, "--format", "json", "-j", "1", *sets,
                          "--replay", "off", "--induction", "off", "--bounds", "fixed", "--unwind", "80",
                          "--max-array-length", "24", "--max-string-length", str(longest),
                          "--max-work", str(options.work * len(calls))], capture_output=True, text=True)
    if not run.stdout:
        return [f"{file.stem}: heapsum ended with {run.returncode}: {run.stderr}"]
    report = json.loads(run.stdout)
    reached = {d["where"]["line"] for d in report["defects"] if d["where"]["file"].endswith("Judged.java")}
    found = []
    for number, line in enumerate(lines, 1):
        if AGREES in line and number + 1 in reached:
            found.append(f"another outcome: {line.partition(AGREES)[2]}")
        elif AGREES in line and number not in reached:
            found.append(f"no outcome: {line.partition(AGREES)[2]}")
    print(f"{file.stem}: {len(probes)} probes, {len(calls)} calls, {len(found)} disagreements")
    reasons = [reason for method in report["methods"] for reason in method["reasons"]]
    return found and [*found, *(f"reason: {reason}" for reason in reasons if "left l" not in reason)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("classes", nargs="*", help="names of probe classes (default: all)")
    parser.add_argument("--binary", default=str(ROOT / "build/release/heapsum"))
    parser.add_argument("--only", default="", help="a pattern for the names of probes")
    parser.add_argument("--samples", type=int, default=4, help="random argument lists for each probe")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--work", type=int, default=2_000_000, help="heapsum's --max-work for each call")
    parser.add_argument("--keep", help="an existing folder for the generated classes")
    options = parser.parse_args()
    found = []
    for file in [FOLDER / f"{name}.java" for name in options.classes] or sorted(FOLDER.glob("*.java")):
        with tempfile.TemporaryDirectory() as folder:
            found += disagreements(file, pathlib.Path(options.keep or folder), options)
    for line in found:
        print(line)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
