#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Builds the Coq development of proofs-tests/coq under build/, and checks that its theorems assume nothing."""
import argparse
import pathlib
import re
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
SOURCES = ROOT / "proofs-tests/coq"
LOAD_PATH = ["-R", ".", "Heapsum"]
# The modules of extraction/, each after those that it uses.
DRIVER = ["work", "case", "smt", "guard_queries", "trace_queries", "driver"]
# Print Assumptions sees only what a theorem uses; these words are refused everywhere.
FORBIDDEN = re.compile(r"\b(Admitted|admit|give_up|Axioms?|Parameters?|Conjectures?|bypass_check|Unset\s+\w+\s+Checking)\b")
STATEMENT = re.compile(r"^\s*(?:Theorem|Lemma|Corollary|Example) (\w+)", re.M)


class Failure(Exception):
    """A command or a check failed; the argument is the message."""


def run(folder: pathlib.Path, *command: str) -> str:
    if shutil.which(command[0]) is None:
        raise Failure(f"error: {command[0]} is not installed (Debian: coq, ocaml-nox, make)")
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        raise Failure(done.stdout.rstrip() or f"error: {command[0]} ended with status {done.returncode}")
    return done.stdout


def read_sources() -> dict[str, str]:
    files = sorted([*SOURCES.rglob("*.v"), *SOURCES.rglob("*.ml")])
    return {str(file.relative_to(SOURCES)): file.read_text(encoding="utf-8") for file in files}


def make(folder: pathlib.Path, sources: dict[str, str], *targets: str) -> None:
    """Copies the sources that changed into the folder, and builds the targets there."""
    project = "\n".join([" ".join(LOAD_PATH), *(name for name in sources if name.endswith(".v")), ""])
    listed = folder / "_CoqProject"
    if listed.exists() and listed.read_text(encoding="utf-8") != project:
        shutil.rmtree(folder)  # The compiled file of a removed source must not be found.
    for name, text in {**sources, listed.name: project}.items():
        copy = folder / name
        if not copy.exists() or copy.read_text(encoding="utf-8") != text:
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_text(text, encoding="utf-8")
    if not (folder / "Makefile").exists():
        run(folder, "coq_makefile", "-f", listed.name, "-o", "Makefile")
    run(folder, "make", "--silent", "-j1", *targets)


def prove(folder: pathlib.Path) -> None:
    sources = read_sources()
    proofs = {name: text for name, text in sources.items() if name.endswith(".v") and not name.startswith("extraction/")}
    for name, text in proofs.items():
        if found := FORBIDDEN.search(text):
            line = text.count("\n", 0, found.start()) + 1
            raise Failure(f"proofs-tests/coq/{name}:{line}: error: {found[0]} is not allowed")
    make(folder, sources, *(name + "o" for name in proofs))
    theorems = STATEMENT.findall(sources["Theorems.v"])
    queries = ["From Heapsum Require Import Theorems.", *(f"Print Assumptions {name}." for name in theorems), ""]
    (folder / "Assumptions.v").write_text("\n".join(queries), encoding="utf-8")
    answers = run(folder, "coqc", "-q", *LOAD_PATH, "Assumptions.v")
    if not theorems or answers.count("Closed under the global context") != len(theorems):
        raise Failure(f"{answers}error: a theorem of Theorems.v rests on an assumption")
    modules = ["Heapsum." + name.removesuffix(".v").replace("/", ".") for name in proofs]
    run(folder, "coqchk", "-silent", "-bytecode-compiler", "yes", *LOAD_PATH, *(w for m in modules for w in ("-norec", m)))
    print(f"proofs: {len(theorems)} theorems without assumptions; coqchk accepts {len(modules)} modules")


def build_model(program: pathlib.Path) -> None:
    folder = program.parent / "extracted"
    make(folder, read_sources(), "extraction/Extract.vo")
    run(folder, "ocamlopt", "-w", "-a", "-I", "extraction", "-I", "+unix", "unix.cmxa", "rules.mli", "rules.ml",
        *(f"extraction/{module}.ml" for module in DRIVER), "-o", str(program))


def read_uses(folder: pathlib.Path) -> dict[str, set[str]]:
    """Maps each lemma and definition, as Module.name, to the names that it mentions, according to coqc's .glob files."""
    uses: dict[str, set[str]] = {}
    for file in folder.rglob("*.glob"):
        mentioned: set[str] = set()
        for line in file.read_text(encoding="utf-8").splitlines():
            if defined := re.fullmatch(r"(?:prf|def|var) \S+ \S+ (?:\S+\.)?(\w+)", line):
                mentioned = uses.setdefault(f"{file.stem}.{defined[1]}", set())
            elif used := re.fullmatch(r"R\S+ Heapsum\S*\.(\w+) \S+ (?:\S+\.)?(\w+) (?:thm|def|var)", line):
                mentioned.add(f"{used[1]}.{used[2]}")
    return uses


def dependents(uses: dict[str, set[str]], lemma: str) -> set[str]:
    found = {lemma}
    while more := {name for name, mentioned in uses.items() if mentioned & found} - found:
        found |= more
    return found


def lemma_at(sources: dict[str, str], file: str, line: int) -> str:
    before = "\n".join(sources[file].splitlines()[:line])
    return ".".join([pathlib.Path(file).stem, *STATEMENT.findall(before)[-1:]])


def check_mutants(folder: pathlib.Path, only: str) -> None:
    """A seeded change counts only if the changed definitions compile and a proof then fails."""
    sources = read_sources()
    text = (SOURCES / "mutants.txt").read_text(encoding="utf-8")
    mutants = re.findall(r"^(.+)\n@ (.+)\n- (.+)\n\+ (.+)(?:\n! (.+))?(?:\n= (.+))?$", text, re.M)
    if not mutants or len(mutants) != text.count("\n@ "):
        raise Failure("proofs-tests/coq/mutants.txt: error: a block is malformed")
    named = {theorem for *_, theorems in mutants for theorem in theorems.split()}
    for theorem in STATEMENT.findall(sources["Theorems.v"]):
        if theorem.startswith("deferred_") and theorem not in named:
            raise Failure(f"proofs-tests/coq/mutants.txt: error: no block names {theorem}")
    make(folder, sources, "Theorems.vo")
    uses = read_uses(folder)
    checked = 0
    for name, file, old, new, expected, theorems in mutants:
        if sources.get(file, "").count(old) != 1:
            raise Failure(f"proofs-tests/coq/mutants.txt: error: the text of '{name}' is not in {file} exactly once")
        if not re.search(only, name):
            continue
        checked += 1
        changed = {**sources, file: sources[file].replace(old, new)}
        make(folder, changed, file + "o")
        try:
            make(folder, changed, (expected or "Theorems.v") + "o")
        except Failure as failure:
            where = re.search(r'File "\./(proofs/\S+)", line (\d+)[^\n]*\nError', str(failure))
            if where is None:
                raise
            if expected and where[1] != expected:
                raise Failure(f"error: the change '{name}' breaks {where[1]}, not {expected}") from failure
            lemma = lemma_at(sources, where[1], int(where[2]))
            for theorem in theorems.split():
                if f"Theorems.{theorem}" not in dependents(uses, lemma):
                    raise Failure(f"error: the change '{name}' breaks {lemma}, which {theorem} does not use") from failure
            print(f"{name}: breaks {lemma} at {where[1]}:{where[2]}", flush=True)
        else:
            raise Failure(f"error: all proofs still hold with the change '{name}'")
    if checked == 0:
        raise Failure(f"error: no seeded change matches '{only}'")
    print(f"proofs: each of {checked} seeded changes breaks a proof")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--mutants", nargs="?", const=".", metavar="REGEX",
                      help="check that each seeded change to the rules, or each with a matching name, breaks a proof")
    mode.add_argument("--model", type=pathlib.Path, metavar="FILE", help="build only the extracted rules, as this program")
    options = parser.parse_args()
    try:
        if options.model:
            build_model(options.model.resolve())
        elif options.mutants:
            check_mutants(ROOT / "build/proofs-mutants", options.mutants)
        else:
            prove(ROOT / "build/proofs")
    except Failure as failure:
        print(failure, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
