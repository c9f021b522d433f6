# SPDX-License-Identifier: Apache-2.0
"""Judges `heapsum check` on one program at a time, and shrinks its findings."""
import random
from dataclasses import dataclass, replace
from functools import partial

from asking import Request, narrowed, prepare, random_target
from claims import Claims
from findings import Case, Finding, Judgement
from heapsum import Heapsum
from jvm import JudgeError, Jvm, Observed
from shrink import NUMBERED, shrink
from source import Program, block

SEQUENCES = 40


def command(program: Program, request: Request) -> list[str]:
    return ["check", *request.arguments(), *program.options]


@dataclass(frozen=True)
class CheckSession:
    heapsum: Heapsum
    jvm: Jvm

    def _check(self, program: Program, request: Request) -> Claims:
        prepare(request.target, self.jvm.folder)
        return Claims(request, self.heapsum.run(command(program, request), self.jvm.folder))

    def judge(self, program: Program, seed: int) -> Judgement:
        self.jvm.begin(program)
        choices = random.Random(f"requests {seed}")
        included = program.options[program.options.index("--include") + 1] if "--include" in program.options else ""
        whole = self._check(program, Request(random_target(program, choices), included=included))
        seen = self.jvm.search(seed, SEQUENCES, whole.facts())
        parts = [self._check(program, one) for one in narrowed(whole.request.target, list(seen.failures), choices)]
        result = Judgement(notes=sorted(f"cannot evaluate the {one}" for one in seen.unevaluated))
        result.counts.update(calls=seen.calls, failing=len({one.name() for one in seen.failures}), checked=len(whole.methods()),
                             safe=sum(one["verdict"] == "safe" for one in whole.methods()), narrowed=len(parts),
                             facts=len(whole.facts()), unevaluated=len(seen.unevaluated))
        for claims in [whole, *parts]:
            asked, known = command(program, claims.request), {case.finding for case, _ in result.cases}
            result.note_refusal(claims.answer.refusal, asked)
            result.cases += [(Case(one, program, asked), partial(self._shrink, program, claims.request, one))
                             for one in claims.findings(seen) if one not in known]
        return result

    def _find_again(self, program: Program, request: Request, finding: Finding) -> Finding | None:
        """Looks for the finding in a changed program. heapsum is the slowest step, so it comes last."""
        if self.jvm.compile(program):
            return None
        seen = Observed()
        if finding.kind != "crash":
            seen = self.jvm.replay(finding.sequence, [finding.fact] if finding.fact else [])
            if not seen.broken and not any(one.name() == finding.subject for one in seen.failures):
                return None
        claims = self._check(program, request)
        if finding.fact and finding.fact not in claims.facts():
            return None
        return next((one for one in claims.findings(seen) if one == finding), None)

    def _shrink(self, program: Program, request: Request, finding: Finding) -> Case:
        """Shrinks a finding of the program that was judged last, and confirms it by plain Java without reflection."""
        def holds(candidate: Program) -> bool:
            return self._find_again(candidate, request, finding) is not None

        if finding.kind == "crash":
            return Case(finding, shrink(program, set(), holds), command(program, request))
        facts = [finding.fact] if finding.fact else []
        self.jvm.load(program)
        calls = self.jvm.minimise(finding.sequence, facts)
        small = shrink(program, set(NUMBERED.findall(" ".join([*calls, finding.subject]))), holds)
        last = self._find_again(small, request, finding)
        if last:
            calls = self.jvm.minimise(last.sequence, facts)
        else:
            small = program  # Only a limit on time makes heapsum answer differently for the same program.
        main = block("public static void main(String[] arguments) throws Throwable", calls)
        replay = ["package p;", "import java.util.*;", *block("public class Replay", main)]
        small = replace(small, files={**small.files, "p/Replay.java": replay})
        self.jvm.load(replace(small, release=17))
        if not finding.fact and (thrown := self.jvm.confirm()) != finding.thrown:
            raise JudgeError(f"{finding}\nbut these calls throw {thrown or 'nothing'}:\n" + "\n".join(calls))
        return Case(last or finding, small, command(program, request), calls)
