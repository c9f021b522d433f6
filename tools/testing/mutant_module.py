# SPDX-License-Identifier: Apache-2.0
"""Puts the switches of one core module into the checked copy that the in-process tests link. This is cheap enough for CI.

The module is compiled once more, without optimisation, which would take longer than it saves. The tests are linked again from
the objects of the usual build, which stays as it is.
"""
import shlex
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from mutant_build import BUILD, Build, Source
from mutant_cases import Case
from mutant_list import ROOT, Mutant, Row, Sample
from mutant_switch import with_switches

SCRATCH = ROOT / "build/mutants/module"
LONGEST_CASE = 3  # seconds, by costs.txt
# The tests link the release objects of these modules, and call them in process.
WITHOUT_CHECKED_COPY = {"verdict"}
# These cases of an in-process executable start the release binary, which has no switches.
START_THE_BINARY = ("syntax_attributes_test:",)


def folder_of(mutant: Mutant) -> str:
    """Returns the folder of its module: src/TIER/MODULE, or one at the root."""
    return "/".join(mutant.file.split("/")[:3 if mutant.file.startswith("src/") else 1])


def module_of(mutant: Mutant) -> str:
    return folder_of(mutant).rpartition("/")[2]


def command_for(target: str) -> list[str]:
    line = subprocess.check_output(["ninja", "-C", ROOT / BUILD, "-t", "commands", "-s", target], text=True)
    return [word for word in shlex.split(line) if word not in (":", "&&") and "--dependency-file" not in word]


class ModuleBuild(Build):
    def __init__(self, sources: dict[str, Source]) -> None:
        super().__init__(ROOT, sources, 1)
        self.usual_cases = super().cases()
        executables = {case.command[0] for case in self.usual_cases}
        self.links = {file: command_for(str(Path(file).resolve().relative_to((ROOT / BUILD).resolve()))) for file in executables}
        self.relinked: dict[str, str] = {}

    def objects_of(self, module: str, executable: str) -> list[str]:
        link = self.links[executable]
        is_in_process = any("_checked.dir/" in word for word in link)
        target = module if module in WITHOUT_CHECKED_COPY else f"{module}_checked"
        return [word for word in link if is_in_process and f"/heapsum_{target}.dir/" in word]

    def quick_mutants(self, mutants: Sequence[Mutant], rows: Mapping[str, Row]) -> list[Mutant]:
        """Returns those whose stored case is quick, and runs their file in process."""
        quick = {case.name: case.command[0] for case in self.usual_cases
                 if case.cost < LONGEST_CASE and not case.name.startswith(START_THE_BINARY)}
        return [mutant for mutant in mutants
                if (row := rows.get(mutant.name)) and row.sample is Sample.DEFAULT and row.case in quick
                and mutant.file.endswith(".cpp") and self.objects_of(module_of(mutant), quick[row.case])]

    def add_switches(self, mutants: Sequence[Mutant]) -> None:
        """The mutants are those of one module."""
        module = module_of(mutants[0])
        folder = folder_of(mutants[0])
        shutil.rmtree(SCRATCH, ignore_errors=True)
        shutil.copytree(ROOT / folder, SCRATCH / folder)
        for name in {mutant.file for mutant in mutants}:
            text, switched = with_switches(self.sources[name].content.decode(), [m for m in mutants if m.file == name])
            (SCRATCH / name).write_text(text)
            self.switched.update(switched)
        usual = {file for executable in self.links for file in self.objects_of(module, executable)}
        objects = {file: self.compiled(file, folder) for file in usual}
        for executable, link in self.links.items():
            if own := self.objects_of(module, executable):
                # The linker keeps the first copy of an inline function, which should be an optimised one.
                words = [word for word in link if word not in own]
                at = words.index("-o")
                self.relinked[executable] = self.made_in_scratch([*words[:at], *(objects[file] for file in own), *words[at:]])

    def compiled(self, usual_object: str, folder: str) -> str:
        def moved(text: str) -> str:
            return text.replace(str(ROOT / folder), str(SCRATCH / folder))

        *words, source = command_for(usual_object)
        unit = SCRATCH / Path(source).name
        unit.write_text(moved((ROOT / BUILD / source).read_text()))
        return self.made_in_scratch([*map(moved, words), "-w", "-O0", str(unit)])

    def made_in_scratch(self, command: Sequence[str]) -> str:
        """Runs a command of the usual build with other output files, and returns the main one."""
        words = [str(SCRATCH / Path(word).name) if option in ("-o", "-MF") else word
                 for option, word in zip(["", *command], command)]
        self.run("env", "-C", BUILD, *words)
        return words[words.index("-o") + 1]

    def cases(self) -> list[Case]:
        return [replace(case, command=[self.relinked[case.command[0]], *case.command[1:]])
                for case in self.usual_cases if case.command[0] in self.relinked]
