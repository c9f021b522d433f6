# SPDX-License-Identifier: Apache-2.0
"""Judges the exit code of `heapsum check` by a caller that takes every object that it can get."""
from dataclasses import dataclass, replace

from asking import CLASS_FILE, CLASSES
from exposure import CALLER, exposure_program
from findings import Case, Finding, Judgement
from heapsum import Heapsum
from jvm import Jvm


@dataclass(frozen=True)
class ExposureSession:
    heapsum: Heapsum
    jvm: Jvm
    earlier: Heapsum | None  # its passes that the JVM upholds must stay

    def judge(self, seed: int) -> Judgement:
        program, caller = exposure_program(seed)
        self.jvm.begin(replace(program, files={**program.files, CALLER: caller}))
        thrown = self.jvm.confirm()
        (self.jvm.folder / CLASSES / CALLER).with_suffix(".class").unlink()
        command = ["check", CLASSES if seed % 2 else CLASS_FILE]
        answer = self.heapsum.run(command, self.jvm.folder)
        passed_earlier = self.earlier is not None and self.earlier.run(command, self.jvm.folder).is_positive
        result = Judgement()
        result.note_refusal(answer.refusal, command)
        result.counts.update({"exposing and failing": bool(thrown), "exposing and passing": answer.is_positive,
                              "passing earlier": passed_earlier, "failing and passing earlier": passed_earlier and bool(thrown)})
        if answer.crash:
            finding = Finding("crash", answer.crash)
        elif thrown and answer.is_positive:
            finding = Finding("safe", "a method of p.App$Given", thrown, "; the file is safe")
        elif passed_earlier and not thrown and not answer.is_positive:
            finding = Finding("lost", "p.App", detail=" passed earlier, and the JVM upholds that")
        else:
            return result
        case = Case(finding, program, command, caller)
        result.cases.append((case, lambda: case))
        return result
