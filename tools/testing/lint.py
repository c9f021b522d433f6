#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Lints the files that the first release did not have. proofs-tests/README.md lists the linters.

A file that git recognises as a moved file of that release is not new. clang-tidy spends much of its time on library
templates, so the new files of several modules are linted as one unit, and so are all new tests.
A unit that has passed is linted again when it, a file that it includes, the checks or clang-tidy change.
"""
import argparse
import fnmatch
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from lint_java import is_ours, java_commands
from list_cases import CACHE

FIRST_RELEASE = "d20668d8"
MOST_FILES = 280
TIDY = "clang-tidy-22"  # Debian's older versions also match each check against the library headers
SPLIT_FROM = {"naming": "report", "findings": "report", "projects": "programs", "attempts": "task", "arguments": "options",
              "tool": "cli"}
ROOT = Path(__file__).resolve().parents[2]


@dataclass
class Unit:
    """Files that are linted together, with the include folders and definitions of their target."""

    flags: list[str]
    files: list[Path] = field(default_factory=list)


def git(*words: str) -> list[str]:
    done = subprocess.run(["git", "-C", ROOT, *words], capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"lint: error: git {words[0]} failed; lint needs the history back to {FIRST_RELEASE}\n{done.stderr}")
    return [name for name in done.stdout.split("\0") if name]


def before_the_move(name: str) -> str:
    """Returns a pattern for the path that a source had before the tiers became folders. A header may have been private."""
    found = re.fullmatch(r"(?:src/\w+|include/heapsum)/(\w+)/(.+)", name)
    if not found:
        return name
    return f"*/{SPLIT_FROM[found[1]]}/*{Path(name).name}" if found[1] in SPLIT_FROM else f"*/{found[1]}/{found[2]}"


def new_files() -> list[Path]:
    """Git takes a moved file for a new one if half of it has changed since, so such files are known by their paths."""
    first = git("ls-tree", "-z", "-r", "--name-only", FIRST_RELEASE, "src", "include")
    added = [name for name in git("diff", "-z", "--name-only", "--find-renames", "-l0", "--diff-filter=A", FIRST_RELEASE)
             if not any(Path(old).name == Path(name).name for old in fnmatch.filter(first, before_the_move(name)))]
    return sorted(ROOT / name for name in added + git("ls-files", "-z", "--others", "--exclude-standard"))


def is_shell(file: Path) -> bool:
    if file.suffix:
        return file.suffix == ".sh"
    with file.open("rb") as content:
        return re.match(rb"#!.*\b(ba)?sh\b", content.readline()) is not None


def build_units(build: Path) -> list[Unit]:
    """Returns each translation unit of the build with the source files in it."""
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        source = Path(entry["file"])
        words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
        if "cmake_pch" in source.name or not source.exists():
            continue
        included = re.findall(r'^#include "(.+)"$', source.read_text(), re.M) if "Unity" in source.parts else [source]
        flags = [word for word in words if word.startswith(("-I", "-isystem", "-D", "-std"))]
        units.append(Unit(flags, list(map(Path, included))))
    return units


def nearest(units: Sequence[Unit], file: Path) -> Unit:
    """Returns the first unit that compiles the file, else one that compiles files of the nearest folder."""
    module = str(file).replace("/include/heapsum/semantics/", "/semantics/")
    if file.is_relative_to(ROOT / "include/heapsum"):
        parts = file.relative_to(ROOT / "include/heapsum").parts
        for folder in ROOT.glob("/".join(("src/*", *parts[:2 if parts[0] == "apps" else 1]))):
            module = str(folder / file.name)
    return max(units, key=lambda unit: max(len(os.path.commonpath([module, other])) for other in unit.files))


def is_ambiguous(flags: Sequence[str]) -> bool:
    """Tells whether two of the modules' include folders have a header of the same name."""
    folders = {Path(flag[2:]) for flag in flags if flag.startswith("-I")} - {ROOT / "include"}
    names = [header.relative_to(folder) for folder in folders for header in folder.rglob("*.hpp")]
    return len(set(names)) < len(names)


def joined(units: Sequence[Unit]) -> list[Unit]:
    """Joins small units where no #include becomes ambiguous. The largest comes first."""
    groups: list[Unit] = []
    for unit in units:
        for group in groups:
            if len(group.files + unit.files) <= MOST_FILES and not is_ambiguous(group.flags + unit.flags):
                group.flags = list(dict.fromkeys(group.flags + unit.flags))
                group.files += unit.files
                break
        else:
            groups.append(unit)
    return sorted(groups, key=lambda group: -len(group.files))


def tidy_commands(files: Sequence[Path], build: Path) -> list[list[str]]:
    if not files:
        return []
    units = build_units(build)
    chosen: dict[int, Unit] = {}
    # A unit can have only one definition of each.
    programs = [file for start in ("main", "heapsum::cli::start")
                for file in [one for one in files if f"\nint {start}(" in one.read_text()][1:]]
    for file in files:
        if file in programs:
            continue
        unit = nearest(units, file)
        group = chosen.setdefault(0 if file.is_relative_to(ROOT / "proofs-tests") else id(unit), Unit([]))
        group.flags = list(dict.fromkeys(group.flags + unit.flags))
        group.files.append(file)
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], capture_output=True, text=True, check=True).stdout
    library = f"--extra-arg=--gcc-install-dir={Path(libgcc).parent}"  # clang-tidy finds only a GCC in /usr
    folder = build / "lint"
    folder.mkdir(exist_ok=True)
    commands = []
    old_headers = sorted({ROOT / name for name in git("ls-files", "-z", "*.hpp")} - set(new_files()))
    tests = [chosen.pop(0)] if 0 in chosen else []
    tests += [Unit(nearest(units, file).flags, [file]) for file in programs]
    for number, unit in enumerate(tests + joined(list(chosen.values()))):
        source = folder / f"unit_{number}.cpp"
        source.write_text("".join(f'#include "{file}"\n' for file in unit.files))
        # A header may be reached by a path with "..", so the filter has the file's name and not its whole path.
        names = "|".join(re.escape(file.name) for file in unit.files)
        # The first entry that fits a file decides, and no old header of the same name has so many lines.
        left_out = [{"name": str(old.relative_to(ROOT)), "lines": [[10**9, 10**9]]}
                    for old in old_headers if re.fullmatch(names, old.name)]
        lines = json.dumps([*left_out, *({"name": file.name} for file in unit.files)])
        commands.append([TIDY, "--quiet", f"--config-file={ROOT}/.clang-tidy", f"--line-filter={lines}",
                         f"--header-filter=/({names})$", library, str(source), "--", *unit.flags])
    return commands


def script_commands(files: Sequence[Path], build: Path) -> list[list[str]]:
    python = [file for file in files if file.suffix == ".py"]
    typed = [file for file in python if not file.is_relative_to(ROOT / "proofs-tests")]
    linters = [(["flake8"], python), (["mypy", "--strict", f"--cache-dir={build}/mypy"], typed),
               (["shellcheck"], list(filter(is_shell, files)))]
    return [[*words, *map(str, chosen)] for words, chosen in linters if chosen]


def eslint_command(script: Path) -> list[str]:
    """The page joins the scripts of a folder, so each may use the top-level names of the others."""
    others = "".join(other.read_text() for other in sorted(script.parent.glob("*.js")) if other != script)
    declared = re.findall(r"^(?:async )?(const|let|class|function)[ *]+(\w+)", others, re.M)
    names = [f"--global={name}{':true' if kind == 'let' else ''}" for kind, name in declared]
    modules = ROOT / "build/eslint/node_modules"
    return ["env", f"NODE_PATH={modules}", f"{modules}/.bin/eslint", "--config=tools/eslint/config.cjs", *names, str(script)]


def record_of(command: list[str]) -> Path | None:
    """Returns the file that exists once clang-tidy has accepted this very input, in any checkout."""
    if "--" not in command:
        return None
    source, _, *flags = command[command.index("--") - 1:]
    listed = subprocess.run(["g++", "-M", *flags, source], capture_output=True, text=True)
    if listed.returncode != 0:
        return None
    read = [name for name in shlex.split(listed.stdout.replace("\\\n", " "))[1:] if name != source]
    version = subprocess.run([command[0], "--version"], capture_output=True, check=True).stdout
    digest = hashlib.sha256(version + " ".join(word for word in command if word != source).encode().replace(bytes(ROOT), b""))
    for name in [f"{ROOT}/.clang-tidy", *read]:
        digest.update(hashlib.sha256(Path(name).read_bytes()).digest())
    return CACHE / "linted" / digest.hexdigest()


def passes(command: list[str]) -> bool:
    record = record_of(command)
    if record and record.exists():
        return True
    done = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
    if done.returncode != 0:
        print(done.stdout, end="", flush=True)
    elif record:
        record.parent.mkdir(parents=True, exist_ok=True)
        record.touch()
    return done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=Path, default=ROOT / "build/lint", help="a build that is configured with tests")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("paths", type=Path, nargs="*", default=[ROOT], help="lint only the new files below these")
    options = parser.parse_args()
    new = new_files()
    files = [file for file in new if any(file.is_relative_to(path.resolve()) for path in options.paths)]
    cpp = [file for file in files if file.suffix in {".cpp", ".hpp"}]
    commands = script_commands(files, options.build) + tidy_commands(cpp, options.build)
    commands += java_commands(list(filter(is_ours, files)), list(filter(is_ours, new)), options.build)
    commands += [eslint_command(file) for file in files if file.suffix in {".js", ".cjs"}]
    with ThreadPoolExecutor(options.jobs) as pool:
        failed = list(pool.map(passes, commands)).count(False)
    print(f"lint: {len(files)} new files, {len(cpp)} of them C++; {failed} of {len(commands)} linter runs have findings")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
