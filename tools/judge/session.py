# SPDX-License-Identifier: Apache-2.0
"""Judges one program at a time, and shrinks its findings."""
from dataclasses import dataclass, replace

from claims import Claims, Finding, Heapsum
from jvm import JudgeError, Jvm, Observed
from shrink import NUMBERED, shrink
from source import Lines, Program, block

SEQUENCES = 40


@dataclass(frozen=True)
class Case:
    """A shrunk finding. The program has the calls in p/Replay.java."""

    finding: Finding
    program: Program
    calls: Lines


@dataclass(frozen=True)
class Session:
    heapsum: Heapsum
    jvm: Jvm

    def _load(self, program: Program) -> None:
        if errors := self.jvm.compile(program):
            raise JudgeError(f"a generated program does not compile:\n{errors}")

    def _check(self, program: Program) -> Claims:
        return self.heapsum.check(self.jvm.subject(program), program.options)

    def judge(self, program: Program, seed: int) -> tuple[Claims, Observed]:
        self._load(program)
        claims = self._check(program)
        return claims, self.jvm.search(seed, SEQUENCES, claims.facts())

    def _find_again(self, program: Program, finding: Finding) -> Finding | None:
        """Looks for the finding in a changed program. heapsum is the slowest step, so it comes last."""
        if self.jvm.compile(program):
            return None
        seen = Observed()
        if finding.kind != "crash":
            seen = self.jvm.replay(finding.sequence, [finding.fact] if finding.fact else [])
            if not seen.broken and not any(one.name() == finding.subject for one in seen.failures):
                return None
        claims = self._check(program)
        if finding.fact and finding.fact not in claims.facts():
            return None
        return next((one for one in claims.findings(seen) if one == finding), None)

    def shrink(self, program: Program, finding: Finding) -> Case:
        """Shrinks a finding of the program that was judged last, and confirms it by plain Java without reflection."""
        def holds(candidate: Program) -> bool:
            return self._find_again(candidate, finding) is not None

        if finding.kind == "crash":
            return Case(finding, shrink(program, set(), holds), [])
        facts = [finding.fact] if finding.fact else []
        self._load(program)
        calls = self.jvm.minimise(finding.sequence, facts)
        small = shrink(program, set(NUMBERED.findall(" ".join([*calls, finding.subject]))), holds)
        last = self._find_again(small, finding)
        if last:
            calls = self.jvm.minimise(last.sequence, facts)
        else:
            small = program  # Only a limit on time makes heapsum answer differently for the same program.
        main = block("public static void main(String[] arguments) throws Throwable", calls)
        replay = ["package p;", "import java.util.*;", *block("public class Replay", main)]
        small = replace(small, files={**small.files, "p/Replay.java": replay})
        self._load(replace(small, release=17))
        if not finding.fact and (thrown := self.jvm.confirm()) != finding.thrown:
            raise JudgeError(f"{finding}\nbut these calls throw {thrown or 'nothing'}:\n" + "\n".join(calls))
        return Case(last or finding, small, calls)
